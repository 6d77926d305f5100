// An edit never silently takes something from an application: each example of the table of changes,
// in both directions, with connected applications.

import { Testing } from 'cdk8s';
import { listTexts } from '../../../cli/changes';
import { filterKind, Kubectl, type KubeObject, subtractObjects } from '../../../cli/kube';
import type { Manifests } from '../../../cli/manifests';
import { diffFiles, formatDiff } from '../../../cli/operations/diff';
import { readClientRisks } from '../../../cli/operations/diff/client-risks';
import {
  AclAccess,
  type AclUserProps,
  Auth,
  type ConnectProps,
  EnvStyle,
  k8s,
  Peer,
  Redis,
  type RedisProps,
  RedisServiceType,
} from '../../../lib';
import { findRefusal } from '../../../lib/internal';
import { createChart, find, type Manifest, ofKind, podSpec } from '../../support';
import { ON_MANIFESTS, SIBLINGS } from '../../support/cli/change-cases';
import { fakeKubectl } from '../../support/cli/kubectl';
import { reaches } from '../../support/network/reachability';
import { SCENARIOS } from '../../support/servers/change-scenarios';

/** One application for each style, named after it. Synth may refuse some, which is not silent. */
function renderShop(props: RedisProps): Manifests {
  const chart = createChart('shop');
  const redis = new Redis(chart, 'redis', props);
  const manifests: Manifest[] = Testing.synth(chart);
  const [user] = listUsers(manifests);
  const applications: Manifest[] = [];
  for (const style of [undefined, ...Object.values(EnvStyle)]) {
    const name = style ?? 'plain';
    const template = { spec: { containers: [{ name: 'app' }] } };
    const spec = { schedule: '@daily', jobTemplate: { spec: { template } } };
    const workload = style
      ? new k8s.KubeDeployment(chart, name, {
          metadata: { name },
          spec: { selector: {}, template },
        })
      : new k8s.KubeCronJob(chart, name, { metadata: { name }, spec });
    try {
      redis.connect(workload, { style, user });
      applications.push(workload.toJson());
    } catch (error) {
      if (!findRefusal(error)) throw error;
    }
  }
  return toFile(manifests, applications);
}

function toFile(manifests: Manifest[], applications: Manifest[]): Manifests {
  const file = {
    path: '-',
    files: [{ path: '-', objects: [...manifests, ...applications] }],
    isReleaseFile: false,
    warnings: [],
  };
  return { ...file, manifests, applications, others: applications };
}

function listUsers(manifests: Manifest[]): string[] {
  const acl = ofKind(manifests, 'ConfigMap').map(({ data }) => data['users.acl']);
  return acl.join('\n').match(/(?<=^redis +)(?!default|members|exporter|proxy)\S+/gm) ?? [];
}

const PLACES = [
  { name: 'a neighbor', namespace: 'shop' },
  { name: 'a labeled neighbor', namespace: 'shop', labels: { app: 'shop' } },
  { name: 'a stranger', namespace: 'keda', labels: { app: 'shop' } },
  { name: 'a machine', address: '192.0.2.1' },
];

/** What clients have, each with a pattern for the verdict that would name its loss. */
function listAssets(input: Manifests, applicationNames: string[]): Map<string, string> {
  const manifests = input.manifests as Manifest[];
  const assets = new Map<string, string>();
  const add = (pattern: string) => assets.set(pattern, pattern);
  for (const application of input.applications as Manifest<'Deployment'>[]) {
    if (!applicationNames.includes(application.metadata.name)) continue;
    for (const { name } of podSpec(application).containers[0].env)
      add(`\\b${name}\\b[^;]* of \\w+ ${application.metadata.name}`);
  }
  const isForClients = ({ metadata }: Manifest) => !/-(metrics|restore)$/.test(metadata.name);
  for (const { metadata, spec } of ofKind(manifests, 'Service').filter(isForClients)) {
    const pattern = `Service ${metadata.name}(;|$)`;
    for (const { port } of spec.ports) assets.set(`${metadata.name}:${port}`, pattern);
    if (spec.type && spec.type !== 'ClusterIP') assets.set(`${metadata.name} outside`, pattern);
  }
  for (const user of listUsers(manifests)) add(`the user ${user}`);
  const { labels } = find(manifests, 'StatefulSet').spec.template.metadata;
  const member = { name: 'member', namespace: 'shop', labels };
  for (const place of PLACES)
    if (reaches(ofKind(manifests, 'NetworkPolicy'), place, member, 6379))
      assets.set(place.name, 'access from');
  return assets;
}

