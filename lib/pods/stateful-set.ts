import type { ApiObjectProps } from 'cdk8s';
import { k8s } from '../kubernetes';
import { DEFAULT_CONTAINER_ANNOTATION, type Release } from '../release';
import { type MemberSettings, redisContainer, sentinelContainer } from './containers';
import type { PlacementSettings } from './placement';
import { type PodSettings, podSpec } from './pod';
import type { StorageSettings } from './storage';

/** The inputs of the StatefulSet, besides the release. */
export interface StatefulSetSettings extends MemberSettings {
  readonly pod: PodSettings;
  readonly storage: StorageSettings;
  readonly placement: PlacementSettings;
  /** The ConfigMap's name, resolved at synth time. */
  readonly configMapName: string;
}

/**
 * Builds the `<name>` StatefulSet. Each pod has the `redis` and `sentinel` containers, plus those
 * that the parts add.
 */
export function statefulSet(release: Release, inputs: StatefulSetSettings): ApiObjectProps {
  const { storage } = inputs;
  const manifest = k8s.KubeStatefulSet.manifest({
    metadata: release.metadata(release.name),
    spec: {
      // The fields down to the selector, and the claim templates, are immutable.
      serviceName: release.headlessServiceName,
      // Members elect the master together. With OrderedReady, the first would wait forever.
      podManagementPolicy: 'Parallel',
      selector: { matchLabels: release.selectorLabels },
      persistentVolumeClaimRetentionPolicy: storage.retention,
      replicas: release.members,
      updateStrategy: { type: 'RollingUpdate' },
      // Sentinel queries replicas every ten seconds, and must find the restarted member before the
      // next one stops.
      minReadySeconds: 10,
      revisionHistoryLimit: 3,
      template: {
        metadata: {
          labels: { ...release.labels, ...inputs.pod.labels },
          annotations: {
            ...release.annotations,
            ...inputs.pod.annotations,
            [DEFAULT_CONTAINER_ANNOTATION]: 'redis',
          },
        },
        spec: memberPod(release, inputs),
      },
    },
  });
  // Include `apiVersion` and `kind`. The template schema omits them but the API server adds them,
  // so Argo CD would always show a diff.
  const claims = storage.claimTemplate && [
    k8s.KubePersistentVolumeClaim.manifest(storage.claimTemplate),
  ];
  return { ...manifest, spec: { ...manifest.spec, volumeClaimTemplates: claims } };
}

function memberPod(release: Release, inputs: StatefulSetSettings): k8s.PodSpec {
  const { parts, pod } = inputs;
  const initContainers = parts.flatMap((part) => part.initContainers ?? []);
  return podSpec(pod, {
    ...inputs.placement,
    terminationGracePeriodSeconds: pod.terminationGracePeriodSeconds,
    initContainers: initContainers.length > 0 ? initContainers : undefined,
    containers: [
      redisContainer(release, inputs),
      sentinelContainer(release, inputs),
      ...parts.flatMap((part) => part.containers ?? []),
    ],
    volumes: [
      // Executable, because Sentinel runs step-down.sh itself.
      { name: 'config', configMap: { name: inputs.configMapName, defaultMode: 0o555 } },
      // In memory, because it holds the passwords.
      { name: 'run', emptyDir: { medium: 'Memory', sizeLimit: k8s.Quantity.fromString('1Mi') } },
      ...(inputs.storage.podVolume ? [inputs.storage.podVolume] : []),
      ...parts.flatMap((part) => part.volumes ?? []),
    ],
  });
}
