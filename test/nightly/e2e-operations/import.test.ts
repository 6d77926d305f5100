import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { run } from '../../../cli';

// `import --helm` with the real Helm, and charts that have only a ConfigMap.

const namespace = `import-${process.pid}`;
const folder = mkdtempSync(join(tmpdir(), 'import-'));
const FILES = {
  'Chart.yaml': `{ apiVersion: v2, name: shop, version: 1.0.0,
    dependencies: [{ name: valkey, version: 3.0.0 }] }`,
  'values.yaml': 'valkey: { sentinel: { enabled: true, primarySet: parent } }',
  'charts/valkey/Chart.yaml':
    '{ apiVersion: v2, name: valkey, version: 3.0.0, home: "https://bitnami.com" }',
  'charts/valkey/values.yaml':
    'sentinel: { terminationGracePeriodSeconds: 30, downAfterMilliseconds: 60000 }',
  'charts/valkey/templates/config.yaml':
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Release.Name }}',
};

function install(name: string, chart: string, ...flags: string[]): void {
  const scope = ['--namespace', namespace, '--create-namespace'];
  execFileSync('helm', ['install', name, join(folder, chart), ...scope, ...flags]);
}

const importHelm = (...args: string[]) => run(['import', '-n', namespace, '--helm', ...args]);

beforeAll(() => {
  for (const [file, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
});

afterAll(() => {
  rmSync(folder, { recursive: true });
  execFileSync('kubectl', ['delete', 'namespace', namespace, '--ignore-not-found', '--wait=false']);
});

test('an installed release gives its chart, version, name, namespace and values', async () => {
  install('cache', 'charts/valkey', '--set=sentinel.enabled=true,replica.replicaCount=5');
  const { output, code } = await importHelm('cache');
  expect(output).toContain('from bitnami/valkey 3.0.0');
  expect(output).toContain(`name: cache-valkey\nnamespace: ${namespace}\n`);
  expect(output).toContain('members: 5\n');
  expect(code).toBe(0);
}, 60_000);

test("a subchart gets its parent's own values", async () => {
  install('shop', '.');
  const subchart = ['--at=valkey', '--chart=bitnami/valkey@3.0.0', '--names=keep'];
  const { output, code } = await importHelm('shop', ...subchart);
  expect(output).toContain('name: shop-valkey\n');
  expect(output).toContain('masterName: parent\n');
  expect(output).not.toContain('downAfter');
  expect(code).toBe(0);
}, 60_000);
