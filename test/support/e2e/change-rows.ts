// The changes that `apply` and the script of `diff --script` must both make. Each row is a whole
// revision, so the row after it changes that.

import { Auth, BackupStore, Engine, RedisStorage } from '../../../lib';
import {
  describeChangeTable,
  OTHER_CLASS,
  type Revision,
  type Table,
  type TableRow,
} from './change-table';

const engine = Engine.valkey('9.1');
const inClass = (storageClassName?: string) =>
  RedisStorage.persistentVolumeClaim({ size: '2Gi', storageClassName });

const ON_CLAIMS = { props: { engine, storage: inClass() } } satisfies Revision;
export const ON_EMPTY_DIRS = { props: { engine, storage: RedisStorage.emptyDir() } };

const edit = (title: string, props: Revision['props'], user?: string): TableRow => ({
  title,
  props: { ...ON_CLAIMS.props, ...props },
  user,
});

const withWayBack = (row: TableRow): TableRow[] => [row, edit(`${row.title}, and back`, {})];

const auth = Auth.fromSecret('redis', { users: [{ name: 'orders', keys: ['*'] }] });

export const FIRST_USER = edit('a first user with its application', { auth }, 'orders');

const OTHER_VOLUMES = edit('another class', { storage: inClass(OTHER_CLASS) });

const SETTINGS = [
  edit('a directive', { redisConfig: { hz: 20 } }),
  edit('memory', { resources: { redis: { memoryLimit: '384Mi' } } }),
  FIRST_USER,
].flatMap(withWayBack);

/** They begin on emptyDirs. */
const VOLUMES = [
  edit('emptyDir to PVCs', {}),
  ...withWayBack(OTHER_VOLUMES),
  { title: 'back to emptyDirs', ...ON_EMPTY_DIRS },
  edit('emptyDir to PVCs, with the kept ones', {}),
];

const MEMBERS = withWayBack(edit('five members', { members: 5 }));

const SHARDS = [
  edit('a fourth shard', { shards: 4 }),
  edit('three members of each shard', { membersPerShard: 3 }),
].flatMap(withWayBack);

const backup = { schedule: '@yearly', to: BackupStore.volume('backups') };

const BACKUPS = [edit('first backups', { backup })];

const OLD_ENGINE = edit('back to the old engine', { engine: Engine.valkey('8.1'), backup });

/** Only a restore leads back from a newer data format. */
const UPGRADE = [edit('an upgrade', { backup }), { ...OLD_ENGINE, isRefused: true }];

export function describeSentinelTables(run: Pick<Table, 'tool' | 'kills'>): void {
  describe.each([
    ['settings', ON_CLAIMS, SETTINGS],
    ['members', ON_CLAIMS, MEMBERS],
    ['volumes', ON_EMPTY_DIRS, VOLUMES],
    ['backups', ON_CLAIMS, BACKUPS],
    ['engine', OLD_ENGINE, UPGRADE],
  ])('%s', (_, first, rows) => describeChangeTable({ ...run, first, rows }));

  describe('after a server-side apply', () => {
    const rows = [edit('the user goes', {}), { title: 'PVCs to emptyDirs', ...ON_EMPTY_DIRS }];
    describeChangeTable({ ...run, first: FIRST_USER, rows, isServerSide: true });
  });
}

export function describeShardsTable(run: Pick<Table, 'tool' | 'kills'>): void {
  const rows = [...SHARDS, OTHER_VOLUMES, FIRST_USER];
  describeChangeTable({ ...run, first: ON_CLAIMS, rows, isSharded: true });
}
