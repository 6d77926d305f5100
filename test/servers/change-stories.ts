// The rows of the table of changes as stories: a release, and the changes made to it in turn.
// changes.test.ts plays them, and test/unit/cli/changes.test.ts checks that they leave no row out.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { Step } from '../../cli/operations/diff';
import {
  Auth,
  BackupStore,
  ClientAuthentication,
  ExternalRedis,
  MaxmemoryPolicy,
  type RedisProps,
  RedisStorage,
  Tls,
} from '../../lib';
import type { Controller } from './controller';
import type { LocalRelease } from './release';

/** What a story can use while it is played. */
export interface Stage {
  readonly release: LocalRelease;
  readonly controller: Controller;
  /** Runs a command on the master. */
  call(...command: string[]): Promise<unknown>;
  /** Puts a certificate from the CA of this name into a Secret. Clients trust the CA `first`. */
  certify(secret: string, ca: string): void;
  /** The acknowledged writes that a member does not have. */
  lostOn(ordinal: number): Promise<number>;
  /** Ends the servers that the release follows, once it has all their writes. */
  stopSource(): Promise<void>;
}

type Scene = (stage: Stage) => Promise<unknown> | unknown;

export interface Move {
  /** The rows of the table that this change is an example of. */
  readonly rows: readonly string[];
  /** The props that change. A function gets the addresses and the folder of the release. */
  readonly to: RedisProps | ((release: LocalRelease) => RedisProps);
  /** The name of another engine. */
  readonly engine?: string;
  /** Whether `diff` may ask the running release, as when it compares with a cluster. */
  readonly live?: boolean;
  readonly prepare?: Scene;
  /** Shows what goes wrong with an apply alone. The change is rolled back afterwards. */
  readonly withoutSteps?: Scene;
  readonly rollbackNeedsNewVolume?: boolean;
  /** What happens between the apply and a restart of all pods. @default stopsAtFirstPod */
  readonly atFirstPod?: Scene;
  /** The steps that are up to a person. */
  readonly byHand?: { readonly [id in Step['id']]?: Scene };
  readonly check?: Scene;
  /** The longest pause of writes, in seconds. @default 3, or no limit if all pods are down */
  readonly pause?: number;
}

export interface Story {
  readonly name: string;
  readonly engine: string;
  readonly props?: Move['to'];
  /** Whether the release follows servers that the test starts. */
  readonly follows?: boolean;
  /** Whether it is played without `CHANGES=all`. */
  readonly sample?: boolean;
  readonly moves: readonly Move[];
}

/** The first new pod does not become ready. One that works takes about two seconds. */
export const stopsAtFirstPod: Scene = async ({ release, controller }) => {
  await controller.replace(release.members - 1);
  expect(await controller.isReady(release.members - 1, 10)).toBe(false);
};

const hasConfig = (name: string, value: string) => async (stage: Stage) =>
  expect(await stage.call('CONFIG', 'GET', name)).toEqual([name, value]);

const tls = (clientAuthentication: ClientAuthentication, secret = 'redis-tls') => ({
  tls: Tls.fromSecret(secret, { clientAuthentication }),
});

const users = (...names: string[]) => ({
  auth: Auth.acl({ users: names.map((name) => ({ name, keys: [`${name}:*`] })) }),
});

const asUser = ({ release }: Stage, username: string, key: string) =>
  release.ask(0, (redis) => redis.get(key), {
    username,
    password: `${username}-password-value`,
    enableReadyCheck: false,
  });

const memory = (size: string) => ({ resources: { redis: { memoryLimit: size } } });

const SNAPSHOTS = { redisConfig: { appendonly: 'no', save: '300 1' } };

/** A module with one write command, which it replicates. */
const MODULE = `
static int (*replicate)(void *), (*reply)(void *, long long);
static int touch(void *context, void **words, int count) {
  replicate(context);
  return reply(context, 1);
}
int RedisModule_OnLoad(void *context, void **words, int count) {
  int (*find)(const char *, void *) = *(void **)context;
  void (*describe)(void *, const char *, int, int);
  int (*create)(void *, const char *, void *, const char *, int, int, int);
  find("RedisModule_SetModuleAttribs", &describe);
  find("RedisModule_CreateCommand", &create);
  find("RedisModule_ReplicateVerbatim", &replicate);
  find("RedisModule_ReplyWithLongLong", &reply);
  describe(context, "example", 1, 1);
  return create(context, "example.touch", touch, "write", 0, 0, 0);
}`;

const moduleOf = ({ folder }: LocalRelease) => join(folder, 'example.so');

const passwordSecret = { secret: 'redis', key: 'redis-password' };

const sourceAt = ({ network }: LocalRelease, number: number) => ({
  from: ExternalRedis.server({
    host: network.address(number),
    passwordSecret,
  }),
});

