import { type k8s, refuse, type StringMap } from '../core';
import { ClientAuthentication, type SecuritySettings } from '../server';
import { checkUnambiguous } from './peer';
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
  props: CommonServicesProps,
  portCount: number,
): CommonServicesSettings {
  const { oneFamily, families } = resolveFamilies(props);
  return {
    ipFamilies: families.ipFamilies,
    client: resolveClientService(props, 'client', portCount, props.client),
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
 * @throws if a range is ambiguous, or a setting needs another type of Service
 */
export function resolveClientService(
  common: CommonServicesProps,
  name: string,
  portCount: number,
  props: RedisServiceProps = {},
): ServiceSettings {
  const path = `services.${name}`;
  const type = props.type ?? RedisServiceType.CLUSTER_IP;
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
    labels: props.labels ?? {},
    annotations: props.annotations ?? {},
    spec: {
      ...resolveFamilies(common).families,
      type: props.type,
      loadBalancerClass: props.loadBalancerClass,
      loadBalancerSourceRanges: props.loadBalancerSourceRanges?.map((cidr, index) =>
        checkUnambiguous(`${path}.loadBalancerSourceRanges[${index}]`, cidr),
      ),
      externalTrafficPolicy: props.externalTrafficPolicy,
    },
    nodePort: props.nodePort,
  };
}
