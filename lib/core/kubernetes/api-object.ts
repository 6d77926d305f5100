import { ApiObject, type ApiObjectProps } from 'cdk8s';
import type { Construct, IConstruct } from 'constructs';
import { escapeForHelm } from './helm';

/** `ApiObject` keeps its manifest private, and `toJson()` would render it a second time. */
const manifests = new WeakMap<IConstruct, ApiObjectProps>();

/** Creates one of a release's objects. */
export function createObject(scope: Construct, id: string, manifest: ApiObjectProps): ApiObject {
  const object = new ApiObject(scope, id, escapeForHelm(scope, manifest));
  recordManifest(object, manifest);
  return object;
}

/** Adds an object to those that `listManifests()` finds. */
export function recordManifest(object: ApiObject, manifest: ApiObjectProps): void {
  manifests.set(object, manifest);
}

/** The manifests from which a release made its objects, without `lazy()` values or patches. */
export function listManifests(release: IConstruct): ApiObjectProps[] {
  return release.node.findAll().flatMap((construct) => manifests.get(construct) ?? []);
}

/** Creates an object from a manifest, if there is one. */
export function createOptionalObject(
  scope: Construct,
  id: string,
  manifest: ApiObjectProps | undefined,
): ApiObject | undefined {
  if (manifest === undefined) return undefined;
  return createObject(scope, id, manifest);
}

/** The spec that has a workload's pod template. A CronJob has it one level deeper. */
export function workloadSpec({ spec = {} }: ApiObjectProps) {
  return spec.jobTemplate?.spec ?? spec;
}