function diff(before: Manifests, after: Manifests) {
  const comparison = diffFiles(before, after);
  const [verdict] = formatDiff(comparison, after).split('\n\n');
  return {
    removes: /May remove:(.*(\n .*)*)/.exec(verdict)?.[1].replace(/\s+/g, ' ') ?? '',
    isApproved: comparison.findings.length === 0,
    isImpossible: comparison.changes.plans[0].verdict === 'impossible',
  };
}

const listWarnings = (before: Manifests, after: Manifests) =>
  listTexts(diffFiles(before, after).findings, 'warning');

function expectLossesNamed(before: Manifests, after: Manifests): void {
  const verdict = diff(before, after);
  if (verdict.isImpossible) return;
  const names = after.applications.map(({ metadata }) => metadata.name);
  const kept = listAssets(after, names);
  for (const [asset, pattern] of listAssets(before, names)) {
    if (kept.has(asset)) continue;
    expect(verdict).toMatchObject({ removes: expect.stringMatching(pattern), isApproved: false });
  }
}

/** The changes that other tests apply to real servers, unless they need those for their props. */
const ON_SERVERS = SCENARIOS.flatMap(({ name, props = {}, changes }) => {
  const steps = [props, ...changes.map(({ to }) => to)].filter((to) => typeof to !== 'function');
  return steps.slice(1).map((to, index) => {
    const before: RedisProps = Object.assign({}, ...steps.slice(0, index + 1));
    return { name: `${name}, step ${index + 1}`, before, after: { ...before, ...to } };
  });
});

test.each([...ON_MANIFESTS, ...SIBLINGS, ...ON_SERVERS])('$name, and back', (change) => {
  const [before, after] = [change.before, change.after].map(renderShop);
  expectLossesNamed(before, after);
  expectLossesNamed(after, before);
});

const from = (...allowFrom: Peer[]) => ({ networkPolicy: { allowFrom } });
const shop = (user: Partial<AclUserProps>) => ({
  auth: Auth.acl({ users: [{ name: 'shop', keys: ['order:*'], ...user }] }),
});
const withMemory = (memoryLimit: string) => ({ resources: { redis: { memoryLimit } } });
const balanced = (loadBalancerSourceRanges?: string[]): RedisProps => ({
  members: 1,
  services: { master: { type: RedisServiceType.LOAD_BALANCER, loadBalancerSourceRanges } },
});

test.each<[string, RedisProps, RedisProps]>([
  ["all pods in the release's namespace", {}, from(Peer.pods({ app: 'shop' }))],
  ['name=keda', from(Peer.pods(), Peer.podsIn('keda')), {}],
  [
    'app=shop in all namespaces',
    from(Peer.podsAnywhere({ app: 'shop' })),
    from(Peer.pods({ app: 'shop' })),
  ],
  ['192.0.2.0/24', from(Peer.pods(), Peer.addresses('192.0.2.0/24')), {}],
  ['the load balancer', balanced(), { members: 1 }],
  ['source range', balanced(), balanced(['192.0.2.0/24'])],
  ['~order:*', shop({}), shop({ keys: ['order:old:*'] })],
  ['~*', shop({ keys: ['*'] }), shop({})],
  ['&news', shop({ channels: ['news'] }), shop({})],
  [
    '+set',
    shop({ access: AclAccess.commands(['+get', '+set']) }),
    shop({ access: AclAccess.commands(['+get']) }),
  ],
  ['all writes', shop({}), shop({ access: AclAccess.readOnly() })],
  ['values from 24 MiB to 96 MiB', withMemory('1Gi'), withMemory('256Mi')],
  ['the command KEYS', {}, { redisConfig: { 'rename-command KEYS': '' } }],
])('names the loss of %s, and approves the way back', (loss, ...props) => {
  const [wide, narrow] = props.map(renderShop);
  expect(diff(wide, narrow)).toMatchObject({
    removes: expect.stringContaining(loss),
    isApproved: false,
  });
  expect(diff(narrow, wide)).toMatchObject({ removes: '', isApproved: true });
});

test('names a channel pattern that a wider one replaces, because PSUBSCRIBE needs it exactly', () => {
  const [narrow, wide] = ['orders.eu.*', 'orders.*'].map((pattern) =>
    renderShop(shop({ channels: [pattern] })),
  );
  expect(diff(narrow, wide).removes).toContain('&orders.eu.*');
});

test('every channel covers each pattern, and the way back names the loss of PSUBSCRIBE', () => {
  const [listed, all] = [['orders.*'], ['*']].map((channels) => renderShop(shop({ channels })));
  expect(diff(listed, all).removes).toBe('');
  expect(diff(all, listed).removes).toContain('(&* +psubscribe)');
});

