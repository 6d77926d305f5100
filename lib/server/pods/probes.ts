import { k8s } from '../../core';
import type { Release } from '../release';
import { cliOptions, type EncryptionSettings } from '../security';

/** The probes of one container. */
export interface Probes {
  readonly startupProbe?: k8s.Probe;
  readonly livenessProbe: k8s.Probe;
  readonly readinessProbe?: k8s.Probe;
}

// Each exec probe costs about 15 ms of CPU time, so they run infrequently.

/**
 * The Redis probes. The startup probe succeeds once the member is the master, or a replica with its
 * data on disk. That can take hours with a large dataset, or while there is no master. After that,
 * the member is ready while it is the master or in sync.
 *
 * @param downAfter the milliseconds after which a silent master is replaced
 */
export function redisProbes(
  release: Release,
  encryption: EncryptionSettings,
  downAfter: number,
): Probes {
  return {
    startupProbe: probe(['sh', '/etc/redis/ready.sh'], {
      periodSeconds: 1,
      failureThreshold: 86_400,
    }),
    livenessProbe: pingProbe(release, encryption, release.redisPort, {
      periodSeconds: 30,
      // A hung server is killed after a minute or more, and 30 seconds after it was replaced.
      failureThreshold: Math.max(3, Math.ceil(downAfter / 30_000) + 2),
    }),
    readinessProbe: probe(['sh', '/etc/redis/ready.sh'], {
      periodSeconds: 20,
      failureThreshold: 2,
    }),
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
      periodSeconds: 30,
      timeoutSeconds: TIMEOUT,
      failureThreshold: 3,
    },
  };
}

const TIMEOUT = 5;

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
  return probe([engine.cli, ...cliOptions(encryption, false), '-p', String(port), 'PING'], timing);
}

function probe(command: string[], timing: k8s.Probe): k8s.Probe {
  return { exec: { command }, timeoutSeconds: TIMEOUT, ...timing };
}
