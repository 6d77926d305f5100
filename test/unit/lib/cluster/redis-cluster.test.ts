import { App, Chart, Testing } from 'cdk8s';
import {
  Auth,
  BackupStore,
  Engine,
  k8s,
  Peer,
  RedisCluster,
  type RedisClusterProps,
  Tls,
} from '../../../../lib';
import {
  createChart,
  find,
  type Kind,
  type Manifest,
  mountedFiles,
  ofKind,
} from '../../../support';
import { faults } from '../../../support/schema';
import { findUnmetTimings, shellCode } from '../../../support/scripts';

function render(props: RedisClusterProps = {}, use?: (cluster: RedisCluster) => void) {
  const chart = createChart('shop');
  const cluster = new RedisCluster(chart, 'cache', props);
  use?.(cluster);
  const objects: Manifest[] = Testing.synth(chart);
  const files = mountedFiles(objects, find(objects, 'StatefulSet', 'cache-shard0'));
  return {
    objects,
    find: <K extends Kind>(kind: K, name: string) => find(objects, kind, name),
    files,
    warnings: cluster.warnings,
    pod: find(objects, 'StatefulSet', 'cache-shard0').spec.template.spec,
  };
}

const SECURED = { auth: Auth.acl(), tls: Tls.fromSecret('cache-tls') };

test.each<RedisClusterProps>([{ shards: 4 }, { shards: 32 }, { drainingShards: 1 }])(
  'scaling to %j changes no object but the manager',
  (props) => {
    const { find } = render({ ...SECURED, ...props });
    const changed = render(SECURED).objects.filter(
      (object) =>
        JSON.stringify(object) !== JSON.stringify(find(object.kind, object.metadata.name)),
    );
    expect(changed.map(({ kind }) => kind)).toEqual(['Deployment']);
  },
);

test('only Redis 8.12 and later without a password or TLS are told to start with an unprotected bus', () => {
  const conf = (props: RedisClusterProps) => render(props).files['cluster.conf'];
  const engine = Engine.redis('8.12.0');
  const auth = Auth.none();
  expect(conf({ engine, auth })).toContain('cluster-bus-port-protected-mode no');
  for (const props of [
    { engine, ...SECURED },
    { engine },
    { engine: Engine.redis('8.10'), auth },
    {},
  ])
    expect(conf(props)).not.toContain('protected-mode');
});

test('the longest name works with the most shards', () => {
  const chart = new Chart(new App(), 'test');
  new RedisCluster(chart, 'cache', { name: 'a'.repeat(44), shards: 32, membersPerShard: 3 });
  const objects: Manifest[] = Testing.synth(chart);
  expect(objects.flatMap(faults)).toEqual([]);
  const sets = ofKind(objects, 'StatefulSet');
  expect(Math.max(...sets.map(({ metadata }) => metadata.name.length))).toBe(52);
});

test('each Service comes before the pods that need its address', () => {
  const known = new Set<string>();
  for (const object of render().objects) {
    if (object.kind === 'Service') known.add(object.metadata.name.toUpperCase());
    for (const [, name] of JSON.stringify(object).matchAll(/\$\((\w+)_SERVICE_HOST\)/g))
      expect(known).toContain(name.replaceAll('_', '-'));
  }
});

test('no client, however it is allowed, reaches the bus', () => {
  const { find } = render({}, (cluster) => cluster.allowFrom(Peer.podsIn('keda')));
  const { podSelector, ingress } = find('NetworkPolicy', 'cache').spec;
  const toBus = ingress.filter(({ ports }) => ports.some(({ port }) => port === 16379));
  expect(toBus.map(({ from }) => from)).toEqual([[{ podSelector }]]);
});

test('synth warns of a bus that nothing protects', () => {
  const networkPolicy = { enabled: false };
  expect(render({ networkPolicy, ...SECURED }).warnings).toEqual([]);
  expect(render({ networkPolicy }).warnings).toEqual([]);
  const open = render({ networkPolicy, auth: Auth.none() });
  expect(open.warnings).toEqual([expect.stringContaining('16379')]);
});

