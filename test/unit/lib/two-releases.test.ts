import { ApiObject, App, Chart, Yaml } from 'cdk8s';
import { AlertFormat, BackupStore, ExternalRedis, Redis, type RedisProps, Tls } from '../../../lib';
import { find, findPodTemplate, type Manifest, ofKind, refusal, render } from '../../support';

const store = BackupStore.volume('backups');
const everything: RedisProps = {
  tls: Tls.certManager({ issuerRef: { name: 'ca' } }),
  proxy: {},
  metrics: {
    serviceMonitor: { namespace: 'monitoring' },
    alerts: { namespace: 'monitoring', format: AlertFormat.CONFIG_MAP },
    dashboard: { namespace: 'monitoring' },
  },
  backup: { schedule: '@daily', to: store },
  restore: { from: store },
  copy: { from: ExternalRedis.server({ host: 'old' }) },
  verification: {},
};

type Place = [namespace: string, name: string];

/** The manifests of each release, in one app with a chart for each. */
function synthesized(...places: Place[]): Manifest[][] {
  const app = new App();
  const charts = places.map(([namespace, name], index) =>
    Chart.of(new Redis(new Chart(app, `chart${index}`, { namespace }), name, everything)),
  );
  return charts.map((chart) => chart.toJson());
}

const alone = ([namespace, name]: Place) => render(everything, name, namespace).objects;
const identity = ({ kind, metadata }: Manifest) => `${kind} ${metadata.namespace} ${metadata.name}`;

/** Every label selector in a manifest. */
function selectors(value: unknown): object[] {
  if (typeof value !== 'object' || value === null) return [];
  if ('kind' in value && value.kind === 'Service')
    return [(value as Manifest<'Service'>).spec.selector];
  return 'matchLabels' in value && value.matchLabels
    ? [value.matchLabels]
    : Object.values(value).flatMap(selectors);
}

/** What one release would see of another one in its namespace. */
function overlap(own: Manifest[], other: Manifest[]): string[] {
  const labels = other.flatMap((object) => [
    object.metadata.labels,
    findPodTemplate(object)?.metadata.labels ?? {},
  ]);
  const selected = own
    .flatMap(selectors)
    .filter((selector) =>
      labels.some((each) => Object.entries(selector).every(([key, value]) => each[key] === value)),
    );
  // Each address that a container reads must be that of one of the release's own Services.
  const variables = ofKind(own, 'Service').map(
    ({ metadata }) => `${metadata.name.toUpperCase().replaceAll('-', '_')}_SERVICE_HOST`,
  );
  const read = JSON.stringify(own).match(/(?<=\$\()\w+_SERVICE_HOST/g) as string[];
  return [
    ...selected.map((each) => JSON.stringify(each)),
    ...read.filter((name) => !variables.includes(name)),
  ];
}

const first = alone(['shop', 'redis']);
const inShop = first.filter(({ metadata }) => metadata.namespace === 'shop');
const names = new Set(inShop.map(({ metadata }) => metadata.name as string));

test.each([...names, 'redis-3', 'redis-config', 'redis-alerts', 'cache'])(
  'redis and %s in one namespace are refused if they share an object, and otherwise apart',
  (name) => {
    const second = alone(['shop', name]);
    const both = () => synthesized(['shop', 'redis'], ['shop', name]);
    if (second.some((object) => first.map(identity).includes(identity(object)))) {
      expect(refusal(both)).toMatch(/name: there is another \w+ redis\S* in this namespace/);
      return;
    }
    expect(both()).toEqual([first, second]);
    expect(overlap(first, second)).toEqual([]);
    expect(overlap(second, first)).toEqual([]);
  },
);

test('a release does overlap with itself', () => {
  expect(overlap(first, first)).not.toEqual([]);
});

test('namesakes in two namespaces share no object, and name only their own', () => {
  const [prod, staging] = synthesized(['production', 'redis'], ['staging', 'redis']);
  expect(new Set([...prod, ...staging].map(identity)).size).toBe(prod.length * 2);
  const monitors = [prod, staging].map((objects) => find(objects, 'ServiceMonitor'));
  expect(monitors.map(({ spec }) => spec.namespaceSelector.matchNames)).toEqual([
    ['production'],
    ['staging'],
  ]);
  expect(Yaml.stringify(...staging)).not.toContain('production');
});

test('names that meet in the namespace of the monitoring are refused', () => {
  expect(refusal(() => synthesized(['shop', 'eu-redis'], ['shop-eu', 'redis']))).toMatch(
    'another ServiceMonitor shop-eu-redis',
  );
});

test.each(['before', 'after'])(
  "a user's Service of the same name, made %s the release, is refused",
  (when) => {
    const chart = new Chart(new App(), 'test');
    const mine = () =>
      new ApiObject(chart, 'mine', {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'redis' },
      });
    if (when === 'before') mine();
    new Redis(chart, 'redis');
    if (when === 'after') mine();
    expect(refusal(() => chart.toJson())).toMatch(/another Service redis .*"test\/mine"/);
  },
);
