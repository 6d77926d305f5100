// One app with several releases: `diff` has one verdict, and no step reaches another release.

import { join } from 'node:path';
import { type App, Chart } from 'cdk8s';
import { EnvValue, Job } from 'cdk8s-plus-34';
import * as fc from 'fast-check';
import { run } from '../../../cli';
import { filterDeclared } from '../../../cli/kube';
import {
  Auth,
  BackupStore,
  Engine,
  EnvStyle,
  k8s,
  MaxmemoryPolicy,
  Peer,
  Redis,
  RedisCluster,
  type RedisProps,
  RedisStorage,
  Tls,
} from '../../../lib';
import { addWeb, type Layout, listApplied, readObjects, synthesize } from '../../support/cli/apps';

const BACKUP = { schedule: '@daily', to: BackupStore.volume('backups') };

interface Edit {
  readonly before?: RedisProps;
  readonly after?: RedisProps;
  readonly isHarmless?: boolean;
}

const EDITS = {
  nothing: { isHarmless: true },
  directive: { after: { redisConfig: { hz: 20 } }, isHarmless: true },
  monitor: {
    before: { metrics: { serviceMonitor: { namespace: 'monitoring' } } },
    isHarmless: true,
  },
  secret: { after: { auth: Auth.fromSecret('renamed') } },
  members: { before: { members: 5 } },
  storage: { after: { storage: RedisStorage.emptyDir() } },
  retention: { before: { backup: BACKUP }, after: { backup: { ...BACKUP, retention: 2 } } },
  eviction: { after: { maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU } },
  upgrade: { before: { engine: Engine.redis('7.2') } },
  proxy: { before: { proxy: {} } },
  policy: { after: { networkPolicy: { enabled: false } } },
} satisfies Record<string, Edit>;

type EditName = keyof typeof EDITS;

const EDIT_NAMES = Object.keys(EDITS) as EditName[];

function addEnvironment(app: App, namespace: string, props?: RedisProps, name = 'redis'): void {
  const chart = new Chart(app, namespace, { namespace });
  new Redis(chart, name, props).connect(addWeb(chart), { style: EnvStyle.SENTINEL });
}

function expectStepsStayAtHome(output: string): void {
  let namespace = 'none';
  for (const line of output.split('\n')) {
    namespace = /^(?:Steps for|After the rollout).* in (\w+)/.exec(line)?.[1] ?? namespace;
    if (!/^( {7}\(?| {2})(kubectl -n|npx|apply_manifests) /.test(line)) continue;
    expect(line).toMatch(new RegExp(`-n ${namespace}\\b|servicemonitor/${namespace}-`));
    if (!/ apply |apply_manifests/.test(line)) continue;
    const namespaces = listApplied(line.replace(/\)$/, '')).map(
      ({ metadata }) => metadata.namespace,
    );
    expect([...new Set(namespaces)]).toEqual([namespace]);
  }
}

async function checkEdits(first: EditName, second: EditName, layout: Layout, name: string) {
  const [staging, production]: Edit[] = [EDITS[first], EDITS[second]];
  const directories = (['before', 'after'] as const).map((side) =>
    synthesize((app) => {
      addEnvironment(app, 'staging', staging[side]);
      addEnvironment(app, 'production', production[side], name);
    }, layout),
  );
  const { output = '', code } = await run(['diff', ...directories]);
  expect(code).toBe(staging.isHarmless && production.isHarmless ? 0 : 2);
  expect(/^(No change|.* is enough)/.test(output)).toBe(code === 0);
  expect(/in staging, (?!.* is enough)/.test(output.match(/^For .*/gm)?.join('\n') ?? '')).toBe(
    !staging.isHarmless,
  );
  expect(output).not.toMatch(/(StatefulSet\s+redis|Deployment\s+web)(?!\s+in\s)/);
  expectStepsStayAtHome(output);
  return output;
}

test.each(EDIT_NAMES)('the edit "%s" of staging gives no advice for production', async (edit) => {
  expect(await checkEdits(edit, 'nothing', 'FILE_PER_CHART', 'redis')).not.toContain('production');
});

test('with any two edits, the exit code agrees with the headline, and steps stay apart', async () => {
  const edit = fc.constantFrom(...EDIT_NAMES);
  const layout = fc.constantFrom<Layout>(
    'FILE_PER_APP',
    'FILE_PER_CHART',
    'FOLDER_PER_CHART_FILE_PER_RESOURCE',
  );
  const cases = fc.tuple(edit, edit, layout, fc.constantFrom('redis', 'queue'));
  await fc.assert(
    fc.property(cases, async (values) => {
      await checkEdits(...values);
    }),
    { numRuns: 12 },
  );
}, 120_000);

test.each<[Layout, string, number]>([
  ['FILE_PER_CHART', 'redis', 4],
  ['FOLDER_PER_CHART_FILE_PER_RESOURCE', 'redis', 4],
  ['FILE_PER_APP', 'queue', 2],
  ['FILE_PER_APP', 'redis', 0],
])(
  'a renamed Secret with %s and a second release %s has %i applies',
  async (layout, name, count) => {
    const output = await checkEdits('secret', 'secret', layout, name);
    expect(output.match(/^ {7}\S.*apply/gm) ?? []).toHaveLength(count);
  },
);

describe('with both environments', () => {
  const both = synthesize((app) => {
    addEnvironment(app, 'staging');
    addEnvironment(app, 'production');
  });

  test('--namespace is refused', async () => {
    expect(await run(['diff', both, both, '-n', 'staging'])).toEqual({
      stderr: expect.stringContaining('production.k8s.yaml'),
      code: 1,
    });
  });

  test('a comparison with only one of them does not advise deleting the other', async () => {
    const { output, code } = await run(['diff', both, join(both, 'staging.k8s.yaml')]);
    expect(output).toContain('redis in production is removed');
    expect(output).not.toContain('kubectl');
    expect(code).toBe(2);
  });
});

