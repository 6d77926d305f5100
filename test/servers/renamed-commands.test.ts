import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Client from 'ioredis';
import { findRefusal } from '../../lib/core/refusal';
import { checkRename } from '../../lib/server/configuration/renamed-commands';
import { closestLines } from '../../lib/server/engine';
import type { Json } from '../support';
import { type InstalledEngine, installedEngine } from './engines';
import { until } from './poll';

// Renames every command that synth allows, and then sends every data command with every option.
// The calls are generated from COMMAND DOCS, so they cover the commands of a new version too.

const ENGINES = ['redis-7.0', 'redis-8.0', 'redis-8.2', 'redis-8.6', 'valkey-8.1', 'valkey-9.1'];

/** For each group of commands, the contents of the key `k`. Every name and value is `1`. */
const CONTENTS: { readonly [group: string]: string[] } = {
  string: ['set k 1 ex 600'],
  bitmap: ['set k 1'],
  list: ['rpush k 1 1 1'],
  generic: ['rpush k 1', 'expire k 600'],
  set: ['sadd k 1 2'],
  'sorted-set': ['zadd k 1 1 2 2'],
  geo: ['geoadd k 1 1 1'],
  hash: ['hset k 1 1 2 2'],
  hyperloglog: ['pfadd k 1'],
  stream: [
    'xadd k 1-1 1 1',
    'xadd k 1-2 1 1',
    'xgroup create k 1 0',
    'xreadgroup group 1 1 count 1 streams k >',
  ],
};

/** The commands for which no generated call is valid. */
const UNREACHED = /^(eval|fcall|restore|cluster)|lex|^(bitop|pfdebug|trimslots|xidmprecord)$/;

/** Flat pairs of a RESP2 reply, as an object. */
const mapOf = (pairs: Json[]): Json =>
  Object.fromEntries(pairs.flatMap((key, at) => (at % 2 ? [] : [[key, pairs[at + 1]]])));

/** The ways to write a list of arguments: the required ones, and then one variation at a time. */
function spellingsOf(list: Json[] = []): string[][] {
  const choices = list.map(mapOf).map(({ name, type, token, flags, arguments: parts }) => {
    const values: { [type: string]: () => string[][] } = {
      'pure-token': () => [[]],
      key: () => [['k'], ['other']],
      block: () => spellingsOf(parts),
      oneof: () => parts.flatMap((part: Json) => spellingsOf([part])),
      'unix-time': () => [['4102444800000'], ['1']],
      integer: () => [['1'], ['0']],
      double: () => [[name === 'timeout' ? '0.001' : '1']],
      string: () => (/^(last-)?id$/i.test(name) ? [['1-1'], ['9-9'], ['>']] : [['1']]),
    };
    const written = (values[type] ?? values.string)()
      // A timeout of 0 would block forever.
      .filter(([value]) => token !== 'BLOCK' || value !== '0')
      .map((words) => (token ? [token, ...words] : words));
    return flags?.includes('optional') ? [[], ...written] : written;
  });
  const varied = (at: number, words: string[]) =>
    choices.flatMap(([first], index) => (index === at ? words : first));
  const others = choices.flatMap((each, at) => each.slice(1).map((words) => varied(at, words)));
  return [varied(-1, []), ...others];
}

/** Calls of all commands that write or take keys, each with the contents that it needs. */
async function callsOf(redis: Client) {
  const infos = ((await redis.call('COMMAND')) as Json[]).flatMap((each) => [each, ...each[9]]);
  const commands = infos
    .filter(({ 2: flags, 8: keys }) => keys.length > 0 || flags.includes('write'))
    .filter(({ 2: flags }) => !flags.includes('module') && !flags.includes('pubsub'))
    .map(([name]) => name)
    .filter((name) => name !== 'migrate')
    .sort();
  const docs = mapOf((await redis.call('COMMAND', 'DOCS', ...commands)) as Json[]);
  return commands.flatMap((command) => {
    const { group, arguments: list } = mapOf(docs[command]);
    const contents = ['flushall', ...(CONTENTS[group] ?? [])].map((line) => line.split(' '));
    return spellingsOf(list).map((args) => ({ contents, call: [...command.split('|'), ...args] }));
  });
}

