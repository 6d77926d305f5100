// `diff` prints the plan that `apply` runs, and its script makes the same changes.

import '../../support/cli/apply'; // first, because it mocks modules of the command line
import {
  addForeign,
  apply,
  BACKUPS,
  CACHE,
  calls,
  cluster,
  DOUBLED,
  diff,
  EMPTY_DIR,
  flat,
  inClass,
  install,
  installMigration,
  interrupt,
  SNAPSHOTS,
  SOURCE,
  sabotage,
  succeed,
  TUNED,
} from '../../support/cli/apply';
import { failed, forbidden } from '../../support/cli/kubectl';
import { runWithStub } from '../../support/cli/script';

async function expectSamePlan(settings: object, ...flags: string[]): Promise<void> {
  const { output = '' } = await succeed(settings, ['--dry-run', '--output=json', ...flags]);
  const [{ steps }] = JSON.parse(output);
  const result = await diff(settings, ...flags);
  expect(result.code).toBe(2);
  const printed = flat(result.output);
  const positions = steps.map((text: string) => printed.indexOf(flat(text)));
  expect(positions).not.toContain(-1);
  expect(positions).toEqual(positions.toSorted((a: number, b: number) => a - b));
  // `diff` always has the apply and the wait for it, and leaves it to the script to look for a key.
  expect(printed).not.toContain(` ${Math.max(steps.length + 2, 4)}. `);
}

