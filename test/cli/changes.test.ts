import { Chart, Testing } from 'cdk8s';
import { type Changes, changesOf } from '../../cli/diff';
import { Engine, ExternalRedis, type RedisProps, RedisServiceType, RedisStorage } from '../../lib';
import { render } from '../support';

/** What an apply does to a release with one set of props that gets another one. */
const changes = (before: RedisProps, after: RedisProps, namespace = 'shop'): Changes =>
  changesOf(render(before, 'redis', namespace).objects, render(after, 'redis', namespace).objects);

const NONE: Changes = { impossible: [], pods: [], left: [], others: [] };

test('the same props change nothing', () => {
  expect(changes({ members: 5 }, { members: 5 })).toEqual(NONE);
});

test('a setting of the server replaces the pods, and the changed file is the reason', () => {
  expect(changes({}, { redisConfig: { hz: 20 } })).toEqual({
    ...NONE,
    pods: [
      {
        what: 'redis-2, redis-1 and redis-0 are replaced, one after the other (redis.conf)',
        advice: 'the master hands over before its pod stops',
      },
    ],
  });
});

test('the files of earlier versions, which stay on the cluster, count for nothing', () => {
  const [first, second, third] = [10, 20, 30].map((hz) =>
    render({ redisConfig: { hz } }, 'redis', 'shop'),
  );
  const { pods, left, others } = changesOf(
    [first.configMap, ...second.objects, third.configMap],
    second.objects,
  );
  expect([pods, left, others]).toEqual([[], [], []]);
});

test('a change that the pods do not have replaces none', () => {
  expect(changes({}, { services: { client: { type: RedisServiceType.LOAD_BALANCER } } })).toEqual({
    ...NONE,
    others: [{ what: 'Service redis: spec.type: nothing -> LoadBalancer' }],
  });
});

test('a release that no longer follows another server has to have taken over before', () => {
  const from = ExternalRedis.server({ host: 'redis.old.svc' });
  expect(changes({ migration: { from } }, {}).pods).toContainEqual({
    what: 'the release redis does not follow another server any more',
    advice: expect.stringContaining('run take-over.sh before'),
  });
  expect(changes({}, { migration: { from } }).pods).not.toContainEqual(
    expect.objectContaining({ what: expect.stringContaining('does not follow') }),
  );
});

test('an object of a chart with the same name is named, because a plain apply would keep its selector', () => {
  const after = render({}, 'redis', 'shop').objects;
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'redis', namespace: 'shop', labels: { chart: 'redis-ha' } },
  };
  const { others } = changesOf([service], after);
  expect(others[0]).toEqual({
    what: 'taken from another owner: Service redis',
    advice: expect.stringContaining('--server-side'),
  });
  expect(others[1].what).not.toContain('Service redis,');
});

test('a single member has nobody to hand over to', () => {
  const advice = (storage: RedisStorage) =>
    changes({ members: 1, storage }, { members: 1, storage, redisConfig: { hz: 20 } }).pods[0]
      .advice;
  expect(advice(RedisStorage.persistentVolumeClaim({ size: '8Gi' }))).toBe(
    'clients wait until the pod is back',
  );
  expect(advice(RedisStorage.emptyDir())).toMatch(/^the data is lost: /);
});

test('Kubernetes refuses another size of the claims, and the how-to has the way', () => {
  const { impossible } = changes(
    {},
    { storage: RedisStorage.persistentVolumeClaim({ size: '20Gi' }) },
  );
  expect(impossible).toEqual([
    {
      what: 'StatefulSet redis: volumeClaimTemplates.data.spec.resources.requests.storage: 8Gi -> 20Gi',
      advice: expect.stringContaining('docs/how-to/operate.md#change-the-size'),
    },
  ]);
});

test.each<[string, RedisProps]>([
  [
    'another storage class',
    { storage: RedisStorage.persistentVolumeClaim({ size: '8Gi', storageClassName: 'fast' }) },
  ],
  ['a smaller volume', { storage: RedisStorage.persistentVolumeClaim({ size: '5Gi' }) }],
  ['no claims', { storage: RedisStorage.emptyDir() }],
])('Kubernetes refuses %s', (_, props) => {
  expect(changes({}, props).impossible).toEqual([
    {
      what: expect.stringContaining('volumeClaimTemplates'),
      advice: expect.stringMatching(/^keep the old value/),
    },
  ]);
});

