// An application whose client does not support Sentinel. It writes to one address and reads from
// another, and a proxy follows the master.
import { ApiObject, App, Chart, JsonPatch } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import { EnvStyle, Redis } from 'cdk8s-redis-ha';

const app = new App();
const chart = new Chart(app, 'shop', { namespace: 'shop' });
const redis = new Redis(chart, 'redis', {
  proxy: {},
  networkPolicy: { allowFrom: [] }, // only the application below
  verification: {}, // a Job that checks all addresses once
});

const shop = new kplus.Deployment(chart, 'shop', { metadata: { name: 'shop' } });
shop.addContainer({
  image: 'registry.example.org/shop:1.0',
  portNumber: 8080,
  readiness: kplus.Probe.fromHttpGet('/ready'),
  liveness: kplus.Probe.fromHttpGet('/live'),
  securityContext: { user: 10001, capabilities: { drop: [kplus.Capability.ALL] } },
});
redis.connect(shop, { style: EnvStyle.PROXY }); // REDIS_URL, REDIS_HOST, REDIS_PASSWORD ...

// Pod Security `restricted` requires a seccomp profile, for which cdk8s-plus-27 has no prop.
ApiObject.of(shop).addJsonPatch(
  JsonPatch.add('/spec/template/spec/securityContext/seccompProfile', { type: 'RuntimeDefault' }),
);
app.synth();
