import {
  canGoFirst,
  describeCost,
  type Finding,
  formatCommands,
  formatEffects,
  formatHeadline,
  formatLosses,
  formatObstacles,
  formatRow,
  item,
  listActions,
  listFunctionLines,
  listTexts,
  listTitles,
  losesConnection,
  numberedStep,
  type Plan,
  paragraphs,
  type Qualifier,
  section,
  updatesClients,
} from '../../changes';
import { cliCommand } from '../../command-lines';
import {
  changesPodTemplate,
  firstStatefulSets,
  type Pair,
  qualify,
  subtractObjects,
} from '../../kube';
import type { Manifests } from '../../manifests';
import { findScope } from '../../manifests';
import { findManagingTool } from '../../release';
import type { Comparison } from './compare';
import { type Procedure, toPlace } from './procedure';
import { chooseQualifier, findClients, isAffected, listProcedures } from './procedures';
import { formatScripts } from './scripts';

/** Of a command, below its numbered step. */
const INDENT = '       ';

const FUNCTIONS_TITLE = 'Define these shell functions first, or use diff --script:';

interface Report extends Comparison {
  readonly input: Manifests;
  readonly qualifier: Qualifier;
}

/** The output of `diff`. The verdicts come first, so that a reviewer can stop reading there. */
export function formatDiff(comparison: Comparison, input: Manifests): string {
  const report = { ...comparison, input, qualifier: chooseQualifier(comparison, input) };
  return `${paragraphs(formatSummary(comparison, input), formatInstructions(report))}\n`;
}

/** The verdicts, and what changes. */
export function formatSummary(comparison: Comparison, input: Manifests): string {
  const { changes, findings, notes } = comparison;
  const qualifier = chooseQualifier(comparison, input);
  const report = { ...comparison, input, qualifier };
  const plans = changes.plans.filter((plan) => isAffected(plan, report));
  const effects = formatEffects(changes, qualifier);
  const isUnchanged = plans.length === 0 && findings.length === 0 && effects === '';
  if (isUnchanged) return paragraphs('No change for any release in the input.', ...notes);
  return paragraphs(
    // The headline of the only affected release already covers all findings.
    plans.length === 1 ? '' : formatHeadline('the whole input', findings),
    ...plans.map((plan) => formatVerdict(plan, report)),
    ...formatWarnings(findings, undefined),
    ...notes,
    effects,
    formatScripts(input.manifests, qualifier),
  );
}

function formatVerdict(plan: Plan, report: Report): string {
  if (plan.verdict === 'impossible') return formatObstacles(plan);
  const findings = report.findings.filter((finding) => !finding.plan || finding.plan === plan);
  const lockedOut = listCutOff(plan, report)
    .filter((client) => !goesFirst(client, plan, report))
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

function goesFirst(workload: Pair, { change }: Plan, { clients }: Report): boolean {
  const client = clients.find((candidate) => candidate.workload === workload);
  return client?.worksAlready ?? canGoFirst(workload, change);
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
    .filter((client) => goesFirst(client, plan, report))
    .map(({ after }) => after);
  const order =
    early.length > 0 ? `; finish the rollout of ${listTitles(early, report.qualifier)} first` : '';
  const titles = listTitles(restarting, report.qualifier) || 'none in the file';
  return `${need}${titles} will restart${order}`;
}

/** With several releases, even a plain apply is a step, because it must stay in its environment. */
const showsSteps = ({ plan }: Procedure, { input, findings }: Report) =>
  firstStatefulSets(input.manifests).length > 1 || needsSteps(plan, findings);

const needsSteps = (plan: Plan | undefined, findings: readonly Finding[]) =>
  findings.some((finding) => finding.plan === plan && finding.kind === 'steps');

function formatInstructions(report: Report): string {
  const { procedures, leftOut } = listProcedures(report, report.input);
  const shown = procedures.filter((procedure) => procedure.scope && showsSteps(procedure, report));
  const titles = shown.length > 0 ? listTitles(leftOut, report.qualifier) : '';
  const commands = shown.flatMap((procedure) =>
    procedure.steps.flatMap((step) => formatCommands(step, toPlace(procedure))),
  );
  return paragraphs(
    titles && item('', `The steps leave out ${titles}.`),
    ...procedures.map((procedure) => formatProcedure(procedure, report)),
    section(FUNCTIONS_TITLE, listFunctionLines(commands)),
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
  const steps = showsSteps(procedure, report) ? formatSteps(procedure) : formatLeftovers(procedure);
  if (plan === undefined) return steps;
  const hasWarnings = listTexts(report.findings, 'warning').length > 0;
  const isApplyAsGood = !hasWarnings && report.input.others.length === 0;
  return paragraphs(
    steps,
    needsSteps(plan, report.findings) || isApplyAsGood ? formatApplyCommand(plan, report) : '',
  );
}

function formatSteps(procedure: Procedure): string {
  const { steps, releases } = procedure;
  const lines = steps.flatMap((step, index) => [
    numberedStep(step, index),
    ...formatCommands(step, toPlace(procedure)).map((line) => INDENT + line),
  ]);
  const names = releases.map(({ name }) => name).join(', ');
  return section(`Steps for ${qualify(names, releases[0].statefulSet)}:`, lines);
}

/** What a plain apply leaves to do. */
function formatLeftovers(procedure: Procedure): string {
  const { namespace, title } = procedure.releases[0];
  const commands = procedure.steps
    .filter(({ id }) => id === 'delete-leftovers')
    .flatMap((step) => formatCommands(step, toPlace(procedure)));
  const backups = listActions(procedure.steps, 'backup').map(({ release }) =>
    cliCommand(namespace, 'backup', 'create', release),
  );
  const indent = (line: string) => `  ${line}`;
  return paragraphs(
    section(`After the rollout, delete what ${title} no longer has:`, commands.map(indent)),
    section('After the rollout, check that backups work:', backups.map(indent)),
  );
}

/** Empty if another tool is known to manage the release, or `apply` would change others too. */
function formatApplyCommand({ change }: Plan, report: Report): string {
  const { input, qualifier, clients } = report;
  const scope = findScope(input, change.after, [], []);
  const changesOthers =
    scope?.selector !== undefined || firstStatefulSets(scope?.manifests ?? []).length !== 1;
  if (findManagingTool(change.before.statefulSet) !== undefined || !scope || changesOthers)
    return '';
  const { path, others } = scope;
  // `apply` cannot read a file from standard input, which it needs for its prompts.
  const lines = [`  ${cliCommand(change.after.namespace, 'apply', path === '-' ? 'FILE' : path)}`];
  const skipped = subtractObjects(
    others,
    clients.flatMap(({ objects }) => objects),
  );
  if (skipped.length > 0) lines.push(item('It does not update: ', listTitles(skipped, qualifier)));
  return section('Unless Argo CD, Flux or Helm manages the release, you can also run:', lines);
}
