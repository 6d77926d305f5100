import { type ApiObject, type ApiObjectProps, Chart } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { RedisJob } from '../backup';
import {
  checkConflictsAtSynth,
  createObject,
  createOptionalObject,
  lazy,
  listManifests,
  listRequiredSecrets,
  listSizeWarnings,
  namingConstruct,
  printWarnings,
  type RequiredSecret,
  VersionedConfigMap,
} from '../core';
import { addAlerts, addDashboard } from '../metrics';
import { clientService, headlessService, memberServices, type Peer } from '../network';
import { memberDisruptionBudget, statefulSet } from '../server';
import { Connection, type ConnectProps, type IConnection, SentinelAccess } from './connection';
import { ExistingRelease, type IRedis, type RedisAttributes } from './existing-release';
import { memberNetworkPolicy } from './network-policy';
import { RedisProxy } from './proxy';
import type { RedisProps } from './redis-props';
import { resolveProps } from './resolved-props';
import { directMasterService } from './services';

/**
 * A highly available Redis or Valkey release: one master and its replicas, each with a Sentinel.
 * The Sentinels promote a replica when the master fails. With `members: 1`, it is a plain server.
 *
 * The release's Kubernetes objects are exposed as properties. They are plain API objects, so JSON
 * patches use Kubernetes field names and can set fields that this library does not know. Construct
 * IDs and object names are part of the public API.
 *
 * @throws if a prop is invalid or unsafe; the message gives the reason, the value, the allowed
 * values and a fix
 * @example
 * const chart = new Chart(app, 'redis', { namespace: 'shop' });
 * const redis = new Redis(chart, 'redis', {
 *   storage: RedisStorage.persistentVolumeClaim({ size: '8Gi' }),
 *   auth: Auth.fromSecret('redis'),
 * });
 * redis.connect(deployment);
 */
export class Redis extends Construct implements IRedis {
  /** The release name. */
  public readonly name: string;
  /** The members' names in ordinal order. Each is also the name of a pod and a Service. */
  public readonly memberNames: string[];
  /** The labels that select the member pods. */
  public readonly selectorLabels: { [key: string]: string };
  /** The addresses, environment variables and Secrets that an application needs to connect. */
  public readonly connection: IConnection;
  /**
   * Warnings about settings that are accepted, but probably unintended or unsafe. They are also
   * printed, unless the context key `cdk8s-redis-ha:quiet` is `true`.
   */
  public readonly warnings: string[];
  /**
   * The Secrets and keys that the release's pods need, to create them with an ExternalSecret, for
   * example. It lacks the Secret that cert-manager creates, and any that a JSON patch adds.
   */
  public readonly requiredSecrets: RequiredSecret[];

  /** The `<name>-config-<hash>` ConfigMap with the config files, `init.sh` and `sentinel.sh`. */
  public readonly configMap: ApiObject;
  /**
   * The `<name>-scripts-<hash>` ConfigMap with the library's other scripts. Only the library's
   * version and the release's features change its files.
   */
  public readonly scriptsConfigMap: ApiObject;
  /** The `<name>-headless` Service. Undefined with `migration`. */
  public readonly headlessService?: ApiObject;
  /** The per-member Services (`<name>-0` and so on), in ordinal order. */
  public readonly memberServices: ApiObject[];
  /**
   * The `<name>` Service, through which clients reach Sentinel or the one server. Undefined with
   * `migration`.
   */
  public readonly clientService?: ApiObject;
  /**
   * The `<name>-master` Service of a release with one member. Undefined with more members; with a
   * proxy, use `proxy.masterService`.
   */
  public readonly masterService?: ApiObject;
  /** The `<name>-metrics` Service. Undefined without metrics or with `migration`. */
  public readonly metricsService?: ApiObject;
  /**
   * The `<name>` ServiceMonitor. Undefined without `metrics.serviceMonitor` or with `migration`.
   */
  public readonly serviceMonitor?: ApiObject;
  /**
   * The `<name>` PrometheusRule or the `<name>-alerts` ConfigMap. Undefined without
   * `metrics.alerts` or with `migration`.
   */
  public readonly alerts?: ApiObject;
  /** The `<name>-dashboard` ConfigMap. Undefined without `metrics.dashboard`. */
  public readonly dashboard?: ApiObject;
  /** The `<name>-tls` Certificate. Undefined without `Tls.certManager()`. */
  public readonly certificate?: ApiObject;
  /**
   * The `<name>` NetworkPolicy, named `<name>-migration` with `migration`. Undefined if
   * `networkPolicy` is disabled.
   */
  public readonly networkPolicy?: ApiObject;
  /** The proxy's objects. Undefined without the `proxy` prop. */
  public readonly proxy?: RedisProxy;
  /** The backup CronJob and related objects. Undefined without the `backup` prop. */
  public readonly backup?: RedisJob;
  /** The restore Job and related objects. Undefined without the `restore` prop. */
  public readonly restore?: RedisJob;
  /** The copy Job and related objects. Undefined without the `copy` prop. */
  public readonly copy?: RedisJob;
  /** The verification Job and related objects. Undefined without the `verification` prop. */
  public readonly verification?: RedisJob;
  /** The `<name>` StatefulSet, which is the default child. */
  public readonly statefulSet: ApiObject;
  /**
   * The `<name>` PodDisruptionBudget, named `<name>-migration` with `migration`. Undefined with a
   * single member.
   */
  public readonly podDisruptionBudget?: ApiObject;

