import type { ApiObjectProps } from 'cdk8s';
import {
  DEFAULT_CONTAINER_ANNOTATION,
  DESCRIPTOR_ANNOTATION,
  type Descriptor,
  k8s,
  type StringMap,
  VERSION_LABEL,
} from '../../core';
import { type ConfigMapPair, configVolume } from './config-maps';
import type { ContainerInputs } from './containers';
import { claimTemplate, emptyDirVolume, retentionPolicy } from './data-volume';
import type { PlacementSettings } from './placement';
import { podSpec } from './pod';
import type { StorageSettings } from './storage';
import { withVeleroExclusion } from './velero';

/** The settings of a replica group's pods. */
export interface MemberSettings extends ContainerInputs {
  readonly descriptor: Descriptor;
  readonly storage: StorageSettings;
  readonly placement: PlacementSettings;
  /** Labels that the pods have besides the release's and the user's. */
  readonly podLabels?: StringMap;
  /** The topology's containers, `redis` first. The containers in `parts` are added after these. */
  readonly containers: k8s.Container[];
}

/** Builds the StatefulSet of a replica group. */
export function statefulSet(
  members: MemberSettings,
  configMapNames: ConfigMapPair<string>,
): ApiObjectProps {
  const { release, group, storage } = members;
  const claim = storage.persistentVolumeClaim;
  const manifest = k8s.KubeStatefulSet.manifest({
    metadata: { ...release.metadata(group.name, group.annotations), labels: labels(members) },
    spec: {
      // serviceName, podManagementPolicy, selector and volumeClaimTemplates are immutable.
      serviceName: release.headlessServiceName,
      // Members elect the master together. With OrderedReady, the first would wait forever.
      podManagementPolicy: 'Parallel',
      selector: { matchLabels: group.selectorLabels },
      persistentVolumeClaimRetentionPolicy: claim && retentionPolicy(claim),
      replicas: group.memberNames.length,
      // A partition of 0 updates all pods, as the default does. But if it is left out, a pod that
      // is evicted during a rollout can return at the old revision, whose ConfigMap may be gone.
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
      // Gives the other members time to find a restarted member before the rollout stops the next.
      minReadySeconds: 10,
      revisionHistoryLimit: 3,
      template: podTemplate(members, configMapNames),
    },
  });
  const volumeClaimTemplates = claim && [claimTemplate(claim)];
  return { ...manifest, spec: { ...manifest.spec, volumeClaimTemplates } };
}

/**
 * Only the StatefulSet and its pods have the version label. On other objects, it would add to the
 * diff of every upgrade, and restart pods that do not run the engine.
 */
function labels({ release }: MemberSettings): StringMap {
  return { ...release.labels, [VERSION_LABEL]: release.engine.version };
}

function podTemplate(
  members: MemberSettings,
  configMapNames: ConfigMapPair<string>,
): k8s.PodTemplateSpec {
  const { release, group, pod, parts } = members;
  const initContainers = parts.flatMap((part) => part.initContainers ?? []);
  const addedContainers = parts.flatMap((part) => part.containers ?? []);
  return {
    metadata: {
      labels: {
        ...labels(members),
        ...pod.labels,
        ...pod.memberLabels,
        ...members.podLabels,
        ...group.selectorLabels,
      },
      annotations: {
        ...withVeleroExclusion({
          ...release.annotations,
          ...pod.annotations,
          ...pod.memberAnnotations,
        }),
        [DEFAULT_CONTAINER_ANNOTATION]: 'redis',
        [DESCRIPTOR_ANNOTATION]: JSON.stringify(members.descriptor),
      },
    },
    spec: podSpec(pod, {
      ...members.placement,
      terminationGracePeriodSeconds: pod.terminationGracePeriodSeconds,
      initContainers: initContainers.length > 0 ? initContainers : undefined,
      containers: [...members.containers, ...addedContainers],
      volumes: podVolumes(members, configMapNames),
    }),
  };
}

function podVolumes(
  { storage, parts }: MemberSettings,
  configMapNames: ConfigMapPair<string>,
): k8s.Volume[] {
  const volumes: k8s.Volume[] = [
    // Executable, because a server may run a script as a hook.
    configVolume(configMapNames, 0o555),
    // In memory, because it holds the passwords.
    { name: 'run', emptyDir: { medium: 'Memory', sizeLimit: k8s.Quantity.fromString('1Mi') } },
  ];
  if (storage.emptyDir) volumes.push(emptyDirVolume(storage.emptyDir));
  return [...volumes, ...parts.flatMap((part) => part.volumes ?? [])];
}
