// Someone who follows the steps of `diff` applies every new or changed object, or is told about it.

import { isDeepStrictEqual } from 'node:util';
import { ApiObject, Chart, JsonPatch } from 'cdk8s';
import * as fc from 'fast-check';
import { run } from '../../../cli';
import { hasReleaseLabel, qualifiedTitle } from '../../../cli/kube';
import { Auth, EnvStyle, Redis, RedisCluster, type RedisProps } from '../../../lib';
import type { Manifest } from '../../support';
import { addWeb, type Layout, listApplied, readObjects, synthesize } from '../../support/cli/apps';

const EDITS = {
  nothing: {},
  rolls: { redisConfig: { hz: 20 } },
  steps: { redisConfig: { databases: 4 } },
  stepsAndClient: { auth: Auth.fromSecret('renamed') },
  impossible: { members: 5, redisConfig: { appendonly: 'no' } },
} satisfies Record<string, RedisProps>;

/** An edit of an environment with the releases `queue` and `cache`, and an application. */
interface Edit {
  readonly queue?: keyof typeof EDITS;
  readonly cache?: keyof typeof EDITS | 'new';
  /** Gives the queue a ServiceAccount, which is declared beside the cache. */
  readonly addsAccount?: boolean;
  readonly changesSettings?: boolean;
  readonly labelsWeb?: boolean;
  readonly hasOwnCharts?: boolean;
}

function addEnvironment(chart: Chart, edit: Edit, isEdited: boolean): void {
  const { namespace } = chart;
  const scope = (id: string) => (edit.hasOwnCharts ? new Chart(chart, id, { namespace }) : chart);
  const [queueChart, cacheChart, webChart] = ['a', 'b', 'c'].map(scope);
  const { queue = 'nothing', cache = 'nothing', ...own }: Edit = isEdited ? edit : {};
  const web = addWeb(webChart);
  if (own.labelsWeb) web.metadata.addLabel('team', 'shop');
  const data = { mode: own.changesSettings ? 'new' : 'old' };
  const identity = (kind: string) => ({ apiVersion: 'v1', kind, metadata: { name: 'own' } });
  new ApiObject(webChart, 'settings', { ...identity('ConfigMap'), data });
  if (own.addsAccount) new ApiObject(cacheChart, 'account', identity('ServiceAccount'));
  const pod = own.addsAccount ? { serviceAccountName: 'own' } : {};
  new Redis(queueChart, 'queue', { ...EDITS[queue], pod }).connect(web);
  if (edit.cache === 'new' && !isEdited) return;
  const props = cache === 'new' ? {} : EDITS[cache];
  new Redis(cacheChart, 'cache', props).connect(web, { prefix: 'CACHE_' });
}

type Define = (chart: Chart, isEdited: boolean) => void;

async function diff(define: Define, namespaces = ['shop'], layout?: Layout) {
  const directories = [false, true].map((isEdited) =>
    synthesize((app) => {
      for (const namespace of namespaces)
        define(new Chart(app, namespace, { namespace }), isEdited);
    }, layout),
  );
  const [before, after] = directories.map(readObjects);
  const changed = after.filter((object) => !before.some((old) => isDeepStrictEqual(old, object)));
  const { output = '', code } = await run(['diff', ...directories]);
  expect(code).not.toBe(1);
  // The verdicts name clients too, but do not ask for an apply.
  const paragraphs = output.split('\n\n').filter((text) => !/^(For|Unless) /.test(text));
  const instructions = paragraphs.map((text) => ({
    text: text.replace(/\s+/g, ' '),
    applied: listApplies(text).flatMap(listApplied).map(qualifiedTitle),
  }));
  /** The position of the first instruction that applies or names an object; -1 if none does. */
  const findPosition = (object: Manifest) => {
    const title = qualifiedTitle(object);
    const name = namespaces.length > 1 ? title : `${object.kind} ${object.metadata.name}`;
    return instructions.findIndex(
      ({ text, applied }) =>
        applied.includes(title) || (!hasReleaseLabel(object) && text.includes(name)),
    );
  };
  return { output, code, changed, findPosition, applies: listApplies(output) };
}

