// Arranges the steps of all releases in an input, and finds the user's objects that they skip.

import type { Changes, Plan } from '../../changes';
import {
  isConnected,
  isEgressPolicyOf,
  joinSteps,
  listInstallSteps,
  type Step,
} from '../../changes';
import { findPodSpec, hasReleaseLabel, isSameRelease, type KubeObject } from '../../kube';
import type { Manifests } from '../../manifests';
import { findScope, type Scope } from '../../manifests';
import { listReleases, type RenderedRelease } from '../../release';
import { selectTopology } from '../../topology';
import type { Comparison } from './compare';

interface Rollout {
  readonly release: RenderedRelease;
  readonly steps: readonly Step[];
  /** Undefined for a new release. */
  readonly plan?: Plan;
}

/** The steps of one release, or of several in one namespace that share a plain apply. */
export interface Procedure {
  readonly releases: readonly RenderedRelease[];
  readonly steps: readonly Step[];
  /** Undefined if no command applies the release without reaching another namespace. */
  readonly scope?: Scope;
  /** Undefined unless the steps are those of one installed release. */
  readonly plan?: Plan;
}

const toUpdate = (plan: Plan): Rollout => ({ release: plan.change.after, steps: plan.steps, plan });

function listInstalls({ added, plans, takenOver }: Changes): Rollout[] {
  // A release that only gains a replica group has an added StatefulSet too.
  const isInstalled = (object: KubeObject) =>
    plans.some(({ change }) => isSameRelease(change.after.statefulSet, object));
  return listReleases(added.filter((object) => !isInstalled(object))).map((release) => {
    const takesOver = takenOver.some((object) => release.owns(object));
    return { release, steps: listInstallSteps(release, takesOver) };
  });
}

function isPlainApply({ plan, steps }: Rollout): boolean {
  if (plan !== undefined && plan.verdict !== 'rolls') return false;
  const actions = steps.flatMap((step) => step.actions);
  return !actions.some((action) => action.kind === 'apply' && action.serverSide);
}

/** @param plans those of the installed releases that need an apply */
export function listProcedures(
  plans: readonly Plan[],
  changes: Changes,
  input: Manifests,
): Procedure[] {
  const installs = listInstalls(changes);
  const plainReleases = [...installs, ...changes.plans.map(toUpdate)]
    .filter(isPlainApply)
    .map(({ release }) => release);
  const procedures: Procedure[] = [];
  // New releases go first, because the apply of another release may include their clients.
  for (const { release, steps, plan } of [...installs, ...plans.map(toUpdate)]) {
    const scope = findScope(input, release, plainReleases);
    const index = procedures.findIndex((earlier) => isSameApply(earlier.scope, scope));
    if (index < 0) {
      procedures.push({ releases: [release], steps, scope, plan });
      continue;
    }
    const shared = procedures[index];
    procedures[index] = {
      releases: [...shared.releases, release],
      steps: joinSteps(selectTopology(release.descriptor), [...shared.steps, ...steps]),
      scope,
    };
  }
  return procedures;
}

const isSameApply = (a?: Scope, b?: Scope) =>
  a !== undefined && a.path === b?.path && a.selector === b.selector;

/** The user's new or changed objects that the steps do not apply, or not in time. */
export interface SkippedObjects {
  /** A release may need these, such as its ServiceAccount. */
  readonly before: readonly KubeObject[];
  /** Workloads, which may need the changed releases. */
  readonly after: readonly KubeObject[];
  /** Those of other environments, and the clients of a release whose change is refused. */
  readonly leftOut: readonly KubeObject[];
}

type Timing = keyof SkippedObjects | 'applied';

const applies = ({ scope }: Procedure, object: KubeObject) => scope?.others.includes(object);

/** An object without a namespace is cluster-wide, or gets one when it is applied. */
const mayShareNamespace = ({ metadata }: KubeObject, { namespace }: RenderedRelease) =>
  !metadata.namespace || !namespace || metadata.namespace === namespace;

export function findSkippedObjects(
  procedures: readonly Procedure[],
  { changes, unapplied }: Comparison,
  { applications }: Manifests,
): SkippedObjects {
  const releases = procedures.flatMap((procedure) => procedure.releases);
  const refused = changes.plans.filter(({ verdict }) => verdict === 'impossible');
  const findFirstProcedure = (object: KubeObject) =>
    procedures.find((procedure) => mayShareNamespace(object, procedure.releases[0]));

  function findWorkloadTiming(object: KubeObject, workload: KubeObject): Timing {
    if (procedures.some((procedure) => applies(procedure, object))) return 'applied';
    if (refused.some(({ change }) => isConnected(workload, change.after))) return 'leftOut';
    const isClient = releases.some((release) => isConnected(workload, release));
    return isClient || findFirstProcedure(object) ? 'after' : 'leftOut';
  }

  function findTiming(object: KubeObject): Timing {
    if (findPodSpec(object)) return findWorkloadTiming(object, object);
    // An egress policy goes with its client, whose old pods it could cut off.
    const client = applications.find((workload) => isEgressPolicyOf(object, workload));
    if (client) return findWorkloadTiming(object, client);
    const first = findFirstProcedure(object);
    if (first === undefined) return 'leftOut';
    return applies(first, object) ? 'applied' : 'before';
  }

  const select = (timing: Timing) => unapplied.filter((object) => findTiming(object) === timing);
  return { before: select('before'), after: select('after'), leftOut: select('leftOut') };
}

/** Finds a release with steps whose namespace has all of the user's objects in a file. */
export function findHomeRelease(objects: readonly KubeObject[], procedures: readonly Procedure[]) {
  const others = objects.filter((object) => !hasReleaseLabel(object));
  const isHome = (release: RenderedRelease) => {
    // Only the file of a release shows where an object without a namespace belongs.
    const fallback = objects.some((object) => release.owns(object)) ? release.namespace : undefined;
    return others.every(({ metadata }) => (metadata.namespace ?? fallback) === release.namespace);
  };
  return procedures.flatMap(({ releases }) => releases).find(isHome);
}
