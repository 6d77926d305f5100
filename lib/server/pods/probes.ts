import { k8s, SCRIPTS_PATH } from '../../core';
import type { Release } from '../release';
import { type EncryptionSettings, probeOptions } from '../security';
import type { ContainerInputs } from './containers';
import { resolveLiveness, resolveReadiness } from './probe-timings';

/** The probes of one container. */
export interface Probes {
  readonly startupProbe?: k8s.Probe;
  readonly livenessProbe: k8s.Probe;
  readonly readinessProbe?: k8s.Probe;
}

const SECONDS_PER_DAY = 86_400;

/**
 * The Redis probes. The startup probe succeeds once the member is the master, or a replica with its
 * data on disk. That can take hours with a large dataset, or while there is no master. After that,
 * the member is ready while it is the master or in sync.
 *
 * @param downAfterMs the milliseconds after which a silent master is replaced
 */
export function redisProbes(
  { release, pod }: ContainerInputs,
  encryption: EncryptionSettings,
  downAfterMs: number,
): Probes {
  const isReady = { command: ['sh', `${SCRIPTS_PATH}/ready.sh`] };
  const readiness = resolveReadiness(pod.probes);
  const liveness = resolveLiveness(pod.probes, downAfterMs);
  return {
    // At one probe per second, a member may take a day to start.
    startupProbe: {
      exec: isReady,
      ...readiness,
      periodSeconds: 1,
      failureThreshold: SECONDS_PER_DAY,
    },
    livenessProbe: pingProbe(release, encryption, release.redisPort, liveness),
    readinessProbe: { exec: isReady, ...readiness },
  };
}

/**
 * The exporter probe. There is no readiness probe, because a hung exporter must not make its member
 * unready.
 */
export function exporterProbes(port: string, scheme?: 'HTTPS'): Probes {
  return {
    livenessProbe: {
      httpGet: { path: '/health', port: k8s.IntOrString.fromString(port), scheme },
      ...resolveLiveness({}, 0),
    },
  };
}

/** A probe that succeeds on any reply, even an error. */
export function pingProbe(
  { engine }: Release,
  encryption: EncryptionSettings,
  port: number,
  timing: k8s.Probe,
): k8s.Probe {
  const tlsOptions = probeOptions(engine, encryption);
  return { exec: { command: [engine.cli, ...tlsOptions, '-p', String(port), 'PING'] }, ...timing };
}
