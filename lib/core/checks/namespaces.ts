import { Construct, type IConstruct } from 'constructs';
import { refuse } from '../refusal';
import { hasToken } from '../tokens';
import { fieldPath } from './fields';
import { readUserInput } from './user-input';

/**
 * Searches the props for Secrets and PVCs that are given as constructs, and checks that they are
 * in the release's namespace.
 *
 * @param namespace the release's namespace
 * @param path the path of `value` in the props
 * @throws if such a construct is known to be in a different namespace
 */
export function checkNamespaces(namespace: string | undefined, value: unknown, path = ''): void {
  if (namespace === undefined || typeof value !== 'object' || value === null) return;
  if (Construct.isConstruct(value)) {
    checkConstruct(namespace, value, path);
  } else if (Array.isArray(value)) {
    for (const [index, element] of value.entries())
      checkNamespaces(namespace, element, `${path}[${index}]`);
  } else {
    for (const [name, field] of Object.entries(readUserInput(value)))
      checkNamespaces(namespace, field, fieldPath(path, name));
  }
}

function checkConstruct(releaseNamespace: string, construct: IConstruct, path: string): void {
  // A construct without a namespace is assumed to be applied together with the release.
  const namespace = Object(construct).metadata?.namespace ?? releaseNamespace;
  if (namespace === releaseNamespace) return;
  // The value of an AWS CDK token is unknown until deployment.
  if (hasToken(namespace) || hasToken(releaseNamespace)) return;
  refuse({
    prop: `${path}.namespace`,
    reason:
      `the release is in namespace ${releaseNamespace}, and pods cannot use a Secret or PVC in ` +
      'another namespace',
    got: namespace,
    allowed: releaseNamespace,
    fix: "create it in the release's namespace, or pass the name of a copy there",
  });
}