/** Runs the script with a kubectl for which nothing exists, as a user who has read its warnings. */
async function runScript(settings: object, answers = '', ...flags: string[]) {
  const { output, code } = await diff(settings, '--script', ...flags);
  expect(code).toBe(0);
  const warnings = output.match(/(?<=up_to_you )\d+(?= 'Read this warning)/g) ?? [];
  return runWithStub(output, 'sh', `${answers} *'get job/'*) printf Complete ;;`, warnings);
}

test.each<[object, object]>([
  [{}, DOUBLED],
  [{}, inClass('fast')],
  [{}, EMPTY_DIR],
  [EMPTY_DIR, {}],
  [{ members: 5, proxy: {} }, {}],
  [SNAPSHOTS, CACHE],
  [{}, { auth: { acl: {} } }],
  [{}, BACKUPS],
])('diff prints the steps that apply runs, from %j to %j', async (from, to) => {
  cluster.add('StorageClass', 'fast');
  await install(from);
  await expectSamePlan(to);
});

describe('min-replicas-to-write', () => {
  test('is restored after an abandoned scale-down', async () => {
    await install({ members: 5 });
    await interrupt({}, /redis-1 .*min-replicas-to-write/);
    await expectSamePlan({ members: 5 });
    const { status, calls: lines } = await runScript({ members: 5 });
    const restored = lines.match(/(?<=exec )\S+(?= .*SET min-replicas-to-write 2$)/gm);
    expect([status, restored]).toEqual([0, ['redis-0', 'redis-1']]);
  });

  test('is not read in a release that cannot have begun to scale down', async () => {
    await install();
    calls.length = 0;
    expect((await diff({})).code).toBe(0);
    expect(calls.filter(({ args }) => args[0] === 'exec')).toEqual([]);
  });
});

describe("a migration's source", () => {
  const selector = { 'app.kubernetes.io/name': 'redis', 'app.kubernetes.io/instance': 'redis' };
  const ofHelm = { ...selector, 'app.kubernetes.io/managed-by': 'Helm' };
  const migration = { migration: SOURCE };

  function addSource(podLabels: Record<string, string>): void {
    addForeign('Service', 'redis-headless', { selector });
    cluster.add('Secret', 'redis', { data: { 'redis-password': btoa('old') } });
    const pod = { spec: { containers: [{ image: 'redis:7.99' }] }, status: {} };
    cluster.add('Pod', 'old-master', pod).metadata.labels = podLabels;
  }

  test('gets a narrower Service before the new pods exist', async () => {
    addSource(ofHelm);
    await expectSamePlan(migration);
    const { status, changes } = await runScript(migration);
    expect([status, ...changes]).toEqual([
      0,
      `patch service redis-headless --type=merge --patch=${JSON.stringify({ spec: { selector: ofHelm } })}`,
      expect.stringMatching(/^apply /),
    ]);
  });

  test('stops the script if no known label tells the pods apart', async () => {
    addSource(selector);
    const { status, changes, stdout } = await runScript(migration);
    expect([status, changes]).toEqual([2, []]);
    expect(stdout).toContain('redis-headless');
  });

  test('is up to a user who may not list its pods', async () => {
    addSource(ofHelm);
    sabotage.override = ({ line }) =>
      line === 'get pods --output=json' && forbidden('list', 'pods');
    expect(await runScript(migration)).toMatchObject({ status: 2, changes: [] });
    expect((await apply(migration)).code).toBe(2);
    expect(cluster.writes).toEqual([]);
  });

  test('gets a copy of its NetworkPolicy before that is overwritten', async () => {
    addForeign('NetworkPolicy', 'redis', { podSelector: { matchLabels: selector } });
    await installMigration();
    await expectSamePlan({});
    const { status, changes, created } = await runScript({});
    expect([status, changes[0]]).toEqual([0, 'create -f -']);
    await succeed();
    const { metadata, spec } = cluster.find('NetworkPolicy', 'redis-source');
    expect(created).toMatchObject([{ metadata: { name: metadata.name }, spec }]);
  });
});

describe('new backups', () => {
  beforeEach(() => install());

  test('get their PVC before the apply, and are tried after it', async () => {
    const { status, changes, created } = await runScript(BACKUPS);
    const verbs = changes.map((line) => line.split(' ', 2).join(' '));
    expect([status, ...verbs]).toEqual([0, 'create -f', 'apply -n', 'create job']);
    await succeed(BACKUPS);
    const { spec } = cluster.find('PersistentVolumeClaim', 'backups');
    expect(created).toMatchObject([{ metadata: { name: 'backups' }, spec }]);
    expect(await diff(BACKUPS)).toMatchObject({ code: 0 });
    expect((await runScript(BACKUPS)).changes).toEqual([expect.stringMatching(/^apply /)]);
  });

  test('keep a PVC that has appeared since the script was written', async () => {
    const { status, created } = await runScript(BACKUPS, '*/backups*uid*) printf 1 ;;');
    expect([status, created]).toEqual([0, []]);
  });

  test('fail the script if they do not work', async () => {
    expect((await runScript(BACKUPS, `*'get job/'*) printf Failed ;;`)).status).toBe(1);
  });

  test('need only a plain apply if their PVC exists, and diff says how to try them', async () => {
    addForeign('PersistentVolumeClaim', 'backups');
    expect(await diff(BACKUPS)).toMatchObject({
      code: 0,
      output: expect.stringContaining('backup create redis'),
    });
  });
});

describe('a PVC of another owner stops both tools before any change', () => {
  async function expectStop(): Promise<void> {
    addForeign('PersistentVolumeClaim', 'data-redis-1');
    await expectSamePlan({});
    const { status, changes, stdout } = await runScript({});
    expect([status, changes]).toEqual([2, []]);
    expect(stdout).toContain('data-redis-1');
  }

  test('at an install', () => expectStop());

  test('at a move from emptyDirs', async () => {
    await install(EMPTY_DIR);
    await expectStop();
  });

  test('if the user may not list PVCs, so that there may be one', async () => {
    sabotage.override = ({ line }) =>
      line === 'get persistentvolumeclaims --output=json' &&
      forbidden('list', 'persistentvolumeclaims');
    const found = `*'get pvc '*data-redis-1*) echo found ;;`;
    expect(await runScript({}, found)).toMatchObject({ status: 2, changes: [] });
    expect((await apply()).code).toBe(2);
    expect(cluster.writes).toEqual([]);
  });
});

describe('a missing namespace', () => {
  beforeEach(() => {
    cluster.remove(...cluster.all('Namespace'));
    sabotage.override = ({ line }) =>
      line.includes('--dry-run=server') &&
      failed('Error from server (NotFound): error when creating: namespaces "shop" not found');
  });

  test('is created only on request, because it may be a typo', async () => {
    expect(await diff({}, '--script')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('--create-namespace'),
    });
  });

  test('is created before the password', async () => {
    await expectSamePlan({}, '--create-namespace');
    const { status, created } = await runScript({}, '', '--create-namespace');
    expect([status, ...created.map(({ kind }) => kind)]).toEqual([0, 'Namespace', 'Secret']);
  });
});

describe('diff warns of what makes apply refuse:', () => {
  test.each<[string, object, () => unknown]>([
    ['no node', { placement: { nodeSelector: { pool: 'typo' } }, members: 5 }, () => {}],
    ['StorageClass typo', inClass('typo'), () => {}],
    [
      'delete persistentvolumeclaims',
      DOUBLED,
      () => Object.assign(cluster, { denied: /delete pe/ }),
    ],
  ])('%s', async (obstacle, settings, spoil) => {
    await install();
    spoil();
    expect(flat((await apply(settings)).stderr)).toContain(obstacle);
    const { output, code } = await diff(settings);
    expect([code, flat(output)]).toEqual([2, expect.stringContaining(obstacle)]);
    const script = (await diff(settings, '--script')).output;
    expect(runWithStub(script, 'sh')).toMatchObject({ status: 2, changes: [] });
  });

  test('not of permissions that a plain apply does not need', async () => {
    await install();
    cluster.denied = /delete/;
    expect((await diff(TUNED)).code).toBe(0);
  });
});
