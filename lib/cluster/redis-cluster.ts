import { type ApiObject, type ApiObjectProps, Chart } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { RedisJob } from '../backup';
import {
  checkConflictsAtSynth,
  createObject,
  createOptionalObject,
  listManifests,
  listRequiredSecrets,
  listSizeWarnings,
  namingConstruct,
  printWarnings,
  type RequiredSecret,
  VersionedConfigMap,
} from '../core';
import { addAlerts, addDashboard } from '../metrics';
import { type CommonConnectProps, clientService, headlessService, type Peer } from '../network';
import { ClusterAccess, ClusterConnection, type IClusterConnection } from './connection';
import { managerDeployment } from './manager';
import { managerNetworkPolicy, memberNetworkPolicy } from './network-policy';
import type { RedisClusterProps } from './redis-cluster-props';
import { PLAIN_SERVICE, resolveProps } from './resolved-props';
import { RedisShard } from './shard';

/**
 * A sharded Redis or Valkey release, in the servers' own cluster mode. Each shard is a master and
 * its replicas. A small manager without API permissions joins the members and moves slots; failover
 * does not depend on it. Clients must support cluster mode.
 *
 * Experimental: a minor version may change its props and objects.
 *
 * The default engine is Valkey 9.1, because Redis 8.2 lacks atomic slot migration.
 *
 * @throws if a prop is invalid or unsafe; the message gives the reason, the value, the allowed
 * values and a fix
 * @example
 * const chart = new Chart(app, 'cache', { namespace: 'shop' });
 * const cache = new RedisCluster(chart, 'cache', { shards: 5 });
 * cache.connect(deployment);
 */
export class RedisCluster extends Construct {
  /** The release name. */
  public readonly name: string;
  /** The labels that select the member pods of all shards. */
  public readonly selectorLabels: { [key: string]: string };
  /** The addresses, environment variables and Secrets that an application needs to connect. */
  public readonly connection: IClusterConnection;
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

  /** The `<name>-config-<hash>` ConfigMap with the config files and `init.sh`. */
  public readonly configMap: ApiObject;
  /**
   * The `<name>-scripts-<hash>` ConfigMap with the library's other scripts. Only the library's
   * version and the release's features change its files.
   */
  public readonly scriptsConfigMap: ApiObject;
  /** The `<name>-headless` Service. */
  public readonly headlessService: ApiObject;
  /** The `<name>` Service, from which clients learn the shards. */
  public readonly clientService: ApiObject;
  /** The `<name>-metrics` Service. Undefined without metrics. */
  public readonly metricsService?: ApiObject;
  /** The `<name>` ServiceMonitor. Undefined without `metrics.serviceMonitor`. */
  public readonly serviceMonitor?: ApiObject;
  /**
   * The `<name>` PrometheusRule or the `<name>-alerts` ConfigMap. Undefined without
   * `metrics.alerts`.
   */
  public readonly alerts?: ApiObject;
  /** The `<name>-dashboard` ConfigMap. Undefined without `metrics.dashboard`. */
  public readonly dashboard?: ApiObject;
  /** The `<name>-tls` Certificate. Undefined without `Tls.certManager()`. */
  public readonly certificate?: ApiObject;
  /** The members' `<name>` NetworkPolicy. Undefined if `networkPolicy` is disabled. */
  public readonly networkPolicy?: ApiObject;
  /** The `<name>-manager` NetworkPolicy. Undefined if `networkPolicy` is disabled. */
  public readonly managerNetworkPolicy?: ApiObject;
  /** The shards in order, including those that are being drained. */
  public readonly shards: RedisShard[];
  /** The `<name>-manager` Deployment. It is ready when the cluster has the declared layout. */
  public readonly manager: ApiObject;
  /** The backup CronJob and related objects. Undefined without the `backup` prop. */
  public readonly backup?: RedisJob;

  private readonly access: ClusterAccess;

