import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Client from 'ioredis';
import { AclAccess, type AclUserProps, Auth, MaxmemoryPolicy } from '../../../lib';
import { findRefusal } from '../../../lib/core/refusal';
import { parseSentinelConfig, RESERVED_IN_REDIS } from '../../../lib/sentinel/configuration';
import {
  parseDirective,
  resolveMaxmemoryPolicy,
  validateDirective,
} from '../../../lib/server/configuration';
import { OPTIONAL_COMMANDS } from '../../../lib/server/configuration/disabled-commands';
import { parseRedisConfig } from '../../../lib/server/configuration/redis-config';
import { closestLines } from '../../../lib/server/engine';
import { render } from '../../support';
import { type InstalledEngine, installedEngine } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import { PASSWORD } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

// The verdict of synth on directives and ACL rules, held against that of the real servers.

const ENGINES = ['redis-7.0', 'redis-8.0', 'redis-8.2', 'redis-8.6', 'valkey-8.1', 'valkey-9.1'];

const VALUES = [
  ...[
    'yes',
    'NO',
    'true',
    'maybe',
    '""',
    '"yes"',
    'yes no',
    'always',
    'nothing',
    'local',
    'logfmt',
  ],
  ...['0', '1', '-1', '-2', '01', '+1', '1.5', '100', '101', '512', '65536', '5m', '10s', '1e3'],
  ...['2147483647', '2147483648', '9223372036854775807', '1mb', '1GB', '1Mi', '10%', '101%'],
  ...['Ex', 'KEA', 'Kn', 'Ko', '900 1', '"900 1"', '900 1 300', '0 1', '0 200 800', '50 99.9'],
  ...['pubsub 1mb 1k 60', 'master 0 0 0', 'normal 1x 0 0', '"{title} {port}"', '{role}', 'C'],
];

/** The servers take these, and read something else than what was meant: `5m` as 5, `10s` as 10. */
const LENIENT = /^(latency-tracking-info-percentiles|proc-title-template "")/;

/** Whether a value works depends on the build or the machine, and not on the version. */
const OF_THE_BUILD = /^(activedefrag|mptcp|repl-mptcp)$/;

/** An entry in the reply to COMMAND. */
type CommandInfo = { 0: string; 1: number; 2: string[]; 8: unknown[]; 9: CommandInfo[] };

const folder = mkdtempSync(join(tmpdir(), 'configuration-'));

function isAccepted(check: () => unknown): boolean {
  try {
    check();
    return true;
  } catch (error) {
    if (findRefusal(error) === undefined) throw error;
    return false;
  }
}

/** The first of these lines that the server rejects in its config file, with the reason. */
function firstRejected({ programs, engine }: InstalledEngine, lines: string[]): string | undefined {
  // The last line is always wrong, so that the server reads the file and never starts.
  const input = [...lines, 'timeout end-of-file', ''].join('\n');
  const { stderr } = spawnSync(join(programs, engine.server), ['-'], { input, cwd: folder });
  return stderr.includes('end-of-file') ? undefined : String(stderr);
}

