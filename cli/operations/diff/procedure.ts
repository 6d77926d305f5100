// The steps that `diff` prints for a release, with the files that they apply.

import { needsServerSideApply } from '../../../lib/internal';
import { type ApplyAction, listActions, type Place, type Plan, type Step } from '../../changes';
import { type KubeObject, SERVER_SIDE } from '../../kube';
import { formatKubectlApply, formatScopeCall, type Scope, scopeOfOthers } from '../../manifests';
import type { RenderedRelease } from '../../release';

/** The steps of one release, or of several in one namespace that share a plain apply. */
export interface Procedure {
  readonly releases: readonly RenderedRelease[];
  readonly steps: readonly Step[];
  /** Undefined if no command applies the release without reaching another namespace. */
  readonly scope?: Scope;
  /** Undefined unless the steps are those of one installed release. */
  readonly plan?: Plan;
  /** The files with the objects of its `apply-own` actions. */
  readonly ownFiles: readonly OwnFile[];
}

/** A file with objects of the user. */
interface OwnFile {
  readonly path: string;
  readonly objects: readonly KubeObject[];
  /** Where to apply them. Undefined if that could reach another environment. */
  readonly home?: { readonly namespace?: string };
}

export const listOwnObjects = (steps: readonly Step[]): KubeObject[] =>
  listActions(steps, 'apply-own').flatMap(({ objects }) => objects);

export function toPlace(
  { releases: [release], scope, ownFiles }: Procedure,
  { isScript = false } = {},
): Place {
  const { name, namespace } = release;
  function formatApply(action: ApplyAction): string[] {
    // In a subshell, because the function exits on a failure.
    if (action.kind === 'apply-own')
      return ownFiles
        .filter(({ objects }) => objects.some((object) => action.objects.includes(object)))
        .map(
          ({ path, home }) =>
            `(${formatScopeCall(['apply_manifests'], scopeOfOthers(path), home?.namespace)})`,
        );
    if (scope === undefined) return [];
    const isServerSide = action.serverSide || scope.manifests.some(needsServerSideApply);
    if (isServerSide) return [formatKubectlApply(scope, namespace, SERVER_SIDE)];
    return [
      isScript
        ? formatScopeCall(['apply_manifests'], scope, namespace)
        : formatKubectlApply(scope, namespace),
    ];
  }
  return { name, namespace, isScript, formatApply };
}
