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
    ports: clientPorts(ports),
  };
  return buildService(release.metadata(release.headlessServiceName), spec, settings);
}

/**
 * Builds a Service for each member of a group, named after its pod. The cluster IP identifies the
 * member for the lifetime of the release, because the servers use only IP addresses and a pod's IP
 * changes when it is recreated. It publishes unready addresses, because members must connect to
 * each other to become ready.
 */
export function memberServices(
  release: Release,
  group: ReplicaGroup,
  settings: ServiceSettings,
): ApiObjectProps[] {
  return group.memberNames.map((member) => {
    const selector = { ...group.selectorLabels, 'statefulset.kubernetes.io/pod-name': member };
    const spec = { publishNotReadyAddresses: true, selector, ports: clientPorts(group.ports) };
    return buildService(release.metadata(member, group.annotations), spec, settings);
  });
}

/** Builds the `<name>` client Service, which exposes these ports of every ready member. */
export function clientService(
  release: Release,
  ports: NamedPorts,
  settings: ServiceSettings,
): ApiObjectProps {
  const spec = { selector: release.selectorLabels, ports: clientPorts(ports) };
  return buildService(release.metadata(release.name), spec, settings);
}

function clientPorts(ports: NamedPorts): k8s.ServicePort[] {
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
 * A Service port that forwards to the container port named `target`. Service meshes detect the
 * protocol from the name's prefix or from `appProtocol`. It is `tcp` rather than `redis`, because
 * their Redis filters handle only commands, and would break replication.
 */
export function servicePort(name: string, port: number, target = name): k8s.ServicePort {
  return {
    name,
    port,
    targetPort: k8s.IntOrString.fromString(target),
    protocol: 'TCP',
    appProtocol: 'tcp',
  };
}
