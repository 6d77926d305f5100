import { LOGGED } from '../../support/logged';
import { requireEngine } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import { LocalRelease } from '../../support/servers/release';
import { createWithSource } from '../../support/servers/source-servers';
import { withLogs, withRelease } from '../../support/servers/with-release';

// On some clusters, a pod can't reach itself through its own Service. Its Sentinel would then
// replace a master in that pod while it takes writes.

jest.setTimeout(240_000);

const REASON = /can't reach its own Service.*hairpin/;

test('members do not start without hairpin, and say why', async () => {
  const release = new LocalRelease({ engine: requireEngine('redis-8.2') });
  const logs = () => release.numbers.map((number) => release.pod(number).container('redis').log);
  try {
    for (const number of release.numbers) release.network.dropHairpin(number);
    release.start();
    await withLogs(release, async () => {
      await until('the reason', 60, () => logs().every((log) => REASON.test(log)));
      expect(logs().join('')).not.toContain(LOGGED.startingRedis);

      // As when a Service gets its endpoint late: no container has to restart.
      for (const number of release.numbers) release.network.restoreHairpin(number);
      await release.settled();
      expect(logs().join('')).not.toContain('ended with');
    });
  } finally {
    await release.close();
  }
});

test('status.sh shows a master that has lost hairpin as running', () =>
  withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    await release.ask(master, (redis) => redis.set('key', 'value'));
    release.network.dropHairpin(master);
    const { output } = await release.script(master, 'status.sh');
    expect(output).toContain(`redis-${master} is master: choose nothing now`);
  }));

test('a migration is not ready without hairpin, and says why', async () => {
  const { release, servers } = createWithSource('redis-8.2', 'redis-8.2', 'server');
  try {
    release.apply({ migration: { from: servers.source } });
    release.network.dropHairpin(0);
    release.start(0);
    await withLogs(release, async () => {
      const probe = async () => (await release.script(0, 'ready.sh')).output;
      await until('the reason', 60, async () => REASON.test(await probe()), probe, 500);
      release.network.restoreHairpin(0);
      await until('a ready member', 60, () => release.probe(0), probe, 500);
    });
  } finally {
    await servers.close();
    await release.close();
  }
});
