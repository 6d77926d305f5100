import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../../../cli';

const folder = mkdtempSync(join(tmpdir(), 'import-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, content: string | Buffer): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}

const claim = 'replica: { persistence: { existingClaim: shop } }\n';
const values = file('values.yaml', `sentinel: { enabled: true, masterSet: shop }\n${claim}`);

test('the release is the standard output, the report the standard error output, and a danger sets the exit code until it is accepted', async () => {
  const { output, stderr, code } = await run(['import', values]);
  expect(output).toContain('masterName: shop\n');
  expect(stderr).toContain('sentinel.masterSet -> masterName: shop\n');
  expect(code).toBe(2);
  expect(
    (await run(['import', values, '--accept', 'replica.persistence.existingClaim'])).code,
  ).toBe(0);
});

test('release and report go to files, the release as an app in TypeScript', async () => {
  const [app, report] = [join(folder, 'main.ts'), join(folder, 'report.txt')];
  expect(
    await run(['import', values, '--as', 'typescript', '--output', app, '--report', report]),
  ).toEqual({ output: '', stderr: '', code: 2 });
  expect(readFileSync(app, 'utf8')).toContain("masterName: 'shop'");
  expect(readFileSync(report, 'utf8')).toContain('Imported (');
});

test('the options name the namespace, and new names', async () => {
  const { output } = await run(['import', values, '--namespace', 'shop', '--names', 'new']);
  expect(output).toContain('name: redis-ha\nnamespace: shop\n');
});

test('a file of PowerShell is in UTF-16', async () => {
  const wide = file('wide.yaml', Buffer.from('\ufeffsentinel: { masterSet: shop }\r\n', 'utf16le'));
  expect((await run(['import', wide])).output).toContain('masterName: shop\n');
});

test.each<[string, string[], RegExp]>([
  ['no file', [], /import needs a values file/],
  ['a folder', [folder], /is a folder: list its values files/],
  ['a file that is not there', [join(folder, 'none.yaml')], /no such file or directory/],
  ['another form', [values, '--as', 'json'], /Allowed choices are file, typescript/],
  ['values that are no YAML', [file('broken.yaml', 'a: b: c')], /^broken.yaml:1:4: /],
  [
    'values of another chart',
    [file('web.yaml', 'posts: 3')],
    /chart: no key in these values belongs to a supported chart/,
  ],
])('fails for %s', async (_, words, message) => {
  const { output, stderr, code } = await run(['import', ...words]);
  expect([output, code]).toEqual([undefined, 1]);
  expect(stderr?.replace('cdk8s-redis-ha: ', '')).toMatch(message);
});
