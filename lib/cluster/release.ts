import {
  IMAGES,
  parseDuration,
  preventPruning,
  type ReplicaGroup,
  refuse,
  wholeNumber,
} from '../core';
import { Engine, Release } from '../server';
import type { RedisClusterProps } from './redis-cluster-props';

/** The label with a member's shard number. */
const SHARD_LABEL = 'cdk8s-redis-ha/shard';

/** The manager reads every member's view of every member, so a round grows with the square. */
const MOST_SHARDS = 32;

/** A release with one replica group for each shard, whose masters the servers elect. */
export class ClusterRelease extends Release {
  /** The port of the cluster bus, on which the servers gossip and vote. */
  public readonly busPort = 16379;
  public readonly managerName = `${this.name}-manager`;
  /** The manager's selector labels. */
  public readonly managerLabels = this.componentLabels('manager');

  /** The number of shards that share the slots. Further groups are being drained. */
  public readonly shards: number;
  public readonly membersPerShard: number;
  public readonly groups: readonly ReplicaGroup[];
  public readonly nodeTimeoutMilliseconds: number;
  public readonly requireFullCoverage: boolean;
  public readonly development: boolean;

  /** @throws if the name is too long, the engine too old, or the numbers conflict */
  public constructor(id: string, namespace: string | undefined, props: RedisClusterProps) {
    const engine = props.engine ?? Engine.valkey(IMAGES.valkey.tag);
    super('cluster', id, namespace, { ...props, engine });
    checkEngine(engine);
    checkNameLength(this.name);
    this.shards = props.shards ?? 3;
    const draining = wholeNumber('drainingShards', props.drainingShards ?? 0, {
      minimum: 0,
      maximum: MOST_SHARDS - this.shards,
      fix: 'set it to the number by which you lower shards',
    });
    this.membersPerShard = wholeNumber('membersPerShard', props.membersPerShard ?? 2, {
      minimum: props.development ? 1 : 2,
      maximum: 3,
      below: 'a shard needs a replica to fail over; with development: true, one member is allowed',
    });
    this.groups = Array.from({ length: this.shards + draining }, (_, shard) => this.shard(shard));
    this.nodeTimeoutMilliseconds = parseDuration(props.failover?.nodeTimeout ?? '4s');
    this.requireFullCoverage = props.requireFullCoverage ?? false;
    this.development = props.development ?? false;
  }

  private shard(number: number): ReplicaGroup {
    const name = `${this.name}-shard${number}`;
    return {
      name,
      memberNames: Array.from({ length: this.membersPerShard }, (_, at) => `${name}-${at}`),
      selectorLabels: { ...this.selectorLabels, [SHARD_LABEL]: String(number) },
      // A commit that lowers `shards` must not delete a shard that still owns slots.
      annotations: number < this.shards ? preventPruning(this.annotations) : undefined,
      ports: { 'tcp-redis': this.redisPort, 'tcp-bus': this.busPort },
    };
  }
}

function checkEngine(engine: Engine): void {
  if (engine._migratesSlotsAtomically) return;
  refuse({
    prop: 'engine.version',
    reason:
      `${engine.family} ${engine.version} moves slots key by key, which can corrupt values in a ` +
      'failover',
    got: engine.version,
    allowed: 'valkey 9.0 or newer, or redis 8.4 or newer',
    fix: `leave the engine out to use valkey ${IMAGES.valkey.tag}, or use Engine.redis('8.8.3')`,
  });
}

function checkNameLength(name: string): void {
  const maximum = 52 - '-shard00'.length;
  if (name.length <= maximum) return;
  refuse({
    prop: 'name',
    reason: `the name has ${name.length} characters, too many for the shards' StatefulSets`,
    got: name,
    allowed: `at most ${maximum} characters`,
    fix: 'set a shorter name',
  });
}
