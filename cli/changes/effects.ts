// Describes what an apply does to each object, whether or not the change is safe.

import { sortBy, uniq } from 'es-toolkit/array';
import { isPlainObject } from 'es-toolkit/predicate';
import type { NetworkPolicyPeer, NetworkPolicyPort } from 'kubernetes-types/networking/v1';
import { COMPONENT_LABEL, DESCRIPTOR_ANNOTATION, RELEASE_LABEL } from '../../lib/internal';
import {
  findPodSpec,
  isHashedConfigMap,
  isSameRelease,
  type KubeObject,
  objectTitle,
  type Pair,
  pairObjects,
} from '../kube';
import { findConfigFiles } from '../release';
import { describeFileChanges } from './config-files';
import { type Detail, type Difference, describeDifference, differences } from './differences';
import { immutableChanges, pickFields, withImmutableFields } from './immutable';
import { HOLD_ANNOTATION, MOVE_ANNOTATION } from './volume-moves';

/** What an apply changes in an existing object. */
export interface Effect {
  readonly object: KubeObject;
  /** `StatefulSet redis` */
  readonly title: string;
  readonly details: readonly Detail[];
}

/**
 * The fields that usually change only together with others, and then add nothing to the output.
 * For example, the version label changes with the image.
 */
const DERIVED_FIELDS = [
  'labels.app.kubernetes.io/version',
  DESCRIPTOR_ANNOTATION,
  MOVE_ANNOTATION,
  HOLD_ANNOTATION,
];

function isDerived({ field }: Detail, { metadata }: KubeObject): boolean {
  const isHeld = metadata.annotations?.[HOLD_ANNOTATION] !== undefined;
  if (isHeld && field.startsWith('updateStrategy.')) return true;
  return DERIVED_FIELDS.some((name) => field.endsWith(name));
}

/** One effect for each object that changes. */
export function listEffects(
  oldObjects: readonly KubeObject[],
  newObjects: readonly KubeObject[],
): Effect[] {
  return pairObjects(oldObjects, newObjects).flatMap((pair) => {
    const { before, after } = pair;
    const mutableChanges = differences(
      comparedFields(before),
      comparedFields(withImmutableFields(after, before)),
    );
    const changes = [...immutableChanges(pair), ...mutableChanges];
    const mounted = changes.some(({ path }) => CONFIG_SOURCES.test(path))
      ? describeFileChanges(findHashedFiles(before, oldObjects), findHashedFiles(after, newObjects))
      : [];
    const fields = describeFieldChanges(changes, mounted);
    // A ConfigMap with a hash in its name is reported with the pods that mount it, and not here.
    const files = isHashedConfigMap(after) ? [] : describeConfigMap(pair);
    const all = [...fields, ...files];
    if (all.length === 0) return [];
    const own = all.filter((detail) => !isDerived(detail, before));
    return { object: after, title: objectTitle(after), details: own.length > 0 ? own : all };
  });
}

/** The path of a difference in which ConfigMaps a pod mounts for its settings and scripts. */
const CONFIG_SOURCES = /\.volumes\.config\.(configMap(\.name)?|projected(\.sources)?)$/;

/**
 * A ConfigMap's name ends with a hash of its files, so a new setting shows as
 * `redis-config-1a2b3c4d -> redis-config-5e6f7a8b`. This shows the changed files instead.
 */
function describeFieldChanges(changes: readonly Difference[], mounted: Detail[]): Detail[] {
  const details = changes.flatMap((change) =>
    CONFIG_SOURCES.test(change.path) && mounted.length > 0 ? mounted : [describeDifference(change)],
  );
  // From one ConfigMap to two, both `configMap` and `projected` differ.
  return uniq(details);
}

/** The files that a workload's pods get from ConfigMaps with a hash in their names. */
function findHashedFiles(workload: KubeObject, objects: readonly KubeObject[]) {
  const configMaps = objects.filter(
    (object) => isHashedConfigMap(object) && isSameRelease(object, workload),
  );
  return findConfigFiles(findPodSpec(workload), configMaps);
}

function describeConfigMap({ before, after }: Pair): Detail[] {
  if (before.kind !== 'ConfigMap' || after.kind !== 'ConfigMap') return [];
  return describeFileChanges(before.data, after.data);
}

/** The labels and annotations that Kubernetes and deployment tools add to those of a manifest. */
const TOOL_KEYS = [
  /^(kubectl|deployment)\.kubernetes\.io\//, // deployment.kubernetes.io/revision
  /^applyset\.kubernetes\.io\//, // applyset.kubernetes.io/part-of
  /^argocd\.argoproj\.io\//, // argocd.argoproj.io/tracking-id
  /^meta\.helm\.sh\//, // meta.helm.sh/release-name
  /^\w+\.toolkit\.fluxcd\.io\//, // kustomize.toolkit.fluxcd.io/name
  /\/managed-by$/, // app.kubernetes.io/managed-by
];

const isFromManifest = (key: string) => !TOOL_KEYS.some((pattern) => pattern.test(key));

/** The fields to compare one by one: neither what the API server sets, nor a ConfigMap's files. */
function comparedFields(object: KubeObject): object {
  const fields = {
    labels: pickFields(object.metadata.labels, isFromManifest),
    annotations: pickFields(object.metadata.annotations, isFromManifest),
    ...pickFields(object, (name) => !['apiVersion', 'metadata', 'status', 'data'].includes(name)),
  };
  if (object.kind !== 'NetworkPolicy') return fields;
  const { spec } = object;
  return {
    ...fields,
    spec: { ...spec, ingress: byPort(spec.ingress), egress: byPort(spec.egress) },
  };
}

interface PolicyRule {
  readonly ports?: NetworkPolicyPort[];
  readonly from?: NetworkPolicyPeer[];
  readonly to?: NetworkPolicyPeer[];
}

/**
 * The rules of a NetworkPolicy have no names, so they could be compared only as a whole. This names
 * them by port and then by peer, so that a change reads `ingress.9121/TCP: removed`.
 */
function byPort(rules: readonly PolicyRule[] = []): object {
  const allowed: Record<string, Record<string, NetworkPolicyPeer>> = {};
  for (const { ports = [], from, to } of rules) {
    const peers = from ?? to ?? [];
    for (const port of orAny(ports)) {
      const portName = describePort(port);
      allowed[portName] ??= {};
      for (const peer of orAny(peers)) allowed[portName][describePeer(peer)] = peer;
    }
  }
  return allowed;
}

/** `6379/TCP`, whatever the order of the fields. */
function describePort({ port, endPort, protocol }: NetworkPolicyPort): string {
  return [port, endPort, protocol].filter((part) => part !== undefined).join('/') || 'any port';
}

/** A rule without ports or without peers allows all of them. */
const orAny = (items: object[]) => (items.length > 0 ? items : [{}]);

/** `{ipBlock:{cidr:10.0.0.0/8}}`. The long selectors of a release's pods become `redis-proxy`. */
function describePeer(peer: NetworkPolicyPeer): string {
  const labels = peer.podSelector?.matchLabels ?? {};
  const isOwn = RELEASE_LABEL in labels && peer.namespaceSelector === undefined;
  if (isOwn) return `${labels[RELEASE_LABEL]}-${labels[COMPONENT_LABEL] ?? 'pods'}`;
  return JSON.stringify(peer, withSortedKeys).replaceAll('"', '');
}

/** A replacer for `JSON.stringify`, because tools reorder the keys of a map. */
const withSortedKeys = (_key: string, value: unknown): unknown =>
  isPlainObject(value) ? Object.fromEntries(sortBy(Object.entries(value), [0])) : value;
