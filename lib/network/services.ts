import type { ApiObjectProps } from 'cdk8s';
import { k8s, type StringMap } from '../kubernetes';
import type { Release } from '../release';
import type { ServiceSettings, ServicesSettings } from './service-settings';

/** The Service `<name>-headless`, which the StatefulSet needs for the DNS names of its pods. */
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
 * The Service of one member, with the name of its pod. Its address identifies the member for the
 * lifetime of the release: Redis and Sentinel use addresses only, and the address of a pod changes
 * with each restart. The Service publishes a member before it is ready, because members connect to
 * each other before they are ready.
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

/** The labels that select the pod of one member. */
export function memberSelector({ selectorLabels }: Release, member: string): StringMap {
  return { ...selectorLabels, 'statefulset.kubernetes.io/pod-name': member };
}

/** The Service `<name>` for clients: the Redis and the Sentinel of every member that is ready. */
export function clientService(release: Release, settings: ServiceSettings): ApiObjectProps {
  return memberServiceOf(release, release.name, release.selectorLabels, {}, settings);
}

/** The Service for writes of a release with one member, which needs no proxy to find the master. */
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

// Service meshes read the protocol from the prefix of the name or from appProtocol. It is `tcp` and
// not `redis`, because their filters for Redis support commands only and would break replication.
export function clientPort(name: string, port: number, target = name): k8s.ServicePort {
  return {
    name,
    port,
    targetPort: k8s.IntOrString.fromString(target),
    protocol: 'TCP',
    appProtocol: 'tcp',
  };
}
