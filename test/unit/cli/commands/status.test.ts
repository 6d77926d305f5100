import { run } from '../../../../cli';
import { BackupStore } from '../../../../lib';
import { render } from '../../../support';
import {
  answer,
  CRASHED_SERVER,
  cluster,
  type Faults,
  ONE_SERVER,
  ONE_SERVER_ANSWER,
  statefulSet,
} from '../../../support/cli/cluster';
import { failed, fakeKubectl, forbidden } from '../../../support/cli/kubectl';
import { find } from '../../../support/manifests';

const kubectl = (broken?: Faults) => fakeKubectl(cluster(broken));

const ended = (exitCode: number, message: string) => [
  { state: { terminated: { exitCode, message } } },
];
const failedJob = (component: string) => ({
  component,
  status: { conditions: [{ type: 'Failed', status: 'True' }] },
  pod: { initContainerStatuses: ended(1, 'copying\n2026-12-24T02:00:00Z job-x7k2p: the reason\n') },
});

const backupFile = (day: number, keys: number) =>
  `shop.redis.3f9a1c2e.2026-12-${day}T02-00-09Z.${keys}-keys.rdb`;

/** The last backup has one key, and the one before it this many. */
const suspect = (keys: number) => backedUp({ lastGood: backupFile(24, keys) });

function backedUp(details: object): Faults {
  const result = { file: backupFile(25, 1), keys: 1, bytes: 9, undeleted: 0, ...details };
  const pod = { phase: 'Succeeded', containerStatuses: ended(0, JSON.stringify(result)) };
  return {
    backups: { lastSuccessfulTime: '2026-12-25T02:00:10Z' },
    job: { component: 'backup', status: { succeeded: 1 }, pod },
  };
}

test('a suspect backup is no problem once the keys are back, or after any restore', async () => {
  kubectl(suspect(7));
  expect((await run(['status'])).code).toBe(0);
  const metadata = { annotations: { 'cdk8s-redis-ha/restored-after': backupFile(25, 1) } };
  kubectl({ ...suspect(4001), first: { '^get cronjobs': [{ metadata, spec: {} }] } });
  expect((await run(['status'])).code).toBe(0);
});

describe.each<[string, Faults]>([
  ['has drained', suspect(4001)],
  ['is empty', { ...backedUp({}), answers: [0, 1, 2].map((each) => answer(each, { keys: 0 })) }],
])('a queue that %s', (_, faults) => {
  test('is not told to restore', async () => {
    kubectl(faults);
    const { output, code } = await run(['status']);
    expect(output).toContain('backup.acceptFewerKeys');
    expect(output).not.toMatch(/Next:|restore/);
    expect(code).toBe(2);
  });

  test('is well with backup.acceptFewerKeys', async () => {
    const backup = { schedule: '@daily', to: BackupStore.volume('b'), acceptFewerKeys: true };
    const cronJob = { ...find(render({ backup }).objects, 'CronJob'), status: faults.backups };
    kubectl({ ...faults, first: { '^get cronjobs': [cronJob] } });
    expect((await run(['status'])).code).toBe(0);
  });
});

describe('a replica that is not a member', () => {
  const attached = (host: string, port = 6380) => [
    answer(0).replace('db0', `slave2:ip=${host},port=${port},state=online,offset=90\r\ndb0`),
    answer(1),
    answer(2),
  ];
  const readWarnings = async (faults: Faults): Promise<string[]> => {
    kubectl(faults);
    return JSON.parse(String((await run(['status', '-o', 'json'])).output)).warnings;
  };

  test('is named', async () => {
    const warnings = await readWarnings({ answers: attached('192.0.2.7') });
    expect(warnings).toEqual([expect.stringContaining('192.0.2.7:6380')]);
  });

  test('cannot control or flood the terminal with the name that it announces', async () => {
    const [warning] = await readWarnings({ answers: attached(`\x1b[2J${'x'.repeat(5000)}`) });
    expect(warning).not.toContain('\x1b');
    expect(warning.length).toBeLessThan(1000);
  });

  test("is not named in a migration, where the source's servers follow the release", async () => {
    const statefulSets = [statefulSet('shop', {}, { migratesFrom: 'old.example:6379/' })];
    expect(await readWarnings({ answers: attached('192.0.2.7'), statefulSets })).toEqual([]);
  });

  test.each([
    ['backup.invalid', 6379],
    ['127.0.0.1', 0],
  ])('is not named if it is a backup: %s:%d', async (host, port) => {
    expect(await readWarnings({ answers: attached(host, port) })).toEqual([]);
  });
});

