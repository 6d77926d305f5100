import * as yaml from 'yaml';
import { STRUCTS } from '../../data/props';
import { wrap } from '../text';
import type { Entry } from './conversion';
import type { Tree } from './tree';

/** The prop order of the reference documentation. */
const ORDER = [
  'kind',
  'name',
  'namespace',
  'shards',
  'membersPerShard',
  ...Object.keys(STRUCTS.RedisProps),
  ...Object.keys(STRUCTS.RedisClusterProps),
];

/** Why a user might remove a line that keeps a chart's default, by the path of a prop or its parent. */
const ADVICE = Object.entries({
  members: 'A single server has no failover. For that, set members: 3 and proxy: {}.',
  'auth.none': 'Without this setting, clients need a password.',
  'storage.emptyDir': 'The data is lost with its pod. Without this setting, it is on a PVC.',
  requireFullCoverage: 'Without this setting, the other shards keep working while one is down.',
  'resources.redis.memoryLimit': 'Without this setting, the limit is 1Gi.',
  'redisConfig.appendonly':
    'A crash may lose minutes of writes. Without appendonly and save, it loses one second.',
  'placement.antiAffinity': 'Two members may share a node. Without this setting, they may not.',
  proxy: 'Clients without Sentinel support find the master at <name>-master.',
  networkPolicy: 'Without this setting, only pods in the namespace may connect.',
});

/** Sorts a release's props into reference order. */
export function sortProps(release: Tree): Tree {
  return Object.fromEntries(
    Object.entries(release).sort(([one], [other]) => ORDER.indexOf(one) - ORDER.indexOf(other)),
  );
}

/** Formats a release file, with a comment on each prop that keeps a default of the chart. */
export function formatReleaseFile(
  release: Tree,
  entries: readonly Entry[],
  origin: string,
): string {
  const document = new yaml.Document(sortProps(release));
  document.commentBefore = ` Imported from ${origin}.`;
  for (const { isChartDefault, prop } of entries) {
    if (!isChartDefault || prop === undefined) continue;
    const parent = document.getIn(prop.slice(0, -1), true);
    const pair = yaml.isMap(parent) && parent.items.find(({ key }) => `${key}` === prop.at(-1));
    const [, advice = ''] =
      ADVICE.find(([path]) => `${prop.join('.')}.`.startsWith(`${path}.`)) ?? [];
    const lines = wrap(`As in the chart. ${advice}`, 80 - 2 * prop.length);
    if (pair && yaml.isScalar(pair.key)) pair.key.commentBefore = ` ${lines.join('\n ')}`;
  }
  // The YAML library omits the final newline after an empty map.
  return document.toString({ lineWidth: 0 }).replace(/\n?$/, '\n');
}
