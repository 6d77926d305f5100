import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ApiObject, App, Chart, Testing, Yaml, YamlOutputType } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import {
  Auth,
  BackupStore,
  EnvStyle,
  ExternalRedis,
  Redis,
  RedisCluster,
  type RedisClusterProps,
  type RedisProps,
  Tls,
} from '../../../lib';
import { QUIET_CONTEXT } from '../../../lib/internal';
import { createChart, refusal } from '../../support';

const store = BackupStore.volume('backups');
const shared = {
  tls: Tls.certManager({ issuerRef: { name: 'ca' } }),
  metrics: { serviceMonitor: {}, alerts: {}, dashboard: { namespace: 'monitoring' } },
  backup: { schedule: '@daily', to: store },
} satisfies RedisClusterProps;
const everything: RedisProps = {
  ...shared,
  proxy: {},
  restore: { from: store },
  copy: { from: ExternalRedis.server({ host: 'old' }) },
  verification: {},
};

function deployment(chart: Chart, namespace: string) {
  return new kplus.Deployment(chart, 'web', {
    metadata: { name: 'web', namespace },
    containers: [{ image: 'web:1' }],
  });
}

describe('the namespace prop', () => {
  describe.each([
    {
      construct: 'Redis',
      create: (chart: Chart, namespace?: string) =>
        new Redis(chart, 'redis', { ...everything, namespace }),
    },
    {
      construct: 'RedisCluster',
      create: (chart: Chart, namespace?: string) =>
        new RedisCluster(chart, 'redis', { ...shared, namespace }),
    },
  ])('of $construct', ({ create }) => {
    /** The YAML of a release with clients inside and outside its namespace. */
    function synthesize(chartNamespace: string | undefined, namespace: string | undefined) {
      const chart = createChart(chartNamespace);
      const redis = create(chart, namespace);
      const client = deployment(chart, 'shop');
      if (redis instanceof Redis) redis.connect(client, { egress: true, style: EnvStyle.HOST });
      else redis.connect(client, { egress: true });
      redis.allowFrom(
        new kplus.Pod(chart, 'job', {
          metadata: { namespace: 'video' },
          containers: [{ image: 'job:1' }],
        }),
      );
      return Yaml.stringify(...chart.toJson());
    }

    test.each([undefined, 'apps', 'video'])(
      'renders in a chart with the namespace %s what a chart with its namespace would',
      (chartNamespace) => {
        expect(synthesize(chartNamespace, 'video')).toBe(synthesize('video', undefined));
      },
    );

    test('leaves the release in its chart', () => {
      const chart = createChart('apps');
      create(chart, 'video');
      const namespaces = chart.toJson().map(({ metadata }) => metadata.namespace);
      expect(new Set(namespaces)).toEqual(new Set(['video', 'monitoring']));
    });
  });

  test("is followed by the policies that cdk8s-plus writes for a workload's connection", () => {
    const chart = createChart('apps');
    const redis = new Redis(chart, 'redis', { namespace: 'video' });
    deployment(chart, 'apps').connections.allowTo(redis);
    const policies = chart.toJson().filter(({ kind }) => kind === 'NetworkPolicy');
    const onMembers = policies.filter(({ spec }) =>
      JSON.stringify(spec.podSelector).includes('redis'),
    );
    expect(onMembers.map(({ metadata }) => metadata.namespace)).toEqual(['video', 'video']);
  });

  test("refuses a Secret that stays in the chart's namespace", () => {
    const chart = createChart('apps');
    const auth = Auth.fromSecret(new kplus.Secret(chart, 'password'));
    expect(refusal(() => new Redis(chart, 'redis', { namespace: 'video', auth }))).toMatch(
      /the release is in namespace video.*got "apps"/,
    );
  });
});

function createApp(yamlOutputType?: YamlOutputType): App {
  const app = Testing.app({ yamlOutputType });
  app.node.setContext(QUIET_CONTEXT, true);
  return app;
}

const addRelease = (scope: Construct, id: string, namespace?: string) =>
  new Redis(scope, id, { name: 'redis', namespace });

/** The messages of a failed validation. */
const listErrors = (synth: () => unknown) => refusal(synth).split('\n').slice(1);

const OUTPUT_TYPES = [
  'FILE_PER_APP',
  'FILE_PER_CHART',
  'FILE_PER_RESOURCE',
  'FOLDER_PER_CHART_FILE_PER_RESOURCE',
] as const;

