// What a reviewer of the manifests has to read, and what they may skip.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App, Chart, JsonPatch, Testing, Yaml, YamlOutputType } from 'cdk8s';
import {
  Auth,
  BackupStore,
  Engine,
  ExternalRedis,
  MaxmemoryPolicy,
  Redis,
  RedisCluster,
  type RedisProps,
  Tls,
} from '../../../lib';
import { isLibraryScript, isScriptName } from '../../../lib/internal';
import { createChart, type Manifest, mountedFiles, ofKind, Rendered, render } from '../../support';
import { findCode } from '../../support/markdown';

const countLines = (objects: Manifest[]) => Yaml.stringify(...objects).split('\n').length;

const hasScripts = ({ metadata }: Manifest) => /-scripts(-[0-9a-f]{8})?$/.test(metadata.name);

const STORE = BackupStore.volume('backups');
const BACKUP = { schedule: '@daily', to: STORE };
const JOBS = { backup: BACKUP, restore: { from: STORE }, verification: {} };

test('the default release has at most 1,000 lines, and then its scripts', () => {
  const { objects, scriptsConfigMap } = render({}, 'redis', 'shop');
  expect(objects.at(-1)).toBe(scriptsConfigMap);
  expect(countLines(objects.slice(0, -1))).toBeLessThanOrEqual(1000);
});

test('one directive adds at most 450 lines to `kubectl diff`', () => {
  // Its headers, the fields that the API server adds, and two places in the StatefulSet.
  const LINES_AROUND_NEW_OBJECTS = 35;
  const before = render({}, 'redis', 'shop').objects.map(({ metadata }) => metadata.name);
  const after = render({ redisConfig: { timeout: 900 } }, 'redis', 'shop').objects;
  const added = after.filter(({ metadata }) => !before.includes(metadata.name));
  expect(added).toHaveLength(1);
  expect(countLines(added) + LINES_AROUND_NEW_OBJECTS).toBeLessThanOrEqual(450);
});

test("a backup's scripts come after all else, but those of a Job that starts at once before it", () => {
  const names = render(JOBS).names();
  expect(names.slice(-2)).toEqual([
    'ConfigMap redis-backup-scripts',
    expect.stringContaining('ConfigMap redis-scripts-'),
  ]);
  for (const job of ['redis-restore', 'redis-verification'])
    expect(names[names.indexOf(`Job ${job}`) - 1]).toBe(`ConfigMap ${job}-scripts`);
});

test('no shard comes before its scripts', () => {
  const chart = createChart();
  new RedisCluster(chart, 'cache');
  const objects: Manifest[] = Testing.synth(chart);
  const firstShard = objects.findIndex(({ kind }) => kind === 'StatefulSet');
  expect(objects.slice(0, firstShard).filter(hasScripts)).toHaveLength(1);
});

/** Settings that are no feature. `variant` is 1 or 2. */
const commonSettings = (variant: number) => ({
  name: `release${variant}`,
  labels: { team: `team${variant}` },
  redisConfig: { timeout: 100 * variant },
  resources: { redis: { memoryLimit: `${variant}Gi` } },
  auth: Auth.acl({ users: [{ name: `user${variant}`, keys: [`${variant}:*`] }] }),
});

const sentinelSettings = (variant: number): RedisProps => ({
  ...commonSettings(variant),
  members: 1 + 2 * variant,
  masterName: `master${variant}`,
  failover: { downAfter: `${10 * variant}s` },
});

const source = (variant: number) =>
  ExternalRedis.sentinel({ hosts: [`old${variant}`], port: 26000 + variant, masterName: 'old' });

