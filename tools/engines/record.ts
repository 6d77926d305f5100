// `npx tsx tools/engines/record.ts`: records the directives, commands and ACL categories of each
// engine line, by probing the real servers in TEST_ENGINES.
//
// A line that is in the table but not in TEST_ENGINES keeps its entries, so adding a line takes
// only the binary of that line: TEST_ENGINES=redis-8.8=/folder npx tsx tools/engines/record.ts

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SERVERS } from '../../tables/servers';
import { write } from '../repository';

/** By kind and name, a value, which is empty where only the name counts. */
type Entries = Record<string, Record<string, string>>;

interface Programs {
  readonly server: string;
  readonly cli: string;
  readonly folder: string;
}

interface Command {
  readonly name: string;
  readonly flags: string[];
  readonly categories: string[];
}

/** The parts of an entry in the reply to COMMAND: name, flags, ACL categories and subcommands. */
type CommandReply = { 0: string; 2: string[]; 6: string[]; 9: CommandReply[] };

/** A command and its subcommands. */
function parseCommand(reply: CommandReply): Command[] {
  const command = { name: reply[0].toLowerCase(), flags: reply[2], categories: reply[6] };
  return [command, ...reply[9].flatMap(parseCommand)];
}

/** A hyphenated word between two null bytes, such as `key-load-delay` in a binary. */
const DIRECTIVE_IN_BINARY = /(?<=\0)[a-z]+(-[a-z0-9]+)+(?=\0)/g;

/** The library refuses these families, and which of them exist depends on the build. */
const LEFT_OUT = /^(tls|cluster|rdma)-/;

/** Obsolete directives: CONFIG GET does not list them, but a server may still accept them. */
const OBSOLETE = [
  'dynamic-hz',
  'io-threads-do-reads',
  'list-max-ziplist-entries',
  'list-max-ziplist-value',
  'lua-replicate-commands',
  'sanitize-dump-payload',
];

/**
 * The error with which a server rejects one line of its config file; undefined if it accepts it.
 * Without a port, a server exits after it has loaded the file.
 */
function findConfigError({ server, folder }: Programs, line: string) {
  const input = `port 0\n${line}\n`;
  const run = spawnSync(server, ['-'], { cwd: folder, input, encoding: 'utf8', timeout: 3000 });
  const output = run.stdout + run.stderr;
  return output.includes('not listen anywhere') ? undefined : output;
}

const INT64_MIN = -(2n ** 63n);
const INT64_MAX = 2n ** 63n - 1n;
const UINT64_MAX = 2n ** 64n - 1n;

/** A directive's minimum and maximum, from the error for the first value that is out of range. */
function probeRange(programs: Programs, name: string, values: bigint[]): string {
  for (const value of values) {
    const error = findConfigError(programs, `${name} ${value}`) ?? '';
    const [, minimum, maximum] = /between (-?\d+) and (-?\d+) inclusive/.exec(error) ?? [];
    if (minimum !== undefined) return `${minimum} ${maximum}`;
  }
  return `0 ${INT64_MAX}`;
}

/** The type of a directive, from the errors for invalid values. */
function probeType(programs: Programs, name: string) {
  const error = findConfigError(programs, `${name} ?x`);
  if (error === undefined) return 'string';
  if (error.includes("must be 'yes' or 'no'")) return 'enum yes no';
  const [, values] = /must be one of the following: (.*)/.exec(error) ?? [];
  if (values !== undefined) return `enum ${values.trim().replaceAll(',', '')}`;
  if (error.includes('into an integer'))
    return `integer ${probeRange(programs, name, [INT64_MIN, -1n, INT64_MAX, 0n])}`;
  if (error.includes('memory or percent value')) return 'size-or-percent';
  if (error.includes('a memory value'))
    return `size ${probeRange(programs, name, [UINT64_MAX, 0n])}`;
  if (!error.includes('Invalid event class')) return 'special';
  const letters = [...'$ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'];
  const accepted = letters.filter((letter) => !findConfigError(programs, `${name} ${letter}`));
  return `flags ${accepted.join('')}`;
}

