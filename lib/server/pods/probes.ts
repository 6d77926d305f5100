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
 * data on disk. That can take hours with a large dataset, or while the Sentinels report no master.
 * After that, the member is ready while it is the master or in sync.
 */
export function redisProbes(release: Release, encryption: EncryptionSettings): Probes {
  return {
    startupProbe: probe(['sh', '/etc/redis/ready.sh'], {
      periodSeconds: 1,
      failureThreshold: 86_400,
    }),
    livenessProbe: ping(release, encryption, release.redisPort, {
      periodSeconds: 30,
      failureThreshold: livenessFailures(release),
    }),
    readinessProbe: probe(['sh', '/etc/redis/ready.sh'], {
      periodSeconds: 20,
      failureThreshold: 2,
    }),
  };
}

/**
 * A hung server is killed after a minute or more, and at least 30 seconds after Sentinel has
 * replaced it.
 */
function livenessFailures({ failover }: Release): number {
  return Math.max(3, Math.ceil(failover.downAfterMilliseconds / 30_000) + 2);
}

/**
 * The Sentinel probe. The preStop hook would wait for Redis to exit, so a hung Sentinel gets only a
 * 5-second grace period.
 */
export function sentinelProbes(release: Release, encryption: EncryptionSettings): Probes {
  return {
    livenessProbe: ping(release, encryption, release.sentinelPort, {
      periodSeconds: 30,
      failureThreshold: 3,
      terminationGracePeriodSeconds: 5,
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
function ping(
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
