// Reads the status of a release with Sentinel. A probe is one `kubectl exec` that reads a member's
// whole state. Its output has a named section for each piece of shell code.

import { isOlder, parseVersion, SCRIPTS_PATH, SENTINEL_PORT } from '../../../lib/internal';
import { guide } from '../../command-lines';
import { ReadErrors } from '../../kube';
import {
  type Diagnosis,
  findLimitWarnings,
  findUnhealthyReason,
  Info,
  type InstalledRelease,
  type MemberProbe,
  type MemberStatus,
  observe,
} from '../../release';
import { printable } from '../../untrusted-text';
import type { SentinelMember, SentinelObserved } from './observed';
import { findPlacementWarnings, findSentinelProblems } from './problems';
import { readProxyConnections } from './proxy';
import { findMasterAddress, HAS_SENTINEL } from './shape';

export type SentinelStatus = SentinelObserved & Diagnosis;

/**
 * The sections that this topology adds to the probe. The file source.sh exists only in a migration,
 * and one server has no Sentinel. Each pod tests for what it has, because the pods differ during an
 * update.
 */
export const SENTINEL_SECTIONS = {
  shape: `${HAS_SENTINEL} || echo one-server`,
  sentinel: `! ${HAS_SENTINEL} || query -p ${SENTINEL_PORT} SENTINEL MASTER "$MASTER_NAME"`,
  quorum: `! ${HAS_SENTINEL} || query -p ${SENTINEL_PORT} SENTINEL CKQUORUM "$MASTER_NAME"`,
  sentinelStats: `! ${HAS_SENTINEL} || query -p ${SENTINEL_PORT} INFO stats`,
  // Until Redis has started: the volume's state and its last write, such as `complete 1798077610`.
  disk: `! ${HAS_SENTINEL} || [ -e "$REDIS_CONF" ] || disk_report "$LOCALHOST"`,
  // The external source's reply to INFO.
  source: `[ ! -e ${SCRIPTS_PATH}/source.sh ] ||
  (. ${SCRIPTS_PATH}/source.sh; address=$(live_source) && ask_source $address INFO)`,
};

/** The master that a majority of Sentinels report. */
interface Election {
  /** The master's position among the members. */
  readonly ordinal: number;
  /** The probes of the members whose Sentinels report it. */
  readonly agreeingProbes: readonly MemberProbe[];
}

type ReplicaLink = Info['replicas'][number];

/** The most characters in a DNS name. */
const MAX_HOST_LENGTH = 253;

/** A server without Sentinel is the master without an election. */
const FIRST_MEMBER: Election = { ordinal: 0, agreeingProbes: [] };

