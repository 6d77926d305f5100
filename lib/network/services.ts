import type { ApiObjectProps } from 'cdk8s';
import { k8s, type StringMap } from '../core';
import type { Release } from '../server';
import type { ServiceSettings, ServicesSettings } from './service-settings';

/** Builds the `<name>-headless` Service, which gives the StatefulSet's pods their DNS names. */
export function headlessService(release: Release, settings: ServiceSettings): ApiObjectProps {
  const spec = { clusterIp: 'None', publishNotReadyAddresses: true };
  return memberServiceOf(
    release,
    release.headlessServiceName,
    release.selectorLabels,
    spec,
    settings,
  );
}

/**
 * Builds a member's Service, named after its pod. Its cluster IP identifies the member for the
 * lifetime of the release, because Redis and Sentinel use only IP addresses and a pod's IP changes
 * when it is recreated. It publishes unready addresses, because members must connect to each other
 * to become ready.
 */
export function memberService(
  release: Release,
  member: string,
  settings: ServiceSettings,
): ApiObjectProps {
  return memberServiceOf(
    release,
    member,
    memberSelector(release, member),
    { publishNotReadyAddresses: true },
    settings,
  );
}

/** The labels that select one member's pod. */
export function memberSelector({ selectorLabels }: Release, member: string): StringMap {
  return { ...selectorLabels, 'statefulset.kubernetes.io/pod-name': member };
}

/** Builds the `<name>` client Service, which exposes Redis and Sentinel on every ready member. */
export function clientService(release: Release, settings: ServiceSettings): ApiObjectProps {
  return memberServiceOf(release, release.name, release.selectorLabels, {}, settings);
}

/** Builds the write Service of a single-member release, which needs no proxy. */
export function directMasterService(
  release: Release,
  { directMaster: name, master }: ServicesSettings,
): ApiObjectProps | undefined {
  if (name === undefined || master === undefined) return undefined;
  const ports = [clientPort('tcp-redis', release.redisPort)];
  return service(release.metadata(name), { selector: release.selectorLabels, ports }, master);
}

function memberServiceOf(
  release: Release,
  name: string,
  selector: StringMap,
  spec: k8s.ServiceSpec,
  settings: ServiceSettings,
): ApiObjectProps {
  const ports = [
    clientPort('tcp-redis', release.redisPort),
    clientPort('tcp-sentinel', release.sentinelPort),
  ];
  return service(release.metadata(name), { ...spec, selector, ports }, settings);
}

/** A Service with the labels, annotations and settings that the user adds. */
export function service(
  metadata: k8s.ObjectMeta,
  spec: k8s.ServiceSpec,
  settings: ServiceSettings,
): ApiObjectProps {
  const annotations = { ...metadata.annotations, ...settings.annotations };
  return k8s.KubeService.manifest({
    metadata: {
      ...metadata,
      labels: { ...metadata.labels, ...settings.labels },
      annotations: Object.keys(annotations).length > 0 ? annotations : undefined,
    },
    spec: {
      ...spec,
      ...settings.spec,
      ports: spec.ports?.map((port) => ({ ...port, nodePort: settings.nodePort })),
    },
  });
}

// Service meshes detect the protocol from the name prefix or appProtocol. Use `tcp` rather than
// `redis`, because their Redis filters handle only commands and would break replication.
export function clientPort(name: string, port: number, target = name): k8s.ServicePort {
  return {
    name,
    port,
    targetPort: k8s.IntOrString.fromString(target),
    protocol: 'TCP',
    appProtocol: 'tcp',
  };
}
