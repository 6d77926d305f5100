import * as library from '../../lib';

/** The words of TypeScript in the messages of the library, and those of YAML. */
const WORDS: readonly [RegExp, string][] = [
  [/\bk8s\.\w+\.from\w+\(([^)]+)\)/g, '$1'],
  [/\ba (Size|Duration|Cron|Cpu) of cdk8s(-plus)?,? or a string/g, 'a string'],
  [/\ba Secret or its name/g, 'the name of a Secret'],
  [/\(got undefined,/g, '(got nothing,'],
  [/\ban object(?= (with|of keys|\(got)\b)/g, 'a map'],
  [/(?<= )prop(s?)\b/g, 'field$1'],
  [/(the namespace of the chart: )?new Chart\(.*?(namespace: '[^']*') \}\)/g, '$2'],
  [/\ba chart( with a namespace| without a namespace)/g, 'a release$1'],
  [/\bthe chart has no namespace/g, 'the release has no namespace'],
];

/**
 * A message of the library in the notation of release files. `RedisStorage.emptyDir({ sizeLimit:
 * '8Gi' })` becomes `{ emptyDir: { sizeLimit: '8Gi' } }`, and `PullPolicy.NEVER` becomes `Never`.
 */
export function inYaml(message: string): string {
  const text = WORDS.reduce((each, [words, inFile]) => each.replaceAll(words, inFile), message);
  return withoutCalls(text).replaceAll(
    /\b([A-Z]\w*[a-z])\.([A-Z][A-Z\d_]+)\b/g,
    (written, type: string, member: string) => spellings(type).get(member) ?? written,
  );
}

/** Replaces calls of factories, from the innermost one outwards. */
function withoutCalls(text: string): string {
  const replaced = text.replaceAll(
    /\b([A-Z]\w*)\.([a-z]\w*)\(([^()]*)\)/g,
    (call, type: string, factory: string, value: string) =>
      Object.hasOwn(library, type) ? `{ ${factory}: ${value || '{}'} }` : call,
  );
  return replaced === text ? text : withoutCalls(replaced);
}

/**
 * How a file best spells each member of an enum: as Kubernetes or Redis does (`allkeys-lru`), or by
 * its name if the values are other words (`NONE` is `no`). A file may use both.
 */
export function spellings(type: string): ReadonlyMap<string, string> {
  const members: [string, string][] = Object.entries(Object(library)[type] ?? {});
  const letters = (word: string) => String(word).toLowerCase().replaceAll(/[-_]/g, '');
  const isSameWord = members.every(([name, value]) => letters(name) === letters(value));
  return new Map(members.map(([name, value]) => [name, isSameWord ? value : name]));
}