describe.each(ENGINES)('%s', (name) => {
  const installed = installedEngine(name) as InstalledEngine;
  const server = { engine: installed.engine, modules: [] };
  const parse = (directives: Record<string, string>) =>
    parseRedisConfig(directives, server, RESERVED_IN_REDIS).directives;
  const socket = join(folder, name);
  let end: () => void;
  let redis: Client;

  beforeAll(async () => {
    const options = ['--port', '0', '--unixsocket', socket, '--save', ''];
    const child = spawn(join(installed.programs, installed.engine.server), options, {
      cwd: folder,
      stdio: 'ignore',
    });
    end = () => child.kill('SIGKILL');
    await until('the server listens', 60, async () => existsSync(socket));
    redis = new Client(socket);
  });

  afterAll(() => {
    redis?.disconnect();
    end();
  });

  test('accepts the values that synth accepts, and rejects the others', async () => {
    const settings = (await redis.call('CONFIG', 'GET', '*')) as string[];
    const isReserved = (directive: string) => {
      try {
        parse({ [directive]: '1' });
      } catch (error) {
        return findRefusal(error)?.reserved === true;
      }
      return false;
    };
    const cases = settings.flatMap((directive, index) =>
      index % 2 === 1 || isReserved(directive) || OF_THE_BUILD.test(directive)
        ? []
        : VALUES.map((value) => {
            const parsed = parseDirective('prop', directive, value);
            const { args } = parsed;
            const check = () => validateDirective(server, parsed);
            return { directive, args, line: `${directive} ${value}`, accepted: isAccepted(check) };
          }),
    );
    const accepted = cases.filter((each) => each.accepted).map(({ line }) => line);
    expect(accepted.length).toBeGreaterThan(500);
    expect(firstRejected(installed, accepted)).toBeUndefined();

    // CONFIG SET takes one argument, so a text with spaces is one value there and two in a file.
    const refused = cases.filter(
      ({ accepted, args, line }) => !accepted && args.length === 1 && !LENIENT.test(line),
    );
    const pipeline = redis.pipeline();
    for (const { directive, args } of refused) pipeline.call('CONFIG', 'SET', directive, args[0]);
    const answers = (await pipeline.exec()) ?? [];
    const wronglyRefused = refused.filter(({ args: [value] }, index) => {
      // The servers read an empty text as a size of 0, and wrap a negative number around.
      return answers[index][0] === null && !/^(|-\d+)$/.test(value);
    });
    expect(wronglyRefused.map(({ line }) => line)).toEqual([]);
  });

  test('starts as a Sentinel with all that synth accepts in sentinelConfig', async () => {
    const [{ directives }] = closestLines(server.engine).lines;
    const ofMaster = ['parallel-syncs', 'master-reboot-down-after-period', 'can-failover'];
    const keys = [...directives.keys(), ...ofMaster.map((each) => `sentinel ${each}`)];
    const lines = keys
      .filter((key) => !OF_THE_BUILD.test(key) && !key.includes('cpulist'))
      .flatMap((key) =>
        ['-1', '1mb', 'yes', '0', '1', '100'].flatMap((value) => {
          const parsed = () => parseSentinelConfig({ [key]: value }, server, 'redis').directives;
          return isAccepted(parsed) ? parsed().map(({ name, text }) => `${name} ${text}`) : [];
        }),
      );
    expect(lines).toContain('sentinel parallel-syncs redis 1');
    const file = join(folder, `${name}.conf`);
    // Without a port, it exits where it would begin to listen.
    writeFileSync(
      file,
      [
        'port 0',
        'sentinel monitor redis 127.0.0.1 1 1',
        ...lines,
        'loglevel notice',
        'io-threads 1',
        '',
      ].join('\n'),
    );
    const program = join(installed.programs, server.engine.server);
    const { stdout, stderr } = spawnSync(program, [file, '--sentinel'], {
      cwd: folder,
      timeout: 20_000,
    });
    expect(`${stdout}${stderr}`).toContain('not listen anywhere');
  });

  test('confines a user with a key prefix to its keys', async () => {
    const auth = Auth.acl({ users: [{ name: 'shop', keys: ['shop:*'] }] });
    const { files } = render({ auth, engine: server.engine });
    const rules = /^redis +shop (.*)$/m.exec(files['users.acl'])?.[1].split(' ') ?? [];
    await redis.call('ACL', 'SETUSER', 'shop', 'on', '>p', ...rules);

    // A new command that writes without keys, or whose keys the server must search for, needs a
    // review: see BYPASSING_COMMANDS and MISPARSED.
    const suspects: string[] = [];
    const all = (await redis.call('COMMAND')) as CommandInfo[];
    for (const info of all.flatMap((each) => [each, ...each[9]])) {
      const { 0: command, 1: arity, 2: flags, 8: keySpecs } = info;
      const isSearched = /keyword|unknown/.test(String(keySpecs));
      if (!(keySpecs.length === 0 ? flags.includes('write') : isSearched)) continue;
      const words = command.split('|');
      const args = Array(Math.abs(arity) - words.length).fill('shop:1');
      const reply = await redis.call('ACL', 'DRYRUN', 'shop', ...words, ...args);
      if (!/to run the/.test(String(reply))) suspects.push(command);
    }
    expect(suspects.sort()).toEqual(['sort', 'sort_ro', 'xread', 'xreadgroup']);

    await redis.set('other', 'kept');
    const shop = new Client(socket, { username: 'shop', password: 'p' });
    for (const attack of [
      'GEORADIUS shop:1 0 0 1 km STORE shop:2 STORE other',
      'SORT shop:1 STORE shop:2 STORE other',
      'SORT shop:1 STORE by STORE other',
    ]) {
      const [command, ...args] = attack.split(' ');
      await shop.call(command, ...args).catch(() => undefined);
    }
    shop.disconnect();
    expect(await redis.get('other')).toBe('kept');
  });

  test('has the eviction policies that synth accepts', async () => {
    for (const policy of Object.values(MaxmemoryPolicy)) {
      const known = await redis
        .config('SET', 'maxmemory-policy', policy)
        .then(Boolean, () => false);
      const accepted = isAccepted(() => resolveMaxmemoryPolicy(server.engine, policy));
      expect({ policy, accepted }).toEqual({ policy, accepted: known });
    }
  });

  test('has the commands of the table', async () => {
    const [{ commands, moduleCommands, categories }] = closestLines(server.engine).lines;
    const listed = (await redis.call('COMMAND', 'LIST')) as string[];
    expect(new Set([...commands, ...moduleCommands])).toEqual(
      new Set(listed.map((command) => command.toLowerCase())),
    );
    expect(categories).toEqual(new Set((await redis.call('ACL', 'CAT')) as string[]));
  });
});

