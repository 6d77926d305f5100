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
 * Translates the TypeScript examples in a message to the notation of a release file.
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
 * Maps the name of each member of an enum to the way a file should spell it. That is the member's
 * value, such as `allkeys-lru`, if every value is just its name in another case. If any value is a
 * different word, as `no` is for `NONE`, it is the name. Files may use either spelling.
 */
export function spellings(type: string): ReadonlyMap<string, string> {
  const enums = library as unknown as { readonly [type: string]: Record<string, string> };
  const members = Object.entries(enums[type] ?? {});
  const valuesMatchNames = members.every(([name, value]) => normalize(name) === normalize(value));
  return new Map(members.map(([name, value]) => [name, valuesMatchNames ? value : name]));
}

/** `ALLKEYS_LRU` and `allkeys-lru` both become `allkeyslru`. */
function normalize(word: unknown): string {
  return String(word).toLowerCase().replaceAll(/[-_]/g, '');
}
