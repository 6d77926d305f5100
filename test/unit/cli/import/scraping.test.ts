import { parse } from 'yaml';
import { merge, nest } from '../../../../cli/import/tree';
import { imported, synthesize } from '../../../support/import';

const ANNOTATIONS = 'pod.memberAnnotations';
const SCRAPERS = 'networkPolicy.allowMetricsFrom';
const MONITOR = 'serviceMonitor';

const METRICS = 'metrics: { enabled: true }';
const POLICY = 'networkPolicy: { enabled: true }';
const annotated = (pairs: string) => `metrics: { podAnnotations: { ${pairs} } }`;

test.each<[string, string[], string[]]>([
  ['bitnami/redis', [POLICY], []],
  ['bitnami/redis', [METRICS], [ANNOTATIONS, SCRAPERS]],
  ['bitnami/redis@17.0.0', [METRICS], [ANNOTATIONS]],
  [
    'bitnami/redis',
    [METRICS, 'networkPolicy: { metrics: { allowExternal: false } }'],
    [ANNOTATIONS],
  ],
  ['bitnami/redis', [METRICS, 'metrics: { serviceMonitor: { enabled: true } }'], [SCRAPERS]],
  ['bitnami/redis', [METRICS, annotated('prometheus.io/scrape: "false"')], [SCRAPERS]],
  ['bitnami/redis', [METRICS, annotated('prometheus.io/scrape: "true"')], [ANNOTATIONS, SCRAPERS]],
  [
    'bitnami/redis',
    [METRICS, annotated('prometheus.io/scrape: "true", prometheus.io/port: "9121"')],
    [SCRAPERS],
  ],
  ['bitnami/valkey', [METRICS], [ANNOTATIONS, SCRAPERS]],
  ['bitnami/redis-cluster@11.0.0', [METRICS], [ANNOTATIONS, SCRAPERS]],
  ['redis-ha', ['exporter: { enabled: true }'], [ANNOTATIONS]],
  ['redis-ha', ['haproxy: { enabled: true, metrics: { enabled: true } }'], [MONITOR]],
  ['valkey-io/valkey@0.9.0', [METRICS], []],
  ['valkey-io/valkey', [METRICS, POLICY], [SCRAPERS]],
  ['cloudpirates/redis', [METRICS], []],
  ['cloudpirates/redis', [METRICS, POLICY], [SCRAPERS]],
  ['cloudpirates/valkey', [METRICS], []],
])('%s with %j: the steps name %j', (chart, values, expected) => {
  const steps = imported(values, { chart })
    .steps.filter((step) => /scrap/i.test(step))
    .join();
  expect([ANNOTATIONS, SCRAPERS, MONITOR].filter((prop) => steps.includes(prop))).toEqual(expected);
});

test('an adopted release gets the same steps', () => {
  const steps = imported(METRICS, { adopt: true }).steps.join();
  for (const prop of [ANNOTATIONS, SCRAPERS]) expect(steps).toContain(prop);
});

test.each([
  [ANNOTATIONS, '"prometheus.io/port":"9500"'],
  [SCRAPERS, 'observability'],
])('the suggested value of %s takes effect', (prop, expected) => {
  const found = imported([METRICS, 'metrics: { containerPorts: { http: 9500 } }']);
  const step = found.steps.find((text) => text.includes(prop));
  const value = String(step?.split('`').at(-2)).replace('NAMESPACE', 'observability');
  const file = JSON.stringify(merge(found.release, nest(prop.split('.'), parse(value))));
  expect(JSON.stringify(synthesize({ ...found, file }))).toContain(expected);
});
