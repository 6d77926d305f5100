import type { JobManifests } from '../backup';
import { checkNamespaces, checkType, requireLiteralFiles, type StringMap } from '../core';
import {
  type Exporter,
  exportersPodPart,
  type MetricsSettings,
  type MonitoringManifests,
  resolveCommonMetrics,
} from '../metrics';
import { type NetworkSettings, resolveNetwork, type ServiceSettings } from '../network';
import {
  type ConfigMapPair,
  checkMounts,
  describeGroup,
  type MemberSettings,
  resolveCredentials,
  resolveEncryption,
  resolveExtras,
  resolvePod,
  resolveServer,
  resourceRequirements,
  type SecuritySettings,
  splitFiles,
} from '../server';
import { resolveClusterBackup } from './backup';
import { resolveBus } from './bus';
import { MANAGER_RESOURCES, type ManagerSettings } from './manager';
import { resolveMonitoring } from './monitoring';
import { findOpenBusWarnings } from './network-policy';
import { checkEnv, memberContainer, placeShard } from './pods';
import type { RedisClusterProps } from './redis-cluster-props';
import { checkModules, checkPersistence, RESERVED_IN_CLUSTER, refuseUnsupported } from './refusals';
import { ClusterRelease } from './release';
import { clusterFiles } from './scripts';
import { renderUsers } from './users';

/** The settings for all of a cluster's Services, which users cannot configure. */
export const PLAIN_SERVICE: ServiceSettings = { spec: {} };

/** A cluster's validated settings. Building objects from them raises no further errors. */
export interface ResolvedProps {
  readonly release: ClusterRelease;
  readonly shards: readonly MemberSettings[];
  readonly manager: ManagerSettings;
  readonly security: SecuritySettings;
  readonly network: NetworkSettings;
  readonly metrics: MetricsSettings;
  readonly monitoring: MonitoringManifests;
  readonly backup?: JobManifests;
  /** The files of the ConfigMaps. */
  readonly files: ConfigMapPair<StringMap>;
  readonly warnings: string[];
}

/**
 * Checks all props of a cluster and applies the defaults, before any construct exists.
 *
 * @throws if a prop is invalid, alone or in combination with others
 */
export function resolveProps(
  id: string,
  namespace: string | undefined,
  props: RedisClusterProps,
): ResolvedProps {
  refuseUnsupported(props);
  checkType('RedisClusterProps', '', props);
  const release = new ClusterRelease(id, namespace, props);
  checkNamespaces(release.namespace, props);

  // The servers.
  const encryption = resolveEncryption(release, props.tls);
  const exporterResources = props.resources?.exporter;
  const extraExporters: Exporter[] = [];
  const metrics = resolveCommonMetrics(
    release,
    encryption,
    props.metrics ?? {},
    extraExporters,
    exporterResources,
  );
  const internalUsers = { components: metrics.enabled ? ['exporter'] : [] };
  const credentials = resolveCredentials(release, props.auth, internalUsers, metrics.readableKeys);
  const security = { credentials, encryption };
  const bus = resolveBus(release, security);
  const usersAcl = renderUsers(release, credentials, bus, metrics.readableKeys);
  const { settings, storage, resources, warnings } = resolveServer(release, props, security, {
    reserved: RESERVED_IN_CLUSTER,
    receivesFullSyncs: true,
  });
  checkPersistence(settings, storage);
  checkModules(settings);
  const files = requireLiteralFiles(
    clusterFiles(release, { settings, security, storage }, bus, usersAcl),
  );

  // The network and monitoring.
  const jobLabels = props.backup ? [release.componentLabels('backup')] : [];
  const network = resolveNetwork(metrics, jobLabels, props.networkPolicy);
  const monitoring = resolveMonitoring(release, metrics, PLAIN_SERVICE, {
    maxmemoryPolicy: settings.maxmemoryPolicy,
    memoryLimit: settings.memoryLimit,
    storage,
    security,
  });

  // The pods. Each part holds the volumes and containers that one feature adds to the members.
  const pod = resolvePod(props.pod);
  const extras = resolveExtras(props.pod, {
    names: ['redis', 'exporter'],
    ports: [release.redisPort, release.busPort, ...metrics.ports],
  });
  const parts = [
    credentials.podPart,
    encryption.podPart,
    bus.podPart,
    exportersPodPart(metrics, security, resources.exporter, pod.imagePullPolicy),
    extras,
  ];
  checkEnv(props.pod);
  checkMounts(parts, props.pod, props.metrics?.volumeMounts);

  const shards = release.groups.map((group): MemberSettings => {
    const inputs = { release, group, pod, parts };
    return {
      ...inputs,
      storage,
      placement: placeShard(release, group, props.placement, props.development),
      containers: [memberContainer(inputs, encryption, resources.redis)],
      descriptor: describeGroup(release, group, security),
    };
  });
  const manager = {
    release,
    pod,
    // The manager uses only the fields that are the same for every shard, such as tolerations.
    placement: shards[0].placement,
    security,
    resources: resourceRequirements(
      'resources.manager',
      MANAGER_RESOURCES,
      props.resources?.manager ?? {},
    ),
  };

  // The backup Job.
  const shared = { pod, placement: manager.placement, security, network, files };
  const dataset = { memoryLimit: resources.memoryLimit, modules: settings.modules, extras };
  const backup = props.backup && resolveClusterBackup(release, shared, props.backup, dataset);
  return {
    release,
    shards,
    manager,
    security,
    network,
    metrics,
    monitoring,
    backup,
    files: splitFiles(files, ['init.sh']),
    warnings: [
      ...findShardCountWarnings(release),
      ...warnings,
      ...findOpenBusWarnings(release, network, bus),
    ],
  };
}

/**
 * A failover needs a majority of the masters. On three nodes, four masters are placed 2 + 1 + 1,
 * and the two that outlive the first node are no majority. Five, placed 2 + 2 + 1, leave three.
 */
function findShardCountWarnings({ shards }: ClusterRelease): string[] {
  if (shards !== 4) return [];
  return [
    'on three nodes or zones, one has two of the four masters, and all shards stop if it fails. ' +
      'Use 3 or 5 shards there.',
  ];
}
