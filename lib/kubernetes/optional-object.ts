import { ApiObject, type ApiObjectProps } from 'cdk8s';
import type { Construct } from 'constructs';

/** Creates an object from a manifest, if there is one. */
export function optionalObject(
  scope: Construct,
  id: string,
  manifest: ApiObjectProps | undefined,
): ApiObject | undefined {
  return manifest && new ApiObject(scope, id, manifest);
}
