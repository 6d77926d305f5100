// Converts a chart's label selectors and NetworkPolicy ingress rules to the peers of a release.

import { isEmpty, isTree, leaves, type Tree, treesIn, valueAt } from '../tree';
import { toText } from './notation';

/** A TCP port, which an ingress rule may give by its number or by a name. */
export interface Port {
  readonly number: number;
  readonly namePattern: RegExp;
}

/**
 * The peer that namespace labels and pod labels select together; none if both are unset. Pod labels
 * alone give `{ pods: { app: 'web' } }`, and both give
 * `{ podsInNamespaces: { namespaceLabels, labels } }`.
 */
export function selectPeers(namespaceSelector: unknown, podSelector: unknown): Tree[] {
  const namespaceLabels = toLabels(namespaceSelector);
  const labels = toLabels(podSelector);
  if (namespaceLabels === undefined) return labels ? [{ pods: labels }] : [];
  // A selector that is not a map is passed on bare, so that synth refuses it. Wrapped as
  // `{ namespaceLabels: 'text' }`, it would be accepted as a label named namespaceLabels.
  if (!isTree(namespaceLabels)) return [{ podsInNamespaces: namespaceLabels }];
  const podsInNamespaces = labels ? { namespaceLabels, labels } : { namespaceLabels };
  return [{ podsInNamespaces }];
}

/**
 * Converts a selector's values to strings. A selector that is not a map is returned unchanged, for
 * synth to refuse: replacing it with an empty map would select everything.
 */
function toLabels(selector: unknown): unknown {
  if (!isTree(selector)) return selector;
  return Object.fromEntries(Object.entries(selector).map(([key, value]) => [key, toText(value)]));
}

/** Whether an ingress rule applies to a port. A rule without ports applies to all of them. */
export function opensPort(rule: Tree, port: Port): boolean {
  return (
    isEmpty(rule.ports) || treesIn(rule.ports).some((rulePort) => includesPort(rulePort, port))
  );
}

/** Whether an element of an ingress rule's `ports` includes a port. */
function includesPort(rulePort: Tree, { number, namePattern }: Port): boolean {
  const { port, endPort, protocol } = rulePort;
  const isTcp = (protocol ?? 'TCP') === 'TCP';
  if (!isTcp) return false;
  const includesAllPorts = port === undefined;
  if (includesAllPorts || namePattern.test(String(port))) return true;
  return Number(port) <= number && number <= Number(endPort ?? port);
}

/**
 * The peers that ingress rules admit to a port.
 *
 * @param everybody the peers that stand for a rule that does not restrict its sources
 */
export function listAdmittedPeers(
  rules: readonly Tree[],
  port: Port,
  everybody: readonly Tree[],
): Tree[] {
  return rules
    .filter((rule) => opensPort(rule, port))
    .flatMap((rule) => listPeers(rule, everybody));
}

/** The peers of an ingress rule. Kubernetes lists them under `from`, redis-ha under `selectors`. */
function listPeers(
  { from, selectors, ...otherFields }: Tree,
  everybody: readonly Tree[],
): readonly Tree[] {
  const sources = from ?? selectors;
  if (!isEmpty(sources)) return treesIn(sources).map(toPeer);
  // An unknown field may be a misspelled `from`, so such a rule must not admit everybody.
  const hasUnknownField = Object.keys(otherFields).some((field) => field !== 'ports');
  return hasUnknownField ? [] : everybody;
}

/**
 * Writes `{ ipBlock: { cidr } }` as `{ addresses: cidr }`, because our Helm chart has only that
 * form for it. Any other source is passed on as it is, under `of`.
 */
function toPeer(source: Tree): Tree {
  const cidr = valueAt(source, 'ipBlock.cidr');
  const hasOnlyCidr = cidr !== undefined && leaves(source).length === 1;
  return hasOnlyCidr ? { addresses: cidr } : { of: source };
}
