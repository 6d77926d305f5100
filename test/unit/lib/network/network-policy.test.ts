import { App, Chart, Lazy } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import { Peer, Redis, type RedisNetworkPolicyProps, type RedisProps } from '../../../../lib';
import { Rendered, render } from '../../../support';

// These tests check the rules; test/unit/manifests/network.test.ts computes from the YAML which
// connections they allow.

const policy = (props: RedisProps = {}) => render(props).object('NetworkPolicy').spec;
const members = { podSelector: { matchLabels: render().redis.selectorLabels } };
const clientPorts = [
  { port: 6379, protocol: 'TCP' },
  { port: 26379, protocol: 'TCP' },
];
const shop = Peer.pods({ app: 'shop' });

it('is written in an app that has another copy of cdk8s than the library', () => {
  jest.isolateModules(() => {
    const other = require('cdk8s') as typeof import('cdk8s');
    expect(other.Lazy).not.toBe(Lazy);
    const chart = new other.Chart(new other.App(), 'test');
    const redis = new Redis(chart, 'redis');
    redis.allowFrom(shop);
    const written = other.Testing.synth(chart).find((object) => object.kind === 'NetworkPolicy');
    expect(written.spec).toEqual(policy({ networkPolicy: { allowFrom: [shop] } }));
  });
});

describe('the policy', () => {
  it('selects the members of this release, in both directions', () => {
    expect(policy()).toMatchObject({ ...members, policyTypes: ['Ingress', 'Egress'] });
  });

  it('renders every prop', () => {
    const allProps: Required<Omit<RedisNetworkPolicyProps, 'allowTo' | 'podNetwork'>> = {
      enabled: true,
      allowFrom: [shop, Peer.addresses('192.0.2.0/24')],
      allowMetricsFrom: [Peer.podsIn('monitoring')],
    };
    const { ingress } = policy({ networkPolicy: allProps });
    expect(ingress.slice(1).map(({ from }) => from)).toEqual([
      allProps.allowFrom.map((peer) => peer._toKube()),
      allProps.allowMetricsFrom.map((peer) => peer._toKube()),
    ]);
  });

  it("admits Prometheus from its own namespace, monitoring and the ServiceMonitor's", () => {
    const labels = { 'app.kubernetes.io/name': 'prometheus' };
    const peers = [
      Peer.pods(labels),
      Peer.podsIn('monitoring', labels),
      Peer.podsIn('ops', labels),
    ];
    const { ingress } = policy({
      namespace: 'shop',
      metrics: { serviceMonitor: { namespace: 'ops' } },
    });
    expect(ingress[2].from).toEqual(peers.map((peer) => peer._toKube()));
  });

  it('has no rule without peers, because Kubernetes would allow all peers', () => {
    const { ingress } = policy({ networkPolicy: { allowFrom: [], allowMetricsFrom: [] } });
    expect(ingress).toEqual([{ from: [members], ports: clientPorts }]);
  });

  it('can be left out', () => {
    const rendered = render({ networkPolicy: { enabled: false } });
    expect(rendered.redis.networkPolicy).toBeUndefined();
    expect(rendered.names().join()).not.toContain('NetworkPolicy');
  });
});

describe('allowFrom', () => {
  const clients = (redis: Redis) =>
    new Rendered(redis)
      .object('NetworkPolicy')
      .spec.ingress.filter(({ ports }) => ports[0].port === 6379)
      .slice(1)
      .flatMap(({ from }) => from);

  it('ends the default, as the prop does', () => {
    const { redis } = render();
    redis.allowFrom(Peer.podsIn('billing'), Peer.addresses('192.0.2.7/32'));
    expect(clients(redis)).toEqual([
      Peer.podsIn('billing')._toKube(),
      { ipBlock: { cidr: '192.0.2.7/32' } },
    ]);
  });

  it('keeps a workload that was connected while the default still covered it', () => {
    const { redis } = render();
    const web = new kplus.Deployment(Chart.of(redis), 'web', { containers: [{ image: 'web' }] });
    redis.connect(web);
    expect(clients(redis)).toEqual([{ podSelector: {} }]);
    redis.allowFrom(shop);
    expect(clients(redis)).toEqual([
      shop._toKube(),
      { podSelector: { matchLabels: web.matchLabels } },
    ]);
  });

  it('adds to those of the prop, and leaves the list of the prop alone', () => {
    const allowFrom: Peer[] = [];
    const { redis } = render({ networkPolicy: { allowFrom } });
    expect(clients(redis)).toEqual([]);
    redis.allowFrom(shop);
    expect(clients(redis)).toEqual([shop._toKube()]);
    expect(allowFrom).toEqual([]);
  });

  it('is refused where there is no policy', () => {
    const { redis } = render({ networkPolicy: { enabled: false } });
    expect(() => redis.allowFrom(shop)).toThrow(/the NetworkPolicy is disabled/);
  });

  it('is about one release, not about its neighbour', () => {
    const chart = new Chart(new App(), 'test');
    const [one, other] = [new Redis(chart, 'one'), new Redis(chart, 'other')];
    one.allowFrom(shop);
    expect(clients(one)).toEqual([shop._toKube()]);
    expect(clients(other)).toEqual([{ podSelector: {} }]);
  });
});