test.each(['redis-7.0', 'redis-8.2', 'valkey-9.1'])(
  'on %s, users have the rights that their props say and no others',
  async (name) => {
    const users: AclUserProps[] = [
      { name: 'all', keys: ['a:*', '*', 'b:*'], channels: ['*', 'a'] },
      {
        name: 'odd',
        keys: ['App\\\\notes:*', '$(id)`id`;#', '(a', 'b)', '@SELF@', '/*', '\\*'],
        readableKeys: ['c:*'],
      },
      {
        name: 'one-db',
        keys: ['*'],
        access: AclAccess.commands(['+@all', '-@dangerous', '-select']),
      },
    ].map((user) => ({ ...user, passwordKey: user.name }));
    const passwords = Object.fromEntries(users.map((user) => [user.name, PASSWORD]));
    const props = {
      redis: {
        members: 1,
        auth: Auth.acl({ users }),
        // The rules of the users name this command.
        redisConfig: { 'rename-command FLUSHDB': '' },
      },
      secrets: {
        redis: {
          'internal-password': 'own',
          'exporter-password': 'e',
          'proxy-password': 'p',
          ...passwords,
        },
      },
      client: { username: 'default', password: 'own' },
    };
    await withRelease(name, props, async (release) => {
      const may = (username: string, command: string, ...args: string[]) =>
        release
          .ask(0, (redis) => redis.call(command, ...args), { username, password: PASSWORD })
          .then(
            () => true,
            (error) => (error.message.startsWith('NOPERM') ? false : error.message),
          );
      const names = await release.ask(0, (redis) => redis.call('ACL', 'USERS'));
      expect(names).toEqual(['all', 'default', 'exporter', 'odd', 'one-db', 'proxy']);
      expect(await may('all', 'SET', 'c:1', '1')).toBe(true);
      expect(await may('all', 'PUBLISH', '__keyspace@0__:a', 'set')).toBe(true);
      expect(await may('all', 'PUBLISH', '__sentinel__:hello', 'x')).toBe(false);
      const consume = (...keys: string[]) =>
        may('odd', 'XREADGROUP', 'GROUP', 'g', 'me', 'STREAMS', ...keys, ...keys.map(() => '>'));
      expect(await consume('App\\notes:s')).toMatch(/^NOGROUP/);
      expect(await consume('c:s')).toBe(false);
      expect(await consume('/s', 'c:s')).toBe(false);
      expect(await may('odd', 'XREAD', 'STREAMS', 'c:s', '0')).toBe(true);
      expect(await release.ask(0, (redis) => redis.call('CONFIG', 'REWRITE'))).toBe('OK');
      expect(await may('all', 'FLUSHDB')).toMatch(/unknown command/);
      for (const key of ['App\\notes:1', '$(id)`id`;#', '(a', 'b)', '@SELF@', '/any', '*'])
        expect({ key, allowed: await may('odd', 'SET', key, '1') }).toEqual({ key, allowed: true });
      expect(await may('odd', 'SET', 'other', '1')).toBe(false);
      expect(await may('odd', 'PUBLISH', 'news', 'x')).toBe(false);
      expect(await may('one-db', 'SELECT', '1')).toBe(false);
      for (const user of ['all', 'one-db'])
        expect(await may(user, 'SCRIPT', 'DEBUG', 'SYNC')).toBe(false);
    });
  },
);

// The files contain our default first and the user's value last.
test.each(enginesForTier('redis-7.0', 'redis-8.6', 'valkey-9.1'))(
  'on %s, appended directives override the defaults, and the optional commands are not missed',
  async (name) => {
    const overrides = {
      appendfsync: 'no',
      appendonly: 'no',
      'proto-max-bulk-len': '2097152',
      'repl-backlog-size': '4194304',
      'repl-ping-slave-period': '3',
      save: '900 1 300 10',
      'slave-lazy-flush': 'no',
    };
    const redis = {
      members: 5,
      redisConfig: {
        ...overrides,
        ...Object.fromEntries(OPTIONAL_COMMANDS.map((each) => [`rename-command ${each}`, ''])),
        'client-output-buffer-limit normal': '9000000 0 0',
        'client-output-buffer-limit slave': '8000000 7000000 6',
      },
      sentinelConfig: { 'sentinel parallel-syncs': 2 },
    };
    await withRelease(name, { redis }, async (release) => {
      const get = async (directive: string) =>
        ((await release.ask(1, (client) => client.config('GET', directive))) as string[])[1];
      for (const [directive, value] of Object.entries(overrides))
        expect({ directive, value: await get(directive) }).toEqual({ directive, value });
      expect(await get('client-output-buffer-limit')).toBe(
        'normal 9000000 0 0 slave 8000000 7000000 6 pubsub 33554432 8388608 60',
      );
      expect(String(await release.askSentinel(1, 'MASTER', 'redis'))).toContain('parallel-syncs,2');

      const first = await release.settled();
      await release.ask(first, (client) => client.set('key', 'value'));
      await release.restart(first);
      const second = await release.settled();
      expect(second).not.toBe(first);
      expect(await release.ask(second, (client) => client.get('key'))).toBe('value');
    });
  },
);
