import { type k8s, parseDuration, type StringMap, secretName } from '../../core';
import { POD_SPEC_FIELDS, type RedisPodProps } from './pod-props';
import type { ProbesProps } from './probe-props';
import { podSecurityContext, resolveUserIds, type UserIds } from './security-context';

/** The resolved `pod` prop, shared by member, proxy and Job pods. */
export interface PodSettings {
  readonly labels: StringMap;
  readonly annotations: StringMap;
  readonly memberLabels: StringMap;
  readonly memberAnnotations: StringMap;
  readonly probes: ProbesProps;
  readonly imagePullPolicy?: string;
  readonly imagePullSecrets: string[];
  /** The props that are copied to the pod spec unchanged, such as `serviceAccountName`. */
  readonly specFields: Pick<k8s.PodSpec, (typeof POD_SPEC_FIELDS)[number]>;
  readonly ids: UserIds;
  /** Applies only to member pods. */
  readonly terminationGracePeriodSeconds: number;
}

/** The time that a member's scripts need to hand over and exit. */
export const STOP_GRACE_SECONDS = 60;

/** The `terminationGracePeriod` prop in whole seconds, or else the default. */
export function resolveGraceSeconds(
  { terminationGracePeriod }: RedisPodProps = {},
  defaultSeconds = STOP_GRACE_SECONDS,
): number {
  if (terminationGracePeriod === undefined) return defaultSeconds;
  return Math.ceil(parseDuration(terminationGracePeriod) / 1000);
}

/**
 * Resolves the pod-level settings.
 *
 * @param graceSeconds for a topology whose default differs
 * @throws if the user IDs conflict
 */
export function resolvePod(
  props: RedisPodProps = {},
  graceSeconds = resolveGraceSeconds(props),
): PodSettings {
  return {
    labels: props.labels ?? {},
    annotations: props.annotations ?? {},
    memberLabels: props.memberLabels ?? {},
    memberAnnotations: props.memberAnnotations ?? {},
    probes: props.probes ?? {},
    imagePullPolicy: props.imagePullPolicy,
    imagePullSecrets: (props.imagePullSecrets ?? []).map(secretName),
    specFields: Object.fromEntries(POD_SPEC_FIELDS.map((name) => [name, props[name]])),
    ids: resolveUserIds('pod.securityContext', props.securityContext),
    terminationGracePeriodSeconds: graceSeconds,
  };
}

/** Adds the shared settings to a member, proxy or Job pod spec. */
export function podSpec(
  { ids, imagePullSecrets, specFields }: PodSettings,
  spec: k8s.PodSpec,
): k8s.PodSpec {
  return {
    ...specFields,
    automountServiceAccountToken: false,
    // The scripts read the Services' cluster IPs from the variables that this enables.
    enableServiceLinks: true,
    securityContext: podSecurityContext(ids),
    imagePullSecrets:
      imagePullSecrets.length > 0 ? imagePullSecrets.map((name) => ({ name })) : undefined,
    ...spec,
    // Always set: Kubernetes keeps a name that an apply removes, and with it a cloud identity.
    serviceAccountName: spec.serviceAccountName ?? specFields.serviceAccountName ?? 'default',
  };
}
