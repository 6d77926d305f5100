import { type JobManifests, type RestoreSettings, resolveBackup } from '../backup';
import {
  checkFiles,
  checkNamespaces,
  checkType,
  type Descriptor,
  ifEnabled,
  type StringMap,
} from '../core';
import { type MetricsSettings, type MonitoringManifests, resolveExporters } from '../metrics';
import { type NetworkSettings, resolveNetwork, warnOfOpenServices } from '../network';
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
import { checkCanEnd, checkNotItself, resolveReplication } from './external-source';
import { resolveCopy, resolveRestore, resolveVerification, warnOfUnverifiedSource } from './jobs';
import { resolveMetrics, resolveMonitoring } from './monitoring';
import { CONTAINER_NAMES, memberContainers, resolveSentinelResources } from './pods';
import { type ProxySettings, resolveProxy } from './proxy';
import type { RedisProps } from './redis-props';
import { SentinelRelease } from './release';
import { memberFiles } from './scripts';
import { resolveServices, type ServicesSettings } from './services';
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
  const release = new SentinelRelease(id, namespace, props);
  checkNamespaces(release.namespace, props);
  const proxyProps = ifEnabled(props.proxy);

  // The members.
  const placement = resolvePlacement(release.group, props.placement, props.development);
  const pod = resolvePod(props.pod);
  const { master } = props.services ?? {};
  const serviceNames = proxyProps
    ? release.proxyServiceNames
    : master && [release.masterServiceName];
  const encryption = resolveEncryption(release, props.tls, serviceNames);
  const metrics = resolveMetrics(release, encryption, props.metrics, props.resources?.exporter);
  const credentials = resolveCredentials(
    release,
    props.auth,
    internalUsers(release, metrics.enabled),
    metrics.readableKeys,
  );
  const users = renderUsers(release, credentials, metrics.readableKeys);
  const security = { credentials, encryption };
  const { settings, storage, resources, warnings } = resolveServer(release, props, security, {
    reserved: RESERVED_IN_REDIS,
    receivesCopies:
      release.members > 1 || [props.restore, props.migration, props.standby].some(Boolean),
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
    users,
  });

  // How they are reached.
  const jobLabels = JOB_COMPONENTS.filter((job) => props[job]).map((job) =>
    release.componentLabels(job),
  );
  const network = resolveNetwork(
    metrics.enabled || release.hasProxy,
    jobLabels,
    props.networkPolicy,
  );
  const proxy = proxyProps && resolveProxy(release, security, proxyProps, metrics.encrypted);
  const allServices = resolveServices(release, props.services);
  const replication = resolveReplication(release, encryption, allServices, props);
  checkCanEnd(release, isDurable({ persistent, settings }));
  const services = replication?.services ?? allServices;
  for (const prop of ['migration', 'standby', 'copy'] as const) {
    const source = props[prop]?.from._settings;
    if (source) checkNotItself(`${prop}.from`, source, release, services);
  }
  const monitoring = resolveMonitoring(release, metrics, services.metrics, {
    maxmemoryPolicy: props.maxmemoryPolicy ?? 'noeviction',
    hasClaims: persistent,
    security,
  });

  // The Jobs.
  const extras = resolveExtras(props.pod, {
    names: CONTAINER_NAMES,
    ports: [...release.ports, ...metrics.ports],
  });
  const shared = { group: release.group, pod, placement, security, network, files };
  const dataset = { memoryLimit: resources.memoryLimit, modules: settings.modules, extras };
  const backup =
    props.backup &&
    resolveBackup(release, shared, props.backup, dataset, {
      // A standby has no master of its own.
      env: props.standby ? [{ name: 'STANDBY', value: 'yes' }] : [],
    });
  const restore = props.restore && resolveRestore(release, shared, props.restore, dataset);
  const copy = props.copy && resolveCopy(release, shared, props.copy);
  const verification =
    props.verification && resolveVerification(release, shared, props.verification, metrics, proxy);

  // What all of this adds to the members' pods.
  const parts = [
    credentials.part,
    encryption.part,
    resolveExporters(metrics, security, resources.exporter, pod.imagePullPolicy),
    extras,
    replication?.part ?? {},
    restore?.part ?? {},
  ];
  checkMounts(parts, props.pod, props.metrics?.volumeMounts);

  const external = (props.migration ?? props.standby)?.from._settings;
  const inputs = { release, group: release.group, pod, parts };
  const containers = memberContainers(inputs, encryption, {
    redis: resources.redis,
    sentinel: sentinelResources.container,
  });
  const descriptor: Descriptor = {
    ...describeGroup(release, release.group, security),
    source: release.replicatesFrom,
    sourceAddress: external && `${external.hosts}:${external.port}/${external.masterName ?? ''}`,
  };

  return {
    release,
    members: { ...inputs, descriptor, storage, placement, containers },
    security,
    network,
    services,
    metrics,
    monitoring,
    proxy,
    backup,
    restore,
    copy,
    verification,
    files: checkFiles(Object.assign({}, files, ...parts.map((part) => part.files))),
    warnings: [
      ...warnings,
      ...sentinelConfig.warnings,
      ...(replication?.warnings ?? []),
      ...warnOfOpenServices(
        { client: services.client, master: services.master, replicas: services.replicas },
        security,
      ),
      ...warnOfUnverifiedSource(props.copy),
    ],
  };
}