/** The master is one of the members that go away. */
const leadFromLast: Scene = ({ release, controller }) => controller.switchover(release.members - 1);

export const STORIES: readonly Story[] = [
  {
    name: 'everyday changes',
    engine: 'redis-8.2',
    props: { auth: Auth.none() },
    sample: true,
    moves: [
      { rows: ['password'], to: { auth: Auth.fromSecret() } },
      {
        rows: ['settings', 'failover'],
        to: {
          redisConfig: { hz: 20, databases: 32, 'rename-command KEYS': '' },
          sentinelConfig: { loglevel: 'verbose' },
          maxmemoryPolicy: MaxmemoryPolicy.VOLATILE_LRU,
          failover: { downAfter: '6s', timeout: '10s', minReplicasMaxLag: '4s' },
          labels: { team: 'shop' },
          pod: { env: [{ name: 'TZ', value: 'UTC' }], terminationGracePeriod: '90s' },
          ...memory('1200Mi'),
        },
        check: hasConfig('hz', '20'),
      },
      { rows: ['master-name'], to: { masterName: 'mymaster' } },
    ],
  },
  {
    name: 'three and five members',
    engine: 'redis-8.2',
    sample: true,
    moves: [
      { rows: ['more-members'], to: { members: 5 }, pause: 10 },
      { rows: ['fewer-members'], to: { members: 3 }, prepare: leadFromLast, pause: 10 },
    ],
  },
  {
    name: 'one member and more',
    engine: 'redis-8.2',
    props: { members: 1 },
    moves: [
      { rows: ['more-members'], to: { members: 3 }, live: true, pause: 10 },
      { rows: ['fewer-members'], to: { members: 1 }, prepare: leadFromLast },
      { rows: ['more-members'], to: { members: 5 }, live: true, pause: 10 },
      { rows: ['fewer-members'], to: { members: 1 }, prepare: leadFromLast },
    ],
  },
  {
    name: 'one member and its persistence',
    engine: 'redis-8.2',
    props: { members: 1 },
    moves: [
      { rows: ['settings'], to: { redisConfig: { hz: 20 } } },
      { rows: ['persistence-single'], to: SNAPSHOTS, withoutSteps: stopsAtFirstPod },
      {
        rows: ['persistence-single'],
        to: { redisConfig: {} },
        // The old pod writes this marker if it lives long enough after the previous switch.
        prepare: ({ release }) =>
          release.pod(0).container('redis').exec(['touch', '/data/aof-stalled']),
        withoutSteps: stopsAtFirstPod,
      },
    ],
  },
  {
    name: 'passwords',
    engine: 'redis-8.2',
    moves: [
      {
        rows: ['password-source'],
        to: { auth: Auth.fromSecret('other', { key: 'password' }) },
        prepare: ({ release }) => Object.assign(release.secrets, { other: { password: 'new' } }),
        withoutSteps: stopsAtFirstPod,
      },
      {
        rows: ['discovery'],
        to: { auth: Auth.fromSecret('other', { key: 'password', passwordlessDiscovery: true }) },
      },
      { rows: ['discovery'], to: { auth: Auth.fromSecret('other', { key: 'password' }) } },
      { rows: ['password'], to: { auth: Auth.none() } },
    ],
  },
  {
    name: 'users',
    engine: 'valkey-9.1',
    moves: [
      { rows: ['acl'], to: users('orders') },
      {
        rows: ['new-secret'],
        to: users('orders', 'reports'),
        check: async (stage) => expect(await asUser(stage, 'reports', 'reports:1')).toBeNull(),
      },
      {
        rows: ['permissions'],
        to: { auth: Auth.acl({ users: [{ name: 'orders', keys: ['cart:*'] }] }) },
        check: (stage) => expect(asUser(stage, 'orders', 'orders:1')).rejects.toThrow('NOPERM'),
      },
      { rows: ['acl'], to: { auth: Auth.fromSecret() } },
    ],
  },
  {
    name: 'TLS',
    engine: 'valkey-9.1',
    moves: [
      {
        rows: ['tls'],
        to: tls(ClientAuthentication.NONE),
        prepare: (stage) => stage.certify('redis-tls', 'first'),
      },
      { rows: ['client-auth-optional'], to: tls(ClientAuthentication.OPTIONAL) },
      { rows: ['client-auth-required'], to: tls(ClientAuthentication.REQUIRED) },
      { rows: ['client-auth-switch'], to: tls(ClientAuthentication.NONE) },
      {
        rows: ['certificate-source'],
        to: tls(ClientAuthentication.NONE, 'other-tls'),
        prepare: (stage) => stage.certify('other-tls', 'second'),
        withoutSteps: stopsAtFirstPod,
        byHand: { 'check-ca': (stage) => stage.certify('other-tls', 'first') },
      },
      { rows: ['tls'], to: { tls: Tls.none() } },
    ],
  },
  {
    name: 'client certificates',
    engine: 'valkey-9.1',
    props: tls(ClientAuthentication.NONE),
    moves: [
      {
        rows: ['client-auth-switch'],
        to: tls(ClientAuthentication.REQUIRED),
        // The new pod starts, but the old master's stop hook could not ask it whether it is in sync.
        atFirstPod: async ({ controller, release }) => {
          await controller.replace(2);
          expect(await controller.isReady(2)).toBe(true);
          await expect(
            controller.redis('redis-0', '-h', release.network.address(2), 'PING'),
          ).rejects.toThrow();
        },
      },
      { rows: ['client-auth-optional'], to: tls(ClientAuthentication.OPTIONAL) },
      { rows: ['client-auth-optional'], to: tls(ClientAuthentication.NONE) },
    ],
  },
  {
    name: 'databases and commands',
    engine: 'redis-8.2',
    moves: [
      {
        rows: ['fewer-databases'],
        to: { redisConfig: { databases: 4 } },
        prepare: ({ call }) =>
          call('EVAL', "redis.call('SELECT', 9) redis.call('SET', 'k', 1)", '0'),
        withoutSteps: stopsAtFirstPod,
        byHand: {
          'empty-databases': ({ call }) =>
            call('EVAL', "redis.call('SELECT', 9) redis.call('DEL', 'k')", '0'),
        },
      },
      {
        rows: ['rename-command'],
        to: {
          redisConfig: {
            databases: 4,
            'rename-command SWAPDB': 'EXCHANGE',
            'rename-command BGREWRITEAOF': '',
          },
        },
        prepare: ({ call }) => call('SWAPDB', '2', '3'),
        withoutSteps: stopsAtFirstPod,
      },
      {
        rows: ['rename-command'],
        to: { redisConfig: { databases: 4 } },
        prepare: ({ call }) => call('EXCHANGE', '2', '3'),
        withoutSteps: stopsAtFirstPod,
      },
    ],
  },
  {
    name: 'persistence',
    engine: 'redis-8.2',
    moves: [
      { rows: ['persistence'], to: SNAPSHOTS },
      { rows: ['persistence'], to: { redisConfig: {} } },
      { rows: ['persistence-off'], to: { redisConfig: { appendonly: 'no' } } },
      { rows: ['persistence'], to: { redisConfig: {} } },
      // The append-only files that the last rollout wrote are complete.
      { rows: ['master-name'], to: { masterName: 'mymaster' } },
    ],
  },
  {
    name: 'from snapshots to a cache',
    engine: 'redis-8.2',
    props: SNAPSHOTS,
    moves: [
      {
        rows: ['persistence-off'],
        to: { redisConfig: { appendonly: 'no' } },
        check: async ({ controller, call }) => {
          await controller.perform({ kind: 'delete-pods' });
          expect(await call('DBSIZE')).toBe(0);
        },
      },
    ],
  },
  {
    name: 'memory',
    engine: 'redis-8.2',
    moves: [
      {
        rows: ['memory-unknown'],
        to: memory('768Mi'),
        prepare: async ({ call }) => {
          for (let key = 0; key < 60; key++) await call('SETRANGE', `large:${key}`, '1000000', 'x');
        },
      },
      { rows: ['memory-fits'], to: memory('512Mi'), live: true },
      {
        rows: ['memory-below-data'],
        to: { maxmemory: '40Mi' },
        live: true,
        withoutSteps: async ({ controller, call }) => {
          await controller.roll();
          await expect(call('SET', 'key', 'value')).rejects.toThrow('OOM');
        },
      },
    ],
  },
  {
    name: 'compact encodings',
    engine: 'redis-8.2',
    props: { maxmemory: '20Mi' },
    moves: [
      {
        rows: ['encodings'],
        to: { redisConfig: { 'hash-max-listpack-entries': 128 } },
        prepare: async ({ call }) => {
          const fields = Array.from({ length: 500 }, (_, field) => [`f${field}`, '1']).flat();
          await call('HSET', 'hash:0', ...fields);
          await call(
            'EVAL',
            "for i = 1, 1200 do redis.call('COPY', 'hash:0', 'hash:' .. i) end",
            '0',
          );
        },
        withoutSteps: async ({ controller }) => {
          await controller.replace(2);
          expect(await controller.isReady(2)).toBe(true);
          const info = await controller.redis('redis-2', 'INFO');
          expect(Number(/used_memory:(\d+)/.exec(info)?.[1])).toBeGreaterThan(20 * 2 ** 20);
        },
        byHand: {
          'check-growth': ({ call }) =>
            call('DEL', ...Array.from({ length: 1201 }, (_, key) => `hash:${key}`)),
        },
      },
    ],
  },
  {
    name: 'strict failover settings',
    engine: 'redis-8.2',
    moves: [
      { rows: ['all-replicas-required'], to: { failover: { minReplicasToWrite: 2 } }, pause: 20 },
    ],
  },
  {
    name: 'Redis versions',
    engine: 'redis-8.2',
    moves: [
      { rows: ['engine-downgrade'], to: {}, engine: 'redis-8.0' },
      { rows: ['engine'], to: {}, engine: 'redis-8.2' },
      {
        rows: ['engine-upgrade'],
        to: {},
        engine: 'redis-8.6',
        rollbackNeedsNewVolume: true,
        // "Roll back" in the docs: while the master runs the old engine, with a new volume.
        prepare: ({ controller }) => controller.switchover(0),
        withoutSteps: async ({ controller }) => {
          await controller.replace(2);
          expect(await controller.isReady(2)).toBe(true);
        },
      },
      {
        rows: ['engine-unreadable'],
        to: {},
        engine: 'redis-8.2',
        withoutSteps: async (stage) => {
          await stopsAtFirstPod(stage);
          await stage.release.stop(2);
          await stage.release.loseVolume(2);
          await stage.controller.scale();
          expect(await stage.controller.isReady(2, 5)).toBe(false);
        },
      },
      { rows: ['engine-unreadable'], to: {}, engine: 'valkey-9.1', withoutSteps: stopsAtFirstPod },
    ],
  },
  {
    name: 'from Redis to Valkey',
    engine: 'redis-7.0',
    moves: [
      { rows: ['engine-upgrade'], to: {}, engine: 'valkey-8.1' },
      { rows: ['engine-upgrade'], to: {}, engine: 'valkey-9.1' },
    ],
  },
  {
    name: 'a module',
    engine: 'redis-8.2',
    moves: [
      {
        rows: ['add-module'],
        to: (release) => ({ redisConfig: { loadmodule: moduleOf(release) } }),
        prepare: ({ release }) =>
          execFileSync('cc', ['-shared', '-fPIC', '-xc', '-', '-o', moduleOf(release)], {
            input: MODULE,
          }),
      },
      {
        rows: ['remove-module'],
        to: { redisConfig: {} },
        prepare: ({ call }) => call('EXAMPLE.TOUCH'),
        withoutSteps: stopsAtFirstPod,
      },
    ],
  },
  {
    name: 'an emptyDir',
    engine: 'redis-8.2',
    props: { storage: RedisStorage.emptyDir(), members: 1 },
    moves: [
      { rows: ['more-members'], to: { members: 3 }, live: true, pause: 10 },
      { rows: ['settings'], to: { storage: RedisStorage.emptyDir({ sizeLimit: '20Gi' }) } },
      {
        rows: ['volatile'],
        to: { masterName: 'mymaster' },
        withoutSteps: async ({ controller, release, lostOn }) => {
          await controller.perform({ kind: 'delete-pods' });
          expect(await lostOn(await release.settled())).toBeGreaterThan(0);
        },
      },
    ],
  },
  {
    name: 'a restore',
    engine: 'redis-8.2',
    props: { restore: { from: BackupStore.volume('backups') } },
    moves: [
      { rows: ['remove-restore'], to: { restore: undefined } },
      {
        rows: ['add-restore'],
        to: { restore: { from: BackupStore.volume('backups') } },
        withoutSteps: async ({ controller, release, lostOn }) => {
          await controller.roll();
          expect(await lostOn(await release.settled())).toBe(0);
        },
      },
    ],
  },
  {
    name: 'a migration',
    engine: 'redis-8.2',
    props: ({ network }) => ({
      migration: {
        from: ExternalRedis.sentinel({
          hosts: [network.address(100)],
          masterName: 'redis',
          passwordSecret,
        }),
      },
    }),
    follows: true,
    moves: [
      {
        rows: ['end-migration'],
        to: { migration: undefined },
        rollbackNeedsNewVolume: true,
        withoutSteps: stopsAtFirstPod,
      },
      {
        rows: ['add-source'],
        to: (release) => ({ standby: sourceAt(release, 110) }),
        // The new pod stays a member of its release, and follows nothing.
        withoutSteps: async ({ controller, release }) => {
          await controller.replace(2);
          expect(await controller.isReady(2)).toBe(true);
          await release.settled();
        },
      },
    ],
  },
  {
    name: 'a standby',
    engine: 'redis-8.2',
    props: (release) => ({ standby: sourceAt(release, 101) }),
    follows: true,
    moves: [
      { rows: ['other-source'], to: (release) => ({ standby: sourceAt(release, 102) }) },
      {
        rows: ['end-standby'],
        to: { standby: undefined },
        prepare: (stage) => stage.stopSource(),
        pause: Number.POSITIVE_INFINITY,
      },
    ],
  },
];
