import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { formatReport, type ImportedRelease, needsDecision } from '../../../../cli/import';
import { merge, type Tree, valueAt } from '../../../../cli/import/tree';
import { refusal } from '../../../support';
import { bitnami, dangerousKeys, imported, synthesize } from '../../../support/import';

// A release never allows more than its values did, unless the report calls a key dangerous. A real
// server judges the ACL rules, in test/integration/sentinel/import-acl.test.ts.

const at = (key: string, value: unknown) =>
  key.split('.').reduceRight((below, step) => ({ [step]: below }), value) as Tree;
const of = (chart: string, ...values: Tree[]) =>
  imported(JSON.stringify(merge(...values)), { chart });
const texts = (found: ImportedRelease) => found.file + formatReport(found, { isVerbose: true });

const PASSWORD = 'Hunter2Marked';

/** The ways to write a directive into a value. */
const FORMS = {
  text: (name: string, args: string) => `hz 20\n${name.toUpperCase()} ${args}`,
  flags: (name: string, args: string) => [`--${name}`, args],
  equals: (name: string, args: string) => [`--${name}=${args}`],
  map: (name: string, args: string) => ({ [name]: args }),
  list: (name: string, args: string) => [
    { name: 'VALKEY_EXTRA_FLAGS', value: `--${name} ${args}` },
  ],
  variables: (name: string, args: string) => ({ VALKEY_EXTRA_FLAGS: `--${name} ${args}` }),
  command: (name: string, args: string) => ['redis-server', `--${name}`, args],
};

const noAuth = { auth: { enabled: false } };
const sentinel = { ...noAuth, sentinel: { enabled: true } };
/** Each chart without a password, and the keys where it takes directives. */
const PLACES = (
  [
    ['bitnami/redis', noAuth, 'commonConfiguration:text master.configuration:text'],
    [
      'bitnami/redis',
      noAuth,
      'master.extraFlags:flags master.extraFlags:equals master.args:command',
    ],
    ['bitnami/valkey', sentinel, 'replica.extraEnvVars:list replica.command:command'],
    ['bitnami/redis@12.0.0', { usePassword: false }, 'configmap:text'],
    ['valkey-io/valkey@0.9.0', {}, 'valkeyConfig:text env:variables'],
    ['valkey-io/valkey@1.0.0', {}, 'extraConfig:text extraEnv:list'],
    ['redis-ha', {}, 'redis.config:map redis.customConfig:text redis.customArgs:command'],
    ['cloudpirates/redis', noAuth, 'config.content:text extraConfig:text extraFlags:flags'],
  ] as const
).flatMap(([chart, base, keys]) =>
  keys.split(' ').map((each) => {
    const [key, form] = each.split(':');
    const set = (name: string, args: string) =>
      of(chart, base, at(key, FORMS[form as keyof typeof FORMS](name, args)));
    return { chart, key, form, set };
  }),
);

/** Directives that restrict access, and how a release shows that it has the restriction. */
const RESTRICTIONS: [name: string, args: string, isKept: RegExp | undefined][] = [
  ['rename-command', 'KEYS ""', /rename-command KEYS/],
  ['rename-command', 'CONFIG ""', undefined],
  ['rename-command', 'DEBUG $NAME', undefined],
  ['aclfile', '/etc/users.acl', undefined],
  ['include', '/etc/more.conf', undefined],
  ['user', `default on >${PASSWORD} ~* +@read`, undefined],
  ['tls-port', '6379', undefined],
  ['bind', '127.0.0.1', undefined],
];

describe.each(PLACES)('$chart, $key as $form', ({ key, form, set }) => {
  test('a password is not copied, and stays required unless the key is dangerous', () => {
    const found = set('requirepass', PASSWORD);
    if (/list|variables|command/.test(form)) expect(dangerousKeys(found)).toContain(key);
    else {
      expect(found.release).not.toHaveProperty('auth.none');
      expect(found.steps.join()).toContain('password in the Secret');
    }
    expect(texts(found).toLowerCase()).not.toContain(PASSWORD.toLowerCase());
  });

  test.each(RESTRICTIONS)('%s %s is kept, refused or dangerous', (name, args, isKept) => {
    const found = set(name, args);
    if (!isKept?.test(found.file) && !found.refusals.join().includes(name))
      expect(dangerousKeys(found)).toContain(key);
    expect(texts(found)).not.toContain(PASSWORD);
  });
});

