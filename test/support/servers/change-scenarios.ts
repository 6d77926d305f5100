// The rows of the table of changes as scenarios: a release, and the changes made to it in turn.
// test/integration/sentinel/changes-under-writes.test.ts runs them. They are here because the unit
// tests read them too: table-of-changes.test.ts and losses.test.ts in test/unit/cli/.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  Auth,
  BackupStore,
  ClientAuthentication,
  ExternalRedis,
  MaxmemoryPolicy,
  type RedisProps,
  RedisStorage,
  Tls,
} from '../../../lib';
import type { Controller } from './controller';
import type { LocalRelease } from './release';

/** What a scenario can use while it runs. */
export interface ScenarioContext {
  readonly release: LocalRelease;
  readonly controller: Controller;
  /** Runs a command on the master. */
  call(...command: string[]): Promise<unknown>;
  /** Puts a certificate from the CA of this name into a Secret. Clients trust the CA `first`. */
  issueCertificate(secret: string, ca: string): void;
  /** The acknowledged writes that a member does not have. */
  lostOn(ordinal: number): Promise<number>;
}

type Hook = (context: ScenarioContext) => Promise<unknown> | unknown;

const losesData: Hook = async ({ controller, release, lostOn }) => {
  await controller.kubectl('delete', 'pods');
  expect(await lostOn(await release.settled())).toBeGreaterThan(0);
};

export interface ScenarioChange {
  /** The rows of the table that this change is an example of. */
  readonly rows: readonly string[];
  /** The props that change. A function gets the addresses and the folder of the release. */
  readonly to: RedisProps | ((release: LocalRelease) => RedisProps);
  /** The name of another engine. */
  readonly engine?: string;
  /** Whether `diff` may query the running release, as when it compares with a cluster. */
  readonly live?: boolean;
  readonly prepare?: Hook;
  /** Shows what goes wrong with an apply alone. The change is rolled back afterwards. */
  readonly withoutSteps?: Hook;
  readonly rollbackNeedsNewVolume?: boolean;
  /** What happens between the apply and a restart of all pods. @default stopsAtFirstPod */
  readonly atFirstPod?: Hook;
  /** The steps that are up to a person. */
  readonly manualSteps?: { readonly [id: string]: Hook | undefined };
  readonly check?: Hook;
}

export interface Scenario {
  readonly name: string;
  readonly engine: string;
  readonly props?: ScenarioChange['to'];
  /** Whether the release replicates from servers that the test starts. */
  readonly hasSource?: boolean;
  /** Whether the integration tests run it. The nightly tests run the others. */
  readonly isEssential?: boolean;
  readonly changes: readonly ScenarioChange[];
}

/** The first new pod does not become ready. One that works takes about two seconds. */
export const stopsAtFirstPod: Hook = async ({ release, controller }) => {
  await controller.replace(release.members - 1);
  expect(await controller.isReady(release.members - 1, 10)).toBe(false);
};

const GUIDE = readFileSync(join(__dirname, '../../../docs/how-to/operate.md'), 'utf8');

/** Runs the script that follows these words in the guide on every member, as a user would. */
const followGuide =
  (words: string, expected: RegExp): Hook =>
  async ({ controller, release }) => {
    const [, script] = new RegExp(`${words}.*?sh -ec '(.*?)'`, 's').exec(GUIDE) ?? [];
    for (let ordinal = 0; ordinal < release.members; ordinal++)
      expect(await controller.exec(`redis-${ordinal}`, 'sh', '-ec', script)).toMatch(expected);
  };

const dropHistory = followGuide('### Rewrite the data files', /^done$/m);
const switchToAof = { 'write-new-file': followGuide('To switch to the append-only', /:ok/) };
const switchToSnapshots = { 'write-new-file': followGuide('To switch to snapshots', /OK/) };

const hasConfig = (name: string, value: string) => async (context: ScenarioContext) =>
  expect(await context.call('CONFIG', 'GET', name)).toEqual([name, value]);

const tls = (clientAuthentication: ClientAuthentication, secret = 'redis-tls') => ({
  tls: Tls.fromSecret(secret, { clientAuthentication }),
});

const users = (...names: string[]) => ({
  auth: Auth.acl({ users: names.map((name) => ({ name, keys: [`${name}:*`] })) }),
});

const asUser = ({ release }: ScenarioContext, username: string, key: string) =>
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

const modulePath = ({ folder }: LocalRelease) => join(folder, 'example.so');

const passwordSecret = { secret: 'redis', key: 'redis-password' };

/** A migration from the master that the Sentinel at this address names. */
const migrationFrom = ({ network }: LocalRelease, number: number) => ({
  migration: {
    from: ExternalRedis.sentinel({
      hosts: [network.address(number)],
      masterName: 'redis',
      passwordSecret,
    }),
  },
});

/** The master is one of the members that go away. */
const makeLastMemberMaster: Hook = ({ release, controller }) =>
  controller.switchover(release.members - 1);

