import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { Engine } from '../../../lib';
import { sessionWith } from '../../support/e2e/cli-session';
import { ShardedRelease } from '../../support/e2e/sharded-release';
import { askingCluster } from '../../support/load';
import { findCode } from '../../support/markdown';
import { until } from '../../support/servers/poll';

// Data moves from a Sentinel release into shards, and outlives the loss of one. Single members keep
// this short; test/integration/shards/shards-backup.test.ts has replicas, and every type of key.

const small = { development: true, metrics: { enabled: false } };
const { release, folder, edit, variant, command, attempt, step } = sessionWith(
  new ShardedRelease(Engine.valkey('9.1')),
  small,
);
const KEYS = Array.from({ length: 3000 }, (_, index) => `key:${index}`);

/** How many of the keys have their value and their TTL. */
const countKeys = () =>
  askingCluster(release.connection, async (cluster) => {
    const isKept = async (key: string) =>
      (await cluster.get(key)) === key && (await cluster.ttl(key)) > 0;
    return (await Promise.all(KEYS.map(isKept))).filter(Boolean).length;
  });

async function loseShard(shard: number): Promise<void> {
  await release.kubectl(`delete pvc/data-redis-shard${shard}-0 --wait=false`);
  await release.kubectl(`delete pod/redis-shard${shard}-0`);
  await awaitLostShard();
}

async function awaitLostShard(): Promise<void> {
  const readState = async () => JSON.parse((await attempt('status', 'redis', '-o', 'json')).stdout);
  await until('the loss', 120, async () => (await readState()).manager.state === 'lost-shard');
}

step("a Sentinel release's backup restores into three shards of another engine", async () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const metadata = { name: 'backups' };
  await release.kubectl('create -f -', {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata,
    spec,
  });
  const backup = { schedule: '0 2 29 2 *', to: { volume: 'backups' } };
  const files = [
    variant('old.yaml', { name: 'old', members: 1, backup }),
    edit({ kind: 'RedisCluster', name: 'redis', membersPerShard: 1, backup }),
  ];
  await Promise.all(files.map((file) => command('apply', file, '--yes')));
  await release.locate();
  const fill = "for i = 0, ARGV[1] - 1 do redis.call('SETEX', 'key:' .. i, 9999, 'key:' .. i) end";
  const cli = 'exec old-0 -c redis -- sh /etc/redis/cli.sh'.split(' ');
  await release.kubectl([...cli, 'EVAL', fill, '0', `${KEYS.length}`]);
  await command('backup', 'create', 'old');
  await command('restore', 'latest', 'redis', '--from', 'old', '--yes');
  expect(await countKeys()).toBe(KEYS.length);
});

step('a shard that has lost its volume comes back with one command', async () => {
  await command('backup', 'create', 'redis');
  await loseShard(1);
  await command('restore', 'latest', 'redis', '--shard', '1', '--yes');
  await release.settled();
  expect(await countKeys()).toBe(KEYS.length);
});

step('a shard that has lost nodes.conf gets its keys back by the steps of the guide', async () => {
  const pod = 'redis-shard1-0';
  // A server that stopped in the usual way would save the file again.
  const loseFile = `
    server=$(sh /etc/redis/cli.sh INFO server | grep ^process_id: | tr -cd 0-9)
    kill -STOP "$server"
    rm /data/nodes.conf
    (sleep 1; kill -KILL "$server") > /dev/null 2>&1 &`;
  await release.kubectl(['exec', pod, '-c', 'redis', '--', 'sh', '-ec', loseFile]);
  await until('the message', 120, async () =>
    /nodes\.conf is empty/.test((await attempt('status', 'redis')).stdout),
  );
  for (const text of ['keys.rdb', 'set --', 'kept.']) {
    const code = findCode('docs/how-to/operate-shards.md', 'sh', text)
      .replaceAll('-n shop', `-n ${release.namespace}`)
      .replace('cache-shard1-0 cache-shard1-1', pod)
      .replace('cache_', 'redis_');
    await promisify(execFile)('sh', ['-ec', code], { cwd: folder });
  }
  await awaitLostShard();
  await command('restore', 'data.tar', 'redis', '--shard', '1', '--yes');
  await release.settled();
  expect(await countKeys()).toBe(KEYS.length);
});
