import { run } from '../../../../cli';
import { Kubectl } from '../../../../cli/kube';
import { findRelease } from '../../../../cli/release';
import { switchOver } from '../../../../cli/topology/sentinel/switchover';
import {
  answer,
  cluster,
  type Faults,
  ONE_SERVER,
  statefulSet,
} from '../../../support/cli/cluster';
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

test.each<{ name: string; words: string[]; broken: Faults; message: string; expected: number }>([
  {
    name: 'during an update',
    words: ['-y'],
    broken: { status: { currentRevision: 'a', updateRevision: 'b' } },
    message: 'an update is under way',
    expected: 2,
  },
  {
    name: 'while a pod has another revision',
    words: ['-y'],
    broken: { status: { currentRevision: 'a', updateRevision: 'a' }, revisions: ['a', 'a', 'b'] },
    message: 'an update',
    expected: 2,
  },
  {
    name: 'while a pod is pending',
    words: ['-y'],
    broken: { pods: { 1: { phase: 'Pending' } } },
    message: 'redis-1 is not running',
    expected: 2,
  },
  {
    name: 'while a replica is disconnected',
    words: ['-y'],
    broken: { answers: { 1: answer(1, { link: 'down' }) } },
    message: 'redis-1 is not connected',
    expected: 2,
  },
  {
    name: 'while a replica is not announced',
    words: ['-y'],
    broken: { answers: { 2: answer(2).replace('# Server', 'replica_announced:0') } },
    message: 'redis-2 is not in sync',
    expected: 2,
  },
  {
    name: 'while a replica lags',
    words: ['-y'],
    broken: { answers: [stale] },
    message: 'redis-1 is 95 MiB behind',
    expected: 2,
  },
  {
    name: 'if too few replicas would be left for writes',
    words: ['-y'],
    broken: { answers: [`${answer(0)}=== replicas\n2\n`] },
    message: 'minReplicasToWrite',
    expected: 2,
  },
  {
    name: 'after a change of the password',
    words: ['-y'],
    broken: { answers: [`${answer(0)}=== password\nchanged\n`] },
    message: 'password',
    expected: 2,
  },
  {
    name: 'while a node is lost',
    words: ['-y'],
    broken: { nodeIsLost: true },
    message: 'its node node-0 is not responding',
    expected: 2,
  },
  {
    name: 'without the permission to delete pods',
    words: ['-y'],
    broken: { first: { '^delete': forbidden('delete', 'pods') } },
    message: 'not allowed to delete pods',
    expected: 1,
  },
  {
    name: 'without the permission to exec',
    words: ['-y'],
    broken: { first: { '^exec': forbidden('create', 'pods/exec') } },
    message: 'not allowed to create pods/exec',
    expected: 1,
  },
  {
    name: 'for a member that does not exist',
    words: ['--to', 'redis-7'],
    broken: {},
    message: "redis-7 can't be the next master; choose redis-1 or redis-2",
    expected: 1,
  },
  {
    name: 'for a replica with priority 0',
    words: ['--to', 'redis-1'],
    broken: { answers: { 1: answer(1).replace('# Server', 'slave_priority:0') } },
    message: 'choose redis-2',
    expected: 1,
  },
  {
    name: 'if there are several releases',
    words: FORCED,
    broken: { statefulSets: [statefulSet(), other] },
    message: 'several releases',
    expected: 1,
  },
  {
    name: 'for a single member',
    words: FORCED,
    broken: ONE_SERVER,
    message: 'one server',
    expected: 1,
  },
  {
    name: 'without a quorum',
    words: FORCED,
    broken: everywhere('OK 3', 'NOQUORUM'),
    message: 'cannot elect',
    expected: 1,
  },
  {
    name: 'if no replica is in sync',
    words: FORCED,
    broken: everywhere('status:up', 'status:down'),
    message: 'no replica is in sync',
    expected: 1,
  },
  {
    name: 'without a master',
    words: FORCED,
    broken: everywhere('ip\n10.0.0.1', 'ip\n'),
    message: 'no master',
    expected: 1,
  },
  {
    name: 'without a terminal to confirm',
    words: [],
    broken: {},
    message: 'cannot prompt without a terminal',
    expected: 1,
  },
  { name: 'in a dry run', words: ['--dry-run', '-y'], broken: {}, message: 'dry run', expected: 0 },
  {
    name: 'for the present master',
    words: ['--to', 'redis-0'],
    broken: {},
    message: 'redis-0 is already the master',
    expected: 0,
  },
])('changes nothing $name', async ({ words, broken, message, expected }) => {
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
