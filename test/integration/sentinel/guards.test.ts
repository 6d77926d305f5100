import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AclAccess, Auth, BackupStore } from '../../../lib';
import { textFile } from '../../../lib/core';
import { SCRIPTS } from '../../../tables/cli-scripts';
import { requireEngine } from '../../support/servers/engines';
import { runJob } from '../../support/servers/job';
import { writeFiles } from '../../support/servers/kubelet';
import { until } from '../../support/servers/poll';
import { LocalRelease } from '../../support/servers/release';
import { disableShortcut } from '../../support/servers/shortcut';
import { SENTINEL_COMMANDS } from '../../support/stage/commands';
import * as staged from '../../support/stage/info';

// Guards whose effect only a real server shows. The tests share one release.

jest.setTimeout(240_000);

const PATIENCE = { connectTimeout: 60_000, commandTimeout: 60_000, disconnectTimeout: 0 };

let release: LocalRelease;
let programs: string;

beforeAll(() => {
  programs = mkdtempSync(join(tmpdir(), 'programs-'));
  // No server hangs here, so a slow reply must not count as none.
  writeFiles(programs, { timeout: '#!/bin/sh\nshift; exec /usr/bin/timeout 30 "$@"' }, 0o755);
  const users = [
    { name: 'app', keys: ['*'], channels: ['*'] },
    { name: 'reader', keys: ['*'], access: AclAccess.readOnly() },
    { name: 'finder', access: AclAccess.discoveryOnly() },
  ];
  const names = ['internal', 'exporter', 'proxy', ...users.map(({ name }) => name)];
  release = new LocalRelease({
    engine: requireEngine('redis-8.2'),
    redis: {
      auth: Auth.acl({ users }),
      passwordlessDiscovery: true,
      proxy: {},
      backup: { schedule: '@daily', to: BackupStore.volume('backups') },
    },
    secrets: { redis: Object.fromEntries(names.map((name) => [`${name}-password`, name])) },
    client: { username: 'members', password: 'internal' },
    programs,
  });
  release.start();
});

let master: number;
beforeEach(async () => {
  master = await release.settled(120);
});

afterAll(async () => {
  await release.close();
  rmSync(programs, { recursive: true });
});

function call(ordinal: number, line: string, port = 6379): Promise<string> {
  const [command, ...words] = line.split(' ');
  return release
    .askAt(
      release.network.address(ordinal),
      port,
      (redis) => redis.call(command, ...words),
      PATIENCE,
    )
    .then(String);
}

async function allowed(user: string, commands: string[], port?: number): Promise<string[]> {
  const replies = await Promise.all(
    commands.map((each) => call(0, `ACL DRYRUN ${user} ${each}`, port)),
  );
  return commands.filter((_, index) => replies[index] === 'OK');
}

const TAKE_CONTROL = [
  'ACL SETUSER evil',
  'ACL LIST',
  'SHUTDOWN',
  'CLIENT KILL ID 1',
  'CLIENT PAUSE 1',
  'PUBLISH __sentinel__:hello x',
];

test.each(['app', 'exporter', 'default'])('%s cannot control Sentinel', async (user) => {
  const orders = [
    ...['REMOVE redis', 'SET redis quorum 1', 'FAILOVER redis', 'MONITOR evil 10.0.0.1 1 1'],
    ...['RESET redis', 'CONFIG GET *', 'DEBUG', 'FLUSHCONFIG', 'IS-MASTER-DOWN-BY-ADDR a 1 1 a'],
    'SIMULATE-FAILURE crash-after-election',
  ];
  const commands = [...['MASTERS', ...orders].map((each) => `SENTINEL ${each}`), ...TAKE_CONTROL];
  expect(await allowed(user, commands, 26379)).toEqual(['SENTINEL MASTERS']);
});

test.each([
  ['app', ['GET a', 'SET a 1']],
  ['reader', ['GET a']],
  ['exporter', []],
  ['proxy', []],
])('%s cannot control Redis, and may use keys as in %j', async (user, expected) => {
  const commands = [
    ...['GET a', 'SET a 1', 'KEYS *', 'FLUSHALL', 'CONFIG GET masterauth', 'CONFIG SET dir /'],
    ...['REPLICAOF NO ONE', 'FAILOVER', 'PSYNC ? -1', 'MONITOR', 'SCRIPT DEBUG SYNC'],
    ...TAKE_CONTROL,
  ];
  expect(await allowed(user, commands)).toEqual(expected);
});

test('a read-only user may use client-side caching on Redis, and no user on Sentinel', async () => {
  const commands = ['CLIENT TRACKING ON OPTIN', 'CLIENT CACHING YES'];
  expect(await allowed('reader', commands)).toEqual(commands);
  for (const user of ['reader', 'app', 'finder', 'default'])
    expect(await allowed(user, commands, 26379)).toEqual([]);
});

test('a user who may only find the master cannot log in to Redis', () =>
  expect(call(0, 'AUTH finder finder')).rejects.toThrow('WRONGPASS'));

