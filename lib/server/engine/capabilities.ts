import { SERVERS } from '../../../data/servers';
import type { Engine } from './engine';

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

const PROBED = [...new Set(SERVERS.flatMap(({ lines }) => lines.split(' ')))];

/** Valkey 7.2 was forked from this line and has the same directives and commands. */
const FORK = 'redis-7.2';

/** The probed lines against which an engine's directives and commands are checked. */
export function closestLines({ family, version }: Engine): ClosestLines {
  const history = PROBED.filter((line) => line.startsWith(family) || line === FORK).sort(
    (one, other) => rank(one) - rank(other),
  );
  const before = history.filter((line) => rank(line) <= rank(version)).slice(-1);
  const after = history.filter((line) => rank(line) >= rank(version)).slice(0, 1);
  return {
    lines: [...new Set([...before, ...after])].map(capabilities),
    newer: after.length === 0,
  };
}

function rank(version: string): number {
  const [, major, minor] = /(\d+)\.(\d+)/.exec(version) ?? [];
  return Number(major) * 1000 + Number(minor);
}

const cache = new Map<string, Capabilities>();

function capabilities(line: string): Capabilities {
  const found = cache.get(line) ?? fromTable(line);
  cache.set(line, found);
  return found;
}

function fromTable(line: string): Capabilities {
  const groups = SERVERS.filter(({ lines }) => lines.split(' ').includes(line));
  const names = (kind: 'commands' | 'moduleCommands' | 'categories') =>
    new Set(groups.flatMap((group) => group[kind]?.split(' ') ?? []));
  const entries = (kind: 'directives' | 'dangerous') =>
    new Map(groups.flatMap((group) => Object.entries(group[kind] ?? {})));
  return {
    directives: entries('directives'),
    commands: names('commands'),
    moduleCommands: names('moduleCommands'),
    categories: names('categories'),
    dangerous: entries('dangerous'),
  };
}
