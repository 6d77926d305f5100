// The OCI distribution grammar (reference/reference.go): a host has a dot or a port, or is
// localhost. Anything else is a path.
const LABEL = '[a-zA-Z0-9-]+';
const HOST = `(?:localhost|${LABEL}(?:\\.${LABEL})+|${LABEL}(?:\\.${LABEL})*:[0-9]+)`;
const WORD = '[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*';
const PATH = `${WORD}(?:/${WORD})*`;
const TAG = '[a-zA-Z0-9_][a-zA-Z0-9._-]{0,127}';
export const IMAGE_DIGEST = 'sha256:[0-9a-f]{64}';

export const IMAGE_REFERENCE = `^(?:(${HOST})/)?(${PATH})(?::${TAG})?(?:@${IMAGE_DIGEST})?$`;
export const IMAGE_REGISTRY = `^${HOST}(?:/${PATH})?$`;

/** The registry of an image without a host. */
const DOCKER_HUB = 'docker.io';

/** Rewrites a Docker Hub image to use the mirror, if there is one. Other images are unchanged. */
export function mirrored(registry: string | undefined, image: string): string {
  // Only the part before a token is known. The token may be the tag or the digest.
  const [, name, version] = /^(.*?)((?::[^/]*)?(?:@.*)?)$/.exec(image) ?? [];
  const [, host = DOCKER_HUB, path] = name?.match(IMAGE_REFERENCE) ?? [];
  if (registry === undefined || path === undefined || host !== DOCKER_HUB) return image;
  // Unqualified Docker Hub images live under `library`.
  return `${registry}/${path.includes('/') ? path : `library/${path}`}${version}`;
}
