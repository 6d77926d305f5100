import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { helperJob } from '../../../cli/operations/backup/helper-objects';
import { LIST_SCRIPT } from '../../../cli/operations/backup/store';
import { distributeCommand } from '../../../cli/topology/cluster/backup';
import { loadCommand, replaceCommand } from '../../../cli/topology/sentinel/backup';
import { BackupStore } from '../../../lib';
import { textFile } from '../../../lib/core';
import { renderWaitScript } from '../../../lib/network/wait-script';
import { templateOn } from '../../support/chart/api-server';
import { HELMS } from '../../support/chart/helm';
import { renderStandIn } from '../../support/chart/stand-in';
import { POD_FILES } from '../../support/scripts';
import { requireEngine } from '../../support/servers/engines';
import { runJob } from '../../support/servers/job';
import { type Container, writeFiles } from '../../support/servers/kubelet';
import { TEST_HOST } from '../../support/servers/network';
import { until } from '../../support/servers/poll';
import { LocalRelease } from '../../support/servers/release';
import { LocalShards } from '../../support/servers/shards';
import { SOURCE_MASTER, SourceServers } from '../../support/servers/source-servers';
import { JOB, type LocalWorkloads, PASSWORD } from '../../support/servers/workloads';

// Some network plugins refuse a new pod's connections until they have learned its labels. Every
// Job, hook, init container and helper pod, of both topologies, must outlast that.

jest.setTimeout(400_000);

const REFUSAL_SECONDS = 10;
/** The number of the address of the test itself, which also serves the bucket. */
const STORE = TEST_HOST;
/** An RDB file with one key. A checksum of zero is not verified. */
const DUMP = Buffer.from(`REDIS0009\xfe\x00\x00\x03key\x05value\xff${'\x00'.repeat(8)}`, 'latin1');

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

/** Starts the work while the address of the Jobs is cut off, and expects it to succeed later. */
async function expectToOutlast(
  { network, numbers }: LocalWorkloads,
  work: () => Promise<{ code: number | null }>,
): Promise<void> {
  network.refuse(JOB, [...numbers, SOURCE_MASTER, STORE]);
  const result = work();
  expect(await Promise.race([result, sleep(REFUSAL_SECONDS * 1000, 'waits')])).toBe('waits');
  network.heal();
  const ended = await result;
  expect(ended).toEqual({ ...ended, code: 0 });
}

/** A release that has not started, with a bucket that contains DUMP. */
async function createRelease() {
  const release = new LocalRelease({
    engine: requireEngine('redis-8.2'),
    secrets: {
      redis: { 'redis-password': PASSWORD },
      store: { 'access-key-id': 'a-key-id', 'secret-access-key': 'a-secret-key' },
    },
  });
  cleanups.push(() => release.close());
  const bucket = join(release.folder, 'store', 'backups');
  mkdirSync(bucket, { recursive: true });
  writeFileSync(join(bucket, 'dump.rdb'), DUMP);
  const address = `${release.network.address(STORE)}:9000`;
  const options = ['--addr', address, '--auth-key', 'a-key-id,a-secret-key'];
  const server = spawn('rclone', ['serve', 's3', join(bucket, '..'), ...options]);
  cleanups.push(() => server.kill('SIGKILL'));
  await untilListening(server);
  const store = BackupStore.s3({
    bucket: 'backups',
    endpoint: `http://${address}`,
    secret: 'store',
  });
  return { release, store };
}

async function untilListening(server: ChildProcess): Promise<void> {
  let log = '';
  server.stderr?.on('data', (data) => (log += data));
  const isListening = () => log.includes('Starting s3 server');
  await until('the store listens', 60, isListening, () => log);
}

function createShards(): LocalShards {
  const backup = { schedule: '@daily', to: BackupStore.volume('backups') };
  const release = new LocalShards({
    engine: requireEngine('valkey-9.1'),
    redis: { development: true, membersPerShard: 1, backup },
  });
  cleanups.push(() => release.close());
  return release;
}

