// Formats the output of `diff`, and the parts of it that `apply` shows too.

import { cliCommand, kubectlLine } from '../../command';
import { filterKind, type KubeObject, objectReference, objectTitle, SERVER_SIDE } from '../../kube';
import { findManagingTool, type RenderedRelease, type SecretKey } from '../../release';
import { wrapped } from '../../terminal';
import { type Action, type Change, replacesPods } from '../../topology';
import type { Effect } from './effects';
import { isDirectory, type Manifests } from './manifest-file';
import { type Changes, type MatchedRow, type Plan, restartsAll, rowVerdict } from './plan';
import type { Step } from './steps';
import { stopsAll } from './table';

/** What the suggested commands need to know about the file with the new manifests. */
interface Input {
  readonly file: string;
  readonly isReleaseFile: boolean;
  readonly isDirectory: boolean;
  /** `kubectl apply` and `apply` refuse `--namespace` if an object is in another namespace. */
  readonly spansNamespaces: boolean;
  /** Whether it has objects of the user's that `apply` skips, but may require on the cluster. */
  readonly hasPrerequisites: boolean;
}

const PREREQUISITE_KINDS = ['Secret', 'PersistentVolumeClaim', 'NetworkPolicy'];

export function describeInput(
  file: string,
  { manifests, others, isReleaseFile }: Manifests,
): Input {
  const namespaces = [...manifests, ...others].map((object) => object.metadata?.namespace);
  return {
    file,
    isReleaseFile,
    isDirectory: isDirectory(file),
    spansNamespaces: new Set(namespaces.filter(Boolean)).size > 1,
    hasPrerequisites: others.some(({ kind }) => PREREQUISITE_KINDS.includes(kind)),
  };
}

/** The number of spaces before the first line of a paragraph, and before its later lines. */
interface Indent {
  readonly first: number;
  readonly later?: number;
}

function indented(text: string, { first, later = first }: Indent): string {
  const evenlyIndented = wrapped(text, 80, ' '.repeat(later));
  // Remove the surplus spaces from the first line.
  return evenlyIndented.slice(later - first);
}

export const numberedStep = (text: string, index: number) =>
  indented(`${index + 1}. ${text}`, { first: 2, later: 5 });

/** Joins the paragraphs that are not empty. */
const paragraphs = (...texts: string[]) => texts.filter(Boolean).join('\n\n');

/** A title with its lines. Empty without lines, so that `paragraphs` leaves it out. */
const section = (title: string, lines: readonly string[]) =>
  lines.length === 0 ? '' : [title, ...lines].join('\n');

const objectLines = (objects: readonly KubeObject[]) =>
  objects.length === 0 ? [] : [indented(objects.map(objectTitle).join(', '), { first: 2 })];

const effectLines = ({ summary, details = [] }: Effect) => [
  indented(summary, { first: 2, later: 6 }),
  ...details.map((detail) => indented(detail, { first: 4, later: 6 })),
];

const formatEffects = ({ podEffects, objectEffects, added, takenOver }: Changes) =>
  paragraphs(
    section('Pods:', podEffects.flatMap(effectLines)),
    section('Other changes:', objectEffects.flatMap(effectLines)),
    section('New:', objectLines(added)),
    section('Taken from another owner:', objectLines(takenOver)),
  );

/** Whether a plain apply is enough for every release. */
export const isPlainApplyEnough = ({ plans }: Changes) =>
  plans.every(({ verdict }) => verdict === 'rolls');

/** The preview of `apply`: what changes, without the cost and the steps. */
export const formatSummary = (changes: Changes): string =>
  paragraphs(formatEffects(changes), ...changes.plans.map(formatReasons));

/** A generous estimate of the time from the stop of all pods until a master accepts writes. */
export const RESTART_SECONDS = 20;

/**
 * The downtime or the write pauses that a change causes. Empty if the release is stopped.
 *
 * @param handovers how often the master may change; by default, once for each replaced member
 */
export function formatCost(plan: Plan, handovers?: number): string {
  const wasStopped = plan.change.before.replicas === 0;
  if (wasStopped) return '';
  const cost = describeCost(plan, handovers ?? countReplacedMembers(plan.change));
  return indented(`Cost: ${cost}.`, { first: 0, later: 6 });
}

const countReplacedMembers = (change: Change) =>
  replacesPods(change) ? Math.min(change.before.members, change.after.members) : 0;

function describeCost(plan: Plan, handovers: number): string {
  const { before, after } = plan.change;
  if (after.replicas === 0) return 'the release is down until you start it again';
  if (stopsAll(plan.change) || restartsAll(plan))
    return `about ${RESTART_SECONDS} s of downtime, plus the time to load the data`;
  if (handovers === 0) return 'none; no ready member restarts';
  if (after.descriptor.migratesFrom) return 'the members restart one at a time';
  const ownCost = plan.rows.find((row) => row.describeCost)?.describeCost?.(plan.change);
  if (ownCost !== undefined) return ownCost;
  const isScaled = before.members !== after.members;
  const requiresAllReplicas = after.minReplicas === after.members - 1;
  const isLong = isScaled || requiresAllReplicas;
  return describePauses(handovers, isLong);
}

export function describePauses(count: number, isLong = false): string {
  const frequency = count === 1 ? 'once' : `up to ${count} times`;
  const duration = isLong ? 'several seconds' : 'about a second';
  return `writes pause ${frequency}, for ${duration}`;
}

const TAKEOVER_ADVICE =
  'Apply with --server-side --force-conflicts, then again without these flags. A client-side ' +
  "apply alone would keep the old owner's selector labels; a server-side apply alone would " +
  'keep later applies from removing fields.';

