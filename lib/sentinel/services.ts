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
  /** The name of the `master` Service, if it selects the only member and not a proxy. */
  readonly directMaster?: string;
}

/**
 * Resolves the `services` prop.
 *
 * @throws if a setting is invalid, or the release does not have the Service
 */
export function resolveServices(
  release: SentinelRelease,
  props: ServicesProps = {},
): ServicesSettings {
  checkMasterServiceName(release);
  // A single member is always the master, so a Service can select it without a proxy.
  const hasDirectMaster = props.master !== undefined && release.members === 1;
  if (!release.hasProxy) {
    if (props.master && !hasDirectMaster) refuseWithoutProxy('master', props.master);
    if (props.replicas) refuseWithoutProxy('replicas', props.replicas);
  }
  return {
    ...resolveCommonServices(props, release.ports.length),
    master: resolveClientService(props, 'master', 1, props.master),
    replicas: resolveClientService(props, 'replicas', 1, props.replicas),
    directMaster: hasDirectMaster ? release.masterServiceName : undefined,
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
  const taken = [
    release.name,
    ...release.memberNames,
    release.headlessServiceName,
    release.metricsServiceName,
    release.replicasServiceName,
    release.proxyMetricsServiceName,
  ];
  if (!taken.includes(release.masterServiceName)) return;
  refuse({
    prop: 'services.master.name',
    reason: 'the release uses this name for another Service',
    got: release.masterServiceName,
    allowed: `any name except ${taken.join(', ')}`,
    fix: 'choose another, or give the release another name',
  });
}

/** Builds the write Service of a single-member release, which needs no proxy. */
export function directMasterService(
  release: SentinelRelease,
  { directMaster: name, master }: ServicesSettings,
): ApiObjectProps | undefined {
  if (name === undefined || master === undefined) return undefined;
  const ports = [servicePort('tcp-redis', release.redisPort)];
  return buildService(release.metadata(name), { selector: release.selectorLabels, ports }, master);
}
