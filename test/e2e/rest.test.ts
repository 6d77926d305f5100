import { Engine } from '../../lib';
import { IMAGES } from '../../lib/core/images';
import { installedSuite } from '../support/e2e/suite';

// Without a policy, kube-proxy rejects connections to a Service that has no pod. That left another
// pod's Sentinel in a busy loop after most deletions (redis/redis#9956).

/** The suite's own policy would otherwise admit only this machine. Nothing limits egress. */
const ADMIT_ALL = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'admit-all' },
  spec: { podSelector: {}, ingress: [{}] },
};

const engine = Engine.redis(IMAGES.redis.tag);
const { release, scenario } = installedSuite(
  engine,
  { networkPolicy: { enabled: false } },
  ADMIT_ALL,
);

scenario('no Sentinel spins after a pod was recreated', async () => {
  for (const pod of release.members) {
    await release.deletePods([pod]);
    await release.atRest();
  }
});
