import type { Consequence } from './consequence';
import { describe, differences } from './differences';
import { type Manifest, type Pair, titleOf } from './manifest';

/** The most reasons that a line names. */
const MOST = 5;

/** The names of the pods of a StatefulSet, from one ordinal up to another one. */
export const podNames = ({ metadata }: Manifest, from: number, to: number) =>
  Array.from({ length: Math.max(0, to - from) }, (_, index) => `${metadata.name}-${from + index}`);

/** The number of pods that an object asks for. */
export const replicasOf = ({ spec }: Manifest) => spec?.replicas ?? 1;

/** The pods that an apply replaces, and why. */
export function replacedPods({ before, after }: Pair, pairs: readonly Pair[]): Consequence[] {
  const changes = differences(before.spec?.template, after.spec?.template).flatMap((each) => {
    if (/^spec\.volumes\.\w+\.configMap\.name$/.test(each.path))
      return changedFiles(String(each.after), pairs);
    // The version of the image, which differs too.
    if (each.path === 'metadata.labels.app.kubernetes.io/version') return [];
    return [describe(each).replace(/^spec\.(.*\.(?=image:))?/, '')];
  });
  if (changes.length === 0) return [];
  // Several containers have one image.
  const reasons = [...new Set(changes)];
  const why = [
    ...reasons.slice(0, MOST),
    ...(reasons.length > MOST ? [`and ${reasons.length - MOST} more`] : []),
  ].join(', ');
  if (after.kind === 'Deployment')
    return [
      {
        what: `the pods of ${titleOf(after)} are replaced (${why})`,
        advice: 'their clients connect again',
      },
    ];
  const pods = podNames(after, 0, Math.min(replicasOf(before), replicasOf(after))).reverse();
  return [
    {
      what: `${listed(pods)} replaced${pods.length > 1 ? ', one after the other' : ''} (${why})`,
      advice: effectOf(after, pods.length),
    },
  ];
}

function changedFiles(configMap: string, pairs: readonly Pair[]): string[] {
  const pair = pairs.find(
    ({ after }) => after.kind === 'ConfigMap' && after.metadata.name === configMap,
  );
  return differences(pair?.before.data, pair?.after.data).map(({ path }) => path);
}

function effectOf({ spec }: Manifest, pods: number): string {
  if (pods > 1) return 'the master hands over before its pod stops';
  return spec?.volumeClaimTemplates
    ? 'clients wait until the pod is back'
    : 'the data is lost: it is in the pod, and there is no other member';
}

/** The pods that an apply adds or removes. */
export function scaledPods({ before, after }: Pair): Consequence[] {
  const [from, to] = [replicasOf(before), replicasOf(after)];
  if (to > from) return [{ what: `${listed(podNames(after, from, to))} added` }];
  if (after.kind === 'Deployment' || to === from) return [];
  return [
    {
      what: `${listed(podNames(after, to, from).reverse())} removed`,
      advice:
        'a master among them hands over; then reset the sentinels: docs/how-to/operate.md#change-the-size',
    },
  ];
}

/** `redis-1 and redis-0 are` */
function listed(names: readonly string[]): string {
  const [last, ...others] = [...names].reverse();
  return others.length === 0 ? `${last} is` : `${others.reverse().join(', ')} and ${last} are`;
}
