import { findProblems, type Problem } from '../../release';
import type { ClusterObserved } from './status';

export function findClusterProblems(status: ClusterObserved): Problem[] {
  const { manager } = status;
  return findProblems(status, {
    blocking: [],
    replication: () =>
      status.shards.map(({ shard, serving, slots }) => [
        !serving && Boolean(slots),
        `shard ${shard} has no master`,
        'troubleshooting',
      ]),
    features: [
      [manager.state === 'down', `the manager is not running: ${manager.text}`, 'troubleshooting'],
    ],
  });
}

export const findPlacementWarnings = (_: ClusterObserved): string[] => [];
