// `npm run import:servers`: generates data/servers.ts, the directives, commands and ACL
// categories of each engine line, by probing the real servers in TEST_ENGINES.
//
// A line that is in the table but not in TEST_ENGINES keeps its entries, so adding a line takes
// only the binary of that line: TEST_ENGINES=redis-8.8=/folder npm run import:servers

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const file = path.join(path.join(__dirname, '../..'), 'imports', 'servers.ts');

/** @typedef {{ [kind: string]: { [name: string]: string } }} Entries */
/** @typedef {{ server: string, cli: string, folder: string }} Programs */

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
 *
 * @param {Programs} programs @param {string} line
 */
function rejection({ server, folder }, line) {
  const input = `port 0\n${line}\n`;
  const run = spawnSync(server, ['-'], { cwd: folder, input, encoding: 'utf8', timeout: 3000 });
  const output = run.stdout + run.stderr;
  return output.includes('not listen anywhere') ? undefined : output;
}

/**
 * The type of a directive, from the errors for invalid values.
 *
 * @param {Programs} programs
 * @param {string} name
 */
function probeType(programs, name) {
  /** @param {string[]} values */
  const range = (...values) => {
    for (const value of values) {
      const error = rejection(programs, `${name} ${value}`) ?? '';
      const [, minimum, maximum] = /between (-?\d+) and (-?\d+) inclusive/.exec(error) ?? [];
      if (minimum !== undefined) return `${minimum} ${maximum}`;
    }
    return `0 ${2n ** 63n - 1n}`;
  };
  const error = rejection(programs, `${name} ?x`);
  if (error === undefined) return 'string';
  if (error.includes("must be 'yes' or 'no'")) return 'enum yes no';
  const [, values] = /must be one of the following: (.*)/.exec(error) ?? [];
  if (values !== undefined) return `enum ${values.trim().replaceAll(',', '')}`;
  if (error.includes('into an integer'))
    return `integer ${range(`${-(2n ** 63n)}`, '-1', `${2n ** 63n - 1n}`, '0')}`;
  if (error.includes('memory or percent value')) return 'size-or-percent';
  if (error.includes('a memory value')) return `size ${range(`${2n ** 64n - 1n}`, '0')}`;
  if (!error.includes('Invalid event class')) return 'special';
  const letters = [...'$ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'];
  return `flags ${letters.filter((each) => !rejection(programs, `${name} ${each}`)).join('')}`;
}

/** What a running server reports about itself. @param {Programs} programs */
async function inventory({ server, cli, folder }) {
  const socket = path.join(folder, 'socket');
  const child = spawn(server, ['--port', '0', '--unixsocket', socket], {
    cwd: folder,
    stdio: 'ignore',
  });
  /** @param {string[]} command */
  const ask = (...command) =>
    JSON.parse(execFileSync(cli, ['-s', socket, '-2', '--json', ...command], { encoding: 'utf8' }));
  try {
    for (let tries = 0; !fs.existsSync(socket) && tries < 200; tries += 1) await sleep(50);
    // `*` leaves out hidden directives. They answer to their exact name, which is in the binary.
    const words = fs.readFileSync(server, 'latin1').match(/(?<=\0)[a-z]+(-[a-z0-9]+)+(?=\0)/g);
    /** @type {string[]} */
    const settings = ask('CONFIG', 'GET', '*', ...new Set(words));
    return {
      names: settings.filter((_, index) => index % 2 === 0),
      /** @type {any[][]} */
      commands: ask('COMMAND').flatMap((/** @type {any[]} */ each) => [each, ...each[9]]),
      /** @type {string[]} */
      categories: ask('ACL', 'CAT'),
    };
  } finally {
    child.kill('SIGKILL');
  }
}

