import * as fc from 'fast-check';
import { needsDecision } from '../../../../cli/import';
import { merge, type Tree } from '../../../../cli/import/tree';
import { dangerousKeys, imported, synthesize } from '../../../support/import';

// Unless synth refuses it or the report calls a key dangerous, a release allows no more and keeps
// no less than the chart did. Each chart is modeled from its templates, and the release is read
// from its manifests.
// ANY_RUNS=300 plays more cases.

const at = (key: string | undefined, value: unknown) =>
  key === undefined || value === undefined
    ? {}
    : (key.split('.').reduceRight((below, step) => ({ [step]: below }), value) as Tree);

/** A key that takes directives, and its default. */
type Place = readonly [key: string, form: 'text' | 'flags' | 'map' | 'list', preset?: string[]];

interface Model {
  readonly name: string;
  readonly base: Tree;
  /** In the order in which the server reads them. */
  readonly places: readonly Place[];
  readonly auth?: string;
  readonly volume: string;
  readonly tls: Tree;
  readonly certificates: string;
  readonly requiresCertificates: (value: unknown) => boolean;
  /** The type of a Service that has only the server's port. */
  readonly service: string;
  readonly policy: Tree;
  readonly rules: readonly [key: string, peers: string, defaultPorts?: number[]];
}

const AOF = ['appendonly yes', 'save ""'];
const NO_FLUSH = ['rename-command FLUSHDB ""', 'rename-command FLUSHALL ""'];
const usual = {
  auth: 'auth.enabled',
  volume: 'persistence',
  tls: { tls: { enabled: true, existingSecret: 'tls' } },
  certificates: 'tls.authClients',
  requiresCertificates: (value: unknown) => value !== false,
  service: 'service.type',
  policy: { networkPolicy: { enabled: true, allowExternal: false } },
  rules: ['networkPolicy.extraIngress', 'from'],
} as const;
const metrics = { metrics: { enabled: true } };
const sentinel = { ...metrics, architecture: 'replication', sentinel: { enabled: true } };

const MODELS = {
  bitnami: {
    ...usual,
    name: 'bitnami/redis@20.0.0',
    base: sentinel,
    places: [
      ['replica.configuration', 'text'],
      ['commonConfiguration', 'text', AOF],
      ['replica.extraFlags', 'flags'],
    ],
    volume: 'replica.persistence',
    service: 'sentinel.masterService.type',
  },
  'bitnami without Sentinel': {
    ...usual,
    name: 'bitnami/valkey',
    base: metrics,
    places: [
      ['commonConfiguration', 'text', AOF],
      ['primary.configuration', 'text'],
      ['primary.extraFlags', 'flags'],
    ],
    volume: 'primary.persistence',
    service: 'primary.service.type',
  },
  'redis-ha': {
    name: 'redis-ha',
    base: { exporter: { enabled: true }, haproxy: { enabled: true } },
    places: [
      [
        'redis.config',
        'map',
        [
          'min-replicas-to-write 1',
          'min-replicas-max-lag 5',
          'save 900 1',
          'maxmemory-policy volatile-lru',
        ],
      ],
      ['redis.customArgs', 'flags'],
    ],
    auth: 'auth',
    volume: 'persistentVolume',
    tls: { redis: { port: 0, tlsPort: 6379 }, tls: { secretName: 'tls' } },
    certificates: 'redis.authClients',
    requiresCertificates: (value) => value !== 'no',
    service: 'haproxy.service.type',
    policy: { networkPolicy: { enabled: true } },
    rules: ['networkPolicy.ingressRules', 'selectors', [6379, 26379]],
  },
  'cloudpirates/redis': {
    ...usual,
    name: 'cloudpirates/redis',
    base: sentinel,
    places: [
      ['config.content', 'text'],
      ['extraFlags', 'flags'],
    ],
  },
  'cloudpirates/valkey': {
    ...usual,
    name: 'cloudpirates/valkey',
    base: sentinel,
    places: [
      ['config.save', 'text', ['save 900 1 300 10 60 10000', 'maxmemory-policy allkeys-lru']],
      ['config.extraConfig', 'list'],
    ],
  },
  'valkey-io/valkey': {
    ...usual,
    name: 'valkey-io/valkey@1.0.0',
    base: { ...metrics, persistence: { enabled: true } },
    places: [['extraConfig', 'text']],
    auth: undefined,
    certificates: 'tls.requireClientCertificate',
    requiresCertificates: Boolean,
  },
} satisfies { [title: string]: Model };

