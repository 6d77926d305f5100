import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { writeFileSync } from 'node:fs';
import { stringify } from 'yaml';
import { run } from '../../../cli';
import { hasEmptyDir } from '../../../cli/release';
import {
  BASE,
  cluster,
  DOUBLED,
  EMPTY_DIR,
  file,
  inClass,
  install,
  inventory,
  rendered,
  sabotage,
  secret,
  sized,
  sizes,
  succeed,
  USERS,
  verbs,
} from '../../support/cli/apply';
import type { Call } from '../../support/cli/kubectl';
import { CTRL_C, ENTER, inTerminal } from '../../support/cli/terminal';

interface Change {
  readonly from?: object;
  readonly to: object;
  readonly canExpand?: boolean;
  check(): void;
}

const CHANGES: { readonly [name: string]: Change } = {
  'larger volumes, by expansion': {
    to: DOUBLED,
    canExpand: true,
    check: () => {
      expect(sizes()).toEqual(['2Gi', '2Gi', '2Gi']);
      expect(cluster.writes.join()).not.toContain('delete persistentvolumeclaim');
    },
  },
  'larger volumes, by replacement': {
    to: DOUBLED,
    check: () => expect(sizes()).toEqual(['2Gi', '2Gi', '2Gi']),
  },
  'smaller volumes': {
    from: sized('256Mi', '2Gi'),
    to: {},
    check: () => expect(sizes()).toEqual(['1Gi', '1Gi', '1Gi']),
  },
  'another StorageClass': {
    to: inClass('fast'),
    check: () =>
      expect(JSON.stringify(cluster.all('PersistentVolumeClaim'))).not.toMatch(/standard/),
  },
  'from an emptyDir to PVCs': {
    from: EMPTY_DIR,
    to: {},
    check: () => expect(cluster.all('Pod').filter(({ spec }) => hasEmptyDir(spec))).toEqual([]),
  },
  'fewer members': {
    from: { members: 5 },
    to: { members: 3 },
    check: () => {
      expect(sizes()).toHaveLength(5); // retentionWhenScaled is Retain
      expect(cluster.find('Service', 'redis-3')).toBeUndefined();
      expect(cluster.writes[0]).toBe('switchover redis-0');
    },
  },
  users: { to: USERS, check: () => expect(secret()).toHaveProperty('internal-password') },
};

test.each(Object.keys(CHANGES))(
  '%s: continues after an interruption at any write',
  async (name) => {
    const { from, to, canExpand = false, check } = CHANGES[name];
    cluster.add('StorageClass', 'fast');
    await install(from);
    const installed = JSON.stringify(cluster.objects);
    const reset = () => {
      Object.assign(cluster, { objects: JSON.parse(installed), canExpand, master: 'redis-1' });
      cluster.writes.length = 0;
    };
    reset();
    await succeed(to);
    check();
    expect(cluster.all('ConfigMap').filter(({ data }) => data['redis.conf'])).toHaveLength(1);
    const [expected, writes] = [inventory(), cluster.writes.length];
    expect((await succeed(to)).output).toContain('up to date');

    const manifests = await rendered();
    const again = () => run(['apply', manifests, '--yes']);
    for (let count = 1; count < writes; count++)
      for (const ticks of [0, 4, 30]) {
        reset();
        sabotage.lastWrite = count;
        expect((await again()).code).toBe(1);
        sabotage.lastWrite = Number.POSITIVE_INFINITY;
        for (let tick = 0; tick < ticks; tick++) cluster.tick();
        expect(await again()).not.toHaveProperty('code');
        cluster.tick();
        expect({ count, ticks, inventory: inventory() }).toEqual({
          count,
          ticks,
          inventory: expected,
        });
      }
    expect(cluster.violations).toEqual([]);
  },
);

test.each([
  ['y', 0, ['create', 'create', 'apply']],
  [ENTER, 1, []],
  [CTRL_C, 130, []],
])('asks in a terminal, and takes %j for an answer', async (key, code, expected) => {
  writeFileSync(file, stringify(BASE));
  jest.restoreAllMocks(); // this test starts a real process
  cluster.denied = /exec/;
  cluster.remove(...cluster.all('Namespace')); // the plan offers to create it
  const kubectl = (call: Call) => {
    for (let tick = 0; tick < 3; tick++) cluster.tick();
    return cluster.kubectl(call);
  };
  const result = await inTerminal(['apply', file], { kubectl, keys: [[/Install redis\?/, key]] });
  expect(result).toMatchObject({ code, screen: expect.stringContaining('a random password') });
  expect(verbs()).toEqual(expected);
});

test('shows readable progress in a terminal that reports no width', async () => {
  writeFileSync(file, stringify(BASE));
  jest.restoreAllMocks();
  cluster.denied = /exec/;
  const kubectl = (call: Call) => {
    for (let tick = 0; tick < 3; tick++) cluster.tick();
    return cluster.kubectl(call);
  };
  const { code, screen } = await inTerminal(['apply', file, '--yes'], { kubectl, columns: 0 });
  expect(code).toBe(0);
  expect(screen.split('\n').filter((line) => line.trim().length === 1)).toEqual([]);
});

test.each([
  ['y', /Install redis\?/, 1],
  [ENTER, /add\s+--checked/, 2],
])('asks in a terminal about the steps that are up to the user: %j', async (key, next, code) => {
  await install();
  cluster.remove(...cluster.all('StatefulSet'), ...cluster.all('Pod'));
  jest.restoreAllMocks();
  const keys = [[/Have you done/, key] as const, ...(key === 'y' ? [[next, ENTER] as const] : [])];
  const result = await inTerminal(['apply', file], { kubectl: cluster.kubectl, keys });
  expect(result).toMatchObject({ code, screen: expect.stringMatching(next) });
  expect(cluster.writes).toEqual([]);
});
