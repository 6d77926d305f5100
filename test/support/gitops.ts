import type { Manifest } from './manifests';

// How GitOps tools read an object's annotations. Argo CD 3.5 was observed to do this; for Flux,
// it is what the source of its kustomize-controller says.

/** Argo CD passes the cluster's kinds to `helm template`, and creates no test hooks. */
export const ARGO_CD_FLAGS = ['--skip-tests', '--api-versions=apps/v1/StatefulSet'];

export const hasSyncOption = ({ metadata }: Manifest, option: string): boolean =>
  (metadata.annotations?.['argocd.argoproj.io/sync-options'] ?? '').split(/ *, */).includes(option);

/** Whether a tool deletes a live object that has left the manifests. */
export const PRUNES = {
  'Argo CD': (object: Manifest) => !hasSyncOption(object, 'Prune=false'),
  Flux: ({ metadata }: Manifest) =>
    metadata.annotations?.['kustomize.toolkit.fluxcd.io/prune'] !== 'disabled',
};

export const reference = ({ kind, metadata }: Manifest) => `${kind}/${metadata.name}`;

export const findLeftovers = (live: Manifest[], rendered: Manifest[]): Manifest[] =>
  live.filter((object) => !rendered.map(reference).includes(reference(object)));