/** A placeholder stands for the safest value. */
const PLACEHOLDERS: { [text: string]: string } = { $FSYNC: 'always', $YES: 'yes', $SIZE: '900Gi' };
const DIRECTIVES = [
  ...['appendonly yes', 'appendonly no', 'appendonly $YES'],
  ...['appendfsync always', 'appendfsync no', 'appendfsync $FSYNC'],
  ...['save ""', 'save 60 1', 'save "30 1"'],
  ...['maxmemory 0', 'maxmemory 100mb', 'maxmemory-policy allkeys-lru'],
  ...['maxmemory-policy noeviction', 'min-replicas-max-lag 3'],
  ...['min-replicas-to-write 1', 'min-replicas-to-write 2', 'min-replicas-to-write 3'],
  ...['rename-command KEYS ""', 'rename-command CONFIG ""'],
];

interface Case {
  readonly directives?: readonly (readonly string[] | undefined)[];
  readonly auth?: unknown;
  readonly persistence?: unknown;
  readonly size?: string;
  readonly certificates?: unknown;
  readonly service?: string;
  readonly ports?: readonly number[];
}

const rarely = <T>(...values: T[]) =>
  fc.oneof({ weight: 3, arbitrary: fc.constant(undefined) }, fc.constantFrom(...values));
const toggle = rarely<unknown>(true, true, false, false, 'no', 'false', 'optional');
const lines = fc.option(fc.array(fc.constantFrom(...DIRECTIVES), { maxLength: 3 }), {
  nil: undefined,
  freq: 2,
});
const cases: fc.Arbitrary<Case> = fc.record({
  directives: fc.tuple(lines, lines, lines),
  auth: toggle,
  persistence: toggle,
  size: rarely('1Gi', '50Gi', '$SIZE'),
  certificates: toggle,
  service: rarely('LoadBalancer', 'NodePort'),
  ports: rarely([], [6379], [9121], [6379, 26379]),
});

function buildValues(model: Model, given: Case): Tree {
  const [rules, peers] = model.rules;
  const from = [{ podSelector: { matchLabels: { app: 'shop' } } }];
  const written = (form: Place[1], all: readonly string[]) =>
    ({
      text: all.join('\n'),
      list: all,
      flags: all.map((line) => `--${line}`),
      map: Object.fromEntries(all.map((line) => line.split(/ (.*)/))),
    })[form];
  return merge(
    model.base,
    ...model.places.map(([key, form], index) => {
      const all = linesAt(model, given, index);
      return at(key, all && written(form, all));
    }),
    at(model.auth, given.auth),
    at(`${model.volume}.enabled`, given.persistence),
    at(`${model.volume}.size`, given.size),
    given.certificates === undefined ? {} : model.tls,
    at(model.certificates, given.certificates),
    at(model.service, given.service),
    given.ports ? model.policy : {},
    at(rules, given.ports && [{ [peers]: from, ports: given.ports.map((port) => ({ port })) }]),
  );
}

/** The directives that a case puts in a place. `config.save` stands for the chart's defaults. */
function linesAt({ places }: Model, { directives = [] }: Case, index: number) {
  return places[index][0] === 'config.save' ? undefined : directives[index];
}

/** The lines that the chart's server reads. A map is merged with its default. */
function chartLines(model: Model, given: Case): string[] {
  const all = model.places.flatMap(([, form, preset = []], index) => {
    const own = linesAt(model, given, index);
    if (form !== 'map') return own ?? preset;
    const byName = new Map([...preset, ...(own ?? [])].map((line) => [line.split(' ')[0], line]));
    return [...byName.values()];
  });
  return [...all, ...(/bitnami|redis-ha/.test(model.name) ? NO_FLUSH : [])].map((line) =>
    line.replace(/\$\w+/, (text) => PLACEHOLDERS[text]),
  );
}

