import { FakeCluster, statefulSet } from './cluster';
import { type Answer, type Call, failed, fakeKubectl } from './kubectl';

/** A member of a release with shards, as a test may change it. */
export interface FakeMember {
  readonly name: string;
  readonly address: string;
  id: string;
  node: string;
  /** The ID of its master. */
  follows?: string;
  slots: string;
  keys: number;
  heldBack?: boolean;
  /** The keys of the bus, as PEM: the one that its pod has started with, and the Secret's. */
  busKeys?: { loaded: string; mounted: string };
  moving?: boolean;
  /** kubectl cannot reach it. If it is `dead`, the other members cannot either. */
  silent?: 'hidden' | 'dead';
  /** Its reply to CLUSTER NODES, made from that of the others. */
  view?(text: string): string;
}

const toId = (number: number) => String(number).padStart(40, 'a');

/** A running release `redis` with shards of two members, whose first ones are the masters. */
export class ShardedCluster {
  readonly members: FakeMember[];
  /** Lines of CLUSTER NODES for nodes that are no members. */
  ghosts: string[] = [];
  /** What the manager reports. */
  problem = '';
  /** The seconds since the last election, which pass whenever somebody asks. */
  ages = [3600];
  readonly calls: Call[];
  /** Answers instead of the cluster, unless it returns undefined. */
  instead?: (call: Call) => Answer;

  /** @param count the shards that have slots; the others have just been added */
  constructor(
    private readonly shards = 3,
    public shardCount = shards,
    count = shards,
  ) {
    const first = (shard: number) => Math.floor((shard * 16384) / count);
    this.members = Array.from({ length: 2 * shards }, (_, index) => {
      const [shard, ordinal] = [Math.floor(index / 2), index % 2];
      return {
        name: `redis-shard${shard}-${ordinal}`,
        address: `10.0.${shard}.${ordinal}`,
        id: toId(index),
        node: `n${(shard + ordinal) % shards}`,
        follows: ordinal ? toId(index - 1) : undefined,
        slots: ordinal || shard >= count ? '' : `${first(shard)}-${first(shard + 1) - 1}`,
        keys: shard < count ? 100 : 0,
      };
    });
    this.calls = fakeKubectl(this.kubectl);
  }

  readonly kubectl = (call: Call): Answer =>
    this.instead?.(call) ?? this.exec(call) ?? this.objects().kubectl(call);

  member = (shard: number, ordinal: number) => this.members[2 * shard + ordinal];

  /** Each failover that was ordered, as the pod that was to take over. */
  get failovers(): string[] {
    return this.calls.filter(({ line }) => line.includes('FAILOVER')).map(({ args }) => args[1]);
  }

  private exec({ args: [verb, pod], line }: Call) {
    if (verb !== 'exec') return undefined;
    const member = this.members.find(({ name }) => name === pod);
    if (member === undefined) return this.problem;
    if (member.silent) return failed('error: unable to upgrade connection');
    if (line.includes('=== info')) return this.probe(member);
    if (line.includes('ACL LOG')) return '["default"]\n[]\n';
    if (line.includes('role=master')) return `role=${member.follows ? 'replica' : 'master'}`;
    if (line.includes('cluster-node-timeout')) return 'cluster-node-timeout\n4000';
    if (line.includes('CLIENT LIST'))
      return `id=7 age=${this.ages.length > 1 ? this.ages.shift() : this.ages[0]} idle=0`;
    if (!line.includes('FAILOVER')) return `the reply of ${pod}\n`;
    const master = this.members.find(({ id }) => id === member.follows) as FakeMember;
    Object.assign(member, { slots: master.slots, follows: undefined, heldBack: false });
    Object.assign(master, { slots: '', follows: member.id });
    return 'pause_ms=20';
  }

  private probe(self: FakeMember): string {
    const nodes = this.members.map((each) => {
      const flags = [
        each === self && 'myself',
        each.follows ? 'slave' : 'master',
        each.silent === 'dead' && 'fail',
        each.heldBack && 'nofailover',
      ].filter(Boolean);
      const endpoint = `${each.address}:6379@16379`;
      return `${each.id} ${endpoint} ${flags} ${each.follows ?? '-'} 0 0 1 connected ${each.slots}`;
    });
    const view = [...nodes, ...this.ghosts].join('\n');
    const mates = this.members.filter(({ name }) => name.startsWith(self.name.slice(0, -1)));
    const replicas = mates.filter(({ follows }) => follows === self.id);
    return `=== members\n${mates.map(({ address }) => address).join(' ')}
=== info
${self.follows ? 'role:slave\nmaster_link_status:up' : 'role:master'}
${replicas.map(({ address }) => `slave0:ip=${address},port=6379,offset=90`)}
master_repl_offset:100\nused_memory:10\nmaxmemory:100\ndb0:keys=${self.keys},expires=0
=== moving\n${self.moving ? 'yes' : ''}
=== loadedBusKey\n${self.busKeys?.loaded ?? ''}
=== mountedBusKey\n${self.busKeys?.mounted ?? ''}
=== nodes\n${self.view?.(view) ?? view}\n`;
  }

  private objects(): FakeCluster {
    const fake = new FakeCluster();
    const status = (isReady: boolean, name: string) => ({
      phase: 'Running',
      conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
      containerStatuses: [{ name, ready: isReady, restartCount: 0, state: { running: {} } }],
    });
    // In the order of the API server, where shard10 comes before shard2.
    for (const name of Array.from({ length: this.shards }, (_, n) => `redis-shard${n}`).sort()) {
      const descriptor = { topology: 'cluster', group: { name, members: 2 } };
      fake.add('StatefulSet', name, statefulSet('shop', { replicas: 2 }, descriptor));
    }
    fake.add('Service', 'redis', { spec: {} });
    for (const { name, address, node } of this.members) {
      fake.add('Service', name, { spec: { clusterIP: address } });
      fake.add('Pod', name, {
        spec: { nodeName: node, containers: [{ name: 'redis' }] },
        status: status(true, 'redis'),
      });
    }
    const metadata = { labels: { 'app.kubernetes.io/component': 'manager' } };
    const env = [{ name: 'SHARD_COUNT', value: String(this.shardCount) }];
    const spec = { containers: [{ name: 'manager', env }] };
    fake.add('Deployment', 'redis-manager', {
      metadata,
      spec: { replicas: 1, template: { spec } },
      status: { updatedReplicas: 1 },
    });
    // An evicted pod stays until someone deletes it, and says nothing about the manager.
    fake.add('Pod', 'redis-manager-evicted', { metadata, spec, status: { phase: 'Failed' } });
    fake.add('Pod', 'redis-manager-x', { metadata, spec, status: status(true, 'manager') });
    return fake;
  }
}
