import {
  declared,
  isOfRelease,
  isSameRelease,
  type KubeObject,
  objectReference,
  pairObjects,
  without,
} from '../../kube';
import { listReleases, type RenderedRelease } from '../../release';
import { type Change, type Row, selectTopology } from '../../topology';
import { type Effect, joinReplacements, objectEffects, podEffects } from './effects';
import { joinSteps, listSteps, resolveSteps, type Step } from './steps';
import { listRows } from './table';

const WORST_FIRST = ['impossible', 'steps', 'rolls'] as const;

export type Verdict = (typeof WORST_FIRST)[number];

export const rowVerdict = ({ instead, steps }: Row): Verdict =>
  instead ? 'impossible' : steps ? 'steps' : 'rolls';

const rank = (verdict: Verdict) => WORST_FIRST.indexOf(verdict);

/** A row that applies to a change. */
interface Match extends Row {
  readonly detail?: string;
}

/** Each row once, worst first. */
const joinRows = (rows: readonly Match[]) =>
  rows
    .filter(({ id }, index) => rows.findIndex((other) => other.id === id) === index)
    .sort((one, other) => rank(rowVerdict(one)) - rank(rowVerdict(other)));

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
  const before = declared(installed);
  const own = before.filter(isOfRelease);
  const pairs = pairObjects(own, after);
  const plans = planReleases(own, after);
  const deleted = plans
    .flatMap(({ steps }) => steps.flatMap(({ actions }) => actions))
    .flatMap((each) => (each.kind === 'kubectl' && each.args[0] === 'delete' ? each.args : []));
  return {
    plans,
    pods: joinReplacements(pairs.flatMap((pair) => podEffects(pair, pairs))),
    objects: pairs.flatMap((pair) => objectEffects(pair, pairs)),
    added: without(after, before),
    taken: pairObjects(without(before, own), after).map((pair) => pair.after),
    left: without(own, after).filter((each) => !deleted.includes(objectReference(each))),
  };
}

/** The plan for each release that exists before and after. */
function planReleases(before: readonly KubeObject[], after: readonly KubeObject[]): Plan[] {
  const [old, next] = [before, after].map(listReleases);
  const find = (all: RenderedRelease[], { statefulSet }: RenderedRelease) =>
    all.find((each) => isSameRelease(each.statefulSet, statefulSet));
  // A release that appears while another one disappears was renamed.
  const gone = old.filter((each) => !find(next, each));
  const fresh = next.filter((each) => !find(old, each));
  return next.flatMap((release) => {
    const earlier = find(old, release) ?? gone.at(fresh.indexOf(release));
    if (earlier === undefined) return [];
    const topology = selectTopology(release.descriptor);
    return planChange({ before: earlier, after: release, topology, live: {} });
  });
}

/** The change as each group that stays sees it. */
export function splitByGroup(change: Change): Change[] {
  const old = change.before.groups;
  const changes = change.after.groups.flatMap((after) =>
    old
      .filter(({ group }) => group === after.group)
      .map((before) => ({ ...change, before, after })),
  );
  return changes.length > 0 ? changes : [change];
}

/** After these changes the release is a new one, so no other row applies to it. */
const REPLACEMENTS = ['name', 'kind'];

export function planChange(change: Change): Plan {
  const table = listRows(change.topology);
  const match = (rows: Row[], each: Change) =>
    rows.flatMap((row): Match[] => {
      const answer = row.when?.(each);
      return answer ? [{ ...row, detail: answer === true ? undefined : answer }] : [];
    });
  const [replacement] = match(
    table.filter(({ id }) => REPLACEMENTS.includes(id)),
    change,
  );
  if (replacement) return { change, verdict: 'impossible', rows: [replacement], steps: [] };

  const groups = splitByGroup(change).map((each) => ({ each, found: match(table, each) }));
  const rows = joinRows(groups.flatMap(({ found }) => found));
  const verdict = rows.length > 0 ? rowVerdict(rows[0]) : 'rolls';
  if (verdict === 'impossible') return { change, verdict, rows, steps: [] };
  const steps = groups.flatMap(({ each, found }) =>
    resolveSteps([...found.flatMap((row) => row.steps ?? []), 'apply', 'wait'], each),
  );
  return { change, verdict, rows, steps: joinSteps(change.topology, steps) };
}

/** The plan for a release whose pods run several revisions, given the plan for each of them. */
export function mergePlans(plans: Plan[]): Plan {
  plans.sort((a, b) => rank(a.verdict) - rank(b.verdict) || b.steps.length - a.steps.length);
  const [worst] = plans;
  if (worst.verdict === 'impossible') return worst;
  const all = plans.flatMap((plan) => plan.steps);
  const steps = listSteps(worst.change.topology).flatMap(
    ([id]) => all.find((step) => step.id === id) ?? [],
  );
  return { ...worst, rows: joinRows(plans.flatMap((plan) => plan.rows)), steps };
}
