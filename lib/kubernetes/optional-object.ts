import { ApiObject, type ApiObjectProps } from 'cdk8s';
import type { Construct } from 'constructs';

/** The object of a manifest; undefined if the release has no such object. */
export function optionalObject(
  scope: Construct,
  id: string,
  manifest: ApiObjectProps | undefined,
): ApiObject | undefined {
  return manifest && new ApiObject(scope, id, manifest);
}
