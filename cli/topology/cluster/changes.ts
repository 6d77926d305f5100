// What RedisCluster adds to the table of changes: its own rows and steps, and overrides for the rows
// that all topologies share. cli/changes/table.ts explains the rows.

import { managerName, REDIS_PORT } from '../../../lib/internal';
import { guide } from '../../command-lines';
import { parseQuantity } from '../../kube';
import { type RenderedRelease, requestedSize } from '../../release';
import { size } from '../../units';
import {
  CONTAINER_PROPS,
  describeLogins,
  differs,
  HEADROOM,
  hasAuth,
  hasTls,
  kubectlAction,
  type MemoryFit,
  maxmemory,
  replacesPods,
} from '../change';
import type { StepType } from '../step-types';
import type { Change, Row } from '../topology';
import {
  activeShardCount,
  drainsShards,
  managerVariable,
  readUndrained,
  removesShards,
  removesSlots,
  totalShardCount,
} from './scaling';

/** Ends a sentence that advises how to move the data to another release. */
export const dataTransfer = `restore a backup into a second release: ${guide('operate-shards/back-up-and-restore')}.`;

/** Like `dataTransfer`, for data that comes from a release with Sentinel. */
export const conversion = `restore a backup into a second release: ${guide('operate-shards/grow-from-sentinel')}.`;

/** The users that only the release's own pods log in as. */
export const INTERNAL_USERS = ['default', 'replica', 'exporter'];

export function describeConnection(release: RenderedRelease): string[][] {
  const { name, namespace, descriptor } = release;
  const tlsNote = descriptor.tls ? ', with TLS' : '';
  return [
    ['Cluster', `${name}.${namespace}.svc:${REDIS_PORT}${tlsNote}`],
    ...describeLogins(release, INTERNAL_USERS),
  ];
}

const describeShardCounts = ({ before, after }: Change) =>
  `${activeShardCount(before)} -> ${activeShardCount(after)}`;

/** Whether the data of the draining shards fits into the remaining ones. */
function drainFit(change: Change): MemoryFit {
  if (!drainsShards(change)) return 'unchanged';
  const used = change.live.memoryAfterMove;
  if (used === undefined) return 'unknown';
  return used * HEADROOM <= maxmemory(change.after) ? 'fits' : 'full';
}

function describeFullestShard({ after, live: { memoryAfterMove = 0 } }: Change): string {
  return `about ${size(memoryAfterMove)} in the fullest, maxmemory ${size(maxmemory(after))}`;
}

/** Whether slots move between shards while the pods or the volumes of the members change. */
function movesSlotsDuringRollout(change: Change): boolean {
  const movesSlots = differs(change, activeShardCount) || removesSlots(change);
  const changesVolumes = differs(change, ({ claimTemplate }) => [
    parseQuantity(requestedSize(claimTemplate)),
    claimTemplate?.spec?.storageClassName,
    claimTemplate?.spec?.accessModes,
  ]);
  return movesSlots && (replacesPods(change) || changesVolumes);
}

/**
 * Whether the manager is missing, or its list of members does not match the StatefulSets. With 3
 * StatefulSets of 2 members each, its variable MEMBERS must have 6 addresses.
 */
function lacksShardsOrManager({ after }: Change): boolean {
  return countListedShards(after) !== totalShardCount(after);
}

/** Undefined without a manager. */
function countListedShards(release: RenderedRelease): number | undefined {
  const listedMembers = managerVariable(release, 'MEMBERS')?.split(' ');
  return listedMembers && listedMembers.length / release.members;
}

/** After an apply with fewer shards and no pruning, the manager can no longer drain the others. */
function removesUnlistedShards(change: Change): boolean {
  const listed = countListedShards(change.before) ?? Infinity;
  return removesSlots(change) && listed < totalShardCount(change.before);
}

export const changeSteps: { readonly [id: string]: StepType<Change> } = {
  'check-room': {
    text:
      'Check that the remaining shards have room for all data, with 10% of `maxmemory` free. ' +
      '`status` shows the memory of each shard. `diff` does this check when it compares with the ' +
      'cluster.',
  },
  drain: {
    text: 'Move all slots to the remaining shards.',
    title: 'Draining the shards',
    needs: ['patch deployments.apps'],
    actions: ({ after }) => {
      const deployment = managerName(after.name);
      // Shards are numbered from 0, and the highest are removed: if 3 remain, shard 3 is the first.
      const firstRemovedShard = totalShardCount(after);
      return [
        kubectlAction(
          'set',
          'env',
          `deployment/${deployment}`,
          `SHARD_COUNT=${activeShardCount(after)}`,
        ),
        {
          kind: 'wait',
          deployment,
          readPending: (kubectl) => readUndrained(kubectl, after.name, firstRemovedShard),
        },
      ];
    },
  },
};

export const revisedRows: { readonly [id: string]: Partial<Row> } = {
  'more-members': {
    props: ['membersPerShard'],
    background: 'All shards do this at the same time.',
  },
  // Unlike the shared row, this has no `switchover` step: a master that stops hands over by itself,
  // and the manager would undo an earlier switchover.
  'fewer-members': {
    props: ['membersPerShard'],
    steps: ['scale-down', 'delete-claims'],
    reason:
      'Without extra steps, Kubernetes stops a second member of each shard while it removes the ' +
      'first.',
    background: 'A removed master hands over before it stops.',
  },
  'engine-unreadable': {
    background:
      'This applies to a downgrade to an older data format, and to a move between Redis and Valkey.',
    alternative:
      'Keep the engine. To undo an upgrade, restore a backup from before it into a second release.',
  },
  'missing-members': {
    alternative:
      'To scale, change `shards` or `membersPerShard`. Keep all objects of a release in one ' +
      'file, so that no Service is missing.',
  },
};