  private readonly access: SentinelAccess;

  /**
   * References a release defined in another app, so that workloads can connect to it. Provides the
   * same `connection` without rendering the release's objects.
   *
   * @throws if a value is invalid
   * @example
   * const redis = Redis.fromReleaseAttributes(chart, 'redis', { name: 'redis', namespace: 'db' });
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
    // Validate before super() adds this construct to the chart, so an error leaves nothing behind.
    const resolved = namingConstruct(`${scope.node.path}/${id}`, () =>
      resolveProps(id, Chart.of(scope).namespace, props),
    );
    super(scope, id);
    const { release, members, security, network, services, metrics, monitoring } = resolved;
    const { proxy, backup, restore, copy, verification, keepaliveSeconds } = resolved;
    const { pod } = members;
    const addOptional = (childId: string, manifest?: ApiObjectProps) =>
      createOptionalObject(this, childId, manifest);

    this.name = release.name;
    this.memberNames = release.memberNames;
    this.selectorLabels = { ...release.selectorLabels };
    const connection = new Connection(this, release, security, pod.ids, proxy, resolved.databases);
    this.connection = connection;
    const clients = network.enabled ? network.clients : undefined;
    this.access = new SentinelAccess(release, connection, clients);
    this.access.exposePorts(this);

    const metadata = release.metadata(release.configMapName);
    const configMap = new VersionedConfigMap(this, 'ConfigMap', metadata, resolved.files.settings);
    this.configMap = configMap;

    const { headless, client } = services;
    this.headlessService = addOptional(
      'HeadlessService',
      headless && headlessService(release, release.group.ports, headless),
    );
    const memberServicesScope = new Construct(this, 'MemberServices');
    this.memberServices = memberServices(release, release.group, services.members).map(
      (manifest, ordinal) => createObject(memberServicesScope, String(ordinal), manifest),
    );
    this.clientService = addOptional(
      'ClientService',
      client && clientService(release, release.clientPorts, client),
    );
    this.masterService = addOptional('MasterService', directMasterService(release, services));

    this.metricsService = addOptional('MetricsService', monitoring.service);
    this.serviceMonitor = addOptional('ServiceMonitor', monitoring.serviceMonitor);
    this.alerts = monitoring.alerts && addAlerts(this, monitoring.alerts);
    this.dashboard = monitoring.dashboard && addDashboard(this, monitoring.dashboard);

    this.certificate = addOptional('Certificate', security.encryption.certificate);
    this.networkPolicy = addOptional(
      'NetworkPolicy',
      memberNetworkPolicy(release, network, metrics.ports, members.parts),
    );

    // Objects are applied in the order in which they are added here. The scripts find a Service
    // through variables such as REDIS_0_SERVICE_HOST, which Kubernetes sets only if the Service
    // exists when the container starts. So the restore Job and its Service come before the
    // StatefulSet, and the other Jobs after it.
    this.proxy =
      proxy &&
      RedisProxy._create(this, 'Proxy', proxy, {
        release,
        pod,
        network,
        services,
        keepaliveSeconds,
      });
    this.restore = restore && RedisJob._create(this, 'Restore', restore);
    this.podDisruptionBudget = addOptional(
      'PodDisruptionBudget',
      memberDisruptionBudget(release.metadata(release.policyName), release.group),
    );
    const configMapNames = {
      settings: configMap.reference,
      scripts: lazy(() => scripts.reference),
    };
    this.statefulSet = createObject(this, 'StatefulSet', statefulSet(members, configMapNames));
    this.verification = verification && RedisJob._create(this, 'Verification', verification);
    this.copy = copy && RedisJob._create(this, 'Copy', copy);
    this.backup = backup && RedisJob._create(this, 'Backup', backup);

    // Last, where the scripts are out of a reviewer's way. They are only a few requests behind the
    // StatefulSet, so they exist by the time that a pod has been scheduled.
    const scriptsMetadata = release.metadata(release.scriptsConfigMapName);
    const scripts: VersionedConfigMap = new VersionedConfigMap(
      this,
      'ScriptsConfigMap',
      scriptsMetadata,
      resolved.files.scripts,
    );
    this.scriptsConfigMap = scripts;

    this.requiredSecrets = listRequiredSecrets(this);
    this.warnings = [...resolved.warnings, ...listSizeWarnings(listManifests(this))];
    checkConflictsAtSynth(this, release);
    printWarnings(this);
    this.node.defaultChild = this.statefulSet;
  }

  /**
   * Allows clients through the NetworkPolicy, as if they were listed in `networkPolicy.allowFrom`.
   * The first call removes the default rule, which allows every pod in the release's namespace. To
   * keep that rule, also pass `Peer.pods()`. Workloads passed to `connect()` are always allowed.
   *
   * A workload that is not made with cdk8s-plus gets a pod label, which restarts its pods once.
   * This allows ingress only. If the workload's own egress is restricted, use `connect()` with
   * `egress: true`.
   *
   * @param peers any mix of `Peer` values, workloads as for `connect()`, other releases, and
   * cdk8s-plus peers such as `Pods`, `Namespace` or `NetworkPolicyIpBlock`
   * @throws if the policy is disabled, or a construct has no pods, or has no namespace although the
   * release has one
   * @example
   * redis.allowFrom(deployment, Peer.podsIn('keda'));
   */
  public allowFrom(...peers: (Peer | IConstruct)[]): void {
    this.access.allowFrom(peers);
  }

