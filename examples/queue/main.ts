// A job queue with failover, which never evicts, writes each job to disk, and is backed up hourly.
// docs/how-to/cache-queue-sessions.md gives the reason for each setting.
import { ApiObject, App, Chart, JsonPatch, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import { AntiAffinity, BackupStore, MaxmemoryPolicy, Redis, RedisStorage } from 'cdk8s-redis-ha';

const app = new App();
const chart = new Chart(app, 'queue', { namespace: 'shop' });
const queue = new Redis(chart, 'queue', {
  maxmemoryPolicy: MaxmemoryPolicy.NOEVICTION,
  storage: RedisStorage.persistentVolumeClaim({ size: '8Gi' }),
  redisConfig: { appendfsync: 'always' },
  resources: { redis: { memoryLimit: '1Gi' } },
  backup: {
    schedule: '0 * * * *',
    retention: 24,
    acceptFewerKeys: true, // a drained queue is no loss
    to: BackupStore.volume('queue-backups'), // a bucket also survives the loss of the cluster
  },
  placement: { antiAffinity: AntiAffinity.REQUIRED }, // needs three nodes
  networkPolicy: { allowFrom: [] }, // only the connected workload
});

new kplus.PersistentVolumeClaim(chart, 'backups', {
  metadata: { name: 'queue-backups' },
  accessModes: [kplus.PersistentVolumeAccessMode.READ_WRITE_ONCE],
  storage: Size.gibibytes(16),
});

const worker = new kplus.Deployment(chart, 'worker', { metadata: { name: 'worker' } });
worker.addContainer({
  image: 'registry.example.org/worker:1.0',
  portNumber: 8080,
  // Neither probe should query Redis, or a failover would restart the application.
  readiness: kplus.Probe.fromHttpGet('/ready'),
  liveness: kplus.Probe.fromHttpGet('/live'),
  securityContext: { user: 10001 },
});
queue.connect(worker); // REDIS_SENTINELS, REDIS_SENTINEL_MASTER, REDIS_PASSWORD ...

// Pod Security `restricted` requires two settings for which cdk8s-plus-27 has no props.
const pod = '/spec/template/spec';
ApiObject.of(worker).addJsonPatch(
  JsonPatch.add(`${pod}/securityContext/seccompProfile`, { type: 'RuntimeDefault' }),
  JsonPatch.add(`${pod}/containers/0/securityContext/capabilities`, { drop: ['ALL'] }),
);
app.synth();
