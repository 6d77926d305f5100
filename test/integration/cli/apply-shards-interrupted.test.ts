import '../../support/cli/apply-shards'; // first, because it mocks modules of the command line
import { apply, cluster, install, names, sabotage, succeed } from '../../support/cli/apply-shards';

test('a shard without its StatefulSet does not excuse a member that is down', async () => {
  await install();
  cluster.remove(cluster.find('StatefulSet', 'redis-shard0'));
  cluster.find('Pod', 'redis-shard1-0').status.conditions = [];
  jest.spyOn(cluster, 'tick').mockImplementation();
  expect((await apply({ redisConfig: { hz: 20 } })).code).toBe(2);
  expect(cluster.writes).toEqual([]);
});

test.each<[string, object, object]>([
  ['more shards', {}, { shards: 4 }],
  ['fewer shards', { shards: 4 }, {}],
  ['fewer members', { membersPerShard: 3 }, {}],
  ['smaller volumes', {}, { storage: { persistentVolumeClaim: { size: '900Mi' } } }],
])('%s: continues after an interruption at any write', async (_, from, to) => {
  await install(from);
  const installed = JSON.stringify({ objects: cluster.objects, slots: cluster.slots });
  const state = () => [
    cluster.slots,
    ...(['StatefulSet', 'Service', 'Pod'] as const).map((kind) => names(kind).sort()),
  ];
  await succeed(to);
  const [expected, writes] = [state(), cluster.writes.length];
  for (let count = 1; count < writes; count++) {
    Object.assign(cluster, JSON.parse(installed), { writes: [] });
    sabotage.lastWrite = count;
    expect((await apply(to)).code).toBe(1);
    sabotage.lastWrite = Number.POSITIVE_INFINITY;
    for (let tick = 0; tick < 3; tick++) cluster.tick();
    await succeed(to);
    expect({ count, state: state() }).toEqual({ count, state: expected });
  }
});
