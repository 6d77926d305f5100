import { listLiteralSecrets, needsDecision } from '../../../../cli/import';
import { dangerousKeys, imported, importFixtures } from '../../../support/import';

const sidecar = (name: string, value: string) =>
  `master: { sidecars: [{ name: a, image: a, env: [{ name: ${name}, value: '${value}' }] }] }`;

test.each([
  ['a variable SECRET_KEY', sidecar('SECRET_KEY', 'hunter2')],
  ['a header', sidecar('HEADER', 'Authorization: Bearer hunter2')],
  ['a variable SECRET', sidecar('SECRET', 'hunter2')],
  ['a short password in a variable', `auth: { password: hunter2 }\n${sidecar('A', 'hunter2')}`],
  [
    'the password in place of its key',
    'auth: { password: hunter2-long, existingSecret: a, existingSecretPasswordKey: hunter2-long }',
  ],
])('import leaves out %s, and says so', (_, values) => {
  const result = imported(values);
  expect(JSON.stringify(result)).not.toContain('hunter2');
  expect(needsDecision(result)).toBe(true);
});

test.each([
  ['S3cr3tPassw0rd', ['auth.existingSecretPasswordKey']],
  ['redis-password', []],
  ['REDIS_PASSWORD.v2', []],
])("import asks about the Secret's key %s only if it may be a password", (key, expected) => {
  const values = `auth: { existingSecret: a, existingSecretPasswordKey: ${key} }`;
  expect(dangerousKeys(imported(values))).toEqual(expected);
});

test('the playground finds a literal password in a release file, but no reference to one', () => {
  const env = [
    { name: 'API_TOKEN', valueFrom: { secretKeyRef: { name: 'a', key: 'token' } } },
    { name: 'REDIS_PASSWORD', value: 'hunter2' },
  ];
  const release = { auth: { fromSecret: { secret: 'a' } }, pod: { env } };
  expect(listLiteralSecrets(release)).toEqual(['pod.env[1]']);
  expect(importFixtures().flatMap(({ result }) => listLiteralSecrets(result.release))).toEqual([]);
});

const container = (fields: object) =>
  JSON.stringify({ master: { sidecars: [{ name: 'a', image: 'a', ...fields }] } });
const volume = (source: object) =>
  JSON.stringify({ master: { extraVolumes: [{ name: 'a', ...source }] } });
const monitor = (relabeling: object) =>
  JSON.stringify({
    metrics: { enabled: true, serviceMonitor: { enabled: true, relabelings: [relabeling] } },
  });

test.each([
  ['a URL with only a password', container({ args: ['redis://hunter2@localhost'] })],
  ['a flag of redis-benchmark', container({ command: ['redis-benchmark', '-a', 'hunter2'] })],
  ['a parameter of a scrape', monitor({ targetLabel: '__param_password', replacement: 'hunter2' })],
  ['a numbered variable', sidecar('REDIS_PASSWORD_1', 'hunter2')],
  ['a password in place of its Secret', 'auth: { existingSecret: Hunter2_hunter2 }'],
  ['a misspelled directive', 'commonConfiguration: requirepas hunter2'],
  ['the new name of a command', 'commonConfiguration: rename-command CONFIG hunter2'],
  ['a CSI attribute', volume({ csi: { volumeAttributes: { 's3-secret-access-key': 'hunter2' } } })],
  ["a FlexVolume's option", volume({ flexVolume: { options: { secretKey: 'hunter2' } } })],
])('import recognizes %s without knowing the password', (_, values) => {
  const result = imported(values);
  expect(JSON.stringify(result)).not.toContain('hunter2');
  expect(dangerousKeys(result)).toHaveLength(1);
});

describe.each([
  ['auth.password', 'auth: { password: hunter2 }'],
  ['a directive', 'master: { extraFlags: [--requirepass hunter2] }'],
  ['the element after a flag', 'master: { extraFlags: [--requirepass, hunter2] }'],
  ["Valkey's directive", 'master: { configuration: primaryauth hunter2 }'],
  ["a user's second rule", 'master: { configuration: user app on >first >hunter2 }'],
  ['a user', 'auth: { acl: { enabled: true, users: [{ username: a, password: hunter2 }] } }'],
])('a password from %s', (_, source) => {
  test.each([
    'auth: { existingSecret: hunter2 }',
    'master: { priorityClassName: hunter2 }',
    'master: { podLabels: { hunter2: a } }',
    'master: { persistence: { storageClass: a-hunter2 } }',
    'master: { sidecars: [{ name: hunter2, image: a }] }',
    'image: { pullSecrets: [a, hunter2] }',
    'commonConfiguration: hunter2',
    'hunter2: true',
  ])('is removed from %s', (values) => {
    const result = imported([source, values]);
    expect(JSON.stringify(result)).not.toContain('hunter2');
    expect(needsDecision(result)).toBe(true);
  });
});

test.each<[object, boolean]>([
  [{ args: ['--login', 'opensesame'] }, true],
  [{ env: [{ name: 'DSN', value: 'a:b:c' }] }, true],
  [{ livenessProbe: { exec: { command: ['check', 'x7f3'] } } }, true],
  [{ livenessProbe: { httpGet: { path: '/health?key=x7f3', port: 80 } } }, true],
  [{ lifecycle: { preStop: { httpGet: { path: '/quit/x7f3', port: 80 } } } }, true],
  [{ fieldOfTheFuture: 'x7f3' }, true],
  [{ livenessProbe: { httpGet: { path: '/api/v1/health', port: 'http', scheme: 'HTTP' } } }, false],
  [{ imagePullPolicy: 'Always', securityContext: { capabilities: { drop: ['ALL'] } } }, false],
  [{ command: ['/bin/agent', '--log-level=debug', '--port', '8080', '$(POD_NAME)'] }, false],
  [{ env: [{ name: 'TZ', value: 'Europe/Berlin' }] }, false],
  [{ env: [{ name: 'PASSWORD_FILE', value: '/run/secrets/password' }] }, false],
])("a sidecar's %j is copied, and needs a look: %s", (fields, needsLook) => {
  const result = imported(container(fields));
  expect(result.release.pod).toMatchObject({ sidecars: [fields] });
  expect(dangerousKeys(result)).toEqual(needsLook ? ['master.sidecars'] : []);
});

test.each<[object, boolean]>([
  [{ csi: { driver: 'csi-rclone', volumeAttributes: { key: 'x7f3' } } }, true],
  [{ flexVolume: { driver: 'example/cifs', options: { name: 'x7f3' } } }, true],
  [{ csi: { driver: 'csi-rclone', volumeAttributes: { cache: 'off' } } }, false],
  [{ secret: { secretName: 'ca2', items: [{ key: 'ca.crt', path: 'ca.crt' }] } }, false],
])('the volume %j is copied, and needs a look: %s', (source, needsLook) => {
  const result = imported(volume(source));
  expect(result.release.pod).toMatchObject({ volumes: [source] });
  expect(dangerousKeys(result)).toEqual(needsLook ? ['master.extraVolumes'] : []);
});

test.each([
  ['s3cr3tpassw0rd', ['auth.existingSecret']],
  ['k8s-redis-auth', []],
])("import asks about the Secret's name %s only if it may be a password", (name, expected) => {
  expect(dangerousKeys(imported(`auth: { existingSecret: ${name} }`))).toEqual(expected);
});
