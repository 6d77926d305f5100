// Formats the output of `diff`, and the parts of it that `apply` shows too.

import { cliCommand, kubectlLine } from '../../command';
import {
  isSameRelease,
  type KubeObject,
  objectReference,
  objectTitle,
  SERVER_SIDE,
} from '../../kube';
import { groupBy, withoutDuplicates } from '../../lists';
import { findManagingTool, type RenderedRelease, type SecretKey } from '../../release';
import { withPrefix } from '../../terminal';
import { printable } from '../../text';
import type { Action } from '../../topology';
import { type Comparison, findClients, findLosses } from './compare';
import type { Detail } from './differences';
import { canGenerate } from './findings';
import { isDirectory, type Manifests } from './manifest-file';
import { type Changes, type MatchedRow, type Plan, rowVerdict, updatesClients } from './plan';
import { isUpdating } from './running';
import type { Step } from './steps';
import { describeCost } from './verdict';
import { changesPodTemplate } from './workloads';

const item = (prefix: string, text: string) => withPrefix(prefix, text, 80);

export const numberedStep = (text: string, index: number) => item(`  ${index + 1}. `, text);

/** Joins the paragraphs that are not empty. */
export const paragraphs = (...texts: string[]) => texts.filter(Boolean).join('\n\n');

/** A title with its lines. Empty without lines, so that `paragraphs` leaves it out. */
export const section = (title: string, lines: readonly string[]) =>
  lines.length === 0 ? '' : [title, ...lines].join('\n');

export const listTitles = (objects: readonly KubeObject[]) => objects.map(objectTitle).join(', ');

/** The output of `diff`. The verdicts come first, so that a reviewer can stop reading there. */
export function formatDiff(comparison: Comparison, input: Manifests): string {
  const { changes, risks } = comparison;
  const plans = changes.plans.filter((plan) => isAffected(plan, comparison));
  const unfinishedUpdates = changes.plans
    .filter(({ change }) => change.before.groups.some(({ statefulSet }) => isUpdating(statefulSet)))
    .map(({ change }) => `An update of ${change.before.name} has not finished.`);
  const verdicts = plans.map((plan) => formatVerdict(plan, comparison));
  const effects = [formatEffects(changes), formatLeftovers(changes)].filter(Boolean).join('\n');
  const withoutPlans = effects === '' ? 'No change for any release.' : 'No member restarts.';
  const text = paragraphs(
    ...unfinishedUpdates,
    ...risks.map((risk) => item('Warning: ', risk)),
    paragraphs(...verdicts) || withoutPlans,
    effects,
    ...plans.flatMap((plan) => [formatNotes(plan), formatInstructions(plan, input, risks)]),
  );
  return `${text}\n`;
}

function isAffected(plan: Plan, comparison: Comparison): boolean {
  const { effects, added, takenOver, leftBehind } = comparison.changes;
  const objects = [...effects.map(({ object }) => object), ...added, ...takenOver, ...leftBehind];
  return (
    plan.verdict !== 'rolls' ||
    findLosses(plan, comparison).length > 0 ||
    objects.some((object) => isSameRelease(object, plan.change.after.statefulSet)) ||
    findClients(plan, comparison).some(changesPodTemplate)
  );
}

function formatVerdict(plan: Plan, comparison: Comparison): string {
  if (plan.verdict === 'impossible') return formatObstacles(plan);
  const losses = findLosses(plan, comparison);
  const advice = describeAdvice(plan, comparison.risks, losses);
  return section(`For ${describeRelease(plan.change.before)}, ${advice}.`, [
    ...describeCost(plan),
    item('Clients:  ', describeClients(plan, comparison)),
    ...formatLosses(losses),
  ]);
}

export const formatLosses = (losses: readonly string[]) =>
  losses.length === 0 ? [] : [item('Removes:  ', losses.join('; '))];

function describeAdvice(
  { verdict }: Plan,
  risks: readonly string[],
  losses: readonly string[],
): string {
  if (verdict === 'steps') return 'kubectl apply is not enough: follow the steps below';
  // With a risk, such as a release that a sync would delete, don't say that an apply is enough.
  if (risks.length > 0) return 'resolve the warnings first';
  if (losses.length > 0) return 'first check that no client needs what this removes';
  return 'kubectl apply or a GitOps sync is enough';
}

function describeClients(plan: Plan, comparison: Comparison): string {
  const need = updatesClients(plan) ? 'all need new connection settings; ' : '';
  const clients = findClients(plan, comparison);
  if (clients.length === 0) return `${need}no connected workload was found`;
  const restarting = clients.filter(changesPodTemplate).map(({ after }) => after);
  return `${need}${listTitles(restarting) || 'none in the file'} will restart`;
}

/** Each change once, under all the objects that have it. */
export function formatEffects({ effects, added }: Changes): string {
  const changes = effects.flatMap(({ title, details }) =>
    formatDetails(details).map((line) => ({ title, line })),
  );
  const distinct = groupBy(changes, ({ line }) => line).map(([line, occurrences]) => ({
    line,
    titles: occurrences.map(({ title }) => title).join(', '),
  }));
  const sections = groupBy(distinct, ({ titles }) => titles).map(([titles, group]) =>
    section(
      item('', `${titles}:`),
      group.map(({ line }) => item('  - ', line)),
    ),
  );
  if (added.length > 0) sections.push(item('New: ', listTitles(added)));
  return sections.join('\n');
}

/** More lines for one object come from a switch such as TLS, and would bury the steps. */
const MAX_DETAILS = 10;

/** Matches a whole config file, or the start of a field: `redis.conf`, or the container `redis`. */
const PART = /^[^.]+(\.(conf|cfg|env)$)?/;

