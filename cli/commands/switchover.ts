import { type Command, formatJson, JSON_OPTION, RELEASE_ARGUMENT } from '../command';
import { formatProblems } from '../operations/status';
import { findRelease } from '../release';
import { selectShard, selectTopology } from '../topology';

/** Makes another member the master. */
export const switchover: Command = {
  name: 'switchover',
  summary: 'Make another member the master',
  description: `Make another member the master, for example before maintenance on its node. It
deletes the master's pod, which hands over the master role and rejoins as a replica. The command
then waits until all members are ready.

No write is lost, and writes normally pause for less than a second. The command refuses to
run during an update, or if status shows a problem that makes it unsafe to stop a pod.

In a release with shards, choose one with --shard. Its master hands over without a restart, and
not while slots are moving. After an election in that shard, the command first waits for 20 seconds
(five node timeouts). The manager may move the master back, to spread the masters over the nodes.`,
  arguments: RELEASE_ARGUMENT,
  options: {
    '--to <pod>': 'the next master (default: any replica in sync)',
    '--shard <number>': 'the shard, in a release that has several',
    '--force': 'go ahead despite such a problem, and accept a longer write pause',
    ...JSON_OPTION,
  },
  changes: true,
  examples: {
    'Make redis-2 the master': 'switchover -n shop --to redis-2',
    'Move the master of shard 1': 'switchover -n shop --shard 1',
  },
  run: async ([name], { to, shard, force, output }, session) => {
    const { terminal } = session;
    const release = await findRelease(session.kubectl, name);
    const topology = selectTopology(release.descriptor);
    const group = selectShard(release, shard)?.statefulSet.metadata.name;
    const status = await topology.readStatus(release);
    const plan = topology.planSwitchover(status, to as string | undefined, force === true, group);
    const dryRun = (text: string) => ({
      output: output ? formatJson({ master: plan.from, next: plan.to, dryRun: true }) : text,
    });
    const unmoved = `${plan.to} is already the master.\n`;
    if (plan.from !== plan.to) {
      // Check the permission to delete the pod before changing anything.
      if (plan.deletesPod)
        await release.kubectl.delete([`pod/${plan.from}`], '--dry-run=server', '--wait=false');
      if (plan.note) terminal.info(plan.note);
      const action = `Make ${plan.to} the master instead of ${plan.from}`;
      if (!(await session.confirm(action, release))) return dryRun('');
    } else if (session.dryRun) return dryRun(unmoved);

    const result = await topology.switchOver(release, plan, terminal);
    const { master = 'Another member', pauseMilliseconds: pause, problem, problems } = result;
    if (problem !== undefined) terminal.warn(`${problem}.`);
    const moved = `${master} is the master now. Writes stopped for ${pause} ms.\n`;
    const text = pause === undefined ? unmoved : moved;
    const code = problem === undefined && problems.length === 0 ? 0 : 2;
    return {
      output: output ? formatJson(result) : text + formatProblems(problems, terminal.columns),
      code,
    };
  },
};
