// Runs `apply` against a simulated cluster, with a simulated clock.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { run } from '../../../cli';
import type { SwitchoverPlan } from '../../../cli/topology/master-types';
import { type Kind, type Manifest, named } from '../manifests';
import { FakeCluster, isReady } from './cluster';
import { failed, fakeKubectl } from './kubectl';

const SLOTS = 16384;
export const MIB = 2 ** 20;

/** Adds a manager, which moves a quarter of a shard's slots in each tick. */
class ManagedCluster extends FakeCluster {
  slots: number[] = [];
  /** The size of all data. */
  bytes = MIB;
  /** The state that keeps the manager from moving slots. */
  blocked?: string;
  /** Whether the user may not exec, and so sees neither the slots nor the manager's state. */
  isHidden = false;

  private get manager() {
    return this.find('Deployment', 'redis-manager');
  }

  private variable(name: string): string {
    const [{ env }] = this.manager.spec.template.spec.containers;
    return named(env, name).value;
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

  protected override delete(object: Manifest, isOrphaning: boolean): void {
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
    const lacksShard = shards.length < this.slots.filter(Boolean).length;
    return {
      name: 'redis',
      members,
      shards,
      slotsToMove: spare.reduce((sum, each) => sum + each, 0),
      straySlots: this.isHidden ? undefined : 0,
      manager: { state, text: state },
      scaled: [],
      missingObjects: [],
      problems: lacksShard ? [{ what: 'no shard owns some slots', risk: 'failover' }] : [],
      unhealthy: state === 'moving' || members.some(({ ready }) => !ready) ? 'busy' : undefined,
    };
  }
}

export let cluster: ManagedCluster;
let clock = 0;
export const sabotage: {
  /** After this many writes, the command line is as good as killed. */
  lastWrite: number;
} = { lastWrite: Number.POSITIVE_INFINITY };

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
  switchOver: async (_: unknown, { afterHandover }: SwitchoverPlan) =>
    (await afterHandover?.()) ?? {},
}));

export const folder = mkdtempSync(join(tmpdir(), 'apply-shards-'));
beforeEach(() => {
  cluster = new ManagedCluster();
  sabotage.lastWrite = Number.POSITIVE_INFINITY;
  jest.spyOn(Date, 'now').mockImplementation(() => clock);
  fakeKubectl((call) =>
    cluster.writes.length >= sabotage.lastWrite ? failed('killed') : cluster.kubectl(call),
  );
});

const BASE = { kind: 'RedisCluster', name: 'redis', maxmemory: '100Mi' };

export function write(settings: object, name = 'release.yaml'): string {
  writeFileSync(join(folder, name), stringify({ ...BASE, ...settings }));
  return join(folder, name);
}

export const apply = (settings: object, ...flags: string[]) =>
  run(['apply', write(settings), '--yes', ...flags]);

export async function succeed(settings: object, ...flags: string[]): Promise<string> {
  const { code, output, stderr } = await apply(settings, ...flags);
  if (code) throw new Error(stderr);
  expect(cluster.violations).toEqual([]);
  return `${output} ${stderr}`.replace(/\s+/g, ' ');
}

export async function install(settings: object = {}) {
  await succeed(settings);
  cluster.writes.length = 0;
  cluster.created.length = 0;
}

export const names = (kind: Kind) => cluster.all(kind).map(({ metadata }) => metadata.name);
