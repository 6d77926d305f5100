// The types of the Kubernetes objects that kubectl returns.

import type * as apps from 'kubernetes-types/apps/v1';
import type * as batch from 'kubernetes-types/batch/v1';
import type * as core from 'kubernetes-types/core/v1';
import type { ObjectMeta } from 'kubernetes-types/meta/v1';
import type * as networking from 'kubernetes-types/networking/v1';
import type * as storage from 'kubernetes-types/storage/v1';
import { SIZE_UNITS, toBaseUnit } from '../../lib/internal';

export type { Container, ContainerStatus, PodSpec } from 'kubernetes-types/core/v1';

/** Makes fields required. The schema has all as optional, even those that are always set. */
type With<T, Field extends keyof T> = T & Required<Pick<T, Field>>;

/** An object as the API server returns it: with its metadata, and with these fields. */
type Stored<T, Field extends keyof T = never> = With<T, Field> & {
  apiVersion: string;
  kind: string;
  metadata: With<ObjectMeta, 'name' | 'namespace' | 'uid' | 'creationTimestamp'>;
};

/** A kind of which the command line reads little or nothing besides the metadata. */
type Opaque<Name extends string, Spec = object> = Stored<{ kind: Name; spec: Spec }>;

export type PodTemplate = With<core.PodTemplateSpec, 'metadata' | 'spec'>;
type Replicated = { spec: { replicas: number; template: PodTemplate } };

export type Pod = Stored<core.Pod, 'spec' | 'status'>;
export type Node = Stored<core.Node>;
export type Service = Stored<core.Service, 'spec'>;
export type Secret = Stored<core.Secret>;
export type NetworkPolicy = Stored<networking.NetworkPolicy, 'spec'>;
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
  secrets: Secret;
  configmaps: Stored<core.ConfigMap>;
  services: Service;
  serviceaccounts: Stored<core.ServiceAccount>;
  persistentvolumeclaims: Claim;
  storageclasses: Stored<storage.StorageClass>;
  'statefulsets.apps': StatefulSet;
  'deployments.apps': Deployment;
  'daemonsets.apps': Stored<apps.DaemonSet>;
  'controllerrevisions.apps': Stored<apps.ControllerRevision> & { data: Replicated };
  'jobs.batch': Job;
  'cronjobs.batch': CronJob;
  'networkpolicies.networking.k8s.io': NetworkPolicy;
  'poddisruptionbudgets.policy': Opaque<'PodDisruptionBudget'>;
  'priorityclasses.scheduling.k8s.io': Opaque<'PriorityClass'>;
  'runtimeclasses.node.k8s.io': Opaque<'RuntimeClass'>;
  'servicemonitors.monitoring.coreos.com': Opaque<'ServiceMonitor'>;
  'prometheusrules.monitoring.coreos.com': Opaque<'PrometheusRule'>;
  'certificates.cert-manager.io': Opaque<'Certificate', { secretName: string; issuerRef: object }>;
}

export type Resource = keyof Resources;
/** Any object that can be part of a manifest. */
export type KubeObject = Resources[Exclude<Resource, 'controllerrevisions.apps'>];

/** The objects of one kind in a mixed list. */
export function filterKind<Kind extends KubeObject['kind']>(
  objects: readonly KubeObject[],
  kind: Kind,
) {
  type OfKind = Extract<KubeObject, { kind: Kind }>;
  return objects.filter((object): object is OfKind => object.kind === kind);
}

/** One of the conditions in an object's status. */
export const findCondition = (object: Pod | Node | Job | undefined, name: string) =>
  object?.status?.conditions?.find(({ type }) => type === name);

/** The bytes in a Kubernetes quantity, such as 2048 for `2Ki`. NaN for any other text. */
export function parseQuantity(text: unknown): number {
  const quantity = String(text);
  // The API server writes a fraction in thousandths. A prop cannot have that suffix.
  if (/^[\d.]+m$/.test(quantity)) return Number.parseFloat(quantity) / 1000;
  return toBaseUnit(quantity, SIZE_UNITS);
}

export const deletesItsClaims = ({ spec }: StatefulSet) =>
  spec.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete';
