// Converts a chart's label selectors and NetworkPolicy ingress rules to the peers of a release.

import { isEmpty, isTree, leaves, type Tree, treesIn, valueAt } from '../tree';
import { toText } from './notation';

/** A TCP port, which an ingress rule may give by its number or by a name. */
export interface Port {
  readonly number: number;
  readonly names: RegExp;
}

/** The peer that namespace labels and pod labels select together; none if both are unset. */
export function selectPeers(namespaceSelector: unknown, podSelector: unknown): Tree[] {
  const namespaceLabels = toLabels(namespaceSelector);
  const labels = toLabels(podSelector);
  if (namespaceLabels === undefined) return labels ? [{ pods: labels }] : [];
  // Synth must refuse a string here, but it would read `{ namespaceLabels: 'text' }` as one label.
  if (!isTree(namespaceLabels)) return [{ podsInNamespaces: namespaceLabels }];
  const podsInNamespaces = labels ? { namespaceLabels, labels } : { namespaceLabels };
  return [{ podsInNamespaces }];
}

/** Anything but a map is left for synth to refuse, because an empty map would select everything. */
function toLabels(selector: unknown): unknown {
  if (!isTree(selector)) return selector;
  return Object.fromEntries(Object.entries(selector).map(([key, value]) => [key, toText(value)]));
}

/** Whether an ingress rule applies to a port. A rule without ports applies to all of them. */
export function opensPort(rule: Tree, port: Port): boolean {
  return isEmpty(rule.ports) || treesIn(rule.ports).some((rulePort) => covers(rulePort, port));
}

function covers({ port, endPort, protocol }: Tree, { number, names }: Port): boolean {
  if ((protocol ?? 'TCP') !== 'TCP') return false;
  if (port === undefined || names.test(String(port))) return true;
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

/** Kubernetes has a rule's sources under `from`, and redis-ha under `selectors`. */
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

/** Writes a plain `ipBlock` as `addresses`, because our Helm chart has only that form. */
function toPeer(source: Tree): Tree {
  const cidr = valueAt(source, 'ipBlock.cidr');
  const hasOnlyCidr = cidr !== undefined && leaves(source).length === 1;
  return hasOnlyCidr ? { addresses: cidr } : { of: source };
}
