import { globCovers } from '../../../lib/internal';
import type { Tree } from '../tree';

/**
 * The permissions that ACL rules give a user, as far as the props of a release can express them.
 */
export interface Permissions {
  readonly isEnabled: boolean;
  /** Whether any password is accepted. */
  readonly isOpen: boolean;
  readonly isUnrestricted: boolean;
  /** `access`, `keys`, `readableKeys` and `channels`. They never allow more than the rules. */
  readonly props: Tree;
  /** The kinds of permissions that the props lack. No rule is quoted: it may be a password. */
  readonly lost: readonly string[];
  /** Whether a rule is unknown. It may be a restriction, so the props can't be trusted. */
  readonly hasUnknownRule: boolean;
}

const ALIASES = new Map([
  ['allkeys', ['~*']],
  ['allchannels', ['&*']],
  ['allcommands', ['+@all']],
  ['nocommands', ['-@all']],
  ['reset', ['off', 'resetpass', 'resetkeys', 'resetchannels', 'clearselectors', '-@all']],
]);

/** Rules that change no permission. */
const NEUTRAL = /^([<!].*|(skip-)?sanitize-payload|alldbs)$/;
const COMMAND = /^[+-](@[a-z]+|[a-z][\w.-]*(\|[a-z][\w.-]*)?)$/;

/** Applies ACL rules from left to right, as the server does. A new user has no permissions. */
export function parseAclRules(rules: string): Permissions {
  let [isEnabled, isOpen, hasSelectors, hasUnknownRule] = [false, false, false, false];
  let commands: string[] = [];
  let channels: string[] = [];
  const [read, write] = [new Set<string>(), new Set<string>()];
  const words = rules.match(/\(.*?\)(?=\s|$)|\S+/gs) ?? [];
  for (const word of words.flatMap((each) => ALIASES.get(each.toLowerCase()) ?? [each])) {
    const rule = word.toLowerCase();
    const [, mode = 'rw', pattern] = /^(?:%([rw]+))?~(.+)$/i.exec(word) ?? [];
    if (pattern !== undefined) {
      if (/r/i.test(mode)) read.add(pattern);
      if (/w/i.test(mode)) write.add(pattern);
    } else if (rule === 'on' || rule === 'off') isEnabled = rule === 'on';
    else if (/^(nopass|resetpass|[>#].*)$/.test(rule)) isOpen = rule === 'nopass';
    else if (rule === 'resetkeys') for (const each of [read, write]) each.clear();
    else if (rule === 'resetchannels') channels = [];
    else if (/^&./.test(rule)) channels.push(word.slice(1));
    else if (/^(\(.*\)|clearselectors)$/s.test(rule)) hasSelectors = rule !== 'clearselectors';
    else if (/^[+-]@all$/.test(rule)) commands = rule === '+@all' ? [rule] : [];
    else if (COMMAND.test(rule)) commands.push(rule);
    else if (!NEUTRAL.test(rule)) hasUnknownRule = true;
  }
  // A command that reads and writes a key needs both permissions from the same pattern.
  const isReadable = (pattern: string) => read.has(pattern);
  const keys = dropCovered([...write].filter(isReadable));
  const readableKeys = dropCovered(
    [...read].filter((pattern) => !keys.some((each) => globCovers(each, pattern))),
  );
  const isUnrestricted =
    commands[0] === '+@all' &&
    commands.every((rule) => rule.startsWith('+')) &&
    keys.includes('*') &&
    channels.includes('*');
  const lists = Object.entries({ keys, readableKeys, channels: dropCovered(channels) });
  return {
    isEnabled,
    isOpen,
    isUnrestricted: isUnrestricted && !hasUnknownRule,
    hasUnknownRule,
    props: isUnrestricted
      ? { access: { unrestricted: {} } }
      : {
          // Without `access`, the release would allow all data commands.
          access: { commands: commands.length > 0 ? commands : ['+ping'] },
          ...Object.fromEntries(lists.filter(([, patterns]) => patterns.length > 0)),
        },
    lost: [
      ...(keys.includes('*') || [...write].every(isReadable)
        ? []
        : ['write-only key patterns (%W~)']),
      ...(hasSelectors && !isUnrestricted ? ['selectors'] : []),
    ],
  };
}

/** The server rejects other patterns alongside `*`. */
function dropCovered(patterns: readonly string[]): string[] {
  return patterns.includes('*') ? ['*'] : [...new Set(patterns)];
}