/** What a running server reports about itself. */
async function readInventory({ server, cli, folder }: Programs) {
  const socket = path.join(folder, 'socket');
  const child = spawn(server, ['--port', '0', '--unixsocket', socket], {
    cwd: folder,
    stdio: 'ignore',
  });
  const ask = (...command: string[]) =>
    JSON.parse(execFileSync(cli, ['-s', socket, '-2', '--json', ...command], { encoding: 'utf8' }));
  try {
    for (let tries = 0; !fs.existsSync(socket) && tries < 200; tries += 1) await sleep(50);
    // `*` leaves out hidden directives. They answer to their exact name, which is in the binary.
    const words = fs.readFileSync(server, 'latin1').match(DIRECTIVE_IN_BINARY);
    const settings: string[] = ask('CONFIG', 'GET', '*', ...new Set(words));
    const commands: CommandReply[] = ask('COMMAND');
    const categories: string[] = ask('ACL', 'CAT');
    return {
      names: settings.filter((_, index) => index % 2 === 0),
      commands: commands.flatMap(parseCommand),
      categories,
    };
  } finally {
    child.kill('SIGKILL');
  }
}

async function probe(programs: Programs): Promise<Entries> {
  const { names, commands, categories } = await readInventory(programs);
  const obsolete = OBSOLETE.filter(
    (name) => !names.includes(name) && !findConfigError(programs, `${name} yes`),
  );
  const directives = [...names, ...obsolete].filter(
    (name) => !LEFT_OUT.test(name) && !name.includes('slave'),
  );
  const builtIn = commands.filter(({ flags }) => !flags.includes('module'));
  const ofModules = commands.filter(({ flags }) => flags.includes('module'));
  const dangerous = commands.filter((command) => command.categories.includes('@dangerous'));
  return {
    directives: Object.fromEntries(directives.map((name) => [name, probeType(programs, name)])),
    commands: withoutValues(builtIn.map(({ name }) => name)),
    moduleCommands: withoutValues(ofModules.map(({ name }) => name)),
    categories: withoutValues(categories),
    dangerous: Object.fromEntries(
      dangerous.map((command) => [command.name, command.categories.join(' ')]),
    ),
  };
}

function withoutValues(names: string[]): Record<string, string> {
  return Object.fromEntries(names.map((name) => [name, '']));
}

/** The entries of each line in the committed table. */
function readCommitted(): Map<string, Entries> {
  const lines = new Map<string, Entries>();
  for (const { lines: names, ...kinds } of SERVERS) {
    for (const line of names.split(' ')) {
      const entries = lines.get(line) ?? {};
      for (const [kind, listed] of Object.entries(kinds)) {
        const added = typeof listed === 'string' ? withoutValues(listed.split(' ')) : listed;
        entries[kind] = { ...entries[kind], ...added };
      }
      lines.set(line, entries);
    }
  }
  return lines;
}

/** The lines that have each entry. A key is the entry's kind, name and value, joined by tabs. */
function listLinesByEntry(lines: Map<string, Entries>): Map<string, string[]> {
  const linesByEntry = new Map<string, string[]>();
  const sorted = [...lines.keys()].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  for (const line of sorted)
    for (const [kind, entries] of Object.entries(lines.get(line) ?? {}))
      for (const [name, value] of Object.entries(entries)) {
        const entry = [kind, name, value].join('\t');
        linesByEntry.set(entry, [...(linesByEntry.get(entry) ?? []), line]);
      }
  return linesByEntry;
}

/** Groups the entries by the lines that have them, so that each is written once. */
function groupByLines(lines: Map<string, Entries>) {
  const linesByEntry = listLinesByEntry(lines);
  const groups: Map<string, Record<string, string | object>> = new Map();
  for (const entry of [...linesByEntry.keys()].sort()) {
    const [kind, name, value] = entry.split('\t');
    const key = linesByEntry.get(entry)?.join(' ') ?? '';
    const group = groups.get(key) ?? { lines: key };
    if (value === '') group[kind] = group[kind] ? `${group[kind]} ${name}` : name;
    else group[kind] = { ...(group[kind] as object), [name]: value };
    groups.set(key, group);
  }
  return [...groups.keys()].sort().map((key) => groups.get(key));
}

async function recordServers() {
  const lines = readCommitted();
  for (const entry of (process.env.TEST_ENGINES ?? '').split(',').filter(Boolean)) {
    const [line, from] = entry.split('=').map((part) => part.trim());
    const [family] = line.split('-');
    const server = path.join(from, `${family}-server`);
    const cli = path.join(from, `${family}-cli`);
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'probe-'));
    try {
      lines.set(line, await probe({ server, cli, folder }));
    } finally {
      fs.rmSync(folder, { recursive: true });
    }
    console.log(`probed ${line}`);
  }
  write('tables/generated/servers.json', `${JSON.stringify(groupByLines(lines), undefined, 2)}\n`);
}

void recordServers();
