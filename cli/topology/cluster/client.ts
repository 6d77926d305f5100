import { CommandError } from '../../errors';

/** Commands and options that seem to be about all keys, but see only those of one server. */
const ALL_KEYS =
  /^(DBSIZE|FLUSHALL|FLUSHDB|KEYS|SCAN|--(scan|rdb|bigkeys|memkeys|hotkeys|keystats))$/i;

export function checkForAnyMaster(words: readonly string[]): string {
  // After an option, any word may be the command.
  const partial = words
    .slice(0, words[0]?.startsWith('-') ? undefined : 1)
    .find((word) => ALL_KEYS.test(word));
  if (partial)
    throw new CommandError(`${partial} reaches only one shard; add --all-masters or --shard`);
  return 'Commands without a key, such as SCAN, reach only one shard.';
}
