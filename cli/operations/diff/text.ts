import { type Manifest, referenceOf, titleOf } from '../../kube/manifest';
import type { Changes } from '.';
import type { Effect } from './effects';
import type { Plan } from './plan';
import type { Facts, SecretKey } from './rendered-release';
import type { Action } from './steps';

const WIDTH = 80;

const VERDICTS = { rolls: 'rolls', steps: 'needs steps', impossible: "can't be done" };

/**
 * The output of `diff`.
 *
 * @param file the new manifests, for the commands that apply them
 * @param risks paragraphs on data that the change could lose, beyond the verdicts
 */
export function textOf(changes: Changes, file: string, risks: readonly string[] = []): string {
  const { plans, taken, left } = changes;
  const isImpossible = plans.some(({ verdict }) => verdict === 'impossible');
  const effects = [
    ...effectSections(changes),
    section('Taken from another owner:', takenLines(taken)),
    // Don't suggest deleting objects if the change is impossible.
    section('Left behind, because an apply deletes nothing:', isImpossible ? [] : leftLines(left)),
  ].filter((lines) => lines.length > 0);
  const isSame = effects.length === 0 && plans.every(({ verdict }) => verdict === 'rolls');
  const paragraphs = [
    ...plans.flatMap(inProgress),
    ...(isSame ? [['No change for any release.']] : effects),
    // The verdict comes last, where it stays on the screen.
    ...(isSame ? [] : plans.flatMap((plan) => planParagraphs(plan, file))),
    ...risks.map((text) => wrapped(text, 0)),
  ];
  return `${paragraphs.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

/** The changes and their verdict, for `apply`, which lists the steps itself. */
export function summaryOf(changes: Changes): string {
  const taken = wrapped(changes.taken.map(titleOf).join(', '), 2);
  const effects = [...effectSections(changes), section('Taken from another owner:', taken)].filter(
    (lines) => lines.length > 0,
  );
  const isSame = effects.length === 0 && changes.plans.every(({ verdict }) => verdict === 'rolls');
  const paragraphs = isSame ? [] : [...effects, ...changes.plans.map(verdictLines)];
  return paragraphs.map((lines) => lines.join('\n')).join('\n\n');
}

const effectSections = ({ pods, objects, added }: Changes) => [
  section('Pods:', pods.flatMap(effectLines)),
  section('Other changes:', objects.flatMap(effectLines)),
  section('New:', wrapped(added.map(titleOf).join(', '), 2)),
];

const section = (title: string, lines: string[]) => (lines.length === 0 ? [] : [title, ...lines]);

function effectLines({ what, details = [] }: Effect): string[] {
  return [`  ${what}`, ...details.flatMap((detail) => wrapped(detail, 4, 6))];
}

function takenLines(taken: readonly Manifest[]): string[] {
  if (taken.length === 0) return [];
  const advice =
    "Apply with --server-side --force-conflicts, then again without these flags. A client-side apply alone would keep the old owner's selector labels; a server-side apply alone would keep later applies from removing fields.";
  return [...wrapped(taken.map(titleOf).join(', '), 2), ...wrapped(advice, 2)];
}

const leftLines = (left: readonly Manifest[]) =>
  left.map((each) => `  ${kubectl(each.metadata.namespace)} delete ${referenceOf(each)}`);

function inProgress({ change: { before } }: Plan): string[][] {
  const { currentRevision, updateRevision } = before.statefulSet.status ?? {};
  if (currentRevision === updateRevision) return [];
  const text = `A rollout of ${before.name} has not finished. This comparison starts from the pods that are running. To undo it, see docs/how-to/operate.md#roll-back.`;
  return [wrapped(text, 0)];
}

function verdictLines({ change: { before, after }, verdict, rows }: Plan): string[] {
  const place = before.namespace === undefined ? '' : ` in ${before.namespace}`;
  const reasons = rows.flatMap(({ row, detail }) => [
    ...wrapped(`${row.title}${detail ? ` (${detail})` : ''}: ${VERDICTS[row.verdict]}`, 2),
    ...wrapped(row.why, 4),
    ...(row.verdict === 'impossible' ? wrapped(row.instead, 4) : []),
  ]);
  const downtime =
    verdict === 'rolls' && after.members === 1
      ? wrapped('With one member, the release is down whenever its pod is replaced.', 2)
      : [];
  return [`The change to ${before.name}${place} ${VERDICTS[verdict]}.`, ...reasons, ...downtime];
}

