import {
  checkNames,
  envFromField,
  HOST_LABEL,
  type k8s,
  type ReplicaGroup,
  SCRIPTS_PATH,
} from '../core';
import {
  type ContainerInputs,
  type EncryptionSettings,
  type PlacementProps,
  type PlacementSettings,
  type RedisPodProps,
  redisContainer,
  redisProbes,
  resolvePlacement,
  ZONE_ENV,
} from '../server';
import type { ClusterRelease } from './release';

/** The node and zone of a member, which the cluster's manager pod uses to spread the masters. */
const LOCATION_ENV = [envFromField('NODE_NAME', 'spec.nodeName'), ZONE_ENV];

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
  const { env = [], ports = [], ...container } = redisContainer(inputs);
  const hasReplicas = group.memberNames.length > 1;
  const preStop = { exec: { command: ['sh', `${SCRIPTS_PATH}/stop.sh`] } };
  return {
    ...container,
    env: [...LOCATION_ENV, ...env],
    ports: [...ports, { name: 'tcp-bus', containerPort: release.busPort }],
    resources,
    ...redisProbes(inputs, encryption, release.nodeTimeoutMilliseconds),
    lifecycle: hasReplicas ? { preStop } : undefined,
  };
}

/**
 * Resolves `placement` for one shard. Unless the user has set a spread constraint for nodes, this
 * adds one across the members of all shards. Without it, all shards could share the same two nodes,
 * and one node would run most of the masters.
 */
export function placeShard(
  release: ClusterRelease,
  group: ReplicaGroup,
  props?: PlacementProps,
  development?: boolean,
): PlacementSettings {
  const placement = resolvePlacement(group, props, development);
  const userConstraints = props?.topologySpreadConstraints ?? [];
  if (userConstraints.some(({ topologyKey }) => topologyKey === HOST_LABEL)) return placement;
  const constraints = placement.topologySpreadConstraints ?? [];
  const spreadOverNodes = {
    maxSkew: 1,
    topologyKey: HOST_LABEL,
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: { matchLabels: release.selectorLabels },
  };
  return { ...placement, topologySpreadConstraints: [...constraints, spreadOverNodes] };
}
