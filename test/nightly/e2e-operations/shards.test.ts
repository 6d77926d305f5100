import { execFileSync } from 'node:child_process';
import { Engine } from '../../../lib';
import { GENTLE, sessionWith } from '../../support/e2e/cli-session';
import { ShardedRelease } from '../../support/e2e/sharded-release';
import { askingCluster, type LoadReport, OldKeys, shardsSettled } from '../../support/load';
import { asking } from '../../support/load/topology';

// The life of one release with shards, operated by the command line. The server tests have the
// faults that need no Kubernetes.

const session = sessionWith(new ShardedRelease(Engine.valkey('9.1')), {
  kind: 'RedisCluster',
  name: 'redis',
  development: true,
});
const { release, folder, edit, command, step } = session;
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

async function onMasters<T>(ask: Parameters<typeof asking<T>>[2]): Promise<T[]> {
  const shards = await shardsSettled(release.connection);
  return Promise.all(shards.map(({ master }) => asking(master, release.connection, ask)));
}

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
  const library = "#!lua name=test\nredis.register_function('one', function() return 1 end)";
  await onMasters((redis) => redis.function('LOAD', library));
  await expectNothingLost(await release.underLoad('3 to 4 shards', () => apply({ shards: 4 })));
  expect(await slotsByShard()).toEqual([4096, 4096, 4096, 4096]);
  expect(await podIds()).toEqual(before);
  expect(await onMasters((redis) => redis.fcall('one', 0))).toEqual([1, 1, 1, 1]);
});

step('apply drains that shard and removes it, and loses nothing', async () => {
  await expectNothingLost(await release.underLoad('4 to 3 shards', () => apply({ shards: 3 })));
  // As `apply` suggests. A reinstall would refuse to leave these behind.
  await release.kubectl('delete pvc data-redis-shard3-0 data-redis-shard3-1');
  expect(await slotsByShard()).toEqual([5461, 5461, 5462]);
});

step('a rolling update loses nothing', async () => {
  const report = await release.underLoad('rolling update', () =>
    apply({ redisConfig: { 'slowlog-max-len': 256 } }),
  );
  await expectNothingLost(report);
  expect(report.isMasterNew).toBe(true);
  const setting = await askingCluster(release.connection, (cluster) =>
    cluster.config('GET', 'slowlog-max-len'),
  );
  expect(setting).toEqual(['slowlog-max-len', '256']);
});

step('the members move to other volumes, with an interruption, and lose nothing', async () => {
  const storage = { persistentVolumeClaim: { size: '900Mi' } };
  const move = async () => {
    await session.interruptApply(edit({ storage }));
    await apply({});
  };
  await expectNothingLost(await release.underLoad('smaller volumes', move, GENTLE));
  const sizes = await release.kubectl('get pvc -o jsonpath={..spec.resources.requests.storage}');
  expect(sizes.split(' ')).toEqual(Array(6).fill('900Mi'));
});

/** The exit code is 2 whenever the manager is spreading the masters. */
const readStatus = async () => JSON.parse((await session.attempt('status', '-o', 'json')).stdout);

step('status, cli and report see every shard', async () => {
  await release.settled();
  const { shards } = await readStatus();
  const sizes = await command('cli', '--all-masters', '--', 'DBSIZE');
  expect(sizes.trim().split('\n').map(Number)).toMatchObject(
    shards.map(({ keys }: { keys: number }) => keys),
  );
  // Shard 0 does not own this key.
  expect(await command('cli', '--shard', '0', '--', 'SET', 'a', 'b')).toBe('OK\n');
  const archive = (await command('report')).trim();
  const text = execFileSync('tar', ['-xOf', archive], { cwd: folder, maxBuffer: 2 ** 26 });
  expect(String(text).match(/ myself,(master|slave) /g)).toHaveLength(6);
  expect(String(text)).not.toContain(release.connection.password);
});

step('switchover moves the master of one shard, and loses nothing', async () => {
  const report = await release.underLoad('switchover', async () => {
    const [{ name }] = (await readStatus()).shards[1].replicas;
    const result = await command('switchover', '--shard=1', `--to=${name}`, '--yes', '-o', 'json');
    expect(JSON.parse(result).master).toBe(name);
  });
  await expectNothingLost(report);
});

step('the release returns to rest', () => release.atRest());

step('uninstall keeps the data for the next apply, until --delete-data', async () => {
  await command('uninstall', '--yes');
  await apply({});
  await release.settled();
  expect(await old.lost(release.connection)).toEqual([]);
  await command('uninstall', '--yes', '--delete-data');
  const left = 'get all,pvc,pdb,networkpolicies -l cdk8s-redis-ha/release -o name';
  expect(await release.kubectl(left)).toBe('');
});
