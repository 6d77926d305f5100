import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { run } from '../../../cli';
import type { Json } from '../../support';
import { FakeCluster, isReady } from '../../support/cli/cluster';
import { failed, fakeKubectl, forbidden } from '../../support/cli/kubectl';

const SLOTS = 16384;
const MIB = 2 ** 20;

/** Adds a manager, which moves a quarter of a shard's slots in each tick. */
class ManagedCluster extends FakeCluster {
  slots: number[] = [];
  /** The size of all data. */
  bytes = MIB;
  /** The state that keeps the manager from moving slots. */
  blocked?: string;
  /** Whether the user may not exec, and so sees neither the slots nor the manager's state. */
  isHidden = false;

  private get manager(): Json {
    return this.find('Deployment', 'redis-manager');
  }

  private variable(name: string): string {
    const [{ env }] = this.manager.spec.template.spec.containers;
    return env.find((each: Json) => each.name === name).value;
  }

  private get shares(): number[] {
    const count = Number(this.variable('SHARD_COUNT'));
    const listed = this.variable('MEMBERS').split(' ').length / Number(this.variable('SHARD_SIZE'));
    const first = (shard: number) => Math.floor((Math.min(shard, count) * SLOTS) / count);
    return Array.from({ length: listed }, (_, shard) => first(shard + 1) - first(shard));
  }

  private get managerState(): string {
    const { shares, slots, manager } = this;
    if (manager.status?.observedGeneration !== manager.metadata.generation) return 'starting';
    if (!shares.every((_, shard) => isReady(this.find('Pod', `redis-shard${shard}-0`))))
      return 'waiting';
    if (slots.slice(shares.length).some(Boolean)) return 'removed-shard';
    if (shares.every((share, shard) => share === (slots[shard] ?? 0))) return 'ready';
    return this.blocked ?? 'moving';
  }

  override tick(): void {
    super.tick();
    if (this.manager === undefined) return;
    if (this.managerState === 'moving') this.move();
    const observedGeneration = this.manager.metadata.generation;
    this.manager.status = { observedGeneration, replicas: 1, updatedReplicas: 1 };
    this.manager.status.readyReplicas = Number(this.managerState === 'ready');
  }

  private move(): void {
    const { shares } = this;
    if (this.slots.length === 0) this.slots = shares;
    const spare = shares.map((share, shard) => (this.slots[shard] ?? 0) - share);
    const [from, to] = [Math.max(...spare), Math.min(...spare)].map((each) => spare.indexOf(each));
    const count = Math.min(spare[from], -spare[to], 1024);
    this.slots[from] -= count;
    this.slots[to] = (this.slots[to] ?? 0) + count;
  }

  protected override delete(object: Json, isOrphaning: boolean): void {
    const { kind, metadata } = object;
    const shard = Number(/shard(\d+)/.exec(metadata.name)?.[1]);
    if (kind === 'PersistentVolumeClaim') {
      const pods = this.all('Pod');
      if (!pods.every(isReady) || this.managerState === 'moving')
        this.violations.push(`${metadata.name} was deleted while it was needed`);
      metadata.deletionTimestamp = 'now';
      return;
    }
    if (kind === 'StatefulSet' && !isOrphaning) {
      if (this.slots[shard]) this.violations.push(`${metadata.name} was deleted with its slots`);
      this.remove(...this.podsOf(object));
    }
    super.delete(object);
  }

  get status() {
    const sets = this.all('StatefulSet');
    const members = sets.flatMap((set) =>
      this.podsOf(set).map((pod) => ({
        name: pod.metadata.name,
        group: set.metadata.name,
        state: 'running',
        ready: isReady(pod),
        probed: !this.isHidden,
      })),
    );
    const shards = sets.map(({ metadata: { name: group } }) => {
      const shard = Number(/\d+$/.exec(group));
      const slots = this.slots[shard] ?? 0;
      const memory = { used: (this.bytes * slots) / SLOTS };
      return { shard, group, master: `${group}-0`, ...(!this.isHidden && { slots, memory }) };
    });
    const state = this.isHidden ? 'unknown' : this.managerState;
    const spare = this.slots.map((slots, shard) => Math.max(0, slots - (this.shares[shard] ?? 0)));
    return {
      name: 'redis',
      members,
      shards,
      slotsToMove: spare.reduce((sum, each) => sum + each, 0),
      straySlots: this.isHidden ? undefined : 0,
      manager: { state, text: state },
      missingSecrets: [],
      problems: [],
      unhealthy: state === 'moving' || members.some(({ ready }) => !ready) ? 'busy' : undefined,
    };
  }
}

let cluster: ManagedCluster;
let clock = 0;
/** After this many writes, the command line is as good as killed. */
let lastWrite: number;

jest.mock('node:timers/promises', () => ({
  setTimeout: async () => {
    clock += 5000;
    cluster.tick();
  },
}));
jest.mock('../../../cli/topology/cluster/status', () => ({
  ...jest.requireActual('../../../cli/topology/cluster/status'),
  readStatus: async () => cluster.status,
}));
jest.mock('../../../cli/topology/cluster/switchover', () => ({
  planSwitchover: () => ({}),
  switchOver: async (_: unknown, { afterHandover }: Json) => (await afterHandover?.()) ?? {},
}));

