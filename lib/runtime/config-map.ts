import { createHash } from 'node:crypto';
import { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';
import { k8s, type StringMap } from '../kubernetes';

/** The annotation that keeps the variable substitution of Flux away from `${...}` in scripts. */
export const UNCHANGED_BY_FLUX = { 'kustomize.toolkit.fluxcd.io/substitute': 'disabled' };

/** A ConfigMap, and its name as cdk8s resolves it at synth. */
export interface VersionedConfigMap {
  readonly object: ApiObject;
  /** For the volume of a pod template. JSON patches can change the files, and with them the name, until synth. */
  readonly name: string;
}

/**
 * An immutable ConfigMap whose name ends with a hash of its files: `redis-config-1a2b3c4d`. A change makes a new one, so
 * the pods that run keep their files, a bad change stops at the first pod, and `kubectl rollout undo` brings back the
 * files too.
 */
export function versionedConfigMap(
  scope: Construct,
  id: string,
  metadata: k8s.ObjectMeta,
  files: StringMap,
): VersionedConfigMap {
  const named = (data: unknown) =>
    `${metadata.name}-${createHash('sha256').update(JSON.stringify(data)).digest('hex').slice(0, 8)}`;
  const sorted = Object.fromEntries(
    Object.entries(files).sort(([one], [other]) => (one < other ? -1 : 1)),
  );
  const annotations = { ...metadata.annotations, ...UNCHANGED_BY_FLUX };
  const manifest = k8s.KubeConfigMap.manifest({
    metadata: { ...metadata, name: named(sorted), annotations },
    immutable: true,
    data: sorted,
  });
  const object = new ApiObject(scope, id, manifest);
  const toJson = object.toJson.bind(object);
  object.toJson = () => {
    const json = toJson();
    return { ...json, metadata: { ...json.metadata, name: named(json.data) } };
  };
  const name = { resolve: () => object.toJson().metadata.name };
  return { object, name: name as unknown as string };
}
