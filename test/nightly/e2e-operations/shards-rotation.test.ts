import { Engine } from '../../../lib';
import { sessionWith } from '../../support/e2e/cli-session';
import { ShardedRelease } from '../../support/e2e/sharded-release';
import { shardsSettled } from '../../support/load';

const { release, edit, command, step } = sessionWith(new ShardedRelease(Engine.valkey('9.1')), {
  kind: 'RedisCluster',
  name: 'redis',
  development: true,
});

step('apply creates three shards', async () => {
  await command('apply', edit({}), '--yes');
  await release.locate();
});

step('rotate-password reaches every member and the manager', async () => {
  const before = release.connection;
  await command('rotate-password', '--yes');
  await command('rotate-password', '--yes', '--finish');
  await release.locate();
  await release.settled();
  expect(release.connection.password).not.toBe(before.password);
  await expect(shardsSettled(before, 1000)).rejects.toThrow();
});
