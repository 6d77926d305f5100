import { propText } from './translation';
import type { Path } from './tree';

/**
 * Comments for the lines that the importer adds to preserve a chart default, by prop. Users may
 * delete these lines.
 */
const DEFAULT_COMMENTS: readonly (readonly [prop: RegExp, text: string])[] = [
  [/^members$/, 'A single server. Without the line: three members with failover.'],
  [/^services\.master$/, "The chart's Service for clients, <name>-master."],
  [/^storage\.emptyDir/, 'No PVC: the data is lost with its pod. Without the lines: a PVC.'],
  [/^masterName$/, 'The name by which clients ask Sentinel for the master.'],
  [
    /^failover\.downAfter$/,
    'How long the master may be unreachable before Sentinel considers it down. Without the line: 4s.',
  ],
  [/^auth\.none/, 'No password. Without the lines: a password from a Secret.'],
  [/^auth\.fromSecret\.key/, "The key of the password in the chart's Secret."],
  [
    /passwordlessDiscovery/,
    'Clients ask Sentinel without a password. Without this line, Sentinel asks for the password of redis.',
  ],
  [
    /^resources\.redis\.memoryLimit$/,
    'The limit of the chart since version 19 (preset nano). Without the lines: 1Gi.',
  ],
  [/^storage/, 'The size of the volumes where the values have none.'],
  [
    /^redisConfig\.(appendonly|save)/,
    'Only snapshots, so a crash may lose minutes of writes. Without the two lines: an append-only file, so it may lose a second.',
  ],
  [
    /^redisConfig\['rename-command/,
    'No client can delete all data with one command. Without the lines: FLUSHDB and FLUSHALL work.',
  ],
  [
    /^maxmemoryPolicy$/,
    'What the server does when its memory is full. Without the line: it refuses writes.',
  ],
  [/^placement\.antiAffinity$/, 'Two members may run on one node. Without the lines: never.'],
  [/^metrics/, 'No metrics. Without the lines: an exporter in every pod.'],
  [
    /^proxy/,
    'Clients without Sentinel find the master at <name>-master. Without the line: only those with Sentinel find it.',
  ],
  [
    /^networkPolicy/,
    'Every pod of the cluster may connect. Without the lines: only pods of the namespace.',
  ],
  [
    /^engine/,
    'The newest version, which reads the data of older ones. The default engine may not.',
  ],
  [/clientAuthentication/, 'Clients present a certificate. Without the line: they need none.'],
  [/^tls/, "The certificates of the chart's Secret."],
];

/** The comment on a prop that keeps the chart's default. */
export function defaultComment(prop: Path): string {
  return (
    DEFAULT_COMMENTS.find(([pattern]) => pattern.test(propText(prop)))?.[1] ??
    'The default of the chart.'
  );
}
