import { BackupStore, ExternalRedis, RedisCluster } from '../../../../../lib';
import { LIBRARY_FILES, SHARED_SCRIPTS } from '../../../../../lib/server';
import { createChart, render } from '../../../../support';

const store = BackupStore.volume('backups');
const migration = { from: ExternalRedis.server({ host: 'redis.example.com' }) };

/** Runs `build` as if a contributor had added an entry to one of the library's lists of files. */
function withEntry<T>(list: T[], entry: T, build: () => unknown): void {
  list.push(entry);
  try {
    build();
  } finally {
    list.pop();
  }
}

describe('two files of one name are an error', () => {
  it.each([
    ['library.sh', 'the same list', () => render()],
    ['init.sh', "Sentinel's scripts", () => render()],
    ['redis.conf', 'a rendered file', () => render()],
    ['ready.sh', 'one server', () => render({ members: 1 })],
    ['take-over.sh', 'a migration', () => render({ migration })],
    ['fetch-backup.sh', 'a restore', () => render({ restore: { from: store } })],
    ['stop.sh', 'shards', () => new RedisCluster(createChart(), 'redis')],
  ])('%s, of %s', (name, _, build) => {
    expect(() => withEntry(SHARED_SCRIPTS, { name, source: 'cli.sh' }, build)).toThrow(
      `two files of one ConfigMap are named "${name}"`,
    );
  });

  it.each(['backup.sh', 'job.sh'])('%s, of a Job', (name) => {
    const build = () => render({ backup: { schedule: '@daily', to: store } });
    expect(() => withEntry(LIBRARY_FILES, name, build)).toThrow(
      `two files of one ConfigMap are named "${name}"`,
    );
  });
});