const RELEASES: Record<string, (chart: Chart, variant: number) => unknown> = {
  'three or five members': (chart, variant) => new Redis(chart, 'a', sentinelSettings(variant)),
  'one server with Jobs': (chart, variant) =>
    new Redis(chart, 'a', { ...commonSettings(variant), ...JOBS, members: 1 }),
  'Jobs and a proxy': (chart, variant) =>
    new Redis(chart, 'a', { ...sentinelSettings(variant), ...JOBS, proxy: {} }),
  'a Valkey cache with TLS': (chart, variant) =>
    new Redis(chart, 'a', {
      ...sentinelSettings(variant),
      engine: Engine.valkey('9.1'),
      tls: Tls.fromSecret(`tls${variant}`),
      maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU,
      redisConfig: { appendonly: 'no', save: `60 ${variant}` },
    }),
  'a copy': (chart, variant) =>
    new Redis(chart, 'a', { ...sentinelSettings(variant), copy: { from: source(variant) } }),
  'a migration': (chart, variant) =>
    new Redis(chart, `release${variant}`, {
      masterName: 'old',
      migration: { from: source(variant) },
    }),
  'shards with a backup': (chart, variant) =>
    new RedisCluster(chart, 'a', {
      ...commonSettings(variant),
      shards: 2 + variant,
      failover: { nodeTimeout: `${5 * variant}s` },
      backup: BACKUP,
    }),
};

describe.each(Object.entries(RELEASES))('%s', (_, define) => {
  const [first, second] = [1, 2].map((variant) => {
    const chart = createChart(`namespace${variant}`);
    define(chart, variant);
    return ofKind(Testing.synth(chart), 'ConfigMap');
  });

  test("has only the library's scripts in the ConfigMaps that a reviewer skips", () => {
    const files = first.filter(hasScripts).flatMap(({ data }) => Object.entries(data));
    expect(files).not.toEqual([]);
    expect(files.filter(([name, text]) => !isLibraryScript(name, text))).toEqual([]);
  });

  test('has the same scripts with other names and settings', () => {
    const [one, other] = [first, second].map((all) =>
      all.filter(hasScripts).map(({ data }) => data),
    );
    expect(other).toEqual(one);
  });

  test('has only the start scripts among its settings', () => {
    const names = first
      .filter((each) => !hasScripts(each))
      .flatMap(({ data }) => Object.keys(data));
    expect(names.filter(isScriptName).filter((name) => name !== 'sentinel.sh')).toEqual([
      'init.sh',
    ]);
  });
});

test("a script that is added to the settings replaces the library's", () => {
  const { redis } = render();
  redis.configMap.addJsonPatch(JsonPatch.replace('/data/ready.sh', 'true\n'));
  const patched = new Rendered(redis);
  expect(mountedFiles(patched.objects, patched.object('StatefulSet'))['ready.sh']).toBe('true\n');
});

test('the pods follow a patch of the scripts', () => {
  const { redis, pod } = render();
  redis.scriptsConfigMap.addJsonPatch(JsonPatch.replace('/data/ready.sh', 'true\n'));
  const patched = new Rendered(redis);
  expect(patched.pod).not.toEqual(pod);
  expect(mountedFiles(patched.objects, patched.object('StatefulSet'))['ready.sh']).toBe('true\n');
});

test("the guide's .gitattributes folds the scripts, and nothing else", () => {
  const folder = mkdtempSync(join(tmpdir(), 'folded-'));
  const yamlOutputType = YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE;
  const app = new App({ outdir: join(folder, 'dist'), yamlOutputType });
  const redis = new Redis(new Chart(app, 'shop'), 'redis', { backup: BACKUP, proxy: {} });
  app.synth();
  const attributes = findCode('docs/how-to/test-your-chart.md', 'text', 'linguist-generated');
  writeFileSync(join(folder, '.gitattributes'), attributes);

  const git = (...args: string[]) => execFileSync('git', args, { cwd: folder, encoding: 'utf8' });
  git('init', '--quiet');
  const paths = readdirSync(join(folder, 'dist/shop')).map((file) => `dist/shop/${file}`);
  const answers = git('check-attr', 'linguist-generated', ...paths).split('\n');
  expect(answers.filter((answer) => answer.endsWith(': set'))).toEqual([
    expect.stringContaining('ConfigMap.redis-backup-scripts.'),
    expect.stringContaining(`ConfigMap.${redis.scriptsConfigMap.name}.`),
  ]);
});