async function start(release: LocalWorkloads): Promise<void> {
  release.start();
  await release.settled(240);
}

function startSource(release: LocalRelease): SourceServers {
  const servers = new SourceServers(release, requireEngine('redis-8.2'), 'server');
  cleanups.push(() => servers.close());
  return servers;
}

/** Starts a helper pod of the command line, with DUMP in /run/input. */
async function startHelper(
  release: LocalWorkloads,
  server: { connectsToMembers: boolean },
): Promise<Container> {
  const { template } = release.member(0).statefulSet.spec;
  const plan = { template, container: 'redis', scratch: 'data', server };
  const { spec } = JSON.parse(JSON.stringify(helperJob(release, 'helper', plan))).spec.template;
  spec.containers[0].volumeMounts.push({ name: 'input', mountPath: '/run/input' });
  const input = mkdtempSync(join(release.folder, 'input-'));
  writeFileSync(join(input, 'dump.rdb'), DUMP);
  const pod = release.run('redis-helper-x7k2p', JOB, spec, { input });
  cleanups.push(() => pod.crash());
  const helper = pod.container('helper');
  await until('the helper', 60, async () => (await helper.exec(['true'])).code === 0);
  return helper;
}

/** A command that gets its standard input from a piece of shell code. */
const piped = (code: string, command: string[]) => ['sh', '-c', `${code} | "$@"`, 'sh', ...command];

/** Runs the script of an application's init container in a pod with the address of the Jobs. */
async function expectInitToOutlast(release: LocalWorkloads, check: string, env: string[]) {
  await start(release);
  const pod = await startHelper(release, { connectsToMembers: true });
  const wait = (password: string, seconds: number) => {
    const passwords = [`REDIS_PASSWORD=${password}`, `REDIS_SENTINEL_PASSWORD=${password}`];
    const script = ['timeout', String(seconds), 'sh', '-c', renderWaitScript(check)];
    return pod.exec(['env', ...env, ...passwords, ...script]);
  };
  await expectToOutlast(release, () => wait(PASSWORD, 120));
  const rejected = await wait('wrong', 5);
  expect(rejected.code).not.toBe(0);
  expect(rejected.output).toContain('WRONGPASS');
}