const folder = mkdtempSync(join(tmpdir(), 'apply-shards-'));
afterAll(() => rmSync(folder, { recursive: true }));
beforeEach(() => {
  cluster = new ManagedCluster();
  lastWrite = Number.POSITIVE_INFINITY;
  jest.spyOn(Date, 'now').mockImplementation(() => clock);
  fakeKubectl((call) =>
    cluster.writes.length >= lastWrite ? failed('killed') : cluster.kubectl(call),
  );
});

const BASE = { kind: 'RedisCluster', name: 'redis', maxmemory: '100Mi' };
const SLOWLOG = { redisConfig: { 'slowlog-max-len': 256 } };

function write(settings: object, name = 'release.yaml'): string {
  writeFileSync(join(folder, name), stringify({ ...BASE, ...settings }));
  return join(folder, name);
}

const apply = (settings: object, ...flags: string[]) =>
  run(['apply', write(settings), '--yes', ...flags]);

async function succeed(settings: object, ...flags: string[]): Promise<string> {
  const { code, output, stderr } = await apply(settings, ...flags);
  if (code) throw new Error(stderr);
  expect(cluster.violations).toEqual([]);
  return `${output} ${stderr}`.replace(/\s+/g, ' ');
}

async function install(settings: object = {}) {
  await succeed(settings);
  cluster.writes.length = 0;
  cluster.created.length = 0;
}

const names = (kind: string) => cluster.all(kind).map(({ metadata }) => metadata.name);
const THREE = [5461, 5461, 5462];

test('an install ends when the manager is ready, and a second apply changes nothing', async () => {
  expect(await succeed({})).toContain('redis.shop.svc:6379');
  expect(cluster.slots).toEqual(THREE);
  expect(await succeed({})).toContain('up to date');
});

test('more shards restart no member, and apply waits for their slots', async () => {
  await install();
  expect(await run(['diff', write({ shards: 4 })])).not.toMatchObject({ code: 2 });
  await succeed({ shards: 4 });
  expect(cluster.created).toEqual(['redis-shard3-0', 'redis-shard3-1']);
  expect(cluster.slots).toEqual([4096, 4096, 4096, 4096]);
  expect((await run(['history'])).output).toContain('Add shards (3 -> 4)');
});

test.each([false, true])('fewer shards are drained first (no exec: %s)', async (isHidden) => {
  await install({ shards: 5 });
  cluster.isHidden = isHidden;
  expect(await run(['diff', write({})])).toMatchObject({ code: 2 });
  const text = await succeed({}, '--checked');
  expect(cluster.slots).toEqual([...THREE, 0, 0]);
  expect(cluster.created).toEqual([]);
  const left = cluster.objects.filter(({ metadata }) => /shard[34]/.test(metadata.name));
  expect(new Set(left.map(({ kind }) => kind))).toEqual(new Set(['PersistentVolumeClaim']));
  expect(text).toMatch(/delete pvc( data-redis-shard[34]-[01]){4}(?! data)/);
});

test.each<[string, object, object]>([
  ['more shards', {}, { shards: 4 }],
  ['fewer shards', { shards: 4 }, {}],
  ['fewer members', { membersPerShard: 3 }, {}],
])('%s: continues after an interruption at any write @gate', async (_, from, to) => {
  await install(from);
  const installed = JSON.stringify({ objects: cluster.objects, slots: cluster.slots });
  const state = () => [
    cluster.slots,
    ...['StatefulSet', 'Service', 'Pod'].map((kind) => names(kind).sort()),
  ];
  await succeed(to);
  const [expected, writes] = [state(), cluster.writes.length];
  for (let count = 1; count < writes; count++) {
    Object.assign(cluster, JSON.parse(installed), { writes: [] });
    lastWrite = count;
    expect((await apply(to)).code).toBe(1);
    lastWrite = Number.POSITIVE_INFINITY;
    for (let tick = 0; tick < 3; tick++) cluster.tick();
    await succeed(to);
    expect([count, state()]).toEqual([count, expected]);
  }
});

test('a rollback drains too, and an interrupted one continues', async () => {
  await install();
  await install({ shards: 4 });
  lastWrite = 2;
  expect((await run(['rollback', '--yes'])).code).toBe(1);
  expect(cluster.writes.at(-1)).toContain('SHARD_COUNT=3');
  lastWrite = Number.POSITIVE_INFINITY;
  expect(await run(['rollback', '--yes'])).not.toHaveProperty('code');
  expect([cluster.slots, names('StatefulSet').length, cluster.violations]).toEqual([
    [...THREE, 0],
    3,
    [],
  ]);
});

test('a rollback removes a shard that never started', async () => {
  await install();
  cluster.haltedPod = 'redis-shard3-0';
  expect((await apply({ shards: 4 }, '--timeout', '60')).code).toBe(1);
  expect(await run(['rollback', '--yes'])).not.toHaveProperty('code');
  expect(names('StatefulSet')).toHaveLength(3);
});

