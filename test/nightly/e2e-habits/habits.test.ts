// The table "Use kubectl and Helm directly" in docs/how-to/operate.md. Each cell runs while clients
// write, takes the way on that the table gives, and must lose no acknowledged write.

import { Engine, Redis, RedisCluster } from '../../../lib';
import { createChart } from '../../support';
import { sessionWith } from '../../support/e2e/cli-session';
import { run } from '../../support/e2e/command';
import { CHART } from '../../support/e2e/helm-session';
import { SentinelRelease } from '../../support/e2e/sentinel-release';
import { busSecret, ShardedRelease } from '../../support/e2e/sharded-release';
import { describeReport, type Load, openReconnectingWriter } from '../../support/load';
import { until } from '../../support/servers/poll';

interface Column {
  readonly name: string;
  readonly props: object;
  /** The pods of one StatefulSet. */
  readonly pods: number;
  /** Each cell starts when the new members are ready, and the one server is still the master. */
  readonly grows?: boolean;
  readonly hasShards?: boolean;
  /** Only a rollback differs with Helm. helm.test.ts has those of three members. */
  readonly usesHelm?: boolean;
}

const metrics = { enabled: false };
const ONE_SERVER = { members: 1, metrics };
/** Helm would ask for a confirmation to close port 6379 of the Service `redis`. */
const GROWN = { members: 3, proxy: { replicas: 1 }, metrics, services: { clientRedisPort: true } };

const COLUMNS: Column[] = [
  { name: 'one server', props: ONE_SERVER, pods: 1 },
  { name: 'a growth', props: GROWN, pods: 3, grows: true },
  { name: 'three members', props: GROWN, pods: 3 },
  { name: 'shards', props: { development: true, metrics }, pods: 2, hasShards: true },
  { name: 'Helm, one server', props: ONE_SERVER, pods: 1, usesHelm: true },
  { name: 'Helm, a growth', props: GROWN, pods: 3, grows: true, usesHelm: true },
];

const ENGINE = Engine.valkey('9.1');
const PASSWORD = 'a-password';
const PACED = { writers: 1, pauseMilliseconds: 100, startMilliseconds: 120_000 };
const NO_MEMBER = 'waiting: this pod is not a member';
const STALE = 'waiting: this volume is from a release of several members';

