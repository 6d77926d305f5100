import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { run } from '../../../cli';
import {
  advanceClock,
  apply,
  BACKUPS,
  calls,
  cluster,
  file,
  install,
  interrupt,
  succeed,
  verbs,
} from '../../support/cli/apply';

test('creates a missing backup PVC once, without the label of the release', async () => {
  await install(BACKUPS);
  const created = calls.filter(
    ({ line, input }) => /^create/.test(line) && /"kind":"PersistentVolumeClaim/.test(input),
  );
  expect(created.map(({ input }) => JSON.parse(input).metadata)).toEqual([{ name: 'backups' }]);
  expect(cluster.find('PersistentVolumeClaim', 'backups').spec.resources.requests.storage).toBe(
    '1Gi',
  );
  expect((await succeed(BACKUPS)).output).toContain('up to date');
});

describe('backups', () => {
  const jobs = () => cluster.all('Job').map(({ metadata }) => metadata.name);

  test('are tried when they are turned on, until one has worked', async () => {
    await install();
    cluster.backupError = 'no such bucket';
    expect(await apply(BACKUPS)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('no such bucket'),
    });
    cluster.backupError = undefined;
    advanceClock(1000);
    await succeed(BACKUPS);
    await succeed({ ...BACKUPS, redisConfig: { hz: 20 } });
    expect(jobs()).toHaveLength(2);
    await succeed({ backup: { ...BACKUPS.backup, to: { volume: 'other' } } });
    expect(jobs()).toHaveLength(3);
  });

  test.each([[['apply', file]], [['backup', 'create']]])(
    'are not blocked by a Job that cannot start: %j',
    async (words) => {
      await install(BACKUPS);
      const [{ metadata, spec }] = cluster.all('Job');
      const containers = [{ name: 'upload', image: 'redis:8.2.111' }];
      const template = { spec: { ...spec.template.spec, containers } };
      cluster.add('Job', 'redis-backup-1', {
        metadata: { labels: metadata.labels },
        spec: { template },
      });
      advanceClock(1000);
      expect((await run([...words, '--yes'])).code).toBeUndefined();
      expect(jobs()).toEqual([metadata.name, expect.not.stringMatching(/-1$/)]);
    },
  );
});

describe('an upgrade to a newer data format', () => {
  const UPGRADED = { engine: { redis: '8.6.6' } };

  test('takes one backup, before it changes anything, also if it is interrupted', async () => {
    await install(BACKUPS);
    advanceClock(1000);
    await interrupt({ ...BACKUPS, ...UPGRADED }, /^apply/);
    expect(cluster.all('Job')).toHaveLength(2);
    expect(JSON.stringify(cluster.all('Job'))).not.toContain('8.6.6');
    await succeed({ ...BACKUPS, ...UPGRADED });
    expect(verbs()).not.toContain('create');
  });

  test('names that backup', async () => {
    await install(BACKUPS);
    advanceClock(1000);
    const { output, stderr } = await succeed({ ...BACKUPS, ...UPGRADED });
    expect(output + String(stderr)).toContain('2026-12-24T02-00-10Z');
  });

  test('stops if that backup fails, or if there is none', async () => {
    await install();
    expect((await apply(UPGRADED)).code).toBe(2);
    await install(BACKUPS);
    advanceClock(1000);
    cluster.backupError = 'no such bucket';
    expect((await apply({ ...BACKUPS, ...UPGRADED })).code).toBe(1);
    expect(verbs()).toEqual(['create']);
  });
});
