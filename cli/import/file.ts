// Writes an imported release as the text of a release file.

import * as yaml from 'yaml';
import { STRUCTS } from '../../tables/props';
import { wrap } from '../layout';
import { formatDocument } from '../release-file';
import type { Entry } from './entry';
import { isInSection, type Path, type Tree } from './tree';

/** The prop order of the reference documentation. */
const PROP_ORDER = [
  'kind',
  'name',
  'namespace',
  'shards',
  'membersPerShard',
  ...Object.keys(STRUCTS.RedisProps),
  ...Object.keys(STRUCTS.RedisClusterProps),
];

/** The comment above a prop that keeps a chart's default: what removing the prop would change. */
const ADVICE_BY_PROP = {
  members:
    'A single server has no failover. For that, set members: 3 and proxy: {}. The host <name> ' +
    'then loses port 6379, and <name>-headless also leads to read-only replicas.',
  'auth.none': 'Without this setting, clients need a password.',
  'storage.emptyDir': 'The data is lost with its pod. Without this setting, it is on a PVC.',
  requireFullCoverage: 'Without this setting, the other shards keep working while one is down.',
  'resources.redis.memoryLimit': 'Without this setting, the limit is 1Gi.',
  'redisConfig.appendonly':
    'A crash may lose minutes of writes. Without appendonly and save, it loses one second.',
  'placement.antiAffinity': 'Without this setting, members share a node only in a small cluster.',
  proxy: 'Clients without Sentinel support find the master at <name>-master.',
  'services.clientRedisPort':
    'Port 6379 of <name> also leads to replicas, so use it only for reads. Without this setting, ' +
    'it is closed.',
  networkPolicy: 'Without this setting, only pods in the namespace may connect.',
};

/** Sorts a release's props into reference order. */
export function sortProps(release: Tree): Tree {
  const position = (prop: string) => PROP_ORDER.indexOf(prop);
  const sorted = Object.entries(release).sort(([a], [b]) => position(a) - position(b));
  return Object.fromEntries(sorted);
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
    const key = findKeyNode(document, prop);
    if (key !== undefined) key.commentBefore = formatDefaultComment(prop);
  }
  const text = formatDocument(document);
  // The YAML library omits the final newline after an empty map.
  return text.endsWith('\n') ? text : `${text}\n`;
}

/** The node of a prop's key; undefined if the release does not have the prop. */
function findKeyNode(document: yaml.Document, prop: Path): yaml.Scalar | undefined {
  const parent = document.getIn(prop.slice(0, -1), true);
  if (!yaml.isMap(parent)) return undefined;
  const name = prop.at(-1);
  const key = parent.items.find((pair) => String(pair.key) === name)?.key;
  return yaml.isScalar(key) ? key : undefined;
}

function formatDefaultComment(prop: Path): string {
  // 80 columns, less two for the `# ` and two for each level of indentation.
  const width = 80 - 2 * prop.length;
  const lines = wrap(`As in the chart. ${findAdvice(prop)}`, width);
  return lines.map((line) => ` ${line}`).join('\n');
}

/** The advice for a prop or for a section that contains it; empty if there is none. */
function findAdvice(prop: Path): string {
  for (const [section, advice] of Object.entries(ADVICE_BY_PROP)) {
    if (isInSection(prop.join('.'), section)) return advice;
  }
  return '';
}