function mayRename({ engine }: InstalledEngine, command: string, target: string): boolean {
  try {
    const senders = { exporter: false, copy: false, standby: false };
    checkRename({ release: 'redis', engine, modules: [] }, senders, 'prop', [command, target], []);
    return true;
  } catch (error) {
    if (findRefusal(error) === undefined) throw error;
    return false;
  }
}

/** Runs a server with these new command names, and gives a client and its folder to `use`. */
async function withServer<T>(
  { programs, engine }: InstalledEngine,
  names: ReadonlyMap<string, string>,
  use: (redis: Client, folder: string) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'renamed-'));
  const socket = join(folder, 'socket');
  const server = spawn(join(programs, engine.server), ['-'], {
    cwd: folder,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  const renames = [...names].map((pair) => `rename-command ${pair.join(' ')}`);
  const settings = ['port 0', `unixsocket ${socket}`, 'save ""', 'appendonly yes', 'hz 500'];
  server.stdin.end([...settings, 'appendfsync no', ...renames, ''].join('\n'));
  const redis = new Client(socket, { lazyConnect: true });
  try {
    await until('the server listens', 30, async () => existsSync(socket));
    return await use(redis, folder);
  } finally {
    redis.disconnect();
    server.kill('SIGKILL');
    rmSync(folder, { recursive: true });
  }
}

/** The commands in the append-only file. Replicas receive the same commands. */
function propagatedIn(folder: string): string[] {
  const files = join(folder, 'appendonlydir');
  const text = readdirSync(files).map((file) => readFileSync(join(files, file), 'latin1'));
  const commands = [...text.join('').matchAll(/^\*\d+\r\n\$\d+\r\n(.+)\r\n/gm)];
  return [...new Set(commands.map(([, name]) => name.toLowerCase()))];
}

test.each(ENGINES)(
  'on %s, renamed commands work as before, and their writes can be replayed',
  async (name) => {
    const installed = installedEngine(name) as InstalledEngine;
    const calls = await withServer(installed, new Map(), callsOf);
    const play = (names: ReadonlyMap<string, string>) =>
      withServer(installed, names, async (redis, folder) => {
        const send = ([command, ...args]: string[]) =>
          redis.call(names.get(command) ?? command, ...args).then(
            () => true,
            () => false,
          );
        const results = await Promise.all(
          calls.map(async ({ contents, call }) =>
            (await Promise.all([...contents, call].map(send))).pop(),
          ),
        );
        return { results, propagated: propagatedIn(folder) };
      });
    const plain = await play(new Map());
    const commandsOf = (list: typeof calls) => [...new Set(list.map(({ call }) => call[0]))];
    const working = commandsOf(calls.filter((_, at) => plain.results[at]));
    expect(
      commandsOf(calls).filter((each) => !working.includes(each) && !UNREACHED.test(each)),
    ).toEqual([]);

    // Some commands share an implementation, which may tell them apart by the length of the name.
    for (const length of [10, 40]) {
      const names = new Map(
        [...closestLines(installed.engine).lines[0].commands]
          .map((command, at) => [command, `r${at}`.padEnd(length, 'x')] as const)
          .filter(([command, target]) => mayRename(installed, command, target)),
      );
      expect(names.has('flushall')).toBe(true);
      const { results, propagated } = await play(names);
      expect({
        broken: commandsOf(calls.filter((_, at) => results[at] !== plain.results[at])),
        unknown: propagated.filter((command) => names.has(command)),
      }).toEqual({ broken: [], unknown: [] });
    }
  },
  60_000,
);
