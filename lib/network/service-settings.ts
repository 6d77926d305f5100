import {
  dnsLabel,
  type k8s,
  refuse,
  type StringMap,
  userAnnotations,
  userLabels,
  warn,
  wholeNumber,
} from '../core';
import type { Release } from '../server';
import { ClientAuthentication, type SecuritySettings } from '../server';
import { checkCidr } from './peer';
import {
  IpFamilyPolicy,
  type RedisServiceProps,
  RedisServiceType,
  type ServicesProps,
} from './service-props';

/** What the user adds to a Service. */
export interface ServiceSettings {
  readonly labels: StringMap;
  readonly annotations: StringMap;
  readonly spec: k8s.ServiceSpec;
  /** The node port. */
  readonly nodePort?: number;
}

type ServiceName = 'client' | 'master' | 'replicas' | 'headless' | 'members' | 'metrics';

/** The release's Services, with the user's settings for each. Withheld Services are absent. */
export interface ServicesSettings extends Readonly<Partial<Record<ServiceName, ServiceSettings>>> {
  readonly members: ServiceSettings;
  readonly ipFamilies?: string[];
  /** The name of `master`, if it selects the only member and not a proxy. */
  readonly directMaster?: string;
}

/**
 * Resolves the `services` prop.
 *
 * @throws if a label, an annotation, a range or a port is invalid, a setting needs another type of
 * Service, or the release does not have the Service
 */
export function resolveServices(release: Release, props: ServicesProps = {}): ServicesSettings {
  const reserved = release.reservedLabels;
  const directMaster = directMasterName(release, props);
  for (const name of ['master', 'replicas'] as const) {
    if (props[name] === undefined || release.hasProxy) continue;
    if (name === 'master' && directMaster !== undefined) continue;
    refuse({
      prop: `services.${name}`,
      reason: 'the release has no such Service',
      got: props[name],
      allowed: `${name} with a proxy`,
      fix: 'set proxy: {}, or leave it out',
    });
  }
  const { oneFamily, families } = resolveFamilies(props);
  const internal = (spec: k8s.ServiceSpec) => ({ labels: {}, annotations: {}, spec });
  const forClients = (name: 'client' | 'master' | 'replicas', ports: number) => {
    const service = settings(name, reserved, ports, props[name] ?? {});
    return { ...service, spec: { ...families, ...service.spec } };
  };
  return {
    ipFamilies: families.ipFamilies,
    client: forClients('client', 2),
    headless: internal(oneFamily),
    members: internal(oneFamily),
    metrics: internal(families),
    master: forClients('master', 1),
    replicas: forClients('replicas', 1),
    directMaster,
  };
}

/** A single member is always the master, so a Service can select it without a proxy. */
function directMasterName(release: Release, { master }: ServicesProps): string | undefined {
  const prop = 'services.master.name';
  if (master?.name === undefined)
    return master && release.members === 1 ? release.masterServiceName : undefined;
  const { name, memberNames, headlessServiceName, metricsServiceName } = release;
  const taken = [name, ...memberNames, headlessServiceName, metricsServiceName];
  if (release.members > 1 || taken.includes(master.name))
    refuse({
      prop,
      reason:
        release.members > 1
          ? "the name of the proxy's Service is fixed"
          : 'the release already has a Service with this name',
      got: master.name,
      allowed: `with members: 1, any name except ${taken.join(', ')}`,
      fix: `leave it out, and connect to ${release.masterServiceName}`,
    });
  return dnsLabel(prop, master.name, 63, 'the name of a Service');
}

/**
 * The IP families for client and metrics Services, and the single family for member Services. Redis
 * and Sentinel identify a member by one address.
 */
function resolveFamilies({ ipFamilies, ipFamilyPolicy }: ServicesProps): {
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

const OUTSIDE = [RedisServiceType.NODE_PORT, RedisServiceType.LOAD_BALANCER];

/** Warns about Services that offer a release without authentication to any outside address. */
export function warnOfOpenServices(
  release: Release,
  services: ServicesSettings,
  { credentials, encryption }: SecuritySettings,
): void {
  if (credentials.internal || encryption.clientAuthentication === ClientAuthentication.REQUIRED)
    return;
  for (const name of ['client', 'master', 'replicas'] as const) {
    const { type, loadBalancerSourceRanges } = services[name]?.spec ?? {};
    if (!OUTSIDE.some((each) => each === type) || loadBalancerSourceRanges) continue;
    warn(
      release.name,
      `services.${name}: the release has no password, so anyone who reaches this ${type} ` +
        'Service can read and delete all data; set a password in auth',
    );
  }
}

/** The types of Services that each setting needs. */
const NEEDS = {
  loadBalancerClass: [RedisServiceType.LOAD_BALANCER],
  loadBalancerSourceRanges: [RedisServiceType.LOAD_BALANCER],
  nodePort: OUTSIDE,
  externalTrafficPolicy: OUTSIDE,
};

function settings(
  name: string,
  reserved: StringMap,
  ports: number,
  props: RedisServiceProps,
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
  for (const [field, types] of Object.entries(NEEDS) as [
    keyof typeof NEEDS,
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
  if (props.nodePort !== undefined && ports > 1)
    refuse({
      prop: `${path}.nodePort`,
      reason: `the Service has ${ports} ports, which cannot share one node port`,
      got: props.nodePort,
      allowed: 'nodePort for a Service with one port: master, replicas',
      fix: 'leave it out, or set the ports with a JSON patch',
    });
  return {
    labels: userLabels(`${path}.labels`, props.labels ?? {}, reserved),
    annotations: userAnnotations(`${path}.annotations`, props.annotations ?? {}, []),
    spec: {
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