export const changeRows: readonly Row[] = [
  {
    id: 'cluster-settings',
    title: 'Change the node timeout, slot coverage or the manager',
    props: ['failover.nodeTimeout', 'requireFullCoverage', `resources.manager.${CONTAINER_PROPS}`],
    reason: 'The old and new settings can coexist during the rollout.',
  },
  {
    id: 'bus-key',
    title: 'Upgrade to a library that gives the cluster bus a key, or go back',
    props: [],
    steps: ['create-secrets', 'restart-all'],
    reason:
      'Members with and without the key cannot hear each other, so a rolling update stops at the ' +
      'first pod of each shard.',
    when: (change) =>
      differs(change, ({ busKey }) => busKey !== undefined) &&
      !differs(change, hasAuth) &&
      !differs(change, hasTls),
  },
  {
    id: 'more-shards',
    keepsMembers: true,
    title: 'Add shards',
    props: ['shards', 'drainingShards'],
    reason:
      'The manager moves slots to the new shards, and is ready when it has finished. While a ' +
      'shard receives slots, it has no automatic failover.',
    when: (change) => activeShardCount(change.after) > activeShardCount(change.before),
    describe: describeShardCounts,
  },
  {
    id: 'drain-fits',
    keepsMembers: true,
    title: 'Drain shards into others that should have room',
    props: ['shards', 'drainingShards'],
    reason:
      'The manager moves their slots to the remaining shards, and is ready when it has finished. ' +
      'The data fits if it is spread evenly over the slots. Otherwise, the manager stops at the ' +
      'slot that does not fit. While a shard receives slots, it has no automatic failover.',
    when: (change) => drainFit(change) === 'fits',
    describe: describeShardCounts,
  },
  {
    id: 'drain-unknown',
    title: 'Drain shards with data of unknown size',
    props: ['shards', 'drainingShards'],
    steps: ['check-room'],
    reason:
      'The manifests do not show how much data there is, so you must check that it still fits.',
    when: (change) => drainFit(change) === 'unknown',
    describe: describeShardCounts,
  },
  {
    id: 'drain-no-room',
    title: 'Drain shards into others that lack the memory',
    props: ['shards', 'drainingShards'],
    reason:
      'The remaining shards would evict keys, or the manager would stop when they are nearly full.',
    alternative: 'First raise the memory of the members or delete keys. Or keep more shards.',
    when: (change) => drainFit(change) === 'full',
    describe: describeFullestShard,
  },
  {
    id: 'remove-slots',
    title: 'Remove shards that own slots',
    props: ['shards', 'drainingShards'],
    steps: ['drain', 'delete-claims'],
    reason:
      '`cdk8s-redis-ha apply` drains them first, which keeps every key. With kubectl, Argo CD or ' +
      'Flux, you must drain them in a separate change: ' +
      `${guide('operate-shards/with-gitops')}.`,
    background:
      'When `diff` compares two files, it assumes that a shard owns slots unless it was draining.',
    when: removesSlots,
  },
  {
    id: 'remove-unlisted',
    title: 'Remove shards that own slots, but that the manager no longer lists',
    props: ['shards', 'drainingShards'],
    reason: 'An earlier deployment lowered `shards` without a drain, so nothing moves their slots.',
    alternative:
      'Count them in `drainingShards`, and deploy. Remove them once the manager is ready.',
    when: removesUnlistedShards,
    describe: ({ before, after }) =>
      `needs drainingShards: ${totalShardCount(before) - activeShardCount(after)}`,
  },
  {
    id: 'remove-drained',
    keepsMembers: true,
    title: 'Remove drained shards',
    props: ['drainingShards'],
    reason:
      'Do this only once the manager is ready. `diff` checks that when it compares with the ' +
      'cluster.',
    when: (change) => removesShards(change) && !removesSlots(change),
  },
  {
    id: 'scale-and-replace',
    title: 'Change the number of shards together with the members',
    props: ['shards', 'drainingShards'],
    reason:
      'A shard that is receiving slots has no failover, so it would be down while its master ' +
      'is replaced.',
    alternative:
      'Make one change at a time, and wait for each to finish. To add memory during a drain, ' +
      'keep the leaving shards in `drainingShards`.',
    when: movesSlotsDuringRollout,
  },
  {
    id: 'much-fewer-members',
    title: 'Remove two members of each shard at once',
    props: ['membersPerShard'],
    reason: 'Both stop together, so the master could hand over to a member that is stopping.',
    alternative: 'Lower `membersPerShard` by one at a time.',
    when: ({ before, after }) => before.members - after.members > 1,
  },
  {
    id: 'missing-shards',
    title: "Leave out a shard's StatefulSet, or the manager",
    props: [],
    reason:
      'The manager has a fixed list of all shards, and drains only the highest-numbered ones.',
    alternative:
      'To scale, change the `shards` setting. Keep all objects of a release in one file.',
    when: lacksShardsOrManager,
  },
];
