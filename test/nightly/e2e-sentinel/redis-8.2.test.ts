import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { JsonPatch } from 'cdk8s';
import { BackupStore, Engine } from '../../../lib';
import { IMAGES } from '../../../lib/core/images';
import { PROGRAM } from '../../support/e2e/cli-session';
import { run } from '../../support/e2e/command';
import { FAULTS, type Fault, HANDOVER, nodeFails, throughProxy } from '../../support/e2e/faults';
import { installedSuite } from '../../support/e2e/suite';
import { findMaster } from '../../support/load';
import { asking } from '../../support/load/topology';
import { notRun } from '../../support/not-run';
import { fill, picture } from '../../support/servers/copied-data';
import { until } from '../../support/servers/poll';

// The settings of the release, as they change from test to test.
let settings = { proxy: {}, redisConfig: { 'slowlog-max-len': 128 } };
const { release, scenario } = installedSuite(Engine.redis(IMAGES.redis.tag), settings);

/** The setting that a member runs with. */
const setting = async (pod: string) =>
  (await release.kubectl(`exec ${pod} -c redis -- sh /etc/redis/cli.sh CONFIG GET slowlog-max-len`))
    .trim()
    .split('\n')[1];

scenario('a Job verifies every address of the release', async () => {
  await release.apply({ ...settings, verification: {} });
  await release.kubectl('wait --for=condition=Complete job/redis-verification --timeout=90s');
});

scenario('the Job also verifies port 6379 of the Service `redis`, if it is asked for', async () => {
  await release.kubectl('delete job redis-verification');
  await release.apply({ ...settings, services: { clientRedisPort: true }, verification: {} });
  await release.kubectl('wait --for=condition=Complete job/redis-verification --timeout=90s');
  await release.apply(settings);
  expect(await release.field('service/redis', '.spec.ports[*].port')).toBe('26379');
});

scenario('a pod in another namespace cannot connect', async () => {
  const connects = (host: string, port: number) =>
    release.outside.run(
      `timeout 3 bash -c '< /dev/tcp/${host}/${port}' 2> /dev/null && echo yes || echo no`,
    );
  expect(await connects('$KUBERNETES_SERVICE_HOST', 443)).toBe('yes\n'); // its network works
  const members = release.connection.sentinels.flatMap(({ host }) => [
    connects(host, 6379),
    connects(host, 26379),
  ]);
  expect(new Set(await Promise.all(members))).toEqual(new Set(['no\n']));
});

/** The promises about one of the faults that `npm run faults` also measures. */
function survives(name: keyof typeof FAULTS, fault: Fault = FAULTS[name]): void {
  const { event, inject, outcome } = fault;
  const witness = 'lostConfirmed' in outcome;
  const workers = outcome === HANDOVER;
  scenario(`${event}: nothing is lost${witness ? ' that WAIT confirmed' : ''}`, async () => {
    const clients = name === 'proxy' ? await throughProxy(release) : { witness, workers };
    const report = await release.underLoad(event, (master) => inject(release, master), clients);
    expect(report).toMatchObject(outcome);
    await release.atRest();
  });
}

survives('deleted');
survives('killed');
survives('forced');
// Longer than for the measurements, so that a slow machine has its failover too.
if (process.env.CLUSTER_CUT_NODE) survives('unplugged', nodeFails(10));
else
  notRun(
    'a node that is cut off: CLUSTER_CUT_NODE and CLUSTER_JOIN_NODE are the commands for it, ' +
      "which the node's name follows",
  );

survives('proxy');

