import {
  type Dataset,
  type JobManifests,
  type JobSettings,
  type RestoreSettings,
  resolveBackup,
} from '../backup';
import {
  checkNamespaces,
  checkType,
  type Descriptor,
  ifEnabled,
  mergeFiles,
  type PodPart,
  requireLiteralFiles,
  type StringMap,
} from '../core';
import { exportersPodPart, type MetricsSettings, type MonitoringManifests } from '../metrics';
import { findOpenServiceWarnings, type NetworkSettings, resolveNetwork } from '../network';
import {
  checkMounts,
  describeGroup,
  isDurable,
  type MemberSettings,
  resolveCredentials,
  resolveEncryption,
  resolveExtras,
  resolvePlacement,
  resolvePod,
  resolveServer,
  type SecuritySettings,
} from '../server';
import { parseSentinelConfig, RESERVED_IN_REDIS } from './configuration';
import { checkNotItself } from './external-redis';
import {
  checkRestoredDataSurvives,
  findUnverifiedSourceWarnings,
  resolveCopy,
  resolveRestore,
  resolveVerification,
} from './jobs';
import { resolveMigration } from './migration';
import { resolveMetrics, resolveMonitoring } from './monitoring';
import { CONTAINER_NAMES, memberContainers, resolveSentinelResources } from './pods';
import { type ProxySettings, resolveProxy } from './proxy';
import type { RedisProps } from './redis-props';
import { SentinelRelease } from './release';
import { filesForJobs, memberFiles } from './scripts';
import { resolveServices, type ServicesSettings } from './services';
import { checkNeedsNoSentinel, checkUsersNeedNoSentinel } from './single-server';
import { internalUsers, renderUsers } from './users';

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
  /** The files of the members' ConfigMap. */
  readonly files: StringMap;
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
  const proxyProps = ifEnabled(props.proxy);

  // The members.
  const placement = resolvePlacement(release.group, props.placement, props.development);
  const pod = resolvePod(props.pod);
  const encryption = resolveEncryption(release, props.tls, extraServiceNames(release));
  const metrics = resolveMetrics(release, encryption, props.metrics, props.resources?.exporter);
  const credentials = resolveCredentials(
    release,
    props.auth,
    internalUsers(release, metrics.enabled),
    metrics.readableKeys,
  );
  if (!release.hasSentinel) checkUsersNeedNoSentinel(credentials.users);
  const usersAcl = renderUsers(release, credentials, metrics.readableKeys);
  const security = { credentials, encryption };
  const { settings, storage, resources, warnings } = resolveServer(release, props, security, {
    reserved: RESERVED_IN_REDIS,
    isSingleServer: !release.hasSentinel,
    // The one server gets a full sync only from a backup.
    receivesFullSyncs: release.hasSentinel || props.restore !== undefined,
  });
  const sentinelConfig = parseSentinelConfig(
    props.sentinelConfig ?? {},
    { engine: release.engine, modules: [] },
    release.masterName,
  );
  const sentinelResources = resolveSentinelResources(props.resources?.sentinel);
  const persistent = storage.claimTemplate !== undefined;
  const files = memberFiles(release, {
    settings,
    security,
    persistent,
    sentinelDirectives: sentinelConfig.directives,
    sentinelMemoryLimit: sentinelResources.memoryLimit,
    usersAcl,
  });

  // The network and the proxy. The proxy has metrics even if the members have no exporters.
  const hasMetrics = metrics.enabled || release.hasProxy;
  const network = resolveNetwork(hasMetrics, jobLabels(release, props), props.networkPolicy);
  const proxy = proxyProps && resolveProxy(release, security, proxyProps, metrics.usesHttps);

  // The Services. A migration leaves some of them out.
  const allServices = resolveServices(release, props.services);
  const migration = resolveMigration(release, encryption, allServices, props);
  const services = migration?.services ?? allServices;
  checkSourcesAreExternal(release, services, props);

  // Monitoring.
  const monitoring = resolveMonitoring(release, metrics, services.metrics, {
    maxmemoryPolicy: props.maxmemoryPolicy ?? 'noeviction',
    hasClaims: persistent,
    security,
  });

  // The Jobs.
  if (props.restore) checkRestoredDataSurvives(release, isDurable({ persistent, settings }));
  const extras = resolveExtras(props.pod, {
    names: CONTAINER_NAMES,
    ports: [...release.ports, ...metrics.ports],
  });
  const jobFiles = filesForJobs(release, files);
  const shared = { group: release.group, pod, placement, security, network, files: jobFiles };
  const dataset = { memoryLimit: resources.memoryLimit, modules: settings.modules, extras };
  const jobs = resolveJobs(release, props, { shared, dataset, metrics, proxy });

  // The members' pods. Each part holds the volumes, containers and files that one feature adds.
  const parts = [
    credentials.podPart,
    encryption.podPart,
    exportersPodPart(metrics, security, resources.exporter, pod.imagePullPolicy),
    extras,
    migration?.podPart ?? {},
    jobs.restore?.podPart ?? {},
  ];
  checkMounts(parts, props.pod, props.metrics?.volumeMounts);

  const containerInputs = { release, group: release.group, pod, parts };
  const containers = memberContainers(containerInputs, encryption, {
    redis: resources.redis,
    sentinel: sentinelResources.container,
  });
  const descriptor = describeRelease(release, security, props);
  const podLabels = release.hasSentinel ? {} : release.masterEndpointLabels;

  return {
    release,
    members: { ...containerInputs, descriptor, storage, placement, podLabels, containers },
    security,
    network,
    services,
    metrics,
    monitoring,
    proxy,
    ...jobs,
    files: requireLiteralFiles(withFilesOfParts(files, parts)),
    warnings: [
      ...warnings,
      ...sentinelConfig.warnings,
      ...(migration?.warnings ?? []),
      ...findOpenServiceWarnings(
        { client: services.client, master: services.master, replicas: services.replicas },
        security,
      ),
      ...findUnverifiedSourceWarnings(props.copy),
    ],
  };
}

/** The Services for clients without Sentinel support, which the certificate must also name. */
function extraServiceNames(release: SentinelRelease): string[] | undefined {
  if (release.hasProxy) return release.proxyServiceNames;
  if (!release.hasSentinel) return [release.masterServiceName];
  return undefined;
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
  readonly shared: JobSettings;
  readonly dataset: Dataset;
  readonly metrics: MetricsSettings;
  readonly proxy?: ProxySettings;
}

function resolveJobs(
  release: SentinelRelease,
  { backup, restore, copy, verification }: RedisProps,
  { shared, dataset, metrics, proxy }: JobInputs,
): Pick<ResolvedProps, 'backup' | 'restore' | 'copy' | 'verification'> {
  return {
    backup: backup && resolveBackup(release, shared, backup, dataset),
    restore: restore && resolveRestore(release, shared, restore, dataset),
    copy: copy && resolveCopy(release, shared, copy),
    verification:
      verification && resolveVerification(release, shared, verification, metrics, proxy),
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