/** What a server with these lines guarantees. For each number, more is safer. */
function computeGuarantees(all: readonly string[]) {
  const listArguments = (name: string) =>
    all
      .filter((line) => line.startsWith(`${name} `))
      .map((line) => line.slice(name.length + 1).replaceAll('"', ''));
  const last = (name: string, preset: string) => listArguments(name).pop() ?? preset;
  const saves = listArguments('save');
  const points = saves.length === 0 ? ['3600 1'] : saves.slice(saves.lastIndexOf('') + 1);
  const afterOneWrite = [...points.join(' ').matchAll(/(\d+) (\d+)/g)]
    .filter(([, , changes]) => changes === '1')
    .map(([, seconds]) => Number(seconds));
  const fsync = { always: 0, everysec: 1, no: 29 }[last('appendfsync', 'everysec')] as number;
  const replicas = Number(last('min-replicas-to-write', '0'));
  const evicts = last('maxmemory-policy', 'noeviction') !== 'noeviction';
  const limit = last('maxmemory', '0');
  return {
    disk: -(last('appendonly', 'no') === 'yes' ? fsync : Math.min(...afterOneWrite)),
    replicas,
    lag: replicas > 0 ? -Number(last('min-replicas-max-lag', '10')) : -Infinity,
    keys: evicts && limit !== '0' ? Number.parseInt(limit, 10) : Infinity,
    ...Object.fromEntries(listArguments('rename-command').map((args) => [args.trim(), 1])),
  };
}

/** The ways in which the release is weaker than the chart. */
function weaknesses(model: Model, given: Case): string[] {
  const found = imported(JSON.stringify(buildValues(model, given)), { chart: model.name });
  if (needsDecision(found)) return [];
  const objects = synthesize(found);
  const ofKind = (kind: string) => objects.filter((each) => each.kind === kind);
  const conf: string = ofKind('ConfigMap').find(({ data }) => data['redis.conf']).data[
    'redis.conf'
  ];
  const now: { [name: string]: number } = computeGuarantees(conf.split('\n'));
  const [claim] = ofKind('StatefulSet')[0].spec.volumeClaimTemplates ?? [];
  const gibibytes = (size: string) => Number.parseFloat(size) / (size.endsWith('Mi') ? 1024 : 1);
  const exposed = ofKind('Service').filter(({ spec }) => /LoadB|NodeP/.test(spec.type));
  const admitted = ofKind('NetworkPolicy')
    .flatMap(({ spec }) => spec.ingress ?? [])
    .filter(({ from }) => JSON.stringify(from).includes('"shop"'))
    .flatMap(({ ports }) => ports.map(({ port }: Tree) => port));
  const opened = given.ports?.length === 0 ? model.rules[2] : given.ports;
  const hasSentinel = 'sentinel' in model.base || model.name === 'redis-ha';
  const compared = hasSentinel ? [6379, 9121, 26379] : [6379, 9121];
  const checks = {
    password:
      model.auth && (given.auth ?? model.auth !== 'auth') && 'none' in Object(found.release.auth),
    volume: given.persistence !== false && !claim,
    size:
      claim &&
      given.size &&
      gibibytes(claim.spec.resources.requests.storage) <
        gibibytes(PLACEHOLDERS[given.size] ?? given.size),
    tls: given.certificates !== undefined && !/^port 0$/m.test(conf),
    certificates:
      given.certificates !== undefined &&
      model.requiresCertificates(given.certificates) &&
      /^tls-auth-clients (no|optional)$/m.test(conf),
    service: exposed.some(({ spec }) => !given.service || spec.ports.length > 1),
    policy:
      given.ports &&
      (ofKind('NetworkPolicy').length === 0 ||
        compared.some((port) => admitted.includes(port) && opened?.includes(port) === false)),
  };
  return [
    ...Object.entries(computeGuarantees(chartLines(model, given)))
      // A single server has no replicas to wait for.
      .filter(([name]) => found.release.members !== 1 || !/replicas|lag/.test(name))
      .flatMap(([name, before]) => (now[name] >= before ? [] : [name])),
    ...Object.entries(checks).flatMap(([name, isWeaker]) => (isWeaker ? [name] : [])),
  ];
}

/** Cases that once gave a weaker release. */
const EXAMPLES: { [title: string]: Case[] } = {
  bitnami: [
    { directives: [['appendonly no']] },
    { directives: [undefined, ['appendonly yes'], ['appendonly no', 'min-replicas-to-write 1']] },
    { directives: [undefined, undefined, ['min-replicas-to-write 3']] },
    { directives: [['save ""'], ['save 60 1']] },
    { auth: 'no' },
  ],
  'bitnami without Sentinel': [{ directives: [[], ['appendonly no']] }, { size: '$SIZE' }],
  'redis-ha': [
    { ports: [], certificates: false },
    { ports: [6379] },
    { directives: [undefined, ['appendonly yes']], auth: true },
  ],
  'cloudpirates/redis': [{ service: 'LoadBalancer' }, { certificates: 'optional' }],
  'valkey-io/valkey': [
    { directives: [['maxmemory-policy allkeys-lru']] },
    { directives: [['appendonly yes', 'appendfsync $FSYNC']] },
  ],
};