const listApplies = (text: string): string[] =>
  text.match(/(?<=^ {7}\(?)(kubectl .*apply|apply_manifests) [^)\n]*/gm) ?? [];

const diffShop = (edit: Edit) => diff((chart, isEdited) => addEnvironment(chart, edit, isEdited));

async function checkSteps(edits: Record<string, Edit>, layout?: Layout): Promise<void> {
  const { changed, findPosition, applies } = await diff(
    (chart, isEdited) => addEnvironment(chart, edits[chart.node.id], isEdited),
    Object.keys(edits),
    layout,
  );
  const releaseObjects = changed.filter(hasReleaseLabel);
  fc.pre(releaseObjects.length > 0);
  expect(changed.filter((object) => findPosition(object) < 0).map(qualifiedTitle)).toEqual([]);
  for (const set of changed.filter(({ kind }) => kind === 'StatefulSet')) {
    const mayNeed = ({ kind, metadata }: Manifest) =>
      kind !== 'Deployment' &&
      metadata.name === 'own' &&
      metadata.namespace === set.metadata.namespace;
    for (const object of changed.filter(mayNeed))
      expect(findPosition(object)).toBeLessThanOrEqual(findPosition(set));
  }
  for (const command of applies) {
    const namespace = / -n (\S+)/.exec(command)?.[1];
    expect(releaseObjects.map(({ metadata }) => metadata.namespace)).toContain(namespace);
    for (const { metadata } of listApplied(command)) expect(metadata.namespace).toBe(namespace);
  }
}

test('the steps apply or name every new or changed object, in time and in its namespace', async () => {
  const possible = ['nothing', 'rolls', 'steps', 'stepsAndClient'] as const;
  const edit = fc.record({
    queue: fc.constantFrom(...possible),
    cache: fc.constantFrom(...possible, 'new'),
    addsAccount: fc.boolean(),
    changesSettings: fc.boolean(),
    labelsWeb: fc.boolean(),
    hasOwnCharts: fc.boolean(),
  });
  const layout = fc.constantFrom<Layout>('FILE_PER_CHART', 'FOLDER_PER_CHART_FILE_PER_RESOURCE');
  const edits = fc.oneof(fc.record({ shop: edit }), fc.record({ staging: edit, production: edit }));
  await fc.assert(fc.property(edits, layout, checkSteps), { numRuns: 12, endOnFailure: true });
}, 240_000);

test.each<Record<string, Edit>>([
  { shop: { queue: 'steps', cache: 'new', addsAccount: true } },
  { shop: { cache: 'rolls', addsAccount: true, hasOwnCharts: true } },
  { staging: { queue: 'rolls' }, production: { changesSettings: true, labelsWeb: true } },
])('the steps are complete for %j', (edits) => checkSteps(edits));

test('a server does not stay down for want of its new ServiceAccount', async () => {
  const { applies, changed, code } = await diffShop({ addsAccount: true });
  expect(applies.map(listApplied)).toEqual([expect.arrayContaining(changed)]);
  expect(code).toBe(0);
});

test('an application can resolve a new release, which is installed after its Secret', async () => {
  const { applies, changed, output } = await diffShop({ cache: 'new' });
  expect(applies.flatMap(listApplied)).toEqual(expect.arrayContaining(changed));
  expect(output).toMatch(
    /add_password cache .*apply .*status statefulset\/cache.*apply_manifests .* -l '!/s,
  );
});

test('the steps wait for each shard of a new release', async () => {
  const { output } = await diff((chart, isEdited) => {
    new Redis(chart, 'queue');
    if (isEdited) new RedisCluster(chart, 'cache', { shards: 3 });
  });
  expect(output.match(/status statefulset\/cache/g)).toHaveLength(3);
});

test.each([
  ['steps', ['ServiceAccount', 'StatefulSet']],
  ['stepsAndClient', ['StatefulSet', 'ServiceAccount', 'StatefulSet']],
] as const)(
  'own objects go first, unless a changed client would too (%s)',
  async (queue, kinds) => {
    const { applies, output } = await diffShop({ queue, addsAccount: true });
    expect(applies.map((command) => listApplied(command).map(({ kind }) => kind))).toEqual(
      kinds.map((kind) => expect.arrayContaining([kind])),
    );
    expect(output).toMatch(/ServiceAccount\s+own.*release=queue/s);
  },
);

