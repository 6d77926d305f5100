import { ApiObject, Names } from 'cdk8s';
import { isDnsName, k8s } from '../core';
import type { Release } from '../server';
import { type Destination, portRules } from './network-policy';
import { inNamespace } from './peer';
import type { Workload } from './workload';

export const COMPONENT_LABEL = 'app.kubernetes.io/component';

/** The cluster's DNS server, where most distributions and OpenShift run it. */
const TO_DNS: k8s.NetworkPolicyEgressRule = {
  to: [
    { ...inNamespace('kube-system', {}), podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } } },
    inNamespace('openshift-dns', {}),
  ],
  ports: portRules([53, 5353], ['UDP', 'TCP']),
};

/**
 * Allows egress from a workload to the release and DNS. Unrestricted pods must not get this policy,
 * because it would block all their other egress.
 *
 * @param destinations the members, and any other pods of the release that the workload connects to
 */
export function allowEgress(
  workload: Workload,
  release: Release,
  destinations: Destination[],
): void {
  const { construct, object, selector } = workload;
  const others = destinations.slice(1).map(({ labels }) => labels[COMPONENT_LABEL]);
  const id = ['egress-to', release.name, release.namespace, ...others].filter(Boolean).join('.');
  if (construct.node.tryFindChild(id)) return;
  // A generated name is truncated, and so not unique with `disableResourceNameHashes`.
  const readable = `${object.kind.toLowerCase()}.${object.name}.${id}`;
  const name = isDnsName(readable) ? readable : `${Names.toDnsLabel(object)}.${id}`;
  const namespace = inNamespace(release.namespace, object.metadata);
  const rules = destinations.map(({ labels, ports }) => ({
    to: [{ ...namespace, podSelector: { matchLabels: labels } }],
    ports: portRules(ports),
  }));
  const manifest = k8s.KubeNetworkPolicy.manifest({
    metadata: { name, namespace: object.metadata.namespace },
    spec: { podSelector: selector, policyTypes: ['Egress'], egress: [...rules, TO_DNS] },
  });
  new ApiObject(construct, id, manifest);
}
