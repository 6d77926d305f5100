import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { refusalText } from '../refusal';
import { VersionedConfigMap } from './config-map';

/** The releases, and the apps that contain one. */
const watched = new WeakSet<IConstruct>();

/**
 * Fails synth if one of this release's objects has the same kind, namespace and name as another
 * object in the app, because one would overwrite the other. The constructor cannot tell: the app
 * may add the other object later, or remove ours to replace it.
 */
export function refuseConflicts(release: IConstruct): void {
  const { root } = release.node;
  // One validation for all releases, because cdk8s validates the whole app for each chart.
  if (!watched.has(root)) root.node.addValidation({ validate: () => conflictsIn(root) });
  watched.add(root).add(release);
}

/** Whether a construct is a release or inside one. */
export function isOfRelease({ node }: IConstruct): boolean {
  return node.scopes.slice(1).some((each) => watched.has(each));
}

function conflictsIn(root: IConstruct): string[] {
  const seen = new Map<string, ApiObject>();
  return (root.node.findAll().filter(ApiObject.isApiObject) as ApiObject[]).flatMap((object) => {
    // The same name implies the same files. Avoid instanceof, which cdk8s makes true for every
    // ApiObject.
    if (object.constructor === VersionedConfigMap) return [];
    const identity = [object.apiGroup, object.kind, object.metadata.namespace, object.name].join();
    const other = seen.get(identity);
    seen.set(identity, object);
    if (other === undefined || ![object, other].some(isOfRelease)) return [];
    return refusalText({
      prop: 'name',
      reason:
        `there is another ${object.kind} ${object.name} in this namespace, and one would ` +
        'overwrite the other',
      got: [other.node.path, object.node.path],
      allowed: 'unique names per kind and namespace',
      fix: 'give one of them another name or namespace, or its own App for another cluster',
    });
  });
}
