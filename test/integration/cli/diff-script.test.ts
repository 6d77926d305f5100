// The script of `diff --script` in real shells, with a kubectl that only records its calls.
// test/e2e/steps.test.ts runs it on a cluster.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Chart } from 'cdk8s';
import { run } from '../../../cli';
import {
  Auth,
  BackupStore,
  Engine,
  ExternalRedis,
  Redis,
  RedisCluster,
  type RedisProps,
  RedisStorage,
} from '../../../lib';
import { addWeb, synthesize } from '../../support/cli/apps';
import { runWithStub } from '../../support/cli/script';
import type { Manifest } from '../../support/manifests';

const folder = mkdtempSync(join(tmpdir(), 'diff-script-'));
const at = (name: string) => join(folder, name);

interface Revision extends RedisProps {
  readonly user?: string;
}

const render = ({ user, ...props }: Revision) =>
  synthesize((app) => {
    const chart = new Chart(app, 'shop', { namespace: 'shop' });
    new Redis(chart, 'redis', props).connect(addWeb(chart), { user });
  });

const renderAll = (releases: Record<string, RedisProps>) =>
  synthesize((app) => {
    const chart = new Chart(app, 'shop', { namespace: 'shop' });
    for (const [name, props] of Object.entries(releases)) new Redis(chart, name, props);
  });

const writeScript = (from: Revision, to: Revision) => writeScriptFor(render(from), render(to));

async function writeScriptFor(before: string, after: string): Promise<void> {
  const { output = '', code = 0 } = await run(['diff', '--script', before, after]);
  expect(code).toBe(0);
  writeFileSync(at('steps.sh'), output);
}

const runScript = (shell: string, answers = '', ...steps: string[]) =>
  runWithStub(readFileSync(at('steps.sh'), 'utf8'), shell, answers, steps);

/** The steps that the script leaves to the user before it changes anything. */
function readManualSteps(...done: string[]): string {
  const { status, stdout, changes } = runScript('sh', '', ...done);
  if (status !== 2 || changes.length > 0) return '';
  return stdout + readManualSteps(...done, String(/(\d+)\n$/.exec(stdout)?.[1]));
}

const WITH_USER = {
  auth: Auth.fromSecret('redis', { users: [{ name: 'a', keys: ['*'] }] }),
  user: 'a',
};
const inClass = (storageClassName: string) => ({
  storage: RedisStorage.persistentVolumeClaim({ size: '8Gi', storageClassName }),
});
const backup = { schedule: '@daily', to: BackupStore.volume('backups') };

test.each<[Revision, Revision]>([
  [{}, { ...WITH_USER, ...inClass('fast') }],
  [{ ...WITH_USER, members: 5 }, { backup }],
  [{}, { members: 5 }],
  [
    { engine: Engine.redis('7.2'), backup },
    { auth: Auth.fromSecret('other'), masterName: 'x', backup },
  ],
])('shellcheck accepts the script (%#)', async (from, to) => {
  await writeScript(from, to);
  const { stdout, status } = spawnSync('shellcheck', [at('steps.sh')], { encoding: 'utf8' });
  expect({ stdout, status }).toEqual({ stdout: '', status: 0 });
});

