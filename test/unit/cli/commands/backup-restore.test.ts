import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { run } from '../../../../cli';
import { Kubectl, parseQuantity } from '../../../../cli/kube';
import { BackupStore } from '../../../../lib';
import { ofKind, render } from '../../../support';
import {
  ADDRESSES,
  at,
  type Cluster,
  COPIES,
  cluster,
  created,
  expectNoHelpers,
  findObject,
  folder,
  LISTING,
  RDB,
  restore,
} from '../../../support/cli/backup-restore';
import {
  CRASHED_SERVER,
  ONE_SERVER,
  cluster as releaseCluster,
} from '../../../support/cli/cluster';
import {
  type Answer,
  type Call,
  CutOff,
  duringQuestion,
  failed,
  fakeKubectl,
  forbidden,
  skipWaits,
} from '../../../support/cli/kubectl';
import { createTar } from '../../../support/cli/tar';

const UPDATING = {
  ...findObject('StatefulSet'),
  status: { currentRevision: 'a', updateRevision: 'b' },
};

/** Plays replace.sh, and records whether the old data was saved when it got its order. */
function replaceScript({ canFreeze = true } = {}): { savedAtOrder?: boolean } {
  const seen: { savedAtOrder?: boolean } = {};
  const { exec } = Kubectl.prototype;
  jest.spyOn(Kubectl.prototype, 'exec').mockImplementation(async function (this: Kubectl, ...args) {
    const [, command, options = {}] = args;
    if (!command.includes('replace.sh')) return exec.apply(this, args);
    if (!canFreeze) return '';
    options.onLine?.('state=frozen');
    for await (const chunk of options.input as AsyncIterable<Buffer>) {
      if (!chunk.includes('r')) continue;
      seen.savedAtOrder = existsSync(at('old.rdb'));
      options.onLine?.('state=replaced');
      await new Promise(setImmediate);
      break;
    }
    return '';
  });
  return seen;
}
const when = (word: string, answer: Answer) => (call: Call) =>
  call.args.includes(word) ? answer : undefined;
const exited = (code: number, text = '') =>
  failed(`${text}\ncommand terminated with exit code ${code}\n`);

const unsynced: Cluster = { probe: (text) => text.replace('status:up', 'status:down') };
const migration: Cluster = {
  probe: () => `=== members\n${ADDRESSES.join(' ')}
=== info\nrole:slave\nmaster_host:east.example.com\ndb0:keys=7\n`,
};

