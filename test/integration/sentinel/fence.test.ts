// A master that Sentinel replaces while it runs must stop acknowledging writes, and step down.

import { expectDrill, expectHonestScript, orderFailover } from '../../support/servers/fence';
import { withRelease } from '../../support/servers/with-release';

test("SENTINEL FAILOVER loses nothing, on the master's Sentinel and on a replica's", () =>
  withRelease('redis-8.2', {}, async (release) => {
    await expectDrill(release, await release.settled());
    await expectDrill(release, ((await release.settled()) + 1) % 3);
  }));

test('a script that outlasts downAfter keeps its write, or its client gets an error', () =>
  withRelease('valkey-9.1', {}, async (release) => {
    await expectHonestScript(release, 7000);
    expect(release.elections).toBeGreaterThan(0);
  }));

test('a full master steps down, although Redis 7.0 refuses its transactions', () =>
  withRelease('redis-7.0', {}, async (release) => {
    const master = await release.settled();
    await release.ask(master, (redis) => redis.config('SET', 'maxmemory', 1));
    await expect(release.ask(master, (redis) => redis.multi().ping().exec())).rejects.toThrow();
    const next = await orderFailover(release, master);
    expect(next).not.toBe(master);
    expect(await release.masters()).toEqual([next]);
  }));
