// A cache with failover, which evicts old keys and keeps nothing on disk.
// docs/how-to/cache-queue-sessions.md gives the reason for each setting.
import { ApiObject, App, Chart, JsonPatch } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import { AntiAffinity, EnvStyle, MaxmemoryPolicy, Redis, RedisStorage } from 'cdk8s-redis-ha';

const app = new App();
const chart = new Chart(app, 'cache', { namespace: 'shop' });
const cache = new Redis(chart, 'cache', {
  maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU,
  storage: RedisStorage.emptyDir(),
  redisConfig: { appendonly: 'no' },
  resources: { redis: { memoryLimit: '1Gi' } },
  proxy: {},
  placement: { antiAffinity: AntiAffinity.REQUIRED }, // needs three nodes
  networkPolicy: { allowFrom: [] }, // only the connected workload
});

const catalog = new kplus.Deployment(chart, 'catalog', { metadata: { name: 'catalog' } });
catalog.addContainer({
  image: 'registry.example.org/catalog:1.0',
  portNumber: 8080,
  // Neither probe should query Redis, or a failover would restart the application.
  readiness: kplus.Probe.fromHttpGet('/ready'),
  liveness: kplus.Probe.fromHttpGet('/live'),
  securityContext: { user: 10001 },
});
cache.connect(catalog, { style: EnvStyle.HOST, url: true }); // REDIS_URL, REDIS_HOST ...

// Pod Security `restricted` requires two settings for which cdk8s-plus-27 has no props.
const pod = '/spec/template/spec';
ApiObject.of(catalog).addJsonPatch(
  JsonPatch.add(`${pod}/securityContext/seccompProfile`, { type: 'RuntimeDefault' }),
  JsonPatch.add(`${pod}/containers/0/securityContext/capabilities`, { drop: ['ALL'] }),
);
app.synth();