/** @param {Programs} programs @returns {Promise<Entries>} */
async function probe(programs) {
  const { names, commands, categories } = await inventory(programs);
  const obsolete = OBSOLETE.filter(
    (name) => !names.includes(name) && !rejection(programs, `${name} yes`),
  );
  const directives = [...names, ...obsolete].filter(
    (name) => !LEFT_OUT.test(name) && !name.includes('slave'),
  );
  /** @param {(command: any[]) => boolean} test @param {(command: any[]) => string} value */
  const table = (test, value = () => '') =>
    Object.fromEntries(commands.filter(test).map((each) => [each[0].toLowerCase(), value(each)]));
  return {
    directives: Object.fromEntries(directives.map((name) => [name, probeType(programs, name)])),
    commands: table(([, , flags]) => !flags.includes('module')),
    moduleCommands: table(([, , flags]) => flags.includes('module')),
    categories: Object.fromEntries(categories.map((name) => [name, ''])),
    dangerous: table(
      (each) => each[6].includes('@dangerous'),
      (each) => each[6].join(' '),
    ),
  };
}

/** The entries of each line in the committed table. @returns {Map<string, Entries>} */
function committed() {
  const lines = new Map();
  const text = fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '= [];';
  for (const { lines: names, ...kinds } of JSON.parse(
    text.slice(text.indexOf('= [') + 2, text.lastIndexOf(';')),
  )) {
    for (const line of names.split(' ')) {
      const entries = lines.get(line) ?? {};
      for (const [kind, listed] of Object.entries(kinds)) {
        const added =
          typeof listed === 'string'
            ? Object.fromEntries(listed.split(' ').map((name) => [name, '']))
            : listed;
        entries[kind] = { ...entries[kind], ...added };
      }
      lines.set(line, entries);
    }
  }
  return lines;
}

/**
 * Groups the entries by the lines that have them, so that each is written once.
 *
 * @param {Map<string, Entries>} lines
 */
function grouped(lines) {
  /** @type {Map<string, string[]>} */
  const owners = new Map();
  for (const line of [...lines.keys()].sort((a, b) => a.localeCompare(b, 'en', { numeric: true })))
    for (const [kind, entries] of Object.entries(lines.get(line) ?? {}))
      for (const [name, value] of Object.entries(entries)) {
        const entry = [kind, name, value].join('\t');
        owners.set(entry, [...(owners.get(entry) ?? []), line]);
      }
  /** @type {Map<string, any>} */
  const groups = new Map();
  for (const entry of [...owners.keys()].sort()) {
    const [kind, name, value] = entry.split('\t');
    const key = owners.get(entry)?.join(' ') ?? '';
    const group = groups.get(key) ?? { lines: key };
    if (value === '') group[kind] = group[kind] ? `${group[kind]} ${name}` : name;
    else group[kind] = { ...group[kind], [name]: value };
    groups.set(key, group);
  }
  return [...groups.keys()].sort().map((key) => groups.get(key));
}

const HEAD = `// What the real servers accept: generated by tools/import/servers.ts. Do not edit.

/** What some engine lines have in common. Lists are separated by spaces. */
export interface ServerCapabilities {
  readonly lines: string;
  /** The type of each directive, followed by its range or its values. */
  readonly directives?: { readonly [name: string]: string };
  readonly commands?: string;
  /** The commands of built-in modules, which do not exist yet while the config file is read. */
  readonly moduleCommands?: string;
  readonly categories?: string;
  /** The ACL categories of each command in \`@dangerous\`. */
  readonly dangerous?: { readonly [command: string]: string };
}
`;

async function main() {
  const lines = committed();
  for (const entry of (process.env.TEST_ENGINES ?? '').split(',').filter(Boolean)) {
    const [line, from] = entry.split('=').map((part) => part.trim());
    const [family] = line.split('-');
    const [server, cli] = ['server', 'cli'].map((each) => path.join(from, `${family}-${each}`));
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'probe-'));
    try {
      lines.set(line, await probe({ server, cli, folder }));
    } finally {
      fs.rmSync(folder, { recursive: true });
    }
    console.log(`probed ${line}`);
  }
  const table = JSON.stringify(grouped(lines), undefined, 2);
  fs.writeFileSync(
    file,
    `${HEAD}\nexport const SERVERS: readonly ServerCapabilities[] = ${table};\n`,
  );
}

main();
