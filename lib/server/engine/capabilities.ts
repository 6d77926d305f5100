// The directives and commands that each release line supports, such as Redis 8.2. They were
// recorded from real servers ("probed"), but not for every line, so an engine is checked against
// the probed lines closest to it.

import { SERVERS } from '../../../data/servers';
import type { Engine } from './engine';
import { isOlder, parseVersion, type Version } from './versions';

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

/** The probed release lines closest to an engine. */
export interface ClosestLines {
  /** The engine's own line, or else its neighbors, or else the newest line. */
  readonly lines: Capabilities[];
  /** Whether the engine is newer than all probed lines, and so may have names that they lack. */
  readonly newer: boolean;
}

/** Names such as `redis-8.2`. */
const PROBED_LINES = [...new Set(SERVERS.flatMap(({ lines }) => splitWords(lines)))];

/** Valkey 7.2 was forked from this line and has the same directives and commands. */
const FORKED_LINE = 'redis-7.2';

/** The probed lines against which an engine's directives and commands are checked. */
export function closestLines(engine: Engine): ClosestLines {
  const version = parseVersion(engine.version);
  const history = probedHistory(engine.family);
  const atOrBefore = history.filter((line) => !isOlder(version, versionOf(line))).at(-1);
  const atOrAfter = history.find((line) => !isOlder(versionOf(line), version));

  const closest = new Set<string>();
  if (atOrBefore !== undefined) closest.add(atOrBefore);
  if (atOrAfter !== undefined) closest.add(atOrAfter);
  return { lines: [...closest].map(cachedCapabilities), newer: atOrAfter === undefined };
}

/** The probed lines of a family, from the oldest to the newest. */
function probedHistory(family: string): string[] {
  const lines = PROBED_LINES.filter((line) => line.startsWith(family) || line === FORKED_LINE);
  return lines.sort((a, b) => (isOlder(versionOf(a), versionOf(b)) ? -1 : 1));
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

/** Each row of the table holds what several lines have in common, so a line has many rows. */
function readCapabilities(line: string): Capabilities {
  const rows = SERVERS.filter(({ lines }) => splitWords(lines).includes(line));
  return {
    directives: new Map(rows.flatMap((row) => Object.entries(row.directives ?? {}))),
    commands: new Set(rows.flatMap((row) => splitWords(row.commands))),
    moduleCommands: new Set(rows.flatMap((row) => splitWords(row.moduleCommands))),
    categories: new Set(rows.flatMap((row) => splitWords(row.categories))),
    dangerous: new Map(rows.flatMap((row) => Object.entries(row.dangerous ?? {}))),
  };
}

function splitWords(text: string | undefined): string[] {
  return text?.split(' ') ?? [];
}