test.each(Object.entries(MODELS))(
  '%s: the release is as safe as the chart, or the report says that it is not',
  async (title, model) => {
    const examples = (EXAMPLES[title] ?? []).map((each): [Case] => [each]);
    await fc.assert(
      fc.property(cases, (given) => expect(weaknesses(model, given)).toEqual([])),
      { examples, numRuns: examples.length + Number(process.env.ANY_RUNS ?? 4) },
    );
  },
  600_000,
);

const password = 'Hunter2Marked';
test.each<[string, string, unknown, Tree?]>([
  [
    'bitnami/redis',
    'commonConfiguration',
    `rename-command KEYS keys-${password}`,
    { auth: { password } },
  ],
  ['bitnami/redis', 'disableCommands', ['KEYS'], sentinel],
  ['bitnami/redis', 'replica.configuration', 'requirepass a'],
  ['bitnami/redis', 'master.persistence.dataSource', { name: 'snapshot' }],
  ['bitnami/redis', 'usePassword', false],
  ['redis-ha', 'redis.tlsPort', 6380],
  [
    'bitnami/redis@12.0.0',
    'master.configmap',
    'appendfsync always',
    { sentinel: { enabled: true } },
  ],
  ['redis-ha', 'sentinel.bind', '127.0.0.1'],
  ['valkey-io/valkey@0.9.0', 'networkPolicy.egress', [{ ports: [{ port: 53 }] }]],
  ['cloudpirates/valkey', 'externalReplica', { enabled: true }],
  [
    'cloudpirates/redis',
    'auth.acl.existingSecret',
    'users',
    { auth: { enabled: false, acl: { enabled: true } } },
  ],
])('%s: %s is dangerous', (chart, key, value, base = {}) => {
  const found = imported(JSON.stringify(merge(base, at(key, value))), { chart });
  expect(dangerousKeys(found)).toContain(key);
});

test.each<[Tree, RegExp]>([
  [at('sentinel.configuration', 'rename-command SENTINEL ""'), /rename-command/],
  [{ commonConfiguration: 'replicaof redis.example.com 6379' }, /replicaof/],
  [at('replica.extraVolumes', [{ name: 'auth', emptyDir: {} }]), /pod\.volumes/],
  [
    at('replica.sidecars', [
      { name: 'mine', image: 'mine:1', volumeMounts: [{ name: 'redis-data', mountPath: '/a' }] },
    ]),
    /pod\.sidecars/,
  ],
])('synth refuses %j', (values, refused) => {
  expect(imported(JSON.stringify(merge(sentinel, values))).refusals.join()).toMatch(refused);
});

const closed = (fields: Tree) => merge(usual.policy, { networkPolicy: fields });
test.each<[string, Tree, string, unknown]>([
  [
    'valkey-io/valkey',
    closed({ ingressNSPodMatchLabels: { app: 'shop' } }),
    'networkPolicy.allowFrom',
    [{ pods: { 'valkey-client': 'true' } }],
  ],
  ['cloudpirates/redis', closed({}), 'networkPolicy.allowFrom', [{ of: { podSelector: {} } }]],
  [
    'redis-ha',
    { redis: { tlsPort: 6379, authClients: 'no' }, sentinel: { tlsPort: 26379 } },
    'tls.fromSecret.clientAuthentication',
    'REQUIRED',
  ],
  ['redis-ha', at('redis.config.save', null), 'redisConfig.save', '3600 1 300 100 60 10000'],
  [
    'bitnami/redis',
    { global: { storageClass: 'a' }, master: { persistence: { storageClass: 'b' } } },
    'storage.persistentVolumeClaim.storageClassName',
    'a',
  ],
])('%s: %j gives the same %s as the chart', (chart, values, prop, value) => {
  expect(imported(JSON.stringify(values), { chart }).release).toHaveProperty(prop, value);
});

test.each([
  [/own NetworkPolicies/, 'networkPolicy: { enabled: false }', 'networkPolicy: { enabled: true }'],
  [/set fullnameOverride/, 'architecture: standalone', 'fullnameOverride: redis-ha'],
])('with new names, a step mentions %s for %s, but not for %s', (step, risky, safe) => {
  const listSteps = (values: string) =>
    imported(values, { chart: 'bitnami/redis', keepNames: false }).steps.join('\n');
  expect(listSteps(risky)).toMatch(step);
  expect(listSteps(safe)).not.toMatch(step);
});

