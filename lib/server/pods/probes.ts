import { k8s, SCRIPTS_PATH } from '../../core';
import type { Release } from '../release';
import { cliOptions, type EncryptionSettings } from '../security';

/** The probes of one container. */
export interface Probes {
  readonly startupProbe?: k8s.Probe;
  readonly livenessProbe: k8s.Probe;
  readonly readinessProbe?: k8s.Probe;
}

const TIMEOUT_SECONDS = 5;
const SECONDS_PER_DAY = 86_400;
/** Each exec probe costs about 15 ms of CPU time, so probes run infrequently. */
const LIVENESS_PERIOD_SECONDS = 30;

/**
 * The Redis probes. The startup probe succeeds once the member is the master, or a replica with its
 * data on disk. That can take hours with a large dataset, or while there is no master. After that,
 * the member is ready while it is the master or in sync.
 *
 * @param downAfterMs the milliseconds after which a silent master is replaced
 */
export function redisProbes(
  release: Release,
  encryption: EncryptionSettings,
  downAfterMs: number,
): Probes {
  return {
    startupProbe: execProbe(['sh', `${SCRIPTS_PATH}/ready.sh`], {
      periodSeconds: 1,
      // At one probe per second, a member may take a day to start.
      failureThreshold: SECONDS_PER_DAY,
    }),
    livenessProbe: pingProbe(release, encryption, release.redisPort, {
      periodSeconds: LIVENESS_PERIOD_SECONDS,
      failureThreshold: livenessFailureThreshold(downAfterMs),
    }),
    readinessProbe: execProbe(['sh', `${SCRIPTS_PATH}/ready.sh`], {
      periodSeconds: 20,
      failureThreshold: 2,
    }),
  };
}

/**
 * How many liveness probes must fail before a hung server is killed. The first and the last of them
 * are at least a minute apart, and the last comes at least 30 seconds after the failover is due.
 * For example, a `downAfterMs` of 5 seconds gives 3 probes, and 90 seconds gives 5.
 */
function livenessFailureThreshold(downAfterMs: number): number {
  const probesUntilFailover = Math.ceil(downAfterMs / (LIVENESS_PERIOD_SECONDS * 1000));
  // One more probe because the first can fail right when the server hangs, and one as a margin.
  return Math.max(3, probesUntilFailover + 2);
}

/**
 * The exporter probe. There is no readiness probe, because a hung exporter must not make its member
 * unready.
 */
export function exporterProbes(port: string, scheme?: 'HTTPS'): Probes {
  return {
    livenessProbe: {
      httpGet: { path: '/health', port: k8s.IntOrString.fromString(port), scheme },
      periodSeconds: LIVENESS_PERIOD_SECONDS,
      timeoutSeconds: TIMEOUT_SECONDS,
      failureThreshold: 3,
    },
  };
}

/**
 * A probe that succeeds on any reply, even an error. It accepts an expired certificate, which is no
 * reason to kill a server.
 */
export function pingProbe(
  { engine }: Release,
  encryption: EncryptionSettings,
  port: number,
  timing: k8s.Probe,
): k8s.Probe {
  const tlsOptions = cliOptions(encryption, { verifyCertificate: false });
  return execProbe([engine.cli, ...tlsOptions, '-p', String(port), 'PING'], timing);
}

function execProbe(command: string[], timing: k8s.Probe): k8s.Probe {
  return { exec: { command }, timeoutSeconds: TIMEOUT_SECONDS, ...timing };
}