test('a version with a TLS vulnerability is refused if the bus needs a key', () => {
  const engine = Engine.redis('8.6.2');
  expect(() => render({ engine })).toThrow('CVE-');
  expect(() => render({ engine, auth: Auth.none() })).not.toThrow();
});

test('synth warns that four shards do not survive the loss of one of three nodes', () => {
  expect(render({ shards: 5 }).warnings).toEqual([]);
  expect(render({ shards: 4 }).warnings).toEqual([expect.stringContaining('three nodes')]);
});

test('a connected workload gets a login, waits for the cluster, and is not restarted by scaling', () => {
  const connected = (shards: number) =>
    render({ shards, ...SECURED }, (cluster) => {
      const template = { spec: { containers: [{ name: 'app', image: 'app:1' }] } };
      const spec = { selector: {}, template };
      cluster.connect(
        new k8s.KubeDeployment(Chart.of(cluster), 'app', { metadata: { name: 'app' }, spec }),
        { waitForMaster: true },
      );
    }).find('Deployment', 'app').spec.template.spec;
  const { containers, initContainers } = connected(3);
  expect(containers[0].env).toEqual(
    expect.arrayContaining([
      { name: 'REDIS_CLUSTER_NODES', value: 'cache.shop.svc:6379' },
      { name: 'REDIS_USERNAME', value: 'app' },
      { name: 'REDIS_TLS', value: 'true' },
    ]),
  );
  expect(initContainers.map(({ name }) => name)).toEqual(['wait-for-cache']);
  expect(connected(5)).toEqual(connected(3));
});

describe('the scripts', () => {
  it.each(['2s', '4s', '30s'])(
    'meet their timing requirements at a nodeTimeout of %s',
    (nodeTimeout) => {
      const { files, pod } = render({ failover: { nodeTimeout } });
      expect(findUnmetTimings(files, pod)).toEqual([]);
    },
  );

  it.each([{}, { engine: Engine.redis('8.8.3'), ...SECURED }])(
    'are all in the ConfigMaps',
    (props) => {
      const { files, objects } = render(props);
      const pods = objects.filter(({ kind }) => kind !== 'ConfigMap');
      const text = `${Object.values(files).map(shellCode)}${JSON.stringify(pods)}`;
      const used = [...text.matchAll(/\/etc\/redis\/([\w-]+\.\w+)/g)].map(([, name]) => name);
      expect(Object.keys(files)).toEqual(expect.arrayContaining(used));
    },
  );
});

describe('a backup', () => {
  const backup = { schedule: '@daily', to: BackupStore.volume('backups') };

  it('is one CronJob that reaches all shards, and scaling changes no member', () => {
    const [three, four] = [3, 4].map((shards) => render({ backup, shards }));
    expect(four.pod).toEqual(render().pod);
    expect(ofKind(four.objects, 'CronJob')).toHaveLength(1);
    expect(JSON.stringify(four.find('CronJob', 'cache-backup'))).toContain('CACHE_SHARD3_1');
    const [{ to }] = three.find('NetworkPolicy', 'cache-backup').spec.egress;
    expect(to).toEqual([{ podSelector: three.find('NetworkPolicy', 'cache').spec.podSelector }]);
  });

  it('needs scratch space for all shards', () => {
    const scratchVolume = { size: '3Gi' };
    render({ backup: { ...backup, scratchVolume } });
    expect(() => render({ shards: 4, backup: { ...backup, scratchVolume } })).toThrow(/use 4Gi/);
  });
});

test('the members of a shard must spread over the nodes, and those of all shards should', () => {
  const { find, pod } = render();
  const overNodes = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname' };
  const ofShard = find('StatefulSet', 'cache-shard0').spec.selector;
  const ofRelease = { matchLabels: find('Service', 'cache').spec.selector };
  expect(pod.affinity).toBeUndefined();
  expect(pod.topologySpreadConstraints.slice(1)).toEqual([
    { ...overNodes, whenUnsatisfiable: 'DoNotSchedule', labelSelector: ofShard },
    { ...overNodes, whenUnsatisfiable: 'ScheduleAnyway', labelSelector: ofRelease },
  ]);
});
