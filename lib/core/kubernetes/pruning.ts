// Annotations that keep Argo CD and Flux from deleting (pruning) what a release still needs.
// Argo CD's `PruneLast` is not used: it makes a sync wait for healthy pods, so after a bad change
// the sync that would revert it never starts.

import type { StringMap } from './labels';

const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';
const COMPARE_OPTIONS = 'argocd.argoproj.io/compare-options';

/**
 * Keeps Argo CD from deleting the members' PVCs. With label-based tracking, Argo CD treats a PVC as
 * its own once the StatefulSet is gone. Flux needs no annotation, because it deletes only what it
 * has applied. Never change these annotations: they are part of the immutable claim template.
 */
export const CLAIM_ANNOTATIONS: StringMap = {
  [SYNC_OPTIONS]: 'Prune=false,Delete=false',
  [COMPARE_OPTIONS]: 'IgnoreExtraneous',
};

/** Makes Argo CD and Flux keep an object that was removed from the manifests. */
export function preventPruning(annotations: StringMap = {}): StringMap {
  return {
    'kustomize.toolkit.fluxcd.io/prune': 'disabled',
    ...addOption(annotations, SYNC_OPTIONS, 'Prune=false'),
  };
}

/** Makes Argo CD report Synced even if an object that was removed from the manifests remains. */
export function ignoreLeftover(annotations: StringMap): StringMap {
  return addOption(annotations, COMPARE_OPTIONS, 'IgnoreExtraneous');
}

/**
 * Adds an option to an annotation with a comma-separated list, unless the user has set it. Adding
 * `Prune=false` turns `Replace=true` into `Replace=true,Prune=false`, but leaves `Prune=confirm` as
 * it is.
 */
function addOption(annotations: StringMap, key: string, option: string): StringMap {
  const options = annotations[key];
  if (options === undefined || options === '') return { ...annotations, [key]: option };
  const [optionName] = option.split('=');
  const isAlreadySet = new RegExp(`\\b${optionName}\\b`).test(options);
  if (isAlreadySet) return annotations;
  return { ...annotations, [key]: `${options},${option}` };
}