test('names the clients that a new NetworkPolicy blocks, and warns of one left behind', () => {
  const [open, closed] = [{ networkPolicy: { enabled: false } }, {}].map(renderShop);
  expect(diff(open, closed)).toMatchObject({
    removes: expect.stringContaining('all pods and addresses'),
    isApproved: false,
  });
  expect(diff(closed, open)).toMatchObject({ removes: '', isApproved: false });
  expect(listWarnings(closed, open)).toEqual([expect.stringContaining('NetworkPolicy redis')]);
  const withOwnPolicy = { ...open, others: filterKind(closed.manifests, 'NetworkPolicy') };
  expect(listWarnings(closed, withOwnPolicy)).toEqual([]);
  expect(listWarnings(open, open)).toEqual([]);
});

test('never advises deleting the NetworkPolicy of pods that still lack their password', () => {
  const before = renderShop({ auth: Auth.none(), ...from(Peer.pods({ app: 'shop' })) });
  const after = renderShop({ networkPolicy: { enabled: false } });
  expect(diff(before, after).isImpossible).toBe(true);
  expect(formatDiff(diffFiles(before, after), after)).not.toMatch(/delete/i);
});

function renderWorker(connect: ConnectProps, namespace = 'shop', secret = 'redis'): Manifests {
  const chart = createChart('shop');
  const users = ['web', 'worker'].map((name) => ({ name, keys: [`${name}:*`], secret }));
  const redis = new Redis(chart, 'redis', { proxy: {}, auth: Auth.acl({ users }) });
  const manifests: Manifest[] = Testing.synth(chart);
  const labels = { app: 'worker' };
  const worker = new k8s.KubeDeployment(chart, 'worker', {
    metadata: { name: 'worker', namespace },
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'app' }] } },
    },
  });
  redis.connect(worker, { user: 'worker', style: EnvStyle.HOST, ...connect });
  return {
    ...toFile(manifests, [worker.toJson()]),
    others: subtractObjects(Testing.synth(chart), manifests),
  };
}

describe.each(Object.values(EnvStyle))('an edit of connect() with the style %s', (style) => {
  test.each<[string, ConnectProps, ConnectProps]>([
    ['database 0', {}, { database: 1 }],
    ['database 2', { database: 2, prefix: 'JOBS_' }, { database: 3, prefix: 'JOBS_' }],
    ['login as worker', {}, { user: 'web' }],
    ['^$', {}, { database: 0 }],
  ])('removes /%s/', (loss, ...options) => {
    const [before, after] = options.map((connect) => renderWorker({ ...connect, style }));
    expect(diff(before, after).removes).toMatch(new RegExp(loss));
  });
});

test('names a Secret that a client in another namespace did not need before', () => {
  const [near, far] = [renderWorker({}), renderWorker({}, 'jobs')];
  expect(listWarnings(near, far)).toEqual([
    expect.stringContaining('worker-password of the Secret redis in jobs'),
  ]);
  expect(listWarnings(far, renderWorker({}, 'jobs', 'own'))).toEqual([
    expect.stringContaining('Secret own in jobs'),
  ]);
  expect(listWarnings(far, far)).toEqual([]);
  expect(listWarnings(far, near)).toEqual([]);
});

test.each([
  ['jobs', 'worker-password', 0],
  ['jobs', 'web-password', 1],
  ['shop', 'worker-password', 1],
])('with a Secret in %s that has %s, the file gets %i warnings', (namespace, key, count) => {
  const secret = {
    kind: 'Secret',
    metadata: { name: 'redis', namespace },
    stringData: { [key]: 'secret' },
  } as KubeObject;
  const far = renderWorker({}, 'jobs');
  const withSecret = { ...far, others: [...far.others, secret] };
  expect(listWarnings(renderWorker({}), withSecret)).toHaveLength(count);
});

test('names the egress policy that a client loses, but not one that is replaced', () => {
  const isolated = renderWorker({ egress: true });
  expect(listWarnings(isolated, renderWorker({}))).toEqual([
    expect.stringContaining('NetworkPolicy deployment.worker.egress-to.redis'),
  ]);
  const withSentinel = renderWorker({ egress: true, style: EnvStyle.SENTINEL });
  expect(listWarnings(isolated, withSentinel)).toEqual([]);
});

test('on the cluster, names both until the Secret has the key and the policy is gone', async () => {
  const [before, after] = [renderWorker({ egress: true }, 'jobs'), renderWorker({}, 'jobs')];
  const [{ change }] = diffFiles(before, after).changes.plans;
  const readRisks = (key: string, policies: typeof before.others) => {
    fakeKubectl(() => `keys: ${key}`);
    return readClientRisks(new Kubectl({}), change, after, policies);
  };
  expect(await readRisks('web-password', before.others)).toEqual([
    expect.stringContaining('worker-password'),
    expect.stringContaining('egress-to'),
  ]);
  expect(await readRisks('worker-password', [])).toEqual([]);
});
