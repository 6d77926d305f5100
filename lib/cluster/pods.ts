import { checkNames, envFromField, type k8s, type ReplicaGroup } from '../core';
import {
  type ContainerInputs,
  type EncryptionSettings,
  type PlacementProps,
  type PlacementSettings,
  type RedisPodProps,
  redisContainer,
  redisProbes,
  resolvePlacement,
  SCRIPTS_PATH,
} from '../server';
import type { ClusterRelease } from './release';

const HOSTNAME_LABEL = 'kubernetes.io/hostname';

/**
 * Where a member runs, so that the manager can spread the masters. Kubernetes copies the zone from
 * the node to the pod since 1.35; before that, it is empty.
 */
const LOCATION_ENV = [
  envFromField('NODE_NAME', 'spec.nodeName'),
  envFromField('NODE_ZONE', "metadata.labels['topology.kubernetes.io/zone']"),
];

/** @throws if the user sets a variable that the scripts read */
export function checkEnv({ env = [] }: RedisPodProps = {}): void {
  const reserved = LOCATION_ENV.map(({ name }) => name);
  checkNames('pod.env', 'variable', env, reserved);
}

/** Builds a member's `redis` container. */
export function memberContainer(
  inputs: ContainerInputs & { readonly release: ClusterRelease },
  encryption: EncryptionSettings,
  resources: k8s.ResourceRequirements,
): k8s.Container {
  const { release, group } = inputs;
  const { env = [], ports = [], ...base } = redisContainer(inputs);
  const preStop = { exec: { command: ['sh', `${SCRIPTS_PATH}/stop.sh`] } };
  return {
    ...base,
    env: [...LOCATION_ENV, ...env],
    ports: [...ports, { name: 'tcp-bus', containerPort: release.busPort }],
    resources,
    ...redisProbes(release, encryption, release.nodeTimeoutMilliseconds),
    lifecycle: group.memberNames.length > 1 ? { preStop } : undefined,
  };
}

/**
 * Resolves `placement` for one shard. It also spreads the members of all shards evenly over the
 * nodes, unless the user has a constraint for nodes. Otherwise, all shards could share the same two
 * nodes, and one of those would run most masters.
 */
export function placeShard(
  release: ClusterRelease,
  group: ReplicaGroup,
  props?: PlacementProps,
  development?: boolean,
): PlacementSettings {
  const placement = resolvePlacement(group, props, development);
  const constraints = placement.topologySpreadConstraints ?? [];
  if (constraints.some(({ topologyKey }) => topologyKey === HOSTNAME_LABEL)) return placement;
  const spreadOverNodes = {
    maxSkew: 1,
    topologyKey: HOSTNAME_LABEL,
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: { matchLabels: release.selectorLabels },
  };
  return { ...placement, topologySpreadConstraints: [...constraints, spreadOverNodes] };
}
