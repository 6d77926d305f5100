import type { k8s, StringMap } from '../core';
import type { MetricsSettings } from '../metrics';
import {
  type ResolvedServer,
  resolveCredentials,
  resolveEncryption,
  resolveServer,
  type SecuritySettings,
} from '../server';
import { checkBusyThreshold, parseSentinelConfig, RESERVED_IN_REDIS } from './configuration';
import { resolveGracePeriod } from './grace-period';
import { resolveMetrics } from './monitoring';
import { resolveSentinelResources, validateCpuLimits } from './pods';
import type { RedisProps } from './redis-props';
import type { SentinelRelease } from './release';
import { memberFiles } from './scripts';
import { checkUsersNeedNoSentinel } from './single-server';
import { internalUsers, renderUsers } from './users';

/** How the servers, Sentinels and exporters are configured. All other features build on this. */
export interface ResolvedServers extends ResolvedServer {
  readonly security: SecuritySettings;
  readonly metrics: MetricsSettings;
  readonly sentinelResources: k8s.ResourceRequirements;
  /** The members' `terminationGracePeriodSeconds`. */
  readonly graceSeconds: number;
  /** The scripts and config files. */
  readonly files: StringMap;
}

/** @throws if a prop is invalid, alone or in combination with others */
export function resolveServers(release: SentinelRelease, props: RedisProps): ResolvedServers {
  // The exporters depend on TLS, and the users depend on the exporters.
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

  const server = resolveServer(release, props, security, {
    reserved: RESERVED_IN_REDIS,
    isSingleServer: !release.hasSentinel,
    // The one server gets a full sync only from a backup.
    receivesFullSyncs: release.hasSentinel || props.restore !== undefined,
  });
  if (release.hasSentinel)
    checkBusyThreshold(props.redisConfig ?? {}, release.failover.downAfterMilliseconds);
  const sentinelConfig = parseSentinelConfig(
    props.sentinelConfig ?? {},
    { engine: release.engine, modules: [] },
    release.masterName,
  );
  const sentinelResources = resolveSentinelResources(release, props.resources?.sentinel);
  const { graceSeconds, copySeconds } = resolveGracePeriod(release, server, props.pod);

  const files = memberFiles(release, {
    settings: server.settings,
    security,
    storage: server.storage,
    sentinelDirectives: sentinelConfig.directives,
    sentinelMemoryLimit: sentinelResources.memoryLimit,
    usersAcl,
    copySeconds,
  });

  return {
    ...server,
    security,
    metrics,
    sentinelResources: sentinelResources.container,
    graceSeconds,
    files,
    warnings: [
      ...server.warnings,
      ...sentinelConfig.warnings,
      ...validateCpuLimits(release, props.resources),
    ],
  };
}

/** The Services for clients without Sentinel support, which the certificate must also name. */
function extraServiceNames(release: SentinelRelease): string[] | undefined {
  if (release.hasProxy) return release.proxyServiceNames;
  if (!release.hasSentinel) return [release.masterServiceName];
  return undefined;
}