describe.each(['dash', 'bash', 'busybox sh'])('in %s', (shell) => {
  test('a login exists before its application moves to it, and no argument has its password', async () => {
    await writeScript({}, WITH_USER);
    const { status, changes, calls, created } = runScript(shell);
    expect([status, ...changes]).toEqual([
      0,
      'create -f -',
      expect.stringContaining('-l cdk8s-redis-ha/release=redis'),
      expect.stringContaining('-l !cdk8s-redis-ha/release'),
      expect.stringContaining('delete configmap'),
    ]);
    const password = (created[0] as Manifest<'Secret'>).data['a-password'];
    expect(atob(password)).toMatch(/^[0-9a-f]{48}$/);
    expect(calls).not.toContain(password);
  });

  test('a login stays while an old pod of its application is stopping', async () => {
    await writeScript(WITH_USER, {});
    const { changes } = runScript(shell, '*deletionTimestamp*) kill $PPID ;;');
    expect(changes).toEqual([expect.stringContaining('-l !cdk8s-redis-ha/release')]);
  });

  test('it stops at the first failure, also of a check for whether a step is due', async () => {
    await writeScript({ members: 5 }, {});
    const { status, changes, stderr } = runScript(shell, '*descriptor*) exit 1 ;;');
    expect([status, ...changes]).toEqual([1, expect.stringContaining('-l !cdk8s-redis-ha')]);
    expect(stderr).toContain('PREVIOUS_FILE');
  });

  test('it stops before a step that is up to the user, until it is told', async () => {
    await writeScript({}, { redisConfig: { databases: 4 } });
    expect(runScript(shell)).toMatchObject({ status: 2, calls: '' });
    expect(runScript(shell, '', '1')).toMatchObject({ status: 2, calls: '' });
    expect(runScript(shell, '', '1', '2').status).toBe(0);
  });

  test('the numbers of another script skip no step that protects data', async () => {
    await writeScript({ members: 5 }, {});
    const numbers = readFileSync(at('steps.sh'), 'utf8').match(/(?<=if step )\d+/g) ?? [];
    const skippable = numbers.filter((number) => runScript(shell, '', number).calls !== '');
    // The wait for available members, which a repair must get past.
    expect(skippable).toHaveLength(1);
    expect(runScript(shell, '', ...skippable).calls).not.toContain('availableReplicas');
  });

  test('surplus members are removed first, also after a rollout undo', async () => {
    await writeScript({ members: 5 }, {});
    const [descriptor] = /(?<=')\{"v.*\}(?=')/.exec(readFileSync(at('steps.sh'), 'utf8')) ?? [];
    const scales = (replicas: number) =>
      runScript(
        shell,
        `*descriptor*) printf %s '${descriptor}' ;; *spec.replicas*) printf ${replicas} ;; *ROLE) echo master ;;`,
      ).changes.some((line) => line.startsWith('scale'));
    expect([scales(5), scales(3)]).toEqual([true, false]);
  });

  test('objects from a server-side apply are tried and applied on the server', async () => {
    await writeScript(WITH_USER, { storage: RedisStorage.emptyDir() });
    const answers = `*managedFields*) printf kubectl ;; *--server-side*--dry-run*) echo 'The StatefulSet "redis" is invalid: spec' ;;`;
    const { changes } = runScript(shell, answers, '1');
    expect(changes).toContainEqual(expect.stringContaining('--cascade=orphan'));
    expect(changes.filter((line) => /^apply (?!.*--server-side)/.test(line))).toEqual([]);
  });

  // The forms of checkErr in k8s.io/kubectl, pkg/cmd/util/helpers.go, for one and for several objects.
  test.each([
    ['The StatefulSet "redis" is invalid: spec: Forbidden', true],
    ['Error from server (Invalid): error when patching: StatefulSet.apps "redis" is invalid', true],
    ['The Deployment "redis-ui" is invalid: spec.replicas', false],
    ['The StatefulSet "postgres" is invalid: spec: Forbidden', false],
  ])('only its own refusal recreates the StatefulSet: %s', async (refusal, isRecreated) => {
    await writeScript({}, { storage: RedisStorage.emptyDir() });
    const { calls } = runScript(shell, `*--dry-run*) echo '${refusal}' >&2; exit 1 ;;`, '1');
    expect(calls.includes('--cascade=orphan')).toBe(isRecreated);
  });

  test('a stale count of ready members deletes no volume', async () => {
    await writeScript({}, inClass('fast'));
    const answers = `*eplicas*) printf 3 ;; *observedGeneration*) printf 1/a ;; *generation*) printf 1 ;;
      *pvc/*storageClassName*) printf old ;; *pod/redis-0*Ready*) printf True/a ;;`;
    const { changes, calls } = runScript(shell, answers);
    expect(calls).toContain('pod/redis-1');
    expect(changes.filter((line) => /^delete (pvc|pod)/.test(line))).toEqual([]);
  }, 30_000);

  test('an account that may not list classes replaces only the PVCs from before the move', async () => {
    await writeScript(inClass('fast'), {});
    // An interrupted run has moved redis-2 already.
    const answers = `*storageclasses*) exit 1 ;;
      *observedGeneration*) printf 1/a ;; *generation*) printf 1 ;; *pod/*Ready*) printf True/a ;;
      *pvc/data-redis-2*creationTimestamp*) printf 'StatefulSet PersistentVolumeClaim' ;;
      *creationTimestamp*) printf 'PersistentVolumeClaim StatefulSet' ;;
      *pvc/*storageClassName*) printf 'some rest' ;; *storageClassName*) printf ' rest' ;;
      *ROLE) echo slave ;;`;
    const { status, changes } = runScript(shell, answers);
    const deleted = changes.join().match(/(?<=delete pvc )\S+/g);
    expect([status, deleted]).toEqual([0, ['data-redis-0', 'data-redis-1']]);
  });

  test.each([
    ['no PVC exists', '', 0],
    ['a PVC exists', `*'get pvc '*data-redis-2*) echo found ;;`, 2],
    ['PVCs cannot be read', `*'get pvc '*) exit 1 ;;`, 2],
    [
      'an earlier run has installed it',
      `*'get pvc '*|*statefulset/redis*ClaimTemplates*) echo found ;;`,
      0,
    ],
  ])('before an install from two files, it looks for PVCs: %s', async (_, answers, expected) => {
    await writeScriptFor(renderAll({ other: {} }), renderAll({ other: {}, redis: {} }));
    const { status, changes, stdout } = runScript(shell, answers);
    expect([status, changes.length === 0]).toEqual([expected, expected === 2]);
    expect(runScript(shell, answers, ...(stdout.match(/\d+(?=\n$)/) ?? [])).status).toBe(0);
  });

  test('text from the manifests stays text', async () => {
    const annotations = { note: "a'\ntouch hostile\n$(touch hostile) `touch hostile`" };
    await writeScript(
      {},
      { storage: RedisStorage.persistentVolumeClaim({ size: '8Gi', annotations }) },
    );
    const { calls, folder: workingFolder } = runScript(shell);
    expect(calls).toContain('touch hostile');
    expect(readdirSync(workingFolder)).not.toContain('hostile');
  });
});