/**
 * The output of `diff`.
 *
 * @param risks warnings to print at the end, one paragraph each
 */
export function formatDiff(changes: Changes, input: Input, risks: readonly string[]): string {
  const unfinishedUpdates = changes.plans
    .filter(isUpdating)
    .map(({ change }) => `An update of ${change.before.name} has not finished.`);
  const text = paragraphs(
    ...unfinishedUpdates,
    formatChanges(changes, input, risks),
    ...risks.map((risk) => indented(risk, { first: 0 })),
  );
  return `${text}\n`;
}

function formatChanges(changes: Changes, input: Input, risks: readonly string[]): string {
  const takeoverAdvice =
    changes.takenOver.length > 0 ? `\n${indented(TAKEOVER_ADVICE, { first: 2 })}` : '';
  const effects = paragraphs(formatEffects(changes) + takeoverAdvice, formatLeftovers(changes));
  if (effects === '' && isPlainApplyEnough(changes)) return 'No change for any release.';
  const verdicts = changes.plans.map((plan) =>
    paragraphs(formatReasons(plan), formatInstructions(plan, input, risks)),
  );
  // The verdicts come last, where they stay on the screen.
  return paragraphs(effects, ...verdicts);
}

function formatLeftovers({ plans, leftBehind }: Changes): string {
  // Don't suggest deleting objects if the change is impossible.
  if (plans.some(({ verdict }) => verdict === 'impossible')) return '';
  const commands = leftBehind.map(
    (object) => `  ${kubectlLine(object.metadata.namespace, 'delete', objectReference(object))}`,
  );
  return section('Left behind, because an apply deletes nothing:', commands);
}

function isUpdating({ change }: Plan): boolean {
  return filterKind(change.before.objects, 'StatefulSet').some(
    ({ status }) => status?.currentRevision !== status?.updateRevision,
  );
}

const describeRelease = ({ name, namespace }: RenderedRelease) =>
  namespace === undefined ? name : `${name} in ${namespace}`;

/**
 * Explains a verdict with the matching rows of the table of changes. For an impossible change, it
 * shows only the rows that make it impossible.
 */
function formatReasons({ change, verdict, rows }: Plan): string {
  if (verdict !== 'impossible') return section('Note:', rows.flatMap(rowLines));
  const obstacles = rows.filter((row) => rowVerdict(row) === 'impossible');
  const title = `This change to ${describeRelease(change.before)} is not possible.`;
  return section(title, obstacles.flatMap(rowLines));
}

function rowLines({ title, detail, reason, alternative }: MatchedRow): string[] {
  const heading = detail === undefined ? `${title}:` : `${title} (${detail}):`;
  const explanation = alternative === undefined ? reason : `${reason}\n${alternative}`;
  return [indented(heading, { first: 2 }), indented(explanation, { first: 4 })];
}

/** What the change costs, and how to make it. */
function formatInstructions(plan: Plan, input: Input, risks: readonly string[]): string {
  const { verdict, steps, change } = plan;
  if (verdict === 'impossible') return '';
  const cost = formatCost(plan);
  const subject = describeRelease(change.before);
  const applyCommand = formatApplyCommand(plan, input);
  if (verdict === 'rolls') {
    // With a risk, such as a release that a sync would delete, don't say that an apply is enough.
    if (risks.length > 0) return cost;
    const advice = `For ${subject}, kubectl apply or a GitOps sync is enough.`;
    const offersApply = applyCommand !== undefined && !input.hasPrerequisites;
    const alternative = offersApply ? ` Or run:\n  ${applyCommand}` : '';
    return `${cost}\n${advice}${alternative}`.trim();
  }
  const stepLines = steps.flatMap((step, index) => formatStep(step, index, change.after, input));
  const applyLines = applyCommand === undefined ? [] : [`  ${applyCommand}`];
  if (applyCommand !== undefined && input.hasPrerequisites)
    applyLines.push('  It needs your own Secrets, PVCs and NetworkPolicies to be applied first.');
  return paragraphs(
    cost,
    section(`For ${subject}, kubectl apply is not enough. Do this instead:`, stepLines),
    section(
      'Unless Argo CD, Flux or Helm manages the release, one command does all this:',
      applyLines,
    ),
  );
}

function formatStep(step: Step, index: number, release: RenderedRelease, input: Input): string[] {
  const commands = step.actions.map((action) => `       ${formatAction(action, release, input)}`);
  return [numberedStep(step.text, index), ...commands];
}

/** The `apply` command for the input. Undefined if another tool is known to manage the release. */
function formatApplyCommand({ change }: Plan, input: Input): string | undefined {
  if (findManagingTool(change.before.statefulSet) !== undefined) return undefined;
  const namespace = input.spansNamespaces ? undefined : change.after.namespace;
  // `apply` cannot read a file from standard input, which it needs for its prompts.
  return cliCommand(namespace, 'apply', input.file === '-' ? 'FILE' : input.file);
}

function formatKubectlApply(input: Input, namespace: string | undefined, flags: readonly string[]) {
  const scope = input.spansNamespaces ? undefined : namespace;
  if (input.isReleaseFile) {
    const synth = cliCommand(undefined, 'synth', input.file);
    return `${synth} | ${kubectlLine(scope, 'apply', ...flags, '-f', '-')}`;
  }
  const recursive = input.isDirectory ? ['-R'] : [];
  return kubectlLine(scope, 'apply', ...flags, ...recursive, '-f', input.file);
}

export const formatKey = ({ secret, key }: SecretKey) =>
  key === undefined ? `the Secret ${secret}` : `the key ${key} of the Secret ${secret}`;

/** Formats an action as a shell command. */
function formatAction(action: Action, { name, namespace }: RenderedRelease, input: Input): string {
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
