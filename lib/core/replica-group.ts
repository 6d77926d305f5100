import type { StringMap } from './kubernetes';

/** One master and its replicas: the pods of one StatefulSet, which hold the same data. */
export interface ReplicaGroup {
  /** The StatefulSet's name. */
  readonly name: string;
  /** The members' names in ordinal order. Each is also the name of a pod and a Service. */
  readonly memberNames: readonly string[];
  /** The labels that select the group's pods. Immutable after installation. */
  readonly selectorLabels: StringMap;
  /**
   * If set, the group's StatefulSet, Services and PodDisruptionBudget get these annotations instead
   * of the release's.
   */
  readonly annotations?: StringMap;
  /** The ports on which the members talk to each other, by port name. */
  readonly ports: { readonly [name: string]: number };
}
