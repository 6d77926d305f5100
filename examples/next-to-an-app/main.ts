// An application in the same chart as its database. `connect` gives it the addresses and the
// password, and lets it through the NetworkPolicy.
import { ApiObject, App, Chart, JsonPatch } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import { Redis } from 'cdk8s-redis-ha';

const app = new App();
const chart = new Chart(app, 'shop', { namespace: 'shop' });
const redis = new Redis(chart, 'redis', { networkPolicy: { allowFrom: [] } }); // only the shop

const shop = new kplus.Deployment(chart, 'shop', { metadata: { name: 'shop' } });
shop.addContainer({
  image: 'registry.example.org/shop:1.0',
  portNumber: 8080,
  // Neither probe should query Redis, or a failover would restart the application.
  readiness: kplus.Probe.fromHttpGet('/ready'),
  liveness: kplus.Probe.fromHttpGet('/live'),
  securityContext: { user: 10001 },
});
redis.connect(shop);

// Pod Security `restricted` requires two settings for which cdk8s-plus-27 has no props.
const pod = '/spec/template/spec';
ApiObject.of(shop).addJsonPatch(
  JsonPatch.add(`${pod}/securityContext/seccompProfile`, { type: 'RuntimeDefault' }),
  JsonPatch.add(`${pod}/containers/0/securityContext/capabilities`, { drop: ['ALL'] }),
);
app.synth();
