// A cache is normally full, and must still take a lower memory limit.

import { cliSession } from '../../support/e2e/cli-session';

const { release, edit, command, step } = cliSession();

const withMemory = (memoryLimit: string) => ({ resources: { redis: { memoryLimit } } });
const send = async (...words: string[]) => (await command('cli', '--', ...words)).trim();

step('a full cache evicts keys to shrink, and stays warm', async () => {
  const cache = {
    development: true,
    maxmemoryPolicy: 'allkeys-lru',
    storage: { emptyDir: {} },
    redisConfig: { appendonly: false },
  };
  await command('apply', edit({ ...cache, ...withMemory('256Mi') }), '--yes');
  const fill = "for i = 1, 100 do redis.call('SETRANGE', ARGV[1] .. i, 100000, 'x') end";
  for (const prefix of 'abcdefghij') await send('EVAL', fill, '0', prefix);
  const keysBefore = Number(await send('DBSIZE'));

  await command('apply', edit(withMemory('128Mi')), '--yes');

  const keysAfter = Number(await send('DBSIZE'));
  expect(keysAfter).toBeGreaterThan(0);
  expect(keysAfter).toBeLessThan(keysBefore);
  const restarts = '--output=jsonpath={.items[*].status.containerStatuses[*].restartCount}';
  expect(await release.kubectl(['get', 'pods', restarts])).toMatch(/^[0 ]+$/);
  await command('status');
});
