import { App, Chart } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import {
  Auth,
  type ConnectProps,
  EnvStyle,
  Redis,
  RedisCluster,
  type RedisProps,
} from '../../../../lib';

// Reported: `BILLING_REDIS_PASSWORD` and `REDIS_PASSWORD` both read the Secret `redis` in `shop`.

const BILLING = { prefix: 'BILLING_' };

function createApp() {
  const app = new App();
  const charts = new Map<string, Chart>();
  const chart = (namespace: string) => {
    const found = charts.get(namespace) ?? new Chart(app, namespace, { namespace });
    charts.set(namespace, found);
    return found;
  };
  return {
    chart,
    release: (namespace: string, props: RedisProps = {}, name = 'redis') =>
      new Redis(chart(namespace), name, props),
    workload: (namespace: string, name = 'web') =>
      new kplus.Deployment(chart(namespace), name, { containers: [{ image: 'web' }] }),
    synth: () => app.synthYaml(),
  };
}

const CONFLICT = /connect: .*billing\/redis.*sharedPassword/s;

describe('one Secret key for releases in two namespaces is refused', () => {
  test.each<[string, RedisProps, ConnectProps]>([
    ['the default Secret', {}, {}],
    ['a Secret that both name', { auth: Auth.fromSecret('passwords') }, {}],
    ['an ACL user', { auth: Auth.acl({ users: [{ name: 'web', keys: ['*'] }] }) }, {}],
    ['one server', { members: 1 }, {}],
    ['Spring Boot', {}, { style: EnvStyle.SPRING }],
  ])('with %s', (_, props, options) => {
    const { release, workload, synth } = createApp();
    const web = workload('shop');
    release('shop', props).connect(web, options);
    release('billing', props).connect(web, { ...BILLING, ...options });
    expect(synth).toThrow(CONFLICT);
  });

  test("if the key is that of a release in the workload's namespace, even a later one", () => {
    const { release, workload, synth } = createApp();
    release('billing').connect(workload('shop'));
    release('shop');
    expect(synth).toThrow(CONFLICT);
  });

  test('if two workloads in a third namespace need a copy each', () => {
    const { release, workload, synth } = createApp();
    release('billing').connect(workload('apps', 'invoices'));
    release('shop').connect(workload('apps', 'web'));
    expect(synth).toThrow(CONFLICT);
  });

  test('for shards, and for a release of another app', () => {
    const { chart, workload, synth } = createApp();
    const web = workload('apps');
    const attributes = { name: 'redis', namespace: 'billing' };
    Redis.fromReleaseAttributes(chart('apps'), 'billing', attributes).connect(web, BILLING);
    new RedisCluster(chart('shop'), 'redis').connect(web);
    expect(synth).toThrow(CONFLICT);
  });
});

describe('a workload can connect to two releases', () => {
  test.each<[string, RedisProps]>([
    ['with different Secrets', { auth: Auth.fromSecret('billing-redis') }],
    ['with different keys', { auth: Auth.fromSecret('redis', { key: 'billing' }) }],
    ['of which one has no password', { auth: Auth.none() }],
  ])('%s', (_, props) => {
    const { release, workload, synth } = createApp();
    const web = workload('shop');
    release('shop').connect(web);
    release('billing', props).connect(web, BILLING);
    expect(synth).not.toThrow();
  });

  test('that read the same Secret in their namespace', () => {
    const { release, workload, synth } = createApp();
    const web = workload('shop');
    const auth = Auth.fromSecret('shared');
    release('billing', { auth }, 'cache').connect(web);
    release('billing', { auth }, 'queue').connect(web, BILLING);
    expect(synth).not.toThrow();
  });

  test('that are declared to have the same password', () => {
    const { chart, release, workload, synth } = createApp();
    const web = workload('shop');
    release('shop').connect(web);
    release('billing').connect(web, { ...BILLING, sharedPassword: true });
    new RedisCluster(chart('cache'), 'redis').connect(web, { prefix: 'C_', sharedPassword: true });
    expect(synth).not.toThrow();
  });
});

test('each namespace can have its own release and workload, under the same names', () => {
  const { release, workload, synth } = createApp();
  for (const namespace of ['staging', 'production'])
    release(namespace).connect(workload(namespace));
  expect(synth).not.toThrow();
});
