import { cpSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ApiObject, Chart, Testing, YamlOutputType } from 'cdk8s';
import { run } from '../../../cli';
import { readManifests } from '../../../cli/manifests';
import { Redis, RedisCluster, type RedisProps } from '../../../lib';

const OUTPUT_TYPES = [
  'FILE_PER_APP',
  'FILE_PER_CHART',
  'FILE_PER_RESOURCE',
  'FOLDER_PER_CHART_FILE_PER_RESOURCE',
] as const;

type OutputType = (typeof OUTPUT_TYPES)[number];

/** The output directory of an app with a release and an application, each in a nested chart. */
function synthesize(type: OutputType, props: RedisProps = {}, appNamespace = 'shop'): string {
  const app = Testing.app({ yamlOutputType: YamlOutputType[type], recordConstructMetadata: true });
  const parent = new Chart(app, 'all');
  new Redis(new Chart(parent, 'data'), 'redis', { namespace: 'shop', proxy: {}, ...props });
  const web = new Chart(parent, 'web', { namespace: appNamespace });
  new ApiObject(web, 'web', { apiVersion: 'v1', kind: 'Service' });
  app.synth();
  return app.outdir;
}

function writeDirectory(files: Record<string, string>): string {
  const directory = mkdtempSync(join(tmpdir(), 'input-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  return directory;
}

describe.each(OUTPUT_TYPES)('diff of the output of %s', (type) => {
  test('finds the objects that a single file has', async () => {
    const file = join(synthesize('FILE_PER_APP'), 'app.k8s.yaml');
    expect(await run(['diff', file, synthesize(type)])).toEqual({
      output: 'No change for any release in the input.\n',
      code: 0,
    });
  });

  test('shows how kubectl reads the directory', async () => {
    const smaller = synthesize(type);
    const { output } = await run(['diff', synthesize(type, { members: 5 }), smaller]);
    expect(output).toContain(`kubectl -n shop apply -R -f ${smaller}`);
  });
});

test('with a file for each object, workloads come last, and shards in their order', async () => {
  const app = Testing.app({ yamlOutputType: YamlOutputType.FILE_PER_RESOURCE });
  new RedisCluster(new Chart(app, 'data'), 'redis', { shards: 11 });
  app.synth();
  const { manifests } = await readManifests(app.outdir, 'shop');
  const names = manifests.map(({ metadata }) => metadata.name);
  const shards = Array.from({ length: 11 }, (_, shard) => `redis-shard${shard}`);
  expect(names.slice(-12)).toEqual(['redis-manager', ...shards]);
});

test('advice leaves out the objects in other namespaces', async () => {
  const smaller = synthesize('FILE_PER_CHART', {}, 'web');
  const { output } = await run(['diff', synthesize('FILE_PER_CHART', { members: 5 }), smaller]);
  expect(output).toMatch(/kubectl -n shop apply -f \S+-data-\S+\n/);
});

test('advice has no --namespace if the objects are in several, which would be refused', async () => {
  const metrics = { serviceMonitor: { namespace: 'monitoring' } };
  const smaller = synthesize('FILE_PER_CHART', { metrics });
  const { output } = await run(['diff', synthesize('FILE_PER_CHART', { members: 5 }), smaller]);
  expect(output).toContain(`kubectl apply -R -f ${smaller}\n`);
});

test('a directory of release files is rendered', async () => {
  const directory = writeDirectory({ 'a.yaml': 'name: cache\n', 'b.yaml': 'name: queue\n' });
  const { manifests } = await readManifests(directory, 'shop');
  const sets = manifests.filter(({ kind }) => kind === 'StatefulSet');
  expect(sets.map(({ metadata }) => metadata.name)).toEqual(['cache', 'queue']);
});

test('a file that is left from another layout is refused', async () => {
  const directory = synthesize('FILE_PER_APP');
  cpSync(synthesize('FILE_PER_CHART', { members: 5 }), directory, { recursive: true });
  expect((await run(['diff', directory])).stderr).toMatch(/both\s+have\s+the\s/);
});

test.each<{ what: string; files: Record<string, string>; message: string }>([
  { what: 'no YAML', files: { 'README.md': 'text' }, message: 'has no YAML or JSON files' },
  {
    what: 'both manifests and release files',
    files: { 'redis.k8s.yaml': 'apiVersion: v1', 'release.yaml': 'name: redis' },
    message: 'release.yaml does not',
  },
  { what: 'a Helm chart', files: { 'Chart.yaml': 'apiVersion: v2' }, message: 'helm template' },
  {
    what: 'two releases of one name, one of them without a namespace',
    files: { 'a.yaml': 'name: redis', 'b.yaml': 'namespace: shop' },
    message: 'give both a namespace',
  },
])('a directory with $what is refused', async ({ files, message }) => {
  const { stderr = '' } = await run(['diff', writeDirectory(files)]);
  expect(stderr.replace(/\s+/g, ' ')).toContain(message);
});
