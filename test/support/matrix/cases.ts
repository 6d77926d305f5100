import { make } from 'covertable';
import { stringify } from 'yaml';
import { readReleases } from '../../../cli/release-file';
import type { RedisProps } from '../../../lib';

// The options that users combine, as fragments of a release file. The first choice of each
// dimension is the simplest one, towards which a failing case shrinks.

type Fragment = { readonly [field: string]: unknown };

const engine = (family: string, version: string) => ({ engine: { [family]: version } });
const config = (redisConfig: Fragment) => ({ redisConfig });
const disabled = (...commands: string[]) =>
  config(Object.fromEntries(commands.map((name) => [`rename-command ${name}`, ''])));
const tls = (props: Fragment) => ({
  tls: { fromSecret: { secret: 'redis-tls', acceptRemoteCodeExecution: true, ...props } },
});

/** The claim that holds the backups, of the release and of its neighbour. */
export const CLAIM = 'backups';
/** The file with which a release that has `restore` starts. */
export const FIRST_BACKUP = 'first.rdb';

export const DIMENSIONS = {
  topology: {
    sentinel: {},
    shards: { kind: 'RedisCluster' },
    'shards of 1': { kind: 'RedisCluster', membersPerShard: 1, development: true },
    'shards of 3': { kind: 'RedisCluster', membersPerShard: 3 },
  },
  engine: {
    'redis-8.2': engine('redis', '8.2'),
    'redis-7.0': engine('redis', '7.0'),
    'redis-8.0': engine('redis', '8.0'),
    'redis-8.6': engine('redis', '8.6'),
    'valkey-8.1': engine('valkey', '8.1'),
    'valkey-9.1': engine('valkey', '9.1'),
  },
  members: { 3: {}, 1: { members: 1 }, 5: { members: 5 } },
  storage: { pvc: {}, emptyDir: { storage: { emptyDir: { sizeLimit: '8Gi' } } } },
  persistence: {
    aof: {},
    snapshots: config({ appendonly: false, save: '900 1 300 10' }),
    // Snapshots all the time, so that each event meets a recent one.
    both: config({ save: '1 1' }),
    none: config({ appendonly: false }),
  },
  auth: {
    password: {},
    users: { auth: { acl: { users: [{ name: 'shop', keys: ['load:*'] }] } } },
    discovery: { passwordlessDiscovery: true },
    none: { auth: { none: {} } },
  },
  tls: { off: {}, on: tls({}), mutual: tls({ clientAuthentication: 'REQUIRED' }) },
  proxy: { off: {}, on: { proxy: {} } },
  metrics: {
    off: { metrics: { enabled: false } },
    redis: {},
    sentinel: { metrics: { sentinel: true } },
  },
  backup: {
    off: {},
    on: { backup: { schedule: '@daily', to: { volume: CLAIM }, retention: 1 } },
  },
  restore: { off: {}, on: { restore: { from: { volume: CLAIM }, backup: FIRST_BACKUP } } },
  renamed: {
    none: {},
    dangerous: disabled('FLUSHALL', 'FLUSHDB', 'KEYS', 'DEBUG'),
    config: disabled('CONFIG'),
  },
  // What real redis.conf files set.
  directives: {
    none: {},
    stock: config({
      timeout: 0,
      'tcp-backlog': 511,
      'tcp-keepalive': 300,
      loglevel: 'notice',
      databases: 16,
      'stop-writes-on-bgsave-error': true,
      rdbcompression: true,
      'replica-serve-stale-data': true,
      'repl-diskless-sync': false,
      'repl-diskless-sync-delay': 5,
      'aof-use-rdb-preamble': true,
      'client-output-buffer-limit pubsub': '32mb 8mb 60',
      hz: 10,
    }),
    tuned: {
      maxmemoryPolicy: 'allkeys-lru',
      ...config({
        timeout: 5,
        maxclients: 500,
        'io-threads': 2,
        databases: 32,
        'notify-keyspace-events': 'KEA',
        'slowlog-log-slower-than': 1000,
        'latency-monitor-threshold': 100,
        loglevel: 'warning',
      }),
    },
    durable: config({
      appendfsync: 'always',
      'no-appendfsync-on-rewrite': true,
      'replica-serve-stale-data': false,
      'aof-load-truncated': false,
    }),
  },
  // The shell and tools of the image, which the life chooses: Alpine has BusyBox.
  image: { debian: {}, alpine: {} },
  neighbour: { none: {}, 'same namespace': {}, 'same name': {}, 'colliding name': {} },
} as const satisfies Record<string, Record<string, Fragment>>;

export type Dimension = keyof typeof DIMENSIONS;
export type Case = {
  readonly [D in Dimension]: `${keyof (typeof DIMENSIONS)[D] & (string | number)}`;
};

const NAMES = Object.keys(DIMENSIONS) as Dimension[];

export const SIMPLEST: Case = {
  ...(Object.fromEntries(NAMES.map((name) => [name, Object.keys(DIMENSIONS[name])[0]])) as Case),
  members: '3',
};

/** The simplest case with these choices. Shards need a newer engine than the default. */
export function simplest(part: Partial<Case>): Case {
  const isSharded = part.topology?.startsWith('shards');
  return { ...SIMPLEST, ...(isSharded && { engine: 'valkey-9.1' }), ...part };
}

const neighbours = (firstMember: string) => ({
  none: undefined,
  'same namespace': { name: 'redis-cache', namespace: 'shop' },
  'same name': { name: 'redis', namespace: 'staging' },
  // Its Service would replace that of the first member.
  'colliding name': { name: firstMember, namespace: 'shop' },
});

