import {
  HOST_LABEL,
  indexOfDuplicate,
  type k8s,
  type ReplicaGroup,
  refuse,
  type StringMap,
  ZONE_LABEL,
} from '../../core';

/** Whether members may share a node. */
export enum AntiAffinity {
  /**
   * Members are spread evenly over the nodes, so they share one only if the cluster has too few.
   * A node that is cordoned, tainted or down still counts, and a pod stays Pending for it. A node
   * that `nodeSelector` or the node affinity excludes does not count.
   */
  SPREAD = 'spread',
  /**
   * Members never share a node. A pod stays Pending until a node without a member is available. Use
   * it in production, and to make an autoscaler keep a node for each member.
   */
  REQUIRED = 'required',
  /**
   * Members share a node whenever no other is available, such as during a drain. One node failure
   * can then take down several members.
   */
  PREFERRED = 'preferred',
  /** No rule. */
  NONE = 'none',
}

/** How members are spread across zones. */
export enum ZoneSpread {
  /** Spread evenly where possible. Nodes without a zone label are also eligible. */
  PREFERRED = 'preferred',
  /** Spread evenly. A pod stays Pending if that is not possible. */
  REQUIRED = 'required',
  /** No zone spread constraint. */
  NONE = 'none',
}

/** Pod scheduling settings. */
export interface PlacementProps {
  /**
   * Whether the pods may share a node. The proxy does not allow REQUIRED.
   *
   * @default - AntiAffinity.SPREAD; for the proxy and with `development`, AntiAffinity.PREFERRED
   * @see https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
   */
  readonly antiAffinity?: AntiAffinity;

  /**
   * How members are spread across zones, by the `topology.kubernetes.io/zone` node label.
   *
   * @default ZoneSpread.PREFERRED
   * @see https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
   */
  readonly zoneSpread?: ZoneSpread;

  /**
   * Additional topology spread constraints. A constraint without a `labelSelector` applies to the
   * members of this release.
   *
   * @default - none
   * @limit { field: maxSkew, minimum: 1, allowed: a maxSkew of at least 1, fix: write 1 }
   * @constraint no two constraints with the same `topologyKey` and `whenUnsatisfiable`;
   * `zoneSpread` and AntiAffinity.SPREAD also count as constraints
   * @see https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
   */
  readonly topologySpreadConstraints?: k8s.TopologySpreadConstraint[];

  /**
   * The labels that a node must have.
   *
   * @default - any node
   * @limit nodeLabels
   * @see https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
   */
  readonly nodeSelector?: { [key: string]: string };

  /**
   * The pods' tolerations.
   *
   * @default - none
   * @see https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
   */
  readonly tolerations?: k8s.Toleration[];

  /**
   * Node affinity and pod affinity rules. With AntiAffinity.SPREAD or AntiAffinity.NONE, also pod
   * anti-affinity rules.
   *
   * @default - none
   * @constraint `podAntiAffinity` only with AntiAffinity.SPREAD or AntiAffinity.NONE
   * @see https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
   */
  readonly affinity?: k8s.Affinity;

  /**
   * The name of the pods' PriorityClass.
   *
   * @default - the cluster's default
   * @limit objectName
   * @see https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
   */
  readonly priorityClassName?: string;
}

/** A pod's scheduling fields. */
export type PlacementSettings = Pick<
  k8s.PodSpec,
  'affinity' | 'topologySpreadConstraints' | 'nodeSelector' | 'tolerations' | 'priorityClassName'
>;

/** The pods to schedule: a release's members or its proxies. */
export interface PodGroup {
  /** The path of the placement prop, for error messages: `placement` or `proxy.placement`. */
  readonly path: string;
  readonly selectorLabels: StringMap;
  /** The number of pods. One pod needs no anti-affinity and no spread constraint. */
  readonly size: number;
  /** The default anti-affinity. */
  readonly antiAffinity: AntiAffinity;
  /**
   * A spread counts only pods that have the same values for these labels, such as
   * `pod-template-hash`, so that a rollout's old pods don't skew the spread of the new ones.
   */
  readonly matchLabelKeys?: string[];
}

/**
 * Resolves the members' `placement` prop.
 *
 * @throws if two constraints are the same
 */
export function resolvePlacement(
  { selectorLabels, memberNames }: ReplicaGroup,
  props: PlacementProps = {},
  development = false,
): PlacementSettings {
  const size = memberNames.length;
  const antiAffinity = development ? AntiAffinity.PREFERRED : AntiAffinity.SPREAD;
  return placePods({ path: 'placement', selectorLabels, size, antiAffinity }, props);
}

/**
 * Resolves the placement of a group of pods.
 *
 * @throws if two constraints are the same
 */
export function placePods(group: PodGroup, props: PlacementProps): PlacementSettings {
  const { path } = group;
  checkTolerations(`${path}.tolerations`, props.tolerations);
  // A single pod gets a rule only if the user asks for one.
  const isSingle = group.size === 1;
  const antiAffinity = props.antiAffinity ?? (isSingle ? AntiAffinity.NONE : group.antiAffinity);
  const zoneSpread = props.zoneSpread ?? (isSingle ? ZoneSpread.NONE : ZoneSpread.PREFERRED);
  const ownConstraints = [
    ...spreadAcrossZones(group, zoneSpread),
    ...spreadAcrossNodes(group, antiAffinity),
  ];
  return {
    affinity: resolveAffinity(group, antiAffinity, props.affinity),
    topologySpreadConstraints: resolveSpread(group, ownConstraints, props),
    nodeSelector: props.nodeSelector,
    tolerations: props.tolerations,
    priorityClassName: props.priorityClassName,
  };
}

