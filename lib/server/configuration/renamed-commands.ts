import { refuse } from '../../core';
import { checkKnown, closestLines, type Server } from '../engine';

/** The optional components that send commands to the members. */
export interface Senders {
  readonly exporter: boolean;
  readonly copy: boolean;
  readonly standby: boolean;
}

/** Commands that must not be renamed, by sender. A test checks this against the scripts. */
const NEEDED: { readonly [sender: string]: string } = {
  Sentinel:
    'auth client config exec failover info multi ping publish replicaof script slaveof subscribe',
  replication: 'psync replconf select sync',
  // The server propagates other commands, expiry and eviction as these. If a replica or the AOF
  // cannot replay one, the write is lost.
  'replication, in place of other commands,': `del hdel hmset hpersist hpexpireat hset hsetex lmove
    lpop persist pexpireat rpop rpoplpush rpush sadd set srem unlink xadd xclaim xgroup xsetid zadd
    zpopmax zpopmin`,
  "one of the release's scripts": 'get role',
  'the proxy': 'quit',
};

const OF_EXPORTER = { 'the exporter': 'latency slowlog' };

const OF_STANDBY = { 'a standby': 'acl' };

const OF_COPY = {
  'the copy Job': `dump echo eval evalsha hlen hpexpiretime hscan llen lrange pexpiretime pttl restore
    scan scard sscan time type xinfo xlen xpending xrange xread zcard zscan`,
};

/** The servers tell these commands apart by the length of the name that the client has sent. */
const NAME_DEPENDENT = ['xread', 'xreadgroup'];

/** The component that needs a command under its original name, if any. */
function senderOf(command: string, { exporter, copy, standby }: Senders): string | undefined {
  const needed = Object.entries({
    ...NEEDED,
    ...(exporter && OF_EXPORTER),
    ...(copy && OF_COPY),
    ...(standby && OF_STANDBY),
  });
  return needed.find(([, commands]) => commands.split(/\s+/).includes(command))?.[0];
}

/**
 * Checks the arguments of `rename-command`.
 *
 * @param taken the new names of other renamed commands
 * @throws if the command is unknown or the release needs it, or the new name is missing or taken
 */
export function checkRename(
  server: Server,
  senders: Senders,
  prop: string,
  args: string[],
  taken: string[],
): void {
  const [command, target] = args.map((arg) => arg.toLowerCase());
  // YAML's `false` arrives as `no`, and would leave the command open under that name.
  if (args.length !== 2 || target === 'yes' || target === 'no') {
    refuse({
      prop,
      reason: 'needs a command and its new name',
      got: args.join(' '),
      allowed: 'a new name, or the empty string to disable the command',
      fix: "write it like { 'rename-command FLUSHALL': '' }",
    });
  }
  const sender = senderOf(command, senders);
  if (sender !== undefined) {
    refuse({
      prop,
      reason: `the release needs this command under its original name: ${sender} sends it`,
      got: args[0],
      allowed: 'commands that only applications send, like FLUSHALL, FLUSHDB, KEYS and DEBUG',
      fix: 'leave it out, and deny the command to applications with Auth.acl()',
    });
  }
  if (target !== '' && NAME_DEPENDENT.includes(command)) {
    refuse({
      prop,
      reason: 'under another name, the server can mistake XREAD and XREADGROUP for each other',
      got: args[0],
      allowed: 'the original name, or the empty string to disable the command',
      fix: 'leave it out, and deny the command to applications with Auth.acl()',
    });
  }
  // Modules load after the config file is read, so their commands cannot be renamed.
  checkKnown(
    { ...server, modules: [] },
    {
      prop,
      kind: 'command',
      name: command,
      among: ({ commands }) => [...commands].filter((each) => !each.includes('|')),
    },
  );
  const exists = closestLines(server.engine).lines.some(
    ({ commands, moduleCommands }) => commands.has(target) || moduleCommands.has(target),
  );
  if (!exists && (target === '' || !taken.some((each) => each.toLowerCase() === target))) return;
  refuse({
    prop,
    reason: 'another command already has the new name, so the server would not start',
    got: args[1],
    allowed: 'an unused command name',
    fix: 'choose another name, or the empty string to disable the command',
  });
}
