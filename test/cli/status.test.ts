import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../../cli';
import { Authority } from '../servers/certificates';
import type { Json } from '../support';
import { failed, fakeKubectl } from './kubectl';

// kubectl answers for a release with three members, of which tests break something.

const labels = {
  'redis-sentinel/release': 'redis',
  'app.kubernetes.io/instance': 'redis',
};
const addresses = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];

interface Cluster {
  readonly pods?: Json;
  /** What the members answer, by their ordinals. An error stands for a kubectl that fails. */
  readonly answers?: { readonly [ordinal: number]: string | Error };
  readonly nodes?: Error;
  readonly statefulSets?: Json[];
  /** The status of the CronJob for backups. */
  readonly backups?: Json;
  /** A Job with its status, and that of its pod. */
  readonly job?: { readonly component: string; readonly status: Json; readonly pod?: Json };
  readonly nodeIsLost?: boolean;
}

function answer(ordinal: number, { master = 0, link = 'up', used = 10, keys = 7 } = {}): string {
  const role = ordinal === master ? 'role:master' : `role:slave\r\nmaster_link_status:${link}`;
  const replicas = [0, 1, 2]
    .filter((each) => each !== master)
    .map((each, index) => `slave${index}:ip=${addresses[each]},port=6379,offset=90`);
  const info = [
    '# Server',
    'redis_version:8.6.2',
    role,
    ...replicas,
    'master_repl_offset:100',
    `used_memory:${used}`,
    'maxmemory:100',
    'connected_clients:5',
    `db0:keys=${keys},expires=1`,
  ];
  const sentinel = ['name', 'redis', 'ip', addresses[master], 'role-reported-time', '7200000'];
  return `=== members\n${addresses.join(' ')}\n=== info\n${info.join('\r\n')}\n=== sentinel\n${sentinel.join('\n')}
=== quorum\nOK 3 usable Sentinels\n=== volume\n/dev/sda 1000 100 900 10% /data\n=== certificate\n`;
}

function kubectl({
  pods = {},
  answers = {},
  nodes,
  statefulSets,
  backups,
  job,
  nodeIsLost,
}: Cluster = {}): void {
  const ofJob = {
    name: 'job',
    labels: { 'app.kubernetes.io/component': job?.component, 'job-name': 'job' },
  };
  const set = { metadata: { name: 'redis', namespace: 'shop', labels }, spec: { replicas: 3 } };
  const pod = (ordinal: number) => ({
    metadata: { name: `redis-${ordinal}` },
    spec: { nodeName: `node-${ordinal}` },
    status: {
      phase: 'Running',
      containerStatuses: [{ restartCount: ordinal, state: {} }],
      conditions: [{ type: 'Ready', status: 'True' }],
      ...pods[ordinal],
    },
  });
  fakeKubectl(({ args: [verb, what] }) => {
    if (verb === 'delete') return '';
    const given = {
      'statefulsets.apps': () => statefulSets ?? [set],
      pods: () => [
        ...[0, 1, 2].map(pod),
        ...(job?.pod ? [{ metadata: ofJob, status: job.pod }] : []),
      ],
      nodes: () => {
        if (nodes) throw nodes;
        const status = { conditions: [{ type: 'Ready', status: nodeIsLost ? 'Unknown' : 'True' }] };
        return [
          {
            metadata: { name: 'node-0', labels: { 'topology.kubernetes.io/zone': 'north' } },
            status,
          },
        ];
      },
      services: () =>
        addresses.map((clusterIP, ordinal) => ({
          metadata: { name: `redis-${ordinal}` },
          spec: { clusterIP },
        })),
      'deployments.apps': () => [],
      'cronjobs.batch': () => (backups ? [{ spec: {}, status: backups }] : []),
      'jobs.batch': () => (job ? [{ metadata: ofJob, status: job.status }] : []),
    }[what as 'pods'];
    if (verb === 'get') return JSON.stringify({ items: given() });
    const ordinal = Number(what.slice(-1));
    const said = answers[ordinal] ?? answer(ordinal);
    if (said instanceof Error) throw said;
    return said;
  });
}

