// The manager is one pod that runs manager.sh, which joins the members into a cluster and moves
// slots between the shards.

import type { ApiObjectProps } from 'cdk8s';
import { envFromField, k8s, RUN_PATH, SCRIPTS_PATH } from '../core';
import {
  type ConfigMapPair,
  containerSecurityContext,
  type PlacementSettings,
  type PodSettings,
  podSpec,
  type ResourceDefaults,
  type SecuritySettings,
  scriptMounts,
  scriptVolumes,
  serviceAddress,
  withVeleroExclusion,
} from '../server';
import type { ClusterRelease } from './release';

/** Where manager.sh says what is left to do. It is empty if nothing is. */
export const MANAGER_REPORT_FILE = `${RUN_PATH}/problem`;

export const MANAGER_RESOURCES: ResourceDefaults = {
  cpuRequest: '50m',
  memoryRequest: '16Mi',
  memoryLimit: '64Mi',
};

/** What the manager's pod is made from. */
export interface ManagerSettings {
  readonly release: ClusterRelease;
  readonly pod: PodSettings;
  /** The members' placement. The manager may run wherever they may. */
  readonly placement: PlacementSettings;
  readonly security: SecuritySettings;
  readonly resources: k8s.ResourceRequirements;
}

/** The metadata for one of the manager's objects. */
export function managerMetadata(release: ClusterRelease): k8s.ObjectMeta {
  const labels = { ...release.labels, ...release.managerLabels };
  return { ...release.metadata(release.managerName), labels };
}

/** Builds the `<name>-manager` Deployment. It is ready when the cluster has the declared layout. */
export function managerDeployment(
  manager: ManagerSettings,
  configMapNames: ConfigMapPair<string>,
): ApiObjectProps {
  const { release, pod, security } = manager;
  const { nodeSelector, tolerations, priorityClassName, affinity } = manager.placement;
  const metadata = managerMetadata(release);
  // The members' pod anti-affinity does not apply to the manager.
  const nodeAffinity = affinity?.nodeAffinity;
  const annotations = withVeleroExclusion({ ...release.annotations, ...pod.annotations });
  return k8s.KubeDeployment.manifest({
    metadata,
    spec: {
      replicas: 1,
      selector: { matchLabels: release.managerLabels },
      // Two managers with different layouts would move slots back and forth.
      strategy: { type: 'Recreate' },
      // Moving the slots of a large dataset takes hours.
      progressDeadlineSeconds: 86_400,
      revisionHistoryLimit: 3,
      template: {
        metadata: {
          labels: { ...metadata.labels, ...pod.labels },
          annotations,
        },
        spec: podSpec(pod, {
          nodeSelector,
          tolerations,
          priorityClassName,
          affinity: nodeAffinity ? { nodeAffinity } : undefined,
          containers: [managerContainer(manager)],
          volumes: scriptVolumes(configMapNames, security, '16Mi'),
        }),
      },
    },
  });
}

function managerContainer({ release, pod, security, resources }: ManagerSettings): k8s.Container {
  const members = release.groups.flatMap(({ memberNames }) => memberNames);
  return {
    name: 'manager',
    image: release.image,
    imagePullPolicy: pod.imagePullPolicy,
    command: ['sh', `${SCRIPTS_PATH}/manager.sh`],
    env: [
      envFromField('POD_NAME', 'metadata.name'),
      { name: 'MEMBERS', value: members.map(serviceAddress).join(' ') },
      { name: 'SHARD_SIZE', value: String(release.membersPerShard) },
      { name: 'SHARD_COUNT', value: String(release.shards) },
    ],
    resources,
    securityContext: containerSecurityContext(),
    volumeMounts: scriptMounts(security),
    // manager.sh writes the reason why it is not ready to /run/redis/problem. The probe prints that
    // file for `kubectl describe`, and exits with its line count, so it passes only if it is empty.
    readinessProbe: {
      exec: { command: ['awk', '{ print } END { exit NR }', MANAGER_REPORT_FILE] },
      periodSeconds: 5,
      timeoutSeconds: 5,
      failureThreshold: 2,
    },
  };
}
