import { App, Chart, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import { Auth, BackupStore, ExternalRedis, type INamedSecret, Redis, Tls } from '../../../lib';
import { refusal } from '../../support';

/** The manifests of a release that has a Secret in every place that takes one. */
function manifests(
  makeSecret: (chart: Chart, name: string) => INamedSecret | string,
  acl: boolean,
) {
  const chart = new Chart(new App(), 'chart', { namespace: 'shop' });
  const secret = (name: string) => makeSecret(chart, name);
  const key = (name: string) => ({ secret: secret(name), key: 'key' });
  const users = [{ name: 'shop', keys: ['*'], secret: secret('user') }];
  new Redis(chart, 'redis', {
    auth: acl ? Auth.acl({ secret: secret('acl'), users }) : Auth.fromSecret(secret('password')),
    tls: Tls.fromSecret(secret('tls')),
    pod: { imagePullSecrets: [secret('pull')] },
    backup: {
      schedule: '0 2 * * *',
      to: BackupStore.s3({ bucket: 'backups', secret: secret('s3'), caSecret: key('s3-ca') }),
    },
    copy: {
      from: ExternalRedis.server({ host: 'old', tls: true, passwordSecret: key('old') }),
      caSecret: key('old-ca'),
    },
  });
  return Testing.synth(chart).filter(({ kind }) => kind !== 'Secret');
}

test.each([false, true])('a Secret of cdk8s-plus works wherever its name does (ACL: %s)', (acl) => {
  const byName = manifests((_, name) => name, acl);
  const made = (chart: Chart, name: string) =>
    new kplus.Secret(chart, name, { metadata: { name } });
  expect(manifests(made, acl)).toEqual(byName);
  expect(manifests((chart, name) => kplus.Secret.fromSecretName(chart, name, name), acl)).toEqual(
    byName,
  );
});

test.each([
  ['password', 'auth.secret'],
  ['acl', 'auth.secret'],
  ['user', 'auth.users[0].secret'],
  ['tls', 'tls.secret'],
  ['pull', 'pod.imagePullSecrets[0]'],
  ['s3', 'backup.to.secret'],
  ['s3-ca', 'backup.to.caSecret.secret'],
  ['old', 'copy.from.passwordSecret.secret'],
  ['old-ca', 'copy.caSecret.secret'],
])('the Secret %s is refused in another namespace', (foreign, prop) => {
  const made = (chart: Chart, name: string) =>
    name === foreign ? new kplus.Secret(chart, name, { metadata: { namespace: 'vault' } }) : name;
  const message = refusal(() => manifests(made, foreign !== 'password'));
  expect(message.split(': ')[0]).toBe(`${prop}.namespace`);
});

test('a PVC is refused in another namespace', () => {
  const chart = new Chart(new App(), 'chart', { namespace: 'shop' });
  const claim = new kplus.PersistentVolumeClaim(chart, 'old', { metadata: { namespace: 'vault' } });
  const restore = { from: BackupStore.volume(claim) };
  expect(refusal(() => new Redis(chart, 'redis', { restore }))).toMatch(/^restore.from.claim/);
});

test('another kind of object is not taken for a Secret', () => {
  const configMap = new kplus.ConfigMap(new Chart(new App(), 'test'), 'config');
  expect(refusal(() => Auth.fromSecret(configMap))).toMatch(
    /^auth.secret: must be the name of a Secret/,
  );
});

test('cdk8s-plus reads the Secrets of a connection', () => {
  const chart = new Chart(new App(), 'test');
  const { passwordSecret, caSecret } = new Redis(chart, 'redis', { tls: Tls.fromSecret('tls') })
    .connection;
  if (!passwordSecret || !caSecret) throw new Error('the connection has no Secrets');
  const envVariables = {
    PASSWORD: kplus.EnvValue.fromSecretValue(passwordSecret),
    CA: caSecret.secret.envValue(caSecret.key),
  };
  const volumes = [kplus.Volume.fromSecret(chart, 'ca', caSecret.secret)];
  const pod = new kplus.Pod(chart, 'app', {
    containers: [{ image: 'app', envVariables }],
    volumes,
  });
  const { spec } = kplus.k8s.KubePod.of(pod).toJson();
  expect(spec.containers[0].env).toEqual([
    { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'redis', key: 'redis-password' } } },
    { name: 'CA', valueFrom: { secretKeyRef: { name: 'tls', key: 'ca.crt' } } },
  ]);
  expect(spec.volumes[0].secret.secretName).toBe('tls');
});
