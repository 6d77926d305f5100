import { ApiObject, type ApiObjectProps, Chart } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { ExistingRelease, type IRedis, type RedisAttributes } from './existing-release';
import { Backup, RedisJob, Restore } from './jobs';
import { escapeForHelm, optionalObject, refuseConflicts, VersionedConfigMap } from './kubernetes';
import {
  Access,
  Connection,
  type ConnectProps,
  clientService,
  directMasterService,
  headlessService,
  type IConnection,
  memberService,
  networkPolicy,
  type Peer,
} from './network';
import { memberDisruptionBudget, statefulSet } from './pods';
import { RedisProxy } from './proxy';
import type { RedisProps } from './redis-props';
import { resolveProps } from './resolved-props';

/**
 * A highly available Redis or Valkey: one master, its replicas, and a Sentinel beside each of them. The sentinels
 * promote a replica when the master fails.
 *
 * The objects of the release are public attributes. They are plain API objects: JSON patches use the field names of
 * Kubernetes, and work for fields that this library does not know. The ids in the construct tree and the names of the
 * objects are API.
 *
 * @throws if a value of a prop is invalid or unsafe; the message contains the reason, the value got, the values
 * allowed, and the fix
 * @example
 * const chart = new Chart(app, 'redis', { namespace: 'shop' });
 * const redis = new Redis(chart, 'redis', {
 *   storage: RedisStorage.persistentVolumeClaim({ size: '8Gi' }),
 *   auth: Auth.fromSecret('redis'),
 * });
 * redis.connect(deployment);
 */
export class Redis extends Construct implements IRedis {
  /** The name of the release. */
  public readonly name: string;
  /** The names of the members in ordinal order, which are the names of their pods and Services. */
  public readonly memberNames: string[];
  /** The labels that select the pods of the members. */
  public readonly selectorLabels: { [key: string]: string };
  /** The addresses, variables and Secrets with which an application connects. */
  public readonly connection: IConnection;

  /** The ConfigMap `<name>-config-...` with the conf files and the scripts. Its name ends with a hash of them. */
  public readonly configMap: ApiObject;
  /** The Service `<name>-headless`; undefined with `migration`. */
  public readonly headlessService?: ApiObject;
  /** The Services of the members, `<name>-0` and so on, in ordinal order. */
  public readonly memberServices: ApiObject[];
  /** The Service `<name>` for clients; undefined with `migration` or `standby`. */
  public readonly clientService?: ApiObject;
  /** The Service `<name>-master` of a single member; undefined without `services.master`, and with a proxy. */
  public readonly masterService?: ApiObject;
  /** The Service `<name>-metrics`; undefined without metrics, and with `migration`. */
  public readonly metricsService?: ApiObject;
  /** The ServiceMonitor `<name>`; undefined without `metrics.serviceMonitor`, and with `migration`. */
  public readonly serviceMonitor?: ApiObject;
  /** The PrometheusRule `<name>` or the ConfigMap `<name>-alerts`; undefined without `metrics.alerts`, and with `migration`. */
  public readonly alerts?: ApiObject;
  /** The ConfigMap `<name>-dashboard`; undefined without `metrics.dashboard`. */
  public readonly dashboard?: ApiObject;
  /** The Certificate `<name>-tls`; undefined without `Tls.certManager()`. */
  public readonly certificate?: ApiObject;
  /** The NetworkPolicy `<name>`; undefined if it is disabled. */
  public readonly networkPolicy?: ApiObject;
  /** The objects of the proxy; undefined without the prop `proxy`. */
  public readonly proxy?: RedisProxy;
  /** The objects of the backups; undefined without the prop `backup`. */
  public readonly backup?: Backup;
  /** The objects of the restore; undefined without the prop `restore`. */
  public readonly restore?: Restore;
  /** The objects of the copy; undefined without the prop `copy`. */
  public readonly copy?: RedisJob;
  /** The objects of the verification; undefined without the prop `verification`. */
  public readonly verification?: RedisJob;
  /** The StatefulSet `<name>`, which is the default child. */
  public readonly statefulSet: ApiObject;
  /** The PodDisruptionBudget `<name>`; undefined with one member. */
  public readonly podDisruptionBudget?: ApiObject;

  private readonly access: Access;

  /**
   * A release that another app defines, for an application that connects to it: the same `connection`, without any
   * objects.
   *
   * @throws if a value is invalid
   * @example
   * const redis = Redis.fromReleaseAttributes(chart, 'redis', { name: 'redis', namespace: 'databases' });
   * redis.connect(deployment);
   */
  public static fromReleaseAttributes(
    scope: Construct,
    id: string,
    attributes: RedisAttributes,
  ): IRedis {
    return new ExistingRelease(scope, id, attributes);
  }

