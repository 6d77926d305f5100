import { ApiObject, Names } from 'cdk8s';
import { isDnsName, k8s } from '../core';
import type { Release } from '../server';
import { type Destination, dnsPortRules, portRules } from './network-policy';
import { namespaceLabel, selectNamespace } from './peer';
import type { Workload } from './workload';

export const COMPONENT_LABEL = 'app.kubernetes.io/component';

/** The cluster's DNS server, where most distributions and OpenShift run it. */
const TO_DNS: k8s.NetworkPolicyEgressRule = {
  to: [
    {
      namespaceSelector: { matchLabels: namespaceLabel('kube-system') },
      podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } },
    },
    { namespaceSelector: { matchLabels: namespaceLabel('openshift-dns') } },
  ],
  ports: dnsPortRules(),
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
  const id = policyId(release, destinations);
  const hasPolicy = construct.node.tryFindChild(id) !== undefined;
  if (hasPolicy) return;
  const namespace = selectNamespace(release.namespace, object.metadata);
  const rules = destinations.map(({ labels, ports }) => ({
    to: [{ ...namespace, podSelector: { matchLabels: labels } }],
    ports: portRules(ports),
  }));
  const manifest = k8s.KubeNetworkPolicy.manifest({
    metadata: { name: policyName(object, id), namespace: object.metadata.namespace },
    spec: { podSelector: selector, policyTypes: ['Egress'], egress: [...rules, TO_DNS] },
  });
  new ApiObject(construct, id, manifest);
}

/** The policy's construct ID, such as `egress-to.redis.shop` or `egress-to.redis.shop.proxy`. */
function policyId(release: Release, destinations: Destination[]): string {
  const [_members, ...otherPods] = destinations;
  const otherComponents = otherPods.map(({ labels }) => labels[COMPONENT_LABEL]);
  const words = ['egress-to', release.name, release.namespace, ...otherComponents];
  return words.filter(Boolean).join('.');
}

/**
 * The policy's name, such as `deployment.web.egress-to.redis`. A name that cdk8s generates is only
 * the fallback: it is truncated, so it may not be unique with `disableResourceNameHashes`.
 */
function policyName(workload: ApiObject, id: string): string {
  const readable = `${workload.kind.toLowerCase()}.${workload.name}.${id}`;
  return isDnsName(readable) ? readable : `${Names.toDnsLabel(workload)}.${id}`;
}
