// Looks up a change in the table of changes, for its verdict and its steps.

import {
  filterDeclared,
  hasReleaseLabel,
  isSameRelease,
  type KubeObject,
  objectReference,
  pairObjects,
  subtractObjects,
} from '../../kube';
import { listReleases, type RenderedRelease } from '../../release';
import { type Change, type Row, selectTopology } from '../../topology';
import { type Effect, joinReplacements, objectEffects, podEffects } from './effects';
import { joinSteps, listSteps, resolveSteps, type Step } from './steps';
import { listRows } from './table';

const WORST_FIRST = ['impossible', 'steps', 'rolls'] as const;

/** `rolls` means that an apply with its rolling update is enough, and `steps` that it is not. */
export type Verdict = (typeof WORST_FIRST)[number];

export function rowVerdict({ instead, steps }: Row): Verdict {
  if (instead) return 'impossible';
  return steps ? 'steps' : 'rolls';
}

const rank = (verdict: Verdict) => WORST_FIRST.indexOf(verdict);

/** A row that applies to a change. */
interface Match extends Row {
  /** What the row's `describe` says about the change. */
  readonly detail?: string;
}

function matchRows(rows: readonly Row[], change: Change): Match[] {
  return rows
    .filter((row) => row.when?.(change))
    .map((row) => ({ ...row, detail: row.describe?.(change) }));
}

/** Each row once, worst first. */
function joinRows(rows: readonly Match[]): Match[] {
  const unique: Match[] = [];
  for (const row of rows) {
    if (!unique.some(({ id }) => id === row.id)) unique.push(row);
  }
  return unique.sort((a, b) => rank(rowVerdict(a)) - rank(rowVerdict(b)));
}

/** What it takes to make a change to one installed release. */
export interface Plan {
  readonly change: Change;
  /** The worst verdict of the rows. */
  readonly verdict: Verdict;
  /** Worst first. */
  readonly rows: readonly Match[];
  /** Empty if the change is impossible. */
  readonly steps: readonly Step[];
}

export const restartsAll = ({ steps }: Plan) => steps.some(({ id }) => id === 'restart-all');

/** The effects of applying changed manifests to installed releases. */
export interface Changes {
  readonly plans: readonly Plan[];
  readonly pods: readonly Effect[];
  readonly objects: readonly Effect[];
  readonly added: readonly KubeObject[];
  /** Objects of another owner, such as a Helm chart, that the manifests overwrite. */
  readonly taken: readonly KubeObject[];
  /** Objects that are no longer in the manifests, but that no step deletes. */
  readonly left: readonly KubeObject[];
}

/**
 * Compares the objects of releases before and after a change.
 *
 * @param installed the last applied manifests, or the objects on the cluster, including
 * those of other owners that have the same names
 * @param after the manifests that will be applied
 */
export function compare(installed: readonly KubeObject[], after: readonly KubeObject[]): Changes {
  const before = filterDeclared(installed);
  const managed = before.filter(hasReleaseLabel);
  const foreign = subtractObjects(before, managed);
  const pairs = pairObjects(managed, after);
  const plans = planReleases(managed, after);
  return {
    plans,
    pods: joinReplacements(pairs.flatMap((pair) => podEffects(pair, pairs))),
    objects: pairs.flatMap((pair) => objectEffects(pair, pairs)),
    added: subtractObjects(after, before),
    taken: pairObjects(foreign, after).map((pair) => pair.after),
    left: subtractObjects(managed, after).filter((object) => !isDeletedByStep(object, plans)),
  };
}

function isDeletedByStep(object: KubeObject, plans: readonly Plan[]): boolean {
  const actions = plans.flatMap((plan) => plan.steps).flatMap((step) => step.actions);
  return actions.some(
    (action) =>
      action.kind === 'kubectl' &&
      action.args[0] === 'delete' &&
      action.args.includes(objectReference(object)),
  );
}

const findSameRelease = (releases: readonly RenderedRelease[], wanted: RenderedRelease) =>
  releases.find(({ statefulSet }) => isSameRelease(statefulSet, wanted.statefulSet));

/** The plan for each release that exists before and after. */
function planReleases(before: readonly KubeObject[], after: readonly KubeObject[]): Plan[] {
  const oldReleases = listReleases(before);
  const newReleases = listReleases(after);
  const removed = oldReleases.filter((release) => !findSameRelease(newReleases, release));
  const added = newReleases.filter((release) => !findSameRelease(oldReleases, release));
  return newReleases.flatMap((release) => {
    // A release that is added while another one is removed counts as renamed.
    const earlier = findSameRelease(oldReleases, release) ?? removed.at(added.indexOf(release));
    if (earlier === undefined) return [];
    const topology = selectTopology(release.descriptor);
    return planChange({ before: earlier, after: release, topology, live: {} });
  });
}

/** One change for each replica group that exists before and after, or else the whole change. */
export function splitByGroup(change: Change): Change[] {
  const oldGroups = change.before.groups;
  const changes = change.after.groups.flatMap((after) =>
    oldGroups
      .filter((before) => before.group === after.group)
      .map((before) => ({ ...change, before, after })),
  );
  return changes.length > 0 ? changes : [change];
}

/** The rows of changes that make the release a new one, so that no other row applies to it. */
const REPLACEMENT_ROWS = ['name', 'kind'];

export function planChange(change: Change): Plan {
  const table = listRows(change.topology);
  const replacementRows = table.filter(({ id }) => REPLACEMENT_ROWS.includes(id));
  const [replacement] = matchRows(replacementRows, change);
  if (replacement) return { change, verdict: 'impossible', rows: [replacement], steps: [] };

  const groups = splitByGroup(change).map((groupChange) => ({
    change: groupChange,
    rows: matchRows(table, groupChange),
  }));
  const rows = joinRows(groups.flatMap((group) => group.rows));
  const verdict = rows.length > 0 ? rowVerdict(rows[0]) : 'rolls';
  if (verdict === 'impossible') return { change, verdict, rows, steps: [] };

  const steps = groups.flatMap((group) => {
    const stepIds = group.rows.flatMap((row) => row.steps ?? []);
    return resolveSteps([...stepIds, 'apply', 'wait'], group.change);
  });
  return { change, verdict, rows, steps: joinSteps(change.topology, steps) };
}

/** Orders plans by their verdicts, and then puts the one with more steps first. */
const worstFirst = (a: Plan, b: Plan) =>
  rank(a.verdict) - rank(b.verdict) || b.steps.length - a.steps.length;

/** The plan for a release whose pods run several revisions, given the plan for each of them. */
export function mergePlans(plans: readonly Plan[]): Plan {
  const sorted = [...plans].sort(worstFirst);
  const [worst] = sorted;
  if (worst.verdict === 'impossible') return worst;
  const allSteps = sorted.flatMap((plan) => plan.steps);
  const steps = listSteps(worst.change.topology)
    .map(([id]) => allSteps.find((step) => step.id === id))
    .filter((step) => step !== undefined);
  return { ...worst, rows: joinRows(sorted.flatMap((plan) => plan.rows)), steps };
}
