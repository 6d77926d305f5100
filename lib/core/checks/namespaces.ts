import { Construct } from 'constructs';
import { hasToken, refuse } from '../refusal';

/**
 * Checks each Secret and PVC that the props refer to by its construct. A class like `Auth` keeps
 * the arguments of its factory as `_given`.
 *
 * @throws if one is known to be in another namespace than the release
 */
export function checkNamespaces(namespace: string | undefined, value: unknown, path = ''): void {
  if (namespace === undefined || typeof value !== 'object' || value === null) return;
  if (Construct.isConstruct(value)) {
    const other = Object(value).metadata?.namespace ?? namespace;
    if (other === namespace || hasToken([namespace, other])) return;
    refuse({
      prop: `${path}.namespace`,
      reason:
        `the release is in namespace ${namespace}, and pods cannot use a Secret or PVC in ` +
        'another namespace',
      got: other,
      allowed: namespace,
      fix: "create it in the release's namespace, or pass the name of a copy there",
    });
  }
  const isList = Array.isArray(value);
  const fields = isList || value.constructor === Object ? value : Object(value)._given;
  for (const [key, each] of Object.entries(fields ?? {}))
    checkNamespaces(namespace, each, isList ? `${path}[${key}]` : `${path}${path && '.'}${key}`);
}
