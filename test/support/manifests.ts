// The types of rendered objects, and lookups that keep them.

import type * as apps from 'kubernetes-types/apps/v1';
import type * as batch from 'kubernetes-types/batch/v1';
import type * as core from 'kubernetes-types/core/v1';
import type { ObjectMeta } from 'kubernetes-types/meta/v1';
import type * as networking from 'kubernetes-types/networking/v1';
import type * as policy from 'kubernetes-types/policy/v1';
import type * as storage from 'kubernetes-types/storage/v1';
import type { CertificateSpec } from '../../imports/cert-manager.io';
import type { ServiceMonitorSpec } from '../../imports/monitoring.coreos.com';
import type { RuleGroup } from '../../lib/metrics/alerts/object';

/**
 * Makes every field required, at any depth. So a test follows a path without `?.`: tsc checks that
 * the schema has the path, and the test fails if the object lacks it. The fields of a `status`
 * stay optional, because only fake clusters write one.
 */
type Complete<T> = {
  -readonly [Field in keyof T]-?: Field extends 'status'
    ? NonNullable<T[Field]>
    : Complete<T[Field]>;
};

/** Makes every field optional, at any depth, for a fixture with only what its test needs. */
export type DeepPartial<T> = { [Field in keyof T]?: DeepPartial<T[Field]> };

interface CustomResource<Name, Spec> {
  apiVersion: string;
  kind: Name;
  metadata: ObjectMeta;
  spec: Spec;
}

type AnyManifest = Complete<
  | apps.DaemonSet
  | apps.Deployment
  | apps.StatefulSet
  | batch.CronJob
  | batch.Job
  | core.ConfigMap
  | core.Namespace
  | core.Node
  | core.PersistentVolumeClaim
  | core.Pod
  | core.Secret
  | core.Service
  | core.ServiceAccount
  | networking.NetworkPolicy
  | policy.PodDisruptionBudget
  | storage.StorageClass
  | CustomResource<'Certificate', CertificateSpec>
  | CustomResource<'PrometheusRule', { groups: RuleGroup[] }>
  | CustomResource<'ServiceMonitor', ServiceMonitorSpec>
>;

export type Kind = AnyManifest['kind'];
/** An object of one kind, such as `Manifest<'Job'>`, or by default of any kind. */
export type Manifest<K extends Kind = Kind> = Extract<AnyManifest, { kind: K }>;
export type Fixture<K extends Kind = Kind> = DeepPartial<Manifest<K>>;
export type PodTemplate = Complete<core.PodTemplateSpec>;
export type PodSpec = Complete<core.PodSpec>;
export type Container = Complete<core.Container>;

/** Helm values, or props that may be invalid. */
export type Values = Record<string, unknown>;

export const isMap = (value: unknown): value is Values => value?.constructor === Object;

export function ofKind<K extends Kind>(objects: readonly Manifest[], kind: K): Manifest<K>[] {
  return objects.filter((object): object is Manifest<K> => object.kind === kind);
}

/** The only object of a kind, or of a kind and name. */
export function find<K extends Kind>(objects: readonly Manifest[], kind: K, name?: string) {
  const matches = objects.filter(({ metadata }) => name === undefined || metadata.name === name);
  const found = ofKind(matches, kind);
  if (found.length !== 1)
    throw new Error(`expected one ${kind} ${name ?? ''}, got ${found.length}`);
  return found[0];
}

/** The container, volume, variable or port with a name. */
export function named<T extends { name: string }>(list: readonly T[], name: string): T {
  const found = list.find((each) => each.name === name);
  if (found === undefined) throw new Error(`nothing is named ${name}`);
  return found;
}

/** The pod template of a workload, or a Pod itself; undefined for other kinds. */
export function findPodTemplate(object: Manifest): PodTemplate | undefined {
  switch (object.kind) {
    case 'Pod':
      return object;
    case 'CronJob':
      return object.spec.jobTemplate.spec.template;
    case 'DaemonSet':
    case 'Deployment':
    case 'Job':
    case 'StatefulSet':
      return object.spec.template;
    default:
      return undefined;
  }
}

export function podSpec(workload: Manifest): PodSpec {
  const template = findPodTemplate(workload);
  if (template === undefined) throw new Error(`a ${workload.kind} has no pods`);
  return template.spec;
}

/** The files that a workload's pods have in /etc/redis. */
export function mountedFiles(
  objects: readonly Manifest[],
  workload: Manifest,
): Record<string, string> {
  const { sources } = named(podSpec(workload).volumes, 'config').projected;
  const configMaps = sources.map(({ configMap }) => find(objects, 'ConfigMap', configMap.name));
  return Object.assign({}, ...configMaps.map(({ data }) => data));
}

/** An object in the namespace `shop`, with only the fields that a test needs. */
export function fixture<K extends Kind>(kind: K, name: string, fields?: NoInfer<Fixture<K>>) {
  const { metadata, ...rest } = (fields ?? {}) as Fixture;
  return { ...rest, kind, metadata: { name, namespace: 'shop', ...metadata } } as Manifest<K>;
}
