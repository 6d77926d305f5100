import { createSocket } from 'node:dgram';
import { kubectl } from './command';

/**
 * Pods in a namespace of their own, one on each node: strangers for the release, and root among the
 * processes of their node.
 */
export class Outside {
  constructor(readonly namespace: string) {}

  async install(image: string): Promise<void> {
    const labels = { app: 'outside' };
    const container = {
      name: 'shell',
      image,
      command: ['sleep', 'infinity'],
      securityContext: { runAsUser: 0 },
      volumeMounts: [{ name: 'cgroup', mountPath: '/cgroup', readOnly: true }],
    };
    const spec = {
      hostPID: true,
      terminationGracePeriodSeconds: 0,
      containers: [container],
      volumes: [{ name: 'cgroup', hostPath: { path: '/sys/fs/cgroup' } }],
    };
    await kubectl(`apply -n ${this.namespace} -f -`, {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: 'outside' },
      spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
    });
    await kubectl(`rollout status -n ${this.namespace} daemonset/outside --timeout=300s`);
  }

  /** Runs a script as root on a node, or on any node. */
  async run(script: string, node?: string): Promise<string> {
    const on = node === undefined ? '' : ` --field-selector=spec.nodeName=${node}`;
    const pods = await kubectl(`get pods -n ${this.namespace} -o name${on}`);
    return kubectl(['exec', '-n', this.namespace, pods.split('\n')[0], '--', 'bash', '-c', script]);
  }
}

/**
 * The test is not a pod, so the policy of a release keeps it out. This one lets in the address of
 * this machine, and nobody else: policies add up.
 */
export async function admitThisMachine(namespace: string): Promise<void> {
  const service = await kubectl('get service kubernetes -n default -o jsonpath={.spec.clusterIP}');
  const address = await new Promise<string>((resolve, reject) => {
    const socket = createSocket('udp4').on('error', reject);
    // Sends nothing. It only chooses the route, and with it the address that pods see.
    socket.connect(443, service, () => {
      resolve(socket.address().address);
      socket.close();
    });
  });
  await kubectl(`apply -n ${namespace} -f -`, {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'test' },
    spec: { podSelector: {}, ingress: [{ from: [{ ipBlock: { cidr: `${address}/32` } }] }] },
  });
}
