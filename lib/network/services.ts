import type { ApiObjectProps } from 'cdk8s';
import { k8s, type ReplicaGroup } from '../core';
import type { Release } from '../server';
import type { ServiceSettings } from './service-settings';

type NamedPorts = ReplicaGroup['ports'];

/** Builds the `<name>-headless` Service, which gives the members their DNS names. */
export function headlessService(
  release: Release,
  ports: NamedPorts,
  settings: ServiceSettings,
): ApiObjectProps {
  const spec = {
    clusterIp: 'None',
    publishNotReadyAddresses: true,
    selector: release.selectorLabels,
    ports: servicePorts(ports),
  };
  return buildService(release.metadata(release.headlessServiceName), spec, settings);
}

/**
 * Builds a Service for each member of a group, named after its pod. The servers know each other
 * only by IP address, and a pod's IP changes when it is recreated, so the Service's cluster IP is
 * the member's permanent address. The Service includes the pod even while it is unready, because
 * members must connect to each other to become ready.
 */
export function memberServices(
  release: Release,
  group: ReplicaGroup,
  settings: ServiceSettings,
): ApiObjectProps[] {
  return group.memberNames.map((member) => {
    const selector = { ...group.selectorLabels, 'statefulset.kubernetes.io/pod-name': member };
    const spec = { publishNotReadyAddresses: true, selector, ports: servicePorts(group.ports) };
    return buildService(release.metadata(member, group.annotations), spec, settings);
  });
}

/** Builds the `<name>` client Service, which exposes these ports of every ready member. */
export function clientService(
  release: Release,
  ports: NamedPorts,
  settings: ServiceSettings,
): ApiObjectProps {
  const spec = { selector: release.selectorLabels, ports: servicePorts(ports) };
  return buildService(release.metadata(release.name), spec, settings);
}

function servicePorts(ports: NamedPorts): k8s.ServicePort[] {
  return Object.entries(ports).map(([name, port]) => servicePort(name, port));
}

/** A Service with the labels, annotations and settings that the user adds. */
export function buildService(
  metadata: k8s.ObjectMeta,
  spec: k8s.ServiceSpec,
  settings: ServiceSettings,
): ApiObjectProps {
  return k8s.KubeService.manifest({
    metadata: {
      ...metadata,
      labels: { ...metadata.labels, ...settings.labels },
      annotations: { ...metadata.annotations, ...settings.annotations },
    },
    spec: {
      ...spec,
      ...settings.spec,
      ports: spec.ports?.map((port) => ({ ...port, nodePort: settings.nodePort })),
    },
  });
}

/**
 * A Service port that forwards to the container port named `target`. Service meshes read the
 * protocol from `appProtocol` or from the name's prefix. We declare `tcp` rather than `redis`,
 * because a mesh's Redis filter handles only commands, and would break replication.
 */
export function servicePort(
  name: string,
  port: number,
  target: string | number = name,
): k8s.ServicePort {
  return {
    name,
    port,
    targetPort:
      typeof target === 'number'
        ? k8s.IntOrString.fromNumber(target)
        : k8s.IntOrString.fromString(target),
    protocol: 'TCP',
    appProtocol: 'tcp',
  };
}