const secretRef = { secretKeyRef: { name: 'shop', key: 'password' } };
test.each<[string, string, Tree]>([
  ['a placeholder as the switch', 'bitnami/redis', at('auth.enabled', '$AUTH')],
  ['a password of Sentinel only', 'redis-ha', { sentinel: { auth: true, existingSecret: 'a' } }],
  ['Sentinel', 'valkey-io/valkey', { replica: { enabled: true }, sentinel: { enabled: true } }],
  ['an invalid Secret', 'redis-ha', { auth: true, existingSecret: '{{ .Release.Name }}' }],
  [
    'an ACL file',
    'valkey-io/valkey',
    { auth: { enabled: true, aclConfig: `user default on >${PASSWORD} ~* &* +@all` } },
  ],
])('the release has a password for %s', (_, chart, values) => {
  const found = of(chart, values);
  expect(found.release).not.toHaveProperty('auth.none');
  expect(texts(found)).not.toContain(PASSWORD);
});

const metrics = at('metrics.enabled', true);
const balancer = at('master.service.type', 'LoadBalancer');
test.each<[string, string, unknown, Tree?]>([
  ['bitnami/redis', 'master.extraEnvVarsSecret', 'shop'],
  ['bitnami/redis', 'master.extraEnvVars', [{ name: 'REDIS_PASSWORD', valueFrom: secretRef }]],
  ['bitnami/redis', 'auth.usePasswordFileFromSecret', false],
  ['bitnami/redis', 'auth.enabled', 'false'],
  ['bitnami/redis', 'extraDeploy', [{ kind: 'NetworkPolicy' }]],
  ['bitnami/redis', 'tls.existingSecret', '{{ .Release.Name }}', at('tls.enabled', true)],
  ['bitnami/redis', 'metrics.extraArgs', { 'basic-auth-password': 'a' }, metrics],
  ['bitnami/redis', 'metrics.extraArgs', { 'tls-server-ca-cert-file': 'a' }, metrics],
  ['bitnami/redis', 'metrics.extraArgs', ['--web.listen-address=localhost:9121'], metrics],
  ['bitnami/redis', 'metrics.extraArgs', ['--include-system-metric'], metrics],
  ['bitnami/redis', 'metrics.extraArgs', ['--check-keys=a', '-tls-server-ca-cert-file=a'], metrics],
  ['bitnami/redis', 'sentinel.configuration', 'requirepass a', sentinel],
  ['redis-ha', 'password', 'a', { replicas: 3 }],
  ['redis-ha', 'sentinel.tlsPort', 26379],
  ['redis-ha', 'persistentVolume.enabled', 'false'],
  ['redis-ha', 'haproxy.tls', { enabled: true }, at('haproxy.enabled', true)],
  ['redis-ha', 'haproxy.networkPolicy.enabled', true, at('haproxy.enabled', true)],
  ['valkey-io/valkey', 'tls.volume', { projected: 'a' }, at('tls.enabled', true)],
  ['valkey-io/valkey', 'auth.aclUsers', at('default.permissions', '~*'), at('auth.enabled', true)],
])('%s: %s is dangerous', (chart, key, value, base = {}) => {
  const found = of(chart, base, at(key, value));
  expect(dangerousKeys(found)).toContain(key);
  if (key.startsWith('tls')) expect(found.release).toHaveProperty('tls');
});

test.each<[string, unknown, RegExp]>([
  ['master.disableCommands', ['CONFIG'], /rename-command CONFIG/],
  ['master.service.loadBalancerSourceRanges', ['$OFFICE'], /loadBalancerSourceRanges/],
  ['metrics.extraArgs', { 'log-level': 'debug' }, /metrics\.env/],
  ['metrics.extraEnvVars', [{ name: 'REDIS_EXPORTER_BASIC_AUTH_USERNAME', value: 'a' }], /env/],
  ['metrics.extraEnvVars', [{ name: 'REDIS_EXPORTER_TLS_SERVER_KEY_FILE', value: 'a' }], /env/],
])('synth refuses %s: %j, a restriction that a release cannot keep', (key, value, refused) => {
  const base = { ...metrics, architecture: 'standalone' };
  expect(of('bitnami/redis', base, balancer, at(key, value)).refusals.join()).toMatch(refused);
});

test.each<[string, unknown]>([
  ['master.service.annotations', 'example.com/internal: "true"'],
  ['commonAnnotations', 'example.com/internal: "true"'],
  ['master.service.annotations', { internal: '{{ .Values.internal }}' }],
  ['master.service', { loadBalancerIP: '10.0.0.7' }],
])('a load balancer that may have been internal is dangerous: %s', (key, value) => {
  expect(dangerousKeys(of('bitnami/redis', balancer, at(key, value)))).toContain(key);
});

