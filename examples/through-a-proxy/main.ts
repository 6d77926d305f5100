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
  envVariables: { REDIS_REPLICAS_HOST: { value: redis.connection.replicasAddress } },
  readiness: kplus.Probe.fromHttpGet('/ready'),
  liveness: kplus.Probe.fromHttpGet('/live'),
  securityContext: { user: 10001 },
});
redis.connect(shop, { style: EnvStyle.HOST }); // REDIS_URL, REDIS_HOST, REDIS_PASSWORD ...

// Pod Security `restricted` requires two settings for which cdk8s-plus-27 has no props.
const pod = '/spec/template/spec';
ApiObject.of(shop).addJsonPatch(
  JsonPatch.add(`${pod}/securityContext/seccompProfile`, { type: 'RuntimeDefault' }),
  JsonPatch.add(`${pod}/containers/0/securityContext/capabilities`, { drop: ['ALL'] }),
);
app.synth();
