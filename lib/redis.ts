import { ApiObject, Chart } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { checkType } from './checks';
import { ExistingRelease, type IRedis, type RedisAttributes } from './existing-release';
import { withholdServices } from './follow';
import { backupJob, copyJob, restoreJob, verificationJob } from './jobs';
import { conflictsOf, escapeForHelm } from './kubernetes';
import { metricsObjects } from './metrics';
import {
  Access,
  Connection,
  type ConnectProps,
  clientService,
  headlessService,
  type IConnection,
  memberService,
  networkPolicy,
  type Peer,
} from './network';
import { memberDisruptionBudget, statefulSet } from './pods';
import { type ProxyObjects, proxyObjects } from './proxy';
import type { RedisProps } from './redis-props';
import { Release } from './release';
import { resolveProps } from './resolved-props';
import { versionedConfigMap } from './runtime';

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
  /** The Service `<name>-headless`. */
  public readonly headlessService: ApiObject;
  /** The Services of the members, `<name>-0` and so on, in ordinal order. */
  public readonly memberServices: ApiObject[];
  /** The Service `<name>` for clients. */
  public readonly clientService: ApiObject;
  /** The Service `<name>-metrics`; undefined without metrics. */
  public readonly metricsService?: ApiObject;
  /** The ServiceMonitor `<name>`; undefined without `metrics.serviceMonitor`. */
  public readonly serviceMonitor?: ApiObject;
  /** The PrometheusRule `<name>` or the ConfigMap `<name>-alerts`; undefined without `metrics.alerts`. */
  public readonly alerts?: ApiObject;
  /** The ConfigMap `<name>-dashboard`; undefined without `metrics.dashboard`. */
  public readonly dashboard?: ApiObject;
  /** The Certificate `<name>-tls`; undefined without `Tls.certManager()`. */
  public readonly certificate?: ApiObject;
  /** The NetworkPolicy `<name>`; undefined if it is disabled. */
  public readonly networkPolicy?: ApiObject;
  /** The objects of the proxy; undefined without the prop `proxy`. */
  public readonly proxy?: ProxyObjects;
  /** The StatefulSet `<name>`. */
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
    super(scope, id);
    checkType('RedisProps', '', props);
    const release = new Release(id, Chart.of(this).namespace, props);
    const resolved = resolveProps(release, props);
    const {
      storage,
      resources,
      placement,
      encryption,
      metrics,
      security,
      network,
      pod,
      proxy,
      services,
      following,
    } = resolved;

    this.name = release.name;
    this.memberNames = release.memberNames;
    this.selectorLabels = { ...release.selectorLabels };
    this.connection = new Connection(this, release, security, pod.ids, proxy);
    this.access = new Access(
      release,
      this.connection,
      network.enabled ? network.clients : undefined,
    );
    this.access.exposePorts(this);
    const jobs = {
      pod,
      placement,
      security,
      network,
      metrics,
      proxy,
      files: resolved.files,
      memoryLimit: resources.memoryLimit,
      follows: following !== undefined,
    };

    const configMap = versionedConfigMap(
      this,
      'ConfigMap',
      release.metadata(release.configMapName),
      resolved.files,
    );
    this.configMap = configMap.object;
    this.headlessService = new ApiObject(
      this,
      'HeadlessService',
      headlessService(release, services),
    );
    const members = new Construct(this, 'MemberServices');
    this.memberServices = release.memberNames.map(
      (member, ordinal) =>
        new ApiObject(members, String(ordinal), memberService(release, member, services)),
    );
    this.clientService = new ApiObject(this, 'ClientService', clientService(release, services));
    const watched = metricsObjects(this, release, metrics, {
      address: this.connection.address,
      service: services.metrics,
      maxmemoryPolicy: props.maxmemoryPolicy ?? 'noeviction',
      hasClaims: storage.claimTemplate !== undefined,
      hasProxy: proxy !== undefined,
      follows: following !== undefined,
      security,
    });
    this.metricsService = watched.metricsService;
    this.serviceMonitor = watched.serviceMonitor;
    this.alerts = watched.alerts;
    this.dashboard = watched.dashboard;
    if (encryption.certificate)
      this.certificate = new ApiObject(this, 'Certificate', encryption.certificate);
    if (network.enabled)
      this.networkPolicy = new ApiObject(
        this,
        'NetworkPolicy',
        networkPolicy(release, network, metrics.ports, proxy !== undefined, following?.ports),
      );
    if (proxy)
      this.proxy = proxyObjects(this, release, proxy, { pod, security, network, services });
    if (release.members > 1)
      this.podDisruptionBudget = new ApiObject(
        this,
        'PodDisruptionBudget',
        memberDisruptionBudget(release),
      );
    this.statefulSet = new ApiObject(
      this,
      'StatefulSet',
      statefulSet(release, {
        pod,
        storage,
        resources,
        parts: resolved.parts,
        encryption,
        placement,
        follows: following !== undefined,
        configMapName: configMap.name,
      }),
    );
    if (props.verification) verificationJob(this, release, jobs, props.verification);
    if (props.copy) copyJob(this, release, jobs, props.copy);
    if (props.backup) backupJob(this, release, jobs, props.backup);
    if (props.restore) restoreJob(this, release, jobs, props.restore);
    if (following) withholdServices(this, following);
    escapeForHelm(this);
    this.node.defaultChild = this.statefulSet;
    this.node.addValidation({ validate: () => conflictsOf(this) });
  }

  /**
   * Allows more clients through the NetworkPolicy, in addition to `networkPolicy.allowFrom` (by
   * default, every pod in the release's namespace). Has no effect if the policy is disabled.
   *
   * @param peers each one a `Peer`, a workload as for `connect()`, or a peer of cdk8s-plus such as
   * `Pods`, `Namespace` or `NetworkPolicyIpBlock`
   * @throws if a construct has no pods, or has no namespace although the release has one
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
   * such user, or it requires a client certificate and gets none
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