test('a chart without Sentinel gets no Sentinel without a password', () => {
  const { release } = of('bitnami/redis', { auth: { sentinel: false } });
  expect(release).not.toHaveProperty('auth');
});

test('client certificates stay required if the server or Sentinel asked for them', () => {
  const { release } = imported(
    'redis: { tlsPort: 6379, authClients: "no" }\nsentinel: { tlsPort: 26379, authClients: "yes" }',
    { chart: 'redis-ha' },
  );
  expect(release).toHaveProperty('tls.fromSecret.clientAuthentication', 'REQUIRED');
});

test('a NetworkPolicy admits a peer to the server or the metrics only if the rules did', async () => {
  const peers = ['a', 'b', 'c', 'not valid'];
  const ports = [undefined, 6379, 9121, 26379, 8080];
  const rule = fc.record({ app: fc.constantFrom(...peers), port: fc.constantFrom(...ports) });
  const charts = fc.constantFrom<[string, string, string, Tree]>(
    ['valkey-io/valkey@0.9.0', 'ingress', 'from', at('metrics.enabled', true)],
    ['redis-ha', 'ingressRules', 'selectors', at('exporter.enabled', true)],
  );
  await fc.assert(
    fc.property(charts, fc.array(rule, { minLength: 1, maxLength: 3 }), (chart, rules) => {
      const [name, key, from, base] = chart;
      const given = rules.map(({ app, port }) => ({
        [from]: [{ podSelector: { matchLabels: { app } } }],
        ports: port && [{ port }],
      }));
      const enabled = name === 'redis-ha' ? { enabled: true } : {};
      const found = of(name, base, { networkPolicy: { ...enabled, [key]: given } });
      if (found.refusals.length > 0) {
        expect(found.file).toContain('not valid');
        return;
      }
      const { ingress = [] } = synthesize(found).find(({ kind }) => kind === 'NetworkPolicy').spec;
      for (const port of [6379, 9121]) {
        const admitted = (ingress as { from: Tree[]; ports: Tree[] }[])
          .filter((each) => each.ports.some((one) => one.port === port))
          .flatMap((each) => each.from)
          .filter((peer) => !JSON.stringify(peer).includes('app.kubernetes.io/instance'))
          .map((peer) => valueAt(peer, ['podSelector', 'matchLabels', 'app']) ?? 'others');
        // Without ports, a rule of redis-ha opens only the server and Sentinel.
        const implied = name === 'redis-ha' ? 6379 : port;
        const expected = rules
          .filter((each) => (each.port ?? implied) === port)
          .map(({ app }) => app);
        expect(admitted.filter((app) => !expected.includes(app as string))).toEqual([]);
        if (!needsDecision(found)) expect(new Set(admitted)).toEqual(new Set(expected));
      }
    }),
    { numRuns: Number(process.env.ANY_RUNS ?? 12) },
  );
});

test.each([null, ''])('allowExternal: %j closes the NetworkPolicy, as in Helm', (allowExternal) => {
  const { release } = of('bitnami/redis', { networkPolicy: { allowExternal } });
  expect(release).toHaveProperty('networkPolicy.allowFrom', [{ pods: { 'redis-client': 'true' } }]);
});

test('a label with an empty value still restricts a peer', () => {
  const networkPolicy = {
    allowExternal: false,
    ingressNSMatchLabels: { team: 'shop' },
    ingressNSPodMatchLabels: { client: '' },
  };
  const { release } = of('bitnami/redis', { networkPolicy });
  expect(valueAt(release, ['networkPolicy', 'allowFrom'])).toContainEqual({
    podsInNamespaces: { namespaceLabels: { team: 'shop' }, labels: { client: '' } },
  });
});

test('the report names each user that is left out or loses permissions', () => {
  const users = [
    { username: 'writer', password: 'a', keys: '%W~log:*' },
    { username: 'scoped', password: 'a', commands: '+@all db=1' },
    { username: 'retired', password: 'a', enabled: 'off' },
  ];
  const found = of('bitnami/redis', { auth: { acl: { enabled: true, users } } });
  expect(valueAt(found.release, ['auth', 'acl', 'users'])).toMatchObject([{ name: 'writer' }]);
  expect(dangerousKeys(found)).toHaveLength(2);
  for (const { username } of users)
    expect(formatReport(found, { isVerbose: true }).replaceAll(/\s+/g, ' ')).toContain(
      `(user ${username})`,
    );
});

