// The grammar of image references, from the OCI distribution project (reference/reference.go).

/** One part of a hostname: `docker` in `docker.io`. */
const HOSTNAME_PART = '[a-zA-Z0-9-]+';
/** `docker.io` */
const HOST_WITH_DOT = `${HOSTNAME_PART}(?:\\.${HOSTNAME_PART})+`;
/** `registry:5000` */
const HOST_WITH_PORT = `${HOSTNAME_PART}(?:\\.${HOSTNAME_PART})*:[0-9]+`;
/** Apart from `localhost`, a name without a dot or a port is a path, not a host. */
const HOST = `(?:localhost|${HOST_WITH_DOT}|${HOST_WITH_PORT})`;
/** `redis` or `redis_exporter` */
const PATH_SEGMENT = '[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*';
/** `library/redis` */
const PATH = `${PATH_SEGMENT}(?:/${PATH_SEGMENT})*`;
/** `8.2-alpine` */
const TAG = '[a-zA-Z0-9_][a-zA-Z0-9._-]{0,127}';
export const IMAGE_DIGEST = 'sha256:[0-9a-f]{64}';

/** `docker.io/library/redis:8.2`, with an optional digest. Captures the host and the path. */
export const IMAGE_REFERENCE = `^(?:(${HOST})/)?(${PATH})(?::${TAG})?(?:@${IMAGE_DIGEST})?$`;
/** `registry.example.com/mirror` */
export const IMAGE_REGISTRY = `^${HOST}(?:/${PATH})?$`;

/**
 * Splits `valkey/valkey:9.1` into `valkey/valkey` and `:9.1`. It accepts any text as the tag and
 * the digest, because they may be AWS CDK tokens.
 */
const NAME_AND_VERSION = /^(.*?)((?::[^/]*)?(?:@.*)?)$/;

/** The registry of an image without a host. */
const DOCKER_HUB = 'docker.io';

/**
 * Rewrites a Docker Hub image to use the mirror, if there is one. Other images are unchanged. With
 * the mirror `example.com/hub`, `redis:8.2` becomes `example.com/hub/library/redis:8.2`.
 */
export function applyMirror(registry: string | undefined, image: string): string {
  if (registry === undefined) return image;
  const [, name = '', version] = NAME_AND_VERSION.exec(image) ?? [];
  const [, host = DOCKER_HUB, path] = name.match(IMAGE_REFERENCE) ?? [];
  if (path === undefined || host !== DOCKER_HUB) return image;

  // On Docker Hub, `redis` is short for `library/redis`.
  const fullPath = path.includes('/') ? path : `library/${path}`;
  return `${registry}/${fullPath}${version}`;
}
