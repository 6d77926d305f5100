import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../../../tools/repository';
import { notRun } from '../../support/not-run';
import { POD_FILES } from '../../support/scripts';
import { programFolder } from '../../support/servers/engines';

const FAILS = Symbol('exit code 1');

interface Table {
  readonly variables?: Record<string, string | number>;
  /** Appended to the program. */
  readonly query?: string;
  /** Read after the input. */
  readonly nodesConf?: string[];
  readonly rows: Record<string, [input: string[], output: string[] | RegExp | typeof FAILS]>;
}

/** A line of CLUSTER NODES. */
const node = (id: string, flags: string, slots = '', epoch = 1, master = '-') =>
  `${id} ${id}.ip:6379@16379 ${flags} ${master} 0 0 ${epoch} connected ${slots}`.trim();

const state = (released: number, serving: number, followed: number, suspects: number) =>
  Object.entries({ released, serving, followed, suspects }).map((entry) => entry.join(':'));

/** An entry of SENTINEL SENTINELS. */
const peer = (ip: string, flags: string, ping: number, hello: number) =>
  `ip ${ip} flags ${flags} last-ping-sent ${ping} last-hello-message ${hello}`.split(' ');

/** INFO server, 1,000 s into the epoch. */
const clock = (uptime: number) => [
  'server_time_usec:1000000000\r',
  `uptime_in_seconds:${uptime}\r`,
];
const heardAt = (seconds: number) =>
  `a a.ip:6379@16379 master,fail - 0 ${seconds * 1000} 1 disconnected 0-9`;

const TARGET = 'myself,master,nofailover';
const VARS = 'vars currentEpoch 5 lastVoteEpoch 0';