  public constructor(scope: Construct, id: string, props: RedisClusterProps = {}) {
    // Validate before super() adds this construct to the chart, so an error leaves nothing behind.
    const resolved = namingConstruct(`${scope.node.path}/${id}`, () =>
      resolveProps(id, Chart.of(scope).namespace, props),
    );
    super(scope, id);
    const { release, manager, security, network, metrics, monitoring, backup } = resolved;
    const addOptional = (childId: string, manifest?: ApiObjectProps) =>
      createOptionalObject(this, childId, manifest);

    this.name = release.name;
    this.selectorLabels = { ...release.selectorLabels };
    this.connection = new ClusterConnection(this, release, security, manager.pod.ids);
    const clients = network.enabled ? network.clients : undefined;
    this.access = new ClusterAccess(release, this.connection, clients);
    this.access.exposePorts(this);

    const metadata = release.metadata(release.configMapName);
    const configMap = new VersionedConfigMap(this, 'ConfigMap', metadata, resolved.files.settings);
    this.configMap = configMap;

    const ports = { 'tcp-redis': release.redisPort };
    const headless = headlessService(release, ports, PLAIN_SERVICE);
    this.headlessService = createObject(this, 'HeadlessService', headless);
    const client = clientService(release, ports, PLAIN_SERVICE);
    this.clientService = createObject(this, 'ClientService', client);

    this.metricsService = addOptional('MetricsService', monitoring.service);
    this.serviceMonitor = addOptional('ServiceMonitor', monitoring.serviceMonitor);
    this.alerts = monitoring.alerts && addAlerts(this, monitoring.alerts);
    this.dashboard = monitoring.dashboard && addDashboard(this, monitoring.dashboard);

    this.certificate = addOptional('Certificate', security.encryption.certificate);
    this.networkPolicy = addOptional(
      'NetworkPolicy',
      memberNetworkPolicy(release, network, metrics.ports),
    );
    this.managerNetworkPolicy = addOptional(
      'ManagerNetworkPolicy',
      managerNetworkPolicy(release, network),
    );

    // Not last: each shard adds requests, during which the first shard's pods would lack their
    // scripts, and the kubelet doubles its delay after each attempt to mount them.
    const scriptsMetadata = release.metadata(release.scriptsConfigMapName);
    const scripts = new VersionedConfigMap(
      this,
      'ScriptsConfigMap',
      scriptsMetadata,
      resolved.files.scripts,
    );
    this.scriptsConfigMap = scripts;
    const configMapNames = { settings: configMap.reference, scripts: scripts.reference };

    // Objects are applied in the order in which they are added here. The manager and the backup Job
    // find the members through variables such as REDIS_SHARD0_0_SERVICE_HOST, which Kubernetes sets
    // only for Services that exist when a container starts. So the shards come first.
    this.shards = resolved.shards.map((members, index) =>
      RedisShard._create(this, `Shard${index}`, members, configMapNames),
    );
    this.manager = createObject(this, 'Manager', managerDeployment(manager, configMapNames));
    this.backup = backup && RedisJob._create(this, 'Backup', backup);

    this.requiredSecrets = listRequiredSecrets(this);
    this.warnings = [...resolved.warnings, ...listSizeWarnings(listManifests(this))];
    checkConflictsAtSynth(this, release);
    printWarnings(this);
  }

  /**
   * Allows clients through the NetworkPolicy, as `Redis.allowFrom()` does. The first call removes
   * the default rule, which allows every pod in the release's namespace.
   *
   * @throws if the policy is disabled, or a construct has no pods, or has no namespace although the
   * release has one
   * @example
   * new RedisCluster(chart, 'cache').allowFrom(deployment, Peer.podsIn('keda'));
   */
  public allowFrom(...peers: (Peer | IConstruct)[]): void {
    this.access.allowFrom(peers);
  }

  /**
   * Connects a workload to the cluster. Adds the environment variables of `connection.env()`, and
   * a rule in the release's NetworkPolicy. With `waitForMaster: true`, the workload starts only
   * once every slot has a master.
   *
   * @param workload a Deployment, StatefulSet, DaemonSet, Job, CronJob or Pod, made with cdk8s-plus
   * or as an `ApiObject`
   * @throws if the construct has no pods, only one of the workload and the release has a namespace,
   * `user` is missing or unknown, or a required client certificate is missing
   * @example
   * new RedisCluster(chart, 'cache').connect(deployment);
   */
  public connect(workload: IConstruct, props: CommonConnectProps = {}): void {
    namingConstruct(this.node.path, () => this.access.connect(workload, props));
  }

  // biome-ignore-start lint/suspicious/noExplicitAny: cdk8s-plus' types have private members
  /** Selects the members for cdk8s-plus: `web.scheduling.colocate(cache)`. */
  public toPodSelectorConfig(): any {
    return this.access.memberPods();
  }

  /** Selects the members for cdk8s-plus: `web.connections.allowTo(cache)`. */
  public toNetworkPolicyPeerConfig(): any {
    return this.access.networkPolicyPeer();
  }

  /**
   * Lets cdk8s-plus create the ingress policy for `web.connections.allowTo(cache)`.
   *
   * @throws if the release's NetworkPolicy is disabled
   */
  public toPodSelector(): any {
    return this.access.policyTarget(this);
  }
  // biome-ignore-end lint/suspicious/noExplicitAny: see above
}
