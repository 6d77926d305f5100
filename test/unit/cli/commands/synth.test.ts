import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../../../../cli';
import { render } from '../../../support';

const folder = mkdtempSync(join(tmpdir(), 'command-'));

/** Writes a file of a user. */
function file(name: string, text: string): string {
  const path = join(folder, name);
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, text);
  return path;
}

const kinds = (output = '') => [...output.matchAll(/^kind: (.*)$/gm)].map(([, kind]) => kind);

test('writes the manifests of all releases of all files', async () => {
  const one = file(
    'one.yaml',
    'name: orders\nnamespace: shop\n---\nname: sessions\nnamespace: shop\n',
  );
  const other = file('other.yaml', 'name: cache\n');
  const { output, stderr, code } = await run(['synth', one, other]);
  expect(stderr ?? '').toBe('');
  expect(code ?? 0).toBe(0);
  expect(kinds(output)).toHaveLength(3 * render().objects.length);
  expect(output).toContain('name: sessions-config');
});

test('takes the release files of a folder, sorted by name, without manifests', async () => {
  file('folder/b.yaml', 'name: b');
  file('folder/a.yml', 'name: a');
  file('folder/all.k8s.yaml', 'kind: Service');
  file('folder/notes.txt', 'nothing');
  const { output } = await run(['synth', join(folder, 'folder')]);
  expect(output?.match(/(?<=^ {2}name: )\w+-config/gm)).toEqual(['a-config', 'b-config']);
});

test('writes the manifests to a file', async () => {
  const output = join(folder, 'out.k8s.yaml');
  expect(await run(['synth', file('release.yaml', 'name: a'), '--output', output])).toEqual({});
  expect(readFileSync(output, 'utf8')).toBe(
    (await run(['synth', join(folder, 'release.yaml')])).output,
  );
});

test('fails with the problems of all files, and writes nothing', async () => {
  const output = join(folder, 'none.k8s.yaml');
  const [one, right, other] = [
    file('one.yaml', 'members: 2'),
    file('right.yaml', 'name: a'),
    file('other.yaml', 'memers: 3'),
  ];
  const { stderr, code } = await run(['synth', one, right, other, '-o', output]);
  expect(stderr?.trimEnd().split('\n')).toEqual([
    expect.stringMatching(/one.yaml:1:1: members: losing one of two/),
    expect.stringMatching(/other.yaml:1:1: memers: unknown field/),
  ]);
  expect(code).toBe(1);
  expect(() => readFileSync(output)).toThrow('ENOENT');
});

test.each<[string, string[], RegExp]>([
  ['no file', [], /^cdk8s-redis-ha: synth needs a release file; npx cdk8s-redis-ha init /],
  ['a missing file', ['nowhere.yaml'], /^cdk8s-redis-ha: nowhere.yaml: no such file/],
  [
    'a folder without a release file',
    [join(__dirname, '..', '..', '..', '..', 'dist')],
    /dist has no release file \(\*\.yaml/,
  ],
  [
    'an output that is a folder',
    [file('release.yaml', 'name: a'), '--output', folder],
    /^cdk8s-redis-ha: .*: is a directory/,
  ],
])('fails with %s', async (_, words, message) => {
  expect(await run(['synth', ...words])).toEqual({
    stderr: expect.stringMatching(message),
    code: 1,
  });
});

test.each([
  ['synth', 1],
  ['diff', 2],
])('%s shows a warning once, with its example in YAML', async (command, files) => {
  const old = file('old.yaml', "engine: { redis: '7.0' }");
  const { stderr } = await run([command, ...Array(files).fill(old)]);
  expect(stderr).toMatch(/^Warning: redis: (?!.*Engine\.).*\n$/);
});
