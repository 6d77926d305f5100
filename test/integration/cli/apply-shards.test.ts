import '../../support/cli/apply-shards'; // first, because it mocks modules of the command line
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../../cli';
import {
  apply,
  cluster,
  folder,
  install,
  MIB,
  names,
  succeed,
  write,
} from '../../support/cli/apply-shards';
import { forbidden } from '../../support/cli/kubectl';

const SLOWLOG = { redisConfig: { 'slowlog-max-len': 256 } };
const THREE = [5461, 5461, 5462];

test('an install ends when the manager is ready, and a second apply changes nothing', async () => {
  expect(await succeed({})).toContain('redis.shop.svc:6379');
  expect(cluster.slots).toEqual(THREE);
  expect(await succeed({})).toContain('up to date');
});

test('an install generates the key of the bus, and none replaces one that pods still use', async () => {
  await install();
  const secret = cluster.find('Secret', 'redis-bus');
  const key = atob(secret.data['bus.pem']);
  expect(new X509Certificate(key).checkPrivateKey(createPrivateKey(key))).toBe(true);

  secret.data = {};
  const refusal = { code: 2, stderr: expect.stringContaining('/run/redis/bus-') };
  expect(await apply(SLOWLOG)).toMatchObject(refusal);
  expect(cluster.writes).toEqual([]);
});

test('more shards restart no member, and apply waits for their slots', async () => {
  await install();
  expect(await run(['diff', write({ shards: 4 })])).not.toMatchObject({ code: 2 });
  await succeed({ shards: 4 });
  expect(cluster.created).toEqual(['redis-shard3-0', 'redis-shard3-1']);
  expect(cluster.slots).toEqual([4096, 4096, 4096, 4096]);
});

test.each([false, true])('fewer shards are drained first (no exec: %s)', async (isHidden) => {
  await install({ shards: 5 });
  cluster.isHidden = isHidden;
  expect(await run(['diff', write({})])).toMatchObject({ code: 2 });
  const text = await succeed({}, '--checked');
  expect(cluster.slots).toEqual([...THREE, 0, 0]);
  expect(cluster.created).toEqual([]);
  const left = cluster.objects.filter(({ metadata }) => /shard[34]/.test(metadata.name));
  expect(new Set(left.map(({ kind }) => kind))).toEqual(new Set(['PersistentVolumeClaim']));
  expect(text).toMatch(/delete( pvc\/data-redis-shard[34]-[01]){4}(?! pvc)/);
});

test('after kubectl has applied fewer shards, diff asks for drainingShards', async () => {
  await install();
  const managerOfThree = cluster.find('Deployment', 'redis-manager').spec;
  await succeed({ shards: 4 });
  cluster.find('Deployment', 'redis-manager').spec = managerOfThree;
  const { code, output } = await run(['diff', write({})]);
  expect(code).toBe(2);
  expect(output).toMatch(/drainingShards:\s1/);
  expect(output).not.toContain('delete');
  await succeed({ drainingShards: 1 });
  expect(cluster.slots).toEqual([...THREE, 0]);
});

test('the previous file removes a shard that never started', async () => {
  await install();
  cluster.haltedPod = 'redis-shard3-0';
  expect((await apply({ shards: 4 }, '--timeout', '60')).code).toBe(1);
  await succeed({});
  expect(names('StatefulSet')).toHaveLength(3);
});

test('a drain that is blocked removes nothing, and the previous file undoes it', async () => {
  await install({ shards: 4 });
  cluster.blocked = 'move-failing';
  const { code, stderr } = await apply({});
  expect(code).toBe(1);
  expect(stderr).toContain('move-failing');
  await succeed({ shards: 4 });
  expect(names('StatefulSet')).toHaveLength(4);
  expect(cluster.status.manager.state).toBe('ready');
});

test.each([{}, { drainingShards: 1 }])('refuses to drain without room: %j', async (settings) => {
  await install({ shards: 4 });
  cluster.bytes = 280 * MIB;
  expect((await apply(settings)).code).toBe(2);
  expect(cluster.writes).toEqual([]);
  cluster.bytes = 260 * MIB;
  await succeed(settings);
});

