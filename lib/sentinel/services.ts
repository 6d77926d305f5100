import type { ApiObjectProps } from 'cdk8s';
import { refuse } from '../core';
import {
  buildService,
  type CommonServicesSettings,
  resolveClientService,
  resolveCommonServices,
  type ServiceSettings,
  servicePort,
} from '../network';
import type { SentinelRelease } from './release';
import type { ServicesProps } from './services-props';

/**
 * The release's Services, with the user's settings for each. A Service is undefined if the release
 * leaves it out, as it does during a migration.
 */
export interface ServicesSettings extends CommonServicesSettings {
  readonly master?: ServiceSettings;
  readonly replicas?: ServiceSettings;
}

/**
 * Resolves the `services` prop.
 *
 * @throws if a setting is invalid, or configures a Service that the release does not have
 */
export function resolveServices(
  release: SentinelRelease,
  props: ServicesProps = {},
): ServicesSettings {
  checkMasterServiceName(release);
  if (props.clientRedisPort === false && !release.hasSentinel)
    refuse({
      prop: 'services.clientRedisPort',
      reason: 'one server has no Sentinel, so the Service would have no port',
      got: false,
      allowed: 'true, or false with 3, 5, 7 or 9 members',
      fix: 'leave it out',
    });
  if (!release.hasProxy) {
    if (props.master && release.hasSentinel) refuseWithoutProxy('master', props.master);
    if (props.replicas) refuseWithoutProxy('replicas', props.replicas);
  }
  // The `master` and `replicas` Services expose only the Redis port.
  const portCount = 1;
  return {
    ...resolveCommonServices(props, Object.keys(release.clientPorts).length),
    master: resolveClientService(props, 'master', portCount, props.master),
    replicas: resolveClientService(props, 'replicas', portCount, props.replicas),
  };
}

function refuseWithoutProxy(name: 'master' | 'replicas', got: object): never {
  return refuse({
    prop: `services.${name}`,
    reason: 'the release has no such Service',
    got,
    allowed: `${name} with a proxy`,
    fix: 'set proxy: {}, or leave it out',
  });
}

function checkMasterServiceName(release: SentinelRelease): void {
  const otherServiceNames = [
    release.name,
    ...release.memberNames,
    release.headlessServiceName,
    release.metricsServiceName,
    release.replicasServiceName,
    release.proxyMetricsServiceName,
  ];
  if (!otherServiceNames.includes(release.masterServiceName)) return;
  refuse({
    prop: 'services.master.name',
    reason: 'the release uses this name for another Service',
    got: release.masterServiceName,
    allowed: `any name except ${otherServiceNames.join(', ')}`,
    fix: 'choose another, or give the release another name',
  });
}

/** Builds the write Service of the one server. With a proxy, that Service is the proxy's. */
export function directMasterService(
  release: SentinelRelease,
  { master }: ServicesSettings,
): ApiObjectProps | undefined {
  if (release.hasSentinel || master === undefined) return undefined;
  // By number, because the port has another name in the proxy's pods, which succeed the server.
  const ports = [servicePort('tcp-redis', release.redisPort, release.redisPort)];
  const metadata = release.metadata(release.masterServiceName);
  return buildService(metadata, { selector: release.masterEndpointLabels, ports }, master);
}
