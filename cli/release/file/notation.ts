import * as library from '../../../lib';

/** Replacements that turn TypeScript terms in the library's messages into YAML terms. */
const WORDS: readonly [RegExp, string][] = [
  [/\bk8s\.\w+\.from\w+\(([^)]+)\)/g, '$1'],
  [/\ba cdk8s(-plus)? (Size|Duration|Cron|Cpu) or a string/g, 'a string'],
  [/\ba Secret or its name/g, 'the name of a Secret'],
  [/\(got undefined,/g, '(got nothing,'],
  [/\ban object(?= (with|of keys|\(got)\b)/g, 'a map'],
  [/(?<= )prop(s?)\b/g, 'field$1'],
  [/(the namespace of the chart: )?new Chart\(.*?(namespace: '[^']*') \}\)/g, '$2'],
  [/\ba chart( with a namespace| without a namespace)/g, 'a release$1'],
  [/\bthe chart has no namespace/g, 'the release has no namespace'],
];

/**
 * Rewrites a library message in release file notation.
 * `RedisStorage.emptyDir({ sizeLimit: '8Gi' })` becomes `{ emptyDir: { sizeLimit: '8Gi' } }`, and
 * `PullPolicy.NEVER` becomes `Never`.
 */
export function inYaml(message: string): string {
  const text = WORDS.reduce((each, [words, inFile]) => each.replaceAll(words, inFile), message);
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