test('a drain that is blocked removes nothing, and a rollback undoes it', async () => {
  await install({ shards: 4 });
  cluster.blocked = 'move-failing';
  const { code, stderr } = await apply({});
  expect([code, stderr]).toEqual([1, expect.stringContaining('move-failing')]);
  expect(await run(['rollback', '--yes'])).not.toHaveProperty('code');
  expect([names('StatefulSet').length, cluster.status.manager.state]).toEqual([4, 'ready']);
});

test.each([{}, { drainingShards: 1 }])('refuses to drain without room: %j', async (settings) => {
  await install({ shards: 4 });
  cluster.bytes = 280 * MIB;
  expect((await apply(settings)).code).toBe(2);
  expect(cluster.writes).toEqual([]);
  cluster.bytes = 260 * MIB;
  await succeed(settings);
});

test('diff approves the second commit only once the shard is drained', async () => {
  await install({ shards: 4 });
  cluster.blocked = 'no-room';
  await apply({ drainingShards: 1 });
  expect((await run(['diff', write({})])).code).toBe(2);
  cluster.blocked = undefined;
  // The manifests are applied already, but apply still waits.
  await succeed({ drainingShards: 1 });
  const { code = 0, output } = await run(['diff', write({})]);
  expect([code, output]).toEqual([0, expect.stringContaining('delete statefulset/redis-shard3')]);
  expect(output).not.toContain('The release');
  cluster.first = {
    '^get statefulsets.apps --show-managed-fields': forbidden('list', 'statefulsets'),
  };
  expect((await run(['diff', write({})])).output).toContain('Remove shards that own slots');
});

test('a rolling update reaches every shard', async () => {
  await install();
  await succeed(SLOWLOG);
  expect(new Set(cluster.created).size).toBe(6);
});

test('a change of authentication stops all shards with one command', async () => {
  await install();
  await succeed({ auth: { acl: {} } });
  const stops = cluster.writes.filter((line) => line.startsWith('delete pods'));
  expect(stops).toEqual([expect.not.stringContaining('shard')]);
});

test.each([true, false])('enlarges the volumes of all shards (expansion: %s)', async (can) => {
  await install();
  cluster.canExpand = can;
  await succeed({ storage: { persistentVolumeClaim: { size: '20Gi' } } });
  const claims = cluster.all('PersistentVolumeClaim');
  expect(claims.map(({ spec }) => spec.resources.requests.storage)).toEqual(Array(6).fill('20Gi'));
});

test('refuses to install fewer shards than the kept PVCs have', async () => {
  await install({ shards: 4 });
  cluster.remove(...['StatefulSet', 'Deployment', 'Pod'].flatMap(cluster.all));
  const { code, stderr } = await apply({}, '--checked');
  expect([code, stderr]).toEqual([2, expect.stringContaining('data-redis-shard3-0')]);
});

test.each<[object, object, number, string]>([
  [{}, { shards: 4 }, 0, 'Add shards'],
  [{ shards: 4 }, {}, 2, 'Remove shards that own slots'],
  [{ shards: 4 }, { drainingShards: 1 }, 2, 'unknown size'],
  [{ drainingShards: 1 }, SLOWLOG, 0, 'Remove drained shards'],
  [{ shards: 4, drainingShards: 1 }, {}, 2, 'Remove shards that own slots'],
  [{}, { shards: 4, ...SLOWLOG }, 2, 'together with the members'],
  [{}, { membersPerShard: 3 }, 0, 'Add members'],
  [{ membersPerShard: 3 }, { membersPerShard: 1, development: true }, 2, 'two members'],
  [{}, { failover: { nodeTimeout: '8s' }, requireFullCoverage: true }, 0, 'is enough'],
  [{}, { engine: { redis: '8.8.3' } }, 2, 'cannot read the data'],
  [{}, { name: 'other' }, 2, 'restore a backup'],
  [{ kind: 'Redis' }, {}, 2, 'operate-shards/grow-from-sentinel'],
  [{}, { kind: 'Redis' }, 2, 'operate-shards/go-back-to-sentinel'],
])('diff of two files: %j to %j', async (from, to, expected, text) => {
  const { code = 0, output } = await run(['diff', write(from, 'old.yaml'), write(to)]);
  expect([code, output?.replace(/\s+/g, ' ')]).toEqual([expected, expect.stringContaining(text)]);
  expect(output).not.toContain('is removed');
});

test('diff refuses manifests that leave out a shard', async () => {
  const { output = '' } = await run(['synth', write({ shards: 4 })]);
  const isKept = (text: string) => !/^kind: StatefulSet$.*^ {2}name: redis-shard1$/ms.test(text);
  writeFileSync(join(folder, 'cut.yaml'), output.split('---\n').filter(isKept).join('---\n'));
  const result = await run(['diff', join(folder, 'release.yaml'), join(folder, 'cut.yaml')]);
  expect(result).toMatchObject({ code: 2, output: expect.stringContaining('is not possible') });
});
