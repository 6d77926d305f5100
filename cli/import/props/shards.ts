import { newestVersion } from '../../../lib/internal';
import type { Conversion } from '../conversion';

/** The first Redis that moves slots atomically. */
const OLDEST_REDIS = '8.4';

/** Converts the layout of a sharded chart. It runs after the engine and the directives. */
export function convertShards(conversion: Conversion): void {
  if (conversion.mode.name !== 'cluster') return;
  conversion.set('kind', 'RedisCluster');
  const [nodes, replicas] = [conversion.one('nodes'), conversion.one('replicasPerShard')];
  const members = Number(replicas?.value) + 1;
  conversion.set('shards', Math.floor(Number(nodes?.value) / members), nodes);
  conversion.set('membersPerShard', members, replicas);
  if (Number(nodes?.value) % members > 0)
    conversion.warn(nodes, 'all shards get the same number of members, so there are fewer pods');

  // The default of the server, which the chart leaves as it is.
  if (conversion.get('requireFullCoverage') === undefined)
    conversion.setDefault('requireFullCoverage', true);

  // Not the default engine, because Valkey cannot read the data of Redis 7.4 or later.
  const version = String(conversion.get('engine.redis'));
  if (version.localeCompare(OLDEST_REDIS, 'en', { numeric: true }) < 0)
    conversion.set('engine.redis', newestVersion('redis', ''));
  conversion.steps.push(
    `Shards need Redis ${OLDEST_REDIS} or later, so \`engine\` may be an upgrade: test your ` +
      'applications with it.',
  );
}
