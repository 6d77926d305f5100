// Arranges the steps of all releases in an input, and those for the user's own objects.

import {
  type Changes,
  isConnected,
  listActions,
  listInstallSteps,
  listLeftovers,
  namespaceStep,
  type Plan,
  type Qualifier,
  type Step,
  scheduleSteps,
  unqualified,
} from '../../changes';
import {
  changesPodTemplate,
  hasReleaseLabel,
  isSameRelease,
  type KubeObject,
  qualify,
} from '../../kube';
import { findScope, type Manifests, type Scope, spansNamespaces } from '../../manifests';
import { listReleases, type RenderedRelease } from '../../release';
import type { Comparison } from './compare';
import { sortOwnObjects, withOwnObjects } from './own-objects';
import { listOwnObjects, type Procedure } from './procedure';

interface Rollout {
  readonly release: RenderedRelease;
  readonly steps: readonly Step[];
  /** Undefined for a new release. */
  readonly plan?: Plan;
}

export function chooseQualifier({ changes }: Comparison, input: Manifests): Qualifier {
  const objects = [...input.manifests, ...input.others, ...changes.leftBehind];
  return spansNamespaces(objects) ? qualify : unqualified;
}

/** The applications that connect to a release, before or after its change. */
export const findClients = ({ change }: Plan, { applications }: Comparison) =>
  applications.filter(
    ({ before, after }) => isConnected(before, change.before) || isConnected(after, change.after),
  );

export function isAffected(plan: Plan, comparison: Comparison): boolean {
  const { effects, added, takenOver, leftBehind } = comparison.changes;
  const objects = [...effects.map(({ object }) => object), ...added, ...takenOver, ...leftBehind];
  return (
    comparison.findings.some((finding) => finding.plan === plan) ||
    objects.some((object) => plan.change.after.owns(object)) ||
    findClients(plan, comparison).some(changesPodTemplate)
  );
}

function listInstalls(changes: Changes): Rollout[] {
  // A release that only gains a replica group has an added StatefulSet too.
  const isInstalled = (object: KubeObject) =>
    changes.plans.some(({ change }) => isSameRelease(change.after.statefulSet, object));
  return listReleases(changes.added.filter((object) => !isInstalled(object))).map((release) => ({
    release,
    steps: listInstallSteps(release, changes),
  }));
}

/** The whole plan of each release that is new or has a possible change. New ones go first. */
function listRollouts(comparison: Comparison, isWhole: boolean): Rollout[] {
  const { changes, clients, installed, surrounding } = comparison;
  const updates = changes.plans
    .filter((plan) => plan.verdict !== 'impossible' && (isWhole || isAffected(plan, comparison)))
    .map((plan): Rollout => ({ release: plan.change.after, steps: plan.steps, plan }));
  return [...listInstalls(changes), ...updates].map((rollout) => {
    const { release } = rollout;
    // Such as a ServiceMonitor in `monitoring`, which only an earlier file shows.
    const elsewhere = changes.leftBehind.filter(
      (object) => release.owns(object) && !isSameRelease(object, release.statefulSet),
    );
    const { steps } = scheduleSteps({
      ...rollout,
      steps: [...rollout.steps, ...(surrounding.get(release.title) ?? [])],
      clients: clients.filter(({ releases }) =>
        releases.some(({ title }) => title === release.title),
      ),
      leftovers: [...listLeftovers(release, installed), ...elsewhere],
    });
    return { ...rollout, steps };
  });
}

/** Whether one apply of a whole file is enough for it. */
function isPlainApply({ plan, steps }: Rollout): boolean {
  if (plan !== undefined && plan.verdict !== 'rolls') return false;
  return !listActions(steps, 'apply').some(({ serverSide }) => serverSide);
}

/**
 * @param options.isWhole whether to deploy all of the input, also the parts that do not change a
 * release, as a script in place of `kubectl apply` must
 * @returns the procedures in their order, and the changed objects that none of them applies
 */
export function listProcedures(
  comparison: Comparison,
  input: Manifests,
  { isWhole = false } = {},
): { procedures: Procedure[]; leftOut: KubeObject[] } {
  const rollouts = listRollouts(comparison, isWhole);
  const reconnected = listOwnObjects(rollouts.flatMap(({ steps }) => steps));
  const unaffected = comparison.changes.plans
    .filter((plan) => plan.verdict === 'rolls' && !isAffected(plan, comparison))
    .map(({ change }) => change.after);
  const plainReleases = [
    ...unaffected,
    ...rollouts.filter(isPlainApply).map(({ release }) => release),
  ];
  const ownFiles = input.files.map((file) => ({
    ...file,
    home: findHome(file.objects, rollouts) ?? (isWhole ? {} : undefined),
  }));
  const procedures: Procedure[] = [];
  for (const { release, steps, plan } of rollouts) {
    const scope = findScope(input, release, plainReleases, reconnected);
    const index = procedures.findIndex((earlier) => isSameApply(earlier.scope, scope));
    if (index < 0) {
      procedures.push({ releases: [release], steps, scope, plan, ownFiles });
      continue;
    }
    const shared = procedures[index];
    procedures[index] = {
      releases: [...shared.releases, release],
      steps: mergeSteps(shared.steps, steps),
      scope,
      ownFiles,
    };
  }
  const sorted = sortOwnObjects(procedures, comparison, input);
  const { before, after = [], leftOut = [] } = sorted;
  const timings = isWhole ? { before, after: [...after, ...leftOut] } : sorted;
  const completed = withOwnObjects(procedures, timings, chooseQualifier(comparison, input));
  // They go first, because the user's objects of all namespaces may be applied in one step.
  const namespaceSteps = comparison.newNamespaces.map(namespaceStep);
  return {
    procedures: completed.map((procedure, index) =>
      index === 0 ? { ...procedure, steps: [...namespaceSteps, ...procedure.steps] } : procedure,
    ),
    leftOut,
  };
}

const isSameApply = (a?: Scope, b?: Scope) =>
  a !== undefined && a.path === b?.path && a.selector === b.selector;

/** The steps of two releases around the one apply that they share. */
function mergeSteps(first: readonly Step[], second: readonly Step[]): Step[] {
  const [a, b] = [first, second].map((steps) => steps.findIndex(({ id }) => id === 'apply'));
  return [
    ...first.slice(0, a),
    ...second.slice(0, b + 1),
    ...first.slice(a + 1),
    ...second.slice(b + 1),
  ];
}

/** The one namespace of all of the user's objects in a file, if there is such. */
function findHome(objects: readonly KubeObject[], rollouts: readonly Rollout[]) {
  // Only the file of a release shows where an object without a namespace belongs.
  const owner = rollouts.find(({ release }) => objects.some((object) => release.owns(object)));
  const [namespace, ...more] = new Set(
    objects
      .filter((object) => !hasReleaseLabel(object))
      .map(({ metadata }) => metadata.namespace ?? owner?.release.namespace),
  );
  const isKnown = namespace !== undefined || rollouts.some(({ release }) => !release.namespace);
  return more.length === 0 && isKnown ? { namespace } : undefined;
}