test("gives Kubernetes' reason for pods that do not start once, and briefly", async () => {
  const image = '"docker.io/library/redis:8.2.111"';
  const message =
    `Back-off pulling image ${image}: ErrImagePull: failed to pull and unpack image ${image}: ` +
    `failed to resolve reference ${image}: not found`;
  const pod = { phase: 'Pending', containerStatuses: [{ state: { waiting: { message } } }] };
  kubectl({ pods: [pod, pod, pod], first: { '^get events': [{ message }] } });
  const { output = '' } = await run(['status']);
  expect(output.match(/.*not found/g)).toEqual([
    expect.stringMatching(/^- redis-0, redis-1, redis-2 are not running: Back-off .{0,160}$/),
  ]);
});

test('gives the reason why a pod is not created', async () => {
  kubectl({ first: { '^get pods': [], '^get events': [{ message: 'exceeded quota: small' }] } });
  expect((await run(['status'])).output?.match(/exceeded quota/g)).toHaveLength(1);
});

test('warns of a rotation that nobody has finished', async () => {
  kubectl({ answers: [`${answer(0)}=== rotating\norders\n`] });
  expect(await run(['status'])).toEqual({
    output: expect.stringContaining('rotate-password orders --release redis --finish'),
    code: 0,
  });
});

test('all is well', async () => {
  kubectl();
  const { output, code } = await run(['status']);
  expect(code).toBe(0);
  expect(output).toMatch(/^master +redis-0, for at least 2 hours$/m);
  expect(output).toMatch(
    /^redis-1 +replica +10 B +7 +10 B of 100 B +100 KiB of 1000 KiB +5 +1 +node-1$/m,
  );
  expect(output).toMatch(/^All is well\.\n/);
});

describe('one server', () => {
  test('is well, has a host, and has no failover', async () => {
    kubectl(ONE_SERVER);
    const { output, code } = await run(['status']);
    expect(output).toMatch(/^master +redis-0\nfailover +none, .*set members: 3/m);
    expect(output).toMatch(/^host +redis-master\.shop\.svc:6379$/m);
    expect(output).not.toMatch(/sentinel|quorum/i);
    expect(output).toMatch(/^All is well\.\n/);
    expect(code).toBe(0);
  });

  test('still shows a kill for lack of memory when it is ready again', async () => {
    const lastState = { terminated: { reason: 'OOMKilled', finishedAt: '2026-01-02T03:04:05Z' } };
    const redis = {
      name: 'redis',
      ready: true,
      restartCount: 1,
      state: { running: {} },
      lastState,
    };
    kubectl({ ...ONE_SERVER, pods: [{ containerStatuses: [redis] }] });
    const { output, code } = await run(['status', '--output', 'json']);
    expect(JSON.parse(output as string).warnings).toEqual([
      expect.stringMatching(/memory limit.*03:04:05/),
    ]);
    expect(code).toBe(0);
  });

  const waiting = { reason: 'CrashLoopBackOff' };
  const crashing = { containerStatuses: [{ name: 'redis', restartCount: 3, state: { waiting } }] };
  const deletedClaim = { metadata: { name: 'data-redis-0', deletionTimestamp: '2026-01-02' } };
  const answering = (text: string) => ({ answers: [text] });
  test.each<[RegExp, Faults]>([
    [/redis-0 is not running/, { pods: [crashing], answers: [failed('container not found')] }],
    [/Bad file.*Next: .* restore FILE/s, { ...CRASHED_SERVER, first: { '^logs': 'Bad file' } }],
    [/data-redis-0.*backup download/s, { first: { '^get persistent': [deletedClaim] } }],
    [/are masters/, { spec: { replicas: 3 }, answers: Array(3).fill(ONE_SERVER_ANSWER) }],
    [/Service for writes is missing/, { services: { redis: {} } }],
    [/redis-0 is not responding/, answering(ONE_SERVER_ANSWER.replace('role:master', ''))],
    [/rejects all writes/, answering(ONE_SERVER_ANSWER.replace('role:master', 'role:slave'))],
    [/the server rejects it until/, answering(`${ONE_SERVER_ANSWER}=== password\nchanged\n`)],
  ])('can have the problem %s, and none about Sentinel', async (problem, faults) => {
    kubectl({ ...ONE_SERVER, ...faults });
    const { output, code } = await run(['status']);
    expect(output).toMatch(problem);
    expect(output).not.toMatch(/sentinel|quorum|not seen/i);
    expect(code).toBe(2);
  });

  test.each([
    ['have no vote yet', (text: string) => text.replace(/=== sentinel.*(?==== volume)/s, '')],
    ['report it', (text: string) => text],
  ])('stays the master during its growth, while the new Sentinels %s', async (_, edit) => {
    kubectl({
      answers: [ONE_SERVER_ANSWER, edit(answer(1)), edit(answer(2))],
      revisions: ['old', 'new', 'new'],
      status: { currentRevision: 'old', updateRevision: 'new' },
    });
    const { output } = await run(['status']);
    expect(output).toMatch(/^master +redis-0\nfailover +at risk: redis-0 has no Sentinel until/m);
    expect(output).toMatch(/^update +2 of 3 pods$/m);
    expect(output).toMatch(/^redis-2 +replica +10 B/m);
    expect(output).not.toContain('Problems');
  });

  test.each([
    [['switchover', '--to', 'redis-0', '--yes'], 'set members: 3'],
    [['promote', '--yes'], 'set members: 3'],
    [['cli', '--replica', '--', 'PING'], 'has no replicas'],
  ])('refuses %j', async (args, message) => {
    kubectl(ONE_SERVER);
    expect(await run(args)).toMatchObject({ code: 1, stderr: expect.stringContaining(message) });
  });
});