test.each([
  ['v1.82.0', undefined],
  ['v1.83.0', 'oliver006/redis_exporter:v1.83.0'],
])('an exporter before 1.83 serves key values, and is not taken over: %s', (tag, image) => {
  const metrics = { enabled: true, image: { repository: 'oliver006/redis_exporter', tag } };
  expect(valueAt(of('bitnami/redis', { metrics }).release, ['metrics', 'image'])).toBe(image);
});

test('no credential reaches the release file or the report', () => {
  const container = (name: string, fields: Tree) => ({ name, image: 'busybox:1', ...fields });
  const env = [
    { name: 'REDIS_PASSWORD', value: `${PASSWORD}1` },
    { name: 'DB_PWD', value: `${PASSWORD}2` },
    { name: 'CACHE_URL', value: `redis://:${PASSWORD}3@cache` },
    { name: 'OTHER', value: `${PASSWORD}0` },
    { name: 'TZ', value: 'UTC' },
  ];
  const found = of('bitnami/redis', {
    auth: { password: `${PASSWORD}0` },
    master: {
      extraEnvVars: env,
      sidecars: [container('agent', { env })],
      initContainers: [
        container('one', { command: ['sh', '-c', `redis-cli -a ${PASSWORD}4 ping`] }),
        container('two', { args: [`--password=${PASSWORD}5`] }),
        container('kept', { command: ['sh', '-c', 'redis-cli -a "$PASSWORD" ping; cp -a a b'] }),
      ],
      podAnnotations: {
        'example.com/password': `${PASSWORD}6`,
        'example.com/checks': `{"password": "${PASSWORD}7"}`,
        'example.com/team': 'shop',
      },
    },
    metrics: { enabled: true, extraEnvVars: env },
    commonConfiguration: `masterauth ${PASSWORD}8\nrequirepassword ${PASSWORD}9`,
  });
  expect(texts(found)).not.toContain(PASSWORD);
  expect(found.release.pod).toMatchObject({
    env: [{ name: 'TZ' }],
    initContainers: [{ name: 'kept' }],
    memberAnnotations: { 'example.com/team': 'shop' },
  });
  expect(found.release).not.toHaveProperty('pod.sidecars');
  for (const name of ['DB_PWD', 'agent', 'one', 'two'])
    expect(formatReport(found)).toContain(`(${name})`);
});

test.each(['*', '!', '|', '>', '&a *', '"\\q', '@', '`', '%'])(
  'a parser error does not show a password that begins with %s',
  (start) => {
    const text = `${bitnami}auth:\n  password: ${start}${PASSWORD}\n`;
    expect(refusal(() => imported(text))).not.toContain(PASSWORD);
  },
);

test.each(["x$(echo PWNED >&2)'`echo PWNED >&2`", 'x\necho PWNED >&2', 'x\u001b[2J\u009b\u202e'])(
  'a hostile name runs no command and drives no terminal: %j',
  (name) => {
    const users = [{ username: name }, { username: 'shop' }];
    for (const values of [
      { fullnameOverride: name, namespaceOverride: name, [name]: 1 },
      { nameOverride: name, auth: { existingSecretPasswordKey: name } },
      { fullnameOverride: name, auth: { acl: { enabled: true, users } } },
      { sentinel: { enabled: true, masterSet: name } },
    ]) {
      const found = of('bitnami/redis', values);
      expect(formatReport(found).replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Cf}]/u);
      const commands = found.steps.flatMap((step) => step.split('\n').slice(1));
      if (!found.file.includes('acl:')) expect(commands.join()).toContain('kubectl');
      const script = ['exec 2>&1', 'kubectl() { :; }', ...commands].join('\n');
      expect(execFileSync('sh', ['-c', script], { input: '', encoding: 'utf8' })).toBe('');
    }
  },
);

test.each([
  'commonConfiguration: "constructor 1\\n__proto__ 1\\nhz constructor\\nmaxmemory 1constructor"',
  'commonConfiguration: loadmodule constructor.so',
  'replica: { resourcesPreset: constructor, podLabels: { constructor: a } }',
  'replica: { sidecars: [null, 1, [a]], podLabels: { __proto__: { a: b } } }',
  'fullnameOverride: { toString: 1 }',
  'fullnameOverride: constructor',
  'commonLabels: &a { x: *a }',
  '<<: 5',
])('odd values give a release or a message, not a stack trace: %s', (text) => {
  const outcome = () => {
    imported(bitnami + text);
    throw new Error('a release');
  };
  expect(outcome).toThrow(/^(a release$|values: no chart has|0\.yaml:\d+:\d+: )/);
});
