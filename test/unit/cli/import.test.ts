import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../../../cli';

const folder = mkdtempSync(join(tmpdir(), 'import-'));

function file(name: string, content: string | Buffer): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}

const CHART = ['--chart', 'redis-20.1.0'];
const claim = 'replica: { persistence: { existingClaim: shop } }\n';
const values = file('values.yaml', `sentinel: { enabled: true, masterSet: shop }\n${claim}`);

test('prints the release and the report, and exits with 2 until a key is accepted', async () => {
  const { output, stderr, code } = await run(['import', values, ...CHART]);
  expect(output).toContain('masterName: shop\n');
  expect(stderr).toContain('replica.persistence.existingClaim: ');
  expect(code).toBe(2);
  expect(
    (await run(['import', values, ...CHART, '--accept', 'replica.persistence.existingClaim'])).code,
  ).toBe(0);
});

test('release and report go to files, the release as an app in TypeScript', async () => {
  const [app, report] = [join(folder, 'main.ts'), join(folder, 'report.txt')];
  expect(
    await run([
      'import',
      values,
      ...CHART,
      '--as',
      'typescript',
      '--output',
      app,
      '--report',
      report,
      '--verbose',
    ]),
  ).toEqual({ output: '', stderr: '', code: 2 });
  expect(readFileSync(app, 'utf8')).toContain("masterName: 'shop'");
  expect(readFileSync(report, 'utf8')).toContain('sentinel.masterSet -> masterName\n');
});

test('the report for a program has no line number of a release file', async () => {
  const words = ['import', values, ...CHART, '--namespace', 'My Shop'];
  expect((await run(words)).stderr).toMatch(/Line \d+: namespace/);
  const { stderr } = await run([...words, '--as', 'typescript']);
  expect(stderr).toContain('- namespace');
  expect(stderr).not.toMatch(/Line \d|release file/);
});

test('the options name the namespace, and new names', async () => {
  const { output } = await run([
    'import',
    values,
    ...CHART,
    '--namespace',
    'shop',
    '--names',
    'new',
  ]);
  expect(output).toContain('name: redis-ha\nnamespace: shop\n');
});

test("synth's refusal sets the exit code, and the value is written as given", async () => {
  const many = file('two.yaml', 'sentinel: { enabled: true }\nreplica: { replicaCount: 11 }');
  expect(await run(['import', many, ...CHART])).toEqual({
    output: expect.stringContaining('members: 11\n'),
    stderr: expect.stringContaining('Line 4: members: '),
    code: 2,
  });
});

describe('--helm', () => {
  const { PATH } = process.env;
  const log = join(folder, 'helm.log');
  afterEach(() => {
    process.env.PATH = PATH;
  });

  /** Puts a helm on the PATH that prints what the real one does. */
  function fakeHelm(script: string): void {
    chmodSync(file('helm', `#!/bin/sh\necho "$@" >${log}\n${script}`), 0o755);
    process.env.PATH = folder;
  }

  test('passes on the cluster and the namespace', async () => {
    fakeHelm(`case $2 in
      all) printf 'shop\\nredis\\n20.1.0\\nhttps://bitnami.com' ;;
      values) echo null ;;
    esac`);
    const flags = ['-n', 'shop', '--context', 'prod', '--kubeconfig', 'config'];
    expect(await run(['import', '--helm', 'cache', ...flags])).toMatchObject({
      output: expect.stringContaining('name: cache-redis\nnamespace: shop\n'),
      code: 0,
    });
    expect(readFileSync(log, 'utf8')).toContain(
      '--kube-context=prod --kubeconfig=config --namespace=shop -- cache',
    );
  });

  test('says why helm failed, or that it is missing', async () => {
    const fail = async () => (await run(['import', '--helm', 'cache'])).stderr;
    fakeHelm('echo "Error: release: not found" >&2; exit 1');
    expect(await fail()).toContain('release: not found; check the name');
    rmSync(join(folder, 'helm'));
    expect(await fail()).toContain('helm is not in the PATH');
  });
});

test('a file of PowerShell is in UTF-16', async () => {
  const wide = file(
    'wide.yaml',
    Buffer.from('\ufeffsentinel: { enabled: true, masterSet: shop }\r\n', 'utf16le'),
  );
  expect((await run(['import', wide, ...CHART])).output).toContain('masterName: shop\n');
});

test.each<[string, string[], RegExp]>([
  ['no file', [], /import needs either --helm RELEASE or values files/],
  ['a file and --helm', [values, '--helm', 'redis'], /import needs either/],
  ['a folder', [folder], /directory/],
  ['a file that is not there', [join(folder, 'none.yaml')], /no such file or directory/],
  ['another form', [values, '--as', 'json'], /Allowed choices are file, typescript/],
  ['values that are no YAML', [file('broken.yaml', 'a: b: c')], /^broken.yaml:1:4: /],
  ['values without a chart', [values], /the values do not say their chart/],
])('fails for %s', async (_, words, message) => {
  const { output, stderr, code } = await run(['import', ...words]);
  expect(output).toBeUndefined();
  expect(code).toBe(1);
  expect(stderr?.replace('cdk8s-redis-ha: ', '')).toMatch(message);
});
