import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { run } from '../../../cli';
import { version } from '../../../package.json';
import { cluster } from '../../support/cli/cluster';
import { failed, fakeKubectl, forbidden } from '../../support/cli/kubectl';

/** The help of a command and of all below it, by their words. */
async function helps(words: string[] = []): Promise<[string[], string][]> {
  const { output = '' } = await run([...words, '--help']);
  const names = [
    ...output.split('Examples:')[0].matchAll(/^ {2}(?!help |shell )([a-z]+) {2,}[A-Z]/gm),
  ];
  const below = await Promise.all(names.map(([, name]) => helps([...words, name])));
  return [[words, output], ...below.flat()];
}

test('every help fits 80 columns, and every command has examples', async () => {
  const all = await helps();
  expect(all.length).toBeGreaterThan(6);
  for (const [words, help] of all) {
    expect(help.split('\n').filter((line) => line.length > 80)).toEqual([]);
    if (words.length > 0)
      expect(help).toMatch(new RegExp(`Examples:\n.*  cdk8s-redis-ha ${words.join(' ')}`, 's'));
  }
});

test('completes commands in a shell', async () => {
  const log = jest.spyOn(console, 'log').mockImplementation(() => {});
  await run(['complete', '--', 'ro']);
  expect(log.mock.calls.join('\n')).toMatch(/^rotate-password\t/m);
});

test.each([
  [['s'], ['status', 'switchover', 'synth']],
  [
    ['backup', ''],
    ['create', 'download', 'list'],
  ],
])('completes %j with nothing but commands', async (typed, expected) => {
  const log = jest.spyOn(console, 'log').mockImplementation(() => {});
  log.mockClear();
  await run(['complete', '--', ...typed]);
  // The last line is a directive for the shell.
  const lines = log.mock.calls.join('\n').split('\n').slice(0, -1);
  expect(lines.map((line) => line.split('\t')[0]).sort()).toEqual(expected);
});

test('--version prints the version', async () => {
  expect(await run(['--version'])).toEqual({ output: `${version}\n` });
});

test('fails without a command, with the help', async () => {
  expect(await run([])).toEqual({ stderr: (await run(['--help'])).output, code: 1 });
});

