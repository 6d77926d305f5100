import { ApiObject, App, Chart, Cron, JsonPatch, Lazy, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import * as newest from 'cdk8s-plus-34';
import type { IConstruct } from 'constructs';
import { Auth, EnvStyle, k8s, Peer, Redis, type RedisProps } from '../../../../lib';
import { podSpec, refusal } from '../../../support';
import { Network } from '../../../support/network/network';

const CLOSED: RedisProps = { networkPolicy: { allowFrom: [] } };
const WAIT = { waitForMaster: true };
const names = (list: { readonly name: string }[] = []) => list.map(({ name }) => name);

function setUp(props = CLOSED, namespaces: (string | undefined)[] = ['shop', 'shop']) {
  const app = new App();
  const redis = new Redis(new Chart(app, 'data', { namespace: namespaces[0] }), 'redis', props);
  return { app, redis, chart: new Chart(app, 'app', { namespace: namespaces[1] }) };
}

type Make = (chart: Chart, name: string) => IConstruct;

const containers = [{ name: 'main', image: 'app:1' }];
const shared = { app: 'shared' };
const template = { metadata: { labels: shared }, spec: { containers } };
const plain =
  (kind: string, spec: object): Make =>
  (chart, name) =>
    new ApiObject(chart, name, { apiVersion: 'v1', kind, metadata: { name }, spec });
const plus = (name: string) => ({
  metadata: { name },
  podMetadata: { labels: shared },
  containers,
});

/** Workloads whose own labels are missing, or the same as those of their neighbors. */
const WORKLOADS: [string, Make][] = [
  ['a Deployment as ApiObject', plain('Deployment', { template })],
  ['a Job without labels', plain('Job', { template: { spec: { containers } } })],
  ['a CronJob as ApiObject', plain('CronJob', { jobTemplate: { spec: { template } } })],
  ['a Pod without labels', plain('Pod', { containers })],
  [
    'a Job with lazy fields',
    plain('Job', {
      template: {
        metadata: Lazy.any({ produce: () => ({ labels: shared }) }),
        spec: { containers: Lazy.any({ produce: () => containers }) },
      },
    }),
  ],
  [
    'a KubeJob',
    (chart, name) => new k8s.KubeJob(chart, name, { metadata: { name }, spec: { template } }),
  ],
  ['a cdk8s-plus Deployment', (chart, name) => new kplus.Deployment(chart, name, plus(name))],
  ['a cdk8s-plus DaemonSet', (chart, name) => new kplus.DaemonSet(chart, name, plus(name))],
  ['a cdk8s-plus Job', (chart, name) => new kplus.Job(chart, name, plus(name))],
  ['a cdk8s-plus Pod', (chart, name) => new kplus.Pod(chart, name, plus(name))],
  [
    'a cdk8s-plus CronJob',
    (chart, name) => new kplus.CronJob(chart, name, { ...plus(name), schedule: Cron.daily() }),
  ],
  ['a cdk8s-plus-34 Job', (chart, name) => new newest.Job(chart, name, plus(name))],
];

const rendered = (app: App, name = 'web') => podSpec(new Network(app).workload(name));

describe.each(WORKLOADS)('%s', (_, make) => {
  test.each([
    ['connect', 'shop'],
    ['connect', 'billing'],
    ['allowFrom', 'shop'],
    ['allowFrom', 'billing'],
  ] as const)('is the only client after %s from the namespace %s', (method, namespace) => {
    const { app, redis, chart } = setUp(CLOSED, ['shop', namespace]);
    redis[method](make(chart, 'web'));
    make(chart, 'neighbor');
    const network = new Network(app);
    const [web, members] = [network.pod('web'), network.pod('redis')];
    expect(network.ports(web, members)).toEqual([6379, 26379]);
    expect(network.ports(network.pod('neighbor'), members)).toEqual([]);
    const elsewhere = { ...web, namespace: namespace === 'shop' ? 'billing' : 'shop' };
    expect(network.ports(elsewhere, members)).toEqual([]);
    expect(network.ports(web, { name: 'internet', address: '192.0.2.1' })).toContain(443);
  });

  test('gets the variables and the init container, which a JSON patch can change', () => {
    const { app, redis, chart } = setUp();
    const workload = make(chart, 'web');
    const object = ApiObject.of(workload);
    const paths: Record<string, string> = {
      Pod: '/spec',
      CronJob: '/spec/jobTemplate/spec/template/spec',
    };
    const path = paths[object.kind] ?? '/spec/template/spec';
    object.addJsonPatch(JsonPatch.replace(`${path}/initContainers/0/image`, 'mine:1'));
    redis.connect(workload, WAIT);
    object.addJsonPatch(JsonPatch.remove(`${path}/containers/0/env/0`));
    const pod = rendered(app);
    const waiter = k8s.toJson_Container(redis.connection.waitForMaster());
    expect(pod.initContainers).toEqual([{ ...waiter, image: 'mine:1' }]);
    expect(pod.containers[0].env).toEqual(redis.connection.env().slice(1));
    expect(Object.hasOwn(object, 'toJson')).toBe(false);
  });
});

test('a JSON patch gives the init container of a cdk8s-plus workload a CPU limit', () => {
  const { app, redis, chart } = setUp();
  const web = new kplus.Deployment(chart, 'web', plus('web'));
  redis.connect(web, WAIT);
  const limit = '/spec/template/spec/initContainers/0/resources/limits/cpu';
  ApiObject.of(web).addJsonPatch(JsonPatch.add(limit, k8s.Quantity.fromString('100m')));
  expect(rendered(app).initContainers[0].resources.limits).toEqual({ cpu: '100m', memory: '32Mi' });
});

describe('the password', () => {
  const holders = (app: App) => {
    const pod = rendered(app);
    return names(
      [...pod.initContainers, ...pod.containers].filter(({ env }) =>
        names(env).includes('REDIS_PASSWORD'),
      ),
    );
  };
  const spec = {
    initContainers: [{ name: 'mesh', restartPolicy: 'Always' }, { name: 'migrate' }],
    containers: [{ name: 'main' }, { name: 'logs' }],
  };

  test.each([
    [undefined, ['wait-for-redis', 'migrate', 'main']],
    [['logs'], ['wait-for-redis', 'logs']],
    [[], ['wait-for-redis']],
  ])('with containers: %j goes to %j', (containers, expected) => {
    const { app, redis, chart } = setUp();
    redis.connect(plain('Pod', spec)(chart, 'web'), { containers, ...WAIT });
    expect(holders(app)).toEqual(expected);
  });

  test('goes to containers that are added later, and not to one that shares their props', () => {
    const { app, redis, chart } = setUp();
    const container = { image: 'app:1', envVariables: { A: kplus.EnvValue.fromValue('a') } };
    const web = new kplus.Deployment(chart, 'web', { metadata: { name: 'web' } });
    redis.connect(web);
    web.addContainer(container);
    web.addContainer({ ...container, name: 'logs' });
    web.addInitContainer({ ...container, name: 'migrate' });
    expect(holders(app)).toEqual(['migrate', 'main']);
  });
});

describe('egress', () => {
  const dns = { name: 'dns', namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' } };
  const internet = { name: 'internet', address: '192.0.2.1' };
  const deny = (chart: Chart) =>
    new k8s.KubeNetworkPolicy(chart, 'deny', {
      spec: { podSelector: {}, policyTypes: ['Egress'] },
    });

  test.each<[string, (chart: Chart, web: kplus.Deployment) => unknown]>([
    ['connections.isolate()', (_, web) => web.connections.isolate()],
    ['a default-deny policy', deny],
  ])('egress: true reaches the release and DNS, and nothing else, after %s', (_, restrict) => {
    const { app, redis, chart } = setUp({ ...CLOSED, proxy: {} }, ['shop', 'billing']);
    const deployment = new kplus.Deployment(chart, 'web', plus('web'));
    redis.connect(deployment, { egress: true, style: EnvStyle.HOST });
    restrict(chart, deployment);
    const network = new Network(app);
    const web = network.pod('web');
    expect(network.ports(web, network.pod('redis'))).toEqual([6379]);
    expect(network.ports(web, network.pod('redis-proxy'))).toEqual([6379, 6380]);
    expect(network.ports(web, dns, 'UDP')).toContain(53);
    expect(network.ports(web, internet)).toEqual([]);
  });

  test('leads a Sentinel client and its init container past the proxy', () => {
    const { app, redis, chart } = setUp({ ...CLOSED, proxy: {} }, ['shop', 'billing']);
    const deployment = new kplus.Deployment(chart, 'web', plus('web'));
    redis.connect(deployment, { style: EnvStyle.SENTINEL, egress: true, ...WAIT });
    const network = new Network(app);
    const web = network.pod('web');
    expect(network.ports(web, network.pod('redis'))).toEqual([6379, 26379]);
    expect(network.ports(web, network.pod('redis-proxy'))).toEqual([]);
    expect(rendered(app).initContainers[0].env).toEqual(rendered(app).containers[0].env);
  });

  test('is not opened because of another policy in the app', () => {
    const { app, redis, chart } = setUp(CLOSED, ['shop', 'billing']);
    redis.connect(new kplus.Deployment(chart, 'web', plus('web')));
    deny(chart);
    const network = new Network(app);
    expect(network.ports(network.pod('web'), network.pod('redis'))).toEqual([]);
  });

  test.each([true, false])('follows egress: %s, whatever isolate says', (egress) => {
    const { app, redis, chart } = setUp();
    const web = new kplus.Deployment(chart, 'web', { ...plus('web'), isolate: !egress });
    redis.connect(web, { egress });
    const network = new Network(app);
    expect(network.ports(network.pod('web'), dns).includes(53)).toBe(egress);
    expect(network.ports(network.pod('web'), internet)).toEqual([]);
  });
});

test('allowFrom takes the peers of cdk8s-plus', () => {
  const { app, redis, chart } = setUp();
  const labels = { app: 'a' };
  const within = (id: string, options: kplus.NamespacesSelectOptions) =>
    kplus.Pods.select(chart, id, {
      labels,
      namespaces: kplus.Namespaces.select(chart, `${id}-namespaces`, options),
    });
  redis.allowFrom(
    kplus.Pods.select(chart, 'here', { labels: { app: 'b' } }),
    within('named', { names: ['one'] }),
    within('labeled', { labels: { team: 'x' } }),
    within('both', { names: ['two'], labels: { team: 'y' } }),
    within('none', { names: [] }),
    new kplus.Namespace(chart, 'all', { metadata: { name: 'three' } }),
    kplus.NetworkPolicyIpBlock.ipv4(chart, 'block', '192.0.2.0/24'),
  );
  const network = new Network(app);
  const allowed = (place: object) =>
    network.ports({ name: 'client', ...place }, network.pod('redis')).length > 0;
  const inside = [
    { namespace: 'shop', labels: { app: 'b' } },
    { namespace: 'one', labels },
    { namespace: 'any', namespaceLabels: { team: 'x' }, labels },
    { namespace: 'two', namespaceLabels: { team: 'y' }, labels },
    { namespace: 'three' },
    { address: '192.0.2.1' },
  ];
  expect(inside.filter((place) => !allowed(place))).toEqual([]);
  const outside = [
    { namespace: 'shop', labels },
    { namespace: 'one', labels: { app: 'b' } },
    { namespace: 'two', labels },
    { namespace: 'any', namespaceLabels: { team: 'y' }, labels },
    { address: '198.51.100.1' },
  ];
  expect(outside.filter(allowed)).toEqual([]);
});

test('egress policies have different names without name hashes', () => {
  const app = new App();
  const data = new Chart(app, 'data', { namespace: 'databases-production' });
  const redis = new Redis(data, 'shop-session-cache', { proxy: {} });
  const chart = new Chart(app, 'shop', { namespace: 'shop', disableResourceNameHashes: true });
  for (const id of ['checkout-web', 'checkout-api'])
    redis.connect(plain('Job', { template })(chart, id), { egress: true, style: EnvStyle.HOST });
  const policies = Testing.synth(chart).filter(({ kind }) => kind === 'NetworkPolicy');
  expect(new Set(policies.map(({ metadata }) => metadata.name)).size).toBe(2);
});

test('allowFrom takes another release, and leaves it unchanged', () => {
  const { app, redis, chart } = setUp();
  const other = new Redis(chart, 'other');
  const before = Testing.synth(chart);
  redis.allowFrom(other);
  expect(Testing.synth(chart)).toEqual(before);
  const { ingress } = redis.networkPolicy?.toJson().spec ?? {};
  expect(JSON.stringify(ingress)).toContain('"other"');
  expect(() => new Network(app)).not.toThrow();
});

const certificate = { name: 'tls', mountPath: '/tls' };

test('the init container mounts the certificate from a volume of the pod', () => {
  const { app, redis, chart } = setUp();
  const volumes = [{ name: 'tls', secret: { secretName: 'client' } }];
  redis.connect(plain('Pod', { containers, volumes })(chart, 'web'), { certificate, ...WAIT });
  expect(rendered(app).initContainers[0].volumeMounts).toEqual([certificate]);
});

test('synth renders a workload no more often if the app has more charts', () => {
  function countRenderings(otherCharts: number): number {
    const { app, redis, chart } = setUp();
    const web = plain('Pod', { containers, volumes: [{ name: 'tls' }] })(chart, 'web');
    redis.connect(web, { certificate, ...WAIT });
    for (let index = 0; index < otherCharts; index++) new Chart(app, `other-${index}`);
    const toJson = jest.spyOn(ApiObject.of(web), 'toJson');
    app.synthYaml();
    return toJson.mock.calls.length;
  }
  expect(countRenderings(20)).toBe(countRenderings(0));
});

test('a patch that is added after one synth is refused by each later one', () => {
  const { app, redis, chart } = setUp();
  const web = plain('Job', { template })(chart, 'web');
  redis.connect(web);
  app.synthYaml();
  ApiObject.of(web).addJsonPatch(JsonPatch.replace('/spec/template/metadata/labels', shared));
  expect(() => app.synthYaml()).toThrow('a JSON patch changed the pod label');
  expect(() => app.synthYaml()).toThrow('a JSON patch changed the pod label');
});

test.each([
  { name: 'cdk8s-plus-27', library: kplus },
  { name: 'cdk8s-plus-34', library: newest as unknown as typeof kplus },
])('allowFrom takes Namespaces.all() of $name', ({ library: { Namespaces, Pods } }) => {
  const { app, redis, chart } = setUp();
  const namespaces = Namespaces.all(chart, 'all');
  redis.allowFrom(namespaces, Pods.all(chart, 'pods', { namespaces }));
  const network = new Network(app);
  expect(network.ports({ name: 'client', namespace: 'any' }, network.pod('redis'))).not.toEqual([]);
});

describe('refuses', () => {
  const job = plain('Job', { template });

  test.each<[string, (redis: Redis, chart: Chart) => unknown, RegExp, Parameters<typeof setUp>?]>([
    [
      'the same variables twice',
      (redis, chart) =>
        [job(chart, 'web')].flatMap((web) => [web, web].map((w) => redis.connect(w))),
      /the container main already has the environment variable REDIS_SENTINELS/,
    ],
    ['the release itself', (redis) => redis.connect(redis), /is part of a release/],
    [
      'the proxy of the release',
      (redis) => redis.connect(redis.proxy as IConstruct, { style: EnvStyle.HOST }),
      /^connect: .* part of a release/,
      [{ proxy: {} }],
    ],
    [
      'another release',
      (redis, chart) => redis.connect(new Redis(chart, 'other')),
      /^connect: .* part of a release/,
    ],
    [
      'a Job of the release',
      (redis) => redis.allowFrom(redis.verification as IConstruct),
      /^allowFrom: .* part of a release/,
      [{ verification: {} }],
    ],
    [
      'a certificate without its volume',
      (redis, chart) => redis.connect(job(chart, 'web'), { certificate, ...WAIT }),
      /connect.certificate: app\/web has no volume with this name/,
    ],
    [
      'a certificate that no container would get',
      (redis, chart) => redis.connect(job(chart, 'web'), { certificate }),
      /^connect.certificate: .*waitForMaster/,
    ],
    [
      'a ServiceAccount in place of its name',
      (_, chart) => {
        const serviceAccountName = new kplus.ServiceAccount(chart, 'account') as never;
        return new Redis(chart, 'other', { pod: { serviceAccountName } });
      },
      /^pod.serviceAccountName: .*write \.name/,
    ],
    [
      'a Namespace in place of its name',
      (_, chart) => Peer.podsIn(new kplus.Namespace(chart, 'namespace') as never),
      /write \.name/,
    ],
    [
      'a password Secret in another namespace',
      (_, chart) => {
        const secret = new kplus.Secret(chart, 'secret', { metadata: { namespace: 'vault' } });
        return new Redis(chart, 'other', { auth: Auth.fromSecret(secret) });
      },
      /^auth.secret.namespace: .*got "vault"/,
    ],
    [
      'a chart',
      (redis, chart) => redis.connect(chart),
      /the construct is not a single Kubernetes object/,
    ],
    [
      'an object without pods',
      (redis, chart) => redis.allowFrom(new kplus.ConfigMap(chart, 'map')),
      /allowFrom: a ConfigMap has no pods/,
    ],
    [
      'a container that does not exist',
      (redis, chart) => redis.connect(job(chart, 'web'), { containers: ['mian'] }),
      /connect.containers: the pod has no container with this name/,
    ],
    [
      'a patch that removes the label of the pods',
      (redis, chart) => {
        const web = job(chart, 'web');
        redis.connect(web);
        ApiObject.of(web).addJsonPatch(JsonPatch.replace('/spec/template/metadata/labels', shared));
      },
      /a JSON patch changed the pod label/,
    ],
    [
      'a release without users',
      (redis, chart) => redis.connect(job(chart, 'web')),
      /^auth.users: the release has no user/,
      [{ auth: Auth.acl({ users: [] }) }],
    ],
    [
      'to connect a workload without a namespace',
      (redis, chart) => redis.connect(job(chart, 'web')),
      /^connect: .* the client has no namespace/,
      [{}, ['shop', undefined]],
    ],
    [
      'to allow pods without a namespace',
      (redis, chart) => redis.allowFrom(kplus.Pods.all(chart, 'all')),
      /^allowFrom: .* the client has no namespace/,
      [{}, ['shop', undefined]],
    ],
    [
      'to connect to a release without a namespace',
      (redis, chart) => redis.connect(job(chart, 'web')),
      /^connect: .* the release has no namespace/,
      [{}, [undefined, 'shop']],
    ],
    [
      'the empty matchLabels of a cdk8s-plus Job',
      (redis, chart) => redis.allowFrom(Peer.pods(new kplus.Job(chart, 'job').matchLabels)),
      /an empty selector matches everything/,
    ],
    [
      'the same labels in a cdk8s-plus selector',
      (redis, chart) => {
        const labels = new kplus.Job(chart, 'job').matchLabels;
        redis.allowFrom(kplus.Pods.select(chart, 'p', { labels }));
      },
      /an empty selector matches everything/,
    ],
    [
      'empty cdk8s-plus expressions',
      (redis, chart) => redis.allowFrom(kplus.Pods.select(chart, 'p', { expressions: [] })),
      /matches everything.*Pods.all/,
    ],
    [
      'cdk8s-plus namespaces without names',
      (redis, chart) => redis.allowFrom(kplus.Namespaces.select(chart, 'n', { names: undefined })),
      /matches everything.*Namespaces.all/,
    ],
    [
      'pods in cdk8s-plus namespaces with empty labels',
      (redis, chart) => {
        const namespaces = kplus.Namespaces.select(chart, 'n', { labels: {} });
        redis.allowFrom(kplus.Pods.all(chart, 'p', { namespaces }));
      },
      /matches everything.*Namespaces.all/,
    ],
    [
      'labels that cdk8s-plus would drop',
      (redis, chart) => redis.allowFrom(kplus.Pods.select(chart, 'p', { labels: { a: '' } })),
      /an empty selector matches everything/,
    ],
    [
      'an instance of another class',
      (redis) => redis.allowFrom(kplus.LabelSelector.of() as never),
      /^allowFrom\[0\]: must be an instance of Peer/,
    ],
    [
      'a workload in the prop',
      (_, chart) =>
        new Redis(chart, 'other', {
          networkPolicy: { allowFrom: [new kplus.Deployment(chart, 'web', plus('web')) as never] },
        }),
      /^networkPolicy.allowFrom\[0\]: must be an instance of Peer/,
    ],
    [
      'a cdk8s-plus policy that would block replication',
      (redis, chart) => new kplus.Deployment(chart, 'web', plus('web')).connections.allowTo(redis),
      /it would block replication/,
      [{ networkPolicy: { enabled: false } }],
    ],
  ])('%s', (...[, use, message, options = []]) => {
    const { app, redis, chart } = setUp(...options);
    expect(refusal(() => [use(redis, chart), new Network(app)])).toMatch(message);
  });
});
