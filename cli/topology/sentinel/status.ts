import { ReadErrors } from '../../kube';
import {
  CONFIG_DIR,
  checkHealth,
  type Diagnosis,
  Info,
  type InstalledRelease,
  type MemberProbe,
  observe,
} from '../../release';
import type { SentinelMember, SentinelObserved } from './observed';
import { findSentinelProblems } from './problems';

export const SENTINEL_PORT = 26379;

export type SentinelStatus = SentinelObserved & Diagnosis;

/** What the probe reads in addition. While pods are replaced, only some may have a source. */
export const SENTINEL_SECTIONS = {
  sentinel: `query -p ${SENTINEL_PORT} SENTINEL MASTER "$MASTER_NAME"`,
  quorum: `query -p ${SENTINEL_PORT} SENTINEL CKQUORUM "$MASTER_NAME"`,
  disk: '[ -e "$REDIS_CONF" ] || disk_report "$LOCALHOST"',
  info: `query INFO; [ ! -e ${CONFIG_DIR}/guard.sh ] || grep -s . /data/skipped-writes`,
  source: `[ ! -e ${CONFIG_DIR}/source.sh ] ||
  (. ${CONFIG_DIR}/source.sh; address=$(live_source) && ask_source $address INFO)`,
  login: `[ ! -e ${CONFIG_DIR}/guard.sh ] || query CONFIG GET masteruser | tail -n 1`,
};

export async function readStatus(release: InstalledRelease): Promise<SentinelStatus> {
  const errors = new ReadErrors();
  const [{ observed, probes }, [proxy] = []] = await Promise.all([
    // While Redis is crash-looping, its Sentinel still has a vote.
    observe(release, errors, SENTINEL_SECTIONS, 'sentinel'),
    errors.attempt('the proxies', release.kubectl.list('deployments.apps', release.selector)),
  ]);
  const answered = probes.filter((probe) => probe !== undefined);
  const addresses = answered[0]?.addresses ?? [];
  const votes = (address: string) =>
    answered.filter((probe) => masterField(probe, 'ip') === address);
  const elected = addresses.findIndex((address) => votes(address).length > probes.length / 2);
  const agreeing = elected < 0 ? [] : votes(addresses[elected]);
  const members = observed.members.map((member, ordinal): SentinelMember => {
    const probe = probes[ordinal];
    const link = probes[elected]?.info.replicas.find(({ host }) => host === addresses[ordinal]);
    return { ...member, ...(probe && replicationStatus(probe, link?.lag)) };
  });
  const status: SentinelObserved = {
    ...observed,
    members,
    master: members[elected]?.name,
    masterFor: Math.max(
      ...agreeing.map((probe) => Number(masterField(probe, 'role-reported-time') ?? 0) / 1000),
      0,
    ),
    sentinels: {
      agree: agreeing.length,
      canFailOver: answered.filter((probe) => probe.section('quorum').startsWith('OK ')).length,
    },
    replicatesFrom: elected < 0 ? externalSource(answered) : undefined,
    standbyLags: members.flatMap(({ lag: own = 0 }, ordinal) =>
      (probes[ordinal]?.info.replicas ?? [])
        .filter(({ host }) => host.endsWith('.standby.invalid'))
        .map(({ lag }) => lag + own),
    ),
    proxies: proxy && { ready: proxy.status.readyReplicas ?? 0, wanted: proxy.spec.replicas },
    warnings: [...observed.warnings, ...new Set(answered.flatMap(sourceWarnings))],
  };
  return {
    ...status,
    problems: findSentinelProblems(status),
    unhealthy: checkHealth(status, failoverObstacle(status)),
  };
}

/** The elected master, if it responds as one. */
export const runningMaster = ({ master, members }: SentinelObserved) =>
  members.find(({ name, role }) => name === master && role === 'master');

function failoverObstacle(status: SentinelObserved): string | undefined {
  const { members, sentinels } = status;
  const master = runningMaster(status);
  if (master === undefined) return 'there is no master';
  if (members.length === 1) return undefined;
  const behind = members.find((each) => each !== master && (!each.connected || each.heldBack));
  if (behind) return `${behind.name} is not in sync`;
  if (!members.some(({ promotable }) => promotable)) return 'no replica can be promoted';
  const isAgreed = Math.min(sentinels.agree, sentinels.canFailOver) === members.length;
  return isAgreed ? undefined : 'not all Sentinels are ready for a failover';
}

/** A field of SENTINEL MASTER, in whose reply names and values alternate. */
function masterField(probe: MemberProbe, name: string): string | undefined {
  const lines = probe.section('sentinel').split(/\r?\n/);
  return lines.find((_, index) => index % 2 === 1 && lines[index - 1] === name);
}

function replicationStatus(probe: MemberProbe, lag?: number): Partial<SentinelMember> {
  const { info } = probe;
  if (info.role !== 'replica') return { disk: probe.section('disk').split(' ')[0] || undefined };
  const sourceOffset = new Info(probe.section('source')).get('master_repl_offset');
  const behindSource = Math.max(0, Number(sourceOffset) - info.number('slave_repl_offset'));
  return {
    lag: lag ?? (sourceOffset === undefined ? undefined : behindSource),
    priority: info.number('slave_priority'),
    promotable: info.get('slave_priority') !== '0',
    heldBack: info.get('replica_announced') === '0',
    skippedWrites: info.number('unexpected_error_replies'),
    paused: probe.section('login') === 'paused',
  };
}

/** The external server that a release without its own master replicates from. */
function externalSource(probes: readonly MemberProbe[]): SentinelObserved['replicatesFrom'] {
  const infos = probes.map(({ info }) => info).filter(({ role }) => role);
  const host = infos[0]?.get('master_host');
  if (!host || probes.some(({ addresses }) => addresses.includes(host))) return undefined;
  return {
    source: `${host}:${infos[0].get('master_port')}`,
    heard: Math.max(...infos.map((info) => info.number('master_last_io_seconds_ago'))),
  };
}

/** A replica skips commands that it does not know, and can't load a newer data format. */
function sourceWarnings(probe: MemberProbe): string[] {
  const [own, source] = [probe.info, new Info(probe.section('source'))].map(({ engine }) =>
    engine?.replace(/\.\d+$/, ''),
  );
  if (!own || !source || own.split(' ')[0] !== source.split(' ')[0]) return [];
  return own.localeCompare(source, 'en', { numeric: true }) < 0
    ? [`the source runs ${source}, and ${own} may skip its writes: upgrade this release`]
    : [];
}
