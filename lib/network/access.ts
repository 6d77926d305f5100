import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import type { k8s } from '../core';
import { checkType, refusalText, refuse } from '../core';
import type { Release, SecuritySettings } from '../server';
import { type PlusPeer, type PlusPods, toPlusPods } from './cdk8s-plus';
import { type Clients, checkHasNamespace } from './clients';
import { allowEgress } from './egress';
import { type ConnectProps, EnvStyle, type IConnection } from './iconnection';
import type { Peer } from './peer';
import { notAWorkload, objectOf, Workload } from './workload';

const COMPONENT = 'app.kubernetes.io/component';

/** A Secret key that holds a password or the CA of a release, for the members or a workload. */
interface SecretUse {
  readonly namespace?: string;
  readonly name: string;
  readonly key: string;
  readonly release: Release;
  readonly reader: IConstruct;
}

/** The uses in each app. */
const secretUses = new WeakMap<IConstruct, SecretUse[]>();

const usesIn = ({ node }: IConstruct) => secretUses.get(node.root) ?? [];

function addUses(uses: SecretUse[]): void {
  for (const use of uses) secretUses.set(use.reader.node.root, [...usesIn(use.reader), use]);
}

/** Gives applications access to a release, whether it is defined in this app or another. */
export class Access {
  /** @param clients the clients in its NetworkPolicy; undefined if this app renders none */
  public constructor(
    private readonly release: Release,
    private readonly connection: IConnection,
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

  public connect(construct: IConstruct, props: ConnectProps): void {
    checkType('ConnectProps', 'connect', props);
    const { certificate, containers, egress, ...envProps } = props;
    const waiter = this.connection.waitForMaster({ user: props.user, certificate });
    const env = this.connection.env(envProps);
    this.checkClient(construct);
    this.claimSecrets(objectOf('connect', construct), [...env, ...(waiter.env ?? [])]);

    const workload = new Workload('connect', construct);
    workload.add({ env, containers, waiter });
    allowEgress(workload, this.release, props.style === EnvStyle.PROXY, egress);
    this.clients?.allowWorkload(this.release, workload);
  }

  /** The members, for cdk8s-plus scheduling rules. */
  public memberPods(): PlusPods {
    const { selectorLabels, namespace } = this.release;
    return toPlusPods({ matchLabels: { ...selectorLabels } }, namespace);
  }

  /** The members and the proxies, for cdk8s-plus NetworkPolicies. */
  public peer(): PlusPeer {
    const { selectorLabels, proxyLabels, namespace } = this.release;
    const { [COMPONENT]: member, ...matchLabels } = selectorLabels;
    const values = [member, proxyLabels[COMPONENT]];
    const matchExpressions = [{ key: COMPONENT, operator: 'In', values }];
    return { podSelector: toPlusPods({ matchLabels, matchExpressions }, namespace) };
  }

  /** cdk8s-plus opens the ports of a peer's `containers`, and every port if it has none. */
  public exposePorts(peer: IConstruct): void {
    const { ports, proxyReplicasPort } = this.release;
    const value = [{ ports: [...ports, proxyReplicasPort].map((number) => ({ number })) }];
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

  /** Keeps the clients of other releases from reading the members' Secrets in place of a copy. */
  public claimOwnSecrets(reader: IConstruct, { credentials, encryption }: SecuritySettings): void {
    const { release } = this;
    if (release.follows !== undefined) return; // it may share its source's Secrets
    const secrets = [...credentials.passwords.map(({ secret }) => secret), encryption.authority];
    const { namespace } = release;
    addUses(secrets.flatMap((each) => (each ? { ...each, namespace, release, reader } : [])));
  }

  /** A pod reads Secrets in its own namespace, where one name cannot stand for two of them. */
  private claimSecrets(reader: ApiObject, env: k8s.EnvVar[]): void {
    const { release } = this;
    const { namespace } = reader.metadata;
    const uses = env.flatMap(({ valueFrom }) => {
      const { name, key } = valueFrom?.secretKeyRef ?? {};
      return name && key ? { namespace, name, key, release, reader } : [];
    });
    addUses(uses);
    // The app may define the other release later. A workload next to its release reads no copy.
    if (namespace === release.namespace) return;
    const validate = () => {
      const other = usesIn(reader).find(
        (each) =>
          each.namespace === namespace &&
          each.release.namespace !== release.namespace &&
          uses.some(
            ({ name, key }) => each.name === name && (each.key === key || each.reader === reader),
          ),
      );
      if (other === undefined) return [];
      const [first, second] = [other.release, release].map((each) =>
        [each.namespace, each.name].filter(Boolean).join('/'),
      );
      return [
        refusalText({
          prop: 'connect',
          reason: `the releases ${first} and ${second} each have a Secret ${other.name}, and the workload's namespace can hold only one of them`,
          got: reader.node.path,
          allowed: 'different Secret names for releases in different namespaces',
          fix: `give each copy its own name with auth or tls: auth: Auth.fromSecret('${release.namespace}-${other.name}')`,
        }),
      ];
    };
    reader.node.addValidation({ validate });
  }

  private checkClient(construct: IConstruct): void {
    const { kind, name, metadata, node } = objectOf('connect', construct);
    const { release } = this;
    if (release.follows !== undefined)
      refuse({
        prop: 'connect',
        reason:
          'the release replicates from another server, so it has no master or client Services yet',
        got: release.follows,
        allowed: 'a release without migration or standby',
        fix: `connect the application after you promote a member and remove ${release.follows}`,
      });
    if (kind === 'StatefulSet' && name === release.name && metadata.namespace === release.namespace)
      refuse(notAWorkload('connect', node.path, 'the members would wait forever for themselves'));
    if (this.clients) checkHasNamespace('connect', release, construct, metadata);
    if (release.namespace !== undefined || metadata.namespace === undefined) return;
    refuse({
      prop: 'connect',
      reason: `the workload is in the namespace ${metadata.namespace} and the release has no namespace, so its host names may not resolve there`,
      got: node.path,
      allowed: 'a release with a namespace, or a workload without one',
      fix: `set the namespace of the release's chart: new Chart(app, 'redis', { namespace: '${metadata.namespace}' })`,
    });
  }
}
