import { indexOfDuplicate, type k8s, type ReplicaGroup, refuse, type StringMap } from '../../core';

/** Whether members may share a node. */
export enum AntiAffinity {
  /** Members never share a node. A pod stays Pending until a node without a member is available. */
  REQUIRED = 'required',
  /**
   * Members share a node only if there are too few nodes. One node failure can then take down
   * several members.
   */
  PREFERRED = 'preferred',
  /** No anti-affinity rule. */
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
   * Whether members may share a node. For the proxy, the default is PREFERRED, and REQUIRED is not
   * allowed.
   *
   * @default AntiAffinity.REQUIRED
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
   * `zoneSpread` also counts as a constraint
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
   * Node affinity and pod affinity rules. With AntiAffinity.NONE, also pod anti-affinity rules.
   *
   * @default - none
   * @constraint `podAntiAffinity` only with AntiAffinity.NONE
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

const HOST_LABEL = 'kubernetes.io/hostname';
const ZONE_LABEL = 'topology.kubernetes.io/zone';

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
   * The zone spread counts only pods that have the same values for these labels, such as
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
  const antiAffinity = development ? AntiAffinity.PREFERRED : AntiAffinity.REQUIRED;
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
  return {
    affinity: resolveAffinity(group, props),
    topologySpreadConstraints: resolveSpread(group, props),
    nodeSelector: props.nodeSelector,
    tolerations: props.tolerations,
    priorityClassName: props.priorityClassName,
  };
}

function resolveAffinity(group: PodGroup, props: PlacementProps): k8s.Affinity | undefined {
  const rule = props.antiAffinity ?? group.antiAffinity;
  if (rule !== AntiAffinity.NONE && props.affinity?.podAntiAffinity) {
    refuse({
      prop: `${group.path}.affinity.podAntiAffinity`,
      reason: 'the release sets podAntiAffinity itself, from the antiAffinity setting',
      got: 'podAntiAffinity',
      allowed:
        'nodeAffinity and podAffinity; podAntiAffinity only with antiAffinity: AntiAffinity.NONE',
      fix: 'set antiAffinity to AntiAffinity.NONE, or leave podAntiAffinity out',
    });
  }
  if (rule === AntiAffinity.NONE) return props.affinity;
  // A single pod gets a rule only if the user asks for one.
  if (group.size === 1 && props.antiAffinity === undefined) return props.affinity;
  return { ...props.affinity, podAntiAffinity: podAntiAffinity(group, rule) };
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
  props: PlacementProps,
): k8s.TopologySpreadConstraint[] | undefined {
  const zoneConstraints = spreadAcrossZones(group, props);
  const userConstraints = (props.topologySpreadConstraints ?? []).map((constraint) => ({
    ...constraint,
    labelSelector: constraint.labelSelector ?? { matchLabels: group.selectorLabels },
  }));
  checkConstraintsUnique(group, zoneConstraints, userConstraints);
  const constraints = [...zoneConstraints, ...userConstraints];
  return constraints.length > 0 ? constraints : undefined;
}

/** The constraint that `zoneSpread` stands for, if any. */
function spreadAcrossZones(
  group: PodGroup,
  { zoneSpread }: PlacementProps,
): k8s.TopologySpreadConstraint[] {
  if (zoneSpread === ZoneSpread.NONE) return [];
  // A single pod gets a constraint only if the user asks for one.
  if (group.size === 1 && zoneSpread === undefined) return [];
  return [
    {
      maxSkew: 1,
      topologyKey: ZONE_LABEL,
      whenUnsatisfiable: zoneSpread === ZoneSpread.REQUIRED ? 'DoNotSchedule' : 'ScheduleAnyway',
      labelSelector: { matchLabels: group.selectorLabels },
      matchLabelKeys: group.matchLabelKeys,
    },
  ];
}

function checkConstraintsUnique(
  group: PodGroup,
  zoneConstraints: k8s.TopologySpreadConstraint[],
  userConstraints: k8s.TopologySpreadConstraint[],
): void {
  const pairs = [...zoneConstraints, ...userConstraints].map(
    (constraint) => `${constraint.topologyKey} ${constraint.whenUnsatisfiable}`,
  );
  const repeatedIndex = indexOfDuplicate(pairs);
  if (repeatedIndex < 0) return;
  // The constraint for zones comes first, so the repetition is always one of the user's.
  const userIndex = repeatedIndex - zoneConstraints.length;
  refuse({
    prop: `${group.path}.topologySpreadConstraints[${userIndex}]`,
    reason:
      'another constraint has the same topologyKey and whenUnsatisfiable, which Kubernetes ' +
      'does not accept',
    got: pairs[repeatedIndex],
    allowed: 'unique pairs of topologyKey and whenUnsatisfiable',
    fix:
      "remove one of them, or set zoneSpread to ZoneSpread.NONE to replace the release's " +
      'constraint',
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
