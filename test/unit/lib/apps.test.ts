import { App, Chart, Cron, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import type { Construct } from 'constructs';
import {
  Auth,
  BackupStore,
  EnvStyle,
  MaxmemoryPolicy,
  Peer,
  Redis,
  type RedisProps,
  RedisServiceType,
  RedisStorage,
  Tls,
} from '../../../lib';
import { type Container, find, podSpec } from '../../support/manifests';
import { Network } from '../../support/network/network';
import { faults } from '../../support/schema';

// Three apps as users of cdk8s-plus write them. `npm run lint` checks them, so they have no casts.

const DNS = { name: 'dns', namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' } };
const INTERNET = { name: 'internet', address: '192.0.2.1' };
const names = (list: { name: string }[]) => list.map(({ name }) => name);

/** The objects of the library, and the pods that it changed, fit the schema of Kubernetes. */
function expectValid({ objects }: Network): void {
  const kinds = ['StatefulSet', 'Deployment', 'NetworkPolicy', 'Service'];
  expect(objects.filter(({ kind }) => kinds.includes(kind)).flatMap(faults)).toEqual([]);
}

describe('a shop', () => {
  const app = new App();
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  const secret = new kplus.Secret(chart, 'password');
  const claim = new kplus.PersistentVolumeClaim(chart, 'backups', { storage: Size.gibibytes(20) });
  const redis = new Redis(chart, 'redis', {
    auth: Auth.fromSecret(secret),
    storage: RedisStorage.persistentVolumeClaim({ size: Size.gibibytes(8) }),
    failover: { downAfter: Duration.seconds(4) },
    resources: { redis: { cpuRequest: kplus.Cpu.millis(500), cpuLimit: kplus.Cpu.units(2) } },
    services: { client: { type: RedisServiceType.CLUSTER_IP } },
    backup: { schedule: Cron.daily(), to: BackupStore.volume(claim) },
    networkPolicy: { allowFrom: [] },
    proxy: {},
  });
  const { connection } = redis;
  const deployment = (name: string, props: kplus.DeploymentProps = {}) =>
    new kplus.Deployment(chart, name, { metadata: { name }, ...props });

  const web = deployment('web');
  web.addContainer({
    image: 'web:1',
    envVariables: connection.envVariables({ style: EnvStyle.HOST }),
  });
  web.connections.allowTo(redis);
  web.scheduling.colocate(redis);

  const admin = deployment('admin');
  const { env } = admin.addContainer({ image: 'admin:1' });
  if (connection.passwordSecret)
    env.addVariable('PASSWORD', kplus.EnvValue.fromSecretValue(connection.passwordSecret));
  redis.allowFrom(admin);

  redis.connect(deployment('isolated', { isolate: true, containers: [{ image: 'worker:1' }] }), {
    style: EnvStyle.HOST,
  });
  deployment('other', { containers: [{ image: 'other:1' }] });

  const network = new Network(app);
  const pod = (name: string) => podSpec(network.workload(name));

  test('is valid', () => expectValid(network));

  test('configures the release with the objects of cdk8s-plus', () => {
    const { requests, limits } = pod('redis').containers[0].resources;
    expect(requests.cpu).toBe('500m');
    expect(limits.cpu).toBe('2');
    expect(JSON.stringify(pod('redis').volumes)).toContain(secret.name);
    expect(find(network.objects, 'CronJob', 'redis-backup').spec.schedule).toBe('0 0 * * *');
    expect(pod('redis-backup').volumes).toContainEqual(
      expect.objectContaining({ persistentVolumeClaim: { claimName: claim.name } }),
    );
  });

  test('gives its containers the connection', () => {
    expect(pod('web').containers[0].env).toEqual(connection.env({ style: EnvStyle.HOST }));
    expect(pod('admin').containers[0].env).toEqual([
      {
        name: 'PASSWORD',
        valueFrom: { secretKeyRef: { name: secret.name, key: 'redis-password' } },
      },
    ]);
  });

  test('runs next to a member', () => {
    expect(pod('web').affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution).toEqual([
      {
        labelSelector: { matchLabels: redis.selectorLabels },
        namespaces: ['shop'],
        topologyKey: 'kubernetes.io/hostname',
      },
    ]);
  });

  test('opens the client ports, and only to its clients', () => {
    const open = (from: string, to: string) => network.ports(network.pod(from), network.pod(to));
    for (const client of ['web', 'admin']) {
      expect(open(client, 'redis')).toEqual(expect.arrayContaining([6379, 26379]));
      expect(open(client, 'redis')).not.toContain(9121);
    }
    expect(open('isolated', 'redis')).toEqual([6379]);
    expect(open('isolated', 'redis-proxy')).toEqual([6379, 6380]);
    expect(open('web', 'redis-proxy')).toEqual(expect.arrayContaining([6379, 6380]));
    expect(open('other', 'redis')).toEqual([]);
    expect(open('redis', 'redis')).toEqual([6379, 26379]);
    expect(network.ports(network.pod('isolated'), DNS, 'UDP')).toEqual([53]);
    expect(network.ports(network.pod('isolated'), INTERNET)).toEqual([]);
  });
});

describe("a platform team's wrapper on EKS", () => {
  interface TeamRedisProps extends RedisProps {
    readonly team: string;
  }

  class TeamRedis extends Redis {
    constructor(scope: Construct, id: string, { team, ...props }: TeamRedisProps) {
      const account = new kplus.ServiceAccount(scope, `${id}-account`, {
        metadata: {
          name: team,
          annotations: { 'eks.amazonaws.com/role-arn': 'arn:aws:iam::1:role/a' },
        },
      });
      const logs: kplus.k8s.Container = { name: 'logs', image: 'logs:1' };
      super(scope, id, {
        labels: { team },
        storage: RedisStorage.persistentVolumeClaim({ size: '8Gi', storageClassName: 'gp3' }),
        pod: { serviceAccountName: account.name, sidecars: [logs] },
        networkPolicy: { allowTo: [{ to: [Peer.podsIn('logging')], ports: [443] }] },
        backup: {
          schedule: Cron.hourly(),
          to: BackupStore.s3({ bucket: 'backups', prefix: team }),
          resources: { cpuRequest: kplus.Cpu.millis(250) },
        },
        ...props,
      });
    }
  }

  const app = new App();
  new TeamRedis(new Chart(app, 'orders', { namespace: 'orders' }), 'cache', {
    team: 'orders',
    maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU,
  });
  const network = new Network(app);

  test('is valid', () => expectValid(network));

  test('backs up with the identity of its service account', () => {
    const pod = podSpec(network.workload('cache-backup'));
    expect(pod.serviceAccountName).toBe('orders');
    expect(JSON.stringify(pod)).toContain('250m');
    expect(JSON.stringify(pod)).not.toContain('ACCESS_KEY');
  });

  test('lets its sidecar reach DNS and the log collector only', () => {
    const member = network.pod('cache');
    expect(network.ports(member, { name: 'collector', namespace: 'logging' })).toContain(443);
    expect(network.ports(member, DNS, 'UDP')).toEqual([53]);
    expect(network.ports(member, INTERNET)).not.toContain(443);
  });
});

describe('a worker with two releases of one name from another repository', () => {
  const app = new App();
  const chart = new Chart(app, 'worker', { namespace: 'worker' });
  const queue = Redis.fromReleaseAttributes(chart, 'queue', {
    name: 'redis',
    namespace: 'queue',
    tls: Tls.fromSecret('queue-tls'),
  });
  const cache = Redis.fromReleaseAttributes(chart, 'cache', {
    name: 'redis',
    namespace: 'cache',
    auth: Auth.fromSecret(kplus.Secret.fromSecretName(chart, 'password', 'cache')),
    proxy: {},
  });
  const worker = new kplus.Deployment(chart, 'worker', {
    metadata: { name: 'worker' },
    isolate: true,
    initContainers: [{ name: 'migrate', image: 'worker:1' }],
    containers: [{ image: 'worker:1' }, { name: 'logs', image: 'logs:1' }],
  });
  queue.connect(worker, { prefix: 'QUEUE_', waitForMaster: true });
  cache.connect(worker, { prefix: 'CACHE_', style: EnvStyle.HOST, waitForMaster: true });
  worker.scheduling.separate(queue);

  // The other repository.
  for (const namespace of ['queue', 'cache']) {
    const networkPolicy = { allowFrom: [Peer.podsIn('worker')] };
    new Redis(new Chart(app, namespace, { namespace }), 'redis', { networkPolicy, proxy: {} });
  }
  const network = new Network(app);
  const { initContainers, containers } = podSpec(network.workload('worker'));

  test('is valid', () => expectValid(network));

  test('waits for both, and then migrates', () => {
    expect(names(initContainers)).toEqual(['wait-for-redis-2', 'wait-for-redis', 'migrate']);
    expect(initContainers[0].env).toEqual(
      cache.connection.env({ style: EnvStyle.HOST, url: false }),
    );
    expect(initContainers[1].env).toEqual(expect.arrayContaining(queue.connection.env()));
  });

  test('has both passwords, but not in its sidecar', () => {
    const passwords = ({ env = [] }: Container) =>
      names(env).filter((name) => /REDIS_PASSWORD/.test(name));
    const both = ['CACHE_REDIS_PASSWORD', 'QUEUE_REDIS_PASSWORD'];
    expect(passwords(initContainers[2])).toEqual(both);
    expect(containers.map(passwords)).toEqual([both, []]);
  });

  test('reaches both, although it is isolated', () => {
    const open = (name: string, namespace: string) =>
      network.ports(network.pod('worker'), network.pod(name, namespace));
    expect(open('redis', 'queue')).toEqual([6379, 26379]);
    expect(open('redis', 'cache')).toEqual([6379]);
    expect(open('redis-proxy', 'cache')).toEqual([6379, 6380]);
    expect(open('redis-proxy', 'queue')).toEqual([]);
  });
});
