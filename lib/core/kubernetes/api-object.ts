import { ApiObject, type ApiObjectProps } from 'cdk8s';
import type { Construct, IConstruct } from 'constructs';
import { refusalText } from '../refusal';
import { escapeForHelm } from './helm';
import { findSizeRefusal } from './size-limits';

/** `ApiObject` keeps its manifest private, and `toJson()` would render it a second time. */
const manifests = new WeakMap<IConstruct, ApiObjectProps>();

/** Creates one of a release's objects. */
export function createObject(scope: Construct, id: string, manifest: ApiObjectProps): ApiObject {
  const object = new ApiObject(scope, id, escapeForHelm(scope, manifest));
  recordManifest(object, manifest);
  // Measured only once, because cdk8s validates the whole app again for each chart.
  const errors = listSizeErrors(manifest);
  object.node.addValidation({ validate: () => errors });
  return object;
}

/** The error with which synth fails if an object is too large for Kubernetes. */
export function listSizeErrors(manifest: ApiObjectProps): string[] {
  const refusal = findSizeRefusal(manifest);
  return refusal ? [refusalText(refusal)] : [];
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