export async function readStatus(release: InstalledRelease): Promise<SentinelStatus> {
  const errors = new ReadErrors();
  // While Redis is crash-looping, its Sentinel still has a vote.
  const observation = await observe(release, errors, SENTINEL_SECTIONS, 'sentinel');
  const { observed, probes, pods, services, deployments } = observation;
  const proxy = deployments.at(0);
  const answered = probes.filter((probe) => probe !== undefined);
  // After a growth, `kubectl rollout undo` brings back the template of one server for all pods.
  const hasOtherSentinels = probes.slice(1).some((probe) => probe && !lacksSentinel(probe));
  const isOneServer = release.descriptor.group.members === 1 && !hasOtherSentinels;
  const isGrowing = !isOneServer && lacksSentinel(probes[0]);
  // Only a pod with a Sentinel lists the addresses of all members.
  const addresses = answered.find((probe) => !lacksSentinel(probe))?.addresses ?? [];
  const unelected = isOneServer || isGrowing ? FIRST_MEMBER : undefined;
  const election = findElection(addresses, answered, probes.length) ?? unelected;
  const agreeingProbes = election?.agreeingProbes ?? [];
  const masterProbe = election && probes[election.ordinal];
  const masterLinks = masterProbe?.info.replicas ?? [];
  const members = observed.members.map((member, ordinal) => {
    const link = masterLinks.find(({ host }) => host === addresses[ordinal]);
    const probe = probes[ordinal];
    const agrees = probe !== undefined && agreeingProbes.includes(probe);
    const seesMasterDown = agrees ? isMasterDown(probe) : undefined;
    const sentinelError = probe?.findError('sentinel');
    return { ...toSentinelMember(member, probe, link?.lag), seesMasterDown, sentinelError };
  });
  // The source's servers follow the release after a takeover, under addresses that we do not know.
  // While a release grows, a new member may be attached before its pod answers. One server has no
  // failover that a replica could affect.
  const expectsOthers = release.descriptor.migratesFrom !== undefined || isGrowing || isOneServer;
  const foreignReplicas = expectsOthers
    ? []
    : masterLinks.filter((link) => isForeign(link, answered));
  const status: SentinelObserved = {
    ...observed,
    members,
    isOneServer,
    isGrowing,
    masterAddress: findMasterAddress(services),
    master: election && members[election.ordinal]?.name,
    masterFor: Math.max(0, ...agreeingProbes.map(secondsAsMaster)),
    sentinels: { agree: agreeingProbes.length, canFailOver: answered.filter(hasQuorum).length },
    replicatesFrom: election ? undefined : findExternalSource(answered),
    proxies: proxy && {
      ready: proxy.status.readyReplicas ?? 0,
      wanted: proxy.spec.replicas,
      connections: await readProxyConnections(release.kubectl, pods, errors),
    },
    warnings: [
      ...observed.warnings,
      ...members.flatMap(({ name }, ordinal) =>
        findLimitWarnings(name, 'sentinel', new Info(probes[ordinal]?.section('sentinelStats'))),
      ),
      ...findPlacementWarnings(observed),
      ...foreignReplicas.map(describeForeignReplica),
      ...new Set(answered.flatMap(findSourceWarnings)),
    ],
  };
  return {
    ...status,
    problems: findSentinelProblems(status),
    unhealthy: findUnhealthyReason(status, findFailoverObstacle(status)),
  };
}

function findElection(
  addresses: readonly string[],
  answered: readonly MemberProbe[],
  memberCount: number,
): Election | undefined {
  for (const [ordinal, address] of addresses.entries()) {
    const agreeingProbes = answered.filter((probe) => readMasterField(probe, 'ip') === address);
    if (agreeingProbes.length > memberCount / 2) return { ordinal, agreeingProbes };
  }
  return undefined;
}

/** How long this member's Sentinel has seen the master in that role. */
function secondsAsMaster(probe: MemberProbe): number {
  return Number(readMasterField(probe, 'role-reported-time') ?? 0) / 1000;
}

/** In the opinion of this member's Sentinel. */
function isMasterDown(probe: MemberProbe): boolean {
  const flags = readMasterField(probe, 'flags') ?? '';
  return flags.split(',').includes('s_down');
}

function lacksSentinel(probe: MemberProbe | undefined): boolean {
  return probe?.section('shape') === 'one-server';
}

function hasQuorum(probe: MemberProbe): boolean {
  return probe.section('quorum').startsWith('OK ');
}

/** A field of SENTINEL MASTER, whose lines alternate: `name`, `mymaster`, `ip`, `10.0.0.7`, …. */
function readMasterField(probe: MemberProbe, name: string): string | undefined {
  const lines = probe.section('sentinel').split(/\r?\n/);
  for (let index = 0; index < lines.length; index += 2) {
    if (lines[index] === name) return lines[index + 1];
  }
  return undefined;
}

/** The elected master, if it responds as one. */
export function runningMaster({ master, members }: SentinelObserved): SentinelMember | undefined {
  return members.find(({ name, role }) => name === master && role === 'master');
}

