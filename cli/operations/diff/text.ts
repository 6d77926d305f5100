// Formats the output of `diff`.

import type { Step } from '../../changes';
import {
  type Changes,
  canGenerate,
  canGoFirst,
  changesConnection,
  changesPodTemplate,
  describeCost,
  type Finding,
  formatEffects,
  formatHeadline,
  formatKey,
  formatLosses,
  formatObstacles,
  formatRow,
  isConnected,
  item,
  listTexts,
  listTitles,
  losesConnection,
  numberedStep,
  type Plan,
  paragraphs,
  type Qualifier,
  section,
  unqualified,
  updatesClients,
} from '../../changes';
import { cliCommand, kubectlLine } from '../../command-lines';
import {
  firstStatefulSets,
  type KubeObject,
  objectReference,
  type Pair,
  qualify,
  SERVER_SIDE,
  subtractObjects,
} from '../../kube';
import type { Manifests } from '../../manifests';
import {
  formatApplyOthers,
  formatKubectlApply,
  type Scope,
  spansNamespaces,
} from '../../manifests';
import { findManagingTool, type RenderedRelease } from '../../release';
import type { Action } from '../../topology';
import type { Comparison } from './compare';
import { findHomeRelease, findSkippedObjects, listProcedures, type Procedure } from './procedures';

/** Of a command, below its numbered step. */
const INDENT = '       ';

interface Report extends Comparison {
  readonly input: Manifests;
  readonly qualifier: Qualifier;
}

/** The output of `diff`. The verdicts come first, so that a reviewer can stop reading there. */
export function formatDiff(comparison: Comparison, input: Manifests): string {
  const { changes, findings, updating } = comparison;
  const objects = [...input.manifests, ...input.others, ...changes.leftBehind];
  const qualifier = spansNamespaces(objects) ? qualify : unqualified;
  const report = { ...comparison, input, qualifier };
  const plans = changes.plans.filter((plan) => isAffected(plan, report));
  const possible = plans.filter(({ verdict }) => verdict !== 'impossible');
  const unfinishedUpdates = updating.map((title) => `An update of ${title} has not finished.`);
  const effects = formatEffects(changes, qualifier);
  const isUnchanged = plans.length === 0 && findings.length === 0 && effects === '';
  if (isUnchanged)
    return `${paragraphs('No change for any release in the input.', ...unfinishedUpdates)}\n`;
  const text = paragraphs(
    // The headline of the only affected release already covers all findings.
    plans.length === 1 ? '' : formatHeadline('the whole input', findings),
    ...plans.map((plan) => formatVerdict(plan, report)),
    ...formatWarnings(findings, undefined),
    ...unfinishedUpdates,
    effects,
    formatInstructions(listProcedures(possible, changes, input), report),
    ...possible.map(({ change }) => formatLeftovers(change.after, changes)),
  );
  return `${text}\n`;
}

/** The applications that connect to a release, before or after its change. */
const findClients = ({ change }: Plan, { applications }: Report) =>
  applications.filter(
    ({ before, after }) => isConnected(before, change.before) || isConnected(after, change.after),
  );

function isAffected(plan: Plan, report: Report): boolean {
  const { effects, added, takenOver, leftBehind } = report.changes;
  const objects = [...effects.map(({ object }) => object), ...added, ...takenOver, ...leftBehind];
  return (
    report.findings.some((finding) => finding.plan === plan) ||
    objects.some((object) => plan.change.after.owns(object)) ||
    findClients(plan, report).some(changesPodTemplate)
  );
}

function formatVerdict(plan: Plan, report: Report): string {
  if (plan.verdict === 'impossible') return formatObstacles(plan);
  const findings = report.findings.filter((finding) => !finding.plan || finding.plan === plan);
  const lockedOut = listCutOff(plan, report)
    .filter((client) => !canGoFirst(client, plan.change))
    .map(({ after }) => after);
  return section(formatHeadline(plan.change.before.title, findings), [
    ...describeCost(plan, { moreDataRisks: listTexts(findings, 'dataRisk'), lockedOut }),
    item('Clients:  ', describeClients(plan, report)),
    ...formatLosses(findings),
    ...formatWarnings(findings, plan),
    ...plan.rows.map(formatRow),
  ]);
}

/** The clients whose old settings stop working, unless the plan says that for all of them. */
function listCutOff(plan: Plan, report: Report): Pair[] {
  if (updatesClients(plan)) return [];
  return findClients(plan, report).filter((client) => losesConnection(client, plan.change));
}

function formatWarnings(findings: readonly Finding[], plan: Plan | undefined): string[] {
  const own = findings.filter((finding) => finding.plan === plan);
  return listTexts(own, 'warning').map((text) => item('Warning:  ', text));
}

function describeClients(plan: Plan, report: Report): string {
  const need = updatesClients(plan) ? 'all need new connection settings; ' : '';
  const clients = findClients(plan, report);
  if (clients.length === 0) return `${need}no connected workload was found`;
  const restarting = clients.filter(changesPodTemplate).map(({ after }) => after);
  const early = listCutOff(plan, report)
    .filter((client) => canGoFirst(client, plan.change))
    .map(({ after }) => after);
  const order =
    early.length > 0 ? `; finish the rollout of ${listTitles(early, report.qualifier)} first` : '';
  const titles = listTitles(restarting, report.qualifier) || 'none in the file';
  return `${need}${titles} will restart${order}`;
}

/** With several releases, even a plain apply is a step, because it must stay in its environment. */
const showsSteps = ({ plan }: Procedure, { manifests }: Manifests) =>
  plan?.verdict === 'steps' || firstStatefulSets(manifests).length > 1;

