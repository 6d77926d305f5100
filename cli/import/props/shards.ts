import {
  ATOMIC_SLOT_MIGRATION_SINCE,
  isOlder,
  newestVersion,
  parseVersion,
} from '../../../lib/internal';
import type { Conversion } from '../conversion';

/** Shards need a server that moves slots atomically, which Redis does since this version. */
const OLDEST_REDIS = ATOMIC_SLOT_MIGRATION_SINCE.redis;

/** The version prefix that matches every version. */
const ANY_VERSION = '';

/** Converts the layout of a sharded chart. The engine and directives must be converted first. */
export function convertShards(conversion: Conversion): void {
  if (conversion.mode.name !== 'cluster') return;
  conversion.set('kind', 'RedisCluster');
  const nodes = conversion.read('nodes');
  const replicas = conversion.read('replicasPerShard');
  const nodeCount = Number(nodes?.value);
  const membersPerShard = Number(replicas?.value) + 1;
  conversion.set('shards', Math.floor(nodeCount / membersPerShard), nodes);
  conversion.set('membersPerShard', membersPerShard, replicas);
  if (nodeCount % membersPerShard > 0)
    conversion.reportDangerous(
      nodes,
      'all shards get the same number of members, so there are fewer pods',
    );

  // The chart uses the server's default, which is true. A release's default is false.
  if (!conversion.has('requireFullCoverage')) conversion.setDefault('requireFullCoverage', true);

  // The upgrade is to Redis and not to the default engine, because Valkey cannot read the data of
  // Redis 7.4 or later.
  const version = conversion.get('engine.redis');
  const isTooOld =
    typeof version === 'string' && isOlder(parseVersion(version), parseVersion(OLDEST_REDIS));
  if (isTooOld) conversion.set('engine.redis', newestVersion('redis', ANY_VERSION));
  conversion.steps.push(
    `Test your clients with \`engine\`, because shards need Redis ${OLDEST_REDIS} or later.`,
  );
}
