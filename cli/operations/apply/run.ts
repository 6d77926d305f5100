import { kubectlLine, ownLine } from '../../command';
import { CommandError } from '../../errors';
import { canRollBack, type Problem } from '../../release';
import type { Session } from '../../session';
import { selectTopology } from '../../topology';
import { formatCost, formatSummary, numberedStep } from '../diff';
import { finishRevision } from '../history';
import { readFinalProblems } from './members';
import { type ApplyPlan, planApply } from './plan';
import { StuckError } from './rollout';
import type { Target } from './targets';
import type { Context, Task } from './task';

export interface ApplySettings extends Pick<Context, 'seconds' | 'force'> {
  /** Whether the user has done the manual steps that must come first. */
  readonly isChecked: boolean;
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
}

/** Shows the plan for a release, asks for confirmation, performs it, and checks the result. */
export async function applyRelease(
  { release, desired }: Target,
  settings: ApplySettings,
  session: Session,
): Promise<ApplyResult> {
  const { terminal } = session;
  const { name, namespace, descriptor } = release;
  const { seconds, force, print } = settings;
  const context = { kubectl: session.kubectl.in(namespace), release, seconds, force };
  // A user who is prompted sees the namespace in the plan, and so would notice a typo.
  const makePlan = () => planApply(context, desired, settings.createsNamespace || session.mayAsk);

  const plan = await terminal.step(`Comparing ${name} with the cluster`, makePlan);
  const [change] = plan.changes.plans;
  const steps = listSteps(plan);
  if (change?.verdict === 'impossible') {
    print(formatSummary(plan.changes));
    throw new CommandError(`this change to ${name} is not possible; nothing was changed`, 2);
  }
  if (steps.length > 0) {
    print(formatPlan(plan));
    if (!(await confirmPlan(context, plan, settings.isChecked, makePlan, session)))
      return { name, namespace, result: 'dry run', steps, problems: [] };
  }

  await runTasks(context, plan.tasks, change !== undefined, session);
  if (!session.dryRun) await finishRevision(context.kubectl, name, desired);
  await runTasks(context, plan.proofs, true, session);
  const problems = await terminal.step(`Checking ${name}`, () =>
    readFinalProblems(context, steps.length > 0),
  );
  const state = steps.length === 0 ? 'up to date' : problems.length > 0 ? 'applied' : 'ready';
  print(`${name} in ${namespace} is ${state}.`, problems);
  if (plan.keptClaims?.length)
    print(
      `The PVCs of the removed members are kept: ${plan.keptClaims.join(', ')}.\n` +
        `To delete them: \`${kubectlLine(namespace, 'delete', 'pvc', ...plan.keptClaims)}\``,
    );
  if (!descriptor.source && (!change || change.steps.some(({ id }) => id === 'update-clients'))) {
    const lines = selectTopology(descriptor)
      .describeConnection(release)
      .map(([title, text]) => `  ${`${title}:`.padEnd(14)}${text}`);
    print(['Clients connect with:', ...lines].join('\n'));
  }
  const result = steps.length === 0 ? 'unchanged' : change ? 'changed' : 'installed';
  return { name, namespace, result, steps, problems };
}

const listTasks = ({ tasks, proofs }: ApplyPlan) => [...tasks, ...proofs];
const listSteps = (plan: ApplyPlan) => listTasks(plan).map(({ text }) => text);

function formatPlan(plan: ApplyPlan): string {
  const { changes, handovers, reusedClaims } = plan;
  const tasks = listTasks(plan);
  const steps = tasks.map(({ text, run }) => (run ? text : `Up to you: ${text}`)).map(numberedStep);
  const summary = formatSummary(changes);
  const parts = [
    summary || 'The settings do not change.',
    reusedClaims && `The release starts with the data on ${reusedClaims}.`,
    (!summary || tasks.some(({ isRoutine }) => !isRoutine)) && `Steps:\n${steps.join('\n')}`,
    ...changes.plans.map((each) => formatCost(each, handovers)),
  ];
  return `${parts.filter(Boolean).join('\n\n')}\n`;
}

/** @returns false for a dry run */
async function confirmPlan(
  { release: { name, namespace } }: Context,
  plan: ApplyPlan,
  isChecked: boolean,
  makePlan: () => Promise<ApplyPlan>,
  session: Session,
): Promise<boolean> {
  const { terminal } = session;
  const isChange = plan.changes.plans.length > 0;
  if (plan.tasks.some((task) => task.isPrerequisite) && !isChecked && !session.dryRun) {
    const question = 'Have you done the "Up to you" steps that must come first?';
    if (!(session.mayAsk && (await terminal.agrees(question))))
      throw new CommandError(
        'nothing was changed; do the "Up to you" steps, then add --checked',
        2,
      );
  }
  if (!(await session.confirm(`${isChange ? 'Change' : 'Install'} ${name}`, { namespace })))
    return false;
  // The user may have taken a while to answer, and an earlier rollout may have moved on meanwhile.
  if (session.yes || !isChange) return true;
  const latest = await terminal.step(`Checking ${name} again`, makePlan);
  if (listSteps(latest).join() === listSteps(plan).join()) return true;
  throw new CommandError(
    `${name} now needs different steps, so nothing was changed; run this command again`,
    2,
  );
}

async function runTasks(
  context: Context,
  tasks: readonly Task[],
  isChange: boolean,
  { terminal }: Session,
): Promise<void> {
  try {
    for (const { text, title = text, run } of tasks)
      await (run ? terminal.step(title, run) : terminal.info(`Up to you: ${text}`));
  } catch (error) {
    if (!(error instanceof StuckError)) throw error;
    const wayBack = isChange ? await adviseRevert(context) : adviseUninstall(context);
    throw new CommandError(
      `${error.message}\nTo continue, fix the cause and run this command again.\n` +
        `To go back: ${wayBack}`,
    );
  }
}

async function adviseRevert({ kubectl, release: { name, namespace } }: Context): Promise<string> {
  if (await canRollBack(kubectl, name)) return `\`${ownLine(namespace, 'rollback', name)}\``;
  return `apply the previous file; the history of ${name} has no earlier revision that worked`;
}

/** Without --delete-data, `uninstall` refuses a release whose data it cannot keep. */
function adviseUninstall({ release }: Context): string {
  const retention = release.statefulSet.spec.persistentVolumeClaimRetentionPolicy;
  const keepsData = release.isDurable && retention?.whenDeleted !== 'Delete';
  const flags = keepsData ? [] : ['--delete-data'];
  return `\`${ownLine(release.namespace, 'uninstall', release.name, ...flags)}\``;
}
