import { kubectlLine, ownLine } from '../../command';
import { filterKind, type KubeObject, objectReference, objectTitle, SERVER_SIDE } from '../../kube';
import { findManager, type RenderedRelease, type SecretKey } from '../../release';
import { wrapped } from '../../terminal';
import { type Action, replacesPods } from '../../topology';
import type { Effect } from './effects';
import { isDirectory, type Manifests } from './manifest-file';
import { type Changes, type Plan, restartsAll } from './plan';
import { stopsAll } from './table';

/** The file with the new state, for the commands that apply it. */
interface Input {
  readonly file: string;
  readonly isReleaseFile: boolean;
  readonly isDirectory: boolean;
  /** `kubectl apply` and `apply` refuse `--namespace` if an object is in another namespace. */
  readonly spansNamespaces: boolean;
}

export function describeInput(file: string, { manifests, others, sources }: Manifests): Input {
  const namespaces = [...manifests, ...others].map((object) => object.metadata?.namespace);
  return {
    file,
    isReleaseFile: sources.length > 0,
    isDirectory: isDirectory(file),
    spansNamespaces: new Set(namespaces.filter(Boolean)).size > 1,
  };
}

/** Wraps text, indenting its later lines by `hanging`. */
const indented = (text: string, indent: number, hanging = indent) =>
  wrapped(text, 80, ' '.repeat(hanging)).slice(hanging - indent);

export const numberedStep = (text: string, index: number) =>
  indented(`${index + 1}. ${text}`, 2, 5);

/** Joins the paragraphs that are not empty. */
const paragraphs = (...texts: string[]) => texts.filter(Boolean).join('\n\n');

const section = (title: string, lines: readonly string[]) =>
  lines.length === 0 ? '' : [title, ...lines].join('\n');

const titles = (objects: readonly KubeObject[]) =>
  objects.length === 0 ? [] : [indented(objects.map(objectTitle).join(', '), 2)];

const effectLines = ({ what, details = [] }: Effect) => [
  indented(what, 2, 6),
  ...details.map((detail) => indented(detail, 4, 6)),
];

const formatEffects = ({ pods, objects, added, taken }: Changes) =>
  paragraphs(
    section('Pods:', pods.flatMap(effectLines)),
    section('Other changes:', objects.flatMap(effectLines)),
    section('New:', titles(added)),
    section('Taken from another owner:', titles(taken)),
  );

export const onlyRolls = ({ plans }: Changes) => plans.every(({ verdict }) => verdict === 'rolls');

/** What changes, for `apply`, which lists the cost and the steps itself. */
export const formatSummary = (changes: Changes): string =>
  paragraphs(formatEffects(changes), ...changes.plans.map(formatReasons));

/** A generous estimate of the time from the stop of all pods until a master accepts writes. */
export const RESTART_SECONDS = 20;

/**
 * What a change means for clients.
 *
 * @param handovers how often the master may change; by default, once for each pod that it replaces
 */
export function formatCost(plan: Plan, handovers?: number): string {
  const { change } = plan;
  const { before, after } = change;
  const count = handovers ?? (replacesPods(change) ? Math.min(before.members, after.members) : 0);
  const say = (text: string) => indented(`Cost: ${text}.`, 0, 6);
  if (before.replicas === 0) return '';
  if (after.replicas === 0) return say('the release is down until you start it again');
  if (stopsAll(change) || restartsAll(plan))
    return say(`about ${RESTART_SECONDS} s of downtime, plus the time to load the data`);
  if (count === 0) return say('none; no ready member restarts');
  if (after.descriptor.source) return say('the members restart one at a time');
  const isLong = before.members !== after.members || after.minReplicas === after.members - 1;
  return say(describePauses(count, isLong));
}

export const describePauses = (count: number, isLong = false) =>
  `writes pause ${count === 1 ? 'once' : `up to ${count} times`}, for ` +
  (isLong ? 'several seconds' : 'about a second');

const TAKEOVER_ADVICE =
  'Apply with --server-side --force-conflicts, then again without these flags. A client-side ' +
  "apply alone would keep the old owner's selector labels; a server-side apply alone would " +
  'keep later applies from removing fields.';

/**
 * The output of `diff`.
 *
 * @param risks paragraphs on data that the change could lose, beyond the verdicts
 */
