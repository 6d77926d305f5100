import {
  type JobManifests,
  type JobSettings,
  type RestoreSettings,
  resolveBackup,
} from '../backup';
import {
  checkNamespaces,
  checkType,
  type Descriptor,
  ENDPOINT_LABEL,
  ifEnabled,
  mergeFiles,
  type PodPart,
  requireLiteralFiles,
  type StringMap,
} from '../core';
import { exportersPodPart, type MetricsSettings, type MonitoringManifests } from '../metrics';
import { findOpenServiceWarnings, type NetworkSettings, resolveNetwork } from '../network';
import {
  type ConfigMapPair,
  checkEphemeralStorageLimits,
  checkMounts,
  describeGroup,
  isDurable,
  type MemberSettings,
  resolveExtras,
  resolvePlacement,
  resolvePod,
  type SecuritySettings,
  splitFiles,
} from '../server';
import { checkNotItself } from './external-redis';
import {
  checkRestoredDataSurvives,
  resolveCopy,
  resolveRestore,
  resolveVerification,
} from './jobs';
import { resolveMigration } from './migration';
import { resolveMonitoring } from './monitoring';
import { CONTAINER_NAMES, memberContainers } from './pods';
import { type ProxySettings, resolveProxy } from './proxy';
import type { RedisProps } from './redis-props';
import { SentinelRelease } from './release';
import { type ResolvedServers, resolveServers } from './resolved-servers';
import { filesForJobs, START_SCRIPTS } from './scripts';
import { resolveServices, type ServicesSettings } from './services';
import { checkNeedsNoSentinel } from './single-server';

/** The Jobs that a release can have. Each is both a prop name and a label value. */
const JOB_COMPONENTS = ['verification', 'copy', 'backup', 'restore'] as const;

/** A release's validated settings. Building objects from them raises no further errors. */
export interface ResolvedProps {
  readonly release: SentinelRelease;
  readonly members: MemberSettings;
  readonly security: SecuritySettings;
  readonly network: NetworkSettings;
  readonly services: ServicesSettings;
  readonly metrics: MetricsSettings;
  readonly monitoring: MonitoringManifests;
  readonly proxy?: ProxySettings;
  readonly backup?: JobManifests;
  readonly restore?: RestoreSettings;
  readonly copy?: JobManifests;
  readonly verification?: JobManifests;
  /** The number of logical databases. */
  readonly databases: number;
  /** The members' `tcp-keepalive`. */
  readonly keepaliveSeconds: number;
  /** The files of the members' ConfigMaps. */
  readonly files: ConfigMapPair<StringMap>;
  readonly warnings: string[];
}

/**
 * Checks all props of a release and applies the defaults, before any construct exists. Each step
 * takes what it depends on as arguments.
 *
 * @throws if a prop is invalid, alone or in combination with others
 */
export function resolveProps(
  id: string,
  namespace: string | undefined,
  props: RedisProps,
): ResolvedProps {
  checkType('RedisProps', '', props);
  if (props.members === 1) checkNeedsNoSentinel(props);
  const release = new SentinelRelease(id, namespace, props);
  checkNamespaces(release.namespace, props);

  const servers = resolveServers(release, props);
  const { security, metrics } = servers;
  const pods = resolvePods(release, props, servers);

  // The proxy has metrics even if the members have no exporters.
  const scraped = { ...metrics, enabled: metrics.enabled || release.hasProxy };
  const network = resolveNetwork(scraped, jobLabels(release, props), props.networkPolicy);
  const proxyProps = ifEnabled(props.proxy);
  const proxy = proxyProps && resolveProxy(release, security, proxyProps, metrics.usesHttps);

  // A migration leaves some of the Services out.
  const allServices = resolveServices(release, props.services);
  const migration = resolveMigration(release, security.encryption, allServices, props);
  const services = migration?.services ?? allServices;
  checkSourcesAreExternal(release, services, props);

  const monitoring = resolveMonitoring(release, metrics, services.metrics, {
    maxmemoryPolicy: props.maxmemoryPolicy ?? 'noeviction',
    memoryLimit: servers.resources.memoryLimit,
    storage: servers.storage,
    security,
  });
  const jobs = resolveJobs(release, props, { servers, pods, network, proxy });

  // Each part holds the volumes, containers and files that one feature adds to the members.
  const parts = [
    security.credentials.podPart,
    security.encryption.podPart,
    exportersPodPart(metrics, security, servers.resources.exporter, pods.pod.imagePullPolicy),
    pods.extras,
    migration?.podPart ?? {},
    jobs.restore?.podPart ?? {},
  ];
  const members = resolveMembers(release, props, { servers, pods, parts });
  checkEphemeralStorageLimits(members, servers.settings.defaultVolume);

  return {
    release,
    members,
    security,
    network,
    services,
    metrics,
    monitoring,
    proxy,
    ...jobs,
    databases: servers.settings.databases,
    keepaliveSeconds: servers.settings.keepaliveSeconds,
    files: splitFiles(requireLiteralFiles(withFilesOfParts(servers.files, parts)), START_SCRIPTS),
    warnings: [
      ...servers.warnings,
      ...(migration?.warnings ?? []),
      ...findOpenServiceWarnings(
        { client: services.client, master: services.master, replicas: services.replicas },
        security,
      ),
    ],
  };
}

