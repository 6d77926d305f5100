// Annotations that keep GitOps tools from deleting what a release still needs. Argo CD's
// `PruneLast` is no alternative: its sync waits for healthy pods, so a revert is never applied.

import type { StringMap } from './labels';

const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';
const COMPARE_OPTIONS = 'argocd.argoproj.io/compare-options';

/**
 * For a claim template, which is immutable. With label tracking, Argo CD takes the PVCs for its own
 * once their StatefulSet is gone. Flux deletes only what it has applied.
 */
export const CLAIM_ANNOTATIONS: StringMap = {
  [SYNC_OPTIONS]: 'Prune=false,Delete=false',
  [COMPARE_OPTIONS]: 'IgnoreExtraneous',
};

/** Makes Argo CD and Flux keep an object that has left the manifests. */
export function preventPruning(annotations: StringMap = {}): StringMap {
  return {
    'kustomize.toolkit.fluxcd.io/prune': 'disabled',
    ...addOption(annotations, SYNC_OPTIONS, 'Prune=false'),
  };
}

/** Keeps an Argo CD Application Synced although such an object remains. */
export function ignoreLeftover(annotations: StringMap): StringMap {
  return addOption(annotations, COMPARE_OPTIONS, 'IgnoreExtraneous');
}

/** Adds to a comma-separated list, unless the user has set that option. */
function addOption(annotations: StringMap, key: string, option: string): StringMap {
  const given = annotations[key] ?? '';
  const [name] = option.split('=');
  if (new RegExp(`\\b${name}\\b`).test(given)) return annotations;
  return { ...annotations, [key]: given ? `${given},${option}` : option };
}
