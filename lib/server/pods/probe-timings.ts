// Resolves `pod.probes`. The limits keep a probe from acting on a healthy member.

import { parseDuration, refuse } from '../../core';
import type { ProbesProps, ProbeTimingProps } from './probe-props';

/** A probe's timings, with the field names of Kubernetes. */
export interface ProbeTimings {
  readonly periodSeconds: number;
  readonly timeoutSeconds: number;
  readonly failureThreshold: number;
}

/** The defaults and limits of one probe. */
interface ProbeRules {
  /** Each exec probe costs about 15 ms of CPU time, so by default they run infrequently. */
  readonly periodSeconds: number;
  readonly timeoutSeconds: number;
  /** How far apart the first and the last failure must be. */
  readonly patienceSeconds: number;
  /** What would happen with less. */
  readonly reason: string;
}

const LIVENESS: ProbeRules = {
  periodSeconds: 30,
  timeoutSeconds: 5,
  patienceSeconds: 60,
  reason: 'a busy master could be killed before a replica has taken over',
};

const READINESS: ProbeRules = {
  periodSeconds: 20,
  timeoutSeconds: 5,
  patienceSeconds: 20,
  reason: 'a failover could make healthy replicas unready, and a rollout would delete them all',
};

/** The chart reads these too. */
export const PROBE_RULES = {
  liveness: LIVENESS,
  readiness: READINESS,
  /** How long after a failover is due the kubelet may kill the hung master. */
  failoverMarginSeconds: 30,
  /** For this long, a member that lost its sync may still count toward the disruption budget. */
  maxReadinessSeconds: 120,
};

/**
 * @param downAfterMs the milliseconds after which a silent server is replaced; 0 if it never is
 * @throws if the server could be killed before that
 */
export function resolveLiveness(probes: ProbesProps, downAfterMs: number): ProbeTimings {
  const afterFailover = Math.ceil(downAfterMs / 1000) + PROBE_RULES.failoverMarginSeconds;
  const patienceSeconds = Math.max(LIVENESS.patienceSeconds, afterFailover);
  return resolveTimings('liveness', { ...LIVENESS, patienceSeconds }, probes.liveness);
}

/** @throws if the probe would react to a failover, or not react for minutes */
export function resolveReadiness(probes: ProbesProps): ProbeTimings {
  const timings = resolveTimings('readiness', READINESS, probes.readiness);
  const mostFailures = Math.floor(PROBE_RULES.maxReadinessSeconds / timings.periodSeconds);
  if (timings.failureThreshold <= mostFailures) return timings;
  return refuse({
    prop: 'pod.probes.readiness.failureThreshold',
    reason: 'a member that is not in sync would count as ready, so a drain could stop another',
    got: timings.failureThreshold,
    allowed: `at most ${mostFailures} with a period of ${timings.periodSeconds}s`,
    fix: 'leave it out, or shorten the period',
  });
}

function resolveTimings(
  probe: keyof ProbesProps,
  rules: ProbeRules,
  { period, timeout, failureThreshold }: ProbeTimingProps = {},
): ProbeTimings {
  const periodSeconds = toSeconds(period) ?? rules.periodSeconds;
  const timeoutSeconds = toSeconds(timeout) ?? rules.timeoutSeconds;
  // One more, because the first probe can fail at the very start of the trouble.
  const fewestFailures = Math.ceil(rules.patienceSeconds / periodSeconds) + 1;
  if (failureThreshold !== undefined && failureThreshold < fewestFailures)
    refuse({
      prop: `pod.probes.${probe}.failureThreshold`,
      reason: rules.reason,
      got: failureThreshold,
      allowed: `at least ${fewestFailures} with a period of ${periodSeconds}s`,
      fix: 'leave it out, or lengthen the period',
    });
  return { periodSeconds, timeoutSeconds, failureThreshold: failureThreshold ?? fewestFailures };
}

function toSeconds(duration: ProbeTimingProps['period']): number | undefined {
  return duration === undefined ? undefined : Math.ceil(parseDuration(duration) / 1000);
}