test.each<[string[], RegExp]>([
  [['synht'], /no command synht; try `npx cdk8s-redis-ha synth`\n$/],
  [['install', 'release.yaml'], /try `npx cdk8s-redis-ha apply /],
  [['instal'], /try `npx cdk8s-redis-ha apply /],
  [['upgrade', '-f', 'release.yaml'], /try `npx cdk8s-redis-ha apply /],
  [['rollback', 'redis'], /try `npx cdk8s-redis-ha apply PREVIOUS_FILE/],
  [['template', '.'], /try `npx cdk8s-redis-ha synth /],
  [['list', '-A'], /try `npx cdk8s-redis-ha status --all-namespaces`/],
  [['synth', '--outptu', 'x'], /^cdk8s-redis-ha: .*unknown option '--outptu'/],
  [['--output', 'x'], /^cdk8s-redis-ha: .*unknown option '--output'/],
])('fails with %j', async (words, message) => {
  expect(await run(words)).toEqual({ stderr: expect.stringMatching(message), code: 1 });
});

test.each([
  [['-n', 'cart', '--context', 'test', '--kubeconfig=file', 'status']],
  [['--context=test', 'status', '-ncart', '--kubeconfig', 'file']],
])("kubectl's flags work anywhere: %j", async (words) => {
  const calls = fakeKubectl(() => []);
  expect((await run(words)).stderr).toContain('the namespace cart of test');
  expect(calls[0].flags).toEqual({ context: 'test', kubeconfig: 'file', namespace: 'cart' });
});

describe('--namespace', () => {
  const folder = mkdtempSync(join(tmpdir(), 'namespace-'));
  const written = join(folder, 'written.yaml');
  function file(name: string, text: string): string {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  }
  const release = file('release.yaml', 'name: redis');
  const chart = '--chart=bitnami/redis@20.1.0';
  const operands: Record<string, string[]> = {
    init: [written],
    import: [file('values.yaml', 'architecture: standalone'), chart],
    synth: [release],
    apply: [release],
    diff: [release],
    restore: ['latest'],
    completion: ['bash'],
  };

  async function ignoresNamespace(words: string[]): Promise<boolean> {
    const calls = fakeKubectl(({ args }) => (args[0] === 'api-resources' ? '' : []));
    const { output = '', stderr = '', code } = await run([...words, '-n', 'cart']);
    // Objects on standard input have their namespace in them.
    if (calls.length > 0)
      return calls.some(({ flags, input }) => flags.namespace !== 'cart' && input === '');
    if (code === 1) return !stderr.includes('--namespace cart');
    const result = words.includes(written) ? readFileSync(written, 'utf8') : output;
    return !/namespace: "?cart/.test(result);
  }

  test('is obeyed or refused by every command', async () => {
    const ignoring: string[] = [];
    for (const [words, help] of await helps()) {
      const isGroup = /^Usage: .*\[command\]$/m.test(help);
      if (isGroup) continue;
      if (await ignoresNamespace([...words, ...(operands[words[0]] ?? [])]))
        ignoring.push(words.join(' '));
    }
    expect(ignoring).toEqual([]);
    expect(existsSync(written)).toBe(true);
  });

  test.each([
    ['status', ['--all-namespaces']],
    ['import', [file('override.yaml', 'namespaceOverride: shop'), chart]],
  ])('is refused by %s if its other input contradicts it', async (verb, words) => {
    fakeKubectl(() => []);
    expect(await run([verb, ...words, '-n', 'cart'])).toEqual({
      stderr: expect.stringContaining('--namespace'),
      code: 1,
    });
  });
});

test('a printed kubectl command keeps the context', async () => {
  fakeKubectl(cluster({ spec: { replicas: 2 } }));
  const { output } = await run(['status', '--context', 'test']);
  expect(output).toContain('kubectl -n shop --context=test scale');
});

test('wraps an error between words on a terminal', async () => {
  fakeKubectl(() => []);
  const narrow = Object.assign(new PassThrough(), { columns: 40 });
  const { stderr = '' } = await run(['status'], { stdout: narrow, stderr: narrow });
  expect(stderr.split('\n').filter((line) => line.length > 40)).toEqual([]);
  expect(stderr.split(/\s/)).toEqual((await run(['status'])).stderr?.split(/\s/));
});

test('says when kubectl is missing', async () => {
  const childProcess =
    jest.requireActual<typeof import('node:child_process')>('node:child_process');
  const { spawn } = childProcess;
  jest.spyOn(childProcess, 'spawn').mockImplementation(() => spawn('no-such-program'));
  expect((await run(['status'])).stderr).toMatch(
    /^cdk8s-redis-ha: kubectl is not in the PATH.*\n$/,
  );
});

const RETRY = 'E1226 08:00:00.000000 7 memcache.go:265] "Unhandled Error" err="no API group"\n';

describe.each([['status'], ['switchover'], ['cli'], ['report'], ['uninstall']])(
  '%s fails in one sentence',
  (...words) => {
    test.each([
      {
        name: 'without the permission to list',
        answer: forbidden('list', 'statefulsets'),
        message: 'jo is not allowed to list statefulsets in the namespace shop',
      },
      {
        name: 'if the cluster is unreachable',
        answer: failed(`${RETRY}${RETRY}Unable to connect to the server: i/o timeout\n`),
        message: 'cannot reach the cluster',
      },
      {
        name: 'if the login has expired',
        answer: failed('error: You must be logged in to the server (Unauthorized)'),
        message: 'log in again',
      },
      {
        name: 'if there is no release',
        answer: [],
        message: 'no release in the namespace shop of prod',
      },
    ])('$name', async ({ answer, message }) => {
      fakeKubectl(({ args }) => (args[0] === 'api-resources' ? '' : answer));
      const { stderr, code } = await run(words);
      expect(stderr).toContain(message);
      expect(code).toBe(1);
      expect(stderr).toMatch(/^cdk8s-redis-ha: .*\n$/);
    });
  },
);
