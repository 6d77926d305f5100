// What only the official images have: the default patch releases, the four modules, and Alpine. A
// cluster without those images names its stand-ins in TEST_MODULES and TEST_ALPINE_TAG, and the
// titles say what ran. It may also give the default tags to older builds, which no title shows.

import { Engine } from '../../../lib';
import { IMAGES } from '../../../lib/core';
import { GENTLE, sessionWith } from '../../support/e2e/cli-session';
import { FAULTS } from '../../support/e2e/faults';
import { SentinelRelease } from '../../support/e2e/sentinel-release';
import { installedSuite } from '../../support/e2e/suite';
import { MAX_STOPS, TOOK_SHORTCUT } from '../../support/servers/shortcut';

/** For each kind of data: the commands that write it, one that reads it, and a part of its reply. */
const DATA: Record<string, { write: string[]; read: string; reply: string }> = {
  plain: { write: ['SET greeting hello'], read: 'GET greeting', reply: 'hello' },
  JSON: { write: ['JSON.SET json $ [42]'], read: 'JSON.GET json', reply: '[42]' },
  SEARCH: {
    write: ['FT.CREATE books PREFIX 1 book: SCHEMA title TEXT', 'HSET book:1 title dune'],
    read: 'FT.SEARCH books dune',
    reply: 'book:1',
  },
  BLOOM: { write: ['BF.ADD bloom ann'], read: 'BF.EXISTS bloom ann', reply: '1' },
  TIME_SERIES: { write: ['TS.ADD series 1000 42'], read: 'TS.GET series', reply: '42' },
};

const {
  TEST_MODULES = 'JSON SEARCH BLOOM TIME_SERIES',
  TEST_ALPINE_TAG = `${IMAGES.redis.tag}-alpine`,
} = process.env;

describe.each([
  { tag: IMAGES.redis.tag, modules: TEST_MODULES.match(/\w+/g) ?? [] },
  { tag: TEST_ALPINE_TAG, modules: [] },
])('redis:$tag with the modules $modules', ({ tag, modules }) => {
  const backup = { schedule: '0 2 29 2 *', to: { volume: 'backups' } };
  const settings = { name: 'redis', engine: { redis: tag }, modules, backup };
  const { release, edit, command, step } = sessionWith(
    new SentinelRelease(Engine.redis(tag)),
    settings,
  );
  const data = ['plain', ...modules].map((kind) => DATA[kind]);
  const send = (line: string) => command('cli', '--', ...line.split(' '));

  async function expectData(): Promise<void> {
    for (const { read, reply } of data) expect((await send(read)).split('\n')).toContain(reply);
  }

  step('installs', async () => {
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    const claim = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'backups' },
      spec,
    };
    await release.kubectl('create -f -', claim);
    await command('apply', edit({}), '--yes');
    await release.locate();
    for (const line of data.flatMap(({ write }) => write)) await send(line);
    await expectData();
  });

  step('loses nothing in a planned stop', async () => {
    const { event, inject, outcome } = FAULTS.deleted;
    const report = await release.underLoad(event, (master) => inject(release, master), GENTLE);
    expect(report).toMatchObject(outcome);
    await expectData();
  });

  step('restores a backup', async () => {
    await command('backup', 'create');
    await send('FLUSHALL');
    expect(await send('DBSIZE')).toBe('0\n');
    await command('restore', 'latest', '--yes');
    await expectData();
  });
});

// The scripts send hello messages, which a patched Sentinel may refuse. That loses no write, so only
// the log shows it.
describe.each([Engine.redis(IMAGES.redis.tag), Engine.valkey(IMAGES.valkey.tag)])(
  '$image',
  (engine) => {
    const { release, scenario } = installedSuite(engine, {});

    scenario('a planned stop takes the shortcut', async () => {
      const outcomes: string[] = [];
      while (outcomes.length < MAX_STOPS) {
        const log = await release.deleteAndReadLog(await release.readyForFault());
        if (log.includes(TOOK_SHORTCUT)) return;
        outcomes.push(log.match(/stop-redis\.sh: .*/g)?.join('\n') ?? 'the hook logged nothing');
      }
      throw new Error(`none of ${MAX_STOPS} stops took the shortcut:\n${outcomes.join('\n')}`);
    });
  },
);
