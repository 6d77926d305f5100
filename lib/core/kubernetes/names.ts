import { firstRepeated, hasToken, refuse } from '../refusal';

const DNS_LABEL = /^[a-z]([-a-z0-9]*[a-z0-9])?$/;
const DNS_NAME = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const NAMESPACE = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;
const SECRET_KEY = /^[-._a-zA-Z0-9]{1,253}$/;

/**
 * Checks a release name, which prefixes its Service, pod and StatefulSet names. Services require a
 * DNS label that starts with a letter (RFC 1035).
 *
 * @param reason what limits the length
 * @throws if the name is not a valid label, or longer than `maximum`
 */
export function dnsLabel(prop: string, name: string, maximum: number, reason: string): string {
  if (!DNS_LABEL.test(name)) {
    refuse({
      prop,
      reason: 'not a valid DNS label, and Service and pod names start with it',
      got: name,
      allowed:
        'lowercase letters, digits and dashes, beginning with a letter and ending with a ' +
        'letter or digit',
      fix: "set a name like 'redis'",
    });
  }
  if (name.length > maximum) {
    refuse({
      prop,
      reason: `the name has ${name.length} characters, too many for ${reason}`,
      got: name,
      allowed: `at most ${maximum} characters`,
      fix: 'set a shorter name',
    });
  }
  return name;
}

/**
 * `SessionCache` and `sessionCache` become `session-cache`: names in Kubernetes are in lower case.
 */
export function nameFromId(id: string): string {
  return /^[A-Za-z0-9]+$/.test(id)
    ? id.replaceAll(/([a-z0-9])([A-Z])/g, '$1-$2').toLowerCase()
    : id;
}

/** Whether a name is a lowercase DNS subdomain (RFC 1123) of at most 253 characters. */
export function isDnsName(name: string): boolean {
  return (DNS_NAME.test(name) && name.length <= 253) || hasToken(name);
}

/**
 * Checks the name of an external object, such as a StorageClass or PriorityClass.
 *
 * @throws if the name is not a valid DNS subdomain (RFC 1123)
 */
export function objectName(prop: string, name: string): string {
  if (isDnsName(name)) return name;
  return refuse({
    prop,
    reason: 'not a valid Kubernetes object name',
    got: name,
    allowed:
      'at most 253 lowercase letters, digits, dashes and dots, each part beginning and ending ' +
      'with a letter or digit',
    fix: 'write the name of the object as kubectl shows it',
  });
}

/**
 * A Service name: the release name plus a suffix.
 *
 * @throws if the name is too long for Kubernetes
 */
export function serviceName(release: string, suffix: string): string {
  const name = release + suffix;
  if (name.length <= 63) return name;
  return refuse({
    prop: 'name',
    reason: `the Service name ${name} has ${name.length} characters, too many for Kubernetes`,
    got: release,
    allowed: `at most ${63 - suffix.length} characters with this Service`,
    fix: 'set a shorter name',
  });
}

/**
 * Checks a namespace name.
 *
 * @throws if the name is not a valid DNS label (RFC 1123)
 */
export function namespaceName(prop: string, name: string): string {
  if (NAMESPACE.test(name) || hasToken(name)) return name;
  return refuse({
    prop,
    reason: 'not a valid namespace name',
    got: name,
    allowed:
      'at most 63 lowercase letters, digits and dashes, beginning and ending with a letter or ' +
      'digit',
    fix: 'write the name as kubectl get namespaces shows it',
  });
}

/**
 * Checks a Secret key.
 *
 * @throws if Kubernetes would not accept the key
 */
export function secretKey(prop: string, key: string): string {
  if (hasToken(key)) return key;
  if (SECRET_KEY.test(key) && key !== '.' && key !== '..') return key;
  return refuse({
    prop,
    reason: 'not a valid Secret key',
    got: key,
    sensitive: true,
    allowed: '1 to 253 letters, digits, dashes, underscores and dots',
    fix: 'write the key as kubectl describe secret shows it',
  });
}

/** The names that Kubernetes accepts. Environment variable names are stricter before 1.32. */
const LABEL = {
  pattern: /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/,
  allowed: '1 to 63 lowercase letters, digits and dashes',
  example: 'my-agent',
};
const KINDS = {
  container: LABEL,
  volume: LABEL,
  variable: {
    pattern: /^[ -<>-~]+$/,
    allowed: 'one or more printable ASCII characters, without =',
    example: 'LOG_LEVEL',
  },
};

/**
 * Checks the names in a list that Kubernetes treats as a map. The API server accepts duplicate
 * environment variables and uses the last; it rejects other duplicates only at apply time.
 *
 * @param kind the kind of the elements, for example `variable`
 * @param reserved the names that the release uses itself
 * @throws if a name is invalid, the release uses a name, or a name occurs twice
 */
export function checkNames(
  prop: string,
  kind: keyof typeof KINDS,
  list: { readonly name: string }[],
  reserved: readonly string[],
): void {
  const names = list.map(({ name }) => name);
  const { pattern, allowed, example } = KINDS[kind];
  const invalid = names.findIndex((name) => !pattern.test(name));
  if (invalid >= 0) {
    refuse({
      prop: `${prop}[${invalid}].name`,
      reason: `not a valid ${kind} name`,
      got: names[invalid],
      allowed,
      fix: `write it like '${example}'`,
    });
  }
  const taken = names.findIndex((name) => reserved.includes(name));
  if (taken >= 0) {
    refuse({
      prop: `${prop}[${taken}].name`,
      reason: `the release already has a ${kind} with this name`,
      got: names[taken],
      allowed: `any name except ${reserved.join(', ')}`,
      fix: `give the ${kind} another name`,
    });
  }
  const repeated = firstRepeated(names);
  if (repeated < 0) return;
  refuse({
    prop: `${prop}[${repeated}].name`,
    reason: `another ${kind} has this name`,
    got: names[repeated],
    allowed: 'unique names',
    fix: 'rename or remove one of them',
  });
}