describe.each(COLUMNS)('$name:', ({ name, props, pods, grows, hasShards, usesHelm }) => {
  const release = hasShards ? new ShardedRelease(ENGINE) : new SentinelRelease(ENGINE);
  const { step, variant, attempt } = sessionWith(release, { engine: { valkey: '9.1' } });
  const statefulSet = hasShards ? 'redis-shard0' : 'redis';
  /** Follows the Service `redis-master`, as its host name would. */
  const server = { host: '', port: 6379 };

  const kubectl = (words: string) => release.kubectl(words);
  const helm = (...words: string[]) => run('helm', [...words, '-n', release.namespace]);
  const scale = (count: number) => kubectl(`scale sts/${statefulSet} --replicas=${count}`);
  const eventually = (what: string, check: () => Promise<boolean>) =>
    until(what, 300, check, undefined, 2000);
  const expectLog = (pod: string, line: string) =>
    eventually(line, async () => (await kubectl(`logs ${pod}`)).includes(line));
  const expectCount = (field: string, count: number) =>
    eventually(`${count} ${field}`, async () => {
      return Number(await release.field(`sts/${statefulSet}`, `.status.${field}`)) === count;
    });

  function deploy(settings = props): Promise<string> {
    if (usesHelm) {
      const values = variant('values.yaml', settings);
      return helm('upgrade', '--install', 'redis', CHART, '-f', values, '--force-conflicts');
    }
    const chart = createChart();
    const Topology = hasShards ? RedisCluster : Redis;
    new Topology(chart, 'redis', { engine: ENGINE, ...settings });
    // Reading the cluster's schema would take most of the test's CPU.
    return release.kubectl('apply --validate=false --openapi-patch=false -f -', ...chart.toJson());
  }

  const change = () => deploy({ ...props, redisConfig: { timeout: 900 } });

  function revert(): Promise<string> {
    if (usesHelm) return helm('rollback', 'redis', '--force-conflicts');
    return deploy(grows ? ONE_SERVER : props);
  }

  /** A rollout leaves the pods below this ordinal alone. Each deploy resets it to 0. */
  function setPartition(partition: number): Promise<string> {
    const patch = { spec: { updateStrategy: { rollingUpdate: { partition } } } };
    return kubectl(`patch sts/redis -p ${JSON.stringify(patch)}`);
  }

  const holdOldPod = () => setPartition(1);
  const resumeGrowth = () => setPartition(0);

  async function expectProblem(): Promise<void> {
    expect((await attempt('status')).code).not.toBe(0);
  }

  /** Waits until the release takes writes. */
  async function startClients(): Promise<Load[]> {
    await release.rolledOut();
    if (hasShards) {
      await release.locate();
      await release.settled(300);
      return [await release.load(PACED)];
    }
    server.host = await release.address('redis-master');
    const options = { ...PACED, server, password: PASSWORD, sentinels: [], masterName: 'redis' };
    const connect = () => openReconnectingWriter(server, options);
    return [await release.load(options), await release.load({ ...options, connect })];
  }

  async function reinstallOneServer(): Promise<void> {
    if (usesHelm) await helm('uninstall', 'redis', '--ignore-not-found');
    await kubectl('delete sts,deployment,pod,service,pvc --all');
    await deploy(ONE_SERVER);
  }

  async function beginGrowth(): Promise<void> {
    await deploy();
    await holdOldPod();
    await release.available();
    expect(await release.field('pod/redis-0', '.spec.containers[*].name')).not.toMatch('sentinel');
  }

  async function expectNothingLost(habit: string, loads: Load[]): Promise<void> {
    for (const newClient of await startClients()) await newClient.stop();
    for (const load of loads) {
      const report = await load.finish('nodes' in release.connection ? release.connection : {});
      process.stderr.write(`figure: ${describeReport(`${name}, ${habit}`, report)}\n`);
      expect(report).toMatchObject({ lost: 0, setbacks: [] });
    }
  }

  function row(habit: string, act: () => Promise<unknown>): void {
    step(habit, async () => {
      await (grows ? reinstallOneServer() : deploy());
      const loads = await startClients();
      await release.available();
      if (grows) await beginGrowth();
      for (const load of loads) await load.acknowledged(5);
      await act();
      if (grows) await resumeGrowth();
      await expectNothingLost(habit, loads);
    });
  }

  beforeAll(async () => {
    await kubectl(`create secret generic redis --from-literal=redis-password=${PASSWORD}`);
    if (hasShards) await release.kubectl('create -f -', busSecret());
  });

  row('revert half way', async () => {
    if (!grows) {
      await change();
      await expectCount('updatedReplicas', 1);
    }
    await revert();
    await expectCount('replicas', grows ? 1 : pods);
  });

  row('revert afterward', async () => {
    await (grows ? resumeGrowth() : change());
    await release.rolledOut();
    await revert();
    if (!grows) return;
    await expectLog('redis-0', STALE);
    await deploy();
    await kubectl('delete pod redis-0');
  });

  if (usesHelm) return;

  row('scale up', async () => {
    await scale(pods + 1);
    await expectLog(`${statefulSet}-${pods}`, NO_MEMBER);
    await expectProblem();
    await scale(pods);
    await expectCount('replicas', pods);
  });

  for (const count of pods === 1 ? [0] : [1, 0])
    row(`scale to ${count} and back`, async () => {
      await scale(count);
      // Users have no partition, which would keep pod 0 at the old revision, or bring it back so.
      if (grows) await resumeGrowth();
      await expectCount('replicas', count);
      await expectProblem();
      await scale(pods);
    });

  row('rollout restart', () => kubectl('rollout restart sts'));

  // Of the growth, or else of the restart above.
  row('rollout undo', async () => {
    await kubectl('rollout undo sts');
    if (!grows) return;
    await expectLog('redis-2', NO_MEMBER);
    await deploy();
    // With the one server's label, replicas would get writes, and reply READONLY.
    const labels = JSON.parse(await release.field('sts/redis', '.spec.template.metadata.labels'));
    expect(labels['cdk8s-redis-ha/endpoint']).toBe('none');
  });

  row('delete the StatefulSet', async () => {
    const oldUid = await release.field(`sts/${statefulSet}`, '.metadata.uid');
    await kubectl(`delete sts/${statefulSet}`);
    await deploy();
    await eventually('the end of the old pods', async () => {
      const owners = await release.field('pods', '.items[*].metadata.ownerReferences[*].uid');
      return !owners.includes(oldUid);
    });
    // Kubernetes backs off while an old pod still has the name, and does not notice its end.
    await kubectl(`annotate sts/${statefulSet} retry=1`);
  });

  row('delete the Services', async () => {
    await kubectl('delete service --all');
    await deploy();
    if (pods === 1) return;
    await expectProblem();
    await kubectl('delete sts -l cdk8s-redis-ha/release=redis --cascade=orphan');
    await kubectl('delete pod -l cdk8s-redis-ha/release=redis');
    await deploy();
  });

  if (hasShards)
    row('revert a new shard', async () => {
      await deploy({ ...props, shards: 4 });
      await release.locate();
      await release.settled(300);
      await revert();
      await expectLog('deployment/redis-manager', 'removed-shard');
      await deploy({ ...props, shards: 4 });
    });
});
