// Plans a change to a release with the table of changes in table.ts. Each row of that table
// describes one kind of change. The rows that match decide whether the change is possible (its
// verdict), and which steps it needs.

import { uniqBy } from 'es-toolkit/array';
import {
  filterDeclared,
  findPodSpec,
  hasReleaseLabel,
  isHashedConfigMap,
  isSameRelease,
  type KubeObject,
  pairObjects,
  subtractObjects,
} from '../kube';
import { listReleases, type RenderedRelease } from '../release';
import { type Change, type LiveState, type Row, selectTopology } from '../topology';
import { type Effect, listEffects } from './effects';
import { joinSteps, listSteps, resolveSteps, type Step, type StepId } from './steps';
import { listRows, startsEmpty } from './table';

const WORST_FIRST = ['impossible', 'steps', 'rolls'] as const;

/**
 * - `rolls`: an apply, with its rolling update, is enough.
 * - `steps`: the change needs extra steps before or after the apply.
 * - `impossible`: no steps make the change safe.
 */
export type Verdict = (typeof WORST_FIRST)[number];

export function rowVerdict({ alternative, steps }: Row): Verdict {
  // Only the row of an impossible change suggests an alternative.
  if (alternative !== undefined) return 'impossible';
  return steps === undefined ? 'rolls' : 'steps';
}

/** For sorting, with the worst verdict first. */
const compareVerdicts = (a: Verdict, b: Verdict) => WORST_FIRST.indexOf(a) - WORST_FIRST.indexOf(b);

/** A row that matches a change. */
export interface MatchedRow extends Row {
  /** The specifics of this change, such as `3 -> 5`. */
  readonly detail?: string;
}

function matchRows(rows: readonly Row[], change: Change): MatchedRow[] {
  // With several members, a new pod may still meet an old one before all of them have stopped.
  const isAlone = change.before.members === 1 && change.after.members === 1;
  const leavesDataBehind = isAlone && startsEmpty(change);
  return rows
    .filter((row) => !(row.concernsOldData && leavesDataBehind))
    .filter((row) => row.when?.(change))
    .map((row) => ({ ...row, detail: row.describe?.(change) }));
}

function uniqueRowsWorstFirst(rows: readonly MatchedRow[]): MatchedRow[] {
  const unique = uniqBy(rows, ({ id }) => id);
  return unique.sort((a, b) => compareVerdicts(rowVerdict(a), rowVerdict(b)));
}

/** What it takes to make a change to one installed release. */
export interface Plan {
  readonly change: Change;
  /** The worst verdict of the rows. */
  readonly verdict: Verdict;
  /** Worst first. */
  readonly rows: readonly MatchedRow[];
  /** Empty if the change is impossible. */
  readonly steps: readonly Step[];
}

export const hasStep = ({ steps }: Plan, wanted: StepId) => steps.some(({ id }) => id === wanted);

export const restartsAll = (plan: Plan) => hasStep(plan, 'restart-all');

export const updatesClients = (plan: Plan) => hasStep(plan, 'update-clients');

/** The effects of applying changed manifests to installed releases. */
export interface Changes {
  /** One for each release that is already installed. */
  readonly plans: readonly Plan[];
  readonly effects: readonly Effect[];
  readonly added: readonly KubeObject[];
  /** Objects of another owner, such as a Helm chart, that the manifests overwrite. */
  readonly takenOver: readonly KubeObject[];
  /** Objects that are no longer in the manifests. */
  readonly leftBehind: readonly KubeObject[];
  /** What the cluster has shown of each release, by its title. Absent for two files. */
  readonly live?: ReadonlyMap<string, LiveState>;
}

/** A release's workloads that are new or changed, and so may start pods. */
export function listChangedWorkloads(
  { added, effects }: Changes,
  release: RenderedRelease,
): KubeObject[] {
  const changed = [...added, ...effects.map(({ object }) => object)];
  return changed.filter((object) => release.owns(object) && findPodSpec(object) !== undefined);
}

/**
 * Compares the objects of releases before and after a change.
 *
 * @param installed the last applied manifests, or the objects on the cluster, including
 * those of other owners that have the same names
 * @param after the manifests that will be applied
 */
export function compare(installed: readonly KubeObject[], after: readonly KubeObject[]): Changes {
  // Old ConfigMaps and the Jobs of a CronJob are on the cluster, but in no manifest.
  const before = filterDeclared(installed);
  const managed = before.filter(hasReleaseLabel);
  const foreign = subtractObjects(before, managed);
  const plans = planReleases(withDeletedConfigMaps(managed, after), after);
  return {
    plans,
    effects: listEffects(managed, after),
    added: subtractObjects(after, before),
    takenOver: pairObjects(foreign, after).map((pair) => pair.after),
    leftBehind: subtractObjects(managed, after),
  };
}

/**
 * Without its ConfigMap, a running release would seem to have no settings, and the apply that
 * brings it back would be refused. A ConfigMap with the same hash in its name has the same files.
 */
function withDeletedConfigMaps(before: readonly KubeObject[], after: readonly KubeObject[]) {
  const absent = subtractObjects(after.filter(isHashedConfigMap), before);
  return filterDeclared([...before, ...absent]);
}

