import {
  DEFAULT_CONTAINER_ANNOTATION,
  DESCRIPTOR_ANNOTATION,
  type k8s,
  objectName,
  parseDuration,
  SECONDS,
  type StringMap,
  secretName,
  userAnnotations,
  userLabels,
} from '../../core';
import type { Release } from '../release';
import type { RedisPodProps } from './pod-props';
import { podSecurityContext, resolveUserIds, type UserIds } from './security-context';

/** The resolved `pod` prop, shared by member, proxy and Job pods. */
export interface PodSettings {
  readonly labels: StringMap;
  readonly annotations: StringMap;
  readonly imagePullPolicy?: string;
  readonly imagePullSecrets: string[];
  readonly serviceAccountName?: string;
  readonly ids: UserIds;
  /** Applies only to member pods. */
  readonly terminationGracePeriodSeconds: number;
}

/**
 * Resolves the pod-level settings.
 *
 * @throws if a label or annotation is invalid or the release sets it, or another value is invalid
 */
export function resolvePod(release: Release, props: RedisPodProps = {}): PodSettings {
  const gracePeriod = parseDuration(
    'pod.terminationGracePeriod',
    props.terminationGracePeriod ?? '60s',
    {
      ...SECONDS,
      minimum: '60s',
      example: '90s',
      below:
        'the pod would be killed before its replicas catch up, and acknowledged writes would ' +
        'be lost',
    },
  );
  const account = props.serviceAccountName;
  return {
    labels: userLabels('pod.labels', props.labels ?? {}, release.versionedLabels),
    annotations: userAnnotations('pod.annotations', props.annotations ?? {}, [
      DEFAULT_CONTAINER_ANNOTATION,
      DESCRIPTOR_ANNOTATION,
    ]),
    imagePullPolicy: props.imagePullPolicy,
    imagePullSecrets: (props.imagePullSecrets ?? []).map((name, index) =>
      secretName(`pod.imagePullSecrets[${index}]`, name),
    ),
    serviceAccountName:
      account === undefined ? undefined : objectName('pod.serviceAccountName', account),
    ids: resolveUserIds('pod.securityContext', props.securityContext),
    terminationGracePeriodSeconds: Math.ceil(gracePeriod / 1000),
  };
}

/** Adds the shared settings to a member, proxy or Job pod spec. */
export function podSpec(
  { ids, imagePullSecrets, serviceAccountName }: PodSettings,
  spec: k8s.PodSpec,
): k8s.PodSpec {
  return {
    serviceAccountName,
    automountServiceAccountToken: false,
    // Provides the environment variables with the Services' cluster IPs.
    enableServiceLinks: true,
    securityContext: podSecurityContext(ids),
    imagePullSecrets:
      imagePullSecrets.length > 0 ? imagePullSecrets.map((name) => ({ name })) : undefined,
    ...spec,
  };
}