/** The release file of a case: the release, and a small neighbour that uses the same store. */
export function releaseFile(choices: Case): string {
  const release: { [field: string]: unknown } = { name: 'redis', namespace: 'shop' };
  for (const name of NAMES) {
    const { redisConfig, ...rest } = (DIMENSIONS[name] as Record<string, Fragment>)[choices[name]];
    Object.assign(release, rest);
    if (redisConfig) release.redisConfig = { ...(release.redisConfig as Fragment), ...redisConfig };
  }
  // A cluster refuses these two. Without them, it meets the rest of those redis.conf files.
  if (choices.topology !== 'sentinel' && release.redisConfig) {
    const leftOut = { databases: undefined, 'no-appendfsync-on-rewrite': undefined };
    release.redisConfig = { ...release.redisConfig, ...leftOut };
  }
  const neighbour = neighbours(release.kind ? 'redis-shard0-0' : 'redis-0')[choices.neighbour];
  const small = { members: 1, auth: { none: {} }, engine: release.engine };
  const second = neighbour && { ...neighbour, ...small, ...DIMENSIONS.backup.on };
  return [release, ...(second ? [second] : [])]
    .map((each) => stringify(each, { aliasDuplicateObjects: false }))
    .join('---\n');
}

export interface Synthesized {
  readonly namespace?: string;
  readonly props: RedisProps;
}

/** The releases of a case, or the message with which synth refuses it. */
export function synthesize(choices: Case): Synthesized[] | string {
  try {
    const releases = readReleases(releaseFile(choices), 'release.yaml');
    const [conflict] = releases[0].redis.node.root.node.validate();
    return conflict ?? releases;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Every combination of two choices of different dimensions. */
export function pairs(): Partial<Case>[] {
  const choices = (name: Dimension) =>
    Object.keys(DIMENSIONS[name]).map((key) => ({ [name]: key }));
  return NAMES.flatMap((first, index) =>
    NAMES.slice(index + 1).flatMap((second) =>
      choices(first).flatMap((one) => choices(second).map((other) => ({ ...one, ...other }))),
    ),
  );
}

export const contains = (choices: Partial<Case>, part: Partial<Case>) =>
  Object.entries(part).every(([name, choice]) => choices[name as Dimension] === choice);

/** The pairs that synth refuses in an otherwise simple release, with its messages. */
export function refusedPairs(): { pair: Partial<Case>; message: string }[] {
  const known = new Map<string, Synthesized[] | string>();
  return pairs().flatMap((pair) => {
    const choices = simplest(pair);
    const key = JSON.stringify(choices);
    const result = known.get(key) ?? synthesize(choices);
    known.set(key, result);
    return typeof result === 'string' ? [{ pair, message: result }] : [];
  });
}

/** Few cases that synth accepts, and that together contain every pair except the excluded ones. */
export function coveringCases(seed: number, excluded: Partial<Case>[]): Case[] {
  const isExcluded = (choices: Partial<Case>) => excluded.some((part) => contains(choices, part));
  const isAllowed = (choices: Partial<Case>) =>
    !isExcluded(choices) && typeof synthesize(simplest(choices)) !== 'string';
  const all = pairs();
  // A choice that is refused in every company would leave the generator without a row.
  const isPossible = (choice: Partial<Case>) =>
    all.some((pair) => contains(pair, choice) && !isExcluded(pair));
  const factors = Object.fromEntries(
    NAMES.map((name) => [
      name,
      Object.keys(DIMENSIONS[name]).filter((key) => isPossible({ [name]: key })),
    ]),
  );
  const rows = make(factors, { seed, preFilter: (row: object) => !isExcluded(row) }) as Case[];
  // Synth can refuse three choices together, and covertable never ends with such a filter.
  const cases = rows.filter(isAllowed);

  // With a filter, covertable also drops some pairs. The missing ones share a few more cases.
  const more: Partial<Case>[] = [];
  for (const pair of all) {
    if (isExcluded(pair) || [...cases, ...more].some((each) => contains(each, pair))) continue;
    const fits = (each: Partial<Case>) =>
      contains({ ...each, ...pair }, each) && isAllowed({ ...each, ...pair });
    const index = more.findIndex(fits);
    if (index === -1) more.push(pair);
    else more[index] = { ...more[index], ...pair };
  }
  return [...cases, ...more.map((each) => completed(each, cases, isAllowed))];
}

/** A case with these choices. The others are the simplest ones, unless that is not allowed. */
function completed(part: Partial<Case>, cases: Case[], isAllowed: (choices: Case) => boolean) {
  const allowed = [simplest(part), ...cases].map((base) => ({ ...base, ...part })).find(isAllowed);
  if (allowed === undefined) throw new Error(`no case can run with ${caseTitle(part)}`);
  return allowed;
}

/** The choices in which a case differs from the simplest one: `members 5, tls on`. */
export function caseTitle(choices: Partial<Case>): string {
  const special = NAMES.filter((name) => ![undefined, SIMPLEST[name]].includes(choices[name]));
  return special.map((name) => `${name} ${choices[name]}`).join(', ') || 'the simplest release';
}

/** Takes back one choice after the other, as long as the case still fails. */
export async function shrink(failing: Case, fails: (choices: Case) => Promise<boolean>) {
  let smallest = failing;
  for (const name of NAMES) {
    const simpler = { ...smallest, [name]: SIMPLEST[name] };
    if (smallest[name] !== SIMPLEST[name] && (await fails(simpler))) smallest = simpler;
  }
  return smallest;
}
