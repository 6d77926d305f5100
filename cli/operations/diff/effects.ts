// Describes what an apply does to each object, whether or not the change is safe.

import { isDeepStrictEqual } from 'node:util';
import { DESCRIPTOR_ANNOTATION } from '../../../lib/internal';
import { isHashedConfigMap, type KubeObject, objectTitle, type Pair, podNames } from '../../kube';
import { describeFileChanges } from './config-files';
import { type Difference, describeDifference, differences } from './differences';
import { immutableChanges, pickFields, withImmutableFields } from './immutable';

/** A line of the output, and the lines below it. */
export interface Effect {
  readonly what: string;
  readonly details?: readonly string[];
  /** The members whose pods it replaces. */
  readonly replaces?: readonly string[];
}

const isWorkload = (object: KubeObject) =>
  object.kind === 'StatefulSet' || object.kind === 'Deployment';

/**
 * The pods that an apply replaces, adds or removes.
 *
 * @param pairs all objects of the apply, among them the ConfigMaps that the pods mount
 */
export function podEffects({ before, after }: Pair, pairs: readonly Pair[]): Effect[] {
  if (!isWorkload(before) || !isWorkload(after)) return [];
  const templateChanges = differences(before.spec.template, after.spec.template);
  const isReplaced = templateChanges.length > 0;
  const details = describeAll(templateChanges, pairs);
  const from = before.spec.replicas ?? 1;
  const to = after.spec.replicas ?? 1;

  const effects: Effect[] = [];
  if (after.kind === 'Deployment') {
    const title = objectTitle(after);
    if (isReplaced) effects.push({ what: `replaced: the pods of ${title}`, details });
    if (from !== to) effects.push({ what: `scaled: ${title}, ${from} -> ${to}` });
    return effects;
  }
  const { name } = after.metadata;
  const kept = podNames(name, 0, Math.min(from, to));
  const added = podNames(name, from, to);
  const removed = podNames(name, to, from);
  if (isReplaced && kept.length > 0) effects.push(replacement(kept, details));
  if (added.length > 0) effects.push({ what: `added: ${added.join(', ')}` });
  if (removed.length > 0) effects.push({ what: `removed: ${removed.join(', ')}` });
  return effects;
}

function replacement(members: readonly string[], details: Effect['details']): Effect {
  return { what: `replaced: ${members.join(', ')}`, details, replaces: members };
}

/** Lists the members that are replaced for the same reasons together. */
export function joinReplacements(effects: readonly Effect[]): Effect[] {
  const joined: Effect[] = [];
  for (const effect of effects) {
    if (effect.replaces === undefined) {
      joined.push(effect);
      continue;
    }
    const hasSameReasons = ({ replaces, details }: Effect) =>
      replaces !== undefined && isDeepStrictEqual(details, effect.details);
    if (joined.some(hasSameReasons)) continue;
    const members = effects.filter(hasSameReasons).flatMap(({ replaces = [] }) => replaces);
    joined.push(replacement(members, effect.details));
  }
  return joined;
}

/** An object's changes that do not replace pods. */
export function objectEffects(pair: Pair, pairs: readonly Pair[]): Effect[] {
  const { before, after } = pair;
  const immutable = immutableChanges(pair).flatMap((change) => describeAll([change], pairs));
  const mutableChanges = differences(
    remainingFields(before),
    remainingFields(withImmutableFields(after, before)),
  );
  // A versioned ConfigMap is reported with the pods that mount it.
  const files = isHashedConfigMap(after) ? [] : describeConfigMap(pair);
  const details = [...immutable, ...describeAll(mutableChanges, pairs), ...files];
  return details.length === 0 ? [] : [{ what: objectTitle(after), details }];
}

/** The fields that only repeat what the image, the files and other fields show. */
const DERIVED_FIELDS = ['labels.app.kubernetes.io/version', DESCRIPTOR_ANNOTATION];

/** One line per difference. A ConfigMap's new name is replaced with the changes to its files. */
function describeAll(changes: readonly Difference[], pairs: readonly Pair[]): string[] {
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

/** An object without its pods and files, which are described separately, and its server state. */
function remainingFields(object: KubeObject): object {
  const fields = {
    ...omitFields(object, ['apiVersion', 'kind', 'metadata', 'status', 'data']),
    labels: pickFields(object.metadata.labels, isFromManifest),
    annotations: pickFields(object.metadata.annotations, isFromManifest),
  };
  if (!isWorkload(object)) return fields;
  return { ...fields, spec: omitFields(object.spec, ['template', 'replicas']) };
}
