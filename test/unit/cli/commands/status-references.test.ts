// The objects that a restarted pod would need, with the pod templates of real releases.

import { Testing } from 'cdk8s';
import { run } from '../../../../cli';
import type { Problem } from '../../../../cli/release';
import { RedisCluster, type RedisProps } from '../../../../lib';
import { createChart, render } from '../../../support';
import { cluster, type Faults, ONE_SERVER } from '../../../support/cli/cluster';
import {
  type Answer,
  type Call,
  failed,
  fakeKubectl,
  forbidden,
  type Script,
  skipWaits,
} from '../../../support/cli/kubectl';
import { ShardedCluster } from '../../../support/cli/sharded-cluster';
import { type Manifest, ofKind } from '../../../support/manifests';

const LOOKUP = /^get (configmaps|serviceaccounts|persistentvolumeclaims|\w+classes\S*) \w/;

/**
 * Gives the workloads of a simulated cluster these pod specs. Every object that they refer to
 * exists, unless its name begins with `name`: then kubectl gives this reply, by default none.
 */
function simulate(base: Script, objects: Manifest[], name: string, reply?: Answer): Call[] {
  return fakeKubectl(async (call) => {
    const [, , wanted = ''] = call.args;
    const isLookup = LOOKUP.test(call.line) || call.line.startsWith('get secret ');
    if (isLookup && wanted.startsWith(name)) return reply;
    if (LOOKUP.test(call.line))
      return { kind: 'ConfigMap', metadata: { name: wanted }, data: { key: '' } };
    if (call.line.startsWith('get secret ')) return 'keys: redis-password bus.pem';
    return withTemplates(await base(call), objects);
  });
}

function withTemplates(answer: Answer, objects: Manifest[]): Answer {
  const [set] = ofKind(objects, 'StatefulSet');
  const [deployment] = ofKind(objects, 'Deployment');
  for (const item of Array.isArray(answer) ? answer : []) {
    if (item.kind === 'StatefulSet') item.spec.template.spec = set.spec.template.spec;
    if (item.kind === 'Deployment') item.spec.template = deployment.spec.template;
  }
  return answer;
}

const WITH_PROXY: Faults = {
  proxyLabels: { 'app.kubernetes.io/component': 'proxy' },
  services: { redis: {}, 'redis-master': { 'cdk8s-redis-ha/endpoint': 'master' } },
};

const release = (props: RedisProps, name: string, reply?: Answer, faults: Faults = {}) =>
  simulate(cluster(faults), render(props, 'redis', 'shop').objects, name, reply);

async function readStatus(): Promise<{ problems: Problem[]; readErrors: object[]; code?: number }> {
  const { output = '', code } = await run(['status', '-o', 'json']);
  return { ...JSON.parse(output), code };
}

const naming = (name: string) => ({ problems: [{ what: expect.stringContaining(name) }], code: 2 });
const WELL = { problems: [], code: 0 };

test.each<[string, RedisProps, Faults, string]>([
  ['the members', {}, {}, 'redis-config-'],
  ['one server', { members: 1 }, ONE_SERVER, 'redis-config-'],
  ['the proxy', { proxy: {} }, WITH_PROXY, 'redis-proxy-'],
])('reports a missing ConfigMap of %s while all pods run', async (_, props, faults, name) => {
  release(props, 'nothing', undefined, faults);
  expect(await readStatus()).toMatchObject(WELL);
  release(props, name, undefined, faults);
  expect(await readStatus()).toMatchObject(naming(name));
});

test('reports the ConfigMap that all shards and their manager share only once', async () => {
  const chart = createChart('shop');
  new RedisCluster(chart, 'redis');
  const calls = simulate(new ShardedCluster().kubectl, Testing.synth(chart), 'redis-config-');
  expect(await readStatus()).toMatchObject(naming('redis-config-'));
  expect(calls.filter(({ line }) => line.startsWith('get configmaps redis-config-'))).toHaveLength(
    1,
  );
});