test.each([
  ['1000Ki', /^storage +1000Ki per member$/m],
  ['100Ki', /^storage +100Ki per member, on larger disks/m],
])('tells a request of %s from the size of the filesystem', async (storage, line) => {
  const template = { metadata: { name: 'data' }, spec: { resources: { requests: { storage } } } };
  kubectl({ spec: { volumeClaimTemplates: [template] } });
  expect((await run(['status'])).output).toMatch(line);
});

test('a master whose node is lost is no master, though the sentinels still name it', async () => {
  kubectl({ nodeIsLost: true });
  expect((await run(['status'])).output).toMatch(/^master +none: redis-0 is expected/m);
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

test.each<[string, Faults, RegExp]>([
  [
    'a master that needs more replicas than there are',
    { answers: [`${answer(0)}=== write\nOK\nNOREPLICAS Not enough good replicas\n`] },
    /redis-0 rejects all writes/,
  ],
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
    /redis-2 is not running: 0\/3 nodes are free\n.*pods-do-not-start/,
  ],
  [
    'a pod that is not ready',
    { pods: { 1: { conditions: [{ type: 'Ready', status: 'False' }] } } },
    /redis-1 is not ready yet, and gets no traffic/,
  ],
  [
    'a restore under way',
    { job: { component: 'restore', status: { active: 1 } } },
    /the restore has not finished yet: its Job is running/,
  ],
  [
    'a first member that waits for a restore which has ended',
    {
      answers: [`${answer(0)}=== restore\nwaits\n`],
      job: { component: 'restore', status: { succeeded: 1 } },
    },
    /Problems:\n- Redis is waiting for a backup, but no Job is providing one/,
  ],
  [
    'a restore that failed',
    { job: failedJob('restore') },
    /the restore failed: the reason\n.*\/restore/,
  ],
  [
    'a backup that failed',
    { backups: {}, job: failedJob('backup') },
    /the last backup failed: the reason\n.*\n.*RedisBackupFails/,
  ],
  [
    'a backup with far fewer keys, without a command',
    suspect(4001),
    /the release has 7 keys, and the backup 2026-12-24T02-00-09Z has 4001.*drained.*\n {2}Help/,
  ],
  ['old backups that remain', backedUp({ undeleted: 2 }), /delete 2 old backups/],
  [
    'a restore without its Secret',
    {
      job: {
        component: 'restore',
        status: {},
        pod: { initContainerStatuses: [{ state: { waiting: { message: 'no secret' } } }] },
      },
    },
    /the restore has not finished yet: no secret/,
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
    /redis-0 returns ERR max number of clients reached\n.*RedisConnectionsRejected/,
  ],
  [
    'a lost node',
    { nodeIsLost: true },
    /redis-0 is not running: its node node-0 is not responding/,
  ],
  ['a release without pods', { spec: { replicas: 0 } }, /is scaled to 0.*\n.*--replicas=3/],
  ['too few pods', { spec: { replicas: 2 } }, /scale statefulset redis --replicas=3/],
  ['an undone growth', { members: 1 }, /with members: 3\n +Help/],
  ['a Service without endpoints', { services: { redis: { app: 'other' } } }, /Service redis is/],
  ['a deleted Service', { services: {} }, /Service redis is missing/],
  [
    'a replica that lost its master',
    { answers: { 1: answer(1, { link: 'down' }) } },
    /redis-1 is not connected to the master\n.*RedisReplicaDisconnected/,
  ],
  [
    'sentinels that disagree',
    { answers: { 2: answer(2, { master: 2 }) } },
    /redis-0 and redis-2 are masters\n.*RedisSeveralMasters/,
  ],
  [
    'a master that its own Sentinel cannot reach',
    { answers: { 0: answer(0).replace('=== sentinel\n', '$&flags\ns_down,master\n') } },
    /Sentinel in redis-0 reports the running master as down.*hairpin.*\n.*own-service[\s\S]*at risk/,
  ],
  [
    'a master that another Sentinel cannot reach',
    { answers: { 2: answer(2).replace('=== sentinel\n', '$&flags\ns_down,master\n') } },
    /Sentinel in redis-2 reports the running master as down\n.*network-partition[\s\S]*at risk/,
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

test('a migration names its source, and is well without a master', async () => {
  const replica = (ordinal: number) =>
    answer(ordinal, { master: 3 })
      .replace(/(?<==== sentinel\n)[^=]*/, '\n')
      .replace(/(?<==== quorum\n)[^=]*/, '\n')
      .replace(
        'role:slave',
        'role:slave\r\nmaster_host:redis.example.com\r\nmaster_port:6379\r\n' +
          'master_last_io_seconds_ago:1\r\nslave_repl_offset:100',
      )
      .concat('=== source\nmaster_repl_offset:170\r\n');
  kubectl({ answers: { 0: replica(0), 1: replica(1), 2: replica(2) } });
  expect(await run(['status'])).toEqual({
    output: expect.stringMatching(/^source +redis.example.com:6379, heard 1 second ago$/m),
    code: 0,
  });
  expect((await run(['status'])).output).toMatch(/^redis-1 +replica +70 B/m);
  expect((await run(['switchover', '--yes'])).stderr).toContain(
    'this release replicates from redis.example.com:6379',
  );

  const withInfo = async (fields: string, rest = '') => {
    const changed = replica(1).replace('=== sentinel', `${fields}\r\n=== sentinel`) + rest;
    kubectl({ answers: [replica(0), changed, replica(2)] });
    return (await run(['status'])).output;
  };
  const cache = 'maxmemory_policy:allkeys-lru\r\nmem_not_counted_for_evict:0\r\nmaxmemory:100';
  expect(await withInfo(`${cache}\r\nused_memory:101`)).toContain('All is well');
  expect(await withInfo(`${cache}\r\nused_memory:150`)).toMatch(/redis-1 .* would evict keys/);
  const own = 'redis_version:8.2.11';
  expect(await withInfo(own, 'redis_version:8.10.0\r\n')).toContain('source runs redis 8.10');
  expect(await withInfo(own, 'redis_version:8.2.12\r\n')).not.toContain('source runs');

  kubectl({
    answers: [0, 1, 2].map((ordinal) =>
      replica(ordinal).replace('link_status:up', 'link_status:down'),
    ),
  });
  expect(await run(['status'])).toEqual({
    output: expect.stringMatching(/no member is replicating.*\n.*move-a-running-redis/),
    code: 2,
  });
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
    containerStatuses: ended(0, JSON.stringify({ file: backupFile(24, 7), keys: 7, bytes: 2048 })),
  };
  kubectl({
    backups: { lastSuccessfulTime: '2026-12-24T02:00:09Z' },
    job: { component: 'backup', status: { succeeded: 1 }, pod },
  });
  const line = /^backup +2026-12-24T02-00-09Z, \d+ \w+ ago, 7 keys, 2.0 KiB$/m;
  expect(await run(['status'])).toEqual({ output: expect.stringMatching(line), code: 0 });
  const empty = { 0: answer(0, { keys: 0 }), 1: answer(1, { keys: 0 }), 2: answer(2, { keys: 0 }) };
  kubectl({ answers: empty, backups: { lastSuccessfulTime: '2026-12-24T02:00:09Z' } });
  expect(await run(['status'])).toEqual({
    output: expect.stringContaining('the release has no keys, but it has a backup'),
    code: 2,
  });
});

test('calls it unknown whether a master accepts writes, if it may not ask', async () => {
  kubectl({ answers: [`${answer(0)}=== write\nOK\nNOPERM no swapdb\n`] });
  const { output } = await run(['status']);
  expect(output).toMatch(/Not seen:\n- whether redis-0 accepts writes: NOPERM no swapdb/);
  expect(output).not.toMatch(/Problems|All is well/);
});

test('says what the rights of the user do not show', async () => {
  kubectl({ nodes: failed('Error from server (Forbidden): nodes is forbidden') });
  const { readErrors, members } = JSON.parse(
    (await run(['status', '--output', 'json'])).output ?? '',
  );
  expect(readErrors).toMatchObject([{ subject: 'the node zones', failure: 'forbidden' }]);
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

test.each([0, 1])('calls a member unknown if kubectl fails for redis-%d', async (ordinal) => {
  kubectl({ answers: { [ordinal]: failed('error: unable to upgrade connection') } });
  const { output, code } = await run(['status']);
  expect(output).toMatch(/^failover +unknown/m);
  expect(output).not.toMatch(/Problems|All is well|not ready/);
  expect(code).toBe(2);
});

test('tells a deleted StatefulSet from a missing release', async () => {
  kubectl({ statefulSets: [] });
  expect((await run(['status'])).stderr).toMatch(/no StatefulSet.*helm upgrade/);
});

test('a full cache is well, until its resident memory nears the limit', async () => {
  const withResident = (bytes: number) => {
    const fields = `maxmemory_policy:allkeys-lru\r\nused_memory_rss:${bytes}`;
    kubectl({ answers: [answer(0, { used: 99 }).replace('# Server', fields)] });
    return run(['status']);
  };
  expect((await withResident(6.5e8)).code).toBe(0);
  expect((await withResident(8.5e8)).output).toMatch(/RedisResidentMemoryHigh/i);
});

test('fails for a release of a chart, and says where it can go', async () => {
  const spec = { template: { spec: { containers: [{ image: 'bitnami/redis:7' }] } } };
  kubectl({
    statefulSets: [{ metadata: { name: 'cache-node', labels: {} }, spec }],
    first: { '^get services': [] },
  });
  expect(await run(['status'])).toEqual({
    stderr: expect.stringMatching(/cache-node was created by another tool.*import/),
    code: 1,
  });
});

test.each([
  {
    name: 'has a newer version',
    set: statefulSet('shop', {}, { version: 3 }),
    message: /descriptor of version 3.*upgrade cdk8s-redis-ha/,
  },
  {
    name: 'has an unknown topology',
    set: statefulSet('shop', {}, { topology: 'ring' }),
    message: /topology ring.*upgrade cdk8s-redis-ha/,
  },
  {
    name: 'is missing',
    set: statefulSet('shop', { template: { metadata: {} } }),
    message: /no valid annotation .*descriptor/,
  },
])('does not guess at a release whose descriptor $name', async ({ set, message }) => {
  const calls = kubectl({ statefulSets: [set] });
  expect(await run(['status'])).toEqual({ stderr: expect.stringMatching(message), code: 1 });
  expect(calls.filter(({ args }) => args[0] === 'exec')).toEqual([]);
});

const notReady = (container: object) => ({
  conditions: [{ type: 'Ready', status: 'False' }],
  containerStatuses: [{ name: 'redis', ready: false, restartCount: 0, ...container }],
});
const updating = {
  status: { currentRevision: 'a', updateRevision: 'b' },
  revisions: ['a', 'b', 'b'],
};
const withSecret = {
  template: {
    spec: {
      volumes: [{ name: 'auth', secret: { secretName: 'redis', items: [{ key: 'password' }] } }],
    },
  },
};
const unschedulable = (message: string) => ({
  phase: 'Pending',
  conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }],
  containerStatuses: [],
});
const crowdedOut = unschedulable("2 node(s) didn't match pod topology spread constraints.");

describe('on too few nodes', () => {
  const readProblems = async (faults: Faults) => {
    kubectl({ ...faults, first: { '^logs': '' } });
    return JSON.parse((await run(['status', '-o', 'json'])).output ?? '').problems;
  };
  const stuckUpdate = (first: object, last: object) => ({
    status: updating.status,
    revisions: ['a', 'a', 'b'],
    pods: [first, crowdedOut, last],
  });
  const waiting = notReady({ started: false, state: { running: {} } });

  test('a node with the majority is a warning, not a failure', async () => {
    kubectl({ nodeNames: ['a', 'b', 'a'] });
    expect(await run(['status'])).toEqual({
      output: expect.stringMatching(/Warnings:\n- the node a has 2 of 3 members/),
      code: 0,
    });
  });

  test.each([
    ["2 node(s) didn't match pod topology spread constraints", /uncordon.*antiAffinity: PREFERRED/],
    ["1 node(s) didn't match pod anti-affinity rules", /uncordon.*antiAffinity: PREFERRED/],
    ["2 node(s) didn't satisfy existing pods anti-affinity rules", /old pod to delete/],
    [
      "1 node(s) didn't match pod topology spread constraints, 2 node(s) didn't match " +
        "PersistentVolume's node affinity",
      /Replace that volume/,
    ],
  ])('a pod gets the fix for: %s', async (message, fix) => {
    expect(await readProblems({ pods: { 2: unschedulable(message) } })).toContainEqual(
      expect.objectContaining({
        what: expect.stringMatching(fix),
        page: 'troubleshooting/a-pod-waits-for-a-free-node',
      }),
    );
  });

  test.each([
    ['waits', waiting, 'redis-0 redis-1'],
    ['serves', {}, 'redis-1'],
    ['has started its server', notReady({ started: true, state: { running: {} } }), 'redis-1'],
    ['has restarted', notReady({ restartCount: 1, state: { running: {} } }), 'redis-1'],
  ])('if the old redis-0 %s, the pods to delete are right', async (_, first, pods) => {
    const [problem] = await readProblems(stuckUpdate(first, waiting));
    expect(problem.next).toBe(`kubectl -n shop delete pod ${pods}`);
  });

  test('an update that fits no node is undone instead', async () => {
    const misplaced = unschedulable("3 node(s) didn't match Pod's node affinity/selector.");
    const [problem] = await readProblems({ ...updating, pods: [waiting, {}, misplaced] });
    expect(problem.next).toContain('PREVIOUS_FILE');
  });
});

const creating = {
  phase: 'Pending',
  ...notReady({ state: { waiting: { reason: 'ContainerCreating' } } }),
};

test.each<[string, Faults, object]>([
  [
    'a missing Secret',
    {
      spec: withSecret,
      pods: [creating, creating, creating],
      first: { '^get secret': failed('Error from server (NotFound): secrets "redis" not found') },
    },
    { what: expect.stringContaining('the Secret redis does not exist') },
  ],
  [
    'a missing key',
    { spec: withSecret, first: { '^get secret': 'keys: other' } },
    { what: expect.stringContaining('the Secret redis has no key password') },
  ],
  [
    'a stuck update',
    {
      ...updating,
      pods: {
        1: notReady({ restartCount: 1, state: { waiting: { reason: 'CrashLoopBackOff' } } }),
      },
      first: { '^logs redis-1': "1:M 26 Dec 2026 08:00:00.000 # Can't handle RDB\u001b\n" },
    },
    {
      what: expect.stringMatching(/stuck at redis-1: CrashLoopBackOff. Roll back now/),
      logTail: ["Can't handle RDB\\u001b"],
    },
  ],
  [
    'a master that has lost its volume',
    {
      answers: [
        `${answer(0).replace(/# Server[\s\S]*(?==== sentinel)/, '')}=== disk\nempty 0\n`,
        ...[1, 2].map((at) => answer(at, { link: 'down\r\nslave_priority:0' })),
      ],
      pods: [notReady({ state: { running: {} } })],
    },
    { what: expect.stringMatching(/promote command .* redis-1 or redis-2$/) },
  ],
  [
    'full memory',
    { answers: [`${answer(0, { used: 130 })}=== write\nOOM command not allowed`] },
    { what: expect.stringContaining('rejects all writes: OOM') },
  ],
  [
    'a replaced password',
    { answers: [`${answer(0)}=== password\nchanged\n`] },
    { what: expect.stringContaining('replaced in one step') },
  ],
  [
    'a PVC that is too small',
    {
      spec: {
        volumeClaimTemplates: [
          { metadata: { name: 'data' }, spec: { resources: { requests: { storage: '3Gi' } } } },
        ],
      },
      first: {
        '^get persistent': ['3072Mi', '2Gi'].map((storage, at) => ({
          metadata: { name: `data-redis-${at}` },
          status: { capacity: { storage } },
        })),
      },
    },
    { what: 'the release requests volumes of 3Gi, but data-redis-1 has 2Gi' },
  ],
])('%s is named as the one cause', async (_, broken, problem) => {
  kubectl(broken);
  const { output = '', code } = await run(['status', '-o', 'json']);
  expect(JSON.parse(output).problems).toMatchObject([problem]);
  expect(code).toBe(2);
});

/** The metadata of a StatefulSet whose pod template these managers have changed, in this order. */
const changedBy = (...managers: string[]) => ({
  managedFields: managers.map((manager, index) => ({
    manager,
    time: new Date(index * 1000).toISOString(),
    fieldsV1: { 'f:spec': { 'f:template': {} } },
  })),
});

test.each([
  [changedBy('helm', 'kubectl-set'), 'rollout undo statefulset/redis'],
  [changedBy('kubectl-set', 'argocd-controller'), 'git revert'],
  [{}, 'Next: npx cdk8s-redis-ha apply PREVIOUS_FILE -n shop'],
  [{ managedFields: [{ manager: 'argocd-controller' }] }, 'git revert'],
  [{ managedFields: [{ manager: 'helm-controller' }] }, 'git revert'],
  [{ annotations: { 'meta.helm.sh/release-name': 'shop' } }, 'helm rollback shop'],
])('the way back from a stuck update with %j is %s', async (marks, command) => {
  const { metadata, spec } = statefulSet();
  kubectl({
    ...updating,
    statefulSets: [{ metadata: { ...metadata, ...marks }, spec, status: updating.status }],
    pods: { 1: notReady({ restartCount: 1, state: { waiting: { reason: 'CrashLoopBackOff' } } }) },
    first: { '^logs': '' },
  });
  expect((await run(['status'])).output).toContain(command);
});

test('an update does not hide why the only server is down', async () => {
  const pods = [notReady({ state: { running: {} } })];
  const first = { '^logs': 'waiting: the reason' };
  kubectl({ ...ONE_SERVER, ...updating, pods, first, answers: ['=== started\nno'] });
  expect((await run(['status'])).output).toContain('waiting: the reason');
});

test.each([
  { exitCode: 128, reason: 'StartError', message: '"sh": executable file not found in $PATH' },
  { exitCode: 126, reason: 'Error' },
])('a container that could not start needs no restore: %j', async (terminated) => {
  const containerStatuses = [{ name: 'redis', restartCount: 3, state: { terminated } }];
  const first = { '^logs': terminated.message ? '' : 'grep: not found' };
  kubectl({ ...CRASHED_SERVER, pods: [{ conditions: [], containerStatuses }], first });
  const { output } = await run(['status']);
  expect(output).toContain('not found');
  expect(output).not.toMatch(/restore|crashed/);
});

// status printed the password twice, with \x00 between its letters.
test.each([String.raw`K\x00q\x007\x00m\x00`, String.raw`Kq7m\x00`])(
  'a password that the runtime has quoted is not shown: %s',
  async (quoted) => {
    const error = String.raw`environment variable value can't contain null(\x00): "REDIS_PASSWORD=${quoted}"`;
    const terminated = {
      exitCode: 128,
      reason: 'StartError',
      message: `runc create failed: ${error}: unknown`,
    };
    const containerStatuses = [{ name: 'exporter', restartCount: 3, state: { terminated } }];
    kubectl({ pods: [{ conditions: [], containerStatuses }] });
    for (const args of [['status'], ['status', '-o', 'json']]) {
      const { output } = await run(args);
      expect(output).toMatch(/REDIS_PASSWORD has a NUL/);
      expect(output).not.toMatch(/x00|Kq7m/);
    }
  },
);

describe('a container that has restarted', () => {
  const killed = { exitCode: 137, reason: 'Error' };
  const restarted = (state: object, terminated: object = killed) =>
    notReady({ restartCount: 1, started: false, state, lastState: { terminated } });
  const silent = `${answer(0).replace(/# Server[\s\S]*(?==== sentinel)/, '')}=== started\nno\n`;
  const first = {
    '^logs .*--previous': 'Killed',
    '^logs': 'an earlier reason\nwaiting: a running replica may have newer data',
    '^get events': [{ message: 'failed to mount the volume' }],
  };

  test.each([
    [killed, 'Killed'],
    [{ exitCode: 137, reason: 'OOMKilled' }, 'memory limit'],
  ])('after %j shows what its script waits for, and how it ended', async (terminated, end) => {
    kubectl({ pods: [restarted({ running: {} }, terminated)], answers: [silent], first });
    const { members, problems } = JSON.parse((await run(['status', '-o', 'json'])).output ?? '');
    const logTail = [expect.stringContaining('may have newer data'), expect.stringContaining(end)];
    expect(problems).toContainEqual(expect.objectContaining({ subject: 'redis-0', logTail }));
    expect(members[0].startup).toBe('waiting');
  });

  test.each([
    [{ waiting: { reason: 'CreateContainerConfigError', message: 'no such key' } }, 'no such key'],
    [{ waiting: { reason: 'ContainerCreating' } }, 'failed to mount'],
    [{ terminated: { exitCode: 255, reason: 'Unknown' } }, 'failed to mount'],
  ])('in the state %j shows why Kubernetes does not start it', async (state, reason) => {
    kubectl({ pods: [restarted(state)], first });
    expect((await run(['status'])).output).toContain(reason);
  });
});

test('after that way back, the advice is to delete the pod that is still stuck', async () => {
  kubectl({ ...CRASHED_SERVER, ...updating });
  const { output } = await run(['status']);
  expect(output).toContain('Next: kubectl -n shop delete pod redis-0');
  expect(output).not.toContain('PREVIOUS_FILE');
});

test('without the permission to read Secrets, an event names the cause', async () => {
  const first = {
    '^get secret': forbidden('get', 'secrets'),
    '^get events': [{ message: 'secret "redis" not found' }],
  };
  kubectl({ spec: withSecret, pods: [creating], first });
  expect((await run(['status'])).output).toContain('| secret "redis" not found');
});

test('an update shows its progress, and the pod that is being replaced is no problem', async () => {
  kubectl({ ...updating, pods: { 1: creating } });
  const { output, code } = await run(['status']);
  expect(output).toMatch(/^update +1 of 3 pods$/m);
  expect(code).toBe(2);
  expect(output).not.toMatch(/Problems|All is well/);
});

test.each([
  ['7.0.15', /redis 7.0.15 reached end of life/],
  ['8.2.1', /redis 8.2.1 has known vulnerabilities.*upgrade to \{ redis: '8.2.\d+' \}/],
])('warns about %s, whatever the image is called', async (version, warning) => {
  kubectl({ answers: { 2: answer(2).replace('8.2.99', version) } });
  expect(await run(['status'])).toEqual({ output: expect.stringMatching(warning), code: 0 });
});

test('-A has a line for each release', async () => {
  const calls = kubectl({ statefulSets: [statefulSet('shop'), statefulSet('cart')] });
  expect((await run(['status', '-A'])).output).toMatch(
    /^shop\/redis +well +3\/3 +redis-0 .*\ncart\/redis /m,
  );
  expect(
    calls.filter(({ args, flags }) => args[0] === 'exec' && flags.namespace === 'cart'),
  ).toHaveLength(3);
});

test('quotes the error of full Sentinels, and does not conclude "master none"', async () => {
  const error = 'ERR max number of clients reached';
  const full = (ordinal: number) =>
    answer(ordinal).replace(
      /=== sentinel.*(?==== volume)/s,
      `=== sentinel\nAUTH failed: ${error}\n=== quorum\nAUTH failed: ${error}\n`,
    );
  kubectl({ answers: [full(0), full(1)] });
  const { output = '', code } = await run(['status']);
  expect(code).toBe(2);
  expect(output).not.toMatch(/master +none|no master|no majority/);
  const { problems } = JSON.parse((await run(['status', '-o', 'json'])).output ?? '');
  expect(problems).toMatchObject([
    { what: expect.stringMatching(`Sentinel in redis-0 .*${error}`) },
    { what: expect.stringMatching(`Sentinel in redis-1 .*${error}`) },
  ]);
});
