/** Tests that run together. On two cores, no part takes more than 45 minutes. */
export type Part = JestPart | CommandPart;

interface BasePart {
  readonly about: string;
  /** Root and the servers of `TEST_ENGINES`, or a Kubernetes cluster. */
  readonly needs?: 'servers' | 'cluster';
  /** The npm script that builds what it tests. @default 'build' */
  readonly build?: string;
}

export interface JestPart extends BasePart {
  /** Matches the paths of its files. */
  readonly files: RegExp;
  /** Matches the full titles of its tests. @default - all */
  readonly titles?: RegExp;
  /** Files at a time. Tests with servers mostly wait. @default - one for each core */
  readonly workers?: number;
}

/** A shell command, which counts as one test. */
interface CommandPart extends BasePart {
  readonly command: string;
}

const TAGGED = /@soak/;
const UNTAGGED = /^(?!.*@soak)/;

/** `npm test`: needs nothing but Node.js. */
export const QUICK = {
  unit: {
    about: 'the library, the command line, the snapshot, schemas and policies',
    files: /^main\.test|^test\/(unit|manifests)\//,
    titles: /^(?!.*@(gate|soak))/,
  },
  failover: {
    about: 'a planned stop and a crash on any real server, without root',
    files: /^test\/failover\//,
    workers: 1,
  },
} satisfies Record<string, Part>;

/** What each commit must pass, after `npm test`. */
export const GATE: Record<string, Part> = {
  sweeps: {
    about: 'the unit tests that are exhaustive, or need Python or OpenSSL',
    files: /^test\/(unit|manifests)\//,
    titles: /@gate/,
  },
  programs: {
    about: 'the packed library, the alerts in promtool, shell lint, and the gate itself',
    files: /^test\/(package|alerts|shell)\//,
    titles: UNTAGGED,
  },
  chart: { about: 'the Helm chart against synth and diff', files: /^test\/chart\// },
  sentinel: {
    about: 'the guards of Redis and its Jobs',
    needs: 'servers',
    files: /^test\/servers\/(?!.*shards)/,
    titles: UNTAGGED,
    workers: 4,
  },
  shards: {
    about: 'the guards of RedisCluster',
    needs: 'servers',
    files: /^test\/servers\/.*shards/,
    titles: UNTAGGED,
    workers: 2,
  },
  cluster: {
    about: "the README's ways in, a failover with TLS, and a Helm upgrade",
    needs: 'cluster',
    files: /^test\/cluster\/(?!soak\/)/,
    workers: 2,
  },
};

const onServers = { needs: 'servers', titles: TAGGED } as const;
const SHARD_FAULTS = /^test\/servers\/shards\.test/;

/** `npm run soak`: everything else, with a new seed. */
export const SOAK: Record<string, Part> = {
  seeds: {
    about: 'the generated tests with a new seed, and the newest peer dependencies',
    files: /^main\.test|^test\/(unit|manifests|chart|package|alerts|shell)\//,
  },
  languages: {
    about: 'the Python, Java and Go packages',
    build: 'prepack',
    files: /^test\/languages\//,
    workers: 4,
  },
  site: { about: 'the site and its playground in a browser', command: 'npm --prefix site run ci' },
  scenarios: {
    ...onServers,
    about: 'every change that diff approves, and the slower faults',
    files: /^test\/servers\/(?!random|shards\.test)/,
    workers: 3,
  },
  'shards-redis': {
    ...onServers,
    about: 'every fault of a RedisCluster on Redis',
    files: SHARD_FAULTS,
    titles: /^(?!.*valkey-).*@soak/,
  },
  'shards-valkey': {
    ...onServers,
    about: 'the same on Valkey',
    files: SHARD_FAULTS,
    titles: /valkey-.*@soak/,
  },
  random: {
    ...onServers,
    about: 'random schedules of faults, for both topologies and both engines',
    files: /^test\/servers\/random/,
    workers: 2,
  },
  matrix: {
    about: 'every pair of options',
    needs: 'servers',
    command: 'node tools/run.js test/matrix/matrix.ts',
  },
  clients: {
    about: 'the clients of common frameworks',
    needs: 'servers',
    files: /^test\/clients\//,
    workers: 1,
  },
  'cluster-sentinel': {
    about: 'faults, Helm and a standby on Kubernetes',
    needs: 'cluster',
    files: /^test\/cluster\/soak\/sentinel\//,
    workers: 1,
  },
  'cluster-helm': {
    about: 'replacing another chart, and GitOps, on Kubernetes',
    needs: 'cluster',
    files: /^test\/cluster\/soak\/helm\//,
    workers: 1,
  },
  'cluster-operations': {
    about: 'the command line and shards on Kubernetes',
    needs: 'cluster',
    files: /^test\/cluster\/soak\/operations\//,
    workers: 1,
  },
};