const TABLES: Record<string, Table> = {
  'backup/expired.awk': {
    variables: { retention: 2 },
    rows: {
      'counts the new backup': [
        ['c.rdb', 'b.rdb', 'a.rdb'],
        ['b.rdb', 'a.rdb'],
      ],
      'does not count a suspect one': [['c.suspect.rdb', 'b.rdb', 'a.rdb'], ['a.rdb']],
    },
  },
  'cluster/backup/index-line.awk': {
    variables: { start: 'file 9' },
    rows: {
      'lists its own slots': [
        [node('a', 'myself,master', '0 2-5'), node('b', 'master', '1')],
        ['file 9 0,2-5'],
      ],
      'keeps a half-moved slot': [[node('a', 'myself,master', '[7-<-b]')], ['file 9 [7-<-b]']],
      'skips a master without slots': [[node('a', 'myself,master')], []],
    },
  },
  'cluster/scripts/columns.awk': {
    variables: { all_slots: 16384, shard_count: 3, ids: 'a b' },
    query: '{ print pod, zone, master, ranges, answered, first_slot, share }',
    rows: {
      'gives the last shard the rest': [
        ['2 p ip n z b ip master - 1 ,7'],
        ['p z - ,7 1 10922 5462'],
      ],
      'gives a draining shard nothing': [['3 p ip n z c ip master - 1 ,7'], ['p z - ,7 0 16384 0']],
    },
  },
  'cluster/scripts/overlap.awk': {
    rows: {
      'accepts neighbors': [['0-9 a', '10 b', '11-20 a'], []],
      'finds one shared slot': [['0-9 a', '9-20 b', '20 c'], ['a and b both claim slot 9']],
    },
  },
  'cluster/scripts/room.awk': {
    variables: { percent: 90 },
    rows: {
      'fills up to the limit': [['used_memory:80', 'maxmemory:100'], ['10']],
      'stops there': [['used_memory:95', 'maxmemory:100', 'maxmemory_policy:volatile-lru'], ['0']],
      'lets a cache evict': [
        ['used_memory:99', 'maxmemory:100', 'maxmemory_policy:allkeys-lru'],
        ['100'],
      ],
      'fails after a timeout': [[], FAILS],
    },
  },
  'cluster/scripts/silence.awk': {
    variables: { id: 'a' },
    rows: {
      'counts from the last pong': [[...clock(90), heardAt(940), node('b', 'master')], ['60']],
      'ignores the time of its own start': [[...clock(60), heardAt(940)], []],
      'ignores a node that it never heard': [[...clock(90), heardAt(0)], []],
      'needs a clock': [[heardAt(940)], []],
    },
  },
  'cluster/scripts/spread.awk': {
    rows: {
      'leaves a crowded zone': [['9 0 n1 z1 a', '9 1 n2 z1 b', '0 1 n3 z2 c'], ['c']],
      'leaves a crowded node': [['9 0 n1 z1 a', '9 1 n1 z1 b', '0 1 n2 z1 c'], ['c']],
      'does not trade equals': [['9 0 n1 z1 a', '0 0 n2 z2 b'], []],
      'does not crowd a zone to spare a node': [
        ['9 0 n1 z1 a', '9 1 n1 z1 b', '9 2 n2 z2 c', '9 3 n3 z2 d', '0 0 n4 z2 e'],
        [],
      ],
    },
  },
  'cluster/scripts/state.awk': {
    rows: {
      'describes a master': [
        [
          '# Replication',
          'role:master',
          node('a', 'myself,master', '0'),
          node('b', 'slave', '', 1, 'a'),
        ],
        ['role:master', ...state(1, 1, 1, 0), 'master_id:-', 'master_address:'],
      ],
      'describes the replica of a dead master': [
        [node('b', 'myself,slave,nofailover', '', 1, 'a'), node('a', 'master,fail?', '0-9')],
        [
          'released:0',
          'dead:a.ip',
          ...state(0, 1, 0, 1).slice(1),
          'master_id:a',
          'master_address:a.ip',
        ],
      ],
      'describes a new node': [
        [node('a', TARGET)],
        [...state(0, 0, 0, 0), 'master_id:-', 'master_address:'],
      ],
    },
  },
  'cluster/scripts/undo-move.awk': {
    nodesConf: [node('a', TARGET, '5-9', 5), node('b', 'master', '0-4'), VARS],
    rows: {
      'gives the slots back': [
        [node('b', 'myself,master', '0-9'), node('a', 'master', '', 2)],
        [node('b', 'master', '0-4 0-9'), VARS, node('a', TARGET, '5-9', 2)],
      ],
      'keeps an announced move': [
        [node('b', 'myself,master', '0-9'), node('a', 'master', '', 5)],
        FAILS,
      ],
      'keeps an undisputed move': [[node('b', 'myself,master', '0-4')], FAILS],
      'ignores the claim of a master that is held back': [[node('b', TARGET, '0-9')], FAILS],
      'changes nothing without an answer': [[], FAILS],
    },
  },
  'cluster/scripts/view.awk': {
    variables: { member: '0 pod ip' },
    rows: {
      'counts the slots': [
        ['name', 'pod/n/z', node('a', 'myself,master', '0-9 12 [7->-b]')],
        ['0 pod ip n z a a.ip:6379@16379 myself,master - 11 ,0-9,12'],
      ],
      'has no row for an error': [['LOADING the dataset', ''], []],
    },
  },
  'sentinel/jobs/different-counts.awk': {
    rows: {
      'accepts ranges that touch': [['source db0 3 5', 'release db0 5 7'], []],
      'finds missing keys': [['source db0 10 10', 'release db0 9 9'], /db0: 10 .* 9 /],
      'finds an extra database': [['release db1 1 1'], /db1: 0 .* 1 /],
    },
  },
  'sentinel/jobs/lasting-keys.awk': {
    rows: {
      'reads Redis 7.0': [['# Keyspace', 'db0:keys=5,expires=1,avg_ttl=9'], ['db0 4 4']],
      'reads Redis 8': [['db1:keys=5,expires=1,avg_ttl=9,subexpiry=2'], ['db1 2 4']],
      'reads Valkey 9': [
        ['db0:keys=5,expires=0,avg_ttl=0,keys_with_volatile_items=1'],
        ['db0 4 5'],
      ],
    },
  },
  'sentinel/scripts/advice.awk': {
    variables: { master: 'm', tie_seconds: 2 },
    rows: {
      'takes the newest copy': [
        ['a replica 1 - ok 100', 'b replica 9 - ok 97'],
        /Take.*\n.*exec a .*$/,
      ],
      'reports a tie': [['a replica 1 - ok 100', 'b replica 9 - ok 98'], /TIE.*\n.* a .*\n.* b /],
      'offers no stale or empty copy': [
        ['a stale 1 - ok 9', 'b replica 0 - ok 9'],
        /No running copy/,
      ],
      'warns of a silent member': [
        ['a replica 1 - ok 100', 'b down - - unknown 0'],
        /WARNING.* b\./,
      ],
      'waits for a member that is loading': [
        ['a replica 1 - ok 100', 'b loading 0 - ok 1'],
        /^b .*nothing now.$/,
      ],
      'leaves a master alone': [['m master 1 - ok 100'], /^m .*nothing now.$/],
    },
  },
  'sentinel/scripts/mark-stale.awk': {
    rows: {
      'marks a replica that is behind': [
        ['a replica 1 t ok 5 x 10', 'b replica 1 t ok 6 x 9'],
        ['a replica 1 t ok 5', 'b stale 1 t ok 6'],
      ],
      'compares only one history': [
        ['a replica 1 t ok 5 x 10', 'b replica 1 t ok 6 y 9', 'c replica 1 t ok 6'],
        ['a replica 1 t ok 5', 'b replica 1 t ok 6', 'c replica 1 t ok 6'],
      ],
    },
  },
  'sentinel/scripts/silent-peers.awk': {
    variables: { limit: 100, hello_limit: 5000 },
    rows: {
      'finds an unanswered PING': [
        [...peer('a', 'sentinel', 99, 0), ...peer('b', 'sentinel', 100, 0)],
        ['b 100'],
      ],
      'finds a closed link': [peer('a', 'sentinel,disconnected', 0, 0), ['a 0']],
      'finds a missing hello': [peer('a', 'sentinel', 0, 5000), ['a 0']],
    },
  },
};

