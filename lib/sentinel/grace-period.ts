// If the data does not outlive its pods, the last member that has it stays until a new one has
// copied it: see stop-redis.sh. The grace period must leave time for that.
//
// chart/templates/settings/_pods.tpl has the same rule.

import { MEBIBYTE } from '../core';
import {
  isDurable,
  type RedisPodProps,
  type ResolvedServer,
  resolveGraceSeconds,
  STOP_GRACE_SECONDS,
} from '../server';
import type { SentinelRelease } from './release';

/** For a new pod to be scheduled, pull its images and start. */
const START_SECONDS = 60;
/** A slow full sync of small keys, including the new member's first append-only file. */
const COPIED_BYTES_PER_SECOND = 10 * MEBIBYTE;
/** A drain waits this long for a last copy that no pod comes for. */
const LONGEST_DEFAULT_SECONDS = 3600;

export interface GracePeriod {
  readonly graceSeconds: number;
  /** The part that is for new pods to copy the data. It is 0 if they never need to. */
  readonly copySeconds: number;
}

export function resolveGracePeriod(
  release: SentinelRelease,
  server: ResolvedServer,
  props?: RedisPodProps,
): GracePeriod {
  if (!release.hasSentinel || isDurable(server))
    return { graceSeconds: resolveGraceSeconds(props), copySeconds: 0 };

  const syncSeconds = Math.ceil(server.settings.memory.maxmemory / COPIED_BYTES_PER_SECOND);
  const needed = STOP_GRACE_SECONDS + START_SECONDS + syncSeconds;
  const graceSeconds = resolveGraceSeconds(props, Math.min(needed, LONGEST_DEFAULT_SECONDS));
  return { graceSeconds, copySeconds: graceSeconds - STOP_GRACE_SECONDS };
}
