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
  /** The peers from `allowFrom`. While undefined, the release's whole namespace is allowed. */
  private allowed?: Peer[];
  private readonly connected: ConnectedWorkload[] = [];

  /** @param allowFrom the prop `networkPolicy.allowFrom` */
  public constructor(allowFrom?: Peer[]) {
    this.allowed = allowFrom && [...allowFrom];
  }

  /**
   * Allows peers, workloads and cdk8s-plus peers. After the first call, the release's namespace is
   * no longer allowed by default.
   *
   * @throws if a value is none of these, or its namespace is unknown
   */
  public allow(release: Release, peers: (Peer | IConstruct)[]): void {
    const added = peers.flatMap((peer, index) => toPeers(release, `allowFrom[${index}]`, peer));
    this.allowed = [...(this.allowed ?? []), ...added];
  }

  /** Allows a workload passed to `connect()`. Unlike `allow()`, this keeps the default in place. */
  public allowWorkload(release: Release, workload: Workload): void {
    this.connected.push({
      peer: workloadPeer(release, workload),
      isInReleaseNamespace: workload.object.metadata.namespace === release.namespace,
    });
  }

  /** All peers that may connect. */
  public peers(): Peer[] {
    if (this.allowed !== undefined)
      return [...this.allowed, ...this.connected.map(({ peer }) => peer)];
    // The default is the release's whole namespace, where any pod can mount the Secret anyway.
    const elsewhere = this.connected.filter(({ isInReleaseNamespace }) => !isInReleaseNamespace);
    return [Peer.pods(), ...elsewhere.map(({ peer }) => peer)];
  }
}

/** Converts one argument of `allowFrom()` to peers. */
function toPeers(release: Release, path: string, given: Peer | IConstruct): Peer[] {
  if (Construct.isConstruct(given)) return peersOfConstruct(release, given);
  checkType('Peer', path, given);
  return [given as Peer];
}

/** Converts a cdk8s-plus peer or a workload to peers. */
function peersOfConstruct(release: Release, construct: IConstruct): Peer[] {
  const plusConfig = plusPeer(construct);
  if (plusConfig !== undefined) {
    const { podSelector, ipBlock } = plusConfig;
    if (podSelector) return plusPodPeers(release, construct, podSelector);
    return [Peer.of({ ipBlock: ipBlock?._toKube() })];
  }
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
  // `Pods.select(scope, id, { labels: {} })` would select every pod, which is probably a mistake.
  if (isEmpty(podSelector) && hasPodCriteria(construct))
    refuseEmptySelector('allowFrom', 'use Pods.all()');

  const namespaceNames = pods.namespaces?.names;
  const namespaceSelector = pods.namespaces?.labelSelector?._toKube();
  if (namespaceNames !== undefined)
    return namespaceNames.map((name) =>
      namedNamespacePeer(release, name, namespaceSelector, podSelector),
    );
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

/**
 * Checks that the NetworkPolicy can tell in which namespace a client's pods are.
 *
 * @param method the public method that was called, for the message
 * @param location the client's metadata, or its chart
 * @throws if the release has a namespace and the client has none
 */
export function checkHasNamespace(
  method: string,
  release: Release,
  client: IConstruct,
  location: { readonly namespace?: string },
): void {
  if (location.namespace !== undefined || release.namespace === undefined) return;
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
