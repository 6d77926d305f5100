// The lines at the top of `status` for a release with Sentinel.

import { describeRisk } from '../../release';
import { counted, duration } from '../../units';
import type { Summary, SummaryLine } from '../summary-types';
import { isVoteUnknown, type SentinelMember } from './observed';
import { HOW_TO_GROW } from './shape';
import type { SentinelStatus } from './status';

export function summarize(status: SentinelStatus): Summary {
  const master = findLiveMaster(status);
  const failover = master === undefined ? undefined : describeFailover(status);
  return {
    // A migration has no master of its own.
    master: status.replicatesFrom ? 'external' : (master?.name ?? noneOrUnseen(status)),
    roles: [masterOrSourceLine(status, master), ['failover', failover]],
    features: [
      ['host', status.masterAddress],
      ['proxies', describeProxies(status)],
    ],
  };
}

/** The master that the Sentinels report, unless its pod is down or reports another role. */
function findLiveMaster({ master, members }: SentinelStatus): SentinelMember | undefined {
  const member = members.find(({ name }) => name === master);
  if (member?.state !== 'running') return undefined;
  if (member.probed && member.role !== 'master') return undefined;
  return member;
}

function masterOrSourceLine(
  status: SentinelStatus,
  master: SentinelMember | undefined,
): SummaryLine {
  if (status.replicatesFrom) {
    const { source, heard: secondsAgo } = status.replicatesFrom;
    // INFO reports -1 seconds while a replica is not connected.
    const isDisconnected = secondsAgo < 0;
    const contact = isDisconnected ? 'not connected' : `heard ${counted(secondsAgo, 'second')} ago`;
    return ['source', `${source}, ${contact}`];
  }
  if (master === undefined) return ['master', describeMissingMaster(status)];
  // Only Sentinel records since when a member is the master.
  if (status.isOneServer || status.isGrowing) return ['master', master.name];
  const secondsAsMaster = status.masterFor;
  return ['master', `${master.name}, for at least ${duration(secondsAsMaster)}`];
}

function describeFailover(status: SentinelStatus): string {
  const { isOneServer, unhealthy, sentinels } = status;
  if (isOneServer) return `none, because this is one server; for failover, ${HOW_TO_GROW}`;
  if (unhealthy !== undefined) return describeRisk(status);
  return `ready, with ${sentinels.agree} Sentinels`;
}

function describeProxies({ proxies }: SentinelStatus): string | undefined {
  if (proxies === undefined) return undefined;
  return `${proxies.ready} of ${proxies.wanted} ready`;
}

const noneOrUnseen = ({ members }: SentinelStatus) =>
  members.some(isVoteUnknown) ? 'not seen' : 'none';

function describeMissingMaster(status: SentinelStatus): string {
  if (status.master === undefined) return noneOrUnseen(status);
  return status.waitsForBackup
    ? `none: ${status.master} starts when it has the backup`
    : `none: ${status.master} is expected, but is not responding as master`;
}