/** By the script that makes the first connection of a new pod, or the first one to it. */
const SCENARIOS: Record<string, () => Promise<void>> = {
  async 'backup.sh'() {
    const { release, store } = await createRelease();
    release.apply({ backup: { schedule: '@daily', to: store } });
    await start(release);
    await expectToOutlast(release, () => runJob(release, 'backup'));
  },

  // The store's own policy may arrive later than that of the members.
  async 'upload.sh'() {
    const { release, store } = await createRelease();
    release.apply({ backup: { schedule: '@daily', to: store } });
    const backup = writeFiles(join(release.folder, 'dump'), { 'dump.rdb': 'data', loaded: '1 0' });
    const options = { volumes: { backup }, only: ['upload'] };
    await expectToOutlast(release, () => runJob(release, 'backup', options));
  },

  async 'archive.sh'() {
    const release = createShards();
    await start(release);
    await expectToOutlast(release, () => runJob(release, 'backup'));
  },

  async 'download.sh'() {
    const { release, store } = await createRelease();
    release.apply({ restore: { from: store, backup: 'dump.rdb' } });
    await expectToOutlast(release, () => runJob(release, 'restore', { only: ['download'] }));
  },

  // It is the first to connect if the store is a PVC.
  async 'restore.sh'() {
    const { release } = await createRelease();
    release.apply({ restore: { from: BackupStore.volume('backups'), backup: 'dump.rdb' } });
    release.start();
    const claims = { backups: join(release.folder, 'store', 'backups') };
    await expectToOutlast(release, () => runJob(release, 'restore', { claims }));
  },

  // Also the pod of `helm test`.
  async 'verify.sh'() {
    const { release } = await createRelease();
    release.apply({ verification: {}, metrics: { enabled: false } });
    await start(release);
    await expectToOutlast(release, () => runJob(release, 'verification'));
  },

  async 'copy.sh'() {
    const { release } = await createRelease();
    release.apply({ copy: { from: startSource(release).source } });
    await start(release);
    await expectToOutlast(release, () => runJob(release, 'copy'));
  },

  async 'adopt.sh'() {
    const { release } = await createRelease();
    const env = { OLD_SERVERS: startSource(release).hosts.join(' ') };
    const values = { adopt: {}, proxy: {}, engine: { redis: '8.2' } };
    const chart = await templateOn(await renderStandIn(), values, { program: HELMS[0] });
    if (chart.objects === undefined) throw new Error(chart.refusal);
    release.manifests = chart.objects;
    await expectToOutlast(release, () => runJob(release, 'adopt', { env }));
  },

  async 'wait-for-master.sh'() {
    const { release } = await createRelease();
    await expectInitToOutlast(release, textFile('sentinel/connection', 'wait-for-master.sh'), [
      `REDIS_SENTINELS=${release.network.address(0)}:26379`,
      'REDIS_SENTINEL_MASTER=redis',
    ]);
  },

  async 'wait-for-master.sh, with a host'() {
    const { release } = await createRelease();
    await expectInitToOutlast(release, textFile('sentinel/connection', 'wait-for-master.sh'), [
      `REDIS_HOST=${release.network.address(0)}`,
      'REDIS_PORT=6379',
    ]);
  },

  async 'wait-for-cluster.sh'() {
    const release = createShards();
    await expectInitToOutlast(release, textFile('cluster/connection', 'wait-for-cluster.sh'), [
      `REDIS_HOST=${release.network.address(0)}`,
      'REDIS_PORT=6379',
    ]);
  },

  async 'load.sh'() {
    const { release } = await createRelease();
    await start(release);
    const helper = await startHelper(release, { connectsToMembers: false });
    const loaded = await helper.exec(piped('cat /run/input/dump.rdb', loadCommand(DUMP.length)));
    expect(loaded.output).toContain('keys=1');
    const master = release.pod(await release.settled()).container('redis');
    const replace = piped('printf r', replaceCommand(release.network.address(JOB)));
    await expectToOutlast(release, () => master.exec(replace));
  },

  async 'distribute.sh'() {
    const release = createShards();
    await start(release);
    const helper = await startHelper(release, { connectsToMembers: true });
    const TARGETS = `${release.network.address(0)}/0-16383`;
    const check = distributeCommand('check', { BYTES: '', FILES: '', TARGETS });
    await expectToOutlast(release, () => helper.exec(piped('true', check)));
  },

  async 'the helper that lists the store'() {
    const { release, store } = await createRelease();
    release.apply({ backup: { schedule: '@daily', to: store } });
    const command = ['sh', '-c', LIST_SCRIPT];
    await expectToOutlast(release, async () => {
      const result = await runJob(release, 'backup', { only: ['upload'], command });
      expect(result.log).toMatch(/^shop\.redis\.\w{8}\n\d+;dump\.rdb$/m);
      return result;
    });
  },
};

test.each(Object.keys(SCENARIOS))('%s outlasts refused connections', (name) => SCENARIOS[name]());

test('every script of a Job, an init container or a helper pod has a scenario', () => {
  const runsInNewPod =
    /^\. \/etc\/redis\/(job|store)\.sh|^# Called by: .*(init container|helper pod)/m;
  const scripts = Object.keys(POD_FILES)
    .filter((path) => runsInNewPod.test(POD_FILES[path]))
    .map((path) => basename(path));
  const withoutConnections = ['replace-files.sh'];
  expect(scripts.filter((script) => !(script in SCENARIOS))).toEqual(withoutConnections);
});