  public constructor(scope: Construct, id: string, props: RedisProps = {}) {
    // Before super(), which adds this construct to the chart: a refusal leaves nothing behind.
    const resolved = resolveProps(id, Chart.of(scope).namespace, props);
    super(scope, id);
    const { release, security, pod, network, services, metrics, monitoring, proxy, parts } =
      resolved;
    const { backup, restore, copy, verification } = resolved;
    const object = (child: string, manifest?: ApiObjectProps) =>
      optionalObject(this, child, manifest);

    this.name = release.name;
    this.memberNames = release.memberNames;
    this.selectorLabels = { ...release.selectorLabels };
    this.connection = new Connection(this, release, security, pod.ids, proxy);
    const clients = network.enabled ? network.clients : undefined;
    this.access = new Access(release, this.connection, clients, resolved.following?.prop);
    this.access.exposePorts(this);

    const metadata = release.metadata(release.configMapName);
    const configMap = new VersionedConfigMap(this, 'ConfigMap', metadata, resolved.files);
    this.configMap = configMap;

    const { headless, client } = services;
    this.headlessService = object(
      'HeadlessService',
      headless && headlessService(release, headless),
    );
    const members = new Construct(this, 'MemberServices');
    this.memberServices = release.memberNames.map(
      (member, ordinal) =>
        new ApiObject(members, String(ordinal), memberService(release, member, services.members)),
    );
    this.clientService = object('ClientService', client && clientService(release, client));
    this.masterService = object('MasterService', directMasterService(release, services));

    this.metricsService = object('MetricsService', monitoring.service);
    this.serviceMonitor = object('ServiceMonitor', monitoring.serviceMonitor);
    this.alerts = object('Alerts', monitoring.alerts);
    this.dashboard = object('Dashboard', monitoring.dashboard);

    const egress = parts.flatMap((part) => part.egress ?? []);
    this.certificate = object('Certificate', security.encryption.certificate);
    this.networkPolicy = object(
      'NetworkPolicy',
      networkPolicy(release, network, metrics.ports, proxy !== undefined, egress),
    );

    // A container only knows the addresses of Services that are older than it, so the Service of a
    // restore comes before the StatefulSet, and the other Jobs come last.
    this.proxy = proxy && RedisProxy._create(this, 'Proxy', proxy, resolved);
    this.restore = restore && Restore._create(this, 'Restore', restore);
    this.podDisruptionBudget = object(
      'PodDisruptionBudget',
      release.members > 1 ? memberDisruptionBudget(release) : undefined,
    );
    this.statefulSet = new ApiObject(
      this,
      'StatefulSet',
      statefulSet(release, {
        ...resolved,
        encryption: security.encryption,
        configMapName: configMap.reference,
      }),
    );
    this.verification = verification && RedisJob._create(this, 'Verification', verification);
    this.copy = copy && RedisJob._create(this, 'Copy', copy);
    this.backup = backup && Backup._create(this, 'Backup', backup);

    refuseConflicts(this);
    escapeForHelm(this);
    this.node.defaultChild = this.statefulSet;
  }

  /**
   * Allows clients through the NetworkPolicy, exactly as if they were in `networkPolicy.allowFrom`.
   * Once either names a client, the default ends: add `Peer.pods()` to keep allowing every pod in
   * the release's namespace. Workloads passed to `connect()` are always allowed.
   *
   * @param peers each one a `Peer`, a workload as for `connect()`, or a peer of cdk8s-plus such as
   * `Pods`, `Namespace` or `NetworkPolicyIpBlock`
   * @throws if the policy is disabled, or a construct has no pods, or has no namespace although the
   * release has one
   * @example
   * redis.allowFrom(deployment, Peer.podsIn('keda'));
   */
  public allowFrom(...peers: (Peer | IConstruct)[]): void {
    this.access.allowFrom(peers);
  }

  /**
   * Connects an application: it gets the environment variables of `connection.env()`, its pods wait
   * until the release has a master, and the NetworkPolicies allow the connection.
   *
   * @param workload a Deployment, StatefulSet, DaemonSet, Job, CronJob or Pod, made with cdk8s-plus
   * or as an `ApiObject`
   * @throws if the construct has no pods, only one of the two has a namespace, the release has no
   * such user, it requires a client certificate and gets none, or it has `migration` or `standby`
   * @example
   * redis.connect(deployment);
   */
  public connect(workload: IConstruct, props: ConnectProps = {}): void {
    this.access.connect(workload, props);
  }

  // biome-ignore-start lint/suspicious/noExplicitAny: cdk8s-plus' types have private members
  public toPodSelectorConfig(): any {
    return this.access.memberPods();
  }

  public toNetworkPolicyPeerConfig(): any {
    return this.access.peer();
  }

  public toPodSelector(): any {
    return this.access.policyTarget(this);
  }
  // biome-ignore-end lint/suspicious/noExplicitAny: see above
}
