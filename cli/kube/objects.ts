import type * as apps from 'kubernetes-types/apps/v1';
import type * as batch from 'kubernetes-types/batch/v1';
import type * as core from 'kubernetes-types/core/v1';
import type { ObjectMeta } from 'kubernetes-types/meta/v1';
import type * as networking from 'kubernetes-types/networking/v1';
import type * as storage from 'kubernetes-types/storage/v1';

export type { Container, ContainerStatus, PodSpec } from 'kubernetes-types/core/v1';

/** The schema makes every field optional, even those that the API server always fills in. */
type With<T, Field extends keyof T> = T & Required<Pick<T, Field>>;

type Stored<T, Field extends keyof T = never> = With<T, Field> & {
  apiVersion: string;
  kind: string;
  metadata: With<ObjectMeta, 'name' | 'namespace' | 'uid' | 'creationTimestamp'>;
};

type Other<Name extends string, Spec = object> = Stored<{ kind: Name; spec: Spec }>;

export type PodTemplate = With<core.PodTemplateSpec, 'metadata' | 'spec'>;
type Replicated = { spec: { replicas: number; template: PodTemplate } };

export type Pod = Stored<core.Pod, 'spec' | 'status'>;
export type Node = Stored<core.Node>;
export type Claim = Stored<core.PersistentVolumeClaim, 'spec'>;
export type StatefulSet = Stored<apps.StatefulSet> & Replicated;
export type Deployment = Stored<apps.Deployment, 'status'> & Replicated;
export type Job = Stored<batch.Job, 'spec' | 'status'>;
export type CronJob = Stored<batch.CronJob> & {
  spec: { jobTemplate: { spec: { template: PodTemplate } } };
};

/** The objects on a cluster, by the name that kubectl has for their kind. */
export interface Resources {
  pods: Pod;
  nodes: Node;
  namespaces: Stored<core.Namespace>;
  events: Stored<core.Event>;
  secrets: Stored<core.Secret>;
  configmaps: Stored<core.ConfigMap>;
  services: Stored<core.Service, 'spec'>;
  serviceaccounts: Stored<core.ServiceAccount>;
  persistentvolumeclaims: Claim;
  storageclasses: Stored<storage.StorageClass>;
  'statefulsets.apps': StatefulSet;
  'deployments.apps': Deployment;
  'daemonsets.apps': Stored<apps.DaemonSet>;
  'controllerrevisions.apps': Stored<apps.ControllerRevision> & { data: Replicated };
  'jobs.batch': Job;
  'cronjobs.batch': CronJob;
  'networkpolicies.networking.k8s.io': Stored<networking.NetworkPolicy, 'spec'>;
  'poddisruptionbudgets.policy': Other<'PodDisruptionBudget'>;
  'servicemonitors.monitoring.coreos.com': Other<'ServiceMonitor'>;
  'prometheusrules.monitoring.coreos.com': Other<'PrometheusRule'>;
  'certificates.cert-manager.io': Other<'Certificate', { secretName: string; issuerRef: object }>;
}

export type Resource = keyof Resources;
/** Any object that can be part of a manifest. */
export type KubeObject = Resources[Exclude<Resource, 'controllerrevisions.apps'>];

/** The objects of one kind in a mixed list. */
export const filterKind = <Kind extends KubeObject['kind']>(
  objects: readonly KubeObject[],
  kind: Kind,
) => objects.filter((each): each is Extract<KubeObject, { kind: Kind }> => each.kind === kind);

export const COMPONENT_LABEL = 'app.kubernetes.io/component';

/** One of the conditions in an object's status. */
export const findCondition = (object: Pod | Node | Job | undefined, name: string) =>
  object?.status?.conditions?.find(({ type }) => type === name);

/** The bytes in a Kubernetes quantity; NaN if it is none. */
export function bytes(text: unknown): number {
  const [, digits, prefix, binary] = /^([\d.]+)([mkKMGTP]?)(i?)$/.exec(String(text)) ?? [];
  if (prefix === 'm') return Number(digits) / 1000;
  const power = prefix ? 'KMGTP'.indexOf(prefix.toUpperCase()) + 1 : 0;
  return Number(digits) * (binary ? 1024 : 1000) ** power;
}
