import { CommandError } from '../../errors';

/** Commands and options that seem to be about all keys, but see only those of one server. */
const KEYSPACE_COMMANDS = [
  'dbsize',
  'flushall',
  'flushdb',
  'keys',
  'scan',
  '--scan',
  '--rdb',
  '--bigkeys',
  '--memkeys',
  '--hotkeys',
  '--keystats',
];

/**
 * Checks the arguments of redis-cli when the user has not chosen a shard.
 *
 * @throws CommandError for a command that would silently miss the keys of the other shards
 */
export function checkUntargetedCommand(words: readonly string[]): void {
  // Without options, the command is the first word, so `GET keys` is fine. With options, as in
  // `--raw KEYS *`, its position is unknown, so every word is checked.
  const startsWithOption = words[0]?.startsWith('-');
  const candidates = startsWithOption ? words : words.slice(0, 1);
  const command = candidates.find((word) => KEYSPACE_COMMANDS.includes(word.toLowerCase()));
  if (command)
    throw new CommandError(`${command} reaches only one shard; add --all-masters or --shard`);
}
