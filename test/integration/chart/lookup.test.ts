import { templateOn } from '../../support/chart/api-server';
import { HELMS, type Outcome, synth, template } from '../../support/chart/helm';
import { object } from '../../support/chart/old-charts';
import { type Kind, type Manifest, ofKind, type Values } from '../../support/manifests';

// What the chart does with the objects that it finds on a cluster.

const rendered = <K extends Kind>({ objects, refusal }: Outcome, kind: K) => {
  if (objects === undefined) throw new Error(refusal);
  return ofKind(objects, kind);
};

const withMetadata = <T extends Manifest>(object: T, metadata: object) => ({
  ...object,
  metadata: { ...object.metadata, ...metadata },
});
const annotated = <T extends Manifest>(object: T, annotations: object) =>
  withMetadata(object, { annotations: { ...object.metadata.annotations, ...annotations } });

/** An object as Helm stores it, unless it is a hook. */
const ownedBy = <T extends Manifest>(release: string, object: T) =>
  annotated(object, { 'meta.helm.sh/release-name': release });

const USERS = { auth: { acl: {} } };
const OPEN = { auth: { none: {} } };
const PROXY = { proxy: {} };
const DATA = { 'redis-password': btoa('old'), unrelated: btoa('kept') };
const SECRET = object('Secret', 'redis', { data: DATA });

let installed: Outcome;
beforeAll(async () => {
  installed = await template(PROXY);
});

describe.each(HELMS)('%s', (program) => {
  const render = (objects: Manifest[], values: Values = {}) =>
    templateOn(objects, values, { program });

  describe('the Secret', () => {
    const secrets = async (objects: Manifest[], values?: Values) =>
      rendered(await render(objects, values), 'Secret');

    test('gets long passwords, which differ between users and between installs', async () => {
      const both = [...(await secrets([], USERS)), ...(await secrets([], USERS))];
      const passwords = new Set(both.flatMap(({ data }) => Object.values<string>(data).map(atob)));
      expect([...passwords]).toEqual(Array(6).fill(expect.stringMatching(/^\w{48}$/)));
    });

    test('is a hook that no rollback or uninstall touches, and no upgrade repeats', async () => {
      const [created] = await secrets([]);
      expect(created.metadata.annotations).toMatchObject({
        'helm.sh/hook': 'pre-install,pre-upgrade',
        'helm.sh/resource-policy': 'keep',
      });
      expect(await secrets([created])).toEqual([]);
    });

    test('keeps its keys and the state of a rotation when it gets more keys', async () => {
      const annotations = { 'cdk8s-redis-ha/added-passwords': 'redis-password' };
      const [created] = await secrets([]);
      const old = annotated({ ...created, data: DATA }, annotations);
      expect(await secrets([old], USERS)).toMatchObject([
        { metadata: { annotations }, data: { ...DATA, 'internal-password': expect.any(String) } },
      ]);
    });

    test('of the previous chart stays in the release, with its data', async () => {
      const [{ data, metadata }] = await secrets([ownedBy('redis', SECRET)]);
      expect(data).toEqual(DATA);
      expect(metadata.annotations).toEqual({ 'helm.sh/resource-policy': 'keep' });
    });

    test.each([
      ['the user', SECRET],
      ['another release', ownedBy('other', SECRET)],
    ])('of %s is used, but never replaced', async (_, secret) => {
      expect(await secrets([secret])).toEqual([]);
      expect((await render([secret], USERS)).refusal).toContain('internal-password');
    });

    test('is not generated if the values name it', async () => {
      expect(await secrets([], { auth: { fromSecret: 'redis' } })).toEqual([]);
    });

    test("gets a new user's password if the values name the one that was generated", async () => {
      const [created] = await secrets([]);
      const auth = { fromSecret: { secret: 'redis', users: [{ name: 'orders', keys: ['*'] }] } };
      expect(await secrets([created], { auth })).toMatchObject([
        { data: { ...created.data, 'orders-password': expect.any(String) } },
      ]);
      expect(await secrets([SECRET], { auth })).toEqual([]);
    });

    test('is not taken for missing if Helm may not read it', () =>
      expect(templateOn([SECRET], {}, { program, forbidden: 'Secret' })).rejects.toThrow(
        /Forbidden/,
      ));
  });

  describe('an upgrade', () => {
    const RENAMED = { name: 'other' };
    const own = (set: Manifest<'StatefulSet'>) => ownedBy('redis', set);
    const sibling = (set: Manifest<'StatefulSet'>) =>
      annotated(own(set), { 'cdk8s-redis-ha/chart': JSON.stringify({ alias: 'queue' }) });

    test.each<[string, (set: Manifest<'StatefulSet'>) => Manifest, Values, string[]]>([
      ['rolls', own, { redisConfig: { timeout: 9 } }, []],
      ['removes the password', own, OPEN, ['password']],
      ['renames the release', own, RENAMED, ['name']],
      ['takes over from kubectl', () => rendered(synth({}), 'StatefulSet')[0], OPEN, ['password']],
      ['is beside another Helm release', (set) => ownedBy('other', set), RENAMED, []],
      ['is beside another subchart', sibling, RENAMED, []],
      ['has a namesake elsewhere', (set) => withMetadata(own(set), { namespace: 'a' }), OPEN, []],
    ])('that %s gets its verdict', async (_, store, values, rows) => {
      const sets = rendered(installed, 'StatefulSet').map(store);
      const { refusal } = await render(sets, { ...PROXY, ...values });
      if (rows.length === 0) expect(refusal).toBeUndefined();
      for (const row of rows) expect(refusal).toContain(`[${row}]`);
    });
  });

  test.each([
    ['stay while a pod uses them', 'redis', true, true, false],
    ['stay while a projected volume uses them', 'redis', true, true, true],
    ['go once no pod uses them', 'redis', false, false, true],
    ['are not taken from another owner', 'other', true, false, true],
  ])('the previous ConfigMaps %s', async (_, owner, areUsed, areKept, isProjected) => {
    // A cache has other scripts too.
    const values = { ...PROXY, members: 5, maxmemoryPolicy: 'allkeys-lru' };
    const [old, next] = [installed, synth(values)].map((each) => rendered(each, 'ConfigMap'));
    // That of a parent chart, which renders it itself.
    const used = [
      ...(areUsed ? old : []),
      ...next,
      object('ConfigMap', 'app', { data: { a: 'b' } }),
    ];
    const sources = [{}, ...used.map(({ metadata: { name } }) => ({ configMap: { name } }))];
    const volumes = isProjected ? [{ projected: { sources } }] : sources;
    const pods = ['redis-0', 'redis-1'].map((name) => object('Pod', name, { spec: { volumes } }));
    const stored = [...old, ...used].map((each) => ownedBy(owner, each));
    const contents = (all: Manifest<'ConfigMap'>[]) =>
      all.map(({ metadata, data }) => [metadata.name, data]).sort();
    expect(contents(rendered(await render([...pods, ...stored], values), 'ConfigMap'))).toEqual(
      contents([...(areKept ? old : []), ...next]),
    );
  });
});
