import { kubectlLine, ownLine } from '../../command';
import {
  adviseApply,
  adviseRollback,
  type Check,
  findProblems,
  isHidden,
  type Problem,
} from '../../release';
import { counted } from '../../terminal';
import { type BlockedState, isBlocked } from './manager';
import type { ClusterObserved, ShardStatus } from './observed';

const NO_MASTER_PAGE = 'operate-shards/a-shard-has-no-master';
const MANAGER_PAGE = 'operate-shards/the-manager-is-not-ready';

export function findClusterProblems(status: ClusterObserved, isMoving: boolean): Problem[] {
  const { manager, members, shards, straySlots = 0, update } = status;
  const dissenters = members.filter(({ disagrees }) => disagrees).map(({ name }) => name);
  // These change the owners of slots, and hold members back.
  const isChanging = isMoving || update !== undefined;
  const replication: Check[] = [
    ...shards.map((shard) => checkMaster(status, shard)),
    [
      straySlots > 0 && !isBlocked(manager),
      `no shard owns ${counted(straySlots, 'slot')}, so commands for their keys fail`,
      MANAGER_PAGE,
    ],
    [
      dissenters.length > 0 && !isChanging && !isBlocked(manager),
      `the owners of some slots are different in the view of ${dissenters.join(', ')}`,
      MANAGER_PAGE,
    ],
    ...shards.map(
      ({ shard, serving, slots, replicas }): Check => [
        serving && !!slots && !isChanging && replicas.length > 0 && !replicas.some(isInSync),
        `shard ${shard} has no replica that can take over right now`,
        'alerts/RedisShardReplicaMissing',
      ],
    ),
  ];
  // A shard that receives slots is not ready, but serves.
  const expected = members.map((each) => (isMoving && each.role ? { ...each, ready: true } : each));
  return [
    ...findManagerProblem(status),
    ...findProblems(
      { ...status, members: expected },
      {
        blocking: [],
        replication: () => (isHidden(status) ? [] : replication),
        features: [
          [
            manager.state === 'down',
            `the manager is not running: ${manager.text}. Failover still works, but no slot moves ` +
              'and no new member joins',
            MANAGER_PAGE,
            { logTail: manager.logTail },
          ],
        ],
      },
    ),
  ];
}

const isInSync = ({ inSync }: { inSync: boolean }) => inSync;

function checkMaster({ name, namespace, members }: ClusterObserved, shard: ShardStatus): Check {
  const own = members.filter(({ group }) => group === shard.group);
  const master = own.find((each) => each.name === shard.master);
  const replicas = own.filter(({ role }) => role === 'replica');
  const waits = master && replicas.length > 0 && replicas.every(({ heldBack }) => heldBack);
  const promote = ownLine(namespace, 'promote', name, '--shard', String(shard.shard));
  return [
    !shard.serving && !!shard.slots,
    `shard ${shard.shard} has no master, so commands for its ${shard.slots} slots fail` +
      (waits
        ? `. It waits for ${master.name}, which may have data that no replica has. ` +
          'If that pod cannot come back, promote a replica'
        : ''),
    NO_MASTER_PAGE,
    { next: waits ? promote : undefined },
  ];
}

function findManagerProblem(status: ClusterObserved): Problem[] {
  const { name, namespace, manager, shards, backups } = status;
  if (!isBlocked(manager)) return [];
  const log = kubectlLine(namespace, 'logs', `deployment/${name}-manager`);
  const lost = shards
    .filter(({ slots, draining }) => slots === 0 && !draining)
    .map(({ shard }) => shard);
  const remedies: Record<BlockedState, Partial<Problem>> = {
    foreign: { risk: 'failover' },
    'lost-shard': {
      risk: 'failover',
      page: 'operate-shards/restore-a-lost-shard',
      what: `${manager.text}. Restore a backup, or "empty" to go on without those keys`,
      next: ownLine(
        namespace,
        'restore',
        backups ? 'latest' : 'FILE',
        name,
        '--shard',
        lost.join(),
      ),
    },
    'removed-shard': {
      what: `${manager.text}. Put it back, and drain it first`,
      risk: 'failover',
      next: adviseRollback(status),
    },
    conflict: { risk: 'failover', next: log },
    unowned: { risk: 'failover', next: log },
    'no-room': {
      what: `${manager.text}. Raise the memory, or keep more shards`,
      next: adviseApply(status),
    },
    'move-failing': { next: log },
  };
  return [{ what: manager.text, page: MANAGER_PAGE, ...remedies[manager.state] }];
}

/** The nodes and zones whose failure the cluster would not get over by itself. */
export function findPlacementWarnings({ members, shards }: ClusterObserved): string[] {
  const voters = shards.filter(({ slots }) => slots);
  return (['node', 'zone'] as const).flatMap((level) =>
    [...new Set(members.flatMap((member) => member[level] ?? []))].flatMap((place) => {
      const inside = members.filter((member) => member[level] === place);
      // A cluster in one zone has chosen that, and a zone with one node would repeat its warning.
      const isTrivial =
        inside.length === members.length || inside.every(({ node }) => node === inside[0].node);
      if (level === 'zone' && isTrivial) return [];
      const isInside = (pod?: string) => inside.some(({ name }) => name === pod);
      const masters = voters.filter(({ master }) => isInside(master));
      const whole = masters
        .filter(({ replicas }) => replicas.length > 0 && replicas.every((it) => isInside(it.name)))
        .map(({ shard }) => `shard ${shard}`);
      return [
        masters.length > 0 &&
          2 * masters.length >= voters.length &&
          `the ${level} ${place} has ${masters.length} of ${voters.length} masters; if it fails, ` +
            'the others are too few to elect new ones, and all shards stop',
        whole.length > 0 && `the ${level} ${place} has all members of ${whole.join(', ')}`,
      ].filter((each) => each !== false);
    }),
  );
}
