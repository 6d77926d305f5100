import { formatExamples, type Parent, type Runner, releaseArgument } from '../command';
import { CommandError } from '../errors';
import { runClient, runOnMasters } from '../operations/cli';
import { findRelease } from '../release';
import { selectShard } from '../topology';

/** Runs redis-cli in a member. */
export function addCli(parent: Parent, run: Runner): void {
  parent
    .command('cli')
    .summary('Run redis-cli on the current master')
    .description(`Run redis-cli or valkey-cli in the current master's pod. It uses the release's TLS
settings and logs in as the user "default", which can run any command. Everything after -- goes to
redis-cli.

Without a command, it opens a prompt, or reads commands from standard input. In non-interactive
use, it exits with code 1 on an error reply.

In a release with shards, it follows redirects to the shard that has a key. A command without a key
reaches only one server, so SCAN, DBSIZE, FLUSHALL and the like need --shard or --all-masters.`)
    .usage('[options] [name] [-- command...]')
    .addArgument(releaseArgument())
    .option('--replica', 'connect to a ready replica instead of the master')
    .option('--shard <number>', 'the shard, in a release that has several')
    .option('--all-masters', 'run the command on the master of each shard, one after another')
    .allowExcessArguments()
    .addHelpText(
      'after',
      formatExamples({
        'Open a prompt': 'cli -n shop',
        'Run one command': 'cli -n shop -- SET greeting hello',
        'Scan a replica': "cli -n shop --replica -- --scan --pattern 'cart:*'",
        'List the keys of all shards': 'cli -n shop --all-masters -- --scan',
        'Log in as one of your users': 'cli -n shop -- --user orders --askpass',
      }),
    )
    .action(
      run(async ({ kubectl, terminal, forwarded }, _name, options, { args }) => {
        // Commander drops the `--`, so `cli redis -- GET a` has the arguments `redis`, `GET` and `a`.
        const [name, ...extraArgs] = args.slice(0, args.length - forwarded.length);
        // A release name is never in uppercase, but a command such as PING often is.
        const looksLikeCommand = /^[A-Z]+$/.test(name ?? '');
        if (extraArgs.length > 0 || looksLikeCommand)
          throw new CommandError('put -- before the command, as in: cli -- GET greeting');
        const { replica, shard, allMasters } = options;
        if (allMasters && (replica || shard !== undefined))
          throw new CommandError('--all-masters cannot be combined with --replica or --shard');
        const release = await findRelease(kubectl, name);
        if (allMasters) return { code: await runOnMasters(release, forwarded, terminal) };
        const target = { group: selectShard(release, shard), wantsReplica: replica === true };
        return { code: await runClient(release, forwarded, target, terminal) };
      }),
    );
}
