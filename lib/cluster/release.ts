import {
  checkLimits,
  IMAGES,
  parseDuration,
  preventPruning,
  type ReplicaGroup,
  refuse,
} from '../core';
import { Engine, formatEngine, isOlder, latestVersion, parseVersion, Release } from '../server';
import type { RedisClusterProps } from './redis-cluster-props';

/** The first line of each family that moves hash slots in one step, which shards require. */
export const ATOMIC_SLOT_MIGRATION_SINCE = { redis: '8.4', valkey: '9.0' };

/** The number of hash slots in every cluster. */
export const SLOT_COUNT = 16384;

export const managerName = (release: string) => `${release}-manager`;

/** The label with a member's shard number. */
const SHARD_LABEL = 'cdk8s-redis-ha/shard';

/**
 * The cluster's manager pod regularly asks every member about every other member, so its work grows
 * with the square of the number of members.
 */
const MAX_SHARDS = 32;

/** The names, ports and basic settings of a sharded release. Each shard is a replica group. */
export class ClusterRelease extends Release {
  /** The port of the cluster bus, on which the servers gossip and vote. */
  public readonly busPort = 16379;
  public readonly managerName = managerName(this.name);
  /** The manager's selector labels. */
  public readonly managerLabels = this.componentLabels('manager');

  /** The number of shards that share the slots, without those that are being drained. */
  public readonly shards: number;
  public readonly membersPerShard: number;
  /** All shards in order. Those that are being drained come last. */
  public readonly groups: readonly ReplicaGroup[];
  public readonly nodeTimeoutMilliseconds: number;
  public readonly requireFullCoverage: boolean;
  public readonly development: boolean;

  /** @throws if the name is too long, the engine too old, or a count out of range */
  public constructor(id: string, namespace: string | undefined, props: RedisClusterProps) {
    const engine = props.engine ?? Engine.valkey(IMAGES.valkey.tag);
    super('cluster', id, namespace, { ...props, engine });
    checkAtomicSlotMigration(engine);
    checkNameLength(this.name);
    this.shards = props.shards ?? 3;
    const drainingShards = props.drainingShards ?? 0;
    checkLimits('number', 'drainingShards', drainingShards, [
      { minimum: 0, fix: 'set it to the number by which you lower shards' },
      { maximum: MAX_SHARDS - this.shards },
    ]);
    this.membersPerShard = props.membersPerShard ?? 2;
    checkLimits('number', 'membersPerShard', this.membersPerShard, [
      {
        minimum: props.development ? 1 : 2,
        reason:
          'a shard needs a replica to fail over; with development: true, one member is allowed',
      },
      { maximum: 3 },
    ]);
    this.groups = Array.from({ length: this.shards + drainingShards }, (_, index) =>
      this.buildShard(index),
    );
    this.nodeTimeoutMilliseconds = parseDuration(props.failover?.nodeTimeout ?? '4s');
    this.requireFullCoverage = props.requireFullCoverage ?? false;
    this.development = props.development ?? false;
  }

  private buildShard(index: number): ReplicaGroup {
    const name = `${this.name}-shard${index}`;
    const isDraining = index >= this.shards;
    return {
      name,
      memberNames: Array.from(
        { length: this.membersPerShard },
        (_, ordinal) => `${name}-${ordinal}`,
      ),
      selectorLabels: { ...this.selectorLabels, [SHARD_LABEL]: String(index) },
      // Argo CD and Flux must not delete a shard unless `drainingShards` covers it. Otherwise, a
      // commit that lowers `shards` from 5 to 4 would delete shard 4 while it still owns slots.
      annotations: isDraining ? undefined : preventPruning(this.annotations),
      ports: { 'tcp-redis': this.redisPort, 'tcp-bus': this.busPort },
    };
  }
}

function checkAtomicSlotMigration(engine: Engine): void {
  const oldest = ATOMIC_SLOT_MIGRATION_SINCE[engine.family];
  if (!isOlder(parseVersion(engine.version), parseVersion(oldest))) return;
  const { redis, valkey } = ATOMIC_SLOT_MIGRATION_SINCE;
  refuse({
    prop: 'engine.version',
    reason:
      `${engine.family} ${engine.version} moves slots key by key, which can corrupt values in a ` +
      'failover',
    got: engine.version,
    allowed: `valkey ${valkey} or newer, or redis ${redis} or newer`,
    fix:
      `leave the engine out to use valkey ${IMAGES.valkey.tag}, or use ` +
      formatEngine('redis', latestVersion('redis')),
  });
}

function checkNameLength(name: string): void {
  // A StatefulSet's name has at most 52 characters: Kubernetes appends up to 11 more for the
  // pod label `controller-revision-hash`, and a label value has at most 63.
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
