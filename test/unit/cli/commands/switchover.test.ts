import { run } from '../../../../cli';
import { Kubectl } from '../../../../cli/kube';
import { findRelease } from '../../../../cli/release';
import { switchOver } from '../../../../cli/topology/sentinel/switchover';
import { answer, cluster, type Faults, statefulSet } from '../../../support/cli/cluster';
import { duringQuestion, failed, fakeKubectl, forbidden } from '../../../support/cli/kubectl';
import { handingOver, isChange } from '../../../support/cli/switchover';

test('prefers the next master, deletes the old one, and returns when that is back', async () => {
  const answers = { 1: answer(1).replace('# Server', 'slave_priority:10') };
  const calls = fakeKubectl(handingOver({ answers }));
  const {
    output = '',
    stderr,
    code,
  } = await run(['switchover', '--to', 'redis-2', '-y', '-o', 'json']);
  expect(JSON.parse(output)).toEqual({ master: 'redis-2', pauseMilliseconds: 120, problems: [] });
  expect(code).toBe(0);
  expect(stderr).toMatch(/Cluster: +prod\nNamespace: +shop\n.*redis-0 is not ready/s);
  expect(calls.filter(isChange).map(({ line }) => line)).toEqual([
    expect.stringMatching(/^exec redis-2 .* replica-priority 9$/),
    expect.stringMatching(/^delete pod\/redis-0 /),
  ]);
});

test('a switchover that fails gives the replica its priority back', async () => {
  const answers = { 2: answer(2).replace('# Server', 'slave_priority:100') };
  const refusal = failed('the master rejects writes\ncommand terminated with exit code 1\n');
  const first = { 'CONFIG SET': 'OK\n', 'state=measuring': refusal };
  const calls = fakeKubectl(cluster({ answers, first }));
  const { stderr, code } = await run(['switchover', '--to', 'redis-2', '-y']);
  expect(stderr).toContain('the master rejects writes');
  expect(code).toBe(1);
  expect(calls.at(-1)?.line).toMatch(/^exec redis-2 .*configure replica-priority .* 10 100$/s);
});

const other = {
  ...statefulSet(),
  metadata: { name: 'other', labels: { 'cdk8s-redis-ha/release': 'other' } },
};
const FORCED = ['-y', '--force'];
const everywhere = (text: string, replacement: string): Faults => ({
  answers: [0, 1, 2].map((ordinal) => answer(ordinal).replace(text, replacement)),
});
const stale = answer(0).replace('master_repl_offset:100', 'master_repl_offset:99999999');

test.each<[string[], Faults, string, number]>([
  [['-y'], { status: { currentRevision: 'a', updateRevision: 'b' } }, 'an update is under way', 2],
  [
    ['-y'],
    { status: { currentRevision: 'a', updateRevision: 'a' }, revisions: ['a', 'a', 'b'] },
    'an update',
    2,
  ],
  [['-y'], { pods: { 1: { phase: 'Pending' } } }, 'redis-1 is not running', 2],
  [['-y'], { answers: { 1: answer(1, { link: 'down' }) } }, 'redis-1 is not connected', 2],
  [
    ['-y'],
    { answers: { 2: answer(2).replace('# Server', 'replica_announced:0') } },
    'redis-2 is not in sync',
    2,
  ],
  [['-y'], { answers: [stale] }, 'redis-1 is 95 MiB behind', 2],
  [['-y'], { answers: [`${answer(0)}=== replicas\n2\n`] }, 'minReplicasToWrite', 2],
  [['-y'], { answers: [`${answer(0)}=== password\nchanged\n`] }, 'password', 2],
  [['-y'], { nodeIsLost: true }, 'its node node-0 is not responding', 2],
  [['-y'], { first: { '^delete': forbidden('delete', 'pods') } }, 'not allowed to delete pods', 1],
  [
    ['-y'],
    { first: { '^exec': forbidden('create', 'pods/exec') } },
    'not allowed to create pods/exec',
    1,
  ],
  [['--to', 'redis-7'], {}, "redis-7 can't be the next master; choose redis-1 or redis-2", 1],
  [
    ['--to', 'redis-1'],
    { answers: { 1: answer(1).replace('# Server', 'slave_priority:0') } },
    'choose redis-2',
    1,
  ],
  [FORCED, { statefulSets: [statefulSet(), other] }, 'several releases', 1],
  [FORCED, { spec: { replicas: 1 } }, 'one member', 1],
  [FORCED, everywhere('OK 3', 'NOQUORUM'), 'cannot elect', 1],
  [FORCED, everywhere('status:up', 'status:down'), 'no replica is in sync', 1],
  [FORCED, everywhere('ip\n10.0.0.1', 'ip\n'), 'no master', 1],
  [[], {}, 'cannot prompt without a terminal', 1],
  [['--dry-run', '-y'], {}, 'dry run', 0],
  [['--to', 'redis-0'], {}, 'redis-0 is already the master', 0],
])('changes nothing for %j, case %#', async (words, broken, message, expected) => {
  const calls = fakeKubectl(cluster(broken));
  const { output = '', stderr = '', code = 0 } = await run(['switchover', ...words]);
  expect(stderr + output).toContain(message);
  expect(code).toEqual(expected);
  expect(calls.filter(isChange)).toEqual([]);
});

test.each<[string, Faults]>([
  ['has just changed', { answers: [0, 1, 2].map((ordinal) => answer(ordinal, { master: 1 })) }],
  ['redis-1 is not running', { pods: { 1: { phase: 'Pending' } } }],
])('checks again after its question: %s', async (message, later) => {
  const faults = {};
  duringQuestion(() => Object.assign(faults, later));
  const calls = fakeKubectl((call) => cluster(faults)(call));
  const { stderr } = await run(['switchover', '--to', 'redis-2']);
  expect(stderr).toContain(message);
  expect(calls.filter(isChange)).toEqual([]);
});

test("leaves the master's volume alone if no other member accepts writes", async () => {
  fakeKubectl(cluster({ first: { 'CONFIG SET': 'OK\n', 'state=measuring': '' } }));
  const afterHandover = jest.fn();
  const plan = { from: 'redis-0', to: 'redis-2', force: true, afterHandover };
  await expect(switchOver(await findRelease(new Kubectl({})), plan)).rejects.toThrow('no member');
  expect(afterHandover).not.toHaveBeenCalled();
});

test('--force goes on although a member is down', async () => {
  fakeKubectl(handingOver({ pods: { 1: { phase: 'Pending' } } }));
  expect((await run(['switchover', '--force', '-y'])).code).toBe(0);
});
