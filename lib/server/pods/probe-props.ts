import type { Duration } from 'cdk8s';

/** The timings of the members' probes. */
export interface ProbesProps {
  /**
   * The probe that restarts a hung server. It plays no part in a failover.
   *
   * @default - every 30s, with a timeout of 5s
   * @constraint the first and last failure are at least 60s apart, and 30s longer than the time
   * after which a silent master is replaced
   */
  readonly liveness?: ProbeTimingProps;

  /**
   * The probe that tells whether a member is the master or in sync. The startup probe, which allows
   * a day, has the same timeout.
   *
   * @default - every 20s, with a timeout of 5s
   * @constraint the first and last failure are at least 20s apart, and `period` x
   * `failureThreshold` is at most 2m
   */
  readonly readiness?: ProbeTimingProps;
}

/** The timings of one probe. */
export interface ProbeTimingProps {
  /**
   * How often the probe runs.
   *
   * @default - 30s for liveness, 20s for readiness
   * @limit { minimum: 5s, reason: each probe starts a process in the container },
   * { maximum: 60s, reason: a failure would go unnoticed for minutes }
   */
  readonly period?: Duration | string;

  /**
   * How long the probe waits for an answer.
   *
   * @default '5s'
   * @limit { minimum: 5s, reason: a healthy member would fail the probe while it is busy },
   * { maximum: 60s, reason: a failure would go unnoticed for minutes }
   */
  readonly timeout?: Duration | string;

  /**
   * How many probes in a row must fail.
   *
   * @default - the lowest number that the probe's constraint allows
   * @limit { minimum: 2, maximum: 60, whole: true, reason: not a usable number of probes }
   */
  readonly failureThreshold?: number;
}