function planParagraphs(plan: Plan, file: string): string[][] {
  if (plan.verdict !== 'steps') return [verdictLines(plan)];
  const { after } = plan.change;
  const numbered = plan.steps.flatMap(({ text, actions }, index) => [
    ...wrapped(`${index + 1}. ${text}`, 2, 5),
    ...actions.flatMap((action) => commandsOf(action, after, file)).map((line) => `       ${line}`),
  ]);
  const command = `npx cdk8s-redis-ha apply ${quoted(file)}${after.namespace ? ` -n ${after.namespace}` : ''}`;
  return [
    verdictLines(plan),
    section('Steps:', numbered),
    [
      'Unless Argo CD or Flux manages the release, one command performs these steps:',
      `  ${command}`,
    ],
  ];
}

const kubectl = (namespace?: string) => (namespace ? `kubectl -n ${namespace}` : 'kubectl');

const quoted = (word: string) =>
  /^[\w./:=@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

const keyText = ({ secret, key }: SecretKey) => `Secret ${secret}${key ? `, key ${key}` : ''}`;

/** Formats an action as shell commands. */
function commandsOf(action: Action, release: Facts, file: string): string[] {
  const { name, namespace } = release;
  const k = kubectl(namespace);
  const exec = (pod: string, command: readonly string[]) =>
    `${k} exec ${pod} -c redis -- ${command.map(quoted).join(' ')}`;
  const cli = (pod: string, ...command: string[]) =>
    exec(pod, ['sh', '/etc/redis/cli.sh', ...command]);
  switch (action.kind) {
    case 'apply':
      return [
        `${k} apply ${action.serverSide ? '--server-side --force-conflicts ' : ''}-f ${quoted(file)}`,
      ];
    case 'await-rollout':
      return [`${k} rollout status statefulset/${name} --timeout=15m`];
    case 'delete-pods': {
      const labels = Object.entries(release.statefulSet.spec?.selector?.matchLabels ?? {})
        .filter(([label]) => !/^app\.kubernetes\.io\/(name|instance)$/.test(label))
        .map((label) => label.join('='));
      return [`${k} delete pods -l ${labels.join(',')}`];
    }
    case 'delete':
      return [`${k} delete --ignore-not-found ${action.objects.join(' ')}`];
    case 'orphan-pods':
      return [`${k} delete statefulset ${name} --cascade=orphan`];
    case 'scale':
      return [
        `${k} scale statefulset ${name} --replicas=${action.replicas}`,
        `${k} wait --for=delete --timeout=5m pod ${action.removes.join(' ')}`,
      ];
    case 'expand': {
      const patch = { spec: { resources: { requests: { storage: action.size } } } };
      return [`${k} patch pvc ${action.claim} -p ${quoted(JSON.stringify(patch))}`];
    }
    case 'switchover':
      return [
        `npx cdk8s-redis-ha switchover ${name} --to ${action.to}${namespace ? ` -n ${namespace}` : ''} --yes`,
      ];
    case 'exec':
      return [exec(action.pod, action.command)];
    case 'redis':
      return [cli(action.pod, ...action.command)];
    case 'secret':
      return [
        `# ${keyText(action.key)}${action.sameAs ? `: same as ${keyText(action.sameAs)}` : ''}`,
      ];
  }
}

/** Wraps and indents text, without breaking long words. */
function wrapped(text: string, indent: number, hanging = indent): string[] {
  const lines: string[] = [];
  for (const word of text.split(' ').filter((each) => each !== '')) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < WIDTH)
      lines[lines.length - 1] += ` ${word}`;
    else lines.push(' '.repeat(last === undefined ? indent : hanging) + word);
  }
  return lines;
}
