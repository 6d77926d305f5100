// Decides whether NetworkPolicies let one pod connect to another, as the network plugin would.

import { BlockList, isIPv6 } from 'node:net';
import type { NetworkPolicyPeer, NetworkPolicyPort } from 'kubernetes-types/networking/v1';
import type { NetworkPolicy, Pod } from './objects';
import { allContainers } from './pod-spec';
import { selects } from './selector';

/** One end of a connection. */
export interface Endpoint {
  readonly pod: Pod;
  readonly namespaceLabels: Record<string, string>;
  /** All policies of the pod's namespace. */
  readonly policies: readonly NetworkPolicy[];
}

type Direction = 'Ingress' | 'Egress';

/** A connection is allowed if no policy isolates the pod, or if any that does has a rule for it. */
function findBlockers(
  { pod, policies }: Endpoint,
  direction: Direction,
  allows: (peers: readonly NetworkPolicyPeer[], ports: readonly NetworkPolicyPort[]) => boolean,
): NetworkPolicy[] {
  const isolating = policies.filter(
    ({ spec }) =>
      spec.policyTypes?.includes(direction) && selects(spec.podSelector, pod.metadata.labels ?? {}),
  );
  const hasRule = ({ spec: { ingress = [], egress = [] } }: NetworkPolicy) =>
    direction === 'Ingress'
      ? ingress.some(({ from = [], ports = [] }) => allows(from, ports))
      : egress.some(({ to = [], ports = [] }) => allows(to, ports));
  return isolating.some(hasRule) ? [] : isolating;
}

/** The policies on either side that keep a client from a TCP port. Both empty if it may connect. */
export function findBlockingPolicies(client: Endpoint, server: Endpoint, port: number) {
  const namedPort = allContainers(server.pod.spec)
    .flatMap(({ ports = [] }) => ports)
    .find(({ containerPort }) => containerPort === port)?.name;
  const check = (own: Endpoint, other: Endpoint, direction: Direction) =>
    findBlockers(
      own,
      direction,
      (peers, ports) =>
        includesPort(ports, 'TCP', port, namedPort) &&
        (peers.length === 0 || peers.some((peer) => includesPeer(peer, own, other))),
    );
  return { ingress: check(server, client, 'Ingress'), egress: check(client, server, 'Egress') };
}

const DNS_PORT = 53;

/** The policies that let a pod send no DNS query anywhere. */
export const findDnsBlockers = (client: Endpoint): NetworkPolicy[] =>
  findBlockers(client, 'Egress', (_, ports) => includesPort(ports, 'UDP', DNS_PORT, 'dns'));

/** Whether the ports of a rule include one with this number or name. No ports mean all. */
export function includesPort(
  ports: readonly NetworkPolicyPort[],
  wantedProtocol: string,
  number: number,
  name?: string,
): boolean {
  const matches = ({ protocol = 'TCP', port, endPort }: NetworkPolicyPort) => {
    if (protocol !== wantedProtocol) return false;
    if (typeof port === 'number') return number >= port && number <= (endPort ?? port);
    return port === undefined || port === name;
  };
  return ports.length === 0 || ports.some(matches);
}

function includesPeer(
  { ipBlock, namespaceSelector, podSelector = {} }: NetworkPolicyPeer,
  own: Endpoint,
  { pod, namespaceLabels }: Endpoint,
): boolean {
  if (ipBlock) {
    const isInBlock = ({ ip = '' }) =>
      isInRange(ip, ipBlock.cidr) && !ipBlock.except?.some((range) => isInRange(ip, range));
    return (pod.status.podIPs ?? []).some(isInBlock);
  }
  const hasNamespace = namespaceSelector
    ? selects(namespaceSelector, namespaceLabels)
    : pod.metadata.namespace === own.pod.metadata.namespace;
  return hasNamespace && selects(podSelector, pod.metadata.labels ?? {});
}

function isInRange(address: string, cidr: string): boolean {
  const family = (text: string) => (isIPv6(text) ? 'ipv6' : 'ipv4');
  const [network, prefix] = cidr.split('/');
  const range = new BlockList();
  range.addSubnet(network, Number(prefix), family(network));
  return range.check(address, family(address));
}
