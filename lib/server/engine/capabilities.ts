// The directives and commands that each release line, such as Redis 8.2, supports. They were
// recorded from real servers, but not for every line, so an engine is checked against the recorded
// lines closest to it.

import { SERVERS } from '../../../tables/servers';
import type { Engine } from './engine';
import { compareLines, parseVersion, type Version } from './versions';

/** What a real server of one release line accepts. */
export interface Capabilities {
  /** The type of each directive, followed by its range or its values: `integer 0 100`. */
  readonly directives: ReadonlyMap<string, string>;
  /** Commands, and subcommands as `client|list`. */
  readonly commands: ReadonlySet<string>;
  /** The commands of built-in modules. */
  readonly moduleCommands: ReadonlySet<string>;
  readonly categories: ReadonlySet<string>;
  /** The ACL categories of each command in `@dangerous`. */
  readonly dangerous: ReadonlyMap<string, string>;
}

/** The recorded release lines closest to an engine. */
export interface ClosestLines {
  /**
   * The engine's own line if it was recorded. Otherwise, the recorded lines just before and just
   * after it, as far as they exist. The older one comes first. For example, if only 8.2 and 8.6
   * were recorded, an 8.4 engine gets both, and an 8.8 engine gets only 8.6.
   */
  readonly lines: Capabilities[];
  /** Whether the engine is newer than all recorded lines, and so may have names that they lack. */
  readonly isNewerThanRecorded: boolean;
}

/** The names of all recorded lines, such as `redis-8.2`. */
const RECORDED_LINES = [...new Set(SERVERS.flatMap(({ lines }) => splitWords(lines)))];

/** Valkey 7.2 was forked from this line and has the same directives and commands. */
const FORKED_LINE = 'redis-7.2';

/** The recorded lines against which an engine's directives and commands are checked. */
export function closestLines(engine: Engine): ClosestLines {
  const version = parseVersion(engine.version);
  const recorded = recordedLinesOf(engine.family);
  const atOrBefore = recorded.filter((line) => compareLines(versionOf(line), version) <= 0).at(-1);
  const atOrAfter = recorded.find((line) => compareLines(versionOf(line), version) >= 0);

  // If the engine's own line was recorded, both are that line.
  const closest = new Set<string>();
  if (atOrBefore !== undefined) closest.add(atOrBefore);
  if (atOrAfter !== undefined) closest.add(atOrAfter);
  return {
    lines: [...closest].map(cachedCapabilities),
    isNewerThanRecorded: atOrAfter === undefined,
  };
}

/** The recorded lines of a family, from the oldest to the newest. */
function recordedLinesOf(family: string): string[] {
  const lines = RECORDED_LINES.filter((line) => line.startsWith(family) || line === FORKED_LINE);
  return lines.sort((a, b) => compareLines(versionOf(a), versionOf(b)));
}

function versionOf(line: string): Version {
  const [, version] = line.split('-');
  return parseVersion(version);
}

const cache = new Map<string, Capabilities>();

function cachedCapabilities(line: string): Capabilities {
  const capabilities = cache.get(line) ?? readCapabilities(line);
  cache.set(line, capabilities);
  return capabilities;
}

/**
 * Collects the capabilities of a line. To avoid repetition, each entry of `SERVERS` holds what
 * several lines have in common, so this merges all entries that list the line.
 */
function readCapabilities(line: string): Capabilities {
  const entries = SERVERS.filter(({ lines }) => splitWords(lines).includes(line));
  return {
    directives: new Map(entries.flatMap((entry) => Object.entries(entry.directives ?? {}))),
    commands: new Set(entries.flatMap((entry) => splitWords(entry.commands))),
    moduleCommands: new Set(entries.flatMap((entry) => splitWords(entry.moduleCommands))),
    categories: new Set(entries.flatMap((entry) => splitWords(entry.categories))),
    dangerous: new Map(entries.flatMap((entry) => Object.entries(entry.dangerous ?? {}))),
  };
}

function splitWords(text: string | undefined): string[] {
  return text?.split(' ') ?? [];
}
