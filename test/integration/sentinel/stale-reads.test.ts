// A replica without a link to its master answers reads only if it has been in sync.

import { dumpCommand } from '../../../cli/topology/sentinel/backup';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

const read = (release: LocalRelease, number: number) =>
  release.ask(number, (redis) => redis.get('balance')).catch(({ message }) => message);

/** Ends the replicas' links, and keeps them from syncing again. */
async function refuseSyncs(release: LocalRelease, master: number): Promise<void> {
  await release.ask(master, (redis) => redis.acl('SETUSER', 'default', '-psync', '-sync'));
  await release.ask(master, (redis) => redis.call('CLIENT', 'KILL', 'TYPE', 'replica'));
}

/** Restarts a replica that has missed a write and can't sync. Returns it, and the other replica. */
async function restartOutdated(release: LocalRelease): Promise<number[]> {
  const master = await release.settled();
  const [restarted, synced] = release.numbers.filter((number) => number !== master);
  await release.ask(master, (redis) => redis.set('balance', 'old'));
  await until('the old value', 30, async () => (await read(release, restarted)) === 'old');
  await release.stop(restarted);
  await release.ask(master, (redis) => redis.set('balance', 'new'));
  await until('the new value', 30, async () => (await read(release, synced)) === 'new');
  await refuseSyncs(release, master);
  release.start(restarted);
  await until('its data', 60, async () =>
    /loading:0[\s\S]*db0:keys=1/.test(await release.ask(restarted, (redis) => redis.info())),
  );
  return [restarted, synced];
}

test('a member that has just started answers no read with old data; a synced one goes on', () =>
  withRelease('redis-8.2', {}, async (release) => {
    const [restarted, synced] = await restartOutdated(release);
    expect(await read(release, restarted)).toMatch(/^MASTERDOWN/);
    expect(await read(release, synced)).toBe('new');
    const { output } = await release.script(synced, 'status.sh');
    expect(output).toMatch(new RegExp(`redis-${restarted} +replica +1 `));
    await release.script(restarted, 'cli.sh', 'CONFIG', 'SET', 'replica-serve-stale-data', 'yes');
    expect(await read(release, restarted)).toBe('old');
  }));

test.each(enginesForTier('redis-8.2', 'valkey-9.1'))(
  '%s: promote can save the copy of either',
  (engine) =>
    withRelease(engine, {}, async (release) => {
      const [restarted, synced] = await restartOutdated(release);
      const save = async (number: number) => {
        const command = ['sh', '-c', '"$@" | tr -cd a-z', 'sh', ...dumpCommand()];
        return (await release.pod(number).container('redis').exec(command)).output;
      };
      expect(await save(restarted)).toContain('balanceold');
      expect(await save(synced)).toContain('balancenew');
      expect(await read(release, restarted)).toMatch(/^MASTERDOWN/);
    }),
);

test.each([
  [true, /^old$/, /^new$/],
  [false, /^MASTERDOWN/, /^MASTERDOWN/],
])("the user's replica-serve-stale-data: %s holds for both", (value, ofRestarted, ofSynced) => {
  const redis = { redisConfig: { 'replica-serve-stale-data': value } };
  return withRelease('valkey-9.1', { redis }, async (release) => {
    const [restarted, synced] = await restartOutdated(release);
    expect(await read(release, restarted)).toMatch(ofRestarted);
    expect(await read(release, synced)).toMatch(ofSynced);
  });
});
