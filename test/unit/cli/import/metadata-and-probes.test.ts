import { imported } from '../../../support/import';

const bitnami = 'sentinel: { enabled: true }';

test('the metadata of volumes and of the metrics Service is converted', () => {
  const { release, refusals } = imported([
    bitnami,
    'replica: { persistence: { labels: { team: shop }, annotations: { snapshots: daily } } }',
    'metrics: { enabled: true, service: { annotations: { scrape: "true" } } }',
  ]);
  expect(refusals).toEqual([]);
  expect(release).toMatchObject({
    storage: {
      persistentVolumeClaim: { labels: { team: 'shop' }, annotations: { snapshots: 'daily' } },
    },
    metrics: { serviceAnnotations: { scrape: 'true' } },
  });
});

test("redis-ha's pod annotations reach only the members", () => {
  const { release } = imported(['podAnnotations: { a: b }'], { chart: 'redis-ha' });
  expect(release.pod).toMatchObject({ memberAnnotations: { a: 'b' } });
});

test.each([
  ['periodSeconds: 20, failureThreshold: 6', { period: '20s', failureThreshold: 6 }],
  ['periodSeconds: 5, failureThreshold: 5, timeoutSeconds: 15', { timeout: '15s' }],
  ['periodSeconds: 1, timeoutSeconds: 1', undefined],
  ['enabled: false, timeoutSeconds: 15', undefined],
])('of the liveness probe { %s }, import keeps what synth accepts', (timings, liveness) => {
  const { release, refusals } = imported([bitnami, `replica: { livenessProbe: { ${timings} } }`]);
  expect(refusals).toEqual([]);
  expect(Object(release.pod).probes).toEqual(liveness && { liveness });
});
