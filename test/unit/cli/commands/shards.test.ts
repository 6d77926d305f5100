import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../../../../cli';
import { Kubectl } from '../../../../cli/kube';
import { findRelease, generateBusKey } from '../../../../cli/release';
import { planPromotion } from '../../../../cli/topology/cluster/promotion';
import { readUndrained } from '../../../../cli/topology/cluster/scaling';
import type { ClusterStatus } from '../../../../cli/topology/cluster/status';
import { planSwitchover, switchOver } from '../../../../cli/topology/cluster/switchover';
import { cluster } from '../../../support/cli/cluster';
import { duringQuestion, fakeKubectl, skipWaits } from '../../../support/cli/kubectl';
import { ShardedCluster } from '../../../support/cli/sharded-cluster';

async function readStatus(): Promise<ClusterStatus & { code?: number }> {
  const { output = '', code } = await run(['status', '-o', 'json']);
  return { ...JSON.parse(output), code };
}

/** A fourth shard that is receiving its first slots from shard 0. */
function growing(): ShardedCluster {
  const fake = new ShardedCluster(4, 4, 3);
  fake.problem = 'moving: 4096 slots left to move';
  fake.member(0, 0).moving = fake.member(3, 0).moving = true;
  fake.member(3, 0).heldBack = fake.member(3, 1).heldBack = true;
  return fake;
}

/** The master of shard 1 has died while its replica was held back. */
function headless(): ShardedCluster {
  const fake = new ShardedCluster();
  fake.member(1, 0).silent = 'dead';
  fake.member(1, 1).heldBack = true;
  return fake;
}