export const SCENARIOS: readonly Scenario[] = [
  {
    name: 'everyday changes',
    engine: 'redis-8.2',
    props: { auth: Auth.none() },
    isEssential: true,
    changes: [
      { rows: ['password'], to: { auth: Auth.fromSecret() } },
      {
        rows: ['settings', 'eviction', 'failover'],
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
    isEssential: true,
    changes: [
      { rows: ['more-members'], to: { members: 5 } },
      { rows: ['fewer-members'], to: { members: 3 }, prepare: makeLastMemberMaster },
    ],
  },
  {
    name: 'one server and five members',
    engine: 'redis-8.2',
    props: { members: 1 },
    changes: [
      { rows: ['password'], to: { auth: Auth.none() } },
      { rows: ['growth-without-proxy', 'client-redis-port'], to: { members: 5 } },
    ],
  },
  {
    name: 'one member and its persistence',
    engine: 'redis-8.2',
    props: { members: 1 },
    changes: [
      { rows: ['settings'], to: { redisConfig: { hz: 20 } } },
      {
        rows: ['persistence-single'],
        to: SNAPSHOTS,
        withoutSteps: stopsAtFirstPod,
        manualSteps: switchToSnapshots,
      },
      {
        rows: ['persistence-single'],
        to: { redisConfig: {} },
        withoutSteps: stopsAtFirstPod,
        manualSteps: switchToAof,
      },
    ],
  },
  {
    name: 'from a single cache to snapshots',
    engine: 'redis-8.2',
    props: { members: 1, redisConfig: { appendonly: 'no' } },
    changes: [{ rows: ['persistence-single'], to: SNAPSHOTS, manualSteps: switchToSnapshots }],
  },
  {
    name: 'fewer databases with snapshots',
    engine: 'redis-8.2',
    props: SNAPSHOTS,
    changes: [
      {
        rows: ['fewer-databases'],
        to: { redisConfig: { ...SNAPSHOTS.redisConfig, databases: 4 } },
        // A replica that replays this without database 9 would empty database 0.
        prepare: ({ call }) => call('EVAL', "redis.call('SELECT', 9) redis.call('FLUSHDB')", '0'),
        manualSteps: { 'drop-history': dropHistory },
      },
    ],
  },
  {
    name: 'passwords',
    engine: 'redis-8.2',
    changes: [
      {
        rows: ['password-source'],
        to: { auth: Auth.fromSecret('other', { key: 'password' }) },
        prepare: ({ release }) => Object.assign(release.secrets, { other: { password: 'new' } }),
        withoutSteps: stopsAtFirstPod,
      },
      {
        rows: ['discovery'],
        to: { passwordlessDiscovery: true },
      },
      { rows: ['discovery'], to: { passwordlessDiscovery: false } },
      { rows: ['password'], to: { auth: Auth.none() } },
    ],
  },
  {
    name: 'users',
    engine: 'valkey-9.1',
    changes: [
      {
        rows: ['new-secret'],
        to: { auth: Auth.fromSecret(undefined, { users: [{ name: 'early', keys: ['early:*'] }] }) },
        check: async (context) => expect(await asUser(context, 'early', 'early:1')).toBeNull(),
      },
      { rows: ['acl'], to: users('orders') },
      {
        rows: ['new-secret'],
        to: users('orders', 'reports'),
        check: async (context) => expect(await asUser(context, 'reports', 'reports:1')).toBeNull(),
      },
      {
        rows: ['permissions'],
        to: { auth: Auth.acl({ users: [{ name: 'orders', keys: ['cart:*'] }] }) },
        check: (context) => expect(asUser(context, 'orders', 'orders:1')).rejects.toThrow('NOPERM'),
      },
      { rows: ['acl'], to: { auth: Auth.fromSecret() } },
    ],
  },
  {
    name: 'TLS',
    engine: 'valkey-9.1',
    changes: [
      {
        rows: ['tls'],
        to: tls(ClientAuthentication.NONE),
        prepare: (context) => context.issueCertificate('redis-tls', 'first'),
      },
      { rows: ['client-auth-optional'], to: tls(ClientAuthentication.OPTIONAL) },
      { rows: ['client-auth-required'], to: tls(ClientAuthentication.REQUIRED) },
      { rows: ['client-auth-switch'], to: tls(ClientAuthentication.NONE) },
      {
        rows: ['certificate-source'],
        to: tls(ClientAuthentication.NONE, 'other-tls'),
        prepare: (context) => context.issueCertificate('other-tls', 'second'),
        withoutSteps: stopsAtFirstPod,
        manualSteps: { 'check-ca': (context) => context.issueCertificate('other-tls', 'first') },
      },
      { rows: ['tls'], to: { tls: Tls.none() } },
    ],
  },
  {
    name: 'client certificates',
    engine: 'valkey-9.1',
    props: tls(ClientAuthentication.NONE),
    changes: [
      {
        rows: ['client-auth-switch'],
        to: tls(ClientAuthentication.REQUIRED),
        // The new pod starts, but the old master's stop hook cannot check that it is in sync.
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
    changes: [
      {
        rows: ['fewer-databases'],
        to: { redisConfig: { databases: 4 } },
        prepare: ({ call }) =>
          call('EVAL', "redis.call('SELECT', 9) redis.call('SET', 'k', 1)", '0'),
        withoutSteps: stopsAtFirstPod,
        manualSteps: {
          'empty-databases': ({ call }) =>
            call('EVAL', "redis.call('SELECT', 9) redis.call('DEL', 'k')", '0'),
          'drop-history': dropHistory,
        },
      },
      {
        rows: ['disable-command'],
        to: { redisConfig: { databases: 4, 'rename-command FLUSHDB': '' } },
        prepare: ({ call }) => call('EVAL', "redis.call('SELECT', 3) redis.call('FLUSHDB')", '0'),
        withoutSteps: stopsAtFirstPod,
        manualSteps: { 'drop-history': dropHistory },
      },
    ],
  },
  {
    name: 'persistence',
    engine: 'redis-8.2',
    changes: [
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
    changes: [
      {
        rows: ['persistence-off'],
        to: { redisConfig: { appendonly: 'no' } },
        check: async ({ controller, call }) => {
          await controller.kubectl('delete', 'pods', '--grace-period=1');
          expect(await call('DBSIZE')).toBe(0);
        },
      },
    ],
  },
  {
    name: 'memory',
    engine: 'redis-8.2',
    changes: [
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
    changes: [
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
        manualSteps: {
          'check-growth': ({ call }) =>
            call('DEL', ...Array.from({ length: 1201 }, (_, key) => `hash:${key}`)),
        },
      },
    ],
  },
  {
    name: 'strict failover settings',
    engine: 'redis-8.2',
    changes: [{ rows: ['all-replicas-required'], to: { failover: { minReplicasToWrite: 2 } } }],
  },
  {
    name: 'Redis versions',
    engine: 'redis-8.2',
    changes: [
      {
        rows: ['engine-downgrade'],
        to: {},
        engine: 'redis-8.0',
        manualSteps: { 'drop-history': dropHistory },
      },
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
        withoutSteps: async (context) => {
          await stopsAtFirstPod(context);
          await context.release.stop(2);
          await context.release.loseVolume(2);
          await context.controller.scale();
          expect(await context.controller.isReady(2, 5)).toBe(false);
        },
      },
      { rows: ['engine-unreadable'], to: {}, engine: 'valkey-9.1', withoutSteps: stopsAtFirstPod },
    ],
  },
  {
    name: 'from Redis to Valkey',
    engine: 'redis-7.0',
    changes: [
      { rows: ['engine-upgrade'], to: {}, engine: 'valkey-8.1' },
      { rows: ['engine-upgrade'], to: {}, engine: 'valkey-9.1' },
    ],
  },
  {
    name: 'a module',
    engine: 'redis-8.2',
    changes: [
      {
        rows: ['add-module'],
        to: (release) => ({ redisConfig: { loadmodule: modulePath(release) } }),
        prepare: ({ release }) =>
          execFileSync('cc', ['-shared', '-fPIC', '-xc', '-', '-o', modulePath(release)], {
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
    changes: [
      {
        rows: ['growth'],
        to: { members: 3, proxy: {}, services: { clientRedisPort: true } },
        live: true,
      },
      { rows: ['settings'], to: { storage: RedisStorage.emptyDir({ sizeLimit: '20Gi' }) } },
    ],
  },
  {
    name: 'one server without a PVC',
    engine: 'redis-8.2',
    props: { storage: RedisStorage.emptyDir(), members: 1 },
    changes: [{ rows: ['starts-empty'], to: { redisConfig: { hz: 20 } }, withoutSteps: losesData }],
  },
  {
    name: 'one server that stops keeping its data',
    engine: 'redis-8.2',
    props: { members: 1 },
    changes: [
      {
        rows: ['volatile'],
        to: { redisConfig: { appendonly: 'no' } },
        withoutSteps: stopsAtFirstPod,
      },
    ],
  },
  {
    name: 'a restore',
    engine: 'redis-8.2',
    props: { restore: { from: BackupStore.volume('backups') } },
    changes: [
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
    props: (release) => migrationFrom(release, 100),
    hasSource: true,
    changes: [
      { rows: ['other-source'], to: (release) => migrationFrom(release, 101) },
      {
        rows: ['end-migration'],
        to: { migration: undefined },
        rollbackNeedsNewVolume: true,
        withoutSteps: stopsAtFirstPod,
      },
      {
        rows: ['add-source'],
        to: (release) => migrationFrom(release, 110),
        // The new pod stays a member of its release, and ignores the source.
        withoutSteps: async ({ controller, release }) => {
          await controller.replace(2);
          expect(await controller.isReady(2)).toBe(true);
          await release.settled();
        },
      },
    ],
  },
];
