import { checkNames, firstRepeated, type k8s, type PodPart, refuse } from '../../core';
import type { RedisPodProps } from './pod-props';
import { restrictedContext } from './security-context';

// Before Kubernetes 1.34, the API server does not validate the pod template of a StatefulSet. It
// accepts an invalid one, and the rollout deletes a member that it then cannot recreate. That is
// why this folder repeats checks that Kubernetes makes for a pod.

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
  const initContainers = (props.initContainers ?? []).map(secured);
  const containers = (props.sidecars ?? []).map(secured);
  checkNames('pod.env', 'variable', props.env ?? []);
  checkNames('pod.volumes', 'volume', volumes);
  checkSources(volumes);
  checkNames('pod.initContainers', 'container', initContainers, reserved.names);
  checkNames('pod.sidecars', 'container', containers, reserved.names);
  checkSidecarNames(containers, initContainers);
  const userContainers = { sidecars: containers, initContainers };
  checkPorts(userContainers, reserved.ports);
  checkImages(userContainers);
  return { redisEnv: props.env, redisMounts: mounts, volumes, initContainers, containers };
}

function secured(container: k8s.Container): k8s.Container {
  return { ...container, securityContext: container.securityContext ?? restrictedContext() };
}

function checkSidecarNames(sidecars: k8s.Container[], initContainers: k8s.Container[]): void {
  const repeated = sidecars.findIndex(({ name }) =>
    initContainers.some((other) => other.name === name),
  );
  if (repeated < 0) return;
  refuse({
    prop: `pod.sidecars[${repeated}].name`,
    reason: 'an init container already has this name',
    got: sidecars[repeated].name,
    allowed: 'unique names',
    fix: 'rename one of them',
  });
}

function checkImages(containers: UserContainers): void {
  for (const prop of ['initContainers', 'sidecars'] as const) {
    const index = containers[prop].findIndex(({ image }) => !image);
    if (index < 0) continue;
    refuse({
      prop: `pod.${prop}[${index}].image`,
      reason: 'Kubernetes cannot create a pod with a container that has no image',
      got: containers[prop][index].image,
      allowed: 'an image',
      fix: "add it, like image: 'registry.example.com/agent:1.0'",
    });
  }
}

/** The user's containers, by prop. */
interface UserContainers {
  readonly sidecars: k8s.Container[];
  readonly initContainers: k8s.Container[];
}

function listPorts({ sidecars, initContainers }: UserContainers) {
  const containers = [
    ...sidecars.map((container, index) => ({ path: `pod.sidecars[${index}]`, container })),
    ...initContainers.map((container, index) => ({
      path: `pod.initContainers[${index}]`,
      container,
    })),
  ];
  return containers.flatMap(({ path, container }) =>
    (container.ports ?? []).map(({ containerPort, protocol = 'TCP' }, at) => ({
      path: `${path}.ports[${at}].containerPort`,
      containerPort,
      protocol,
    })),
  );
}

/**
 * Rejects port conflicts. Init containers exit before the member starts, so only native sidecars
 * count.
 */
function checkPorts({ sidecars, initContainers }: UserContainers, ports: number[]): void {
  const given = listPorts({
    sidecars,
    initContainers: initContainers.map((each) =>
      each.restartPolicy === 'Always' ? each : { name: '' },
    ),
  });
  const all = [
    ...ports.map((port) => `${port} (TCP)`),
    ...given.map(({ containerPort, protocol }) => `${containerPort} (${protocol})`),
  ];
  const repeated = firstRepeated(all);
  if (repeated < 0) return;
  const { path, containerPort } = given[repeated - ports.length];
  refuse({
    prop: path,
    reason:
      "another container in the pod listens on this port, and a pod's containers share one IP " +
      'address',
    got: containerPort,
    allowed: `any port except ${all.slice(0, repeated).join(', ')}`,
    fix: 'make the container listen on another port',
  });
}

/** Rejects a volume with several sources. One without a source is valid and becomes an emptyDir. */
function checkSources(volumes: k8s.Volume[]): void {
  const sources = volumes.map(({ name, ...source }) =>
    Object.entries(source).flatMap(([kind, given]) => (given === undefined ? [] : [kind])),
  );
  const wrong = sources.findIndex((kinds) => kinds.length > 1);
  if (wrong < 0) return;
  refuse({
    prop: `pod.volumes[${wrong}]`,
    reason: 'Kubernetes accepts only one source per volume',
    got: sources[wrong],
    allowed: 'one source, like configMap or emptyDir',
    fix: 'write a volume for each source',
  });
}