test("a client's egress policy does not change before the client does", async () => {
  const { changed, findPosition } = await diff((chart, isEdited) => {
    new Redis(chart, 'cache');
    const queue = new Redis(chart, 'queue', { proxy: {}, ...(isEdited && EDITS.steps) });
    const style = isEdited ? EnvStyle.HOST : EnvStyle.SENTINEL;
    queue.connect(addWeb(chart), { style, egress: isEdited });
  });
  const [first, second] = changed.filter((object) => !hasReleaseLabel(object)).map(findPosition);
  expect(first).toBeGreaterThan(0);
  expect(first).toBe(second);
});

test('no command applies a refused change, or a client of that release', async () => {
  const { applies } = await diffShop({ queue: 'impossible', cache: 'new' });
  const names = applies.flatMap(listApplied).map(({ metadata }) => metadata.name);
  expect(names).toContain('cache');
  expect(names.filter((name) => !name.startsWith('cache'))).toEqual([]);
});

test('a client moves to a user after the rollout that adds it, and before the one that removes it', async () => {
  const listSelectors = async (hasUserFirst: boolean) => {
    const { applies } = await diff((chart, isEdited) => {
      const users = isEdited === hasUserFirst ? [] : [{ name: 'orders', keys: ['*'] }];
      const redis = new Redis(chart, 'redis', { auth: Auth.fromSecret('redis', { users }) });
      redis.connect(addWeb(chart), { user: users.at(0)?.name });
    });
    return applies.map((command) => listApplied(command).some(hasReleaseLabel));
  };
  expect(await listSelectors(false)).toEqual([true, false]);
  expect(await listSelectors(true)).toEqual([false, true]);
});

test('a patched memory limit is judged like the prop', async () => {
  const { code, output } = await diff((chart, isEdited) => {
    const limit = '/spec/template/spec/containers/0/resources/limits/memory';
    const { statefulSet } = new Redis(chart, 'redis');
    if (isEdited) statefulSet.addJsonPatch(JsonPatch.replace(limit, '256Mi'));
  });
  expect(code).toBe(2);
  expect(output).toMatch(/Data: +at risk.*used_memory/s);
});

test('a client of two releases leaves its users before either of them removes one', async () => {
  const { applies } = await diff((chart, isEdited) => {
    const web = addWeb(chart);
    const users = isEdited ? [] : [{ name: 'orders', keys: ['*'] }];
    for (const name of ['cache', 'queue']) {
      const redis = new Redis(chart, name, { auth: Auth.fromSecret(name, { users }) });
      redis.connect(web, { prefix: `${name.toUpperCase()}_`, user: users.at(0)?.name });
    }
  });
  const appliesRelease = applies.map((command) => listApplied(command).some(hasReleaseLabel));
  expect(appliesRelease).toEqual([false, true, true]);
});

test.each(['nothing', 'rolls', 'stepsAndClient'] as const)(
  'a script applies every changed object, also outside the namespace of a release (%s)',
  async (edit) => {
    const directories = [false, true].map((isEdited) =>
      synthesize((app) => {
        const edits = { queue: edit, changesSettings: true, labelsWeb: true };
        addEnvironment(new Chart(app, 'shop', { namespace: 'shop' }), edits, isEdited);
        addWeb(new Chart(app, 'mail', { namespace: 'mail' })).metadata.addLabel(
          'new',
          `${isEdited}`,
        );
      }),
    );
    const [before, after] = directories.map(readObjects);
    const changed = after.filter((object) => !before.some((old) => isDeepStrictEqual(old, object)));
    const { output = '' } = await run(['diff', '--script', ...directories]);
    const commands = output.match(/(?<=^ +\(?)apply_manifests [^)\n]*/gm) ?? [];
    expect(commands.flatMap(listApplied)).toEqual(expect.arrayContaining(changed));
  },
);
