// The library's messages show examples in TypeScript. These functions translate them for those who
// write YAML.

import * as library from '../../lib';

/** `k8s.Quantity.fromString('1Gi')` */
const K8S_WRAPPER = /\bk8s\.\w+\.from\w+\(([^)]+)\)/g;
/** A call whose argument contains no other call: `RedisStorage.emptyDir({ sizeLimit: '8Gi' })`. */
const INNERMOST_CALL = /\b([A-Z]\w*)\.([a-z]\w*)\(([^()]*)\)/g;
/** `PullPolicy.IF_NOT_PRESENT` */
const ENUM_MEMBER = /\b([A-Z]\w*[a-z])\.([A-Z][A-Z\d_]+)\b/g;

/**
 * Translates the TypeScript examples in a message to release file notation, and leaves its words.
 * `RedisStorage.emptyDir({ sizeLimit: '8Gi' })` becomes `{ emptyDir: { sizeLimit: '8Gi' } }`, and
 * `PullPolicy.NEVER` becomes `Never`.
 */
export function inYaml(message: string): string {
  const unwrapped = message.replaceAll(K8S_WRAPPER, '$1');
  return replaceEnumMembers(replaceFactoryCalls(unwrapped));
}

/** Replaces the innermost calls, and repeats that until no call is left. */
function replaceFactoryCalls(text: string): string {
  const replaced = text.replaceAll(
    INNERMOST_CALL,
    (call, type: string, factory: string, argument: string) => {
      if (!Object.hasOwn(library, type)) return call;
      const value = argument === '' ? '{}' : argument;
      return `{ ${factory}: ${value} }`;
    },
  );
  return replaced === text ? text : replaceFactoryCalls(replaced);
}

function replaceEnumMembers(text: string): string {
  return text.replaceAll(
    ENUM_MEMBER,
    (mention, type: string, member: string) => spellings(type).get(member) ?? mention,
  );
}

/**
 * The preferred spelling of each enum member in a file: the Kubernetes or Redis value
 * (`allkeys-lru`), or the member name if the value is a different word (`NONE` is `no`). Both are
 * accepted.
 */
export function spellings(type: string): ReadonlyMap<string, string> {
  const members: [string, string][] = Object.entries(Object(library)[type] ?? {});
  const valuesMatchNames = members.every(([name, value]) => normalize(name) === normalize(value));
  return new Map(members.map(([name, value]) => [name, valuesMatchNames ? value : name]));
}

/** `ALLKEYS_LRU` and `allkeys-lru` both become `allkeyslru`. */
function normalize(word: unknown): string {
  return String(word).toLowerCase().replaceAll(/[-_]/g, '');
}
