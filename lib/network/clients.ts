import { Chart } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { checkType, type k8s, refuse } from '../core';
import type { Release } from '../server';
import { hasPodCriteria, isInAllNamespaces, type PlusPods, plusPeer } from './cdk8s-plus';
import { namespaceLabel, Peer, refuseEmptySelector, selectNamespace } from './peer';
import { requireApiObject, Workload } from './workload';

/** The pods of a workload that was passed to `connect()`. */
interface ConnectedWorkload {
  readonly peer: Peer;
  readonly isInReleaseNamespace: boolean;
}

/** The peers that may connect as clients. The NetworkPolicies read them at synth time. */
export class Clients {
  /** The peers from `allowFrom`; undefined as long as the default applies. */
  private allowed?: Peer[];
  private readonly connected: ConnectedWorkload[] = [];

  /** @param allowFrom the prop `networkPolicy.allowFrom` */
  public constructor(allowFrom?: Peer[]) {
    this.allowed = allowFrom && [...allowFrom];
  }

  /**
   * Adds peers, workloads and cdk8s-plus peers. As with the prop, they replace the default.
   *
   * @throws if a value is none of these, or its namespace is unknown
   */
  public allow(release: Release, peers: (Peer | IConstruct)[]): void {
    const added = peers.flatMap((peer, index) => {
      if (Construct.isConstruct(peer)) return constructPeers(release, peer);
      checkType('Peer', `allowFrom[${index}]`, peer);
      return [peer as Peer];
    });
    this.allowed = [...(this.allowed ?? []), ...added];
  }

  /** Adds the pods of a workload passed to `connect()`, without replacing the default. */
  public allowWorkload(release: Release, workload: Workload): void {
    this.connected.push({
      peer: workloadPeer(release, workload),
      isInReleaseNamespace: workload.object.metadata.namespace === release.namespace,
    });
  }

  public peers(): Peer[] {
    if (this.allowed) return [...this.allowed, ...this.connected.map(({ peer }) => peer)];
    // The default is the release's whole namespace, where any pod can mount the Secret anyway.
    const elsewhere = this.connected.filter(({ isInReleaseNamespace }) => !isInReleaseNamespace);
    return [Peer.pods(), ...elsewhere.map(({ peer }) => peer)];
  }
}

/** Converts a cdk8s-plus peer or a workload to peers. */
function constructPeers(release: Release, construct: IConstruct): Peer[] {
  const plus = plusPeer(construct);
  if (plus?.podSelector) return plusPodPeers(release, construct, plus.podSelector);
  if (plus) return [Peer.of({ ipBlock: plus.ipBlock?._toKube() })];
  const { metadata } = requireApiObject('allowFrom', construct);
  checkHasNamespace('allowFrom', release, construct, metadata);
  return [workloadPeer(release, new Workload('allowFrom', construct))];
}

function workloadPeer(release: Release, { object, selector }: Workload): Peer {
  return Peer.of({ ...selectNamespace(object.metadata.namespace, release), podSelector: selector });
}

/** Converts cdk8s-plus pods to peers. Their namespaces are given by name, by label, or by both. */
function plusPodPeers(release: Release, construct: IConstruct, pods: PlusPods): Peer[] {
  const podSelector = pods.labelSelector._toKube();
  if (isEmpty(podSelector) && hasPodCriteria(construct))
    refuseEmptySelector('allowFrom', 'use Pods.all()');

  const names = pods.namespaces?.names;
  const namespaceSelector = pods.namespaces?.labelSelector?._toKube();
  if (names !== undefined)
    return names.map((name) => namedNamespacePeer(release, name, namespaceSelector, podSelector));
  if (namespaceSelector !== undefined) {
    if (isEmpty(namespaceSelector) && !isInAllNamespaces(construct))
      refuseEmptySelector('allowFrom', 'use Namespaces.all()');
    return [Peer.of({ namespaceSelector, podSelector })];
  }
  // Without a namespace, cdk8s-plus means the namespace of the chart that the construct is in.
  const chart = Chart.of(construct);
  checkHasNamespace('allowFrom', release, construct, chart);
  return [Peer.of({ ...selectNamespace(chart.namespace, release), podSelector })];
}

/** Selects pods in one namespace, which must also match `namespaceSelector` if there is one. */
function namedNamespacePeer(
  release: Release,
  namespace: string,
  namespaceSelector: k8s.LabelSelector | undefined,
  podSelector: k8s.LabelSelector,
): Peer {
  if (namespaceSelector === undefined || isEmpty(namespaceSelector))
    return Peer.of({ ...selectNamespace(namespace, release), podSelector });
  const matchLabels = { ...namespaceSelector.matchLabels, ...namespaceLabel(namespace) };
  return Peer.of({ namespaceSelector: { ...namespaceSelector, matchLabels }, podSelector });
}

function isEmpty(selector: k8s.LabelSelector): boolean {
  return Object.keys(selector).length === 0;
}

/** @throws if the release has a namespace and a client has none, so that it could be anywhere */
export function checkHasNamespace(
  method: string,
  release: Release,
  client: IConstruct,
  { namespace }: { readonly namespace?: string },
): void {
  if (namespace !== undefined || release.namespace === undefined) return;
  refuse({
    prop: method,
    reason:
      `the release is in the namespace ${release.namespace} and the client has no ` +
      'namespace, so the NetworkPolicy cannot select its pods',
    got: client.node.path,
    allowed: 'a client with a namespace',
    fix:
      'set the namespace of its chart: ' +
      `new Chart(app, 'app', { namespace: '${release.namespace}' })`,
  });
}
