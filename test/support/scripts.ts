import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../tools/repository';
/** A script without comments, indentation and blank lines. */
export const shellCode = (text: string) =>
  text
    .replace(/^ *#.*$/gm, '')
    .replace(/ +# .*$/gm, '')
    .replace(/^\s+/gm, '');

/** Evaluates a release's `timing.sh`, and returns the "Requires" lines that are false. */
export function findUnmetTimings(
  files: Record<string, string>,
  pod: { terminationGracePeriodSeconds: number },
) {
  const values: Record<string, number> = { GRACE_SECONDS: pod.terminationGracePeriodSeconds };
  const evaluate = (expression: string) =>
    new Function(...Object.keys(values), `return ${expression}`)(...Object.values(values));
  const assignments = shellCode(`${files['release.env']}${files['timing.sh']}`).matchAll(
    /^(\w+_(?:MS|SECONDS))=\$?(.*)$/gm,
  );
  for (const [, name, value] of assignments) values[name] = evaluate(value);
  const requirements = [...files['timing.sh'].matchAll(/^# Requires: (.*)$/gm)];
  expect(requirements).toHaveLength(files['timing.sh'].split('# Requires').length - 1);
  expect(requirements).not.toEqual([]);
  return requirements.flatMap(([, each]) => (evaluate(each) ? [] : [each]));
}

/** The scripts and conf templates of the library, the command line and the chart, by path. */
export const POD_FILES: Record<string, string> = Object.fromEntries(
  ['lib', 'cli', 'chart/scripts']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(
        (file) => `${folder}/${file}`,
      ),
    )
    .filter((path) => /\.(sh|awk|conf|lua|cfg|acl|env)$/.test(path))
    .map((path) => [path, readFileSync(join(root, path), 'utf8')]),
);
