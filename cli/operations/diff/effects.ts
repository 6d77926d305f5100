// What an apply does to each object, regardless of the verdict.

import { isDeepStrictEqual } from 'node:util';
import { DESCRIPTOR_ANNOTATION } from '../../../lib/internal';
import { isVersioned, type KubeObject, objectTitle, type Pair, podNames } from '../../kube';
import { changedFiles, describe, differences } from './differences';
import { immutableChanges, pickFields, withImmutableFields } from './immutable';

/** A line of the output, and the lines below it. */
export interface Effect {
  readonly what: string;
  readonly details?: readonly string[];
  /** The members whose pods it replaces. */
  readonly replaces?: readonly string[];
}

const hasPods = (object: KubeObject) =>
  object.kind === 'StatefulSet' || object.kind === 'Deployment';

const files = (object?: KubeObject) => (object?.kind === 'ConfigMap' ? object.data : undefined);

/** The pods that an apply replaces, adds or removes. */
export function podEffects({ before, after }: Pair, pairs: readonly Pair[]): Effect[] {
  if (!hasPods(before) || !hasPods(after)) return [];
  const isReplaced = differences(before.spec.template, after.spec.template).length > 0;
  const details = describeAll(before.spec.template, after.spec.template, pairs);
  const [from, to] = [before, after].map(({ spec }) => spec.replicas ?? 1);
  const title = objectTitle(after);
  if (after.kind === 'Deployment')
    return [
      ...(isReplaced ? [{ what: `replaced: the pods of ${title}`, details }] : []),
      ...(from === to ? [] : [{ what: `scaled: ${title}, ${from} -> ${to}` }]),
    ];
  const { name } = after.metadata;
  const effects = (verb: string, pods: string[], rest?: Partial<Effect>) =>
    pods.length === 0 ? [] : [{ what: `${verb}: ${pods.join(', ')}`, ...rest }];
  const replaces = isReplaced ? podNames(name, 0, Math.min(from, to)) : [];
  return [
    ...effects('replaced', replaces, { details, replaces }),
    ...effects('added', podNames(name, from, to)),
    ...effects('removed', podNames(name, to, from)),
  ];
}

/** Lists the members that are replaced for the same reasons together. */
export function joinReplacements(effects: readonly Effect[]): Effect[] {
  return effects.flatMap((effect) => {
    if (effect.replaces === undefined) return effect;
    const alike = effects.filter(
      ({ replaces, details }) => replaces && isDeepStrictEqual(details, effect.details),
    );
    const replaces = alike.flatMap((each) => each.replaces ?? []);
    return alike[0] === effect
      ? { ...effect, what: `replaced: ${replaces.join(', ')}`, replaces }
      : [];
  });
}

/** An object's changes that do not replace pods. */
export function objectEffects(pair: Pair, pairs: readonly Pair[]): Effect[] {
  const { before, after } = pair;
  const details = [
    ...immutableChanges(pair).flatMap((each) =>
      describeAll(each.before, each.after, pairs, each.path),
    ),
    ...describeAll(remainder(before), remainder(withImmutableFields(after, before)), pairs),
    // A versioned ConfigMap is reported with the pods that mount it.
    ...(isVersioned(after) ? [] : changedFiles(files(before), files(after))),
  ];
  return details.length === 0 ? [] : [{ what: objectTitle(after), details }];
}

/** These repeat what the image, the files and other fields show. */
const DERIVED = ['labels.app.kubernetes.io/version', DESCRIPTOR_ANNOTATION];

/** One line per difference. A ConfigMap's new name is replaced with the changes to its files. */
function describeAll(before: unknown, after: unknown, pairs: readonly Pair[], path = ''): string[] {
  const lines = differences(before, after, path).flatMap((each) => {
    if (DERIVED.some((field) => each.path.endsWith(field))) return [];
    const configMap = pairs.find(
      (pair) =>
        each.path.endsWith('.configMap.name') &&
        pair.before.metadata.name === each.before &&
        pair.after.metadata.name === each.after,
    );
    const changed = changedFiles(files(configMap?.before), files(configMap?.after));
    return changed.length > 0 ? changed : [describe(each)];
  });
  return [...new Set(lines)];
}

/** The labels and annotations that Kubernetes and deployment tools add to the manifests' own. */
const TOOL_KEYS = [
  /^((kubectl|deployment)\.kubernetes\.io|argocd\.argoproj\.io|meta\.helm\.sh)\//,
  /^\w+\.toolkit\.fluxcd\.io\/|\/managed-by$/,
];

/** An object without its pod template, files and server-managed fields. */
function remainder(object: KubeObject): object {
  const isOwn = (key: string) => !TOOL_KEYS.some((pattern) => pattern.test(key));
  return {
    ...pickFields(object, (name) => !/^(apiVersion|kind|metadata|status|data)$/.test(name)),
    labels: pickFields(object.metadata.labels, isOwn),
    annotations: pickFields(object.metadata.annotations, isOwn),
    ...(hasPods(object) && {
      spec: pickFields(object.spec, (name) => !/^(template|replicas)$/.test(name)),
    }),
  };
}
