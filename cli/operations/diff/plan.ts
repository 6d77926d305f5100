import { type Manifest, pairsOf, without } from '../../kube/manifest';
import { type Change, type Cluster, Facts } from './rendered-release';
import { STEPS, type Step, stepsOf } from './steps';
import { type Row, TABLE } from './table';

/** What it takes to make a change to one installed release. */
export interface Plan {
  readonly change: Change;
  /** The worst verdict of the rows. */
  readonly verdict: Row['verdict'];
  /** The matching table rows, worst first. */
  readonly rows: readonly { readonly row: Row; readonly detail?: string }[];
  /** Empty if the change is impossible. */
  readonly steps: readonly Step[];
}

const WORST_FIRST = ['impossible', 'steps', 'rolls'] as const;

/** The plan for each release that exists before and after. */
export function plansOf(
  before: readonly Manifest[],
  after: readonly Manifest[],
  cluster?: Cluster,
): Plan[] {
  const [old, next] = [before, after].map((all) =>
    all.filter(({ kind }) => kind === 'StatefulSet'),
  );
  // A release that appears while another one disappears was renamed.
  const gone = without(old, next);
  const renamed = without(next, old)
    .slice(0, gone.length)
    .map((each, index) => ({ before: gone[index], after: each }));
  return [...pairsOf(old, next), ...renamed].map((pair) => {
    const facts = { before: new Facts(pair.before, before), after: new Facts(pair.after, after) };
    return planOf({ ...facts, pairs: pairsOf(facts.before.objects, facts.after.objects), cluster });
  });
}

function planOf(change: Change): Plan {
  const found = WORST_FIRST.flatMap((verdict) =>
    TABLE.filter((row) => row.verdict === verdict).flatMap((row) => {
      const answer = row.when?.(change);
      return answer ? [{ row, detail: answer === true ? undefined : answer }] : [];
    }),
  );
  // A renamed release is a new one, so no other row applies to it.
  const rename = found.find(({ row }) => row.id === 'name');
  const rows = rename ? [rename] : found;
  const verdict = rows[0]?.row.verdict ?? 'rolls';
  const ids = rows.flatMap(({ row }) => (row.verdict === 'steps' ? row.steps : []));
  const steps = verdict === 'impossible' ? [] : stepsOf([...ids, 'apply', 'wait'], change);
  return { change, verdict, rows, steps };
}

/** The plan for a release whose pods run several revisions, given the plan for each of them. */
export function mergedPlan(plans: readonly Plan[]): Plan {
  const rank = ({ verdict }: Plan | Row) => WORST_FIRST.indexOf(verdict);
  const sorted = [...plans].sort((a, b) => rank(a) - rank(b) || b.steps.length - a.steps.length);
  const [worst] = sorted;
  if (worst.verdict === 'impossible') return worst;
  const rows = sorted
    .flatMap((plan) => plan.rows)
    .filter(({ row }, index, all) => all.findIndex((other) => other.row === row) === index)
    .sort((a, b) => rank(a.row) - rank(b.row));
  const all = sorted.flatMap((plan) => plan.steps);
  const steps = Object.keys(STEPS).flatMap((id) => all.find((step) => step.id === id) ?? []);
  return { ...worst, rows, steps };
}