/** Compares a chart before and after an edit. */
async function diff(define: (chart: Chart, isEdited: boolean) => void) {
  const directories = [false, true].map((isEdited) =>
    synthesize((app) => define(new Chart(app, 'shop', { namespace: 'shop' }), isEdited)),
  );
  const { output = '', code } = await run(['diff', ...directories]);
  const losses = output.split('\n\n').filter((verdict) => verdict.includes('May remove'));
  return { output, code, losses };
}

test('a workload that moves is named under the release that it leaves', async () => {
  const result = await diff((chart, isEdited) => {
    const [cache, queue] = ['cache', 'queue'].map((name) => new Redis(chart, name));
    (isEdited ? queue : cache).connect(addWeb(chart));
  });
  const loss = expect.stringMatching(/^For cache.*May remove.*Deployment web/s);
  expect(result).toMatchObject({ code: 2, losses: [loss] });
});

test('with two releases in one file, a client that changes is applied after its release', async () => {
  const listCommands = async (edit: RedisProps) => {
    const { output } = await diff((chart, isEdited) => {
      new Redis(chart, 'cache', isEdited ? edit : {}).connect(addWeb(chart));
      new Redis(chart, 'queue', isEdited ? edit : {});
    });
    return output.match(/(?<=^ {7}.*apply.* -l )\S+|(?<=apply )-f/gm);
  };
  expect(await listCommands(EDITS.secret.after)).toEqual([
    'cdk8s-redis-ha/release=cache',
    "'!cdk8s-redis-ha/release'",
    'cdk8s-redis-ha/release=queue',
  ]);
  expect(await listCommands(EDITS.directive.after)).toEqual(['-f']);
});

test('an old ConfigMap is not current because another namespace still uses its name', () => {
  const render = (namespace: string, props?: RedisProps) =>
    readObjects(synthesize((app) => addEnvironment(app, namespace, props)));
  const old = render('staging').filter(({ metadata }) => metadata.name.includes('-config-'));
  const current = [...render('staging', EDITS.directive.after), ...render('production')];
  expect(filterDeclared([...old, ...current])).toHaveLength(current.length);
});

test('another database is named only under its own release', async () => {
  const { losses } = await diff((chart, isEdited) => {
    const web = addWeb(chart);
    new Redis(chart, 'cache').connect(web);
    new Redis(chart, 'queue').connect(web, { prefix: 'QUEUE_', database: isEdited ? 2 : 1 });
  });
  expect(losses).toEqual([expect.stringMatching(/^For queue.*database 1/s)]);
});

test.each(['CELERY_REDIS_MAX_CONNECTIONS', 'REDIS_POOL_SIZE', 'OTHER_REDIS_HOST'])(
  "the application's own variable %s is no loss",
  async (name) => {
    const result = await diff((chart, isEdited) => {
      const web = addWeb(chart);
      if (!isEdited) web.containers[0].env.addVariable(name, EnvValue.fromValue('10'));
      new Redis(chart, 'redis').connect(web);
    });
    expect(result).toMatchObject({ code: 0, losses: [] });
  },
);

test.each(['cdk8s-plus', 'k8s'])('a renamed Job from %s is no loss', async (library) => {
  const containers = [{ name: 'migrate', image: 'web' }];
  const result = await diff((chart, isEdited) => {
    const id = isEdited ? 'migrate-v2' : 'migrate-v1';
    const job =
      library === 'k8s'
        ? new k8s.KubeJob(chart, id, { spec: { template: { spec: { containers } } } })
        : new Job(chart, id, { containers });
    const networkPolicy = { allowFrom: [Peer.podsIn('keda')] };
    new Redis(chart, 'redis', { networkPolicy }).connect(job);
  });
  expect(result).toMatchObject({ code: 0, losses: [] });
});

describe('the growth from one server', () => {
  const grow = (services: object) =>
    diff((chart, isEdited) => {
      const sizes = { maxmemory: '100Mi', resources: { redis: { memoryLimit: '256Mi' } } };
      const shape = isEdited ? { members: 3, proxy: {}, services } : { members: 1 };
      new Redis(chart, 'queue', { ...sizes, ...shape }).connect(addWeb(chart), {
        style: EnvStyle.HOST,
      });
    });

  test('raises no alarm if it keeps every address', async () => {
    expect(await grow({ clientRedisPort: true })).toEqual({
      code: 0,
      losses: [],
      output: expect.not.stringContaining('default gets'),
    });
  });

  test('is not approved if it closes port 6379 of <name>, and diff names the setting', async () => {
    const { code, output } = await grow({});
    expect(output).toMatch(/6379.*services\.clientRedisPort/s);
    expect(code).toBe(2);
  });
});

test.each([...Object.values(EnvStyle), undefined])(
  'a new prefix names every old variable (%s)',
  async (style) => {
    const props = { auth: Auth.acl(), tls: Tls.fromSecret('tls') };
    const proxy = { enabled: style === EnvStyle.HOST };
    const names: string[] = [];
    const { losses } = await diff((chart, isEdited) => {
      const release = style
        ? new Redis(chart, 'redis', { ...props, proxy })
        : new RedisCluster(chart, 'redis', props);
      const options = { prefix: isEdited ? 'NEW_' : 'OLD_', ...(style && { style, database: 1 }) };
      release.connect(addWeb(chart), options);
      if (!isEdited) names.push(...release.connection.env(options).map(({ name }) => name));
    });
    expect(losses.join().match(/OLD_\w+/g)).toEqual(names);
  },
);
