import { ApiObject, Names } from 'cdk8s';
import { COMPONENT_LABEL, isDnsName, k8s } from '../core';
import type { Release } from '../server';
import { type Destination, dnsPortRules, portRules } from './network-policy';
import { namespaceLabel, selectNamespace } from './peer';
import type { Workload } from './workload';

/** Allows queries to the cluster's DNS pods: in `kube-system`, or `openshift-dns` on OpenShift. */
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
 * @param destinations the release's pods that the workload connects to, with the members first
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
  const namespaceField = selectNamespace(release.namespace, object.metadata);
  const rules = destinations.map(({ labels, ports }) => ({
    to: [{ ...namespaceField, podSelector: { matchLabels: labels } }],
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
  // The first destination is always the members, so the ID names only the others, such as `proxy`.
  const otherPods = destinations.slice(1);
  const otherComponents = otherPods.map(({ labels }) => labels[COMPONENT_LABEL]);
  const words = ['egress-to', release.name, release.namespace, ...otherComponents];
  return words.filter((word) => word !== undefined).join('.');
}

/**
 * The policy's name, such as `deployment.web.egress-to.redis`. If that is not a valid name, for
 * example because it is too long, cdk8s generates the part before `.egress-to`. Generated names are
 * only the fallback: cdk8s truncates them, so two workloads could get the same one in a chart with
 * `disableResourceNameHashes`.
 */
function policyName(workload: ApiObject, id: string): string {
  const readable = `${workload.kind.toLowerCase()}.${workload.name}.${id}`;
  return isDnsName(readable) ? readable : `${Names.toDnsLabel(workload)}.${id}`;
}
