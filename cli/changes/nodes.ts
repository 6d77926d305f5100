// Predicts whether the scheduler finds a node for each member.

import type { Taint, Toleration } from 'kubernetes-types/core/v1';
import { CommandError } from '../errors';
import {
  findCondition,
  ignoreFailure,
  type Kubectl,
  type Node,
  objectNames,
  type PodSpec,
  selects,
} from '../kube';
import type { RenderedRelease } from '../release';
import { counted } from '../units';

const SHARING_FIX = 'let members share a node with placement.antiAffinity: PREFERRED';
const FORCE_FIX = 'use --force if an autoscaler adds nodes';

/** Checks that there are enough nodes for the members' placement. */
export async function checkNodes(kubectl: Kubectl, release: RenderedRelease): Promise<void> {
  const nodes = await kubectl.list('nodes').catch(ignoreFailure('forbidden'));
  if (nodes === undefined) return;
  const { name, members, pod, antiAffinityKey } = release;
  const selected = nodes.filter((node) => isSelected(node, pod));
  const usable = selected.filter((node) => isUsable(node, pod));
  if (usable.length === 0) {
    throw new CommandError(
      `the cluster has no node that can run the pods of ${name}; change placement, or ${FORCE_FIX}`,
    );
  }

  // With anti-affinity, each member needs its own topology domain, such as a node or a zone.
  const available = new Set(usable.map((node) => topologyDomain(node, antiAffinityKey))).size;
  if (available >= members) return;
  const unit = antiAffinityKey?.endsWith('/zone') ? 'zone' : 'node';
  const needed = counted(members, unit);
  const shortage = `${name} needs ${needed}, and the cluster has ${available} that can run its pods`;
  const fixes = `add nodes, ${SHARING_FIX}, or ${FORCE_FIX}`;
  if (antiAffinityKey !== undefined) throw new CommandError(`${shortage}; ${fixes}`);

  // A spread gives no node a second member while another has none, even one that can't run any.
  const unusable = selected.filter((node) => !usable.includes(node));
  if (!release.spreadsOverNodes || unusable.length === 0) return;
  throw new CommandError(
    `${shortage}. Members do not share a node while another is tainted, cordoned or down ` +
      `(${objectNames(unusable)}); ${fixes}`,
  );
}

/** The value of a node's topology label. Without that label, the node is a domain of its own. */
function topologyDomain({ metadata }: Node, topologyKey: string | undefined): string {
  if (topologyKey === undefined) return metadata.name;
  return metadata.labels?.[topologyKey] ?? metadata.name;
}

/** Whether a node matches the pod's node selector and its required node affinity. */
function isSelected({ metadata }: Node, { nodeSelector, affinity }: PodSpec): boolean {
  const { name, labels = {} } = metadata;
  if (!selects({ matchLabels: nodeSelector }, labels)) return false;
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  if (required === undefined) return true;
  // The only field that a term can match is the node's name.
  return required.nodeSelectorTerms.some(
    ({ matchExpressions, matchFields }) =>
      selects({ matchExpressions }, labels) &&
      selects({ matchExpressions: matchFields }, { 'metadata.name': name }),
  );
}

function isUsable(node: Node, { tolerations = [] }: PodSpec): boolean {
  const isNodeReady = findCondition(node, 'Ready')?.status === 'True';
  const areTaintsTolerated = (node.spec?.taints ?? [])
    .filter(({ effect }) => effect !== 'PreferNoSchedule')
    .every((taint) => tolerations.some((toleration) => tolerates(toleration, taint)));
  return isNodeReady && areTaintsTolerated;
}

/** A toleration without a key matches every key, and one without an effect every effect. */
function tolerates({ key, operator, value = '', effect }: Toleration, taint: Taint): boolean {
  if (key && key !== taint.key) return false;
  if (effect && effect !== taint.effect) return false;
  return operator === 'Exists' || value === (taint.value ?? '');
}
