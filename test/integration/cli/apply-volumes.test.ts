import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { run } from '../../../cli';
import { hasEmptyDir } from '../../../cli/release';
import {
  apply,
  CACHE,
  cluster,
  DOUBLED,
  EMPTY_DIR,
  file,
  inClass,
  install,
  interrupt,
  SNAPSHOTS,
  sabotage,
  sized,
  sizes,
  succeed,
  TUNED,
} from '../../support/cli/apply';
import { failed, forbidden } from '../../support/cli/kubectl';

test('names the PVCs that removed members leave behind', async () => {
  await install({ members: 5 });
  expect((await succeed()).output).toMatch(/delete pvc\/data-redis-3 pvc\/data-redis-4 \S+`\n$/);
});

describe('larger volumes after kubectl rollout restart', () => {
  const LARGER = sized('256Mi', '2Gi');
  const pods = () => cluster.all('Pod').map(({ metadata }) => metadata.uid);
  beforeEach(() => {
    cluster.canExpand = true;
  });

  test('say that the only pod of a cache starts empty', async () => {
    const settings = { members: 1, ...CACHE };
    await install(settings);
    expect((await succeed({ ...settings, ...sized('256Mi', '1536Mi') })).output).not.toMatch(
      /empty/,
    );
    cluster.restart();
    const restarted = pods();
    const { output } = await succeed({ ...settings, ...LARGER }, ['--yes', '--checked']);
    expect(output).toMatch(/^Data: .*starts empty/m);
    expect(pods()).not.toEqual(restarted);
  });

  test('do not replace the only pod of a member that cannot save', async () => {
    const settings = { members: 1, ...SNAPSHOTS };
    await install(settings);
    cluster.fullPod = 'redis-0';
    const first = pods();
    await apply({ ...settings, ...sized('256Mi', '1536Mi') });
    expect(sizes()).toEqual(['1536Mi']);
    expect(pods()).toEqual(first);

    cluster.restart();
    const restarted = pods();
    const { code } = await apply({ ...settings, ...LARGER });
    expect(code).toBe(2);
    expect(pods()).toEqual(restarted);
  });

  test('are announced as a restart, by apply and by diff', async () => {
    await install({ members: 1 });
    cluster.restart();
    expect((await succeed({ members: 1 })).output).toContain('up to date');
    const { output } = await succeed({ members: 1, ...LARGER }, ['--dry-run']);
    expect(output).toContain('Downtime: up to about');
    expect((await run(['diff', file])).output).toContain('Restarts: 1 member');
  });
});

test.each([SNAPSHOTS, { members: 5 }])('replaces no volume until no pod has %j', async (from) => {
  await install(from);
  cluster.created.length = 0;
  await interrupt(DOUBLED, /delete persistentvolumeclaim/);
  expect(cluster.created).toHaveLength(3);
});

test.each([
  ['first', {}, ['0', '1', '2']],
  ['only once', SNAPSHOTS, ['0', '2']], // the rollout does it
])('a PVC that is already being deleted is replaced %s', async (_, from, expected) => {
  await install(from);
  cluster.find('PersistentVolumeClaim', 'data-redis-1').metadata.deletionTimestamp = 'now';
  await succeed(DOUBLED);
  const deleted = cluster.writes.join().match(/(?<=persistentvolumeclaim\/data-redis-)\d/g);
  expect(deleted?.sort()).toEqual(expected);
  expect(cluster.violations).toEqual([]);
});

test('deletes no further PVC once another member is down', async () => {
  await install();
  sabotage.override = () => {
    if (sizes().includes('2Gi')) cluster.lostPod = 'redis-1';
    return false;
  };
  expect(await apply(DOUBLED)).toMatchObject({ code: 1, stderr: expect.stringMatching(/redis-1/) });
  expect(sizes().sort()).toEqual(['1Gi', '1Gi', '2Gi']);
});

test('more memory and larger volumes restart each pod once', async () => {
  await install();
  cluster.created.length = 0;
  const { output } = await succeed(DOUBLED);
  expect(cluster.created).toEqual(['redis-2', 'redis-1', 'redis-0']);
  expect(output).toContain('writes pause once');
  expect(cluster.find('StatefulSet', 'redis').spec.updateStrategy.type).toBe('RollingUpdate');
});

test('a PVC that was expanded by hand stays', async () => {
  await install();
  const claim = cluster.find('PersistentVolumeClaim', 'data-redis-1');
  Object.assign(claim.spec, { resources: { requests: { storage: '5Gi' } } });
  await succeed({ redisConfig: { hz: 20 } });
  expect(sizes()).toContain('5Gi');
});

test.each([{}, EMPTY_DIR])(
  'the previous file leads back from a class that provisions nothing: %j',
  async (previous) => {
    cluster.add('StorageClass', 'broken');
    await install(previous);
    expect((await apply(inClass('broken'))).code).toBe(1);
    await succeed(previous);
    expect(cluster.state.unhealthy).toBeUndefined();
    expect(cluster.violations).toEqual([]);
  },
);

describe.each([{}, EMPTY_DIR])(
  'the preview of the way back to %j from a stuck move',
  (previous) => {
    const preview = async (settings: object) => [
      (await succeed(settings, ['--dry-run', '--force'])).output ?? '',
      (await run(['diff', file])).output ?? '',
    ];
    beforeEach(async () => {
      cluster.add('StorageClass', 'broken');
      await install(previous);
      expect((await apply(inClass('broken'))).code).toBe(1);
    });

    test('counts no restart of a member that keeps running, and no pause', async () => {
      const outputs = await preview(previous);
      cluster.created.length = 0;
      await succeed(previous);
      expect(cluster.created).toHaveLength(1);
      for (const output of outputs) {
        expect(Number(/^Restarts: (\d*)/m.exec(output)?.[1])).toBeLessThanOrEqual(1);
        expect(output).toMatch(/^Downtime: none/m);
      }
    });

    test('does not list what apply has done to hold the rollout', async () => {
      for (const output of await preview(previous))
        expect(output).not.toMatch(/^ {2}- .*(updateStrategy|cdk8s-redis-ha\/)/m);
    });

    test.each([{}, TUNED])('has the same risk to the data as diff, with %j', async (edit) => {
      const outputs = await preview({ ...previous, ...edit });
      const [ofApply, ofDiff] = outputs.map((output) => /^Data: .*/m.exec(output)?.[0]);
      expect(ofApply).toEqual(ofDiff ?? 'a line about the data');
    });
  },
);

test('a rollout that is still held after the last volume is a change', async () => {
  await install();
  sabotage.override = ({ line }) =>
    /^apply(?!.*dry-run)/.test(line) && sizes().includes('2Gi') && failed('killed');
  expect((await apply(DOUBLED)).code).toBe(1);
  sabotage.override = undefined;
  expect((await run(['diff', file])).output).toContain('OnDelete');
  await succeed(DOUBLED);
  expect(cluster.find('StatefulSet', 'redis').spec.updateStrategy.type).toBe('RollingUpdate');
});

test('one server keeps its larger PVC when an interrupted enlargement is undone', async () => {
  cluster.canExpand = true;
  await install({ members: 1 });
  await interrupt({ members: 1, ...sized('256Mi', '2Gi') }, /--cascade=orphan/);
  await succeed({ members: 1 });
  expect(sizes()).toEqual(['2Gi']);
});

test('an interrupted shrink can be undone', async () => {
  const large = sized('256Mi', '2Gi');
  await install(large);
  await interrupt({}, /delete pod/);
  for (let tick = 0; tick < 30; tick++) cluster.tick();
  expect(sizes()).toContain('1Gi');
  await succeed(large);
  expect(sizes()).toEqual(['2Gi', '2Gi', '2Gi']);
  expect(cluster.violations).toEqual([]);
});

test('no PVC is deleted for a class without a provisioner', async () => {
  cluster.add('StorageClass', 'static', { provisioner: 'kubernetes.io/no-provisioner' } as object);
  await install();
  expect((await apply(inClass('static'))).code).toBe(2);
  expect(cluster.writes).toEqual([]);
});

test('a move to an emptyDir needs --checked, and keeps the PVCs', async () => {
  await install();
  expect((await apply(EMPTY_DIR)).code).toBe(2);
  expect(cluster.writes).toEqual([]);
  const { output } = await succeed(EMPTY_DIR, ['--yes', '--checked']);
  expect(output).toMatch(/delete( pvc\/data-redis-[012]){3}/);
  expect(sizes()).toHaveLength(3);
});

const claimIds = () =>
  ['redis-0', 'redis-1', 'redis-2'].map(
    (pod) => cluster.find('PersistentVolumeClaim', `data-${pod}`)?.metadata.uid,
  );

test('the way back from an emptyDir names the kept PVCs, and deletes none unconfirmed', async () => {
  await install();
  await succeed(EMPTY_DIR, ['--yes', '--checked']);
  const kept = claimIds();
  const names = /Up to you: [^.]*data-redis-0,\s+data-redis-1,\s+data-redis-2/;
  expect(await apply()).toMatchObject({ code: 2, output: expect.stringMatching(names) });
  expect((await run(['diff', file])).output).toMatch(names);
  expect(claimIds()).toEqual(kept);
  await succeed({}, ['--yes', '--checked']);
  expect(claimIds().filter((uid) => kept.includes(uid))).toEqual([]);
});

describe('a pod that is lost during a move from an emptyDir', () => {
  beforeEach(async () => {
    await install(EMPTY_DIR);
    await interrupt({}, /^apply/);
    cluster.remove(cluster.find('Pod', 'redis-1'));
    cluster.tick();
    expect(cluster.all('Pod')).toHaveLength(2);
  });

  test.each([
    ['forward', {}, 0],
    ['back', EMPTY_DIR, 3],
  ])('leaves a way %s', async (_, settings, emptyDirs) => {
    await succeed(settings, ['--yes', '--checked']);
    expect(cluster.state.unhealthy).toBeUndefined();
    const onEmptyDir = cluster.all('Pod').filter(({ spec }) => hasEmptyDir(spec));
    expect([onEmptyDir.length, cluster.violations]).toEqual([emptyDirs, []]);
  });
});

test('any failure during a move prints the way forward and the way back', async () => {
  await install();
  cluster.add('StorageClass', 'fast');
  cluster.obstacle = 'the Sentinels disagree';
  const { stderr } = await apply(inClass('fast'), ['--yes', '--force']);
  expect(stderr).toMatch(/again.*apply PREVIOUS_FILE/s);
});

test('the way back to the default class replaces only the volume that has moved', async () => {
  await install();
  cluster.add('StorageClass', 'broken');
  const [first, second] = claimIds();
  expect((await apply(inClass('broken'))).code).toBe(1);
  await succeed();
  expect(claimIds().slice(0, 2)).toEqual([first, second]);
});

test('a move to the default class goes on after an interruption without a StatefulSet', async () => {
  cluster.add('StorageClass', 'old');
  await install(inClass('old'));
  await interrupt({}, /^delete statefulset/);
  await succeed();
  const classes = cluster.all('PersistentVolumeClaim').map(({ spec }) => spec.storageClassName);
  expect(classes).toEqual(['standard', 'standard', 'standard']);
});

test('no pod leaves its emptyDir while a quota forbids its PVC, and the move goes on later', async () => {
  await install(EMPTY_DIR);
  cluster.hasFullQuota = true;
  expect(await apply()).toMatchObject({ code: 1, stderr: expect.stringMatching(/PREVIOUS_FILE/) });
  expect(cluster.writes.filter((line) => /^(delete pod|switchover)/.test(line))).toEqual([]);
  cluster.hasFullQuota = false;
  await succeed();
  expect(sizes()).toHaveLength(3);
});

test('a PVC that a failed move left pending is replaced, also if the default class is unknown', async () => {
  await install(EMPTY_DIR);
  cluster.add('StorageClass', 'broken');
  expect((await apply(inClass('broken'))).code).toBe(1);
  await succeed(EMPTY_DIR, ['--yes', '--checked']);
  sabotage.override = ({ line }) =>
    line.startsWith('get storageclasses') && forbidden('list', 'storageclasses');
  await succeed();
  expect(cluster.state.unhealthy).toBeUndefined();
});
