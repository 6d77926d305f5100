// A job queue on one server with a PVC, and its worker. For failover, replace `members: 1` with
// `members: 3, proxy: {}`. The data, the host name and the worker's pods stay as they are.
import { ApiObject, App, Chart, JsonPatch } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import { Redis, RedisStorage } from 'cdk8s-redis-ha';

const app = new App();
const chart = new Chart(app, 'shop', { namespace: 'shop' });
const queue = new Redis(chart, 'queue', {
  members: 1,
  maxmemory: '100Mi',
  resources: { redis: { memoryLimit: '256Mi' } },
  storage: RedisStorage.persistentVolumeClaim({ size: '2Gi' }),
});

const worker = new kplus.Deployment(chart, 'worker', { metadata: { name: 'worker' } });
worker.addContainer({
  image: 'registry.example.org/worker:1.0',
  // Neither probe should query Redis, or a failover would restart the worker.
  portNumber: 8080,
  readiness: kplus.Probe.fromHttpGet('/ready'),
  liveness: kplus.Probe.fromHttpGet('/live'),
  securityContext: { user: 10001 },
});
queue.connect(worker, { url: true }); // REDIS_HOST, REDIS_PORT, REDIS_PASSWORD and REDIS_URL

// Pod Security `restricted` requires two settings for which cdk8s-plus-27 has no props.
const pod = '/spec/template/spec';
ApiObject.of(worker).addJsonPatch(
  JsonPatch.add(`${pod}/securityContext/seccompProfile`, { type: 'RuntimeDefault' }),
  JsonPatch.add(`${pod}/containers/0/securityContext/capabilities`, { drop: ['ALL'] }),
);
app.synth();