/** The images, and who may access which keys, are never left out. */
const isEssential = ({ field }: Detail) => field.endsWith('.image') || field.endsWith('.acl');

function formatDetails(details: readonly Detail[]): string[] {
  const lines = joinFields(details);
  if (lines.length <= MAX_DETAILS) return lines;
  const others = details.filter((detail) => !isEssential(detail));
  const parts = withoutDuplicates(others.map(({ field }) => PART.exec(field)?.[0]));
  const summary = `${others.length} changes in ${parts.join(', ')}`;
  return [...joinFields(details.filter(isEssential)), summary];
}

/** Fields that change in the same way share a line, such as the images of two containers. */
function joinFields(details: readonly Detail[]): string[] {
  return groupBy(details, ({ change }) => change).map(([change, group]) => {
    const fields = withoutDuplicates(group.map(({ field }) => field));
    return `${fields.join(', ')}: ${change}`;
  });
}

function formatLeftovers({ plans, leftBehind }: Changes): string {
  // Don't suggest deleting objects if the change is impossible.
  if (plans.some(({ verdict }) => verdict === 'impossible')) return '';
  const commands = leftBehind.map(
    (object) => `  ${kubectlLine(object.metadata.namespace, 'delete', objectReference(object))}`,
  );
  return section('Left behind, because kubectl apply deletes nothing:', commands);
}

const describeRelease = ({ name, namespace }: RenderedRelease) =>
  namespace === undefined ? name : `${name} in ${namespace}`;

/** The rows of the table of changes that make a change impossible. */
export function formatObstacles(plan: Plan): string {
  const obstacles = plan.rows.filter((row) => rowVerdict(row) === 'impossible');
  const title = `This change to ${describeRelease(plan.change.before)} is not possible`;
  const reasons = obstacles.map(formatRow);
  // The owner of a cache may accept the loss, and so needs to know the cost.
  if (obstacles.every(({ dataRisk }) => dataRisk !== undefined))
    return section(`${title} without losing data.`, [...describeCost(plan), ...reasons]);
  return section(`${title}.`, reasons);
}

/** The rows of the table of changes that match a possible change. */
export const formatNotes = ({ verdict, rows }: Plan) =>
  verdict === 'impossible' ? '' : rows.map(formatRow).join('\n');

function formatRow({ title, detail, reason, alternative }: MatchedRow): string {
  const heading = detail === undefined ? title : `${title} (${detail})`;
  return item('* ', [`${heading}: ${reason}`, alternative].filter(Boolean).join('\n'));
}

/** How to make the change by hand, and how much of that `apply` does. */
function formatInstructions(plan: Plan, input: Manifests, risks: readonly string[]): string {
  const { verdict, steps, change } = plan;
  if (verdict === 'impossible') return '';
  if (verdict === 'rolls') {
    const isApplyAsGood = risks.length === 0 && input.others.length === 0;
    return isApplyAsGood ? formatApplyCommand(plan, input) : '';
  }
  const stepLines = steps.flatMap((step, index) => [
    numberedStep(step.text, index),
    ...step.actions.map((action) => `       ${formatAction(action, change.after, input)}`),
  ]);
  return paragraphs(
    section(`Steps for ${change.after.name}:`, stepLines),
    formatApplyCommand(plan, input),
  );
}

/** Empty if another tool is known to manage the release. */
function formatApplyCommand({ change, steps }: Plan, input: Manifests): string {
  if (findManagingTool(change.before.statefulSet) !== undefined) return '';
  const namespace = input.spansNamespaces ? undefined : change.after.namespace;
  // `apply` cannot read a file from standard input, which it needs for its prompts.
  const lines = [`  ${cliCommand(namespace, 'apply', input.path === '-' ? 'FILE' : input.path)}`];
  const remaining = steps.flatMap((step, index) =>
    isUpToUser(step, change.after) ? `step ${index + 1}` : [],
  );
  if (remaining.length > 0) lines.push(item('It leaves to you: ', remaining.join(', ')));
  if (input.others.length > 0) lines.push(item('It does not apply: ', listTitles(input.others)));
  return section('Unless Argo CD, Flux or Helm manages the release, you can also run:', lines);
}

function isUpToUser({ actions }: Step, release: RenderedRelease): boolean {
  const needsOwnSecret = (action: Action) =>
    action.kind === 'secret' && !canGenerate(release, action.key);
  return actions.length === 0 || actions.some(needsOwnSecret);
}

export function formatKubectlApply(
  input: Manifests,
  namespace: string | undefined,
  flags: readonly string[],
) {
  const scope = input.spansNamespaces ? undefined : namespace;
  if (input.isReleaseFile) {
    const synth = cliCommand(undefined, 'synth', input.path);
    return `${synth} | ${kubectlLine(scope, 'apply', ...flags, '-f', '-')}`;
  }
  const recursive = isDirectory(input.path) ? ['-R'] : [];
  return kubectlLine(scope, 'apply', ...flags, ...recursive, '-f', input.path);
}

export const formatKey = ({ secret, key }: SecretKey) =>
  printable(key === undefined ? `the Secret ${secret}` : `the key ${key} of the Secret ${secret}`);

/** Formats an action as a shell command. */
function formatAction(
  action: Action,
  { name, namespace }: RenderedRelease,
  input: Manifests,
): string {
  switch (action.kind) {
    case 'kubectl':
    case 'wait':
      return kubectlLine(namespace, ...action.args);
    case 'apply':
      return formatKubectlApply(input, namespace, action.serverSide ? SERVER_SIDE : []);
    case 'switchover':
      return cliCommand(namespace, 'switchover', name, '--to', action.to, '--yes');
    case 'secret':
      return action.sameAs
        ? `# ${formatKey(action.key)}: same as ${formatKey(action.sameAs)}`
        : `# ${formatKey(action.key)}`;
  }
}
