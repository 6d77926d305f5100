// A pod that is gone is not a server that is busy.

import { appendFileSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { readBaseline } from '../../../tools/package/baseline';
import { createWriter, followMaster } from '../../support/load/connection';
import { LOGGED } from '../../support/logged';
import type { Manifest } from '../../support/manifests';
import { requireEngine } from '../../support/servers/engines';
import { awaitSuccessor, expectHandover } from '../../support/servers/events';
import { orderFailover } from '../../support/servers/fence';
import { until } from '../../support/servers/poll';
import { fieldValue, LocalRelease, PASSWORD } from '../../support/servers/release';
import { replicasOf } from '../../support/servers/shortcut';
import { withLogs } from '../../support/servers/with-release';

let release: LocalRelease;
afterAll(() => release?.close());

function scenario(name: string, body: (master: number) => Promise<void>): void {
  test(name, () =>
    withLogs(release, async () => {
      const master = await release.settled();
      await release.warmedUp(master);
      await body(master);
    }),
  );
}

function findPasswordFiles(ordinal: number): string[] {
  const volume = release.dataDirectory(ordinal);
  return readdirSync(volume, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((file) => /\$HOME|#[0-9a-f]{64}/.test(readFileSync(file, 'latin1')));
}

test("the last release's volumes open, and no longer hold the password", async () => {
  release = new LocalRelease({ engine: requireEngine('redis-8.2') });
  release.manifests = readBaseline('three members') as Manifest[];
  release.start();
  await withLogs(release, async () => {
    await release.settled();
    const master = await orderFailover(release, 0);
    await release.ask(master, (redis) => redis.pipeline().set('kept', 'yes').wait(2, 2000).exec());
    await Promise.all(release.numbers.map((ordinal) => release.crash(ordinal)));
    // Up to commit eba7a7e0, Sentinel saved its whole file there.
    const saved = join(release.dataDirectory(0), 'sentinel', 'sentinel.conf');
    appendFileSync(saved, `sentinel auth-pass redis ${JSON.stringify(PASSWORD)}\n`);
    expect(findPasswordFiles(0)).not.toEqual([]);

    release.apply({});
    release.start();
    expect(await release.settled()).toBe(master);
    expect(await release.ask(master, (redis) => redis.get('kept'))).toBe('yes');
    expect(release.numbers.flatMap(findPasswordFiles)).toEqual([]);
  });
});

scenario('a master that is busy, with a Sentinel that is busy too, is kept', async (master) => {
  const { failovers } = release;
  const { containers } = release.pod(master);
  for (const container of containers) container.signal('STOP');
  await sleep(1800); // a Sentinel that stalls for 2 s would rest for 30
  release.pod(master).container('sentinel').signal('CONT');
  await sleep(1000);
  release.pod(master).container('redis').signal('CONT');
  expect(await release.settled()).toBe(master);
  expect(release.failovers).toBe(failovers);
});

scenario('a blip keeps the master, and gives its clients no error', async (master) => {
  const load = await release.load({ isPatient: true });
  release.network.cut(master, replicasOf(release, master));
  await sleep(600);
  release.network.heal();
  await load.steady();
  expect(await release.settled()).toBe(master);
  expect(await load.finish()).toMatchObject({ errors: 0, lost: 0 });
});

scenario('a master that is cut off stops acknowledging before it is replaced', async (master) => {
  const replicas = replicasOf(release, master);
  release.network.cut(master, replicas);
  const isReplaced = async () => (await release.masters()).length > 1;
  await until('a promotion', 60, isReplaced, undefined, 10);
  await expect(release.ask(master, (redis) => redis.set('lost', 'yes'))).rejects.toThrow();
  await awaitSuccessor(release, master);
  release.network.heal();
  await release.settled();
  for (const replica of replicas) {
    expect(release.pod(replica).container('sentinel').log).toContain(LOGGED.masterIsGone);
    const fields = (await release.askSentinel(replica, 'MASTER', 'redis')) as string[];
    expect(Number(fieldValue(fields, 'down-after-milliseconds'))).toBeGreaterThanOrEqual(4000);
  }
});

scenario('clients that follow +switch-master get no NOREPLICAS', async () => {
  const connect = () => {
    const redis = followMaster(release.connection, { failoverDetector: true });
    return createWriter(redis.on('end', () => void (isOver || redis.connect().catch(String))));
  };
  let isOver = false;
  const load = await release.load({ connect, pauseMilliseconds: 0 });
  await expectHandover(release);
  await orderFailover(release, 0);
  await release.killRedis(await release.settled());
  await load.steady();
  isOver = true;
  await load.stop();
  expect(load.ledger.errorKinds.NOREPLICAS).toBeUndefined();
});
