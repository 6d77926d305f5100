// A shop with a cache, a queue and sessions, in two environments. Each application has its own user.
// docs/how-to/cache-queue-sessions.md gives the reason for each setting.
import { ApiObject, App, Chart, JsonPatch, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import {
  AclAccess,
  AntiAffinity,
  Auth,
  BackupStore,
  Engine,
  EnvStyle,
  MaxmemoryPolicy,
  Redis,
  RedisStorage,
} from 'cdk8s-redis-ha';

interface Environment {
  readonly namespace: string;
  readonly memoryLimit: string;
  readonly backupStore: (chart: Chart) => BackupStore;
}

const MONITORING_LABELS = { release: 'prometheus' }; // those that your Prometheus selects

function addShop(app: App, id: string, { namespace, memoryLimit, backupStore }: Environment): void {
  const chart = new Chart(app, id, { namespace });
  const common = {
    engine: Engine.redis('8.2.13'),
    resources: { redis: { memoryLimit } },
    placement: { antiAffinity: AntiAffinity.REQUIRED }, // needs three nodes
    networkPolicy: { allowFrom: [] }, // only the connected workloads
    metrics: {
      serviceMonitor: { labels: MONITORING_LABELS },
      alerts: { labels: MONITORING_LABELS },
    },
  };

  const cache = new Redis(chart, 'cache', {
    ...common,
    auth: Auth.acl({ users: [{ name: 'web', keys: ['*'] }] }),
    maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU,
    storage: RedisStorage.emptyDir(),
    redisConfig: { appendonly: 'no' },
    proxy: {},
  });

  const sessions = new Redis(chart, 'sessions', {
    ...common,
    auth: Auth.acl({ users: [{ name: 'web', keys: ['session:*'] }] }),
    maxmemoryPolicy: MaxmemoryPolicy.VOLATILE_LRU,
    storage: RedisStorage.persistentVolumeClaim({ size: '8Gi' }),
    proxy: {},
  });

  // BullMQ reads with scripts, which `readOnly()` refuses. These can call only what the user may.
  const readsQueues = AclAccess.commands(['+@read', '-@dangerous', '+eval', '+evalsha']);
  const queue = new Redis(chart, 'queue', {
    ...common,
    auth: Auth.acl({
      users: [
        { name: 'web', keys: ['bull:*'] },
        { name: 'worker', keys: ['bull:*'] },
        { name: 'dashboard', keys: ['bull:*'], access: readsQueues },
      ],
    }),
    maxmemoryPolicy: MaxmemoryPolicy.NOEVICTION,
    storage: RedisStorage.persistentVolumeClaim({ size: '8Gi' }),
    redisConfig: { appendfsync: 'always' },
    backup: { schedule: '0 * * * *', retention: 24, acceptFewerKeys: true, to: backupStore(chart) },
    metrics: {
      ...common.metrics,
      alerts: {
        labels: MONITORING_LABELS,
        overrides: {
          RedisBackupFails: { severity: 'critical' },
          RedisMemoryNearLimit: { threshold: 70 },
        },
      },
    },
  });

  const web = addApplication(chart, 'web');
  cache.connect(web, { prefix: 'CACHE_', style: EnvStyle.HOST, url: true }); // CACHE_REDIS_URL ...
  sessions.connect(web, { prefix: 'SESSIONS_', style: EnvStyle.HOST, url: true });
  queue.connect(web, { prefix: 'QUEUE_', user: 'web' }); // QUEUE_REDIS_SENTINELS ...
  queue.connect(addApplication(chart, 'worker'), { user: 'worker' });
  queue.connect(addApplication(chart, 'dashboard'), { user: 'dashboard' });
}

function addApplication(chart: Chart, name: string): kplus.Deployment {
  const deployment = new kplus.Deployment(chart, name, { metadata: { name } });
  deployment.addContainer({
    image: `registry.example.org/${name}:1.0`,
    portNumber: 8080,
    // Neither probe should query Redis, or a failover would restart the application.
    readiness: kplus.Probe.fromHttpGet('/ready'),
    liveness: kplus.Probe.fromHttpGet('/live'),
    securityContext: { user: 10001 },
  });
  // Pod Security `restricted` requires two settings for which cdk8s-plus-27 has no props.
  const pod = '/spec/template/spec';
  ApiObject.of(deployment).addJsonPatch(
    JsonPatch.add(`${pod}/securityContext/seccompProfile`, { type: 'RuntimeDefault' }),
    JsonPatch.add(`${pod}/containers/0/securityContext/capabilities`, { drop: ['ALL'] }),
  );
  return deployment;
}

function addBackupVolume(chart: Chart): BackupStore {
  const claim = new kplus.PersistentVolumeClaim(chart, 'backups', {
    metadata: { name: 'queue-backups' },
    accessModes: [kplus.PersistentVolumeAccessMode.READ_WRITE_ONCE],
    storage: Size.gibibytes(8),
  });
  return BackupStore.volume(claim.name);
}

const app = new App();
addShop(app, 'staging', {
  namespace: 'shop-staging',
  memoryLimit: '256Mi',
  backupStore: addBackupVolume,
});
addShop(app, 'production', {
  namespace: 'shop',
  memoryLimit: '1Gi',
  backupStore: () =>
    BackupStore.s3({ bucket: 'backups', region: 'eu-west-1', secret: 'backup-store' }),
});
app.synth();
