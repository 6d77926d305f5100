import { PROGRAM } from '../../command';
import { type KubeObject, objectReference, objectTitle, SERVER_SIDE } from '../../kube';
import type { RenderedRelease, SecretKey } from '../../release';
import { wrapped } from '../../terminal';
import type { Action } from '../../topology';
import type { Effect } from './effects';
import { type Changes, type Plan, rowVerdict } from './plan';

export const VERDICTS = { rolls: 'rolls', steps: 'needs steps', impossible: "can't be done" };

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
  `  ${what}`,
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

/** The changes and their verdict, for `apply`, which lists the steps itself. */
export function formatSummary(changes: Changes): string {
  const effects = formatEffects(changes);
  if (!effects && onlyRolls(changes)) return '';
  return paragraphs(effects, ...changes.plans.map(formatVerdict));
}

const TAKEOVER_ADVICE =
  'Apply with --server-side --force-conflicts, then again without these flags. A client-side ' +
  "apply alone would keep the old owner's selector labels; a server-side apply alone would " +
  'keep later applies from removing fields.';

/**
 * The output of `diff`.
 *
 * @param file the new manifests, for the commands that apply them
 * @param risks paragraphs on data that the change could lose, beyond the verdicts
 */
export function formatDiff(changes: Changes, file: string, risks: readonly string[]): string {
  const { plans, taken } = changes;
  // Don't suggest deleting objects if the change is impossible.
  const left = plans.some(({ verdict }) => verdict === 'impossible') ? [] : changes.left;
  const effects = paragraphs(
    formatEffects(changes) + (taken.length > 0 ? `\n${indented(TAKEOVER_ADVICE, 2)}` : ''),
    section(
      'Left behind, because an apply deletes nothing:',
      left.map((each) => `  ${kubectl(each.metadata.namespace, 'delete', objectReference(each))}`),
    ),
  );
  const text = paragraphs(
    ...plans.map(formatUnfinished),
    // The verdict comes last, where it stays on the screen.
    ...(!effects && onlyRolls(changes)
      ? ['No change for any release.']
      : [effects, ...plans.flatMap((plan) => [formatVerdict(plan), formatSteps(plan, file)])]),
    ...risks.map((risk) => indented(risk, 0)),
  );
  return `${text}\n`;
}

function formatUnfinished({ change: { before } }: Plan): string {
  const { currentRevision, updateRevision } = before.statefulSet.status ?? {};
  if (currentRevision === updateRevision) return '';
  const text =
    `A rollout of ${before.name} has not finished. This comparison starts from the pods that are ` +
    'running. To undo it, see docs/how-to/operate.md#roll-back.';
  return indented(text, 0);
}

function formatVerdict({ change: { before, after }, verdict, rows }: Plan): string {
  const place = before.namespace === undefined ? '' : ` in ${before.namespace}`;
  const reasons = rows.flatMap((row) => [
    indented(
      `${row.title}${row.detail ? ` (${row.detail})` : ''}: ${VERDICTS[rowVerdict(row)]}`,
      2,
    ),
    indented(row.instead ? `${row.why}\n${row.instead}` : row.why, 4),
  ]);
  if (verdict === 'rolls' && after.members === 1)
    reasons.push('  With one member, the release is down whenever its pod is replaced.');
  return [`The change to ${before.name}${place} ${VERDICTS[verdict]}.`, ...reasons].join('\n');
}

function formatSteps({ verdict, steps, change: { after } }: Plan, file: string): string {
  if (verdict !== 'steps') return '';
  const lines = steps.flatMap(({ text, actions }, index) => [
    numberedStep(text, index),
    ...actions.map((action) => `       ${formatAction(action, after, file)}`),
  ]);
  return paragraphs(
    section('Steps:', lines),
    section('Unless Argo CD or Flux manages the release, one command performs these steps:', [
      `  ${ownCommand(after.namespace, 'apply', file)}`,
    ]),
  );
}

const commandLine = (...words: readonly string[]) =>
  words
    .map((word) => (/^[\w./:=@,-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`))
    .join(' ');

const namespaceFlag = (namespace?: string) => (namespace ? ['-n', namespace] : []);

const kubectl = (namespace: string | undefined, ...args: readonly string[]) =>
  commandLine('kubectl', ...namespaceFlag(namespace), ...args);

const ownCommand = (namespace: string | undefined, ...args: string[]) =>
  commandLine('npx', PROGRAM, ...args, ...namespaceFlag(namespace));

export const formatKey = ({ secret, key }: SecretKey) =>
  key === undefined ? `the Secret ${secret}` : `the key ${key} of the Secret ${secret}`;

/** Formats an action as a shell command. */
function formatAction(action: Action, { name, namespace }: RenderedRelease, file: string): string {
  switch (action.kind) {
    case 'kubectl':
      return kubectl(namespace, ...action.args);
    case 'apply':
      return kubectl(namespace, 'apply', ...(action.serverSide ? SERVER_SIDE : []), '-f', file);
    case 'switchover':
      return ownCommand(namespace, 'switchover', name, '--to', action.to, '--yes');
    case 'secret':
      return (
        '# ' +
        `${formatKey(action.key)}${action.sameAs ? `: same as ${formatKey(action.sameAs)}` : ''}`
      );
  }
}
