import type { ApiObjectProps } from 'cdk8s';
import { DESCRIPTOR_ANNOTATION, k8s } from '../../core';
import { DEFAULT_CONTAINER_ANNOTATION, type Release } from '../release';
import { type MemberSettings, redisContainer, sentinelContainer } from './containers';
import { podSpec } from './pod';

/**
 * Builds the `<name>` StatefulSet. Each pod has the `redis` and `sentinel` containers, plus those
 * that the parts add.
 */
export function statefulSet(
  release: Release,
  members: MemberSettings,
  configMapName: string,
): ApiObjectProps {
  const { storage } = members;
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
      // Without `partition`, an evicted pod can return at the old revision, whose ConfigMap GitOps
      // tools have pruned.
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
      // Every Sentinel must have found the restarted member before the next one stops.
      minReadySeconds: 10,
      revisionHistoryLimit: 3,
      template: {
        metadata: {
          labels: { ...release.labels, ...members.pod.labels },
          annotations: {
            ...release.annotations,
            ...members.pod.annotations,
            [DEFAULT_CONTAINER_ANNOTATION]: 'redis',
            [DESCRIPTOR_ANNOTATION]: JSON.stringify(members.descriptor),
          },
        },
        spec: memberPod(release, members, configMapName),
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

function memberPod(release: Release, members: MemberSettings, configMapName: string): k8s.PodSpec {
  const { parts, pod } = members;
  const initContainers = parts.flatMap((part) => part.initContainers ?? []);
  return podSpec(pod, {
    ...members.placement,
    terminationGracePeriodSeconds: pod.terminationGracePeriodSeconds,
    initContainers: initContainers.length > 0 ? initContainers : undefined,
    containers: [
      redisContainer(release, members),
      sentinelContainer(release, members),
      ...parts.flatMap((part) => part.containers ?? []),
    ],
    volumes: [
      // Executable, because Sentinel runs step-down.sh itself.
      { name: 'config', configMap: { name: configMapName, defaultMode: 0o555 } },
      // In memory, because it holds the passwords.
      { name: 'run', emptyDir: { medium: 'Memory', sizeLimit: k8s.Quantity.fromString('1Mi') } },
      ...(members.storage.podVolume ? [members.storage.podVolume] : []),
      ...parts.flatMap((part) => part.volumes ?? []),
    ],
  });
}
