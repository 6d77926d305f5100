// Describes what an apply does to each object, whether or not the change is safe.

import { isDeepStrictEqual } from 'node:util';
import { DESCRIPTOR_ANNOTATION } from '../../../lib/internal';
import { isHashedConfigMap, type KubeObject, objectTitle, type Pair, podNames } from '../../kube';
import { describeFileChanges } from './config-files';
import { type Difference, describeDifference, differences } from './differences';
import { immutableChanges, pickFields, withImmutableFields } from './immutable';

/** One thing that an apply does. */
export interface Effect {
  /** `replaced: redis-0, redis-1` */
  readonly summary: string;
  /** The changed fields, one line each. */
  readonly details?: readonly string[];
  /** Set only if this effect replaces the pods of members. */
  readonly replacedMembers?: readonly string[];
}

const isWorkload = (object: KubeObject) =>
  object.kind === 'StatefulSet' || object.kind === 'Deployment';

/**
 * The pods that an apply replaces, adds or removes.
 *
 * @param pairs all objects of the apply, among them the ConfigMaps that the pods mount
 */
export function listPodEffects({ before, after }: Pair, pairs: readonly Pair[]): Effect[] {
  if (!isWorkload(before) || !isWorkload(after)) return [];
  const templateChanges = differences(before.spec.template, after.spec.template);
  const isReplaced = templateChanges.length > 0;
  const details = describeDifferences(templateChanges, pairs);
  const oldCount = before.spec.replicas ?? 1;
  const newCount = after.spec.replicas ?? 1;

  const effects: Effect[] = [];
  if (after.kind === 'Deployment') {
    const title = objectTitle(after);
    if (isReplaced) effects.push({ summary: `replaced: the pods of ${title}`, details });
    if (oldCount !== newCount)
      effects.push({ summary: `scaled: ${title}, ${oldCount} -> ${newCount}` });
    return effects;
  }
  const { name } = after.metadata;
  const kept = podNames(name, 0, Math.min(oldCount, newCount));
  const added = podNames(name, oldCount, newCount);
  const removed = podNames(name, newCount, oldCount);
  if (isReplaced && kept.length > 0) effects.push(replacementEffect(kept, details));
  if (added.length > 0) effects.push({ summary: `added: ${added.join(', ')}` });
  if (removed.length > 0) effects.push({ summary: `removed: ${removed.join(', ')}` });
  return effects;
}

function replacementEffect(members: readonly string[], details: Effect['details']): Effect {
  return { summary: `replaced: ${members.join(', ')}`, details, replacedMembers: members };
}

/**
 * Merges the effects that replace members for the same reasons. For example, a new image for three
 * shards becomes one effect that lists the members of all three.
 */
export function joinReplacements(effects: readonly Effect[]): Effect[] {
  const joined: Effect[] = [];
  for (const effect of effects) {
    if (effect.replacedMembers === undefined) {
      joined.push(effect);
      continue;
    }
    const hasSameReasons = ({ replacedMembers, details }: Effect) =>
      replacedMembers !== undefined && isDeepStrictEqual(details, effect.details);
    if (joined.some(hasSameReasons)) continue;
    const members = effects
      .filter(hasSameReasons)
      .flatMap(({ replacedMembers = [] }) => replacedMembers);
    joined.push(replacementEffect(members, effect.details));
  }
  return joined;
}

/** An object's changes that do not replace pods. */
export function listObjectEffects(pair: Pair, pairs: readonly Pair[]): Effect[] {
  const { before, after } = pair;
  const immutable = immutableChanges(pair).flatMap((change) =>
    describeDifferences([change], pairs),
  );
  const mutableChanges = differences(
    comparedFields(before),
    comparedFields(withImmutableFields(after, before)),
  );
  // A ConfigMap with a hash in its name is reported with the pods that mount it, and not here.
  const files = isHashedConfigMap(after) ? [] : describeConfigMap(pair);
  const details = [...immutable, ...describeDifferences(mutableChanges, pairs), ...files];
  return details.length === 0 ? [] : [{ summary: objectTitle(after), details }];
}

/**
 * The fields that change only together with others, and so would add nothing to the output. For
 * example, the version label changes with the image.
 */
const DERIVED_FIELDS = ['labels.app.kubernetes.io/version', DESCRIPTOR_ANNOTATION];

/**
 * One line per difference. A ConfigMap's name ends with a hash of its files, so a new setting shows
 * as `redis-config-1a2b3c4d -> redis-config-5e6f7a8b`. This shows the changed files instead.
 */
function describeDifferences(changes: readonly Difference[], pairs: readonly Pair[]): string[] {
  const lines = changes
    .filter(({ path }) => !DERIVED_FIELDS.some((field) => path.endsWith(field)))
    .flatMap((change) => {
      const configMap = findRenamedConfigMap(change, pairs);
      const fileChanges = configMap ? describeConfigMap(configMap) : [];
      return fileChanges.length > 0 ? fileChanges : [describeDifference(change)];
    });
  return [...new Set(lines)];
}

/** The old and the new ConfigMap, if the difference is in the name of one that a pod mounts. */
function findRenamedConfigMap(change: Difference, pairs: readonly Pair[]): Pair | undefined {
  if (!change.path.endsWith('.configMap.name')) return undefined;
  return pairs.find(
    ({ before, after }) =>
      before.metadata.name === change.before && after.metadata.name === change.after,
  );
}

function describeConfigMap({ before, after }: Pair): string[] {
  if (before.kind !== 'ConfigMap' || after.kind !== 'ConfigMap') return [];
  return describeFileChanges(before.data, after.data);
}

/** The labels and annotations that Kubernetes and deployment tools add to those of a manifest. */
const TOOL_KEYS = [
  /^(kubectl|deployment)\.kubernetes\.io\//, // deployment.kubernetes.io/revision
  /^argocd\.argoproj\.io\//, // argocd.argoproj.io/tracking-id
  /^meta\.helm\.sh\//, // meta.helm.sh/release-name
  /^\w+\.toolkit\.fluxcd\.io\//, // kustomize.toolkit.fluxcd.io/name
  /\/managed-by$/, // app.kubernetes.io/managed-by
];

const isFromManifest = (key: string) => !TOOL_KEYS.some((pattern) => pattern.test(key));

const omitFields = (fields: object, names: readonly string[]) =>
  pickFields(fields, (name) => !names.includes(name));

/**
 * The fields that `listObjectEffects` compares one by one. It leaves out what the API server sets,
 * and what is described separately: the pod template, the replicas and a ConfigMap's files.
 */
function comparedFields(object: KubeObject): object {
  const fields = {
    ...omitFields(object, ['apiVersion', 'kind', 'metadata', 'status', 'data']),
    labels: pickFields(object.metadata.labels, isFromManifest),
    annotations: pickFields(object.metadata.annotations, isFromManifest),
  };
  if (!isWorkload(object)) return fields;
  return { ...fields, spec: omitFields(object.spec, ['template', 'replicas']) };
}
