import type { Json } from '../../support';
import { templateOn } from '../../support/chart/api-server';
import { HELMS, type Outcome, synth, template } from '../../support/chart/helm';

// What the chart does with the objects that it finds on a cluster.

const ofKind = ({ objects, refusal }: Outcome, kind: string): Json[] => {
  if (objects === undefined) throw new Error(refusal);
  return objects.filter((each) => each.kind === kind);
};

const withMetadata = (object: Json, metadata: object) => ({
  ...object,
  metadata: { ...object.metadata, ...metadata },
});
const annotated = (object: Json, annotations: object) =>
  withMetadata(object, { annotations: { ...object.metadata.annotations, ...annotations } });

/** An object as Helm stores it, unless it is a hook. */
const ownedBy = (release: string, object: Json) =>
  annotated(object, { 'meta.helm.sh/release-name': release });

const core = (kind: string, name: string, rest: object) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'shop' },
  ...rest,
});

const USERS = { auth: { acl: {} } };
const OPEN = { auth: { none: {} } };
const PROXY = { proxy: {} };
const DATA = { 'redis-password': btoa('old'), unrelated: btoa('kept') };
const SECRET = core('Secret', 'redis', { data: DATA });

let installed: Outcome;
beforeAll(async () => {
  installed = await template(PROXY);
});

describe.each(HELMS)('%s', (program) => {
  const render = (objects: Json[], values: Json = {}) => templateOn(objects, values, { program });

  describe('the Secret', () => {
    const secrets = async (objects: Json[], values?: Json) =>
      ofKind(await render(objects, values), 'Secret');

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

    test('is not taken for missing if Helm may not read it', () =>
      expect(templateOn([SECRET], {}, { program, forbidden: 'Secret' })).rejects.toThrow(
        /Forbidden/,
      ));
  });

  describe('an upgrade', () => {
    const RENAMED = { name: 'other' };
    const own = (set: Json) => ownedBy('redis', set);
    const sibling = (set: Json) =>
      annotated(own(set), { 'cdk8s-redis-ha/chart': JSON.stringify({ alias: 'queue' }) });

    test.each<[string, (set: Json) => Json, Json, string[]]>([
      ['rolls', own, { redisConfig: { timeout: 9 } }, []],
      ['removes the password', own, OPEN, ['password']],
      ['renames the release', own, RENAMED, ['name']],
      ['takes over from kubectl', () => ofKind(synth({}), 'StatefulSet')[0], OPEN, ['password']],
      ['is beside another Helm release', (set) => ownedBy('other', set), RENAMED, []],
      ['is beside another subchart', sibling, RENAMED, []],
      ['has a namesake elsewhere', (set) => withMetadata(own(set), { namespace: 'a' }), OPEN, []],
    ])('that %s gets its verdict', async (_, store, values, rows) => {
      const sets = ofKind(installed, 'StatefulSet').map(store);
      const { refusal } = await render(sets, { ...PROXY, ...values });
      if (rows.length === 0) expect(refusal).toBeUndefined();
      for (const row of rows) expect(refusal).toContain(`[${row}]`);
    });
  });

  test.each([
    ['stay while a pod uses them', 'redis', true, true],
    ['go once no pod uses them', 'redis', false, false],
    ['are not taken from another owner', 'other', true, false],
  ])('the previous ConfigMaps %s', async (_, owner, areUsed, areKept) => {
    const values = { ...PROXY, members: 5 };
    const [old, next] = [installed, synth(values)].map((each) => ofKind(each, 'ConfigMap'));
    // That of a parent chart, which renders it itself.
    const used = [...(areUsed ? old : []), ...next, core('ConfigMap', 'app', { data: { a: 'b' } })];
    const volumes = [{}, ...used.map(({ metadata: { name } }) => ({ configMap: { name } }))];
    const pods = ['redis-0', 'redis-1'].map((name) => core('Pod', name, { spec: { volumes } }));
    const stored = [...old, ...used].map((each) => ownedBy(owner, each));
    const contents = (all: Json[]) => all.map(({ metadata, data }) => [metadata.name, data]).sort();
    expect(contents(ofKind(await render([...pods, ...stored], values), 'ConfigMap'))).toEqual(
      contents([...(areKept ? old : []), ...next]),
    );
  });
});