scenario(
  'a changed setting reaches one pod after the other, and old ConfigMaps can be deleted meanwhile',
  async () => {
    const files = () => release.kubectl('exec redis-0 -c redis -- sha256sum /etc/redis/redis.conf');
    const before = await files();
    const unused = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: {
        name: 'redis-config-00000000',
        labels: { 'cdk8s-redis-ha/release': 'redis' },
      },
    };
    await release.kubectl('create -f -', unused);
    const report = await release.underLoad('changed setting', async () => {
      settings = { ...settings, redisConfig: { 'slowlog-max-len': 256 } };
      await release.apply(settings);
      await until(
        'the first pod with the change',
        60,
        async () => (await release.field('statefulset/redis', '.status.updatedReplicas')) === '1',
      );
      expect(await files()).toBe(before);
      await deleteOldConfigMaps();
      await release.rolledOut();
    });
    expect(report).toMatchObject(HANDOVER);
    expect(await Promise.all(['redis-0', 'redis-1', 'redis-2'].map(setting))).toEqual([
      '256',
      '256',
      '256',
    ]);
    expect(await release.kubectl('get configmaps -o name')).not.toContain('redis-config-00000000');
  },
);

/** The command of the docs, in the namespace of this test. */
async function deleteOldConfigMaps(): Promise<void> {
  const page = readFileSync(join(__dirname, '../../../docs/how-to/gitops.md'), 'utf8');
  const command = /```sh\n(needed=[\s\S]*?)```/
    .exec(page)?.[1]
    .replaceAll('-n shop', `-n ${release.namespace}`);
  await run('sh', ['-ec', command ?? 'the command is not there']);
}

scenario(
  'a change that does not work stops at the first pod, and `kubectl rollout undo` takes it back',
  async () => {
    const report = await release.underLoad('bad change, and undo', async () => {
      await release.apply(settings, ({ configMap }) =>
        configMap.addJsonPatch(JsonPatch.replace('/data/replica.conf', 'no-such-directive 1\n')),
      );
      const state = '.status.containerStatuses[?(@.name=="redis")].state.waiting.reason';
      await until(
        'redis refuses to start',
        90,
        async () => (await release.field('pod/redis-2', state)) === 'CrashLoopBackOff',
      );
      expect(await Promise.all(['redis-0', 'redis-1'].map(setting))).toEqual(['256', '256']);
      await release.kubectl('rollout undo statefulset/redis');
      await release.rolledOut();
    });
    expect(report.lost).toBe(0);
    expect(await setting('redis-2')).toBe('256');
  },
);

survives('all');

scenario('a backup disturbs no client, and a Job restores it into a new release', async () => {
  const onMaster = async <T>(question: Parameters<typeof asking<T>>[2]) =>
    asking(await findMaster(release.connection), release.connection, question);
  const readStatus = async () =>
    JSON.parse(await run('node', [PROGRAM, 'status', '-o', 'json', '-n', release.namespace]));
  await release.kubectl('create -f -', {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'backups' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  });
  const store = BackupStore.volume('backups');
  await release.apply({ ...settings, backup: { schedule: '0 2 29 2 *', to: store } });
  await release.rolledOut();
  await release.settled();
  await onMaster((redis) => redis.flushall());
  await onMaster((redis) => fill(redis, true));
  const before = await onMaster(picture);

  const report = await release.underLoad('backup', async () => {
    await release.kubectl('create job --from=cronjob/redis-backup now');
    await release.kubectl('wait --for=condition=Complete job/now --timeout=240s');
  });
  expect(report).toMatchObject({ isMasterNew: false, lost: 0, errors: 0 });
  for (const sentinel of release.connection.sentinels)
    expect(
      await asking(sentinel, release.connection, (redis) =>
        redis.call('SENTINEL', 'REPLICAS', 'redis'),
      ),
    ).toHaveLength(2);
  const { keys, file } = (await readStatus()).backups.result;

  await release.remove();
  await release.kubectl('delete persistentvolumeclaim -l app.kubernetes.io/instance=redis');
  await release.apply({ restore: { from: store } });
  await release.kubectl('wait --for=condition=Complete job/redis-restore --timeout=240s');
  await release.settled();
  await release.rolledOut();
  expect(await onMaster(picture)).toMatchObject(before);
  expect((await readStatus()).restore.result).toBe(`${keys} keys from ${file}`);
});

scenario('the release returns to rest', () => release.atRest());