test('a removed object is deleted in its own namespace', async () => {
  await writeScript({ metrics: { serviceMonitor: { namespace: 'monitoring' } } }, { metrics: {} });
  expect(runScript('sh').calls).toMatch(/^-n monitoring delete servicemonitor\/shop-redis/m);
});

test("a migration waits until the user has seen to the source's Services and policy", async () => {
  const migration = { from: ExternalRedis.server({ host: 'redis.example.org' }) };
  await writeScriptFor(renderAll({ other: {} }), renderAll({ other: {}, redis: { migration } }));
  expect(readManualSteps()).toContain('Services');
  await writeScriptFor(renderAll({ redis: { migration } }), renderAll({ redis: {} }));
  expect(readManualSteps()).toContain('NetworkPolicy');
});

describe('from two files, a scale-down may have been abandoned', () => {
  const listRestored = (answers?: string) => {
    const { status, calls } = runScript('sh', answers);
    return [status, ...(calls.match(/(?<=exec )\S+(?= .*SET min-replicas-to-write 2$)/gm) ?? [])];
  };

  test.each([3, 5])('so min-replicas-to-write is restored, from %i members to 5', async (from) => {
    await writeScript({ members: from }, { members: 5 });
    expect(listRestored()).toEqual(expect.arrayContaining([0, 'redis-0', 'redis-1', 'redis-2']));
  });

  test('which an account that may not do so is told', async () => {
    await writeScript({ members: 5 }, { members: 5 });
    const denial = '*can-i*) exit 1 ;;';
    expect(listRestored(denial)).toEqual([0]);
    expect(runScript('sh', denial).stderr).not.toBe('');
  });

  test.each<[Revision, Revision]>([
    [{}, {}],
    [{ members: 5 }, { members: 5, redisConfig: { hz: 20 } }],
  ])('unless that is impossible, or all pods restart: %j to %j', async (from, to) => {
    await writeScript(from, to);
    expect(runScript('sh').calls).not.toContain('min-replicas-to-write');
  });
});

test('from two files, only a new store gets a PVC and a first backup', async () => {
  const listCreations = async (from: Revision, to: Revision) => {
    await writeScript(from, to);
    const { changes } = runScript('sh', `*'get job/'*) printf Complete ;;`);
    return changes.join().match(/(?<=create )\S+/g);
  };
  expect(await listCreations({}, { backup })).toEqual(['-f', 'job']);
  expect(await listCreations({ backup }, { backup, redisConfig: { hz: 20 } })).toBeNull();
});

test('a shard whose drain has not finished is not deleted', async () => {
  const [draining, drained] = [1, 0].map((drainingShards) =>
    synthesize((app) => {
      const chart = new Chart(app, 'shop', { namespace: 'shop' });
      new RedisCluster(chart, 'redis', { shards: 3, drainingShards });
    }),
  );
  await writeScriptFor(draining, drained);
  // The manager is not ready while a shard that it does not list owns slots.
  expect(runScript('sh', '*deployment/redis-manager*) exit 1 ;;').calls).not.toContain('delete');
  expect(runScript('sh').calls).toMatch(/delete .*statefulset\/redis-shard3/);
});

test('a change that is not possible gets no script', async () => {
  const result = await run(['diff', '--script', render({}), render({ members: 1 })]);
  expect(result).toEqual({ code: 2, stderr: expect.any(String) });
});