describe('two releases of one name that can meet on the cluster get one error', () => {
  const LAYOUTS: Record<string, (app: App) => void> = {
    'in one chart': (app) => {
      const chart = new Chart(app, 'a');
      addRelease(chart, 'one');
      addRelease(new Construct(chart, 'wrapper'), 'two');
    },
    'in two charts': (app) => {
      addRelease(new Chart(app, 'a', { namespace: 'shop' }), 'one');
      addRelease(new Chart(app, 'b', { namespace: 'shop' }), 'two');
    },
    'in nested charts': (app) => {
      const parent = new Chart(app, 'a', { namespace: 'shop' });
      addRelease(parent, 'one');
      addRelease(new Chart(parent, 'b', { namespace: 'shop' }), 'two');
    },
    "by a prop and a chart's namespace": (app) => {
      addRelease(new Chart(app, 'a', { namespace: 'shop' }), 'one');
      addRelease(new Chart(app, 'b', { namespace: 'apps' }), 'two', 'shop');
    },
    'if one has no namespace': (app) => {
      const chart = new Chart(app, 'a');
      addRelease(chart, 'one');
      addRelease(chart, 'two', 'default');
    },
    'if they share only their labels': (app) => {
      const chart = new Chart(app, 'a', { namespace: 'shop' });
      const migration = { from: ExternalRedis.server({ host: 'old' }) };
      new Redis(chart, 'one', { name: 'redis', migration });
      new RedisCluster(chart, 'two', { name: 'redis' });
    },
  };
  const ONE_ERROR = [expect.stringMatching(/there is another release redis\b.*\/one", ".*\/two"/)];

  test.each(Object.keys(LAYOUTS))('%s', (layout) => {
    const app = createApp();
    LAYOUTS[layout](app);
    expect(listErrors(() => app.synthYaml())).toEqual(ONE_ERROR);
    expect(listErrors(() => Testing.synth(app.charts[0]))).toEqual(ONE_ERROR);
  });

  test.each(OUTPUT_TYPES)('with %s, before any file is written', (type) => {
    const app = createApp(YamlOutputType[type]);
    LAYOUTS['in two charts'](app);
    expect(listErrors(() => app.synth())).toEqual(ONE_ERROR);
    expect(readdirSync(app.outdir)).toEqual([]);
  });
});

test("several of a user's objects with the names of a release's get one error", () => {
  const chart = createChart();
  new Redis(chart, 'redis');
  for (const name of ['redis', 'redis-headless', 'redis-metrics'])
    new ApiObject(chart, `old-${name}`, { apiVersion: 'v1', kind: 'Service', metadata: { name } });
  expect(listErrors(() => chart.toJson())).toEqual([expect.stringContaining('another Service')]);
});

describe('two releases of one name in two namespaces', () => {
  function createNamesakes(
    type: (typeof OUTPUT_TYPES)[number],
    charts: 'one chart' | 'two charts',
  ) {
    const app = createApp(YamlOutputType[type]);
    const first = new Chart(app, 'a');
    addRelease(first, 'one', 'shop');
    addRelease(charts === 'one chart' ? first : new Chart(app, 'b'), 'two', 'video');
    return app;
  }

  function readOutput({ outdir }: App): string[] {
    return readdirSync(outdir, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.yaml'))
      .flatMap((file) => readFileSync(join(outdir, file), 'utf8').match(/^apiVersion:/gm) ?? []);
  }

  test.each([
    ['FILE_PER_APP', 'one chart'],
    ['FILE_PER_APP', 'two charts'],
    ['FILE_PER_CHART', 'one chart'],
    ['FILE_PER_CHART', 'two charts'],
    ['FOLDER_PER_CHART_FILE_PER_RESOURCE', 'two charts'],
  ] as const)('are written in full with %s and %s', (type, charts) => {
    const app = createNamesakes(type, charts);
    app.synth();
    expect(readOutput(app)).toHaveLength(app.charts.flatMap((chart) => chart.toJson()).length);
  });

  test.each([
    ['FILE_PER_RESOURCE', 'one chart'],
    ['FILE_PER_RESOURCE', 'two charts'],
    ['FOLDER_PER_CHART_FILE_PER_RESOURCE', 'one chart'],
  ] as const)('are refused with %s and %s, where they would share files', (type, charts) => {
    expect(listErrors(() => createNamesakes(type, charts).synth())).toEqual([
      expect.stringContaining('two objects to Service.redis-headless.k8s.yaml'),
    ]);
  });
});

test("a user's object in another namespace must not take the file of a release's", () => {
  const chart = new Chart(createApp(YamlOutputType.FILE_PER_RESOURCE), 'a');
  addRelease(chart, 'redis', 'shop');
  const metadata = { name: 'redis', namespace: 'video' };
  new ApiObject(chart, 'alias', { apiVersion: 'v1', kind: 'Service', metadata });
  expect(refusal(() => App.of(chart).synth())).toContain('two objects to Service.redis.k8s.yaml');
});
