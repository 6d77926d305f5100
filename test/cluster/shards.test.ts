import { Engine } from '../../lib';
import { askingCluster, type LoadReport, OldKeys, shardsSettled } from '../support/load';
import { sessionWith } from './cli-session';
import { FAULTS } from './faults';
import { ShardedRelease } from './sharded-release';

// The life of one release with shards, operated by the command line. The server tests have the
// faults that need no Kubernetes.

const session = sessionWith(new ShardedRelease(Engine.valkey('9.1')), {
  kind: 'RedisCluster',
  name: 'redis',
  development: true,
});
const { release, edit, command, step } = session;
let old: OldKeys;

async function apply(changes: object): Promise<void> {
  await command('apply', edit(changes), '--yes');
  await release.locate();
}

async function expectNothingLost({ lost, setbacks }: LoadReport): Promise<void> {
  expect({ lost, setbacks, old: await old.lost(release.connection) }).toEqual({
    lost: 0,
    setbacks: [],
    old: [],
  });
}

const podIds = () =>
  Promise.all(
    release.members.slice(0, 6).map((pod) => release.field(`pod/${pod}`, '.metadata.uid')),
  );

async function slotsByShard(): Promise<number[]> {
  return (await shardsSettled(release.connection)).map(({ slots }) => slots);
}

step('apply creates three shards', async () => {
  await apply({});
  expect(await slotsByShard()).toEqual([5461, 5461, 5462]);
  old = await OldKeys.seed(release.connection, 20_000);
});

step('only members reach the bus', async () => {
  const [{ host }] = release.connection.nodes;
  const connects = (port: number) =>
    `timeout 2 bash -c '< /dev/tcp/${host}/${port}' && echo open || echo closed`;
  const script = `${connects(6379)}; ${connects(16379)}`;
  const ports = (pod: string) => release.kubectl(['exec', pod, '--', 'bash', '-c', script]);
  expect(await ports('deployment/redis-manager')).toBe('open\nclosed\n');
  expect(await ports('redis-shard1-0')).toBe('open\nopen\n');
});

step('a fourth shard gets its slots, restarts no member, and loses nothing', async () => {
  const before = await podIds();
  await expectNothingLost(await release.underLoad('3 to 4 shards', () => apply({ shards: 4 })));
  expect(await slotsByShard()).toEqual([4096, 4096, 4096, 4096]);
  expect(await podIds()).toEqual(before);
});

step('apply drains that shard and removes it, and loses nothing', async () => {
  await expectNothingLost(await release.underLoad('4 to 3 shards', () => apply({ shards: 3 })));
  expect(await slotsByShard()).toEqual([5461, 5461, 5462]);
});

step('a rolling update loses nothing, and no shard waits for a timeout', async () => {
  const report = await release.underLoad('rolling update', () =>
    apply({ redisConfig: { 'slowlog-max-len': 256 } }),
  );
  await expectNothingLost(report);
  expect(report.longestWriterStallMs).toBeLessThan(FAULTS.rollout.limit);
  const setting = await askingCluster(release.connection, (cluster) =>
    cluster.config('GET', 'slowlog-max-len'),
  );
  expect(setting).toEqual(['slowlog-max-len', '256']);
});
