import type { ApiObjectProps } from 'cdk8s';
import {
  DEFAULT_CONTAINER_ANNOTATION,
  DESCRIPTOR_ANNOTATION,
  type Descriptor,
  k8s,
} from '../../core';
import type { ContainerInputs } from './containers';
import type { PlacementSettings } from './placement';
import { podSpec } from './pod';
import type { StorageSettings } from './storage';

/** The settings of a replica group's pods. */
export interface MemberSettings extends ContainerInputs {
  readonly descriptor: Descriptor;
  readonly storage: StorageSettings;
  readonly placement: PlacementSettings;
  /** The topology's containers, `redis` first. Those of the parts follow them. */
  readonly containers: k8s.Container[];
}

/** Builds the StatefulSet of a replica group. */
export function statefulSet(members: MemberSettings, configMapName: string): ApiObjectProps {
  const { release, group, storage } = members;
  const manifest = k8s.KubeStatefulSet.manifest({
    metadata: release.metadata(group.name, group.annotations),
    spec: {
      // The fields down to the selector, and the claim templates, are immutable.
      serviceName: release.headlessServiceName,
      // Members elect the master together. With OrderedReady, the first would wait forever.
      podManagementPolicy: 'Parallel',
      selector: { matchLabels: group.selectorLabels },
      persistentVolumeClaimRetentionPolicy: storage.retention,
      replicas: group.memberNames.length,
      // Without `partition`, an evicted pod can return at the old revision, whose ConfigMap may
      // have been deleted.
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
      // Every other member must have found the restarted member before the next one stops.
      minReadySeconds: 10,
      revisionHistoryLimit: 3,
      template: {
        metadata: {
          labels: { ...release.labels, ...members.pod.labels, ...group.selectorLabels },
          annotations: {
            ...release.annotations,
            ...members.pod.annotations,
            [DEFAULT_CONTAINER_ANNOTATION]: 'redis',
            [DESCRIPTOR_ANNOTATION]: JSON.stringify(members.descriptor),
          },
        },
        spec: memberPod(members, configMapName),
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

function memberPod(members: MemberSettings, configMapName: string): k8s.PodSpec {
  const { parts, pod } = members;
  const initContainers = parts.flatMap((part) => part.initContainers ?? []);
  return podSpec(pod, {
    ...members.placement,
    terminationGracePeriodSeconds: pod.terminationGracePeriodSeconds,
    initContainers: initContainers.length > 0 ? initContainers : undefined,
    containers: [...members.containers, ...parts.flatMap((part) => part.containers ?? [])],
    volumes: [
      // Executable, because a server may run a script as a hook.
      { name: 'config', configMap: { name: configMapName, defaultMode: 0o555 } },
      // In memory, because it holds the passwords.
      { name: 'run', emptyDir: { medium: 'Memory', sizeLimit: k8s.Quantity.fromString('1Mi') } },
      ...(members.storage.podVolume ? [members.storage.podVolume] : []),
      ...parts.flatMap((part) => part.volumes ?? []),
    ],
  });
}
