// What `apply`, `diff` and `status` do for the workloads that connect to a release.

import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { ApiObject, Chart, Testing } from 'cdk8s';
import { ConfigMap, Deployment, Env } from 'cdk8s-plus-34';
import { run } from '../../../cli';
import { Auth, type ConnectProps, EnvStyle, Redis, type RedisProps } from '../../../lib';
import { calls, cluster, sabotage } from '../../support/cli/apply';
import { failed } from '../../support/cli/kubectl';
import type { Manifest } from '../../support/manifests';

interface Shop {
  readonly props?: RedisProps;
  readonly connect?: ConnectProps;
  readonly image?: string;
  readonly hasSettings?: boolean;
  /** Declared in the app, if it is set. */
  readonly password?: string;
}

function synthesize({ props, connect, image = 'web:1', hasSettings, password }: Shop): string {
  const app = Testing.app();
  const chart = new Chart(app, 'data', { namespace: 'shop' });
  const web = new Deployment(chart, 'web', { metadata: { name: 'web' }, containers: [{ image }] });
  if (hasSettings)
    web.containers[0].env.copyFrom(Env.fromConfigMap(new ConfigMap(chart, 'settings')));
  new Redis(chart, 'redis', props).connect(web, connect);
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'redis' } };
  const stringData = { 'redis-password': password };
  if (password) new ApiObject(chart, 'secret', { ...secret, stringData });
  app.synth();
  return app.outdir;
}

const apply = (shop: Shop, ...flags: string[]) =>
  run(['apply', synthesize(shop), '--yes', ...flags]);

/** The writes to the release and the workload, and the waits for the workload, in their order. */
async function listEvents(from: Shop, to: Shop): Promise<string[]> {
  await apply(from);
  calls.length = 0;
  const result = await apply(to);
  expect(result).not.toHaveProperty('code');
  return calls.flatMap(({ line, input }) => {
    if (line.startsWith('rollout status deployment/web')) return 'wait';
    if (line.startsWith('delete pods')) return 'restart';
    if (!line.startsWith('apply') || line.includes('--dry-run=server')) return [];
    const names = JSON.parse(input).items.map(({ metadata }: Manifest) => metadata.name);
    return names.includes('web') ? 'web' : 'redis';
  });
}

const users = (user: string, ...others: string[]): Shop => ({
  props: { auth: Auth.acl({ users: [user, ...others].map((name) => ({ name, keys: ['*'] })) }) },
  connect: { user },
});
const PROXIED: Shop = { props: { proxy: {} }, connect: { style: EnvStyle.HOST, url: true } };

test.each<[string, Shop, Shop, string[]]>([
  ['the proxy is added', {}, PROXIED, ['redis', 'web']],
  ['the proxy is removed', PROXIED, {}, ['web', 'wait', 'redis']],
  ['it gets a new user', users('a'), users('b', 'a'), ['redis', 'web']],
  ['its old user is removed', users('a', 'b'), users('b'), ['web', 'wait', 'redis']],
  ['all pods restart', {}, { props: { masterName: 'other' } }, ['redis', 'restart', 'web', 'wait']],
  ['only its database changes', {}, { connect: { database: 2 } }, ['web']],
  ['only its image changes', {}, { props: { labels: { a: 'b' } }, image: 'web:2' }, ['redis']],
])('a workload is updated when it must be, if %s', async (_, from, to, events) => {
  expect(await listEvents(from, to)).toEqual(events);
});

test("a workload from a server-side apply is written in its installer's name", async () => {
  const withUser = {
    props: { auth: Auth.fromSecret('redis', { users: [{ name: 'a', keys: ['*'] }] }) },
  };
  await apply({ ...withUser, connect: { user: 'a' } });
  const fieldsV1 = { 'f:spec': { 'f:containers': { 'k:{"name":"main"}': { 'f:image': {} } } } };
  const managedFields = [{ manager: 'kubectl', operation: 'Apply', fieldsV1 }];
  Object.assign(cluster.find('Deployment', 'web').metadata, { annotations: {}, managedFields });
  cluster.writes.length = 0;
  await apply(withUser);
  expect(cluster.writes[0]).toMatch(/^apply --server-side .*--field-manager=kubectl/);
});