const library = join(root, 'lib');
const read = (file: string) => readFileSync(join(library, file), 'utf8');
const toText = (lines: string[]) => lines.map((line) => `${line}\n`).join('');

function run([awk, ...args]: string[], file: string, table: Table, input: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), 'awk-'));
  try {
    writeFileSync(join(cwd, 'nodes.conf'), toText(table.nodesConf ?? []));
    const variables = Object.entries(table.variables ?? {}).flatMap((each) => [
      '-v',
      each.join('='),
    ]);
    const program = read(file) + (table.query ?? '');
    return spawnSync(awk, [...args, ...variables, program, '-', 'nodes.conf'], {
      cwd,
      input: toText(input),
      encoding: 'utf8',
    });
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

// The Debian images have mawk, and the Alpine images BusyBox.
describe.each([['mawk'], ['busybox', 'awk']].map((command) => ({ command })))(
  '$command.0',
  ({ command }) => {
    if (programFolder(command[0]) === undefined) notRun(`${command[0]} is not in PATH`);
    else
      for (const [file, table] of Object.entries(TABLES))
        test.each(Object.entries(table.rows))(`${file} %s`, (_, [input, expected]) => {
          const { status, stdout, stderr } = run(command, file, table, input);
          expect({ status, stderr }).toEqual({ status: expected === FAILS ? 1 : 0, stderr: '' });
          if (expected instanceof RegExp) expect(stdout.trimEnd()).toMatch(expected);
          else if (expected !== FAILS) expect(stdout.trimEnd()).toBe(expected.join('\n'));
        });
  },
);

test('each awk file has a table', () => {
  const files = Object.keys(POD_FILES).filter((path) => path.endsWith('.awk'));
  expect(Object.keys(TABLES).map((file) => `lib/${file}`)).toEqual(files.sort());
});

test('no script has an awk program of more than three lines', () => {
  const programs = Object.keys(POD_FILES)
    .filter((path) => path.endsWith('.sh'))
    .flatMap((path) => POD_FILES[path].match(/(?<!\.)\bawk [^|\n]*?'[^']*'(?! ')/g) ?? []);
  expect(programs.filter((program) => program.split('\n').length > 3)).toEqual([]);
});
