import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../../cli';

const folder = mkdtempSync(join(tmpdir(), 'diff-'));
afterEach(() => jest.restoreAllMocks());
afterAll(() => rmSync(folder, { recursive: true }));

/** The manifests of a release file. */
function manifests(name: string, release: string): string {
  const [file, output] = [join(folder, `${name}.yaml`), join(folder, `${name}.k8s.yaml`)];
  writeFileSync(file, release);
  expect(run(['synth', file, '--output', output])).toEqual({});
  return output;
}

const childProcess = jest.requireActual<typeof import('node:child_process')>('node:child_process');

/** Answers instead of kubectl, by the first word of its arguments. An error stands for a kubectl that fails. */
function kubectl(answers: { readonly [word: string]: string | Error }): void {
  jest.spyOn(childProcess, 'execFileSync').mockImplementation((_, words) => {
    const answer = answers[words?.[0] ?? ''];
    if (answer instanceof Error) throw answer;
    return answer;
  });
}

/** What Node throws for a program that fails. */
const failed = (stderr: string) => Object.assign(new Error('Command failed'), { stderr });

const old = manifests('old', 'members: 5\nnamespace: shop');

test('says what an apply does, and ends with 0', () => {
  const { output, code } = run(['diff', old, manifests('new', 'namespace: shop')]);
  expect(output).toMatch(
    /^Pods:\n {2}redis-2, redis-1 and redis-0 are replaced, .*\n {6}the master hands over /,
  );
  expect(output).toMatch(
    /\n\nLeft behind, because an apply deletes nothing:\n {2}Service redis-3, Service redis-4\n/,
  );
  expect(code).toBe(0);
});

test('says so when nothing changes', () => {
  expect(run(['diff', old, old])).toEqual({ output: 'No change for any release.\n', code: 0 });
});

test('ends with 2 when something does not work', () => {
  const next = manifests('empty', 'members: 5\nnamespace: shop\nstorage: { emptyDir: {} }');
  const { output, code } = run(['diff', old, next]);
  expect(output).toMatch(/^Does not work:\n {2}StatefulSet redis: volumeClaimTemplates\n/);
  expect(output).toContain('\n\nPods, once this is solved:\n');
  expect(code).toBe(2);
});

describe('with the cluster', () => {
  test('compares with what the API server would make of the manifests', () => {
    const objects = (replicas: number) => {
      const spec = {
        replicas,
        serviceName: 'redis-headless',
        template: { spec: { dnsPolicy: 'ClusterFirst' } },
      }; // with a default of the API server
      const labels = { 'redis-sentinel/release': 'redis' };
      return JSON.stringify({
        items: [
          { kind: 'StatefulSet', metadata: { name: 'redis', namespace: 'shop', labels }, spec },
        ],
      });
    };
    kubectl({ 'api-resources': 'pods\nstatefulsets.apps\n', get: objects(3), apply: objects(5) });
    const { output } = run(['diff', old]);
    expect(output).toContain('redis-3 and redis-4 are added');
    expect(output).not.toContain('replaced');
    const words = jest
      .mocked(childProcess.execFileSync)
      .mock.calls.map(([, arguments_]) => arguments_?.join(' '));
    expect(words[1]).toMatch(
      /^get statefulsets.apps --selector=.*release in \(redis\) --output=json --namespace=shop$/,
    );
    expect(words[2]).toMatch(/^get --ignore-not-found /);
    expect(words[3]).toMatch(/^apply --dry-run=server /);
  });

  test('fails with 2 and the reasons of the API server', () => {
    const message =
      'for: "STDIN": error when patching "STDIN": Service "redis" is invalid: spec.clusterIPs[0]: wrong';
    kubectl({ 'api-resources': 'services', get: '{"items":[]}', apply: failed(message) });
    expect(run(['diff', old])).toEqual({
      stderr:
        'cdk8s-redis-ha: Kubernetes refuses:\n  Service "redis" is invalid: spec.clusterIPs[0]: wrong\n',
      code: 2,
    });
  });

  test('fails with what kubectl says', () => {
    kubectl({ 'api-resources': failed('error: no context\n') });
    expect(run(['diff', old])).toEqual({
      stderr: 'cdk8s-redis-ha: kubectl: error: no context\n',
      code: 1,
    });
  });
});

test.each<[string, () => string[], RegExp]>([
  ['no file', () => [], /diff needs one or two files of manifests/],
  ['three files', () => [old, old, old], /diff needs one or two files of manifests/],
  [
    'a release file',
    () => [old, join(folder, 'old.yaml')],
    /old.yaml has no object of a release; synth makes manifests of a release file/,
  ],
  ['a file that is not YAML', () => [old, broken()], /broken.yaml: .*/],
])('fails with %s', (_, files, message) => {
  expect(run(['diff', ...files()])).toEqual({ stderr: expect.stringMatching(message), code: 1 });
});

function broken(): string {
  const file = join(folder, 'broken.yaml');
  writeFileSync(file, 'kind: [Service');
  return file;
}