export function formatDiff(changes: Changes, input: Input, risks: readonly string[]): string {
  const { plans, taken } = changes;
  // Don't suggest deleting objects if the change is impossible.
  const left = plans.some(({ verdict }) => verdict === 'impossible') ? [] : changes.left;
  const effects = paragraphs(
    formatEffects(changes) + (taken.length > 0 ? `\n${indented(TAKEOVER_ADVICE, 2)}` : ''),
    section(
      'Left behind, because an apply deletes nothing:',
      left.map(
        (each) => `  ${kubectlLine(each.metadata.namespace, 'delete', objectReference(each))}`,
      ),
    ),
  );
  const text = paragraphs(
    ...plans
      .filter(isUpdating)
      .map(({ change }) => `An update of ${change.before.name} has not finished.`),
    // The verdict comes last, where it stays on the screen.
    ...(!effects && onlyRolls(changes)
      ? ['No change for any release.']
      : [
          effects,
          ...plans.flatMap((plan) => [formatReasons(plan), formatNext(plan, input, risks)]),
        ]),
    ...risks.map((risk) => indented(risk, 0)),
  );
  return `${text}\n`;
}

function isUpdating({ change }: Plan): boolean {
  return filterKind(change.before.objects, 'StatefulSet').some(
    ({ status }) => status?.currentRevision !== status?.updateRevision,
  );
}

const describeRelease = ({ name, namespace }: RenderedRelease) =>
  namespace === undefined ? name : `${name} in ${namespace}`;

/** The rows that apply. Of an impossible change, only those that make it so. */
function formatReasons({ change, verdict, rows }: Plan): string {
  const isImpossible = verdict === 'impossible';
  const lines = rows
    .filter(({ instead }) => !isImpossible || instead)
    .flatMap(({ title, detail, why, instead }) => [
      indented(`${title}${detail ? ` (${detail})` : ''}:`, 2),
      indented(instead ? `${why}\n${instead}` : why, 4),
    ]);
  const subject = describeRelease(change.before);
  return section(isImpossible ? `This change to ${subject} is not possible.` : 'Note:', lines);
}

function formatNext(plan: Plan, input: Input, risks: readonly string[]): string {
  const { verdict, steps, change } = plan;
  if (verdict === 'impossible') return '';
  const subject = describeRelease(change.before);
  const apply = adviseApply(plan, input);
  if (verdict === 'rolls' && risks.length > 0) return formatCost(plan);
  const alternative = apply === undefined ? '' : ` Or run:\n  ${apply}`;
  const enough = `For ${subject}, kubectl apply or a GitOps sync is enough.${alternative}`;
  if (verdict === 'rolls') return `${formatCost(plan)}\n${enough}`.trim();
  const lines = steps.flatMap(({ text, actions }, index) => [
    numberedStep(text, index),
    ...actions.map((action) => `       ${formatAction(action, change.after, input)}`),
  ]);
  return paragraphs(
    formatCost(plan),
    section(`For ${subject}, kubectl apply is not enough. Do this instead:`, lines),
    section(
      'Unless Argo CD, Flux or Helm manages the release, one command does all this:',
      apply === undefined ? [] : [`  ${apply}`],
    ),
  );
}

/** The `apply` command for the input. Undefined if another tool is known to manage the release. */
function adviseApply({ change }: Plan, input: Input): string | undefined {
  if (findManager(change.before.statefulSet) !== undefined) return undefined;
  const namespace = input.spansNamespaces ? undefined : change.after.namespace;
  // `apply` does not read standard input, which it needs for its questions.
  return ownLine(namespace, 'apply', input.file === '-' ? 'FILE' : input.file);
}

function formatKubectlApply(input: Input, namespace: string | undefined, flags: readonly string[]) {
  const scope = input.spansNamespaces ? undefined : namespace;
  if (input.isReleaseFile) {
    const synth = ownLine(undefined, 'synth', input.file);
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
      return ownLine(namespace, 'switchover', name, '--to', action.to, '--yes');
    case 'secret':
      return action.sameAs
        ? `# ${formatKey(action.key)}: same as ${formatKey(action.sameAs)}`
        : `# ${formatKey(action.key)}`;
  }
}