test.each(['selector', 'serviceName', 'podManagementPolicy'])(
  'Kubernetes refuses another %s, from a tool or a new major version',
  (field) => {
    const { objects } = render();
    const changed = objects.map((object) =>
      object.kind === 'StatefulSet'
        ? { ...object, spec: { ...object.spec, [field]: 'other' } }
        : object,
    );
    expect(changesOf(objects, changed).impossible).toEqual([
      expect.objectContaining({ what: expect.stringMatching(`^StatefulSet redis: ${field}`) }),
    ]);
  },
);

test('Kubernetes refuses another pod of a Job, and the way around it is to delete the Job', () => {
  const verified = (props: RedisProps) => {
    const { redis } = render({ ...props, verification: {} }, 'redis', 'shop');
    return Testing.synth(Chart.of(redis));
  };
  const before = verified({ engine: Engine.redis('8.4') });
  const after = verified({ engine: Engine.redis('8.6') });
  expect(changesOf(before, before)).toEqual(NONE);
  expect(changesOf(before, after).impossible).toEqual([
    {
      what: expect.stringMatching(/^Job redis-verification: .*image: \S+redis:8.4 -> \S+redis:8.6/),
      advice: 'delete it first, then it runs again: kubectl -n shop delete job/redis-verification',
    },
  ]);
  // As the API server shows the Job.
  const job = before.find(({ kind }) => kind === 'Job');
  const { template, ...spec } = job.spec;
  const labels = {
    ...template.metadata.labels,
    'batch.kubernetes.io/job-name': 'redis-verification',
  };
  const shown = {
    ...job,
    spec: {
      ...spec,
      completions: 1,
      selector: { matchLabels: {} },
      template: {
        metadata: { ...template.metadata, labels },
        spec: { ...template.spec, dnsPolicy: 'ClusterFirst' },
      },
    },
  };
  expect(changesOf([shown], [job]).impossible).toEqual([]);
});

describe('another engine', () => {
  const engines = (before: Engine, after: Engine) => changes({ engine: before }, { engine: after });

  test('that does not read the data does not work', () => {
    const { impossible } = engines(Engine.redis('8.6'), Engine.valkey('9.1'));
    expect(impossible).toEqual([
      {
        what: 'redis: the new server does not read the data of the old one',
        advice: expect.stringContaining('docs/how-to/operate.md#change-the-engine'),
      },
    ]);
    expect(engines(Engine.valkey('9.1'), Engine.valkey('8.1')).impossible).toHaveLength(1);
  });

  test('that writes a newer format has no way back', () => {
    const { impossible, pods } = engines(Engine.redis('8.2'), Engine.redis('8.6'));
    expect(impossible).toEqual([]);
    expect(pods[0].what).toContain(
      'image: docker.io/library/redis:8.2 -> docker.io/library/redis:8.6',
    );
    expect(pods[1].what).toMatch(/^redis: there is no way back, /);
  });

  test('with the same format may be undone', () => {
    expect(engines(Engine.redis('8.2'), Engine.redis('8.4')).pods).toHaveLength(1);
  });
});

test('fewer members leave Services and claims behind', () => {
  const { pods, left } = changes({ members: 5 }, {});
  expect(pods).toContainEqual({
    what: 'redis-4 and redis-3 are removed',
    advice: expect.stringContaining('then reset the sentinels'),
  });
  expect(left).toEqual([
    {
      what: 'Service redis-3, Service redis-4',
      advice: 'kubectl -n shop delete service/redis-3 service/redis-4',
    },
    {
      what: 'the data of the removed members',
      advice: expect.stringContaining(
        'kubectl -n shop delete persistentvolumeclaim/data-redis-3 persistentvolumeclaim/data-redis-4',
      ),
    },
  ]);
});

test('more members start new pods', () => {
  const { pods, others } = changes({}, { members: 5 });
  expect(pods).toContainEqual({ what: 'redis-3 and redis-4 are added' });
  expect(others).toEqual([{ what: 'new: Service redis-3, Service redis-4' }]);
});

test('a proxy that is switched off stays on the cluster', () => {
  const [{ advice }] = changes({ proxy: {} }, {}).left;
  expect(advice).toMatch(/^kubectl -n shop delete .*deployment\/redis-proxy/);
});

test('changed settings of the proxy replace its pods', () => {
  expect(changes({ proxy: {} }, { proxy: { image: 'haproxy:3.4' } }).pods).toEqual([
    {
      what: expect.stringMatching(/^the pods of Deployment redis-proxy are replaced \(/),
      advice: 'their clients connect again',
    },
  ]);
});