function resolveAffinity(
  group: PodGroup,
  rule: AntiAffinity,
  affinity: k8s.Affinity | undefined,
): k8s.Affinity | undefined {
  if (rule === AntiAffinity.SPREAD || rule === AntiAffinity.NONE) return affinity;
  if (affinity?.podAntiAffinity) {
    refuse({
      prop: `${group.path}.affinity.podAntiAffinity`,
      reason: 'the release sets podAntiAffinity itself, from the antiAffinity setting',
      got: 'podAntiAffinity',
      allowed: 'nodeAffinity and podAffinity',
      fix:
        'set antiAffinity to AntiAffinity.SPREAD or AntiAffinity.NONE, or leave ' +
        'podAntiAffinity out',
    });
  }
  return { ...affinity, podAntiAffinity: podAntiAffinity(group, rule) };
}

function podAntiAffinity(group: PodGroup, rule: AntiAffinity): k8s.PodAntiAffinity {
  const term = { labelSelector: { matchLabels: group.selectorLabels }, topologyKey: HOST_LABEL };
  if (rule === AntiAffinity.REQUIRED) {
    return { requiredDuringSchedulingIgnoredDuringExecution: [term] };
  }
  return {
    preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: term }],
  };
}

function resolveSpread(
  group: PodGroup,
  ownConstraints: k8s.TopologySpreadConstraint[],
  props: PlacementProps,
): k8s.TopologySpreadConstraint[] | undefined {
  const userConstraints = (props.topologySpreadConstraints ?? []).map((constraint) => ({
    ...constraint,
    labelSelector: constraint.labelSelector ?? { matchLabels: group.selectorLabels },
  }));
  checkConstraintsUnique(group, ownConstraints, userConstraints);
  const constraints = [...ownConstraints, ...userConstraints];
  return constraints.length > 0 ? constraints : undefined;
}

/** The constraint that `zoneSpread` stands for, if any. */
function spreadAcrossZones(group: PodGroup, rule: ZoneSpread): k8s.TopologySpreadConstraint[] {
  if (rule === ZoneSpread.NONE) return [];
  const whenUnsatisfiable = rule === ZoneSpread.REQUIRED ? 'DoNotSchedule' : 'ScheduleAnyway';
  return [evenSpread(group, ZONE_LABEL, whenUnsatisfiable)];
}

/**
 * The constraint that `antiAffinity` stands for, if any. It has no `nodeTaintsPolicy: Honor`,
 * because a cordon is a taint too: a drain would move a member to the node of another, for good.
 */
function spreadAcrossNodes(group: PodGroup, rule: AntiAffinity): k8s.TopologySpreadConstraint[] {
  if (rule !== AntiAffinity.SPREAD) return [];
  return [evenSpread(group, HOST_LABEL, 'DoNotSchedule')];
}

function evenSpread(
  group: PodGroup,
  topologyKey: string,
  whenUnsatisfiable: string,
): k8s.TopologySpreadConstraint {
  return {
    maxSkew: 1,
    topologyKey,
    whenUnsatisfiable,
    labelSelector: { matchLabels: group.selectorLabels },
    matchLabelKeys: group.matchLabelKeys,
  };
}

function checkConstraintsUnique(
  group: PodGroup,
  ownConstraints: k8s.TopologySpreadConstraint[],
  userConstraints: k8s.TopologySpreadConstraint[],
): void {
  const pairs = [...ownConstraints, ...userConstraints].map(
    (constraint) => `${constraint.topologyKey} ${constraint.whenUnsatisfiable}`,
  );
  const repeatedIndex = indexOfDuplicate(pairs);
  if (repeatedIndex < 0) return;
  // The release's constraints come first, so the repetition is always one of the user's.
  const userIndex = repeatedIndex - ownConstraints.length;
  refuse({
    prop: `${group.path}.topologySpreadConstraints[${userIndex}]`,
    reason:
      'another constraint has the same topologyKey and whenUnsatisfiable, which Kubernetes ' +
      'does not accept',
    got: pairs[repeatedIndex],
    allowed: 'unique pairs of topologyKey and whenUnsatisfiable',
    fix:
      "remove one of them. To replace the release's constraint, set zoneSpread to " +
      'ZoneSpread.NONE for zones, or antiAffinity to AntiAffinity.NONE for nodes',
  });
}

function checkTolerations(path: string, tolerations: k8s.Toleration[] = []): void {
  const index = tolerations.findIndex(
    ({ key = '', operator }) => key === '' && operator !== 'Exists',
  );
  if (index < 0) return;
  refuse({
    prop: `${path}[${index}]`,
    reason: 'has neither a taint key nor the Exists operator, which Kubernetes does not accept',
    got: tolerations[index],
    allowed: "a key, or { operator: 'Exists' } for all taints",
    fix: 'add the taint key',
  });
}
