import { indexOfDuplicate } from '../lists';
import { refuse } from '../refusal';
import { hasToken } from '../tokens';

/** A lowercase DNS name: `redis` or `redis.shop.svc`. */
export const DNS_NAME = '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*';

const MAX_DNS_NAME_LENGTH = 253;
const MAX_SERVICE_NAME_LENGTH = 63;

/** The start of a word within a camel case name: `nC` in `SessionCache`. */
const WORD_BOUNDARY = /([a-z0-9])([A-Z])/g;

/**
 * Turns a construct ID into a Kubernetes name: `SessionCache` and `sessionCache` become
 * `session-cache`. An ID with anything but letters and digits is returned as it is.
 */
export function nameFromId(id: string): string {
  const isAlphanumeric = /^[A-Za-z0-9]+$/.test(id);
  if (!isAlphanumeric) return id;
  return id.replaceAll(WORD_BOUNDARY, '$1-$2').toLowerCase();
}

/**
 * Whether a name is a lowercase DNS subdomain (RFC 1123) of at most 253 characters. A name with an
 * AWS CDK token cannot be checked, and is accepted.
 */
export function isDnsName(name: string): boolean {
  if (hasToken(name)) return true;
  return new RegExp(`^${DNS_NAME}$`).test(name) && name.length <= MAX_DNS_NAME_LENGTH;
}

/**
 * A Service name: the release name plus a suffix.
 *
 * @throws if the name is too long for Kubernetes
 */
export function serviceName(release: string, suffix: string): string {
  const name = release + suffix;
  if (name.length <= MAX_SERVICE_NAME_LENGTH) return name;
  return refuse({
    prop: 'name',
    reason: `the Service name ${name} has ${name.length} characters, too many for Kubernetes`,
    got: release,
    allowed: `at most ${MAX_SERVICE_NAME_LENGTH - suffix.length} characters with this Service`,
    fix: 'set a shorter name',
  });
}

/**
 * Checks that the names in a list, such as `env` or `volumes`, are unique. Kubernetes would
 * silently use the last of two environment variables, and reject other duplicates only when
 * they are applied.
 *
 * @param kind the kind of the elements, for example `variable`
 * @param reserved the names that the release uses itself
 * @throws if the release uses a name, or a name occurs twice
 */
export function checkNames(
  prop: string,
  kind: string,
  list: { readonly name: string }[],
  reserved: readonly string[] = [],
): void {
  const names = list.map(({ name }) => name);
  const reservedIndex = names.findIndex((name) => reserved.includes(name));
  if (reservedIndex >= 0) {
    refuse({
      prop: `${prop}[${reservedIndex}].name`,
      reason: `the release already has a ${kind} with this name`,
      got: names[reservedIndex],
      allowed: `any name except ${reserved.join(', ')}`,
      fix: `give the ${kind} another name`,
    });
  }
  const duplicateIndex = indexOfDuplicate(names);
  if (duplicateIndex < 0) return;
  refuse({
    prop: `${prop}[${duplicateIndex}].name`,
    reason: `another ${kind} has this name`,
    got: names[duplicateIndex],
    allowed: 'unique names',
    fix: 'rename or remove one of them',
  });
}
