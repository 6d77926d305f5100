import { isHidden } from '../../release';
import { counted, duration, size } from '../../terminal';
import type { Topology } from '../topology';
import type { SentinelStatus } from './status';

export function summarize(status: SentinelStatus): ReturnType<Topology['summarize']> {
  const { master, members, sentinels, replicatesFrom, proxies, standbyLags } = status;
  // The Sentinels' word counts unless the pod is down, or known to have another role.
  const leader = members.find(
    ({ name, state, probed, role }) =>
      name === master && state === 'running' && (!probed || role === 'master'),
  );
  const { source, heard = 0 } = replicatesFrom ?? {};
  const contact = heard < 0 ? 'not connected' : `heard ${counted(heard, 'second')} ago`;
  const since = `for at least ${duration(status.masterFor)}`;
  return {
    master: source ? 'standby' : (leader?.name ?? 'none'),
    roles: [
      source
        ? ['source', `${source}, ${contact}`]
        : ['master', leader ? `${master}, ${since}` : describeMissingMaster(status)],
      [
        'failover',
        leader &&
          members.length > 1 &&
          (status.unhealthy
            ? `at risk: ${status.unhealthy}`
            : `ready, with ${sentinels.agree} Sentinels`),
      ],
    ],
    features: [
      ['proxies', proxies && `${proxies.ready} of ${proxies.wanted} ready`],
      [
        'standby',
        standbyLags.length > 0 &&
          `${standbyLags.length} of its members connected, ` +
            `at most ${size(Math.max(...standbyLags))} behind the master`,
      ],
    ],
  };
}

function describeMissingMaster(status: SentinelStatus): string {
  if (status.master === undefined) return isHidden(status) ? 'not seen' : 'none';
  return status.waitsForBackup
    ? `none: ${status.master} starts when it has the backup`
    : `none: ${status.master} is expected, but is not responding as master`;
}
