import { isDeepStrictEqual } from 'node:util';
import type { Manifest } from '../../kube/manifest';

/** A value that differs. */
export interface Difference {
  /** Its path, using names for list elements: `containers.redis.image`. */
  readonly path: string;
  readonly before: unknown;
  readonly after: unknown;
}

/** The innermost values that differ. A list whose elements have no names counts as one value. */
export function differences(before: unknown, after: unknown, path = ''): Difference[] {
  // The API server returns null for some fields that are not set.
  if (isDeepStrictEqual(before ?? undefined, after ?? undefined)) return [];
  const [fields, others] = [fieldsOf(before), fieldsOf(after)];
  if (fields === undefined || others === undefined) return [{ path, before, after }];
  const names = new Set([...fields.keys(), ...others.keys()]);
  return [...names].flatMap((name) =>
    differences(fields.get(name), others.get(name), path === '' ? name : `${path}.${name}`),
  );
}

/** The fields of an object, or the elements of a list by their names. */
function fieldsOf(value: unknown): Map<string, unknown> | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (!Array.isArray(value)) return new Map(Object.entries(value));
  const named = new Map(value.map((element) => [nameOf(element), element]));
  return named.has(undefined) || named.size < value.length
    ? undefined
    : (named as Map<string, unknown>);
}

function nameOf(
  element: { mountPath?: string; name?: string; metadata?: { name?: string } } | null,
): string | undefined {
  return element?.mountPath ?? element?.name ?? element?.metadata?.name;
}

/** The path prefix that only reflects how Kubernetes nests pods and containers. */
const NESTING = /^(spec\.)?(jobTemplate\.spec\.)?(template\.)?(spec\.)?((initC|c)ontainers\.)?/;

/** `redis.image: redis:8.4 -> redis:8.6`. Long values are left out. */
export function describe({ path, before, after }: Difference): string {
  const short = path.replace(NESTING, '').replace(/(\benv\.\w+)\.value$/, '$1');
  const values = [before, after].map((value) => value ?? 'unset');
  if (values.every((value) => typeof value !== 'object' && /^.{0,80}$/.test(String(value))))
    return `${short}: ${values.join(' -> ')}`;
  return `${short}: ${before == null ? 'added' : after == null ? 'removed' : 'changed'}`;
}

/** The lines of a configuration file, without comments and indentation. */
export function directivesIn(text = ''): string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
}

/** Diffs two ConfigMaps: line by line for config files, and by name for other files. */
export function changedFiles(before: Manifest['data'] = {}, after: Manifest['data'] = {}) {
  const files = differences(before, after).map(({ path }) => path);
  const lines = files.map((file) =>
    /\.(conf|cfg|env|acl)$/.test(file)
      ? changedDirectives(directivesIn(before[file]), directivesIn(after[file]))
      : [],
  );
  const others = files.filter((file, index) => lines[index].length === 0 && file !== 'README');
  return [
    ...files.flatMap((file, index) => lines[index].map((line) => `${file}: ${line}`)),
    ...(others.length > 0 ? [`files: ${others.join(', ')}`] : []),
  ];
}

/** `maxmemory 186mb -> 35mb` for a directive with a new value, else `- line` and `+ line`. */
function changedDirectives(before: readonly string[], after: readonly string[]): string[] {
  const removed = before.filter((line) => !after.includes(line));
  const added = after.filter((line) => !before.includes(line));
  const name = (line: string) =>
    /^(sentinel |client-output-buffer-limit )?[^ =]*[ =]?/.exec(line)?.[0] ?? '';
  const like = (lines: string[], line: string) => lines.filter((each) => name(each) === name(line));
  const isReplaced = (line: string) =>
    like(removed, line).length === 1 && like(added, line).length === 1;
  return [
    ...removed.map((line) =>
      isReplaced(line)
        ? `${line} -> ${like(added, line)[0].slice(name(line).length)}`
        : `- ${line}`,
    ),
    ...added.filter((line) => !isReplaced(line)).map((line) => `+ ${line}`),
  ];
}
