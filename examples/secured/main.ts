// ACL users and TLS from cert-manager: one application writes its own keys, another only reads them.
import { ApiObject, App, Chart, JsonPatch } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import { AclAccess, Auth, ClientAuthentication, Redis, Tls } from 'cdk8s-redis-ha';

const app = new App();
const chart = new Chart(app, 'shop', { namespace: 'shop' });
const redis = new Redis(chart, 'redis', {
  auth: Auth.acl({
    users: [
      { name: 'orders', keys: ['order:*', 'cart:*'], channels: ['order:*'] },
      { name: 'reports', access: AclAccess.readOnly(), keys: ['order:*'] },
    ],
  }),
  tls: Tls.certManager({
    issuerRef: { name: 'redis-ca' },
    clientAuthentication: ClientAuthentication.OPTIONAL,
  }),
});

for (const name of ['orders', 'reports']) {
  const workload = new kplus.Deployment(chart, name, { metadata: { name } });
  workload.addContainer({
    image: `registry.example.org/${name}:1.0`,
    portNumber: 8080,
    readiness: kplus.Probe.fromHttpGet('/ready'),
    liveness: kplus.Probe.fromHttpGet('/live'),
    securityContext: { user: 10001 },
  });
  redis.connect(workload, { user: name });

  // Pod Security `restricted` requires two settings for which cdk8s-plus-27 has no props.
  const pod = '/spec/template/spec';
  ApiObject.of(workload).addJsonPatch(
    JsonPatch.add(`${pod}/securityContext/seccompProfile`, { type: 'RuntimeDefault' }),
    JsonPatch.add(`${pod}/containers/0/securityContext/capabilities`, { drop: ['ALL'] }),
  );
}
app.synth();
