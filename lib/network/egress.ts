import { ApiObject, Names } from 'cdk8s';
import { isDnsName, k8s, type StringMap } from '../core';
import type { Release } from '../server';
import { isPlusIsolated } from './cdk8s-plus';
import { portRules } from './network-policy';
import { inNamespace } from './peer';
import type { Workload } from './workload';

/** The cluster's DNS server, where most distributions and OpenShift run it. */
const TO_DNS: k8s.NetworkPolicyEgressRule = {
  to: [
    { ...inNamespace('kube-system', {}), podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } } },
    inNamespace('openshift-dns', {}),
  ],
  ports: portRules([53, 5353], ['UDP', 'TCP']),
};

/**
 * Allows egress from a workload to the release and DNS, if its egress is restricted. Unrestricted
 * pods must not get this policy, because it would block all their other egress.
 *
 * @param restricted whether its egress is restricted; undefined to detect that from the app
 */
export function allowEgress(
  workload: Workload,
  release: Release,
  throughProxy: boolean,
  restricted?: boolean,
): void {
  const { construct, object, selector } = workload;
  const to = (matchLabels: StringMap, ports: number[]) => ({
    to: [{ ...inNamespace(release.namespace, object.metadata), podSelector: { matchLabels } }],
    ports: portRules(ports),
  });
  const proxyPorts = [release.redisPort, release.proxyReplicasPort];
  const id = ['egress-to', release.name, release.namespace, throughProxy && 'proxy']
    .filter(Boolean)
    .join('.');
  const addPolicy = () => {
    if (construct.node.tryFindChild(id)) return;
    // A generated name is truncated, and so not unique with `disableResourceNameHashes`.
    const readable = `${object.kind.toLowerCase()}.${object.name}.${id}`;
    const name = isDnsName(readable) ? readable : `${Names.toDnsLabel(object)}.${id}`;
    const manifest = k8s.KubeNetworkPolicy.manifest({
      metadata: { name, namespace: object.metadata.namespace },
      spec: {
        podSelector: selector,
        policyTypes: ['Egress'],
        egress: [
          to(release.selectorLabels, release.ports),
          ...(throughProxy ? [to(release.proxyLabels, proxyPorts)] : []),
          TO_DNS,
        ],
      },
    });
    new ApiObject(construct, id, manifest);
  };
  if (restricted ?? isPlusIsolated(construct)) addPolicy();
  else if (restricted === undefined) {
    // An object's existence cannot be lazy. Validation is the only phase in which the app is
    // complete but cdk8s has not yet collected its objects.
    const validate = () => {
      if (hasEgressPolicy(workload)) addPolicy();
      return [];
    };
    construct.node.addValidation({ validate });
  }
}

/** Whether a NetworkPolicy of the app restricts the egress of the workload's pods. */
function hasEgressPolicy(workload: Workload): boolean {
  const { node, metadata } = workload.object;
  const labels = workload.podLabels();
  return (node.root.node.findAll().filter(ApiObject.isApiObject) as ApiObject[])
    .filter(({ kind, apiGroup }) => kind === 'NetworkPolicy' && apiGroup === 'networking.k8s.io')
    .filter((policy) => policy.metadata.namespace === metadata.namespace)
    .map((policy): Partial<k8s.NetworkPolicySpec> => policy.toJson().spec ?? {})
    .some(
      ({ podSelector = {}, policyTypes = [], egress = [] }) =>
        (policyTypes.length > 0 ? policyTypes.includes('Egress') : egress.length > 0) &&
        selects(podSelector, labels),
    );
}

/** Whether a label selector matches these labels. */
export function selects(selector: k8s.LabelSelector, labels: StringMap): boolean {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values = [] }) => {
      const matches = operator.endsWith('In') ? values.includes(labels[key]) : key in labels;
      return matches === ['In', 'Exists'].includes(operator);
    })
  );
}
