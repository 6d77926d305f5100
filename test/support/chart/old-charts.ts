import { type Fixture, fixture, type Kind, type Manifest } from '../manifests';

// What other charts leave on a cluster, as far as a swap depends on it. The names, labels, ports
// and places of passwords are those of bitnami/redis 23.1, bitnami/valkey, CloudPirates' redis
// 0.34, redis-ha 4.39 and the official Valkey chart 0.11. `name` is the prefix of all names.

export const PASSWORD = 'the-old-password';

export const object = <K extends Kind>(
  kind: K,
  name: string,
  rest?: NoInfer<Fixture<K>>,
): Manifest<K> => ({
  ...fixture(kind, name, rest),
  apiVersion: ['StatefulSet', 'Deployment'].includes(kind) ? 'apps/v1' : 'v1',
});

/** Objects with more labels and annotations, in the Helm release `redis` unless those differ. */
export const installed = (objects: Manifest[], labels = {}, annotations = {}): Manifest[] =>
  objects.map(({ metadata, ...rest }) => ({
    ...rest,
    metadata: {
      ...metadata,
      labels: { ...metadata.labels, ...labels },
      annotations: {
        ...metadata.annotations,
        'meta.helm.sh/release-name': 'redis',
        ...annotations,
      },
    },
  }));

export const secret = (name: string, key: string, password = PASSWORD) =>
  object('Secret', name, { data: { [key]: btoa(password) } });

const labelsOf = (chart: string) => ({
  'helm.sh/chart': `${chart}-1.2.3`,
  'app.kubernetes.io/name': chart,
});
const service = (name: string, ports: object = { 'tcp-redis': 6379 }) =>
  object('Service', name, {
    spec: { ports: Object.entries(ports).map(([name, port]) => ({ name, port })) },
  });
const container = (name: string, env: object[] = [], containerPort = 6379) => ({
  name,
  image: `example.com/${name}:1`,
  ports: [{ containerPort }],
  env,
});
const variable = (name: string, secret: string, key: string) => ({
  name,
  valueFrom: { secretKeyRef: { name: secret, key } },
});
const statefulSet = (name: string, serviceName: string, spec: object) =>
  object('StatefulSet', name, { spec: { serviceName, template: { spec } } });
const deployment = (name: string, spec: object) =>
  object('Deployment', name, { spec: { template: { spec } } });

const BOTH_PORTS = { 'tcp-redis': 6379, 'tcp-sentinel': 26379 };
const SENTINEL_CONF = { 'sentinel.conf': 'sentinel down-after-milliseconds mymaster 60000\n' };

export function bitnami(
  name: string,
  { engine = 'redis', sets = ['master'], auth = true, existingSecret = '', port = 6379 } = {},
): Manifest[] {
  const path = `${engine}-password`;
  const items = [{ key: existingSecret ? 'password' : path, path }];
  const volumes = [
    { name: 'config', configMap: { name: `${name}-configuration` } },
    ...(auth ? [{ name: path, secret: { secretName: existingSecret || name, items } }] : []),
  ];
  const pod = { containers: [container(engine)], volumes };
  const hasSentinel = sets.includes('node');
  const objects = [
    ...sets.flatMap((set) => [
      statefulSet(`${name}-${set}`, `${name}-headless`, pod),
      object('PersistentVolumeClaim', `${engine}-data-${name}-${set}-0`),
      hasSentinel ? service(name, BOTH_PORTS) : service(`${name}-${set}`, { 'tcp-redis': port }),
    ]),
    service(`${name}-headless`),
    service(`${name}-metrics`, { 'http-metrics': 9121 }),
    object('ConfigMap', `${name}-configuration`, { data: hasSentinel ? SENTINEL_CONF : {} }),
    ...(auth && !existingSecret ? [secret(name, path)] : []),
  ];
  return installed(objects, labelsOf(engine));
}

export function cloudPirates(name: string, { hasSentinel = false } = {}): Manifest[] {
  const env = [variable('REDIS_PASSWORD', name, 'redis-password')];
  const sentinel = { ...container('sentinel', env, 26379), command: Object.values(SENTINEL_CONF) };
  const containers = [container('redis', env), ...(hasSentinel ? [sentinel] : [])];
  const objects = [
    statefulSet(name, `${name}-headless`, { containers }),
    object('PersistentVolumeClaim', `data-${name}-0`),
    hasSentinel ? service(name, BOTH_PORTS) : service(name),
    service(`${name}-headless`),
    secret(name, 'redis-password'),
  ];
  return installed(objects, labelsOf('redis'));
}

export function redisHa(name: string): Manifest[] {
  const env = [variable('AUTH', name, 'auth')];
  const objects = [
    statefulSet(`${name}-server`, name, {
      containers: [container('redis', env), container('sentinel', env, 26379)],
      volumes: [{ name: 'config', configMap: { name: `${name}-configmap` } }],
    }),
    deployment(`${name}-haproxy`, { containers: [container('haproxy', env)] }),
    service(name, BOTH_PORTS),
    service(`${name}-announce-0`, BOTH_PORTS),
    service(`${name}-haproxy`, { 'tcp-haproxy': 6379 }),
    object('ConfigMap', `${name}-configmap`, { data: SENTINEL_CONF }),
    secret(name, 'auth'),
  ];
  return installed(objects, { chart: 'redis-ha-4.39.0' });
}

export function officialValkey(name: string): Manifest[] {
  const objects = [
    deployment(name, {
      containers: [{ ...container('valkey'), name }],
      volumes: [{ name: 'valkey-auth-secret', secret: { secretName: `${name}-auth` } }],
    }),
    service(name, { tcp: 6379 }),
    secret(`${name}-auth`, 'default-password'),
  ];
  return installed(objects, labelsOf('valkey'));
}

export function postgresql(name: string): Manifest[] {
  const pod = { containers: [container('postgresql', [], 5432)] };
  const objects = [statefulSet(name, `${name}-hl`, pod), service(name, { 'tcp-postgresql': 5432 })];
  return installed(objects, labelsOf('postgresql'));
}
