import type { IConstruct } from 'constructs';
import { refuse } from '../core';
import type { Release } from '../server';
import { isPlusIsolated, type PlusPeer, type PlusPods, toPlusPods } from './cdk8s-plus';
import { type Clients, checkHasNamespace } from './clients';
import { allowEgress, COMPONENT_LABEL } from './egress';
import type { Destination } from './network-policy';
import type { Peer } from './peer';
import { type Additions, notAWorkload, requireApiObject, Workload } from './workload';

/** Gives applications access to a release, whether it is defined in this app or another. */
export abstract class Access<R extends Release> {
  /**
   * @param destinations the pods that clients may connect to
   * @param clients the clients in its NetworkPolicy; undefined if this app renders none
   */
  protected constructor(
    protected readonly release: R,
    protected readonly destinations: Destination[],
    private readonly clients?: Clients,
  ) {}

  public allowFrom(peers: (Peer | IConstruct)[]): void {
    if (this.clients === undefined)
      refuse({
        prop: 'allowFrom',
        reason: 'the NetworkPolicy is disabled, so the peers would have no effect',
        got: 'networkPolicy.enabled: false',
        allowed: 'allowFrom() with the policy enabled',
        fix: 'enable the policy, or remove the call',
      });
    this.clients.allow(this.release, peers);
  }

  /**
   * Adds environment variables, an init container and network access to a workload.
   *
   * @param destinations the pods that the workload connects to
   * @param egress whether its egress is restricted; undefined to ask the cdk8s-plus workload
   */
  protected connectWorkload(
    construct: IConstruct,
    additions: Additions,
    destinations: Destination[],
    egress = isPlusIsolated(construct),
  ): void {
    this.checkClient(construct);
    const workload = new Workload('connect', construct);
    workload.add(additions);
    if (egress) allowEgress(workload, this.release, destinations);
    this.clients?.allowWorkload(this.release, workload);
  }

  /** The members, for cdk8s-plus scheduling rules. */
  public memberPods(): PlusPods {
    const { selectorLabels, namespace } = this.release;
    return toPlusPods({ matchLabels: { ...selectorLabels } }, namespace);
  }

  /** All pods that serve clients, for cdk8s-plus NetworkPolicies. */
  public peer(): PlusPeer {
    const { selectorLabels, namespace } = this.release;
    const { [COMPONENT_LABEL]: _, ...matchLabels } = selectorLabels;
    const values = this.destinations.map(({ labels }) => labels[COMPONENT_LABEL]);
    const matchExpressions = [{ key: COMPONENT_LABEL, operator: 'In', values }];
    return { podSelector: toPlusPods({ matchLabels, matchExpressions }, namespace) };
  }

  /** cdk8s-plus opens the ports of a peer's `containers`, and every port if it has none. */
  public exposePorts(peer: IConstruct): void {
    const ports = new Set(this.destinations.flatMap((destination) => destination.ports));
    const value = [{ ports: [...ports].map((number) => ({ number })) }];
    Object.defineProperty(peer, 'containers', { value, writable: true, configurable: true });
  }

  /**
   * The pods for which cdk8s-plus writes the other half of a connection's policies.
   *
   * @throws if that could be their only policy, which would cut the members off from each other
   */
  public policyTarget({ node }: IConstruct): unknown {
    if (this.clients) return { node, toPodSelectorConfig: () => this.peer().podSelector };
    return refuse({
      prop: 'connections',
      reason:
        "cdk8s-plus would add a NetworkPolicy for the members, and without the release's own " +
        'policy it would block replication',
      got: node.path,
      allowed: 'a release in this app with its NetworkPolicy enabled',
      fix: 'use redis.connect(), or pass { isolation: PodConnectionsIsolation.POD }',
    });
  }

  private checkClient(construct: IConstruct): void {
    const { kind, name, metadata, node } = requireApiObject('connect', construct);
    const { release } = this;
    const isGroup = release.groups.some((group) => group.name === name);
    if (kind === 'StatefulSet' && isGroup && metadata.namespace === release.namespace)
      refuse(notAWorkload('connect', node.path, 'the members would wait forever for themselves'));
    if (this.clients) checkHasNamespace('connect', release, construct, metadata);
    if (release.namespace !== undefined || metadata.namespace === undefined) return;
    refuse({
      prop: 'connect',
      reason:
        `the workload is in the namespace ${metadata.namespace} and the release has no ` +
        'namespace, so its host names may not resolve there',
      got: node.path,
      allowed: 'a release with a namespace, or a workload without one',
      fix: `give the release or its chart a namespace: { namespace: '${metadata.namespace}' }`,
    });
  }
}
