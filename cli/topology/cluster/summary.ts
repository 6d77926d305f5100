import { countKeys, formatUsage, isHidden } from '../../release';
import { counted, size } from '../../terminal';
import type { Topology } from '../topology';
import { isBlocked, type ManagerStatus } from './manager';
import type { ShardStatus } from './observed';
import { type ClusterStatus, isOnlyMoving } from './status';

export function summarize(status: ClusterStatus): ReturnType<Topology['summarize']> {
  const { shards, members, manager, slotsToMove, unhealthy } = status;
  const serving = shards.filter((shard) => shard.serving).length;
  const draining = shards.filter((shard) => shard.draining).length;
  const keys = countKeys(members);
  const moving = shards.filter((shard) => shard.moving);
  const list = (preposition: string, all: ShardStatus[]) =>
    all.length > 0 ? ` ${preposition} shard ${all.map(({ shard }) => shard).join(', ')}` : '';
  const gives = ({ slots = 0, share = 0 }: ShardStatus) => slots > share;
  // A source that is down to its share does neither, but it is still deleting the moved keys.
  const takes = ({ slots = 0, share = 0 }: ShardStatus) => slots < share;
  const route = list('from', moving.filter(gives)) + list('to', moving.filter(takes));
  const isSeen = !isHidden(status);
  return {
    master: isSeen ? `${serving} of ${counted(shards.length, 'shard')}` : 'not seen',
    roles: [
      [
        'shards',
        [
          shards.length,
          draining > 0 && `${draining} of them draining`,
          keys !== undefined && `with ${counted(keys, 'key')}`,
        ]
          .filter(Boolean)
          .join(', '),
      ],
      ['slots', slotsToMove > 0 && `${slotsToMove} left to move${route && `, now${route}`}`],
      [
        'failover',
        isSeen &&
          members.length > shards.length &&
          (isOnlyMoving(status)
            ? 'off in a shard while it receives slots'
            : unhealthy
              ? `at risk: ${unhealthy}`
              : 'ready in every shard'),
      ],
      ['manager', describeManager(manager)],
    ],
    features: [],
    table: [
      ['SHARD', 'SLOTS', 'KEYS', 'MEMORY', 'MASTER', 'NODE', 'REPLICAS', 'LAG'],
      ...shards.map((shard) => formatShard(status, shard)),
    ],
  };
}

function describeManager(manager: ManagerStatus): string {
  if (isBlocked(manager) || manager.state === 'down') return `${manager.state}; see the problems`;
  if (manager.state === 'moving') return 'moving slots';
  return manager.state === 'waiting' ? `waiting: ${manager.text}` : manager.text;
}

function formatShard({ members, slotsToMove }: ClusterStatus, shard: ShardStatus): string[] {
  const { slots = '?', share, master = slots === '?' ? '?' : 'none', replicas } = shard;
  const lags = replicas.flatMap(({ lag }) => lag ?? []);
  const describe = (pod: string) => {
    const { state, probed, role, connected, heldBack } =
      members.find(({ name }) => name === pod) ?? {};
    const condition = [
      state !== 'running' && 'down',
      !probed && 'not seen',
      !role && 'not responding',
      pod !== master && role === 'master' && 'not joined',
      connected === false && 'not connected',
      pod !== master && heldBack && 'held back',
    ].find(Boolean);
    return state && condition ? `${pod} (${condition})` : pod;
  };
  return [
    `${shard.shard}${shard.draining ? ' (draining)' : ''}`,
    slotsToMove > 0 && slots !== share ? `${slots} -> ${share}` : String(slots),
    String(shard.keys ?? ''),
    formatUsage(shard.memory) ?? '',
    describe(master),
    shard.node ?? '',
    replicas.map(({ name }) => describe(name)).join(', '),
    lags.length > 0 ? size(Math.max(...lags)) : '',
  ];
}
