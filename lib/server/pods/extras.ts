// The environment variables, volumes and containers that the user adds to the member pods.
//
// This file repeats checks that Kubernetes makes for a pod, because before 1.34 the API server does
// not validate the pod template of a StatefulSet. It accepts an invalid template, and the rollout
// then deletes a member that it cannot recreate.

import { checkNames, type k8s, type PodPart, refuse } from '../../core';
import type { RedisPodProps } from './pod-props';
import { restrictedContext } from './security-context';

/**
 * Resolves the user's environment variables, volumes, mounts and containers. A container without a
 * security context gets one that meets the `restricted` Pod Security Standard.
 *
 * @param reserved the names and ports of the release's own containers
 * @throws if the release or another element of the list has the same name, path or port
 */
export function resolveExtras(
  props: RedisPodProps = {},
  reserved: { readonly names: string[]; readonly ports: number[] },
): PodPart {
  const mounts = props.volumeMounts ?? [];
  const volumes = props.volumes ?? [];
  const initContainers = (props.initContainers ?? []).map(withSecurityContext);
  const sidecars = (props.sidecars ?? []).map(withSecurityContext);
  checkNames('pod.env', 'variable', props.env ?? []);
  checkNames('pod.volumes', 'volume', volumes);
  checkVolumeSources(volumes);
  checkNames('pod.initContainers', 'container', initContainers, reserved.names);
  checkNames('pod.sidecars', 'container', sidecars, reserved.names);
  checkSidecarNames(sidecars, initContainers);
  checkPorts(listeningPorts(sidecars, initContainers), reserved.ports);
  checkImages('pod.initContainers', initContainers);
  checkImages('pod.sidecars', sidecars);
  return {
    redisEnv: props.env,
    redisMounts: mounts,
    volumes,
    initContainers,
    containers: sidecars,
  };
}

function withSecurityContext(container: k8s.Container): k8s.Container {
  return { ...container, securityContext: container.securityContext ?? restrictedContext() };
}

function checkSidecarNames(sidecars: k8s.Container[], initContainers: k8s.Container[]): void {
  const initNames = initContainers.map(({ name }) => name);
  const index = sidecars.findIndex(({ name }) => initNames.includes(name));
  if (index < 0) return;
  refuse({
    prop: `pod.sidecars[${index}].name`,
    reason: 'an init container already has this name',
    got: sidecars[index].name,
    allowed: 'unique names',
    fix: 'rename one of them',
  });
}

function checkImages(prop: string, containers: k8s.Container[]): void {
  const index = containers.findIndex(({ image }) => !image);
  if (index < 0) return;
  refuse({
    prop: `${prop}[${index}].image`,
    reason: 'Kubernetes cannot create a pod with a container that has no image',
    got: containers[index].image,
    allowed: 'an image',
    fix: "add it, like image: 'registry.example.com/agent:1.0'",
  });
}

/** A port of one of the user's containers. */
interface UserPort {
  readonly prop: string;
  readonly port: number;
  readonly protocol: string;
}

/** The ports that the user's containers listen on while the member runs. */
function listeningPorts(sidecars: k8s.Container[], initContainers: k8s.Container[]): UserPort[] {
  const ports: UserPort[] = [];
  for (const [index, container] of sidecars.entries()) {
    ports.push(...containerPorts(`pod.sidecars[${index}]`, container));
  }
  for (const [index, container] of initContainers.entries()) {
    // Only a native sidecar keeps running. Other init containers exit before the member starts.
    const isNativeSidecar = container.restartPolicy === 'Always';
    if (isNativeSidecar) ports.push(...containerPorts(`pod.initContainers[${index}]`, container));
  }
  return ports;
}

function containerPorts(prop: string, container: k8s.Container): UserPort[] {
  return (container.ports ?? []).map(({ containerPort, protocol = 'TCP' }, index) => ({
    prop: `${prop}.ports[${index}].containerPort`,
    port: containerPort,
    protocol,
  }));
}

function checkPorts(userPorts: UserPort[], reservedPorts: number[]): void {
  const portsInUse = reservedPorts.map((port) => `${port} (TCP)`);
  for (const { prop, port, protocol } of userPorts) {
    const portAndProtocol = `${port} (${protocol})`;
    if (portsInUse.includes(portAndProtocol)) {
      refuse({
        prop,
        reason:
          "another container in the pod listens on this port, and a pod's containers share one " +
          'IP address',
        got: port,
        allowed: `any port except ${portsInUse.join(', ')}`,
        fix: 'make the container listen on another port',
      });
    }
    portsInUse.push(portAndProtocol);
  }
}

/** Rejects a volume with several sources. A volume without any is a valid emptyDir. */
function checkVolumeSources(volumes: k8s.Volume[]): void {
  const index = volumes.findIndex((volume) => sourcesOf(volume).length > 1);
  if (index < 0) return;
  refuse({
    prop: `pod.volumes[${index}]`,
    reason: 'Kubernetes accepts only one source per volume',
    got: sourcesOf(volumes[index]),
    allowed: 'one source, like configMap or emptyDir',
    fix: 'write a volume for each source',
  });
}

/** Every field of a volume except its name is a source, such as `configMap`. */
function sourcesOf(volume: k8s.Volume): string[] {
  return Object.entries(volume)
    .filter(([field, value]) => field !== 'name' && value !== undefined)
    .map(([field]) => field);
}
