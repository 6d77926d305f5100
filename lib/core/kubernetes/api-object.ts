import { ApiObject, type ApiObjectProps } from 'cdk8s';
import type { Construct } from 'constructs';
import { escapeForHelm } from './helm';

/** Creates one of a release's objects. */
export function createObject(scope: Construct, id: string, manifest: ApiObjectProps): ApiObject {
  return new ApiObject(scope, id, escapeForHelm(scope, manifest));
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