const findSameRelease = (releases: readonly RenderedRelease[], wanted: RenderedRelease) =>
  releases.find(({ statefulSet }) => isSameRelease(statefulSet, wanted.statefulSet));

/** Manifests say nothing about the running release, such as how much memory it uses. */
const UNKNOWN_LIVE_STATE: LiveState = {};

/** The plan for each release that exists before and after. */
function planReleases(before: readonly KubeObject[], after: readonly KubeObject[]): Plan[] {
  const oldReleases = listReleases(before);
  const newReleases = listReleases(after);
  const renamedFrom = guessRenames(oldReleases, newReleases);
  const plans: Plan[] = [];
  for (const newRelease of newReleases) {
    const oldRelease = findSameRelease(oldReleases, newRelease) ?? renamedFrom.get(newRelease);
    if (oldRelease === undefined) continue;
    const topology = selectTopology(newRelease.descriptor);
    plans.push(
      planChange({ before: oldRelease, after: newRelease, topology, live: UNKNOWN_LIVE_STATE }),
    );
  }
  return plans;
}

/**
 * Maps each added release to a removed one, in the order of the manifests. Nothing records a
 * rename, so a release that appears while another one disappears is assumed to be the same.
 */
function guessRenames(
  oldReleases: readonly RenderedRelease[],
  newReleases: readonly RenderedRelease[],
): Map<RenderedRelease, RenderedRelease | undefined> {
  const removed = oldReleases.filter((release) => !findSameRelease(newReleases, release));
  const added = newReleases.filter((release) => !findSameRelease(oldReleases, release));
  return new Map(added.map((release, index) => [release, removed.at(index)]));
}

/**
 * Splits the change to a release into one change for each replica group (a StatefulSet, such as a
 * shard) that exists before and after. If there is no such group, returns the change unsplit.
 */
export function splitByGroup(change: Change): Change[] {
  const oldGroups = change.before.groups;
  const changes = change.after.groups.flatMap((after) =>
    oldGroups
      .filter((before) => before.group === after.group)
      .map((before) => ({ ...change, before, after })),
  );
  return changes.length > 0 ? changes : [change];
}

/**
 * With another name or kind, an apply installs a second release instead of changing the first.
 * If the row with one of these IDs matches, all other rows are therefore irrelevant.
 */
const IDENTITY_ROW_IDS = ['name', 'kind'];

const USUAL_STEPS: readonly StepId[] = ['apply', 'wait', 'delete-claims'];

export function planChange(change: Change): Plan {
  const table = listRows(change.topology);
  const identityRows = table.filter(({ id }) => IDENTITY_ROW_IDS.includes(id));
  const [identityChange] = matchRows(identityRows, change);
  if (identityChange) return { change, verdict: 'impossible', rows: [identityChange], steps: [] };

  const groups = splitByGroup(change).map((groupChange) => ({
    change: groupChange,
    rows: matchRows(table, groupChange),
  }));
  const rows = uniqueRowsWorstFirst(groups.flatMap((group) => group.rows));
  const verdict = rows.length > 0 ? rowVerdict(rows[0]) : 'rolls';
  if (verdict === 'impossible') return { change, verdict, rows, steps: [] };

  const steps = groups.flatMap((group) => {
    const stepIds = group.rows.flatMap((row) => row.steps ?? []);
    return resolveSteps([...stepIds, ...USUAL_STEPS], group.change);
  });
  // An interrupted run can leave steps that no row asks for.
  const isUnfinished = steps.some(({ isRoutine, phase }) => !isRoutine && phase !== 'afterward');
  return {
    change,
    verdict: isUnfinished ? 'steps' : verdict,
    rows,
    steps: joinSteps(change.topology, steps),
  };
}

/** The steps of a release that is not installed. It may find the PVCs of an earlier install. */
export function listInstallSteps(release: RenderedRelease, { live, takenOver }: Changes): Step[] {
  const topology = selectTopology(release.descriptor);
  const known = {
    ...live?.get(release.title),
    takesOver: takenOver.some((object) => release.owns(object)),
    isInstall: true,
  };
  const steps = release.groups.flatMap((group) => {
    const change = { before: group, after: group, topology, live: known };
    return resolveSteps(['create-keys', 'create-secrets', ...USUAL_STEPS], change);
  });
  return joinSteps(topology, steps);
}

/** For sorting, with the worst verdict first. Of two equal verdicts, more steps come first. */
function comparePlans(a: Plan, b: Plan): number {
  if (a.verdict !== b.verdict) return compareVerdicts(a.verdict, b.verdict);
  return b.steps.length - a.steps.length;
}

/**
 * Combines the plans for one release. During an unfinished rollout from revision A to B, some pods
 * run each of them. A change to C then needs the steps of two plans: A to C, and B to C.
 */
export function mergePlans(plans: readonly Plan[]): Plan {
  const sorted = [...plans].sort(comparePlans);
  const [worst] = sorted;
  if (worst.verdict === 'impossible') return worst;
  const allSteps = sorted.flatMap((plan) => plan.steps);
  // Each step once, in execution order, from the worst plan that has it.
  const steps = listSteps(worst.change.topology)
    .map(({ id }) => allSteps.find((step) => step.id === id))
    .filter((step) => step !== undefined);
  return { ...worst, rows: uniqueRowsWorstFirst(sorted.flatMap((plan) => plan.rows)), steps };
}
