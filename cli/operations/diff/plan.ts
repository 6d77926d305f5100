import {
  declared,
  filterKind,
  isOfRelease,
  type KubeObject,
  objectReference,
  pairObjects,
  without,
} from '../../kube';
import { RenderedRelease } from '../../release';
import { type Change, type Row, selectTopology } from '../../topology';
import { type Effect, objectEffects, podEffects } from './effects';
import { listSteps, resolveSteps, type Step } from './steps';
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

const sortWorstFirst = (rows: Match[]) =>
  rows.sort((one, other) => rank(rowVerdict(one)) - rank(rowVerdict(other)));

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
    pods: pairs.flatMap((pair) => podEffects(pair, pairs)),
    objects: pairs.flatMap((pair) => objectEffects(pair, pairs)),
    added: without(after, before),
    taken: pairObjects(without(before, own), after).map((pair) => pair.after),
    left: without(own, after).filter((each) => !deleted.includes(objectReference(each))),
  };
}

/** The plan for each release that exists before and after. */
function planReleases(before: readonly KubeObject[], after: readonly KubeObject[]): Plan[] {
  const [old, next] = [before, after].map((all) => filterKind(all, 'StatefulSet'));
  // A release that appears while another one disappears was renamed.
  const gone = without(old, next);
  const renamed = without(next, old)
    .slice(0, gone.length)
    .map((each, index) => ({ before: gone[index], after: each }));
  return [...pairObjects(old, next), ...renamed].map((pair) => {
    const release = new RenderedRelease(pair.after, after);
    return planChange({
      before: new RenderedRelease(pair.before, before),
      after: release,
      topology: selectTopology(release.descriptor),
      live: {},
    });
  });
}

export function planChange(change: Change): Plan {
  const found = listRows(change.topology).flatMap((row): Match[] => {
    const answer = row.when?.(change);
    return answer ? [{ ...row, detail: answer === true ? undefined : answer }] : [];
  });
  // A renamed release is a new one, so no other row applies to it.
  const rename = found.find(({ id }) => id === 'name');
  const rows = rename ? [rename] : sortWorstFirst(found);
  const verdict = rows.length > 0 ? rowVerdict(rows[0]) : 'rolls';
  const ids = rows.flatMap((row) => row.steps ?? []);
  const steps = verdict === 'impossible' ? [] : resolveSteps([...ids, 'apply', 'wait'], change);
  return { change, verdict, rows, steps };
}

/** The plan for a release whose pods run several revisions, given the plan for each of them. */
export function mergePlans(plans: Plan[]): Plan {
  plans.sort((a, b) => rank(a.verdict) - rank(b.verdict) || b.steps.length - a.steps.length);
  const [worst] = plans;
  if (worst.verdict === 'impossible') return worst;
  const rows = plans
    .flatMap((plan) => plan.rows)
    .filter(({ id }, index, all) => all.findIndex((other) => other.id === id) === index);
  const all = plans.flatMap((plan) => plan.steps);
  const steps = listSteps(worst.change.topology).flatMap(
    ([id]) => all.find((step) => step.id === id) ?? [],
  );
  return { ...worst, rows: sortWorstFirst(rows), steps };
}
