// Applies one release: shows the plan, asks for confirmation, and performs its steps.

import { isDeepStrictEqual } from 'node:util';
import {
  describeCost,
  describeKeptClaims,
  formatCommands,
  formatEffects,
  formatLosses,
  formatNotes,
  formatObstacles,
  isPrerequisite,
  listActions,
  listFindings,
  numberedStep,
  type Plan,
  paragraphs,
  section,
  updatesClients,
} from '../../changes';
import { cliCommand, guide } from '../../command-lines';
import { CommandError, NeedsAttentionError } from '../../errors';
import { deletesItsClaims } from '../../kube';
import { type Problem, type RenderedRelease, waitUntilAvailable } from '../../release';
import type { Session } from '../../session';
import { selectTopology } from '../../topology';
import type { Context } from './context';
import { readFinalFindings } from './members';
import { FailedCheckError, performSteps } from './perform';
import { type ApplyPlan, planApply } from './plan';
import { StuckError } from './rollout';
import type { Target } from './targets';

export interface ApplySettings extends Pick<Context, 'timeoutSeconds' | 'force'> {
  /** Whether the user has done the manual steps that must come first. */
  readonly hasDonePrerequisites: boolean;
  readonly createsNamespace: boolean;
  /** Shows the preview and the outcome. */
  print(text: string, problems?: readonly Problem[]): void;
}

export interface ApplyResult {
  readonly name: string;
  readonly namespace?: string;
  readonly result: 'unchanged' | 'dry run' | 'changed' | 'installed';
  readonly steps: readonly string[];
  /** What `status` reports at the end. */
  readonly problems: readonly Problem[];
  /** What is left for the user to do. */
  readonly remaining: readonly string[];
}

/** Shows the plan for a release, asks for confirmation, performs it, and checks the result. */
export async function applyRelease(
  { release, manifests, ownObjects }: Target,
  settings: ApplySettings,
  session: Session,
): Promise<ApplyResult> {
  const { terminal } = session;
  const { name, namespace } = release;
  const { timeoutSeconds, force, print } = settings;
  const context = { kubectl: session.kubectl.in(namespace), release, timeoutSeconds, force };
  // A missing namespace may be a typo, so creating it needs --create-namespace. A user who is
  // prompted needs no flag: the plan shows the namespace before it is created.
  const mayCreateNamespace = settings.createsNamespace || session.mayAsk;
  const makePlan = () => planApply(context, manifests, ownObjects, mayCreateNamespace);

  await session.logIn();
  const plan = await terminal.step(`Comparing ${release.title} with the cluster`, makePlan);
  const changePlan = plan.changes.plans.at(0);
  const isInstall = changePlan === undefined;
  const steps = listStepTexts(plan);
  const hasWork = steps.length > 0;
  if (changePlan?.verdict === 'impossible') {
    print(paragraphs(formatObstacles(changePlan), formatEffects(plan.changes)));
    throw new NeedsAttentionError(
      `this change to ${release.title} is not possible; nothing was changed`,
    );
  }
  if (hasWork) {
    print(formatPlan(release, plan));
    const isConfirmed = await confirmPlan(
      context,
      plan,
      settings.hasDonePrerequisites,
      makePlan,
      session,
    );
    if (!isConfirmed)
      return { name, namespace, result: 'dry run', steps, problems: [], remaining: [] };
  }

  await performSteps(context, plan.steps, manifests, terminal).catch((error) => {
    throw withAdvice(error, plan, adviseWayBack(release, isInstall));
  });
  const { problems, warnings } = await terminal.step(`Checking ${name}`, async () => {
    await waitUntilAvailable(context.kubectl, name);
    return readFinalFindings(context, { hasChanged: hasWork });
  });

  print(`${release.title} is ${describeState(hasWork, problems)}.`, problems);
  terminal.warn(...warnings);
  if (hasNewConnectionSettings(release, changePlan)) print(formatConnection(release));
  const outcome = isInstall ? 'installed' : 'changed';
  const remaining = listRemaining(release, plan);
  return { name, namespace, result: hasWork ? outcome : 'unchanged', steps, problems, remaining };
}

const listStepTexts = ({ steps }: ApplyPlan) => steps.map(({ text }) => text);

