import { RelabelAction, Tls } from '../../../../lib';
import { find, render } from '../../../support';

it('scrapes the exporters of redis and Sentinel, and keeps what Sentinel alone can say', () => {
  const rendered = render({ metrics: { sentinel: true, serviceMonitor: {} } });
  expect(rendered.object('ServiceMonitor')).toMatchObject({
    apiVersion: 'monitoring.coreos.com/v1',
    metadata: { labels: rendered.redis.selectorLabels },
    spec: {
      selector: { matchLabels: { 'cdk8s-redis-ha/metrics-of': 'redis' } },
      endpoints: [
        { port: 'http-metrics', interval: '30s', scrapeTimeout: '10s' },
        {
          port: 'http-sentinel',
          metricRelabelings: [{ sourceLabels: ['__name__'], action: RelabelAction.KEEP }],
        },
      ],
    },
  });
  expect(rendered.object('ServiceMonitor').metadata.namespace).toBeUndefined();
  const [{ regex }] = rendered.object('ServiceMonitor').spec.endpoints[1].metricRelabelings;
  const keeps = (name: string) => new RegExp(`^(?:${regex})$`).test(name);
  expect(keeps('redis_up')).toBe(true);
  expect(keeps('redis_sentinel_master_status')).toBe(true);
  expect(keeps('redis_connected_clients')).toBe(false);
  expect(keeps('redis_db_keys')).toBe(false);
});

it('selects only the metrics Service, even after Argo CD overwrites the instance label', () => {
  for (const tracked of [{}, { 'app.kubernetes.io/instance': 'shop-cache' }]) {
    const { objects } = render({ metrics: { serviceMonitor: {} }, labels: { team: 'shop' } });
    for (const { metadata } of objects) Object.assign(metadata.labels, tracked);
    const wanted = Object.entries(find(objects, 'ServiceMonitor').spec.selector.matchLabels);
    const selected = objects.filter(
      ({ kind, metadata }) =>
        kind === 'Service' && wanted.every(([key, value]) => metadata.labels[key] === value),
    );
    expect(selected.map(({ metadata }) => metadata.name)).toEqual(['redis-metrics']);
  }
});

it('takes its own labels rather than those of all objects', () => {
  const serviceMonitor = { labels: { release: 'prometheus' } };
  const monitor = render({
    labels: { release: 'shop', team: 'shop' },
    metrics: { serviceMonitor },
  }).object('ServiceMonitor');
  expect(monitor.metadata.labels).toMatchObject({ release: 'prometheus', team: 'shop' });
});

it('scrapes a release with TLS with or without it', () => {
  const schemes = (tls?: boolean) =>
    render({ tls: Tls.fromSecret('redis-tls'), metrics: { tls, serviceMonitor: {} } })
      .object('ServiceMonitor')
      .spec.endpoints.map(({ scheme }: { scheme?: string }) => scheme);
  expect(schemes()).toEqual(['https']);
  expect(schemes(false)).toEqual([undefined]);
});
