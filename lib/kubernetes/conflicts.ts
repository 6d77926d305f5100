import { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';
import type { Refusal } from '../refusal';
import { VersionedConfigMap } from './config-map';

/**
 * A refusal for each object of the app that has the kind, namespace and name of an object inside
 * this construct. The one applied last would replace the other.
 */
export function conflictsOf(construct: Construct): Refusal[] {
  const own = objectsIn(construct);
  const names = new Set(own.map(({ name }) => name));
  const isConflict = (other: ApiObject) =>
    names.has(other.name) &&
    own.some((each) => each !== other && identity(each) === identity(other));
  return objectsIn(construct.node.root)
    .filter(isConflict)
    .map((other) => ({
      prop: 'name',
      reason: `there is another ${other.kind} ${other.name} in this namespace, and one would replace the other`,
      got: other.node.path,
      allowed: 'every kind and name once in a namespace',
      fix: 'give one of them another name or namespace, or an App of its own if it is for another cluster',
    }));
}

// Two versioned ConfigMaps with one name have the same files, so neither is lost. Not by instanceof,
// which cdk8s makes true for every ApiObject.
function objectsIn(scope: Construct): ApiObject[] {
  return scope.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .filter((each) => each.constructor !== VersionedConfigMap) as ApiObject[];
}

function identity({ apiGroup, kind, name, metadata }: ApiObject): string {
  return [apiGroup, kind, metadata.namespace, name].join(' ');
}