function formatPlan(
  release: RenderedRelease,
  { changes, steps, moreDataRisks, lockedOut, keptClaims }: ApplyPlan,
): string {
  const effects = formatEffects(changes);
  const showsSteps = effects === '' || steps.some(({ isRoutine }) => !isRoutine);
  const text = paragraphs(
    ...changes.plans.map((changePlan) =>
      [
        ...describeCost(changePlan, { holdsRollout: true, moreDataRisks, lockedOut }),
        ...formatLosses(listFindings(changePlan)),
      ].join('\n'),
    ),
    describeKeptClaims(release, keptClaims),
    effects || 'The settings do not change.',
    ...changes.plans.map(formatNotes),
    showsSteps ? section('Steps:', steps.map(numberedStep)) : '',
  );
  return `${text}\n`;
}

function describeState(hasChanged: boolean, problems: readonly Problem[]): string {
  if (!hasChanged) return 'up to date';
  return problems.length > 0 ? 'applied' : 'ready';
}

function listRemaining(
  { name, title, namespace }: RenderedRelease,
  { changes, afterward }: ApplyPlan,
): string[] {
  const remaining: string[] = [];
  if (changes.plans.some(updatesClients))
    remaining.push(
      `Roll out the new connection settings to any client of ${title} that lacks them: ${guide('connect-an-app')}`,
    );
  for (const step of afterward) {
    const commands = formatCommands(step, { name, namespace, formatApply: () => [] });
    remaining.push(`${step.text.replace(/\.$/, ':')} \`${commands.join('; ')}\``);
  }
  return remaining;
}

function hasNewConnectionSettings(release: RenderedRelease, changePlan: Plan | undefined): boolean {
  // A migration replicates from an external server, and clients still connect to that.
  if (release.descriptor.migratesFrom) return false;
  const isInstall = changePlan === undefined;
  return isInstall || updatesClients(changePlan);
}

function formatConnection(release: RenderedRelease): string {
  const settings = selectTopology(release.descriptor).describeConnection(release);
  const lines = settings.map(([title, text]) => {
    const label = `${title}:`.padEnd(14);
    return `  ${label}${text}`;
  });
  return ['Clients connect with:', ...lines].join('\n');
}

/** @returns false for a dry run */
async function confirmPlan(
  { release: { name, namespace } }: Context,
  plan: ApplyPlan,
  hasDonePrerequisites: boolean,
  makePlan: () => Promise<ApplyPlan>,
  session: Session,
): Promise<boolean> {
  const hasPrerequisites = plan.steps.some(isPrerequisite);
  if (hasPrerequisites && !hasDonePrerequisites && !session.dryRun)
    await confirmPrerequisites(session);

  const isInstall = plan.changes.plans.length === 0;
  const action = isInstall ? `Install ${name}` : `Change ${name}`;
  if (!(await session.confirm(action, { namespace }))) return false;
  if (session.yes || isInstall) return true;

  // The user may have taken a while to answer, and an earlier rollout may have moved on meanwhile.
  const latest = await session.terminal.step(`Checking ${name} again`, makePlan);
  if (isDeepStrictEqual(listStepTexts(latest), listStepTexts(plan))) return true;
  throw new NeedsAttentionError(
    `${name} now needs different steps, so nothing was changed; run this command again`,
  );
}

async function confirmPrerequisites({ mayAsk, terminal }: Session): Promise<void> {
  const question = 'Have you done the "Up to you" steps that must come first?';
  if (mayAsk && (await terminal.agrees(question))) return;
  throw new NeedsAttentionError(
    'nothing was changed; do the "Up to you" steps, then add --checked',
  );
}

/** @param wayBack suggested if the apply gets stuck */
function withAdvice(error: unknown, { steps }: ApplyPlan, wayBack: string): unknown {
  if (!(error instanceof CommandError) || error instanceof FailedCheckError) return error;
  // An unfinished move leaves a release that does not heal by itself.
  const isMove = listActions(steps, 'replace-volumes').length > 0;
  if (!isMove && !(error instanceof StuckError)) return error;
  return new CommandError(
    `${error.message}\nOnce the cause is fixed, you can run this command again.\n${wayBack}`,
  );
}

function adviseWayBack(release: RenderedRelease, isInstall: boolean): string {
  if (isInstall) return `To go back: \`${adviseUninstall(release)}\``;
  return `Roll back now: \`${cliCommand(release.namespace, 'apply', 'PREVIOUS_FILE')}\``;
}

/** Without --delete-data, `uninstall` refuses a release whose data it cannot keep. */
function adviseUninstall(release: RenderedRelease): string {
  const keepsData = release.isDurable && !deletesItsClaims(release.statefulSet);
  const flags = keepsData ? [] : ['--delete-data'];
  return cliCommand(release.namespace, 'uninstall', release.name, ...flags);
}
