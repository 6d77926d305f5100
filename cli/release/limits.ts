// Reports the limits that clients have met. A server counts each case in INFO, until it restarts.

import { guide } from '../command-lines';
import { counted } from '../units';
import type { Info } from './info';

/** They are only warnings, because the cause may be long gone. */
export function findLimitWarnings(pod: string, container: string, info: Info): string[] {
  const memoryLimit = `resources.${container}.memoryLimit`;
  const limits = [
    {
      count: info.number('evicted_clients'),
      effect: 'disconnected a client at maxmemory-clients, so commands may have run twice',
      cure: `Raise ${memoryLimit}`,
      page: 'alerts/RedisClientsDisconnected',
    },
    {
      count: info.number('client_output_buffer_limit_disconnections'),
      effect: 'disconnected a client or a replica at client-output-buffer-limit, and lost replies',
      cure: `Raise ${memoryLimit}, and for a subscriber also client-output-buffer-limit pubsub`,
      page: 'alerts/RedisClientsDisconnected',
    },
    {
      count: info.number('rejected_connections'),
      effect: 'rejected a connection at maxclients',
      cure: `Raise maxclients in ${container}Config`,
      page: 'alerts/RedisConnectionsRejected',
    },
    {
      count: info.countErrors('OOM'),
      effect: 'rejected a command at maxmemory',
      cure: `Raise ${memoryLimit}, and maxmemory if you have set it`,
      page: 'alerts/RedisMemoryNearLimit',
    },
    {
      count: info.number('evicted_keys'),
      effect: 'evicted a key at maxmemory',
      cure: `That is normal for a cache. To keep more, raise ${memoryLimit}, and any maxmemory`,
      page: 'alerts/RedisEvictsKeys',
    },
    {
      count: info.countErrors('BUSY'),
      effect: 'rejected a command during a long script, which makes a master count as failed',
      cure: 'Shorten the script, or raise the time before a failover, and any busy-reply-threshold',
      page: 'choose-sizes/limits-that-applications-can-meet',
    },
  ];
  return limits
    .filter(({ count }) => count > 0)
    .map(
      ({ count, effect, cure, page }) =>
        `the container ${container} of ${pod} has ${effect} (${counted(count, 'time')} since it ` +
        `started). ${cure}. See ${guide(page)}`,
    );
}
