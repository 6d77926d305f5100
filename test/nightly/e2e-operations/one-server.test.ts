// Breaks the only server, and does what `status` advises.

import type { Problem } from '../../../cli/release';
import { cliSession } from '../../support/e2e/cli-session';
import { until } from '../../support/servers/poll';

const { release, edit, attempt, command, step } = cliSession();

const shell = (code: string) =>
  release.kubectl(['exec', 'redis-0', '-c', 'redis', '--', 'sh', '-c', code]);
const send = async (line: string) => (await shell(`sh /etc/redis/cli.sh ${line}`)).trim();

async function waitForAdvice(pattern: RegExp): Promise<void> {
  let problems: Problem[] = [];
  const isGiven = async () => {
    problems = JSON.parse((await attempt('status', '-o', 'json')).stdout).problems;
    return pattern.test(JSON.stringify(problems));
  };
  await until(`the advice ${pattern}`, 180, isGiven, () => JSON.stringify(problems), 2000);
}

step('one server has a backup', async () => {
  await command('apply', edit({ members: 1 }), '--yes');
  await send('SET greeting hello');
  await command('backup', 'download', '--to', 'dump.rdb');
});

step('restore replaces a damaged file, and keeps it', async () => {
  await send('SET greeting later');
  await shell('for file in /data/appendonlydir/*.incr.aof; do echo damage >> "$file"; done');
  await release.kubectl('delete pod redis-0');
  await waitForAdvice(/Bad file format.*restore FILE/);

  await command('restore', 'dump.rdb', '--yes');
  expect(await send('GET greeting')).toBe('hello');
  expect(await shell('cat /data/before-restore-*/*/*.incr.aof')).toMatch(/later.*damage/s);
});

step('and also works while the start script waits', async () => {
  await shell('mv /data/appendonlydir /data/elsewhere && touch /data/dump.rdb');
  await release.kubectl('delete pod redis-0');
  await waitForAdvice(/appendonly was changed/);

  await command('restore', 'dump.rdb', '--yes');
  expect(await send('GET greeting')).toBe('hello');
});

step('apply brings back a deleted Service and StatefulSet', async () => {
  await release.kubectl('delete service redis-master');
  await waitForAdvice(/Service for writes.*apply/);
  await release.kubectl('delete statefulset redis --cascade=foreground');
  expect((await attempt('status')).stderr).toMatch(/no\s+StatefulSet/);

  await command('apply', 'release.yaml', '--yes', '--checked');
  await command('status');
  expect(await send('GET greeting')).toBe('hello');
});