const ended = (exitCode: number, message: string) => [
  { state: { terminated: { exitCode, message } } },
];
const failedJob = (component: string) => ({
  component,
  status: { conditions: [{ type: 'Failed', status: 'True' }] },
  pod: { initContainerStatuses: ended(1, 'copying\n2026-12-24T02:00:00Z job-x7k2p: the reason\n') },
});

test('all is well', async () => {
  kubectl();
  const { output, code } = await run(['status']);
  expect(code).toBe(0);
  expect(output).toMatch(/^master +redis-0, for 2 hours or longer$/m);
  expect(output).toMatch(
    /^redis-1 +replica +10 B +7 +10 B of 100 B +100 KiB of 1000 KiB +5 +1 +node-1$/m,
  );
  expect(output).toMatch(/\nAll is well\.\n$/);
});

test('a master whose node is lost is no master, though the sentinels still name it', async () => {
  kubectl({ nodeIsLost: true });
  expect((await run(['status'])).output).toMatch(/^master +none: redis-0 is named/m);
});

test('a restore says what it has brought, and there is no master before', async () => {
  const pod = { phase: 'Succeeded', containerStatuses: ended(0, '7 keys from dump.rdb\n') };
  kubectl({ job: { component: 'restore', status: { succeeded: 1 }, pod } });
  expect((await run(['status'])).output).toMatch(/^restore +complete: 7 keys from dump\.rdb$/m);
  const waiting = `${answer(0).replace('role:master', '')}=== restore\nwaits\n`;
  kubectl({ answers: [waiting], job: { component: 'restore', status: { active: 1 } } });
  expect((await run(['status'])).output).toMatch(
    /^master +none: redis-0 starts when it has the backup\nrestore +under way$/m,
  );
});

test.each<[string, Cluster, RegExp]>([
  [
    'a pod that finds no node',
    {
      pods: {
        2: {
          phase: 'Pending',
          conditions: [{ type: 'PodScheduled', status: 'False', message: '0/3 nodes are free' }],
        },
      },
    },
    /redis-2 does not run: 0\/3 nodes are free .*#redisdown/,
  ],
  [
    'a pod that is not ready',
    { pods: { 1: { conditions: [{ type: 'Ready', status: 'False' }] } } },
    /redis-1 is not ready yet, and gets no clients/,
  ],
  [
    'a restore under way',
    { job: { component: 'restore', status: { active: 1 } } },
    /the restore has not ended yet: its Job runs/,
  ],
  [
    'a first member that waits for a restore which has ended',
    {
      answers: [`${answer(0)}=== restore\nwaits\n`],
      job: { component: 'restore', status: { succeeded: 1 } },
    },
    /Problems:\n +redis waits for a backup, and no Job brings one/,
  ],
  [
    'a restore that failed',
    { job: failedJob('restore') },
    /the restore failed: the reason .*#restore/,
  ],
  [
    'a backup that failed',
    { backups: {}, job: failedJob('backup') },
    /the last backup failed: the reason .*#redisbackupfails/,
  ],
  [
    'a backup that has lost most keys',
    {
      backups: { lastSuccessfulTime: '2026-12-24T02:00:10Z' },
      job: {
        component: 'backup',
        status: { succeeded: 1 },
        pod: {
          phase: 'Succeeded',
          containerStatuses: ended(0, '{"keys":1,"bytes":9,"seconds":1,"lastGood":"good.rdb"}'),
        },
      },
    },
    /the last backup has lost most keys: 1 are left. Restore good.rdb.*#when-a-backup-has-lost/,
  ],
  [
    'a restore without its Secret',
    {
      job: {
        component: 'restore',
        status: {},
        pod: { initContainerStatuses: [{ state: { waiting: { message: 'no secret' } } }] },
      },
    },
    /the restore has not ended yet: no secret/,
  ],
  [
    'a Service with a new address',
    { answers: { 1: answer(1).replace('10.0.0.1 ', '10.0.0.9 ') } },
    /the Service redis-0 no longer has/,
  ],
  [
    'a server without room for a client',
    {
      answers: [
        answer(0).replace(
          /# Server[\s\S]*(?==== sentinel)/,
          'AUTH failed: ERR max number of clients reached\nError: closed\n',
        ),
      ],
    },
    /redis-0 says ERR max number of clients reached .*#redisconnectionsrejected/,
  ],
  ['a lost node', { nodeIsLost: true }, /redis-0 does not run: its node node-0 does not answer/],
  [
    'a release without pods',
    { statefulSets: [{ metadata: { name: 'redis', labels }, spec: { replicas: 0 } }] },
    /is scaled to 0/,
  ],
  [
    'a replica that lost its master',
    { answers: { 1: answer(1, { link: 'down' }) } },
    /redis-1 is not connected to the master .*#redisreplicadisconnected/,
  ],
  [
    'sentinels that disagree',
    { answers: { 2: answer(2, { master: 2 }) } },
    /redis-0 and redis-2 are masters .*#redisseveralmasters/,
  ],
  [
    'a full memory',
    { answers: { 0: answer(0, { used: 99 }) } },
    /the memory of redis-0 is nearly full/,
  ],
])('%s is a problem, with the page that helps', async (_, cluster, expected) => {
  kubectl(cluster);
  const { output, code } = await run(['status', 'redis', '--namespace', 'shop']);
  expect(code).toBe(2);
  expect(output).toMatch(expected);
});