/** The steps of all releases, between the user's objects that they skip. */
function formatInstructions(procedures: readonly Procedure[], report: Report): string {
  const { input, qualifier, unapplied } = report;
  const steps = procedures.map((procedure) => formatProcedure(procedure, report));
  const shown = procedures.filter((procedure) => procedure.scope && showsSteps(procedure, input));
  if (shown.length === 0) return paragraphs(...steps);
  const { before, after, leftOut } = findSkippedObjects(shown, report, input);
  const notYetDue = unapplied.filter((object) => !before.includes(object));

  /** kubectl cannot select by name, so a file with an object that must wait gets no command. */
  const formatSkipped = (
    when: string,
    due: readonly KubeObject[],
    waiting: readonly KubeObject[],
  ) =>
    input.files.map(({ path, objects }) => {
      const titles = listTitles(
        objects.filter((object) => due.includes(object)),
        qualifier,
      );
      if (titles === '') return '';
      const home = findHomeRelease(objects, shown);
      if (home === undefined) return item('', `${when}, apply ${titles}.`);
      if (objects.some((object) => waiting.includes(object)))
        return item('', `${when}, copy ${titles} to a separate file, and apply only that.`);
      const command = formatApplyOthers(path, home.namespace);
      return section(item('', `${when}, apply ${titles}:`), [`  ${command}`]);
    });

  return paragraphs(
    leftOut.length === 0 ? '' : item('', `The steps leave out ${listTitles(leftOut, qualifier)}.`),
    ...formatSkipped('Before the steps', before, notYetDue),
    ...steps,
    ...formatSkipped('After the steps of each release', after, leftOut),
  );
}

/** How to make the change by hand, and how much of that `apply` does. */
function formatProcedure(procedure: Procedure, report: Report): string {
  const { releases, scope, plan } = procedure;
  if (scope === undefined)
    return item(
      '',
      `No steps for ${releases[0].title}, because they would also apply another release of that ` +
        'name. Put each namespace in its own file, such as with one cdk8s chart each, and run diff ' +
        'on that file.',
    );
  const steps = showsSteps(procedure, report.input) ? formatSteps(procedure, scope) : '';
  if (plan === undefined) return steps;
  const hasWarnings = listTexts(report.findings, 'warning').length > 0;
  const isApplyAsGood = !hasWarnings && scope.others.length === 0;
  return paragraphs(
    steps,
    plan.verdict === 'steps' || isApplyAsGood ? formatApplyCommand(plan, scope, report) : '',
  );
}

function formatSteps({ steps, releases }: Procedure, scope: Scope): string {
  const [first] = releases;
  const lines = steps.flatMap((step, index) => [
    numberedStep(step.text, index),
    ...step.actions.map((action) => INDENT + formatAction(action, first, scope)),
  ]);
  const names = releases.map(({ name }) => name).join(', ');
  return section(`Steps for ${qualify(names, first.statefulSet)}:`, lines);
}

function formatLeftovers(release: RenderedRelease, { leftBehind }: Changes): string {
  const commands = leftBehind
    .filter((object) => release.owns(object))
    .map(
      (object) => `  ${kubectlLine(object.metadata.namespace, 'delete', objectReference(object))}`,
    );
  return section(`After the rollout, delete what ${release.title} no longer has:`, commands);
}

/** Empty if another tool is known to manage the release, or `apply` would change others too. */
function formatApplyCommand(
  { change, steps }: Plan,
  scope: Scope,
  { qualifier, applications }: Report,
): string {
  const changesOthers =
    scope.selector !== undefined || firstStatefulSets(scope.manifests).length > 1;
  if (findManagingTool(change.before.statefulSet) !== undefined || changesOthers) return '';
  const { path, others } = scope;
  // `apply` cannot read a file from standard input, which it needs for its prompts.
  const lines = [`  ${cliCommand(change.after.namespace, 'apply', path === '-' ? 'FILE' : path)}`];
  const remaining = steps.flatMap((step, index) =>
    isUpToUser(step, change.after) ? `step ${index + 1}` : [],
  );
  if (remaining.length > 0) lines.push(item('It leaves to you: ', remaining.join(', ')));
  const reconnected = applications.filter((pair) => changesConnection(pair, change));
  const skipped = subtractObjects(
    others,
    reconnected.map(({ after }) => after),
  );
  if (skipped.length > 0) lines.push(item('It does not update: ', listTitles(skipped, qualifier)));
  return section('Unless Argo CD, Flux or Helm manages the release, you can also run:', lines);
}

function isUpToUser({ actions }: Step, release: RenderedRelease): boolean {
  const needsOwnSecret = (action: Action) =>
    action.kind === 'secret' && !canGenerate(release, action.key);
  return actions.length === 0 || actions.some(needsOwnSecret);
}

/** Formats an action as a shell command. */
function formatAction(action: Action, release: RenderedRelease, scope: Scope): string {
  const { name, namespace } = release;
  switch (action.kind) {
    case 'kubectl':
    case 'wait':
      return kubectlLine(namespace, ...action.args);
    case 'apply':
      return formatKubectlApply(scope, namespace, action.serverSide ? SERVER_SIDE : []);
    case 'sequence':
      return action.commands.map((args) => kubectlLine(namespace, ...args)).join(` &&\n${INDENT}`);
    case 'backup':
      return cliCommand(namespace, 'backup', 'create', name, '--yes');
    case 'switchover':
      return cliCommand(namespace, 'switchover', name, '--to', action.to, '--yes');
    case 'secret':
      return action.sameAs
        ? `# ${formatKey(action.key)}: same as ${formatKey(action.sameAs)}`
        : `# ${formatKey(action.key)}`;
  }
}