/** Why the Sentinels could not replace the master right now. Undefined if they could. */
function findFailoverObstacle(status: SentinelObserved): string | undefined {
  const { members, sentinels } = status;
  const failing = members.find(({ sentinelError }) => sentinelError);
  if (failing) return `the Sentinel in ${failing.name} returns an error`;
  const master = runningMaster(status);
  if (master === undefined) return 'there is no master';
  if (status.isOneServer) return undefined;
  if (status.isGrowing) return `${members[0].name} has no Sentinel until the update replaces it`;
  const replicas = members.filter((member) => member !== master);
  const outOfSync = replicas.find(({ connected, heldBack }) => !connected || heldBack);
  if (outOfSync) return `${outOfSync.name} is not in sync`;
  if (!members.some(({ promotable }) => promotable)) return 'no replica can be promoted';
  const doubter = members.find(({ seesMasterDown }) => seesMasterDown);
  if (doubter) return `the Sentinel in ${doubter.name} reports the master as down`;
  if (sentinels.agree < members.length || sentinels.canFailOver < members.length)
    return 'not all Sentinels are ready for a failover';
  return undefined;
}

/** @param lag the member's lag as the release's own master reports it */
function toSentinelMember(
  member: MemberStatus,
  probe: MemberProbe | undefined,
  lag: number | undefined,
): SentinelMember {
  if (probe === undefined) return member;
  const { info } = probe;
  if (info.role !== 'replica') {
    // The section is empty once Redis has started.
    const [disk] = probe.section('disk').split(' ');
    return { ...member, disk: disk || undefined };
  }
  return {
    ...member,
    lag: lag ?? lagBehindSource(probe),
    priority: info.number('slave_priority'),
    promotable: info.get('slave_priority') !== '0',
    heldBack: info.get('replica_announced') === '0',
  };
}

/** In bytes. Undefined if the member has no external source, or the source did not respond. */
function lagBehindSource(probe: MemberProbe): number | undefined {
  const sourceOffset = new Info(probe.section('source')).get('master_repl_offset');
  if (sourceOffset === undefined) return undefined;
  return Math.max(0, Number(sourceOffset) - probe.info.number('slave_repl_offset'));
}

/** The external server that a release without its own master replicates from. */
function findExternalSource(probes: readonly MemberProbe[]): SentinelObserved['replicatesFrom'] {
  const infos = probes.map(({ info }) => info).filter(({ role }) => role !== undefined);
  const host = infos[0]?.get('master_host');
  if (!host) return undefined;
  const isMember = probes.some(({ addresses }) => addresses.includes(host));
  if (isMember) return undefined;
  return {
    source: `${host}:${infos[0].get('master_port')}`,
    heard: Math.max(...infos.map((info) => info.number('master_last_io_seconds_ago'))),
  };
}

/** Warns if the external source runs a newer version, whose commands a member may not know. */
function findSourceWarnings(probe: MemberProbe): string[] {
  const local = probe.info.engine;
  const source = new Info(probe.section('source')).engine;
  if (!local || !source) return [];
  const [localFamily, localVersion] = local.split(' ');
  const [sourceFamily, sourceVersion] = source.split(' ');
  const isLocalOlder = isOlder(parseVersion(localVersion), parseVersion(sourceVersion));
  if (localFamily !== sourceFamily || !isLocalOlder) return [];
  return [`the source runs ${source}, and ${local} may fail on its writes: upgrade this release`];
}

/** Whether a replica of the master is neither a member nor a backup. */
function isForeign({ host, port }: ReplicaLink, probes: readonly MemberProbe[]): boolean {
  const isMember = probes.some(({ addresses }) => addresses.includes(host));
  // A backup Job announces a name in `.invalid`. A download is the CLI, which listens on no port.
  const isBackup = host.endsWith('.invalid') || (host === '127.0.0.1' && port === 0);
  return !isMember && !isBackup;
}

/** A replica can announce any text as its host. */
function describeForeignReplica({ host, port }: ReplicaLink): string {
  const address = `${printable(host.slice(0, MAX_HOST_LENGTH))}:${port}`;
  return (
    `${address} replicates from the master, but is not a member. It can never be promoted, yet ` +
    'counts for WAIT and min-replicas-to-write, so a failover can lose a write that it confirmed. ' +
    `To detach it, stop it, and see ${guide('alerts/RedisGhostReplica')}`
  );
}
