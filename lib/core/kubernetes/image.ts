import { hasToken, refuse } from '../refusal';

// The OCI distribution grammar (reference/reference.go): a host has a dot or a port, or is
// localhost. Anything else is a path.
const LABEL = '[a-zA-Z0-9-]+';
const HOST = `(?:localhost|${LABEL}(?:\\.${LABEL})+|${LABEL}(?:\\.${LABEL})*:[0-9]+)`;
const WORD = '[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*';
const PATH = `${WORD}(?:/${WORD})*`;
const TAG = '[a-zA-Z0-9_][a-zA-Z0-9._-]{0,127}';
const DIGEST = 'sha256:[0-9a-f]{64}';

const REFERENCE = new RegExp(`^(?:(${HOST})/)?(${PATH})((?::${TAG})?(?:@${DIGEST})?)$`);
const PREFIX = new RegExp(`^${HOST}(?:/${PATH})?$`);
const WHOLE_DIGEST = new RegExp(`^${DIGEST}$`);

/** The registry of an image without a host. */
const DOCKER_HUB = 'docker.io';

/**
 * Checks an image reference, which needs a tag, a digest or both. With both, nodes pull by digest
 * and the tag is informational.
 *
 * @throws if the image has neither a tag nor a digest, its digest is invalid, or it is not a valid
 * reference
 */
export function imageReference(prop: string, image: string, example = 'redis:8.2.11'): string {
  if (hasToken(image)) return image;
  const [, digest, ...more] = image.split('@');
  if (digest !== undefined && (more.length > 0 || !WHOLE_DIGEST.test(digest)))
    return refuseDigest(prop, image);
  const [reference, , , version] = REFERENCE.exec(image) ?? [];
  if (version) return image;
  return refuse({
    prop,
    reason:
      reference === undefined
        ? 'not a valid image reference'
        : 'no tag or digest, so a restarted pod could run a different version',
    got: image,
    allowed: 'a reference with a tag or a sha256 digest',
    fix: `write it like 'registry.example.com/${example}'`,
  });
}

/**
 * Checks an image digest.
 *
 * @throws if it is not `sha256:` and 64 hexadecimal digits
 */
export function imageDigest(prop: string, digest: string): string {
  return WHOLE_DIGEST.test(digest) || hasToken(digest) ? digest : refuseDigest(prop, digest);
}

/**
 * Checks a Docker Hub mirror: a host with an optional path.
 *
 * @throws if the registry does not begin with a host, or is not a valid prefix of an image
 * reference
 */
export function imageRegistry(prop: string, registry: string): string {
  if (PREFIX.test(registry) || hasToken(registry)) return registry;
  return refuse({
    prop,
    reason: 'not a valid registry, which is a host with an optional path',
    got: registry,
    allowed:
      'a host with a dot or a port, and an optional lowercase path; no scheme or trailing slash',
    fix: "write it like 'registry.example.com/mirror'",
  });
}

/** Rewrites a Docker Hub image to use the mirror, if there is one. Other images are unchanged. */
export function mirrored(registry: string | undefined, image: string): string {
  // Only the part before a token is known. The token may be the tag or the digest.
  const [, name, version] = /^(.*?)((?::[^/]*)?(?:@.*)?)$/.exec(image) ?? [];
  const [, host = DOCKER_HUB, path] = REFERENCE.exec(name) ?? [];
  if (registry === undefined || path === undefined || host !== DOCKER_HUB) return image;
  // Unqualified Docker Hub images live under `library`.
  return `${registry}/${path.includes('/') ? path : `library/${path}`}${version}`;
}

function refuseDigest(prop: string, got: string): never {
  return refuse({
    prop,
    reason: 'not a valid sha256 digest, so no node could pull the image',
    got,
    allowed: 'sha256: and 64 lowercase hex digits',
    fix: "copy the digest from the registry, including the 'sha256:' prefix",
  });
}
