import {
  type k8s,
  objectName,
  parseDuration,
  SECONDS,
  type StringMap,
  secretName,
  userAnnotations,
  userLabels,
} from '../kubernetes';
import { DEFAULT_CONTAINER_ANNOTATION, type Release } from '../release';
import type { RedisPodProps } from './pod-props';
import { podSecurityContext, resolveUserIds, type UserIds } from './security-context';

/**
 * What all pods of a release have in common, resolved from the prop `pod`: members, proxies and
 * Jobs.
 */
export interface PodSettings {
  readonly labels: StringMap;
  readonly annotations: StringMap;
  readonly imagePullPolicy?: string;
  readonly imagePullSecrets: string[];
  readonly serviceAccountName?: string;
  readonly ids: UserIds;
  /** Only for the pods of the members. */
  readonly terminationGracePeriodSeconds: number;
}

/**
 * Resolves the settings of the pods as a whole.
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
        'the pod would be killed before its replicas have everything, and acknowledged writes would be lost',
    },
  );
  const account = props.serviceAccountName;
  return {
    labels: userLabels('pod.labels', props.labels ?? {}, release.versionedLabels),
    annotations: userAnnotations('pod.annotations', props.annotations ?? {}, [
      DEFAULT_CONTAINER_ANNOTATION,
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

/** The spec of a pod of the release: of a member, a proxy or a Job. */
export function podSpec(
  { ids, imagePullSecrets, serviceAccountName }: PodSettings,
  spec: k8s.PodSpec,
): k8s.PodSpec {
  return {
    serviceAccountName,
    automountServiceAccountToken: false,
    // Gives each container the variables with the addresses of the Services.
    enableServiceLinks: true,
    securityContext: podSecurityContext(ids),
    imagePullSecrets:
      imagePullSecrets.length > 0 ? imagePullSecrets.map((name) => ({ name })) : undefined,
    ...spec,
  };
}
