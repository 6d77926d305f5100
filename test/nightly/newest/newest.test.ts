// The life of a release on the newest engine of each family in TEST_ENGINES, with TLS. The workflows
// supply the newest lines that the library knows.

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BackupStore, ExternalRedis } from '../../../lib';
import { hasQuirk, VERIFIES_NAMES } from '../../../lib/server';
import { Controller } from '../../support/servers/controller';
import { defaultEngine, hasTls, newestEngine, requireEngine } from '../../support/servers/engines';
import {
  awaitSuccessor,
  expectHandover,
  expectNoLoss,
  expectRecovery,
} from '../../support/servers/events';
import { runJob } from '../../support/servers/job';
import { writeFiles } from '../../support/servers/kubelet';
import { TEST_HOST } from '../../support/servers/network';
import { until } from '../../support/servers/poll';
import { type LocalRelease, PASSWORD } from '../../support/servers/release';
import { ShardsRun } from '../../support/servers/shards-run';
import { createAuthority, tlsSetup } from '../../support/servers/tls';
import { withRelease, withStartingRelease } from '../../support/servers/with-release';

const freshFolder = () => mkdtempSync(join(tmpdir(), 'newest-'));
const store = BackupStore.volume('backups');
const backup = { schedule: '@daily', to: store };

/** Where the source of a copy or a migration runs. */
const SOURCE = 100;

/** This network has no DNS. The resolver reads `0x0a000064` as an address, and TLS as a name. */
function nameOf(address: string): string {
  return `0x${Buffer.from(address.split('.').map(Number)).toString('hex')}`;
}

describe.each(['redis', 'valkey'] as const)('%s', (family) => {
  const name = newestEngine(family);

  test(`${name} survives a planned stop, a crash and a node's failure`, () =>
    withRelease(name, tlsSetup(), async (release) => {
      await expectHandover(release);
      await expectRecovery(release, (master) => release.killRedis(master));
      await expectRecovery(release, async (master) => {
        const others = release.numbers.filter((number) => number !== master);
        release.network.cut(master, [...others, TEST_HOST]);
        await release.crash(master);
        await awaitSuccessor(release, master);
        release.network.heal();
        release.start(master);
      });
    }));

  test(`${name} restores its backup`, async () => {
    const setup = tlsSetup();
    const options = { claims: { backups: freshFolder() } };
    await withRelease(name, { ...setup, redis: { ...setup.redis, backup } }, async (release) => {
      const master = await release.settled();
      expect(await release.burst(master, 500)).toBe(500);
      await release.ask(master, (redis) => redis.multi().set('a', 1).wait(2, 2000).exec());
      expect(await runJob(release, 'backup', options)).toMatchObject({ code: 0 });
    });
    const redis = { ...setup.redis, restore: { from: store } };
    await withStartingRelease(name, { ...setup, redis }, async (release) => {
      expect(await runJob(release, 'restore', options)).toMatchObject({ code: 0 });
      await release.settled();
      for (const number of release.numbers)
        expect(await release.ask(number, (client) => client.dbsize())).toBe(501);
    });
  });

  test(`${defaultEngine(family)} upgrades to ${name} under writes`, () => {
    const setup = hasTls(requireEngine(defaultEngine(family))) ? tlsSetup() : { redis: {} };
    return withRelease(defaultEngine(family), setup, async (release) => {
      await expectNoLoss(release, async () => {
        release.apply(setup.redis, requireEngine(name));
        await new Controller(release).restartAll();
      });
      for (const number of release.numbers) {
        const info = await release.ask(number, (redis) => redis.info('server'));
        expect(info).toContain(`${family}_version:${name.split('-')[1]}.`);
      }
    });
  });

  test(`shards of ${name} hand over, fail over, grow and back up`, async () => {
    const setup = tlsSetup();
    const redis = { ...setup.redis, backup };
    const shards = new ShardsRun({ ...setup, redis, engine: requireEngine(name), hasZones: true });
    const { release, controller } = shards;
    try {
      await shards.start(700);
      await shards.planned('a planned stop', ([master]) => controller.replace(master));
      await shards.crash('a crash', async ([, master]) => {
        await release.crash(master);
        release.start(master);
      });
      await shards.planned('a fourth shard', () => shards.resize(4));
      expect(await runJob(release, 'backup')).toMatchObject({ code: 0 });
    } catch (error) {
      throw new Error(`${error}\n${release.logs(25)}`, { cause: error });
    } finally {
      await release.close();
    }
  }, 900_000);

  test(`${name} checks the name of a source if it can, and never its address`, () => {
    const authority = createAuthority();
    const setup = tlsSetup(authority);
    const { engine } = requireEngine(name);
    const redis = { ...setup.redis, members: 1 };
    const passwordSecret = { secret: 'redis', key: 'redis-password' };
    const caSecret = { secret: 'redis-tls', key: 'ca.crt' };

    async function copy(release: LocalRelease, host: string, certifiedName: string) {
      const files = writeFiles(freshFolder(), {
        ...authority.sign({ name: certifiedName, serial: 2 }),
      });
      const command = [
        ...[engine.server, '--dir', files, '--requirepass', PASSWORD, '--port', '0'],
        ...['--tls-port', '6379', '--tls-auth-clients', 'no', '--tls-ca-cert-file', 'ca.crt'],
        ...['--tls-cert-file', 'tls.crt', '--tls-key-file', 'tls.key'],
      ];
      const source = release.run('source', SOURCE, {
        containers: [{ name: 'redis', command }],
        volumes: [],
      });
      try {
        const tls = { ...setup.client.tls, servername: 'localhost' };
        const address = release.network.address(SOURCE);
        await until('the source', 60, () =>
          release.askAt(address, 6379, (r) => r.set('a', 1), { tls }),
        );
        await release.ask(0, (client) => client.flushall());
        const from = ExternalRedis.server({ host, passwordSecret, tls: true });
        release.apply({ ...redis, copy: { from, caSecret } });
        await runJob(release, 'copy');
        return (await release.ask(0, (client) => client.get('a'))) === '1';
      } finally {
        await source.crash();
      }
    }

    return withRelease(name, { ...setup, redis }, async (release) => {
      const address = release.network.address(SOURCE);
      expect(await copy(release, address, 'other.example.com')).toBe(true);
      expect(await copy(release, nameOf(address), nameOf(address))).toBe(true);
      const isCopied = await copy(release, nameOf(address), 'other.example.com');
      expect(isCopied).toBe(!hasQuirk(engine, VERIFIES_NAMES));
    });
  });
});
