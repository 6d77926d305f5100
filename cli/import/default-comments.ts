import { propText } from './translation';
import type { Path } from './tree';

/**
 * Comments for the lines that the importer adds to preserve a chart default, by prop. Users may
 * delete these lines.
 */
const DEFAULT_COMMENTS: readonly (readonly [prop: RegExp, text: string])[] = [
  [/^members$/, 'A single server. If removed: three members with failover.'],
  [/^services\.master$/, "The chart's client Service, <name>-master."],
  [/^storage\.emptyDir/, 'No PVC: the data is lost with its pod. If removed: a PVC.'],
  [/^masterName$/, 'The master name that clients pass to Sentinel.'],
  [
    /^failover\.downAfter$/,
    'How long the master may be unreachable before Sentinel considers it down. If removed: 4s.',
  ],
  [/^auth\.none/, 'No password. If removed: a password from a Secret.'],
  [/^auth\.fromSecret\.key/, "The password's key in the chart's Secret."],
  [
    /passwordlessDiscovery/,
    'Clients query Sentinel without a password. If removed: Sentinel requires the Redis password.',
  ],
  [
    /^resources\.redis\.memoryLimit$/,
    "The chart's limit since version 19 (preset nano). If removed: 1Gi.",
  ],
  [/^storage/, 'The volume size, since the values set none.'],
  [
    /^redisConfig\.(appendonly|save)/,
    'Only snapshots, so a crash may lose minutes of writes. If both lines are removed: an ' +
      'append-only file, which may lose a second.',
  ],
  [
    /^redisConfig\['rename-command/,
    'No client can delete all data with one command. If removed: FLUSHDB and FLUSHALL work.',
  ],
  [
    /^maxmemoryPolicy$/,
    'What the server does when its memory is full. If removed: it rejects writes.',
  ],
  [/^placement\.antiAffinity$/, 'Two members may run on one node. If removed: never.'],
  [/^metrics/, 'No metrics. If removed: an exporter in every pod.'],
  [
    /^proxy/,
    'Clients without Sentinel find the master at <name>-master. If removed: clients must use ' +
      'Sentinel.',
  ],
  [/^networkPolicy/, 'Any pod in the cluster may connect. If removed: only pods in the namespace.'],
  [
    /^engine/,
    'The newest version, which reads the data of older ones. The default engine may not.',
  ],
  [/clientAuthentication/, 'Clients must present a certificate. If removed: they need none.'],
  [/^tls/, "The certificates from the chart's Secret."],
];

/** The comment on a prop that keeps the chart's default. */
export function defaultComment(prop: Path): string {
  return (
    DEFAULT_COMMENTS.find(([pattern]) => pattern.test(propText(prop)))?.[1] ??
    "The chart's default."
  );
}
