// The commands that real servers have. A staged script must not get OK for any other.

import { SERVERS } from '../../../tables/servers';

/**
 * The subcommands of SENTINEL that scripts use. The recorded commands come from servers that are
 * not Sentinels, so the integration tests compare this list with a real Sentinel's.
 */
export const SENTINEL_COMMANDS = [
  'sentinel|ckquorum',
  'sentinel|config',
  'sentinel|debug',
  'sentinel|failover',
  'sentinel|get-master-addr-by-name',
  'sentinel|master',
  'sentinel|monitor',
  'sentinel|myid',
  'sentinel|remove',
  'sentinel|replicas',
  'sentinel|reset',
  'sentinel|sentinels',
  'sentinel|set',
];

/** Named as the servers name them: `ping`, `config|set`. */
const COMMANDS = new Set([
  ...SERVERS.flatMap(({ commands }) => commands?.split(' ') ?? []),
  ...SENTINEL_COMMANDS,
]);

const WITH_SUBCOMMANDS = new Set(
  [...COMMANDS].filter((name) => name.includes('|')).map((name) => name.split('|')[0]),
);

/** Whether any engine knows the command in a line such as `CONFIG SET maxmemory 0`. */
export function isKnownCommand(line: string): boolean {
  const [command, subcommand] = line.toLowerCase().split(' ');
  if (WITH_SUBCOMMANDS.has(command)) return COMMANDS.has(`${command}|${subcommand}`);
  return COMMANDS.has(command);
}
