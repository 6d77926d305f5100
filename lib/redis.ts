import { ApiObject, Chart } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { checkType } from './checks';
import { connect, ExistingRelease, type IRedis, type RedisAttributes } from './existing-release';
import { withholdServices } from './follow';
import { backupJob, copyJob, restoreJob, verificationJob } from './jobs';
import { conflictsOf } from './kubernetes';
import { metricsObjects } from './metrics';
import {
  type Clients,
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

  private readonly clients: Clients;
  private readonly release: Release;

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
    this.connection = new Connection(release, security, pod.ids, proxy);
    this.clients = network.clients;
    this.release = release;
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
    this.node.defaultChild = this.statefulSet;
    this.node.addValidation({ validate: () => conflictsOf(this) });
  }

  /**
   * Allows more clients to connect to redis and Sentinel, in addition to those of `networkPolicy.allowFrom`: by default,
   * every pod of the release's namespace. If the NetworkPolicy is disabled, this method has no effect.
   */
  public allowFrom(...peers: Peer[]): void {
    checkType('Peer[]', 'allowFrom', peers);
    this.clients.add(peers);
  }

  /**
   * Connects an application: its containers get the variables of `connection.env()`, its pods wait until the release has
   * a master, and the NetworkPolicy lets them in, whoever else may connect.
   *
   * @param workload the construct of a Deployment, StatefulSet, DaemonSet, Job, CronJob or Pod, of cdk8s-plus or of `k8s`
   * @throws if the construct has no pods, the release has no such user, or it requires a certificate and gets none
   * @example
   * redis.connect(deployment);
   */
  public connect(workload: IConstruct, props: ConnectProps = {}): void {
    this.clients.addWorkload(connect(this.connection, this.release, workload, props));
  }
}