describe('restore', () => {
  it('replaces the data only after it has saved it', async () => {
    const calls = fakeKubectl(cluster());
    const seen = replaceScript();
    const result = await run([...restore('2026-12-24T02-00-10Z'), '--yes', '-o', 'json']);
    expect(JSON.parse(result.output as string)).toMatchObject({ keys: 4001, saved: at('old.rdb') });
    expect(seen.savedAtOrder).toBe(true);
    expect(readFileSync(at('old.rdb'))).toEqual(RDB);
    expect(statSync(at('old.rdb')).mode & 0o077).toBe(0);
    expectNoHelpers(calls);
  });

  it.each<[string, Cluster, RegExp]>([
    ['the file is damaged', { instead: when('load.sh', exited(1, 'Short read')) }, /Short read/],
    ['it exceeds the limit', { instead: when('load.sh', exited(137)) }, /memory limit/],
    [
      'it exceeds maxmemory',
      { instead: when('load.sh', 'keys=5\nused_memory=1001') },
      /maxmemory is 1000 B/,
    ],
    ['the save fails', { instead: when('dump.sh', exited(1, 'I/O error')) }, /I\/O error/],
    ['the save is cut short', { instead: when('dump.sh', RDB.subarray(0, 15)) }, /transfer failed/],
    [
      'the save is cut off where a file could end',
      { instead: when('dump.sh', new CutOff(RDB)) },
      /transfer failed/,
    ],
    ['the test load says nothing', { instead: when('load.sh', '') }, /did not respond/],
    ['a replica is not in sync', unsynced, /redis-1 is not ready/],
    ['it is a migration', migration, /would overwrite/],
    ['a node is down', { isNodeDown: true }, /redis-2 is unavailable \(its node n2/],
    ['an update is under way', { instead: when('statefulsets.apps', [UPDATING]) }, /an update/],
    ['Jobs are forbidden', { instead: when('create', forbidden('create', 'jobs')) }, /create jobs/],
  ])('changes nothing if %s', async (_, state, reason) => {
    skipWaits();
    const calls = fakeKubectl(cluster(state));
    const seen = replaceScript();
    const { code, stderr } = await run([...restore(), '--yes']);
    expect(stderr?.trim().split('\n').at(-1)).toMatch(reason);
    expect(code).toBe(1);
    expect(seen).toEqual({});
    expect(readdirSync(folder)).toEqual(['dump.rdb']);
    expectNoHelpers(calls);
  });

  it.each([
    [['empty'], /has no shards/],
    [['latest', '--shard=1'], /has no shards/],
    [['shards.tar'], /backup of a RedisCluster/],
  ])('refuses what is meant for shards: %j', async ([backup, ...words], reason) => {
    writeFileSync(at('shards.tar'), createTar({ 'shards.txt': 'a.rdb 1 0-16383\n' }));
    const calls = fakeKubectl(cluster());
    const wanted = backup.includes('.') ? at(backup) : backup;
    expect((await run([...restore(wanted), ...words, '--yes'])).stderr).toMatch(reason);
    expect(created(calls, 'Job')).toEqual([]);
  });

  it('saves nothing until writes have stopped', async () => {
    fakeKubectl(cluster());
    replaceScript({ canFreeze: false });
    const { code } = await run([...restore(), '--yes']);
    expect(code).toBe(1);
    expect(readdirSync(folder)).toEqual(['dump.rdb']);
  });

  it.each([
    ['the test load', ['--yes']],
    ['the question', []],
  ])('changes nothing if a node fails during %s', async (_, words) => {
    let isNodeDown = false;
    duringQuestion(() => (isNodeDown = true));
    fakeKubectl((call) => {
      isNodeDown ||= words.length > 0 && call.args.includes('load.sh');
      return cluster({ isNodeDown })(call);
    });
    const seen = replaceScript();
    const { stderr } = await run([...restore(), ...words]);
    expect(stderr).toContain('redis-2 is unavailable');
    expect(seen).toEqual({});
  });

  it.each<[string, () => string[]]>([
    ['already exists', () => ['restore', at('dump.rdb'), '--save-to', at('blank')]],
    ['not an RDB file', () => restore(at('blank'))],
    ['omit --from', () => [...restore(), '--from=redis']],
  ])('starts nothing with the wrong file: %s', async (reason, words) => {
    writeFileSync(at('blank'), '');
    const calls = fakeKubectl(cluster());
    const { stderr } = await run([...words(), '--dry-run']);
    expect(stderr).toContain(reason);
    expect(created(calls, 'Job')).toEqual([]);
  });

  it('does not take a stray file for the latest backup', async () => {
    writeFileSync(at('latest'), RDB);
    fakeKubectl(cluster());
    const cwd = process.cwd();
    process.chdir(folder);
    const { stderr } = await run([...restore('latest'), '--dry-run']).finally(() =>
      process.chdir(cwd),
    );
    expect(stderr).toContain('2026-12-24T02-00-10Z');
  });

  it('saves and replaces the data of one server', async () => {
    const { objects } = render({ members: 1 }, 'redis', 'shop');
    const first = { '^get statefulsets': ofKind(objects, 'StatefulSet') };
    const release = releaseCluster({ ...ONE_SERVER, first });
    const helpers = cluster({ instead: when('load.sh', 'keys=1\nused_memory=50\n') });
    const movesData = ({ args, line }: Call) =>
      /helper|^create/.test(line.split(' -- ')[0]) || args.includes('dump.sh');
    const calls = fakeKubectl((call) => (movesData(call) ? helpers(call) : release(call)));
    const seen = replaceScript();
    expect((await run([...restore(), '--yes'])).stderr).toContain('To undo this restore');
    expect(seen.savedAtOrder).toBe(true);
    expect(calls.find(({ args }) => args.includes('dump.sh'))?.args[1]).toBe('redis-0');
  });

  it.each([
    { used: 50, replaces: true },
    { used: 101, replaces: false },
  ])('replaces the files of a crashed server if they fit: %j', async ({ used, replaces }) => {
    skipWaits();
    const { objects } = render({ members: 1 }, 'redis', 'shop');
    const first = { '^get statefulsets': ofKind(objects, 'StatefulSet') };
    let release = releaseCluster({ ...CRASHED_SERVER, first });
    const helpers = cluster({ instead: when('load.sh', `keys=1\nused_memory=${used}\n`) });
    const calls = fakeKubectl((call) => {
      if (call.line.endsWith('cat /etc/redis/redis.conf')) return 'maxmemory 100\n';
      if (/helper|^create/.test(call.line.split(' -- ')[0])) return helpers(call);
      if (!call.line.startsWith('delete pod/redis-0')) return release(call);
      release = releaseCluster({ ...ONE_SERVER, first });
      return '';
    });
    const { code = 0 } = await run([...restore(), '--yes']);
    expect(calls.some(({ line }) => line.includes('state=copied'))).toBe(replaces);
    expect(code).toBe(replaces ? 0 : 1);
  });

  it('leaves the master its source, if the command is interrupted during the sync', async () => {
    fakeKubectl(cluster());
    const seen = replaceScript();
    const cancellations: object[] = [];
    jest
      .spyOn(Kubectl.prototype, 'runAtExit')
      .mockReturnValue((() => cancellations.push({ ...seen })) as never);
    await run([...restore(), '--yes']);
    // The helper's deletion at exit is called off before the master gets its order.
    expect(cancellations[0]).toEqual({});
    expect(seen).toEqual({ savedAtOrder: true });
  });

  it('lets only the members connect to the helper, which has all data', async () => {
    const calls = fakeKubectl(cluster());
    await run([...restore(), '--dry-run']);
    expect(created(calls, 'NetworkPolicy')[0].spec.ingress).toMatchObject([
      { from: [{ podSelector: findObject('StatefulSet').spec.selector }] },
    ]);
  });

  it.each([
    ['rclone lsf', LISTING.replace(/.*suspect.*\n.*\n/, '')],
    ['rclone cat', ''],
  ])('tests no stored backup if the output of %s is cut off', async (command, output) => {
    const instead = ({ line }: Call) => (line.includes(command) ? new CutOff(output) : undefined);
    const calls = fakeKubectl(cluster({ instead }));
    const { code } = await run([...restore('2026-12-24T02-00-10Z'), '--dry-run']);
    expect(code).toBe(1);
    expect(calls.filter(({ args }) => args.includes('load.sh'))).toEqual([]);
  });

  describe('with a file of 2 GiB', () => {
    /** A dry run on a cluster that gives this limit to a container without one. */
    async function dryRun(defaultLimit?: string) {
      const listing = LISTING.replace(`${RDB.length};`, `${2 * 1024 ** 3};`);
      const instead = async (call: Call): Promise<Answer> => {
        if (call.line.includes('rclone lsf')) return listing;
        if (!call.line.startsWith('get pods --selector=cdk8s-redis-ha/helper=')) return undefined;
        const [pod] = (await cluster()(call)) as object[];
        const [{ resources }] = created(calls, 'Job').at(-1)?.spec.template.spec.containers ?? [];
        const limits = { 'ephemeral-storage': defaultLimit, ...resources.limits };
        return [{ ...pod, spec: { containers: [{ name: 'helper', resources: { limits } }] } }];
      };
      const calls = fakeKubectl(cluster({ instead }));
      const { code } = await run([...restore('2026-12-24T02-00-10Z'), '--dry-run']);
      expect(code).toBeUndefined();
      expectNoHelpers(calls);
      const loadedIn = calls.find(({ args }) => args.includes('load.sh'))?.args[1];
      const job = created(calls, 'Job').find(({ metadata }) => loadedIn?.startsWith(metadata.name));
      return { calls, resources: job?.spec.template.spec.containers[0].resources };
    }

    it('loads it in a helper that has room, if the platform limits pods to 1Gi', async () => {
      const { calls, resources } = await dryRun('1Gi');
      const limit = resources?.limits['ephemeral-storage'];
      expect(parseQuantity(limit)).toBeGreaterThan(2 * 1024 ** 3);
      expect(resources?.requests['ephemeral-storage']).toBe(limit);
      // A quota may have room for only one helper.
      const deletion = calls.find(({ args }) => args[0] === 'delete');
      expect(deletion?.args).toContain('--cascade=foreground');
    });

    it.each([undefined, '10Gi'])('requests no disk if the limit is %s', async (limit) => {
      const { calls } = await dryRun(limit);
      expect(JSON.stringify(created(calls, 'Job'))).not.toContain('ephemeral-storage');
    });
  });

  it('does not choose between the data before and after a drop in keys', async () => {
    fakeKubectl(cluster());
    const { code, stderr } = await run([...restore('latest'), '--yes']);
    expect(stderr).toMatch(/2026-12-25T02-00-09Z .* or 2026-12-24T02-00-10Z/);
    expect(code).toBe(2);
  });

  it('takes the newest as the latest with backup.acceptFewerKeys, whatever its name', async () => {
    const backup = { schedule: '@daily', to: BackupStore.volume('store'), acceptFewerKeys: true };
    const [cronJob] = ofKind(render({ backup }, 'redis', 'shop').objects, 'CronJob');
    const listing = LISTING.replace('90;', `${RDB.length};`);
    const instead = (call: Call) =>
      call.line.includes('rclone lsf') ? listing : when('redis-backup', cronJob)(call);
    fakeKubectl(cluster({ instead }));
    const { output = '' } = await run([...restore('latest'), '--dry-run', '-o', 'json']);
    expect(JSON.parse(output).backup).toBe('2026-12-25T02-00-09Z');
  });

  it('does not take the archive of an earlier release of its name for the latest', async () => {
    const archive = 'shop.redis.3f9a1c2e.2026-12-27T02-00-00Z.9-keys.tar';
    const listing = `${LISTING.replace(/.*suspect.*\n/, '')}80;${archive}\n`;
    const instead = ({ line }: Call) => (line.includes('rclone lsf') ? listing : undefined);
    fakeKubectl(cluster({ instead }));
    const { output = '' } = await run([...restore('latest'), '--dry-run', '-o', 'json']);
    expect(JSON.parse(output).backup).toBe('2026-12-24T02-00-10Z');
    expect((await run(['backup', 'list'])).output).not.toContain('2026-12-27');
    expect((await run(['backup', 'list', '--all'])).output).toContain(archive);
  });

  it('prints its plan and leaves nothing behind in a dry run', async () => {
    const calls = fakeKubectl(cluster());
    const { output = '', code } = await run([...restore(), '--dry-run', '-o', 'json']);
    const plan = { backup: at('dump.rdb'), keys: 4001, saved: at('old.rdb'), dryRun: true };
    expect(JSON.parse(output)).toEqual(plan);
    expect(code).toBeUndefined();
    expect(calls.filter(({ args }) => args[0] === 'patch')).toEqual([]);
    expectNoHelpers(calls);
  });

  it('states the cost', async () => {
    const time = Buffer.alloc(4);
    time.writeUInt32LE(Math.floor(Date.now() / 1000) - 3 * 3600);
    writeFileSync(at('dump.rdb'), `REDIS0012\xfa\x05ctime\xc2${time.toString('latin1')}`, 'latin1');
    fakeKubectl(cluster());
    expect((await run([...restore(), '--dry-run'])).stderr).toMatch(
      /7 keys\n.*4001 keys .* 3 hours ago.*discarded.*Writes stop for about.*old\.rdb/s,
    );
  });

  it.each([
    ['dump.rdb', 'REDIS0012\xfa\x08aof-base\xc0\x01'],
    ['appendonly.aof.1.base.rdb', 'REDIS0012'],
  ])('refuses the base of an append-only file: %s', async (name, content) => {
    writeFileSync(at(name), content, 'latin1');
    fakeKubectl(cluster());
    const seen = replaceScript();
    const { code, stderr } = await run([...restore(at(name)), '--yes']);
    expect(code).toBe(1);
    expect(stderr).toContain('only the base');
    expect(seen).toEqual({});
  });

  it.each([
    [false, {}, [true, false]],
    [true, {}, [true]],
    [true, { 'cdk8s-redis-ha/suspended-for-restore': 'true' }, [true, false]],
  ])(
    'suspends backups meanwhile, and leaves them as a user had them: %j %j',
    async (suspend, annotations, expected) => {
      const cronJob = { metadata: { name: 'redis-backup', annotations }, spec: { suspend } };
      const instead = ({ args }: Call) => {
        if (args[1] !== 'cronjobs.batch') return undefined;
        return args[2] === 'redis-backup' ? cronJob : [cronJob];
      };
      const calls = fakeKubectl(cluster({ instead }));
      replaceScript();
      await run([...restore(), '--yes']);
      const patches = calls.flatMap(({ line }) => /"suspend":(\w+)/.exec(line)?.[1] ?? []);
      expect(patches).toEqual(expected.map(String));
    },
  );

  const policy = (name: string, component: string, ...policyTypes: string[]) => ({
    metadata: { name },
    spec: {
      podSelector: { matchLabels: { 'app.kubernetes.io/component': component } },
      policyTypes,
    },
  });
  it.each([
    ["the release's policy", undefined, ['Ingress', 'Egress']],
    ['no policy', [], []],
    ["the user's policy", [policy('mine', 'database', 'Ingress', 'Egress')], ['Ingress', 'Egress']],
    [
      "an ingress policy of the release's name",
      [policy('redis', 'database', 'Ingress')],
      ['Ingress'],
    ],
    ['a policy for other pods', [policy('redis', 'shop', 'Ingress', 'Egress')], []],
  ])('restricts only what is restricted for the members: %s', async (_, policies, added) => {
    const calls = fakeKubectl(cluster({ policies }));
    replaceScript();
    await run([...restore(), '--yes']);
    expect(created(calls, 'NetworkPolicy').flatMap(({ spec }) => spec.policyTypes)).toEqual(added);
    const { metadata, spec } = created(calls, 'Job')[0].spec.template;
    expect(metadata.labels).not.toMatchObject(findObject('StatefulSet').spec.selector.matchLabels);
    expect(JSON.stringify(spec)).not.toMatch(/persistentVolumeClaim|podAntiAffinity/);
  });
});

describe('backup', () => {
  it('lists the backups of this cluster, newest first', async () => {
    const calls = fakeKubectl(cluster());
    expect((await run(['backup', 'list'])).output).toBe(`BACKUP                KEYS  SIZE  NOTE
2026-12-25T02-00-09Z  1     90 B  suspect: far fewer keys
2026-12-24T02-00-10Z  4001  22 B
`);
    expectNoHelpers(calls);
  });

  it.each([0, LISTING.indexOf('\n') + 1, LISTING.indexOf('90;')])(
    'takes a listing that is cut off after %d bytes for no listing',
    async (bytes) => {
      const cut = new CutOff(LISTING.slice(0, bytes));
      fakeKubectl(
        cluster({ instead: ({ line }) => (line.includes('rclone lsf') ? cut : undefined) }),
      );
      expect((await run(['backup', 'list'])).code).toBe(1);
    },
  );

  it('never overwrites a file, and keeps no partial one', async () => {
    fakeKubectl(cluster());
    const download = (...words: string[]) => run(['backup', 'download', ...words]);
    writeFileSync(at('dump.rdb'), 'mine');
    expect(await download('--to', at('dump.rdb'))).toMatchObject({ code: 1 });
    expect(await download('2026-12-25T02-00-09Z', '--to', at('short'))).toMatchObject({ code: 1 });
    await download('redis', '--to', at('now.rdb'));
    expect(readFileSync(at('dump.rdb'), 'utf8')).toBe('mine');
    expect(readFileSync(at('now.rdb'))).toEqual(RDB);
    expect(readdirSync(folder)).toEqual(['dump.rdb', 'now.rdb']);
  });

  it('does not overwrite a file that appears during the download', async () => {
    fakeKubectl(cluster({ instead: () => void writeFileSync(at('now.rdb'), 'mine') }));
    const { code } = await run(['backup', 'download', '--to', at('now.rdb')]);
    expect(code).toBe(1);
    expect(readFileSync(at('now.rdb'), 'utf8')).toBe('mine');
  });

  /** redis-0 lists redis-1 as its replica. */
  const listed = (from: string, to: string): Cluster => ({
    probe: (text) =>
      text.replace('db0', 'slave0:ip=10.0.0.2,port=6379,offset=0\ndb0').replace(from, to),
  });
  it.each<{ name: string; state: Cluster; sources: string[] }>([
    { name: 'the replica is in sync', state: listed('', ''), sources: ['redis-1'] },
    {
      name: "the replica's link is down",
      state: listed('status:up', 'status:down'),
      sources: ['redis-0'],
    },
    {
      name: 'the master has become a replica',
      state: listed('role:master', 'role:slave'),
      sources: [],
    },
    { name: 'the master is lost', state: { isMasterLost: true }, sources: [] },
    { name: 'the release is a migration', state: migration, sources: [] },
  ])('downloads from no replica that may be outdated: $name', async ({ state, sources }) => {
    const calls = fakeKubectl(cluster(state));
    await run(['backup', 'download', '--to', at('now.rdb')]);
    expect(calls.flatMap(({ args }) => (args.includes('dump.sh') ? args[1] : []))).toEqual(sources);
  });

  it.each([
    [[], ['redis-backup']],
    [['--accept-fewer-keys'], []],
    [['--accept-fewer-keys', '--dry-run'], []],
    [['--accept-fewer-keys', '--yes'], ['accept-fewer-keys']],
  ])('lets good backups be pruned only with consent: %j', async (words, jobs) => {
    const instead = ({ args }: Call) => (args[1] === 'jobs.batch' ? '' : undefined);
    const calls = fakeKubectl(cluster({ instead }));
    await run(['backup', 'create', ...words]);
    const started = calls.flatMap(({ line }) => /^create job (\S+)-\w+ \S+$/.exec(line)?.[1] ?? []);
    expect(started).toEqual(jobs);
  });

  it('does not delete an outdated Job while it runs', async () => {
    const labels = { 'app.kubernetes.io/component': 'backup', 'job-name': 'redis-backup-1' };
    const metadata = { name: 'redis-backup-1', labels };
    const found = [
      { kind: 'Job', metadata, spec: { template: { spec: {} } } },
      { kind: 'Pod', metadata, status: { containerStatuses: [{ state: { running: {} } }] } },
    ];
    const instead = ({ args }: Call) => ({ 'jobs.batch,pods': found, 'jobs.batch': '' })[args[1]];
    const calls = fakeKubectl(cluster({ instead }));
    expect((await run(['backup', 'create'])).stderr).toContain('already running');
    expect(calls.filter(({ args }) => args[0] === 'delete')).toEqual([]);
  });

  it('gives up on a helper pod whose node has just failed', async () => {
    let now = Date.now();
    const clock = jest.spyOn(Date, 'now').mockImplementation(() => now);
    const instead = ({ line }: Call) => {
      if (!line.includes('helper=')) return undefined;
      now += 31_000;
      return [{ spec: { nodeName: 'n2' }, status: { phase: 'Pending' } }];
    };
    const calls = fakeKubectl(cluster({ instead }));
    const { stderr } = await run(['backup', 'list']).finally(() => clock.mockRestore());
    expect(stderr).toMatch(/node n2 is not responding; try again\n$/);
    expectNoHelpers(calls);
  });

  it('waits for the backup that is running, and reports why it failed', async () => {
    const { spec } = findObject('CronJob').spec.jobTemplate;
    const { metadata } = spec.template;
    const job = { kind: 'Job', metadata: { ...metadata, name: 'redis-backup-1' }, spec };
    const message = `2026/12/24 02:00:09 CRITICAL: Failed to create file system for \
"store:backups/redis": operation error S3: HeadObject, https response error StatusCode: 403, \
RequestID: , HostID: , api error Forbidden: Forbidden
2026-12-24T02:00:09Z upload.sh: No backup: cannot list the store. Earlier backups are unchanged.
`;
    const terminated = { exitCode: 1, message };
    const instead = ({ line }: Call) => {
      if (line.startsWith('get jobs.batch,pods')) return [job];
      if (line.startsWith('get jobs.batch redis-backup-1'))
        return { ...job, status: { conditions: [{ type: 'Failed', status: 'True' }] } };
      if (!line.includes('job-name=redis-backup-1')) return undefined;
      return [{ status: { containerStatuses: [{ state: { terminated } }] } }];
    };
    const calls = fakeKubectl(cluster({ instead }));
    expect((await run(['backup', 'create', '--yes'])).stderr).toMatch(
      /failed: No backup: cannot list the store\. Earlier.* \(HTTP 403 Forbidden: Forbidden\)\n$/,
    );
    expect(calls.filter(({ line }) => /^create (?!.*--dry-run)/.test(line))).toEqual([]);
  });
});

describe('promote', () => {
  const emptied = (pods: RegExp) => (text: string, pod: string) =>
    pods.test(pod) ? text.replace(/db0.*/, '') : text;
  const chosen = (calls: readonly Call[]) =>
    calls.filter(({ line }) => line.endsWith('/choose-copy.sh')).map(({ args }) => args[1]);

  it.each<[string[], Cluster, number | undefined]>([
    [[], { isMasterLost: true }, 2],
    [['--to', 'redis-0'], { isMasterLost: true }, 1],
    [['--to', 'redis-1', '--dry-run'], { isMasterLost: true }, undefined],
    [['--to', 'redis-1'], {}, 1],
    [['--to', 'redis-1'], { isMasterLost: true, probe: emptied(/1/) }, 1],
    [['--to', 'redis-1'], { isMasterLost: true, probe: emptied(/./) }, 1],
    [[], {}, undefined],
  ])('--yes %j promotes nobody in %j', async (words, state, code) => {
    const calls = fakeKubectl(cluster(state));
    expect((await run(['promote', '--yes', ...words])).code).toBe(code);
    expect(chosen(calls)).toEqual([]);
  });

  it.each([
    ['wait=redis-1 is loading', /redis-1 is loading/],
    ['wait=Too few Sentinels agree', /Too few Sentinels agree/],
    ['stale', /choose redis-2 with --to/],
  ])('does not offer a copy if status.sh prints %s', async (text, message) => {
    const table = text === 'stale' ? COPIES.replace('replica', text) : `${COPIES}${text}\n`;
    const instead = ({ line }: Call) => (line.includes('/status.sh') ? table : undefined);
    fakeKubectl(cluster({ isMasterLost: true, instead }));
    expect((await run(['promote', '--yes'])).stderr).toMatch(message);
  });

  it('prints its plan with --dry-run -o json', async () => {
    const calls = fakeKubectl(cluster({ isMasterLost: true }));
    const { output = '' } = await run('promote --dry-run -o json --to redis-2'.split(' '));
    expect(JSON.parse(output)).toMatchObject({
      dryRun: true,
      next: 'redis-2',
      notes: [expect.stringContaining('TIE')],
      candidates: ['redis-1', 'redis-2'],
      copies: [{ pod: 'redis-0', state: 'down' }, { keys: 7 }, { keys: 7 }],
    });
    expect(chosen(calls)).toEqual([]);
  });

  it('allows no second master beside the source of a migration', async () => {
    const calls = fakeKubectl(cluster(migration));
    expect((await run(['promote', '--yes', '--to', 'redis-1'])).stderr).toContain('take over');
    expect(chosen(calls)).toEqual([]);
  });

  it('promotes a replica while the first member keeps crashing', async () => {
    const instead = ({ args }: Call) =>
      args[1] === 'redis-0' && args.includes('--fields')
        ? failed('error: unable to upgrade connection: container not found ("redis")\n')
        : undefined;
    const calls = fakeKubectl(cluster({ isMasterLost: true, instead }));
    await run(['promote', '--yes', '--to', 'redis-1', '--no-save']);
    expect(chosen(calls)).toEqual(['redis-1']);
  });

  it('first saves the other snapshots, and the files of a server that waits', async () => {
    const table = COPIES.replace('down     -', 'down - - complete');
    const instead = ({ line }: Call) => {
      // As while a damaged file crashes that server.
      if (/^exec redis-0 --container=redis .*tar -cf/.test(line))
        return failed('error: unable to upgrade connection: container not found ("redis")\n');
      return line.includes('/status.sh') ? table : undefined;
    };
    const waiting = `=== members\n${ADDRESSES.join(' ')}\n`;
    const probe = (text: string, pod: string) => (pod === 'redis-0' ? waiting : text);
    fakeKubectl(cluster({ isMasterLost: true, instead, probe }));
    const cwd = process.cwd();
    process.chdir(folder);
    const promotion = run(['promote', '--yes', '--to', 'redis-1']);
    expect((await promotion.finally(() => process.chdir(cwd))).code).toBeUndefined();
    const saved = readdirSync(folder).filter((file) => file.includes('before-promote'));
    expect(saved.join()).toMatch(/^redis-0-\S+\.tar,redis-2-\S+\.rdb$/);
    expect(readFileSync(at(saved[1]))).toEqual(RDB);
  });

  it('overwrites no copy that it could not save', async () => {
    const instead = ({ args, line }: Call) =>
      args[1] === 'redis-2' && line.includes('dump.sh') ? failed('no space left') : undefined;
    const calls = fakeKubectl(cluster({ isMasterLost: true, instead }));
    expect((await run(['promote', '--yes', '--to', 'redis-1'])).stderr).toContain('--no-save');
    expect(chosen(calls)).toEqual([]);
  });
});

describe.each([
  'backup create -y',
  'backup list',
  'backup download',
  'restore latest -y',
  'promote',
])('%s ends with one sentence', (line) => {
  it.each<[string, Cluster['instead'], RegExp]>([
    ['without a release', when('statefulsets.apps', []), /no release/],
    [
      'without rights',
      ({ args }) => (/create|exec/.test(args[0]) ? forbidden('create', 'things') : undefined),
      /jo is not allowed to create things/,
    ],
  ])('%s', async (_, instead, reason) => {
    fakeKubectl(cluster({ instead }));
    const { code, stderr = '' } = await run(line.split(' '));
    expect(stderr.slice(stderr.indexOf('cdk8s-redis-ha: '))).toMatch(/^[^\n]+\n$/);
    expect(stderr).toMatch(reason);
    expect(code).toBe(1);
  });
});
