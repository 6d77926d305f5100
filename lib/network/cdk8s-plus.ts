// cdk8s-plus has one package per Kubernetes version, so the library depends on none of them. This
// file uses only the shapes that they share.

import type { IConstruct } from 'constructs';
import type { k8s } from '../core';

interface Renders<T> {
  _toKube(): T;
}

/** The cdk8s-plus `PodSelectorConfig`. */
export interface PlusPods {
  readonly labelSelector: Renders<k8s.LabelSelector>;
  readonly namespaces?: {
    readonly names?: string[];
    readonly labelSelector?: Renders<k8s.LabelSelector>;
  };
}

/** The cdk8s-plus `NetworkPolicyPeerConfig`. */
export interface PlusPeer {
  readonly ipBlock?: Renders<k8s.IpBlock>;
  readonly podSelector?: PlusPods;
}

interface PlusConstruct {
  readonly isolate?: unknown;
  /** Of `Pods` and `Namespaces`: undefined after `Pods.all()`, empty after `Namespaces.all()`. */
  readonly labels?: object;
  readonly expressions?: object[];
  /** Of `Pods`. */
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

/** Whether `Pods.select()` got labels or expressions. If they are empty, it selects all pods. */
export function hasPodCriteria(construct: IConstruct): boolean {
  const { labels, expressions, toNamespaceSelectorConfig } = construct as PlusConstruct;
  return toNamespaceSelectorConfig === undefined && (labels ?? expressions) !== undefined;
}

/** Whether this is `Namespaces.all()` or pods in it, the only call that sets both fields. */
export function isInAllNamespaces(construct: IConstruct): boolean {
  const { labels, expressions } =
    (construct as PlusConstruct).namespaces ?? (construct as PlusConstruct);
  return labels !== undefined && expressions !== undefined;
}

/** Whether this is a cdk8s-plus workload with `isolate: true`. */
export function isPlusIsolated(construct: IConstruct): boolean {
  return (construct as PlusConstruct).isolate === true;
}

/** Converts a selector to cdk8s-plus's pod selector format. */
export function toPlusPods(selector: k8s.LabelSelector, namespace: string | undefined): PlusPods {
  return {
    labelSelector: Object.assign({ _toKube: () => selector }, { isEmpty: () => false }),
    namespaces: namespace === undefined ? undefined : { names: [namespace] },
  };
}
