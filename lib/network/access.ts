import type { IConstruct } from 'constructs';
import { COMPONENT_LABEL, type k8s, refuse } from '../core';
import type { Release } from '../server';
import { isPlusIsolated, type PlusPeer, type PlusPods, toPlusPods } from './cdk8s-plus';
import { type Clients, checkHasNamespace } from './clients';
import { allowEgress } from './egress';
import type { CommonConnectProps } from './iconnection';
import type { Destination } from './network-policy';
import { checkPasswordAtSynth } from './password-conflicts';
import type { Peer } from './peer';
import { invalidWorkloadRefusal, type PodAdditions, requireApiObject, Workload } from './workload';

/** Gives applications access to a release, whether it is defined in this app or another. */
export abstract class Access<R extends Release> {
  /**
   * @param destinations the release's pods that clients may connect to, and their ports
   * @param clients the clients that the release's NetworkPolicy allows; undefined if the policy is
   * disabled, or the release is defined in another app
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
   * Adds environment variables, network access and perhaps an init container to a workload.
   *
   * @param destinations the pods that the workload connects to
   */
  protected connectWorkload(
    construct: IConstruct,
    additions: PodAdditions,
    destinations: Destination[],
    props: CommonConnectProps,
  ): void {
    checkCertificateIsUsed(props);
    this.checkClient(construct);
    const workload = new Workload('connect', construct);
    workload.add(additions);
    if (!props.sharedPassword) this.checkPasswords(workload, additions.env);
    const needsEgressPolicy = props.egress ?? isPlusIsolated(construct);
    if (needsEgressPolicy) allowEgress(workload, this.release, destinations);
    this.clients?.allowWorkload(this.release, workload);
  }

  /** Selects the members, for cdk8s-plus scheduling rules. */
  public memberPods(): PlusPods {
    const { selectorLabels, namespace } = this.release;
    return toPlusPods({ matchLabels: { ...selectorLabels } }, namespace);
  }

  /** Selects all pods that serve clients, for cdk8s-plus NetworkPolicies. */
  public networkPolicyPeer(): PlusPeer {
    const { selectorLabels, namespace } = this.release;
    // Keeps the members' labels, except for the component label, which may have the value of any
    // destination. A single selector then matches both the members and the proxy's pods.
    const { [COMPONENT_LABEL]: _memberComponent, ...matchLabels } = selectorLabels;
    const components = this.destinations.map(({ labels }) => labels[COMPONENT_LABEL]);
    const matchExpressions = [{ key: COMPONENT_LABEL, operator: 'In', values: components }];
    return { podSelector: toPlusPods({ matchLabels, matchExpressions }, namespace) };
  }

  /**
   * Gives the release's construct a hidden `containers` property with the ports for clients.
   * cdk8s-plus reads that property to decide which ports to open for a peer. Without it, cdk8s-plus
   * would open all ports. For a cluster, the value is `[{ ports: [{ number: 6379 }] }]`.
   */
  public exposePorts(construct: IConstruct): void {
    const ports = new Set(this.destinations.flatMap((destination) => destination.ports));
    const container = { ports: [...ports].map((number) => ({ number })) };
    Object.defineProperty(construct, 'containers', {
      value: [container],
      writable: true,
      configurable: true,
    });
  }

  /**
   * For `connections.allowTo(redis)`, cdk8s-plus adds an ingress policy to the destination's pods.
   * This returns the cdk8s-plus `IPodSelector` for those pods.
   *
   * @throws if the release may have no NetworkPolicy of its own. The policy from cdk8s-plus alone
   * would cut the members off from each other.
   */
  public policyTarget({ node }: IConstruct): unknown {
    if (this.clients)
      return { node, toPodSelectorConfig: () => this.networkPolicyPeer().podSelector };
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

  /** @throws at synth, if a Secret key of these variables also belongs to another release */
  private checkPasswords({ object }: Workload, env: k8s.EnvVar[]): void {
    const { release } = this;
    const { namespace } = object.metadata;
    for (const variable of env.filter(({ name }) => name.endsWith('_PASSWORD'))) {
      const { name, key } = variable.valueFrom?.secretKeyRef ?? {};
      if (name && key) checkPasswordAtSynth(object, { secret: { name, key }, namespace, release });
    }
  }

  /** @throws if the workload is the release itself, or only one of the two has a namespace */
  private checkClient(construct: IConstruct): void {
    const { kind, name, metadata, node } = requireApiObject('connect', construct);
    const { release } = this;
    const isMemberStatefulSet =
      kind === 'StatefulSet' &&
      metadata.namespace === release.namespace &&
      release.groups.some((group) => group.name === name);
    if (isMemberStatefulSet)
      refuse(invalidWorkloadRefusal('connect', node.path, 'the workload is the release itself'));
    if (this.clients) checkHasNamespace('connect', release, construct, metadata);
    const onlyWorkloadHasNamespace =
      metadata.namespace !== undefined && release.namespace === undefined;
    if (!onlyWorkloadHasNamespace) return;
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

function checkCertificateIsUsed({ certificate, waitForMaster }: CommonConnectProps): void {
  if (certificate === undefined || waitForMaster) return;
  refuse({
    prop: 'connect.certificate',
    reason: 'only the init container that waits for a master uses it',
    got: certificate.name,
    allowed: 'certificate with waitForMaster: true',
    fix: "leave it out, and mount the certificate in the application's container",
  });
}