describe('status', () => {
  it('does not call a new replica that had to wait a refused client', async () => {
    const entries = ['replica', 'worker'].map((username) => ({
      username,
      reason: 'auth',
      count: 1,
      'age-seconds': 3,
      'client-info': '',
    }));
    new ShardedCluster().instead = ({ args }) =>
      args.includes('acl-log') ? `["replica","worker"]\n${JSON.stringify(entries)}\n` : undefined;
    expect(await readStatus()).toMatchObject({ refusals: [{ user: 'worker' }] });
  });

  it('has a row for each shard', async () => {
    new ShardedCluster();
    const { output, code } = await run(['status']);
    expect(output).toMatchInlineSnapshot(`
"All is well.

cluster      prod
release      redis in shop
shards       3, with 300 keys
failover     ready in every shard
manager      ready
admits       all pods and addresses, as no NetworkPolicy applies

SHARD  SLOTS  KEYS  MEMORY         MASTER          NODE  REPLICAS        LAG
0      5461   100   10 B of 100 B  redis-shard0-0  n0    redis-shard0-1  10 B
1      5461   100   10 B of 100 B  redis-shard1-0  n1    redis-shard1-1  10 B
2      5462   100   10 B of 100 B  redis-shard2-0  n2    redis-shard2-1  10 B
"
`);
    expect(code).toBe(0);
    expect((await run(['status', '-A'])).output).toMatch(/redis +well +6\/6 +3 of 3 shards/);
  });

  it('orders the shards by number, and knows which are draining', async () => {
    new ShardedCluster(11, 10);
    const { shards, slotsToMove } = await readStatus();
    expect(shards.map(({ shard }) => shard)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    expect(shards.filter(({ draining }) => draining)).toMatchObject([{ shard: 10, share: 0 }]);
    expect(slotsToMove).toBe(shards[10].slots);
  });

  it('does not call a shard healthy while a restore holds back its master', async () => {
    new ShardedCluster().member(1, 0).heldBack = true;
    expect((await readStatus()).unhealthy).toContain('redis-shard1-0');
  });

  it('shows a move as unfinished work, not as a problem', async () => {
    growing();
    expect(await readStatus()).toMatchObject({ problems: [], slotsToMove: 4096, code: 2 });
    const { output } = await run(['status']);
    expect(output).toContain('from shard 0 to shard 3');
    expect(output).toMatch(/^3 +0 -> 4096 /m);
  });

  it('does not take a source that is down to its share for the target', async () => {
    const fake = growing();
    fake.member(0, 0).slots = '0-4095';
    fake.member(3, 0).slots = '4096-5460';
    expect((await run(['status'])).output).toMatch(/, now to shard 3$/m);
  });

  describe('with a key for the bus', () => {
    const [first, second] = [generateBusKey(), generateBusKey()];
    const using = (loaded: string, mounted = loaded) => {
      const fake = new ShardedCluster();
      for (const member of fake.members) member.busKeys = { loaded, mounted };
      return fake;
    };
    const naming = (text: string) => ({ problems: [{ what: expect.stringContaining(text) }] });

    it('is content if all members have that of the Secret', async () => {
      using(first);
      expect(await readStatus()).toMatchObject({ problems: [], code: 0 });
    });

    it('names the Secret as soon as its key was replaced', async () => {
      using(first, second);
      expect(await readStatus()).toMatchObject({ ...naming('redis-bus'), code: 2 });
    });

    it.each([undefined, { loaded: second, mounted: second }])(
      'names a member that has none, or another',
      async (busKeys) => {
        using(first).member(1, 0).busKeys = busKeys;
        expect(await readStatus()).toMatchObject(naming('redis-shard1-0'));
      },
    );

    it('gives notice before a key expires', async () => {
      using(first);
      jest.spyOn(Date, 'now').mockReturnValue(Date.parse('9999-06-01'));
      expect(await readStatus()).toMatchObject(naming('redis-bus'));
    });
  });

  it('names a half-moved slot, with which nothing is downloaded', async () => {
    const fake = new ShardedCluster();
    fake.member(1, 0).view = (text) => text.replace(/myself.*/, `$& [7-<-${fake.member(0, 0).id}]`);
    const what = expect.stringContaining('slot 7 ');
    const next = expect.stringContaining('--cluster fix 10.0.1.0:6379');
    expect(await readStatus()).toMatchObject({ problems: [{ what, next }], code: 2 });
    const download = await run(['backup', 'download', '--to', join(tmpdir(), 'open.tar')]);
    expect(download).toMatchObject({ code: 1, stderr: what });
  });

  it('does not call a shard draining that the manager no longer lists', async () => {
    new ShardedCluster(4, 3).problem = 'removed-shard: a shard above 2 still owns slots';
    expect((await run(['status'])).output).not.toMatch(/draining|left to move|undefined/);
  });

  it('names the command that brings a lost shard back', async () => {
    const fake = new ShardedCluster();
    const lost = fake.member(1, 0);
    fake.ghosts = [`${'b'.repeat(40)} :0@0 master,fail,noaddr - 0 0 1 disconnected ${lost.slots}`];
    lost.slots = '';
    fake.problem = 'lost-shard: shard 1 has lost its volumes';
    const { problems, straySlots, unhealthy, code } = await readStatus();
    expect(straySlots).toBe(5461);
    expect(unhealthy).toEqual(expect.any(String));
    expect(code).toBe(2);
    expect(problems).toMatchObject([{ next: expect.stringMatching(/restore .* --shard 1 /) }]);
  });

  it('suggests promote only for a shard that waits for a dead master', async () => {
    const fake = headless();
    const suggestions = async () => (await readStatus()).problems.flatMap(({ next }) => next ?? []);
    expect(await suggestions()).toEqual([expect.stringContaining('promote redis --shard 1')]);
    fake.member(1, 0).silent = 'hidden';
    expect(await suggestions()).toEqual([]);
  });

  it('does not take the word of a new member that silent shards have no slots', async () => {
    const fake = new ShardedCluster();
    for (const member of fake.members.slice(1)) member.silent = 'hidden';
    fake.member(0, 0).slots = '';
    fake.member(0, 0).view = (text) => text.split('\n')[0];
    expect((await readStatus()).shards.filter((shard) => 'slots' in shard)).toEqual([]);
  });

  it('reports a deleted StatefulSet, and a master that is cut off', async () => {
    new ShardedCluster(3, 4).member(0, 0).view = (text) => `${text}\n=== state\ncluster_state:fail`;
    expect((await run(['status'])).output).toMatch(/shard 3 has no StatefulSet.*CLUSTERDOWN/s);
  });

  it("shows a replica's error reply", async () => {
    new ShardedCluster().member(0, 1).view = (text) =>
      `${text}\n=== info\nERR max number of clients reached`;
    expect((await run(['status'])).output).toMatch(/redis-shard0-1 returns ERR max number/);
  });

  it('does not take a replica that it could not query for broken', async () => {
    new ShardedCluster().member(0, 1).silent = 'hidden';
    expect(await readStatus()).toMatchObject({ problems: [], code: 2 });
  });

  it('names a member that sees other owners', async () => {
    new ShardedCluster().member(0, 0).view = (text) =>
      text.replace('0-5460', '0-5461').replace('5461-', '5462-');
    const { problems, shards } = await readStatus();
    expect(problems).toMatchObject([{ what: expect.stringContaining('redis-shard0-0') }]);
    expect(shards[0].ranges).toEqual([[0, 5460]]);
  });

  it('warns of a node with most masters or a whole shard, and still exits with 0', async () => {
    new ShardedCluster().member(0, 0).node = 'n1';
    expect(await readStatus()).toMatchObject({
      warnings: [expect.stringMatching(/n1 has 2 of 3/), expect.stringMatching(/n1 .* shard 0$/)],
      code: 0,
    });
  });

  it('lets a release that lacks memory be changed', async () => {
    new ShardedCluster(4, 3).problem = 'no-room: shard 0 lacks the memory for more slots';
    const { manager, problems, unhealthy } = await readStatus();
    expect(manager.state).toBe('no-room');
    expect(problems.map(({ risk }) => risk)).toEqual([undefined]);
    expect(unhealthy).toBeUndefined();
  });
});

describe('switchover', () => {
  it('hands over in one shard, once its last election is long enough ago', async () => {
    const fake = new ShardedCluster();
    fake.ages = [19, 20];
    const { output = '', code } = await run(['switchover', '--shard', '1', '-y', '-o', 'json']);
    expect(JSON.parse(output).master).toBe('redis-shard1-1');
    expect(code).toBe(0);
    const steps = fake.calls.flatMap(({ line }) => /CLIENT LIST|FAILOVER|^delete/.exec(line) ?? []);
    expect(steps).toEqual(['CLIENT LIST', 'CLIENT LIST', 'FAILOVER']);
  });

  it.each<{ name: string; words: string; create: () => ShardedCluster; message: string }>([
    {
      name: 'to choose a shard itself',
      words: '',
      create: () => new ShardedCluster(),
      message: 'with --shard',
    },
    {
      name: 'a shard that does not exist',
      words: '--shard 3',
      create: () => new ShardedCluster(),
      message: 'its shards are 0, 1, 2',
    },
    {
      name: 'a member of another shard',
      words: '--shard 0 --to redis-shard1-1',
      create: () => new ShardedCluster(),
      message: 'choose redis-shard0-1',
    },
    {
      name: '--force while slots move',
      words: '--shard 1 --force',
      create: growing,
      message: 'slots are moving',
    },
    {
      name: '--force for a shard without a master',
      words: '--shard 1 --force',
      create: headless,
      message: 'no master',
    },
    {
      name: 'a healthy shard while another has no master',
      words: '--shard 0',
      create: headless,
      message: 'nothing was changed',
    },
  ])('refuses $name', async ({ words, create, message }) => {
    const fake = create();
    const { stderr } = await run(['switchover', '-y', ...(words.match(/\S+/g) ?? [])]);
    expect(stderr).toContain(message);
    expect(fake.failovers).toEqual([]);
  });

  it.each<[string, (fake: ShardedCluster) => unknown]>([
    ['keeps losing its replicas', (fake) => Object.assign(fake, { ages: [1] })],
    ['slots are moving', (fake) => Object.assign(fake.member(1, 0), { moving: true })],
    ['no replica is in sync', (fake) => Object.assign(fake.member(1, 1), { heldBack: true })],
  ])('checks again after its question, even with --force: %s', async (message, change) => {
    const fake = new ShardedCluster();
    skipWaits();
    duringQuestion(() => change(fake));
    const { stderr } = await run(['switchover', '--shard=1', '--force']);
    expect(stderr).toContain(message);
    expect(fake.failovers).toEqual([]);
  });

  it('refuses during an update', async () => {
    new ShardedCluster();
    const status = { ...(await readStatus()), update: {} as never };
    expect(() => planSwitchover(status, { to: 'redis-shard1-1', force: false })).toThrow(
      'an update',
    );
  });

  it("leaves the master's volume alone if the replica is not elected", async () => {
    new ShardedCluster().instead = ({ line }) => (line.includes('FAILOVER') ? '' : undefined);
    const afterHandover = jest.fn();
    const plan = { from: 'redis-shard1-0', to: 'redis-shard1-1', force: true, afterHandover };
    await expect(switchOver(await findRelease(new Kubectl({})), plan)).rejects.toThrow('in time');
    expect(afterHandover).not.toHaveBeenCalled();
  });
});

test.each<[string, (fake: ShardedCluster) => unknown]>([
  ['it is part of a move', (fake) => Object.assign(fake.member(3, 0), { moving: true })],
  ['some slots have no owner', (fake) => Object.assign(fake.member(2, 0), { slots: '10922' })],
  [
    'it owns a slot, although the manager is ready',
    (fake) => {
      fake.problem = '';
      fake.member(2, 0).slots = '10922-16382';
      fake.member(3, 0).slots = '16383';
    },
  ],
  ['the manager is starting', (fake) => Object.assign(fake, { problem: 'starting: now' })],
])('a shard does not count as drained while %s', async (_, change) => {
  const fake = Object.assign(new ShardedCluster(4, 3, 3), { problem: 'waiting: for a pod' });
  const read = () => readUndrained(new Kubectl({}), 'redis', 3);
  expect(await read()).toBeUndefined();
  change(fake);
  expect(await read()).toBeDefined();
});

describe('promote', () => {
  it('does not replace a master that has returned during the question', async () => {
    const fake = headless();
    duringQuestion(() => delete fake.member(1, 0).silent);
    const { code } = await run(['promote', '--to', 'redis-shard1-1']);
    expect(code).toBe(1);
    expect(fake.failovers).toEqual([]);
  });

  it('does not prefer an empty replica to one with keys', async () => {
    headless();
    const status = await readStatus();
    const empty = { ...status.members[3], name: 'redis-shard1-2', keys: 0 };
    const withEmpty = { ...status, members: [...status.members, empty] };
    const options = { to: empty.name, group: empty.group };
    await expect(planPromotion({} as never, withEmpty, options)).rejects.toThrow(/redis-shard1-1$/);
  });

  it('leaves the choice to a person, even of the only replica', async () => {
    const fake = headless();
    const { stderr, code } = await run(['promote', '--shard', '1', '-y']);
    expect(code).toBe(2);
    expect(fake.failovers).toEqual([]);
    expect(stderr).toMatch(/redis-shard1-1 +replica +100 /);
    await run(['promote', '--to', 'redis-shard1-1', '-y']);
    expect(fake.failovers).toEqual(['redis-shard1-1']);
  });

  it('does not replace a master that only kubectl cannot reach', async () => {
    const fake = headless();
    fake.member(1, 0).silent = 'hidden';
    const { code } = await run(['promote', '--to', 'redis-shard1-1', '-y']);
    expect(code).toBe(1);
    expect(fake.failovers).toEqual([]);
  });
});

describe('cli', () => {
  const clients = ({ calls }: ShardedCluster) =>
    calls.flatMap(({ line }) => /^exec (\S+) .* sh \S+cli\.sh (.*)/.exec(line)?.slice(1) ?? []);

  it.each([
    ['--shard 3 -- GET a', ['redis-shard3-0', '-c -e GET a']],
    ['--shard 1 --replica -- --scan', ['redis-shard1-1', '-e --scan']],
    ['--all-masters -- INCR a', [0, 1, 2, 3].flatMap((n) => [`redis-shard${n}-0`, '-e INCR a'])],
    ['-- flushall', []],
    ['-- --scan', []],
  ])('%s runs %j, also while slots move', async (words, expected) => {
    const fake = growing();
    const { code } = await run(['cli', ...words.split(' ')]);
    expect(clients(fake)).toEqual(expected);
    expect(code).toEqual(expected.length > 0 ? 0 : 1);
  });

  it('runs nothing on any master if one shard has none', async () => {
    const fake = headless();
    const { code } = await run(['cli', '--all-masters', '--', 'FLUSHALL']);
    expect(clients(fake)).toEqual([]);
    expect(code).toBe(1);
  });
});

test("a report has each member's view and the manager's log", async () => {
  new ShardedCluster();
  const folder = mkdtempSync(join(tmpdir(), 'report-'));
  await run(['report', '-o', join(folder, 'all.tar.gz')]);
  const files = execFileSync('tar', ['-tf', join(folder, 'all.tar.gz')], { encoding: 'utf8' });
  rmSync(folder, { recursive: true });
  expect(files.match(/cluster\.nodes/g)).toHaveLength(6);
  expect(files).toContain('redis-manager-x/manager.log');
});

test.each(['switchover', 'promote', 'cli'])('%s --shard needs shards', async (command) => {
  fakeKubectl(cluster());
  expect((await run([command, '--shard', '0'])).stderr).toContain('redis has no shards');
});