/** What the pods of the members and of the Jobs have in common. */
interface ResolvedPods extends Pick<MemberSettings, 'pod' | 'placement'> {
  /** The user's own containers, volumes and variables. */
  readonly extras: PodPart;
}

function resolvePods(
  release: SentinelRelease,
  props: RedisProps,
  { metrics, graceSeconds }: ResolvedServers,
): ResolvedPods {
  const taken = { names: CONTAINER_NAMES, ports: [...release.ports, ...metrics.ports] };
  return {
    placement: resolvePlacement(release.group, props.placement, props.development),
    pod: resolvePod(props.pod, graceSeconds),
    extras: resolveExtras(props.pod, taken),
  };
}

/** The pod labels of each Job that the release has. */
function jobLabels(release: SentinelRelease, props: RedisProps): StringMap[] {
  const components = JOB_COMPONENTS.filter((component) => props[component]);
  return components.map((component) => release.componentLabels(component));
}

function checkSourcesAreExternal(
  release: SentinelRelease,
  services: ServicesSettings,
  props: RedisProps,
): void {
  for (const prop of ['migration', 'copy'] as const) {
    const source = props[prop]?.from._settings;
    if (source) checkNotItself(`${prop}.from`, source, release, services);
  }
}

/** The resolved settings that the Jobs depend on. */
interface JobInputs {
  readonly servers: ResolvedServers;
  readonly pods: ResolvedPods;
  readonly network: NetworkSettings;
  readonly proxy?: ProxySettings;
}

function resolveJobs(
  release: SentinelRelease,
  { backup, restore, copy, verification }: RedisProps,
  { servers, pods, network, proxy }: JobInputs,
): Pick<ResolvedProps, 'backup' | 'restore' | 'copy' | 'verification'> {
  if (restore) checkRestoredDataSurvives(release, isDurable(servers));
  const { security, metrics, resources, settings } = servers;
  const { pod, placement, extras } = pods;
  const files = filesForJobs(release, servers.files);
  const shared: JobSettings = { group: release.group, pod, placement, security, network, files };
  const dataset = { memoryLimit: resources.memoryLimit, modules: settings.modules, extras };
  return {
    backup: backup && resolveBackup(release, shared, backup, dataset),
    restore: restore && resolveRestore(release, shared, restore, dataset),
    copy: copy && resolveCopy(release, shared, copy),
    verification:
      verification && resolveVerification(release, shared, verification, metrics, proxy),
  };
}

function resolveMembers(
  release: SentinelRelease,
  props: RedisProps,
  { servers, pods, parts }: { servers: ResolvedServers; pods: ResolvedPods; parts: PodPart[] },
): MemberSettings {
  checkMounts(parts, props.pod, props.metrics?.volumeMounts);
  const containerInputs = { release, group: release.group, pod: pods.pod, parts };
  const resources = { redis: servers.resources.redis, sentinel: servers.sentinelResources };
  return {
    ...containerInputs,
    containers: memberContainers(containerInputs, servers.security.encryption, resources),
    descriptor: describeRelease(release, servers.security, props),
    storage: servers.storage,
    placement: pods.placement,
    // A single server is always the master, so the master Service selects its pod. Other members
    // need a value too: `kubectl apply` would keep a label that `rollout undo` has brought back.
    podLabels: release.hasSentinel ? { [ENDPOINT_LABEL]: 'none' } : release.masterEndpointLabels,
  };
}

/** Builds the descriptor: the summary of an installed release that the CLI reads. */
function describeRelease(
  release: SentinelRelease,
  security: SecuritySettings,
  { migration }: RedisProps,
): Descriptor {
  const descriptor = describeGroup(release, release.group, security);
  if (migration === undefined) return descriptor;
  const { hosts, port, masterName = '' } = migration.from._settings;
  return { ...descriptor, migratesFrom: `${hosts.join(',')}:${port}/${masterName}` };
}

/** Adds the files of each pod part. A part may replace the README, as a migration's does. */
function withFilesOfParts(files: StringMap, parts: PodPart[]): StringMap {
  const readmes = parts.flatMap(({ readme }) => (readme === undefined ? [] : { README: readme }));
  return {
    ...mergeFiles(files, ...parts.map((part) => part.files ?? {})),
    ...mergeFiles(...readmes),
  };
}
