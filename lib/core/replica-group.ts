import type { StringMap } from './kubernetes';

/** One master and its replicas: the pods of one StatefulSet, which hold the same data. */
export interface ReplicaGroup {
  /** The StatefulSet's name. */
  readonly name: string;
  /** The members' names in ordinal order. Each is also the name of a pod and a Service. */
  readonly memberNames: readonly string[];
  /** The labels that select the group's pods. Immutable after installation. */
  readonly selectorLabels: StringMap;
  /** Replaces the release's annotations on the StatefulSet, Services and PodDisruptionBudget. */
  readonly annotations?: StringMap;
  /** The ports on which the members talk to each other, by port name. */
  readonly ports: { readonly [name: string]: number };
}
