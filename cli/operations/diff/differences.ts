import { isDeepStrictEqual } from 'node:util';
import { Conf, codeLines, settingName } from '../../release';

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
  const [fields, others] = [before, after].map(namedParts);
  if (fields === undefined || others === undefined) return [{ path, before, after }];
  const names = new Set([...fields.keys(), ...others.keys()]);
  return [...names].flatMap((name) =>
    differences(fields.get(name), others.get(name), path === '' ? name : `${path}.${name}`),
  );
}

/** The fields of an object, or the elements of a list by their names. */
function namedParts(value: unknown): Map<string | undefined, unknown> | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (!Array.isArray(value)) return new Map(Object.entries(value));
  const named = new Map(
    value.map((each) => [each?.mountPath ?? each?.name ?? each?.metadata?.name, each]),
  );
  return named.has(undefined) || named.size < value.length ? undefined : named;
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

type Files = { readonly [name: string]: string | undefined };

/** Diffs two ConfigMaps: line by line for config files, and by name for other files. */
export function changedFiles(before: Files = {}, after: Files = {}): string[] {
  const files = differences(before, after).map(({ path }) => path);
  const isConfig = (file: string) => /\.(conf|cfg|env|acl)$/.test(file);
  const lines = files.filter(isConfig).flatMap((file) => {
    const [old, next] = [before[file], after[file]].map((text) =>
      file.endsWith('.conf') ? new Conf(text).lines : codeLines(text),
    );
    const changed = file.endsWith('.acl') ? changedUsers(old, next) : changedLines(old, next);
    return changed.map((line) => `${file}: ${line}`);
  });
  const others = files.filter(
    (file) => file !== 'README' && !lines.some((line) => line.startsWith(`${file}:`)),
  );
  return others.length > 0 ? [...lines, `files: ${others.join(', ')}`] : lines;
}

/** `maxmemory 186mb -> 35mb` for a directive with a new value, else `- line` and `+ line`. */
function changedLines(before: readonly string[], after: readonly string[]): string[] {
  const removed = before.filter((line) => !after.includes(line));
  const added = after.filter((line) => !before.includes(line));
  const like = (lines: string[], line: string) =>
    lines.filter((each) => settingName(each) === settingName(line));
  const isReplaced = (line: string) =>
    like(removed, line).length === 1 && like(added, line).length === 1;
  return [
    ...removed.map((line) =>
      isReplaced(line)
        ? `${line} -> ${like(added, line)[0].slice(settingName(line).length)}`
        : `- ${line}`,
    ),
    ...added.filter((line) => !isReplaced(line)).map((line) => `+ ${line}`),
  ];
}

/** One line for each user. A line of the file has a server, a user and its rules. */
function changedUsers(before: readonly string[], after: readonly string[]): string[] {
  const [old, next] = [before, after].map((lines) => {
    const users = new Map<string, string[]>();
    for (const [, user, ...rules] of lines.map((line) => line.split(/ +/)))
      users.set(user, [...(users.get(user) ?? []), ...rules]);
    return users;
  });
  return [...new Set([...old.keys(), ...next.keys()])].flatMap((user) => {
    const [was, is] = [old, next].map((users) => users.get(user));
    if (is === undefined) return `the user ${user} is removed`;
    if (was === undefined) return `new user ${user}, with ${describeKeys(is)}`;
    if (isDeepStrictEqual(was, is)) return [];
    return describeKeys(was) === describeKeys(is)
      ? `${user} gets other commands, channels or login rules`
      : `${user} gets ${describeKeys(is)}, instead of ${describeKeys(was)}`;
  });
}

function describeKeys(rules: readonly string[]): string {
  const list = (title: string, prefix: string) => {
    const patterns = rules.flatMap((rule) =>
      rule.startsWith(prefix) ? rule.slice(prefix.length) : [],
    );
    return patterns.length > 0 ? [`${title} ${[...new Set(patterns)].join(', ')}`] : [];
  };
  return [...list('the keys', '~'), ...list('read access to', '%R~')].join(' and ') || 'no keys';
}
