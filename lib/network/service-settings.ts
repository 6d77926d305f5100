import {
  type k8s,
  refuse,
  type StringMap,
  userAnnotations,
  userLabels,
  wholeNumber,
} from '../core';
import { ClientAuthentication, type Release, type SecuritySettings } from '../server';
import { checkCidr } from './peer';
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
  /** The node port. */
  readonly nodePort?: number;
}

/** The Services that every release has, with the user's settings. Withheld Services are absent. */
export interface CommonServicesSettings {
  readonly client?: ServiceSettings;
  readonly headless?: ServiceSettings;
  readonly members: ServiceSettings;
  readonly metrics?: ServiceSettings;
  readonly ipFamilies?: string[];
}

/**
 * Resolves the part of the `services` prop that every release has.
 *
 * @param portCount the number of ports of the client Service
 * @throws as `resolveClientService()` does
 */
export function resolveCommonServices(
  release: Release,
  props: CommonServicesProps,
  portCount: number,
): CommonServicesSettings {
  const { oneFamily, families } = resolveFamilies(props);
  return {
    ipFamilies: families.ipFamilies,
    client: resolveClientService(release, props, 'client', portCount, props.client),
    headless: { spec: oneFamily },
    members: { spec: oneFamily },
    metrics: { spec: families },
  };
}

/**
 * The IP families for client and metrics Services, and the single family for member Services,
 * because servers identify a member by one address.
 */
function resolveFamilies({ ipFamilies, ipFamilyPolicy }: CommonServicesProps): {
  families: k8s.ServiceSpec;
  oneFamily: k8s.ServiceSpec;
} {
  if (!ipFamilies?.length) return { families: { ipFamilyPolicy }, oneFamily: {} };
  const two = ipFamilies.length === 2;
  return {
    families: {
      ipFamilies,
      ipFamilyPolicy: ipFamilyPolicy ?? (two ? IpFamilyPolicy.REQUIRE_DUAL_STACK : undefined),
    },
    oneFamily: { ipFamilies: [ipFamilies[0]], ipFamilyPolicy: IpFamilyPolicy.SINGLE_STACK },
  };
}

const EXTERNAL_TYPES = [RedisServiceType.NODE_PORT, RedisServiceType.LOAD_BALANCER];

/** Warns about Services that offer a release without authentication to any outside address. */
export function warnOfOpenServices(
  services: { readonly [name: string]: ServiceSettings | undefined },
  { credentials, encryption }: SecuritySettings,
): string[] {
  if (credentials.internal || encryption.clientAuthentication === ClientAuthentication.REQUIRED)
    return [];
  return Object.entries(services).flatMap(([name, service]) => {
    const { type, loadBalancerSourceRanges } = service?.spec ?? {};
    if (!EXTERNAL_TYPES.some((each) => each === type) || loadBalancerSourceRanges) return [];
    return [
      `services.${name}: the release has no password, so anyone who reaches this ${type} ` +
        'Service can read and delete all data; set a password in auth',
    ];
  });
}

/** The types of Services that each setting needs. */
const REQUIRED_TYPES = {
  loadBalancerClass: [RedisServiceType.LOAD_BALANCER],
  loadBalancerSourceRanges: [RedisServiceType.LOAD_BALANCER],
  nodePort: EXTERNAL_TYPES,
  externalTrafficPolicy: EXTERNAL_TYPES,
};

/**
 * Resolves the prop `services.<name>` of a client-facing Service.
 *
 * @throws if a label, an annotation, a range or a port is invalid, or a setting needs another type
 * of Service
 */
export function resolveClientService(
  release: Release,
  common: CommonServicesProps,
  name: string,
  portCount: number,
  props: RedisServiceProps = {},
): ServiceSettings {
  const path = `services.${name}`;
  const type = props.type ?? RedisServiceType.CLUSTER_IP;
  if (props.loadBalancerSourceRanges?.length === 0) {
    refuse({
      prop: `${path}.loadBalancerSourceRanges`,
      reason: 'Kubernetes treats an empty list as allowing every address',
      got: [],
      allowed: 'at least one range',
      fix: "list the clients' CIDR ranges, or write ['0.0.0.0/0'] to allow every IPv4 address",
    });
  }
  for (const [field, types] of Object.entries(REQUIRED_TYPES) as [
    keyof typeof REQUIRED_TYPES,
    RedisServiceType[],
  ][]) {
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
  return {
    labels: userLabels(`${path}.labels`, props.labels ?? {}, release.reservedLabels),
    annotations: userAnnotations(`${path}.annotations`, props.annotations ?? {}, []),
    spec: {
      ...resolveFamilies(common).families,
      type: props.type,
      loadBalancerClass: props.loadBalancerClass,
      loadBalancerSourceRanges: props.loadBalancerSourceRanges?.map((cidr, index) =>
        checkCidr(`${path}.loadBalancerSourceRanges[${index}]`, cidr),
      ),
      externalTrafficPolicy: props.externalTrafficPolicy,
    },
    nodePort:
      props.nodePort === undefined
        ? undefined
        : wholeNumber(`${path}.nodePort`, props.nodePort, { minimum: 1, maximum: 65535 }),
  };
}
