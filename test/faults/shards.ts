import type { RedisClusterProps } from '../../lib';
import { FAULTS, type Fault, nodeFails } from '../support/e2e/faults';
import { ShardedRelease } from '../support/e2e/sharded-release';
import { type Load, OldKeys } from '../support/load';
import { atRest } from './rest';
import { KEYS } from './results';
import {
  findTags,
  measureThroughput,
  ROUND_SIZES,
  THROUGHPUT_SIZES,
  timeMove,
  timeRound,
  timeScaling,
} from './scale';
import { EVENTS } from './shards-page';
import { binaryVersion, engineNamed, measureFault, type Suite, withRelease } from './suite';

/** A failed node stays away for longer than the node timeout. */
const SHARD_FAULTS = { ...FAULTS, unplugged: nodeFails(10) };

const SIZES = ['scaling', 'move', 'throughput', 'round'];

export const SHARD_NAMES = ['rest', ...Object.keys(EVENTS), ...SIZES];

/** The default sizes would request more CPU and memory than a test machine has. */
const PROPS: RedisClusterProps = {
  resources: { redis: { cpuRequest: '100m', memoryLimit: '512Mi' } },
};

export const SHARDS: Suite = {
  results: 'shard-measurements',
  scripts: ['lib/cluster/scripts'],
  engines: 'valkey-9.1,redis-8.8',
  names: SHARD_NAMES,
  firstEngineOnly: SIZES,
  runs: {
    rest: 6,
    scaling: 2,
    move: 1,
    throughput: THROUGHPUT_SIZES.length,
    round: ROUND_SIZES.length,
  },

  async measure(engine, names, missing, add) {
    const using = (use: (release: ShardedRelease) => Promise<void>) =>
      withRelease(new ShardedRelease(engineNamed(engine)), use);
    const record = (fault: string) => (figures: object) => add({ engine, fault, ...figures });
    const events = names.filter((name) => !SIZES.includes(name));
    if (events.length > 0)
      await using((release) => measureEvents(release, events, missing, record));
    if (names.includes('scaling'))
      await using((release) => timeScaling(release, record('scaling')));
    if (names.includes('move')) await using((release) => timeMove(release).then(record('move')));
    if (names.includes('throughput'))
      await using((release) => measureThroughput(release, record('throughput')));
    if (names.includes('round'))
      for (const shards of ROUND_SIZES.slice(-missing('round')))
        record('round')(await timeRound(engine, shards));
  },
};

/** Old keys that are missing after an event count as lost. */
async function measureEvents(
  release: ShardedRelease,
  names: readonly string[],
  missing: (name: string) => number,
  record: (name: string) => (figures: object) => void,
): Promise<void> {
  await release.install(PROPS);
  const server = await binaryVersion(release.connection.nodes[0], release.connection);
  if (names.includes('rest')) (await atRest(release, ['redis'])).forEach(record('rest'));
  const old = await OldKeys.seed(release.connection, KEYS);
  for (const name of Object.keys(EVENTS) as (keyof typeof EVENTS)[])
    while (names.includes(name) && missing(name) > 0) {
      const figures = await measureEachShard(release, SHARD_FAULTS[name]);
      const lost = figures.lost + (await old.lost(release.connection)).length;
      record(name)({ ...figures, server, lost });
    }
}

/**
 * Adds a client for each shard that writes only to that shard. For the clients that write to all
 * shards, a single write to a healthy shard ends a stall while another shard is still down.
 */
async function measureEachShard(release: ShardedRelease, fault: Fault) {
  const probes: Load[] = [];
  // Otherwise the manager could move the master just before the fault, or one node could have two.
  const masters = await release.findFinalMasters();
  const tags = await Promise.all(masters.map((each) => findTags(each, release.connection, 100)));
  const figures = await measureFault(release, {
    ...fault,
    async inject(_, master) {
      for (const [hashTag] of tags) probes.push(await release.load({ hashTag, writers: 1 }));
      await fault.inject(release, master);
      await Promise.all(probes.map((probe) => probe.steady({ deadlineMilliseconds: 120_000 })));
      await Promise.all(probes.map((probe) => probe.stop()));
    },
  });
  const reports = await Promise.all(probes.map((probe) => probe.finish(release.connection)));
  const stalls = reports.map(({ longestStallMs }) => longestStallMs);
  return {
    ...figures,
    // A probe has one slot, so only the other clients notice a pause in the slots that move.
    stall: Math.max(figures.stall, ...stalls),
    lost: reports.reduce((sum, { lost, setbacks }) => sum + lost + setbacks.length, figures.lost),
  };
}
