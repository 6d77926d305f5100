import * as library from '../../lib';

/**
 * Translates the TypeScript examples in a message to release file notation, and leaves its words.
 * `RedisStorage.emptyDir({ sizeLimit: '8Gi' })` becomes `{ emptyDir: { sizeLimit: '8Gi' } }`, and
 * `PullPolicy.NEVER` becomes `Never`.
 */
export function inYaml(message: string): string {
  const text = message.replaceAll(/\bk8s\.\w+\.from\w+\(([^)]+)\)/g, '$1');
  return withoutCalls(text).replaceAll(
    /\b([A-Z]\w*[a-z])\.([A-Z][A-Z\d_]+)\b/g,
    (written, type: string, member: string) => spellings(type).get(member) ?? written,
  );
}

/** Replaces factory calls, innermost first. */
function withoutCalls(text: string): string {
  const replaced = text.replaceAll(
    /\b([A-Z]\w*)\.([a-z]\w*)\(([^()]*)\)/g,
    (call, type: string, factory: string, value: string) =>
      Object.hasOwn(library, type) ? `{ ${factory}: ${value || '{}'} }` : call,
  );
  return replaced === text ? text : withoutCalls(replaced);
}

/**
 * The preferred spelling of each enum member in a file: the Kubernetes or Redis value
 * (`allkeys-lru`), or the member name if the value is a different word (`NONE` is `no`). Both are
 * accepted.
 */
export function spellings(type: string): ReadonlyMap<string, string> {
  const members: [string, string][] = Object.entries(Object(library)[type] ?? {});
  const letters = (word: string) => String(word).toLowerCase().replaceAll(/[-_]/g, '');
  const isSameWord = members.every(([name, value]) => letters(name) === letters(value));
  return new Map(members.map(([name, value]) => [name, isSameWord ? value : name]));
}
