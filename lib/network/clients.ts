import { Chart } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { checkType, type k8s, refuse } from '../core';
import type { Release } from '../server';
import { hasPodCriteria, isInAllNamespaces, type PlusPeer, plusPeer } from './cdk8s-plus';
import { inNamespace, Peer, refuseEmpty } from './peer';
import { requireApiObject, Workload } from './workload';

/** The peers that may connect as clients. The NetworkPolicies read them at synth time. */
export class Clients {
  private named?: Peer[];
  private readonly connected: { readonly peer: Peer; readonly isLocal: boolean }[] = [];

  /** @param named the prop `networkPolicy.allowFrom` */
  public constructor(named?: Peer[]) {
    this.named = named && [...named];
  }

  /**
   * Adds peers, workloads and cdk8s-plus peers. As with the prop, naming any replaces the default.
   *
   * @throws if a value is none of these, or its namespace is unknown
   */
  public allow(release: Release, peers: (Peer | IConstruct)[]): void {
    const all = peers.flatMap((peer, index) => {
      if (Construct.isConstruct(peer)) return toPeers(release, peer);
      checkType('Peer', `allowFrom[${index}]`, peer);
      return [peer as Peer];
    });
    this.named = [...(this.named ?? []), ...all];
  }

  /** Adds the pods of a workload passed to `connect()`, without replacing the default. */
  public allowWorkload(release: Release, workload: Workload): void {
    const isLocal = workload.object.metadata.namespace === release.namespace;
    this.connected.push({ peer: workloadPeer(release, workload), isLocal });
  }

  /** The default is the release's namespace, because any pod there can mount the Secret anyway. */
  public peers(): Peer[] {
    const uncovered = this.connected.filter(({ isLocal }) => this.named || !isLocal);
    return [...(this.named ?? [Peer.pods()]), ...uncovered.map(({ peer }) => peer)];
  }
}

function toPeers(release: Release, construct: IConstruct): Peer[] {
  const config = plusPeer(construct);
  if (config !== undefined) return fromPlus(release, construct, config);
  checkHasNamespace(
    'allowFrom',
    release,
    construct,
    requireApiObject('allowFrom', construct).metadata,
  );
  return [workloadPeer(release, new Workload('allowFrom', construct))];
}

function workloadPeer(release: Release, { object, selector }: Workload): Peer {
  return Peer.of({ ...inNamespace(object.metadata.namespace, release), podSelector: selector });
}

function fromPlus(release: Release, construct: IConstruct, config: PlusPeer): Peer[] {
  if (config.podSelector === undefined) return [Peer.of({ ipBlock: config.ipBlock?._toKube() })];
  const podSelector = config.podSelector.labelSelector._toKube();
  if (Object.keys(podSelector).length === 0 && hasPodCriteria(construct))
    refuseEmpty('allowFrom', 'use Pods.all()');
  const { names, labelSelector } = config.podSelector.namespaces ?? {};
  const labeled: k8s.LabelSelector | undefined = labelSelector?._toKube();
  if (names === undefined && labeled !== undefined) {
    if (Object.keys(labeled).length === 0 && !isInAllNamespaces(construct))
      refuseEmpty('allowFrom', 'use Namespaces.all()');
    return [Peer.of({ namespaceSelector: labeled, podSelector })];
  }
  // Without a namespace, cdk8s-plus means the namespace of the chart that the construct is in.
  if (names === undefined) checkHasNamespace('allowFrom', release, construct, Chart.of(construct));
  return (names ?? [Chart.of(construct).namespace]).map((name) => {
    if (Object.keys(labeled ?? {}).length === 0)
      return Peer.of({ ...inNamespace(name, release), podSelector });
    const matchLabels = {
      ...labeled?.matchLabels,
      ...inNamespace(name, {}).namespaceSelector?.matchLabels,
    };
    return Peer.of({ namespaceSelector: { ...labeled, matchLabels }, podSelector });
  });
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