test('a user stays while an old pod of its workload is still stopping', async () => {
  await apply(users('a', 'b'));
  const installed = JSON.stringify(cluster.find('StatefulSet', 'redis').spec);
  const items = [{ kind: 'Pod', metadata: { name: 'web-1', deletionTimestamp: 'now' } }];
  sabotage.override = ({ line }) =>
    line.startsWith('get pods --selector=cdk8s.io') && JSON.stringify({ items });
  expect(await apply(users('b'), '--timeout=30')).toMatchObject({ code: 1 });
  expect(JSON.stringify(cluster.find('StatefulSet', 'redis').spec)).toBe(installed);
});

test('a workload gets the new objects that it needs', async () => {
  await apply({});
  const { output } = await apply({ ...PROXIED, hasSettings: true });
  expect(output).not.toContain('Still to do');
  expect(cluster.all('ConfigMap').map(({ metadata }) => metadata.name)).toContainEqual(
    expect.stringContaining('settings'),
  );
});

test('no apply removes a user while a workload is still leaving it', async () => {
  await apply(users('a', 'b'));
  const revision = () => JSON.stringify(cluster.find('StatefulSet', 'redis').spec);
  const installed = revision();
  sabotage.override = ({ line }) => line.startsWith('rollout status') && failed('timed out');
  for (const _ of ['first', 'second']) {
    expect(await apply(users('b'))).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/web/),
    });
    Object.assign(cluster.find('Deployment', 'web'), {
      status: { replicas: 2, updatedReplicas: 1 },
    });
  }
  expect(revision()).toBe(installed);
});

test.each<[string, Shop, Shop]>([
  ['all pods restart', users('a'), {}],
  ['its user is renamed', users('a'), users('b')],
])('apply fails while a workload is locked out after %s', async (_, from, to) => {
  await apply(from);
  sabotage.override = ({ line }) => line.startsWith('rollout status') && failed('timed out');
  expect(await apply(to)).toMatchObject({ code: 1, stderr: expect.stringMatching(/web/) });
});

test('both previews say that a renamed user is locked out, and a moved one is not', async () => {
  await apply(users('a', 'b'));
  for (const [user, isLockedOut] of [
    ['c', true],
    ['b', false],
  ] as const) {
    const files = [users('a', 'b'), users(user)].map(synthesize);
    for (const { output } of [await apply(users(user), '--dry-run'), await run(['diff', ...files])])
      expect(/web is locked out/.test(String(output))).toBe(isLockedOut);
  }
});

test('a workload that the user may not change is left to them', async () => {
  await apply({});
  cluster.denied = /patch deployment\/web/;
  expect((await apply(PROXIED)).output).toMatch(/Still to do:.*Deployment web/s);
});

test.each<[string, Shop, Shop]>([
  ['nobody asks for it', PROXIED, { ...PROXIED, connect: { style: EnvStyle.HOST } }],
  ['it gets a password', { props: { members: 1, auth: Auth.none() } }, { props: { members: 1 } }],
])('apply and diff stop if a workload loses its URL because %s', async (_, from, to) => {
  await apply(from);
  cluster.writes.length = 0;
  for (const result of [
    await run(['diff', synthesize(from), synthesize(to)]),
    await run(['diff', synthesize(to)]),
    await apply(to),
  ]) {
    expect(result.code).toBe(2);
    expect(JSON.stringify(result)).toMatch(/REDIS_URL.*url:/);
  }
  expect(cluster.writes).toEqual([]);

  expect(await apply(to, '--checked')).not.toHaveProperty('code');
  expect(JSON.stringify(cluster.find('Deployment', 'web').spec)).not.toContain('REDIS_URL');
});

describe.each(['one/two', 'p@ss#word', '%41bc', 'one+two', 'secret\n'])(
  'the password %j',
  (password) => {
    const expectCaught = (result: Awaited<ReturnType<typeof run>>) => {
      expect(result.code).toBe(2);
      expect(JSON.stringify(result)).toMatch(/URL/);
      expect(JSON.stringify(result)).not.toContain(password.trim());
    };

    test('stops apply and diff, if a workload has it in a URL', async () => {
      expectCaught(await apply({ ...PROXIED, password }));
      expectCaught(await run(['diff', synthesize(PROXIED), synthesize({ ...PROXIED, password })]));
      cluster.add('Secret', 'redis', { data: { 'redis-password': btoa(password) } });
      expectCaught(await apply(PROXIED));
      expectCaught(await run(['diff', synthesize(PROXIED)]));
      expect(cluster.writes).toEqual([]);
    });

    test('works by default, which is without the URL', async () => {
      const connect = { style: EnvStyle.HOST };
      cluster.add('Secret', 'redis', { data: { 'redis-password': btoa(password) } });
      expect(await apply({ ...PROXIED, connect })).not.toHaveProperty('code');
    });
  },
);
