import {
  dryRunOption,
  formatExamples,
  jsonOption,
  type Parent,
  type Runner,
  releaseArgument,
  yesOption,
} from '../command';
import { NeedsAttentionError } from '../errors';
import { table } from '../layout';
import { saveCopies } from '../operations/backup';
import { findRelease } from '../release';
import type { Session } from '../session';
import { type Copy, selectShard, selectTopology } from '../topology';

/** Promotes a member in a release that has no master. */
export function addPromote(parent: Parent, run: Runner): void {
  parent
    .command('promote')
    .summary('Choose a new master when the old one is lost for good')
    .description(
      'Promote a member when there is no master, because the most recent master is lost for good. ' +
        "The new master's data overwrites the data of all other members.\n\n" +
        'The command shows what data each member has, and asks you to choose a member. It first ' +
        'saves the other copies that it can reach to this machine. To move a ' +
        'healthy master, use switchover.\n\n' +
        'In a release with shards, choose one with --shard. A shard needs this command if its master ' +
        'is lost while its replicas are held back, as they are while it receives slots.',
    )
    .addArgument(releaseArgument())
    .option('--to <pod>', 'the member to promote')
    .option('--shard <number>', 'the shard, in a release that has several')
    .option('--no-save', 'do not save the other copies first')
    .addOption(jsonOption())
    .addOption(yesOption())
    .addOption(dryRunOption())
    .addHelpText(
      'after',
      formatExamples({
        'Compare the data of the members, and pick a member': 'promote -n shop',
        'Keep the data of redis-2': 'promote -n shop --to redis-2',
      }),
    )
    .action(
      run(async (session, name, { to, shard, save, output }) => {
        const { terminal } = session;
        const release = await findRelease(session.kubectl, name);
        const topology = selectTopology(release.descriptor);
        const group = selectShard(release, shard)?.statefulSet.metadata.name;
        const status = await topology.readStatus(release);
        const options = { to, group };
        const plan = await topology.planPromotion(release, status, options);
        if (plan.kind === 'has-master') {
          const { master } = plan;
          return {
            json: { master },
            output: `${master} is the master already; nothing was changed.\n`,
          };
        }

        const { copies, notes, candidates } = plan;
        if (session.dryRun && output)
          return { json: { next: options.to, candidates, copies, notes, dryRun: true } };
        terminal.info([...formatCopies(copies), ...notes].join('\n'));
        const pod = options.to ?? (await askForPod(candidates, session));
        const action = `Make ${pod} the master, and overwrite all other copies`;
        const confirmation = { namespace: release.namespace, nameToType: release.name };
        if (!(await session.confirm(action, confirmation))) return {};

        const others = copies.filter((copy) => copy.pod !== pod);
        const saved = save ? await saveCopies(release, status, others, terminal) : [];
        await topology.promote(release, pod, terminal);
        return { json: { master: pod, saved }, output: `${pod} is the master now.\n` };
      }),
    );
}

function formatCopies(copies: readonly Copy[]): string[] {
  const rows = copies.map(({ pod, state, keys, asOf, disk }) => [
    pod,
    state,
    String(keys ?? '?'),
    asOf ?? '?',
    disk ?? '',
  ]);
  return table([['POD', 'STATE', 'KEYS', 'LAST WRITE', 'COPY ON DISK'], ...rows]);
}

function askForPod(pods: readonly string[], { terminal, yes, dryRun }: Session): Promise<string> {
  if (yes || dryRun || !terminal.isInteractive)
    throw new NeedsAttentionError(`nothing was changed: choose ${pods.join(' or ')} with --to`);
  const choices = pods.map((pod) => ({ label: pod, value: pod }));
  return terminal.select('Which copy do you want to keep?', choices);
}
