import { type k8s, refuse, type StringMap } from '../core';
import { ClientAuthentication, type SecuritySettings } from '../server';
import { checkUnambiguousCidr } from './peer';
import {
  type CommonServicesProps,
  IpFamilyPolicy,
  type RedisServiceProps,
  RedisServiceType,
} from './service-props';

/** What the user adds to a Service. */
export interface ServiceSettings {
  readonly labels?: StringMap;
  readonly annotations?: StringMap;
  readonly spec: k8s.ServiceSpec;
  /** Separate from `spec`, because Kubernetes sets it on a port rather than on the Service. */
  readonly nodePort?: number;
}

/**
 * The Services that every release has, with the user's settings. A Service is undefined if the
 * release leaves it out, as it does during a migration.
 */
export interface CommonServicesSettings {
  readonly client?: ServiceSettings;
  readonly headless?: ServiceSettings;
  readonly members: ServiceSettings;
  readonly metrics?: ServiceSettings;
}

/**
 * Resolves the part of the `services` prop that every release has.
 *
 * @param portCount the number of ports of the client Service
 * @throws if `services.client` is invalid
 */
export function resolveCommonServices(
  props: CommonServicesProps,
  portCount: number,
): CommonServicesSettings {
  const allFamilies = allFamiliesSpec(props);
  // The servers know each member by a single IP address, so the headless Service and the
  // per-member Services use only one IP family.
  const firstFamily = firstFamilySpec(props);
  return {
    client: resolveClientService(props, 'client', portCount, props.client),
    headless: { spec: firstFamily },
    members: { spec: firstFamily },
    metrics: { spec: allFamilies },
  };
}

/** The Service fields for all of the user's IP families. */
function allFamiliesSpec({
  ipFamilies = [],
  ipFamilyPolicy,
}: CommonServicesProps): k8s.ServiceSpec {
  if (ipFamilies.length === 0) return { ipFamilyPolicy };
  const defaultPolicy = ipFamilies.length === 2 ? IpFamilyPolicy.REQUIRE_DUAL_STACK : undefined;
  return { ipFamilies, ipFamilyPolicy: ipFamilyPolicy ?? defaultPolicy };
}

/** The Service fields for only the first of the user's IP families. */
function firstFamilySpec({ ipFamilies = [] }: CommonServicesProps): k8s.ServiceSpec {
  if (ipFamilies.length === 0) return {};
  return { ipFamilies: [ipFamilies[0]], ipFamilyPolicy: IpFamilyPolicy.SINGLE_STACK };
}

/** The types of Services that can be reached from outside the cluster. */
const EXTERNAL_TYPES: string[] = [RedisServiceType.NODE_PORT, RedisServiceType.LOAD_BALANCER];

/** Returns a warning for each Service that lets any outside address in without authentication. */
export function findOpenServiceWarnings(
  services: { readonly [name: string]: ServiceSettings | undefined },
  { credentials, encryption }: SecuritySettings,
): string[] {
  const hasPassword = credentials.internalPassword !== undefined;
  const requiresCertificate = encryption.clientAuthentication === ClientAuthentication.REQUIRED;
  if (hasPassword || requiresCertificate) return [];
  const warnings: string[] = [];
  for (const [name, service] of Object.entries(services)) {
    if (service === undefined || !isOpenToAnyAddress(service.spec)) continue;
    warnings.push(
      `services.${name}: the release has no password, so anyone who reaches this ` +
        `${service.spec.type} Service can read and delete all data; set a password in auth`,
    );
  }
  return warnings;
}

function isOpenToAnyAddress({ type, loadBalancerSourceRanges }: k8s.ServiceSpec): boolean {
  const isExternal = type !== undefined && EXTERNAL_TYPES.includes(type);
  return isExternal && loadBalancerSourceRanges === undefined;
}

/** The settings that Kubernetes accepts only on some types of Services. */
const TYPE_SPECIFIC_FIELDS: { field: keyof RedisServiceProps; types: string[] }[] = [
  { field: 'loadBalancerClass', types: [RedisServiceType.LOAD_BALANCER] },
  { field: 'loadBalancerSourceRanges', types: [RedisServiceType.LOAD_BALANCER] },
  { field: 'nodePort', types: EXTERNAL_TYPES },
  { field: 'externalTrafficPolicy', types: EXTERNAL_TYPES },
];

/**
 * Resolves the prop `services.<name>` of a client-facing Service.
 *
 * @param portCount the number of ports of the Service
 * @throws if a CIDR range is ambiguous, or a setting does not fit the Service's type or ports
 */
export function resolveClientService(
  common: CommonServicesProps,
  name: string,
  portCount: number,
  props: RedisServiceProps = {},
): ServiceSettings {
  const path = `services.${name}`;
  const type = props.type ?? RedisServiceType.CLUSTER_IP;
  for (const { field, types } of TYPE_SPECIFIC_FIELDS) {
    if (props[field] === undefined || types.includes(type)) continue;
    refuse({
      prop: `${path}.${field}`,
      reason: `Kubernetes rejects this setting on a Service of type ${type}`,
      got: props[field],
      allowed: `${field} with type ${types.join(' or ')}`,
      fix: 'set the type, or leave the setting out',
    });
  }
  if (props.nodePort !== undefined && portCount > 1)
    refuse({
      prop: `${path}.nodePort`,
      reason: `the Service has ${portCount} ports, which cannot share one node port`,
      got: props.nodePort,
      allowed: 'nodePort for a Service with one port',
      fix: 'leave it out, or set the ports with a JSON patch',
    });
  for (const [index, cidr] of (props.loadBalancerSourceRanges ?? []).entries()) {
    checkUnambiguousCidr(`${path}.loadBalancerSourceRanges[${index}]`, cidr);
  }
  return {
    labels: props.labels ?? {},
    annotations: props.annotations ?? {},
    spec: {
      ...allFamiliesSpec(common),
      type: props.type,
      loadBalancerClass: props.loadBalancerClass,
      loadBalancerSourceRanges: props.loadBalancerSourceRanges,
      externalTrafficPolicy: props.externalTrafficPolicy,
      trafficDistribution: props.trafficDistribution,
    },
    nodePort: props.nodePort,
  };
}