const withVolume = (source: object): RedisProps => ({
  pod: { volumes: [{ name: 'extra', ...source }] },
});
const withVariable = (key: string): RedisProps => ({
  pod: { env: [{ name: 'EXTRA', valueFrom: { configMapKeyRef: { name: 'mine', key } } }] },
});
const sidecar = { name: 'extra', image: 'extra:1', envFrom: [{ configMapRef: { name: 'mine' } }] };

test.each<RedisProps>([
  withVolume({ configMap: { name: 'mine' } }),
  withVolume({ projected: { sources: [{ configMap: { name: 'mine' } }] } }),
  withVolume({ persistentVolumeClaim: { claimName: 'mine' } }),
  withVariable('key'),
  { pod: { sidecars: [sidecar] } },
  { pod: { serviceAccountName: 'mine' } },
  { pod: { runtimeClassName: 'mine' } },
  { placement: { priorityClassName: 'mine' } },
])('reports the missing object of %j', async (props) => {
  release(props, 'nothing');
  expect(await readStatus()).toMatchObject(WELL);
  release(props, 'mine');
  expect(await readStatus()).toMatchObject(naming('mine'));
});

test('reports a missing key of a ConfigMap', async () => {
  release(withVariable('absent'), 'nothing');
  expect(await readStatus()).toMatchObject(naming('absent'));
});

test('an optional ConfigMap may be missing', async () => {
  release(withVolume({ configMap: { name: 'mine', optional: true } }), 'mine');
  expect(await readStatus()).toMatchObject(WELL);
});

test.each([
  ['forbidden', forbidden('get', 'configmaps')],
  ['other', failed('error: etcdserver: request timed out')],
])('a lookup that fails as %s is no problem, and is listed', async (failure, error) => {
  release({}, 'redis-config-', error);
  expect(await readStatus()).toMatchObject({ ...WELL, readErrors: [{ failure }] });
});

test('a member that waits for the ConfigMap is no second problem', async () => {
  const creating = { name: 'redis', state: { waiting: { reason: 'ContainerCreating' } } };
  const pods = { 2: { phase: 'Pending', conditions: [], containerStatuses: [creating] } };
  release({}, 'redis-config-', undefined, { pods });
  expect(await readStatus()).toMatchObject(naming('redis-config-'));
});

test.each([
  ['a proxy is recreated with its old spec', 'redis-proxy', {}, {}, naming('old')],
  ['a terminating proxy is not', 'redis-proxy', { deletionTimestamp: 'now' }, {}, WELL],
  ['an evicted proxy is not', 'redis-proxy', {}, { phase: 'Failed' }, WELL],
  ['a member is recreated from the template', 'redis-0', {}, {}, WELL],
])('during an update, %s', async (_, name, metadata, status, expected) => {
  const base = cluster(WITH_PROXY);
  const kind = name === 'redis-proxy' ? 'ReplicaSet' : 'StatefulSet';
  const withOldPod: Script = async (call) => {
    const answer = await base(call);
    if (!call.line.startsWith('get pods')) return answer;
    const pod = (answer as Manifest<'Pod'>[]).find((each) => each.metadata.name === name);
    Object.assign(pod?.metadata ?? {}, metadata, { ownerReferences: [{ kind }] });
    Object.assign(pod?.status ?? {}, status);
    Object.assign(pod?.spec ?? {}, { volumes: [{ name: 'config', configMap: { name: 'old' } }] });
    return answer;
  };
  simulate(withOldPod, render({ proxy: {} }, 'redis', 'shop').objects, 'old');
  expect(await readStatus()).toMatchObject(expected);
});

test.each([
  ['redis-config-', 2],
  ['redis-proxy-', 0],
])('without %s, a switchover that stops a member exits with %d', async (name, code) => {
  skipWaits();
  release({ proxy: {} }, name, undefined, WITH_PROXY);
  expect((await run(['switchover', '--dry-run'])).code ?? 0).toBe(code);
});