  /**
   * Connects a workload to the release. Adds the environment variables of `connection.env()`, and
   * a rule in the release's NetworkPolicy. If a policy restricts the workload's own egress, pass
   * `egress: true`. To delay its start until there is a master, pass `waitForMaster: true`.
   *
   * @param workload a Deployment, StatefulSet, DaemonSet, Job, CronJob or Pod, made with cdk8s-plus
   * or as an `ApiObject`
   * @throws if the construct has no pods, only one of the workload and the release has a namespace,
   * `connection.env()` throws (as without `style` in a release with a proxy), a required client
   * certificate is missing, the release has `migration`, or the workload is part of a release.
   * Synth throws if the password's Secret key also stands for a release in another namespace.
   * @example
   * redis.connect(deployment);
   */
  public connect(workload: IConstruct, props: ConnectProps = {}): void {
    namingConstruct(this.node.path, () => this.access.connect(workload, props));
  }

  // biome-ignore-start lint/suspicious/noExplicitAny: cdk8s-plus' types have private members
  public toPodSelectorConfig(): any {
    return this.access.memberPods();
  }

  public toNetworkPolicyPeerConfig(): any {
    return this.access.networkPolicyPeer();
  }

  /**
   * Lets cdk8s-plus create the ingress policy for `web.connections.allowTo(redis)`.
   *
   * @throws if the release's NetworkPolicy is disabled
   */
  public toPodSelector(): any {
    return this.access.policyTarget(this);
  }
  // biome-ignore-end lint/suspicious/noExplicitAny: see above
}