test('a backup fails if its file does not load', async () => {
  // Only the second server of the Job finds a file.
  const wrapper = `#!/bin/sh
    [ ! -e /backup/dump.rdb ] || truncate -s 20 /backup/dump.rdb
    exec ${requireEngine('redis-8.2').programs}/redis-server "$@"`;
  writeFiles(programs, { 'redis-server': wrapper }, 0o755);
  const job = await runJob(release, 'backup', { only: ['backup'] });
  rmSync(join(programs, 'redis-server'));
  expect(job).toMatchObject({ code: 1, log: expect.stringContaining('fails to load') });
});

const evaluate = (script: string, ...args: string[]) =>
  release.ask(master, (redis) => redis.eval(script, 0, ...args), PATIENCE);

test("copy.lua does not continue from another server's cursor", () =>
  expect(
    evaluate(
      SCRIPTS['pieces.lua'] + textFile('sentinel/jobs', 'copy.lua'),
      'sha',
      'copy abc 0 0 0',
    ),
  ).rejects.toThrow('restarted'));

test("distribute.lua leaves out keys beyond a file's slots", async () => {
  await call(master, 'SET a 1'); // in slot 15495
  async function count(slots: string): Promise<string> {
    const script = SCRIPTS['pieces.lua'] + SCRIPTS['distribute.lua'];
    const reply = await evaluate(script, '0', slots, 'target/0-16383', '1000', '');
    const [, , keys] = String(reply).split(' ');
    return keys;
  }
  expect(await count('15495')).toBe('1');
  expect(await count('0-99')).toBe('0');
});

/** Runs the body while no replica can connect to the master. */
async function withoutSyncs(body: () => Promise<void>): Promise<void> {
  await call(master, 'ACL SETUSER default -psync -sync');
  // SYNC stays denied. A replica falls back to it after a denied PSYNC, and would then stay
  // connected without ever acknowledging a write.
  await body().finally(() => call(master, 'ACL SETUSER default +psync'));
}

test('the staged replies have only fields that real ones have', async () => {
  /** `role:master` becomes `role`. A heading such as `# Memory` stays as it is. */
  const names = (lines: string[]) => lines.map((line) => line.split(':')[0]);
  async function compare(ordinal: number, { sections }: staged.Info): Promise<void> {
    const everything = (await call(ordinal, 'INFO')).split('\r\n');
    for (const [section, lines] of Object.entries(sections)) {
      const real = (await call(ordinal, `INFO ${section}`)).split('\r\n');
      expect(names(real)).toEqual(expect.arrayContaining(names(lines)));
      expect(names(everything)).toEqual(expect.arrayContaining(names(lines)));
    }
  }
  const replica = (master + 1) % 3;
  await call(master, 'SET a 1');
  await until('the key', 60, async () => (await call(replica, 'GET a')) === '1');
  await compare(master, staged.master());
  await compare(replica, staged.replica());
  await withoutSyncs(async () => {
    await call(replica, 'CLIENT KILL TYPE master');
    await compare(replica, staged.unlinked());
  });
});

test('a real Sentinel has the commands that staged ones accept', async () => {
  const real = (await call(0, 'COMMAND LIST', 26379)).split(',');
  expect(real).toEqual(expect.arrayContaining(SENTINEL_COMMANDS));
});

test('a master without replicas takes no writes', () =>
  withoutSyncs(async () => {
    await call(master, 'CLIENT KILL TYPE replica');
    await expect(call(master, 'SET a 1')).rejects.toThrow('NOREPLICAS');
  }));

test('a replica that crashed cannot be promoted until it has synced', () =>
  withoutSyncs(async () => {
    const replica = (master + 1) % 3;
    const container = release.pod(replica).container('redis');
    const [run] = /run_id:\w+/.exec(await call(replica, 'INFO')) ?? [''];
    container.signal('KILL');
    const info = await until('its next process', 120, async () => {
      const reply = await release.ask(replica, (redis) => redis.info());
      return !reply.includes(run) && reply;
    });
    expect(info.split('\r\n')).toEqual(
      expect.arrayContaining([
        'master_link_status:down',
        'slave_priority:0',
        'replica_announced:0',
      ]),
    );
  }));

// This one is last, because the master does not recover from it.
test('a master acknowledges no write after its preStop hook', async () => {
  disableShortcut(release); // after which it would not even accept a connection
  const container = release.pod(master).container('redis');
  const hook = container.manifest.lifecycle?.preStop.exec.command ?? [];
  expect(await container.exec(hook)).toMatchObject({ code: 0 });
  let reply: string | undefined;
  const write = call(master, 'SET late 1')
    .catch(String)
    .then((text) => {
      reply = text;
    });
  const isBlocked = async () => /flags=b .* cmd=set /.test(await call(master, 'CLIENT LIST'));
  const outcome = await until(
    'the write',
    60,
    async () => reply ?? ((await isBlocked()) && 'blocked'),
  );
  await release.crash(master);
  await write;
  // On a slow machine, the hook rejects writes instead, or Sentinel has replaced the paused master.
  expect(outcome).toMatch(/blocked|NOREPLICAS|READONLY|Connection is closed/);
});