test('a standby says what it follows, and is well without a master', async () => {
  const replica = (ordinal: number) =>
    answer(ordinal, { master: 3 })
      .replace(/(?<==== sentinel\n)[^=]*/, '\n')
      .replace(/(?<==== quorum\n)[^=]*/, '\n')
      .replace(
        'role:slave',
        'role:slave\r\nmaster_host:redis.example.com\r\nmaster_port:6379\r\nmaster_last_io_seconds_ago:1\r\nslave_repl_offset:100',
      )
      .concat('=== source\nmaster_repl_offset:170\r\n');
  kubectl({ answers: { 0: replica(0), 1: replica(1), 2: replica(2) } });
  expect(await run(['status'])).toEqual({
    output: expect.stringMatching(/^follows +redis.example.com:6379, heard 1 seconds ago$/m),
    code: 0,
  });
  expect((await run(['status'])).output).toMatch(/^redis-1 +replica +70 B/m);
  expect((await run(['switchover', '--yes'])).stderr).toContain(
    'this release follows redis.example.com:6379',
  );

  kubectl({
    answers: [0, 1, 2].map((ordinal) =>
      replica(ordinal).replace('link_status:up', 'link_status:down'),
    ),
  });
  expect(await run(['status'])).toEqual({
    output: expect.stringMatching(/would overwrite this copy .*keep-a-standby/),
    code: 2,
  });
});

test('a release says how far its standby is behind the master', async () => {
  kubectl({
    answers: {
      1: answer(1).replace(
        '# Server',
        'slave9:ip=redis-0.standby.invalid,port=6379,state=online,offset=70,lag=0',
      ),
    },
  });
  expect((await run(['status'])).output).toMatch(
    /^standby +1 of its members connected, at most 40 B behind the master$/m,
  );
});

test('a backup that is under way is shown, and is no problem', async () => {
  kubectl({ backups: {}, job: { component: 'backup', status: { active: 1 } } });
  expect(await run(['status'])).toEqual({
    output: expect.stringMatching(/^backup .*a new one is under way$/m),
    code: 0,
  });
});

