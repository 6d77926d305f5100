import { type Command, formatJson, JSON_OPTION, RELEASE_ARGUMENT } from '../command';
import { findRelease } from '../release';
import { selectTopology } from '../topology';

/** Makes another member the master. */
export const switchover: Command = {
  name: 'switchover',
  summary: 'Make another member the master',
  description: `Make another member the master, for example before maintenance on its node. It
deletes the master's pod, which hands over the master role and rejoins as a replica. The command
then waits until all members are ready.

No write is lost, and writes pause for less than a second. The command refuses to run if the pause
could be longer: during an update, or while a member is down or far behind.`,
  arguments: RELEASE_ARGUMENT,
  options: {
    '--to <pod>': 'the next master (default: any replica in sync)',
    '--force': 'accept a longer write pause',
    ...JSON_OPTION,
  },
  changes: true,
  examples: { 'Make redis-2 the master': 'switchover -n shop --to redis-2' },
  run: async ([name], { to, force, output }, session) => {
    const { terminal } = session;
    const release = await findRelease(session.kubectl, name);
    const topology = selectTopology(release.descriptor);
    const status = await topology.readStatus(release);
    const plan = topology.planSwitchover(status, to as string | undefined, force === true);
    const dryRun = (text: string) => ({
      output: output ? formatJson({ master: plan.from, next: plan.to, dryRun: true }) : text,
    });
    const unmoved = `${plan.to} is already the master.\n`;
    if (plan.from !== plan.to) {
      // Check the permission to delete the pod before changing anything.
      await release.kubectl.delete([`pod/${plan.from}`], '--dry-run=server', '--wait=false');
      const action = `Make ${plan.to} the master instead of ${plan.from}`;
      if (!(await session.confirm(action, release))) return dryRun('');
    } else if (session.dryRun) return dryRun(unmoved);

    const result = await topology.switchOver(release, plan, terminal);
    const { master = 'Another member', pauseMilliseconds: pause, problem } = result;
    if (problem !== undefined) terminal.warn(`${problem}; see status.`);
    const moved = `${master} is the master now. Writes stopped for ${pause} ms.\n`;
    const text = pause === undefined ? unmoved : moved;
    return { output: output ? formatJson(result) : text, code: problem === undefined ? 0 : 2 };
  },
};