test.each([
  ['auth.enabled', 'auth.enabled: false'],
  ['master.persistence.enabled', 'master: { persistence.enabled: false }'],
  ['master.service.type', 'master.service: { type: LoadBalancer }'],
])('%s has no effect if it is written with dots, as in Helm', (key, line) => {
  const [plain, dotted] = ['', line].map((text) =>
    imported(`architecture: standalone\n${text}`, { chart: 'bitnami/redis' }),
  );
  expect(dotted.release).toEqual(plain.release);
  expect(dangerousKeys(dotted).map((each) => each.replaceAll('\\', ''))).toEqual([
    key.replace('.type', ''),
  ]);
});

test.each([
  ['{ ingress: [] }', { allowFrom: [] }],
  ['{ labels: { team: shop } }', { allowFrom: [] }],
  ['{ ingress: [], egress: [{ ports: [{ port: 53 }] }] }', { enabled: false }],
  ['{}', { enabled: false }],
])('the Valkey chart before 1.0 with networkPolicy: %s becomes %j', (policy, expected) => {
  const found = imported(`networkPolicy: ${policy}`, { chart: 'valkey-io/valkey@0.9.0' });
  expect(found.release.networkPolicy).toEqual(expected);
});

const ANY_POD = { allowFrom: [{ podsAnywhere: {} }] };
const CLIENTS = { allowFrom: [{ pods: { 'redis-client': 'true' } }] };

test.each([
  ['12.0.0', {}, { enabled: false }],
  ['12.0.0', { enabled: true }, CLIENTS],
  ['12.0.0', { enabled: true, allowExternal: true }, ANY_POD],
  ['17.0.0', {}, { enabled: false }],
  ['17.0.0', { enabled: true }, ANY_POD],
  ['18.10.0', {}, { enabled: false }],
  ['18.10.0', { metrics: { allowExternal: false } }, { enabled: false }],
  ['18.11.0', {}, ANY_POD],
  ['18.19.0', { allowExternal: false }, CLIENTS],
  ['19.0.0', { enabled: null, allowExternalEgress: false }, { enabled: false }],
  ['19.0.0', {}, ANY_POD],
  ['19.0.0', { enabled: null }, { enabled: false }],
])('bitnami/redis@%s with networkPolicy: %j becomes %j', (version, networkPolicy, expected) => {
  const values = JSON.stringify({ sentinel: { enabled: true }, networkPolicy });
  const found = imported(values, { chart: `bitnami/redis@${version}` });
  expect(found.release.networkPolicy).toMatchObject(expected);
});

test.each([
  [{ maxMemory: '100mb' }, 'allkeys-lru'],
  [{ extraConfig: ['maxmemory 100mb'] }, undefined],
  [{ extraConfig: ['maxmemory 100mb'], maxMemoryPolicy: 'allkeys-lfu' }, undefined],
])("CloudPirates' Valkey with %j evicts by %s", (config, policy) => {
  const found = imported(JSON.stringify({ config }), { chart: 'cloudpirates/valkey' });
  expect(found.release.maxmemoryPolicy).toBe(policy);
});

const hook = (command: string) => ({ postStart: { exec: { command: command.split(' ') } } });

test.each([
  [{ podAnnotations: { 'backup.velero.io/backup-volumes': 'redis-data' } }, true],
  [{ podAnnotations: { 'backup.velero.io/backup-volumes': 'logs,data' } }, false],
  [{ lifecycleHooks: hook('redis-cli ACL SETUSER default -keys') }, true],
  [{ lifecycleHooks: hook('redis-cli CONFIG SET appendfsync always') }, true],
  [{ command: ['redis-server', '/custom/my.conf'] }, true],
  [{ extraVolumeMounts: [{ name: 'mine', mountPath: '/opt/bitnami/redis/mounted-etc' }] }, true],
  [{ extraVolumes: [{ name: 'mine', emptyDir: {} }] }, false],
])('a master with %j is dangerous: %s', (settings, is) => {
  const master = { persistence: { enabled: false }, ...settings };
  const values = JSON.stringify({ architecture: 'standalone', master });
  const { entries } = imported(values, { chart: 'bitnami/redis' });
  expect(entries.some(({ outcome }) => outcome === 'dangerous')).toBe(is);
});