test('tells the last backup, and that a release without keys has one', async () => {
  const pod = {
    phase: 'Succeeded',
    containerStatuses: ended(0, '{"keys":7,"bytes":2048,"seconds":9}'),
  };
  kubectl({
    backups: { lastSuccessfulTime: '2026-12-24T02:00:09Z' },
    job: { component: 'backup', status: { succeeded: 1 }, pod },
  });
  const line = /^backup +loaded and stored on 2026-12-24 at 02:00 UTC: 7 keys, 2.0 KiB, in 9 s$/m;
  expect(await run(['status'])).toEqual({ output: expect.stringMatching(line), code: 0 });
  const empty = { 0: answer(0, { keys: 0 }), 1: answer(1, { keys: 0 }), 2: answer(2, { keys: 0 }) };
  kubectl({ answers: empty, backups: { lastSuccessfulTime: '2026-12-24T02:00:09Z' } });
  expect(await run(['status'])).toEqual({
    output: expect.stringContaining('the release has no keys, and there are backups'),
    code: 2,
  });
});

test('says what the rights of the user do not show', async () => {
  kubectl({ nodes: failed('Error from server (Forbidden): nodes is forbidden') });
  const { unseen, members } = JSON.parse((await run(['status', '--output', 'json'])).output ?? '');
  expect(unseen).toEqual([expect.stringMatching(/^the zones of the nodes: .*forbidden/)]);
  expect(members).toHaveLength(3);
  expect((await run(['status'])).code).toBe(0);
});

test('calls nothing wrong that it may not see, and nothing well', async () => {
  const forbidden = failed('Error from server (Forbidden): cannot create resource "pods/exec"');
  kubectl({ answers: [forbidden, forbidden, forbidden] });
  const { output, code } = await run(['status']);
  expect(output).toMatch(/^master +not seen$/m);
  expect(output).not.toMatch(/Problems|All is well/);
  expect(code).toBe(2);
});

test('a full cache is well', async () => {
  kubectl({
    answers: [answer(0, { used: 99 }).replace('# Server', 'maxmemory_policy:allkeys-lru')],
  });
  expect((await run(['status'])).code).toBe(0);
});

test('an authority that ends before its certificate is a problem, and another authority is none', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'authority-'));
  const files = new Authority(folder).sign({ name: 'redis', serial: 1, days: 365 });
  const other = new Authority(folder, 'other').certificate;
  rmSync(folder, { recursive: true });
  kubectl({ answers: [`${answer(0)}${files['tls.crt']}=== authorities\n${other}`] });
  expect((await run(['status'])).code).toBe(0);
  kubectl({
    answers: [`${answer(0)}${files['tls.crt']}=== authorities\n${other}${files['ca.crt']}`],
  });
  expect((await run(['status'])).output).toContain('the certificate or its authority ends on');
});

test('fails for a switchover to a replica whose copy is not on its disk yet', async () => {
  kubectl({ answers: { 1: answer(1).replace('# Server', 'slave_priority:0') } });
  expect((await run(['switchover', '--to', 'redis-1', '--yes'])).stderr).toContain(
    "redis-1 can't be the next master; it can be redis-2",
  );
});

test('fails for a release of a chart, and says where it can go', async () => {
  const spec = { template: { spec: { containers: [{ image: 'bitnami/redis:7' }] } } };
  kubectl({ statefulSets: [{ metadata: { name: 'cache-node', labels: {} }, spec }] });
  expect(await run(['status'])).toEqual({
    stderr: expect.stringMatching(/cache-node was made by something else.*import/),
    code: 1,
  });
});

test.each([
  [['--to', 'redis-0'], 'redis-0 is the master already; it can be redis-1 or redis-2'],
  [['--to', 'redis-7'], "redis-7 can't be the next master; it can be redis-1 or redis-2"],
  [[], 'there is no terminal to ask on: add --yes'],
])('fails for switchover %j', async (words, message) => {
  kubectl();
  expect(await run(['switchover', ...words])).toEqual({
    stderr: expect.stringContaining(`cdk8s-redis-ha: ${message}\n`),
    code: 1,
  });
});
