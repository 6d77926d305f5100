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
  succeed,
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
