import {
  dryRunOption,
  formatExamples,
  jsonOption,
  type Parent,
  type Runner,
  releaseArgument,
  yesOption,
} from '../command';
import { ExitCode } from '../errors';
import { formatProblems } from '../operations/status';
import { findRelease, type InstalledRelease } from '../release';
import type { Session } from '../session';
import {
  type SwitchoverPlan,
  type SwitchoverResult,
  selectShard,
  selectTopology,
} from '../topology';

/** Makes another member the master. */
export function addSwitchover(parent: Parent, run: Runner): void {
  parent
    .command('switchover')
    .summary('Make another member the master')
    .description(`Make another member the master, for example before maintenance on its node. It
deletes the master's pod, which hands over the master role and rejoins as a replica. The command
then waits until all members are ready.

No write is lost, and writes normally pause for less than a second. The command refuses to
run with one server, during an update, or if status shows a problem that makes it unsafe to stop a
pod.

In a release with shards, choose one with --shard. Its master hands over without a restart, and
not while slots are moving. After an election in that shard, the command first waits for 20 seconds
(five node timeouts). The manager may move the master back, to spread the masters over the nodes.`)
    .addArgument(releaseArgument())
    .option('--to <pod>', 'the next master (default: any replica in sync)')
    .option('--shard <number>', 'the shard, in a release that has several')
    .option('--force', 'go ahead despite such a problem, and accept a longer write pause')
    .addOption(jsonOption())
    .addOption(yesOption())
    .addOption(dryRunOption())
    .addHelpText(
      'after',
      formatExamples({
        'Make redis-2 the master': 'switchover -n shop --to redis-2',
        'Move the master of shard 1': 'switchover -n shop --shard 1',
      }),
    )
    .action(
      run(async (session, name, { to, shard, force }) => {
        const { terminal } = session;
        const release = await findRelease(session.kubectl, name);
        const topology = selectTopology(release.descriptor);
        const group = selectShard(release, shard)?.statefulSet.metadata.name;
        const status = await topology.readStatus(release);
        const plan = topology.planSwitchover(status, {
          to,
          force: force === true,
          group,
        });

        const isMove = plan.from !== plan.to;
        const dryRunJson = { master: plan.from, next: plan.to, dryRun: true };
        if (isMove) {
          const isConfirmed = await confirmMove(release, plan, session);
          if (!isConfirmed) return { json: dryRunJson, output: '' };
        } else if (session.dryRun) {
          return { json: dryRunJson, output: describeNoMove(plan) };
        }

        // Even if nothing has to move, this waits until the release is healthy.
        const result = await topology.switchOver(release, plan, terminal);
        // `problem` says why the switchover did not go as planned. `problems` is what `status` shows.
        const { problem: switchoverProblem, problems: statusProblems } = result;
        if (switchoverProblem !== undefined) terminal.warn(`${switchoverProblem}.`);
        const code =
          switchoverProblem === undefined && statusProblems.length === 0
            ? ExitCode.SUCCESS
            : ExitCode.NEEDS_ATTENTION;
        return {
          json: result,
          output: describeResult(plan, result) + formatProblems(statusProblems, terminal.columns),
          code,
        };
      }),
    );
}

/** @returns false for --dry-run */
async function confirmMove(
  release: InstalledRelease,
  { from, to, deletesPod, note }: SwitchoverPlan,
  session: Session,
): Promise<boolean> {
  // Check the permission to delete the pod before changing anything.
  if (deletesPod) await release.kubectl.delete([`pod/${from}`], '--dry-run=server', '--wait=false');
  if (note) session.terminal.info(note);
  return session.confirm(`Make ${to} the master instead of ${from}`, release);
}

const describeNoMove = ({ to }: SwitchoverPlan) => `${to} is already the master.\n`;

function describeResult(plan: SwitchoverPlan, result: SwitchoverResult): string {
  const { master = 'Another member', pauseMilliseconds } = result;
  // Writes are paused only if the master has moved.
  if (pauseMilliseconds === undefined) return describeNoMove(plan);
  return `${master} is the master now. Writes stopped for ${pauseMilliseconds} ms.\n`;
}