test('diff approves the second commit only once the shard is drained', async () => {
  await install({ shards: 4 });
  cluster.blocked = 'no-room';
  await apply({ drainingShards: 1 });
  expect((await run(['diff', write({})])).code).toBe(2);
  cluster.blocked = undefined;
  // The manifests are applied already, but apply still waits.
  await succeed({ drainingShards: 1 });
  const { code = 0, output } = await run(['diff', write({})]);
  expect(code).toBe(0);
  expect(output).toMatch(/delete .*statefulset\/redis-shard3/);
  expect(output).not.toContain('The release');
  cluster.first = {
    '^get statefulsets.apps --show-managed-fields': forbidden('list', 'statefulsets'),
  };
  expect((await run(['diff', write({})])).output).toContain('Remove shards that own slots');
});

test('a rolling update reaches every shard', async () => {
  await install();
  await succeed(SLOWLOG);
  expect(new Set(cluster.created).size).toBe(6);
});

test('a change of authentication stops all shards with one command', async () => {
  await install();
  await succeed({ auth: { acl: {} } });
  const stops = cluster.writes.filter((line) => line.startsWith('delete pods'));
  expect(stops).toEqual([expect.not.stringContaining('shard')]);
});

test.each([true, false])('enlarges the volumes of all shards (expansion: %s)', async (can) => {
  await install();
  cluster.canExpand = can;
  await succeed({ storage: { persistentVolumeClaim: { size: '20Gi' } } });
  const claims = cluster.all('PersistentVolumeClaim');
  expect(claims.map(({ spec }) => spec.resources.requests.storage)).toEqual(Array(6).fill('20Gi'));
});

test('refuses to install fewer shards than the kept PVCs have', async () => {
  await install({ shards: 4 });
  cluster.remove(...(['StatefulSet', 'Deployment', 'Pod'] as const).flatMap(cluster.all));
  const { code, stderr } = await apply({}, '--checked');
  expect(code).toBe(2);
  expect(stderr).toContain('data-redis-shard3-0');
});

test.each<[object, object, number, string]>([
  [{}, { shards: 4 }, 0, 'Add shards'],
  [{ shards: 4 }, {}, 2, 'Remove shards that own slots'],
  [{ shards: 4 }, { drainingShards: 1 }, 2, 'unknown size'],
  [{ drainingShards: 1 }, SLOWLOG, 0, 'Remove drained shards'],
  [{ shards: 4, drainingShards: 1 }, {}, 2, 'Remove shards that own slots'],
  [{}, { shards: 4, ...SLOWLOG }, 2, 'together with the members'],
  [
    {},
    { shards: 4, storage: { persistentVolumeClaim: { size: '8Gi', storageClassName: 'fast' } } },
    2,
    'together with the members',
  ],
  [{}, { membersPerShard: 3 }, 0, 'Add members'],
  [{ membersPerShard: 3 }, { membersPerShard: 1, development: true }, 2, 'two members'],
  [{}, { failover: { nodeTimeout: '8s' }, requireFullCoverage: true }, 0, 'is enough'],
  [{}, { engine: { redis: '8.8.3' } }, 2, 'cannot read the data'],
  [{}, { name: 'other' }, 2, 'restore a backup'],
  [{ kind: 'Redis' }, {}, 2, 'operate-shards/grow-from-sentinel'],
  [{}, { kind: 'Redis' }, 2, 'operate-shards/go-back-to-sentinel'],
])('diff of two files: %j to %j', async (from, to, expected, text) => {
  const { code = 0, output } = await run(['diff', write(from, 'old.yaml'), write(to)]);
  expect(code).toEqual(expected);
  expect(output?.replace(/\s+/g, ' ')).toContain(text);
  expect(output).not.toContain('is removed');
});

test('diff refuses manifests that leave out a shard', async () => {
  const { output = '' } = await run(['synth', write({ shards: 4 })]);
  const isKept = (text: string) => !/^kind: StatefulSet$.*^ {2}name: redis-shard1$/ms.test(text);
  writeFileSync(join(folder, 'cut.yaml'), output.split('---\n').filter(isKept).join('---\n'));
  const result = await run(['diff', join(folder, 'release.yaml'), join(folder, 'cut.yaml')]);
  expect(result).toMatchObject({ code: 2, output: expect.stringContaining('is not possible') });
});
