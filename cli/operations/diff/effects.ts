// What an apply does to each object, regardless of the verdict.

import {
  isVersioned,
  type Manifest,
  type Pair,
  podNames,
  replicasOf,
  type Spec,
  titleOf,
} from '../../kube/manifest';
import { changedFiles, describe, differences } from './differences';
import { immutableChanges, withImmutableFields } from './immutable';

/** A line of the output, and the lines below it. */
export interface Effect {
  readonly what: string;
  readonly details?: readonly string[];
}

const hasPods = ({ kind }: Manifest) => kind === 'StatefulSet' || kind === 'Deployment';

/** The pods that an apply replaces, adds or removes. */
export function podEffects(pair: Pair, pairs: readonly Pair[]): Effect[] {
  const { before, after } = pair;
  if (!hasPods(after)) return [];
  const details = described(before.spec?.template, after.spec?.template, pairs);
  const [from, to] = [replicasOf(before), replicasOf(after)];
  const pods = (first: number, end: number, verb: string, lines?: string[]): Effect[] => {
    const names = podNames(after.metadata.name, first, end).join(', ');
    return names === '' ? [] : [{ what: `${verb}: ${names}`, details: lines }];
  };
  if (after.kind === 'Deployment')
    return [
      ...(details.length > 0 ? [{ what: `replaced: the pods of ${titleOf(after)}`, details }] : []),
      ...(from === to ? [] : [{ what: `scaled: ${titleOf(after)}, ${from} -> ${to}` }]),
    ];
  return [
    ...(details.length > 0 ? pods(0, Math.min(from, to), 'replaced', details) : []),
    ...pods(from, to, 'added'),
    ...pods(to, from, 'removed'),
  ];
}

/** An object's changes that do not replace pods. */
export function objectEffects(pair: Pair, pairs: readonly Pair[]): Effect[] {
  const { before, after } = pair;
  const details = [
    ...immutableChanges(pair).flatMap((each) =>
      described(each.before, each.after, pairs, each.path),
    ),
    ...described(remainder(before), remainder(withImmutableFields(after, before)), pairs),
    // A versioned ConfigMap is reported with the pods that mount it.
    ...(isVersioned(after) ? [] : changedFiles(before.data, after.data)),
  ];
  return details.length === 0 ? [] : [{ what: titleOf(after), details }];
}

/** One line per difference. A ConfigMap's new name is replaced with the changes to its files. */
function described(before: unknown, after: unknown, pairs: readonly Pair[], path = ''): string[] {
  const lines = differences(before, after, path).flatMap((each) => {
    // The image shows the version.
    if (each.path.endsWith('labels.app.kubernetes.io/version')) return [];
    const configMap = pairs.find(
      (pair) =>
        each.path.endsWith('.configMap.name') &&
        pair.before.metadata.name === each.before &&
        pair.after.metadata.name === each.after,
    );
    const files = changedFiles(configMap?.before.data, configMap?.after.data);
    return files.length > 0 ? files : [describe(each)];
  });
  return [...new Set(lines)];
}

/** The labels and annotations that Kubernetes and deployment tools add to the manifests' own. */
const OF_TOOLS =
  /^((kubectl|deployment)\.kubernetes\.io|argocd\.argoproj\.io|\w+\.toolkit\.fluxcd\.io|meta\.helm\.sh)\/|\/managed-by$/;

/** An object without its pod template, files and server-managed fields. */
function remainder(object: Manifest): Spec {
  const {
    apiVersion: _,
    kind: _kind,
    metadata,
    spec,
    status: _status,
    data: _data,
    ...rest
  } = object;
  const entries = (fields: Spec | undefined, omitted: RegExp) =>
    Object.fromEntries(Object.entries(fields ?? {}).filter(([name]) => !omitted.test(name)));
  return {
    ...rest,
    labels: entries(metadata.labels, OF_TOOLS),
    annotations: entries(metadata.annotations, OF_TOOLS),
    spec: hasPods(object) ? entries(spec, /^(template|replicas)$/) : spec,
  };
}
