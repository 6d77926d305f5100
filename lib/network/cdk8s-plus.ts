// Reads and imitates the objects of cdk8s-plus, which is `Plus` in the names here. cdk8s-plus has
// one package per Kubernetes version, so the library imports none and relies on their common shape.

import type { IConstruct } from 'constructs';
import type { k8s } from '../core';

/** A cdk8s-plus object that can convert itself to its Kubernetes form. */
interface Convertible<T> {
  _toKube(): T;
}

/** The cdk8s-plus `PodSelectorConfig`. */
export interface PlusPods {
  readonly labelSelector: Convertible<k8s.LabelSelector>;
  readonly namespaces?: {
    readonly names?: string[];
    readonly labelSelector?: Convertible<k8s.LabelSelector>;
  };
}

/** The cdk8s-plus `NetworkPolicyPeerConfig`. */
export interface PlusPeer {
  readonly ipBlock?: Convertible<k8s.IpBlock>;
  readonly podSelector?: PlusPods;
}

/** The properties that the library reads from cdk8s-plus constructs. No construct has them all. */
interface PlusConstruct {
  /** A workload's `isolate` prop. */
  readonly isolate?: unknown;
  /**
   * The criteria of a `Pods` or `Namespaces` construct. Both are undefined after `Pods.all()`, and
   * both are empty after `Namespaces.all()`.
   */
  readonly labels?: object;
  readonly expressions?: object[];
  /** The namespaces in which a `Pods` construct selects pods. */
  readonly namespaces?: PlusConstruct;
  toNamespaceSelectorConfig?(): unknown;
  toPodSelectorConfig?(): PlusPods;
  toNetworkPolicyPeerConfig?(): PlusPeer;
}

/** The selector for the label that cdk8s-plus gives only to the pods of one workload. */
export function plusPodSelector(construct: IConstruct): k8s.LabelSelector | undefined {
  return (construct as PlusConstruct).toPodSelectorConfig?.().labelSelector._toKube();
}

/** What an `INetworkPolicyPeer` selects; undefined for other constructs. */
export function plusPeer(construct: IConstruct): PlusPeer | undefined {
  return (construct as PlusConstruct).toNetworkPolicyPeerConfig?.();
}

/** Whether `Pods.select()` was given labels or expressions, even empty ones. */
export function hasPodCriteria(construct: IConstruct): boolean {
  const { labels, expressions, toNamespaceSelectorConfig } = construct as PlusConstruct;
  const isNamespaceSelector = toNamespaceSelectorConfig !== undefined;
  if (isNamespaceSelector) return false;
  return labels !== undefined || expressions !== undefined;
}

/**
 * Whether this is `Namespaces.all()`, or a `Pods` construct that selects in `Namespaces.all()`.
 * Call it only if the namespace selector is empty, to tell that deliberate choice from a mistake
 * such as `Namespaces.select(scope, id, { labels: {} })`.
 */
export function isInAllNamespaces(construct: IConstruct): boolean {
  const plusConstruct = construct as PlusConstruct;
  const namespaces = plusConstruct.namespaces ?? plusConstruct;
  // `Namespaces.all()` sets both fields, each to an empty value.
  return namespaces.labels !== undefined && namespaces.expressions !== undefined;
}

/** Whether this is a cdk8s-plus workload with `isolate: true`. */
export function isPlusIsolated(construct: IConstruct): boolean {
  return (construct as PlusConstruct).isolate === true;
}

/** Converts a selector to cdk8s-plus's pod selector format. */
export function toPlusPods(selector: k8s.LabelSelector, namespace: string | undefined): PlusPods {
  // These are the two methods that cdk8s-plus calls on a `LabelSelector`.
  const labelSelector = { _toKube: () => selector, isEmpty: () => false };
  return {
    labelSelector,
    namespaces: namespace === undefined ? undefined : { names: [namespace] },
  };
}
