// The names and values that the steps of a change act on. The Helm chart has the same steps, with a
// placeholder for each of these (tools/chart/changes.ts).

import { formatSelector, objectReference, podNames, sharedSelectorLabels } from '../kube';
import { claimName, type RenderedRelease, requestedSize, type SecretKey } from '../release';
import {
  type Change,
  endsMigration,
  type GroupState,
  listSets,
  type MemberVolume,
  maxmemory,
  type PasswordAction,
} from '../topology';
import { backlogSize, policy } from './memory';
import {
  canGenerate,
  changedJobs,
  isBusKey,
  missingSecrets,
  movedPasswords,
  needsNewVolumes,
  servicesWithNewClass,
} from './predicates';

/** One replica group in a change. */
export interface Subject {
  /** The name of the release. */
  readonly name: string;
  /** The name of the StatefulSet. */
  readonly group: string;
  readonly members: string;
  /** The label selector of all members of the release, and of their PVCs. */
  readonly selector: string;
  /** The pods after the change. */
  readonly pods: readonly string[];
  readonly oldPods: readonly string[];
  readonly removedPods: readonly string[];
  /** The flags with which to delete all pods at once. */
  readonly stopOptions: readonly string[];
  readonly minReplicas: string;
  /** The pods that run with a lower value than that. */
  readonly loweredPods: readonly string[];
  /** The arguments of a CONFIG SET. */
  readonly memorySettings: readonly string[];
  readonly volumeSize: string;
  /** The pods whose PVCs get that size. */
  readonly toExpand: readonly string[];
  readonly toReplace: readonly MemberVolume[];
  /** All StatefulSets of the release, if it moves to another kind of volume. */
  readonly movingGroups: readonly string[];
  /** The pods that have a PVC after the change. */
  readonly podsWithClaims: readonly string[];
  /** The PVCs that the members get, and that may hold data from before their emptyDirs. */
  readonly earlierClaims: readonly string[];
  /** The PVCs that no member uses after the change. */
  readonly unusedClaims: readonly string[];
  /** The arguments for kubectl that update the labels and annotations of the PVCs. */
  readonly claimEdits: readonly (readonly string[])[];
  /** The passwords that are new, or that move to another key. */
  readonly passwords: readonly PasswordAction[];
  /** The missing keys that only the user can create, such as a certificate. */
  readonly otherKeys: readonly SecretKey[];
  /** The Jobs and Services that must be recreated, such as `job/redis-verify`. */
  readonly jobs: readonly string[];
  readonly services: readonly string[];
  /** Whether the apply overwrites objects of another owner. */
  readonly takesOver: boolean;
}

/** Undefined if the change compares two files. */
export const findState = ({ after, live }: Change): GroupState | undefined =>
  live.groups?.get(after.group);

export function describeSubject(change: Change): Subject {
  const { before, after, live } = change;
  const state = findState(change);
  const pods = podNames(after.group, 0, after.replicas);
  const selector = selectMembers(after.groups);
  const keys = missingSecrets(change);
  const exists = (claim: string) => state?.claims.includes(claim) ?? true;
  return {
    name: after.name,
    group: after.group,
    members: String(after.members),
    selector,
    pods,
    oldPods: before.memberNames,
    removedPods: podNames(after.group, after.members, before.members),
    // A master whose data is not on a disk would wait for new pods, which cannot copy from it.
    stopOptions: before.isDurable ? [] : ['--grace-period=1'],
    minReplicas: String(after.minReplicas),
    loweredPods: state?.loweredPods ?? [],
    memorySettings: listMemorySettings(after),
    volumeSize: requestedSize(after.claimTemplate) ?? '',
    toExpand: state?.toExpand ?? before.memberNames,
    toReplace:
      state?.toReplace ?? pods.map((pod) => ({ pod, isOnEmptyDir: !before.claimTemplate })),
    movingGroups: isMove(change) ? after.groups.map(({ group }) => group) : [],
    podsWithClaims: after.claimTemplate ? pods : [],
    earlierClaims: state ? listEarlierClaims(state) : pods.map(claimName),
    unusedClaims: listUnusedClaims(change).filter(exists),
    claimEdits: listClaimEdits(change),
    passwords: [
      ...keys
        .filter((key) => canGenerate(after, key))
        .map((key) => ({ key, isBusKey: isBusKey(after, key) })),
      ...movedPasswords(change).map(({ from, to }) => ({ key: to, sameAs: from })),
    ].map((password) => ({ kind: 'password', ...password })),
    otherKeys: keys.filter((key) => !canGenerate(after, key)),
    jobs: changedJobs(change).map(objectReference),
    services: servicesWithNewClass(change).map(objectReference),
    // A migration takes over the Services of its source.
    takesOver: live.takesOver === true || endsMigration(change),
  };
}

function isMove(change: Change): boolean {
  const states = [...(change.live.groups?.values() ?? [])];
  if (states.length > 0) return states.some((state) => state.isMove);
  return change.after.claimTemplate !== undefined && needsNewVolumes(change);
}

const selectMembers = (groups: readonly RenderedRelease[]): string =>
  formatSelector(sharedSelectorLabels(groups.map(({ statefulSet }) => statefulSet)));

/** The backlog counts toward `maxmemory`, so it shrinks too. */
function listMemorySettings(release: RenderedRelease): string[] {
  const settings = {
    'maxmemory-policy': policy(release),
    'repl-backlog-size': backlogSize(release),
    maxmemory: maxmemory(release),
  };
  return Object.entries(settings).flat().map(String);
}

export const listEarlierClaims = ({ toReplace }: GroupState): string[] =>
  toReplace.filter(({ isEarlier }) => isEarlier).map(({ pod }) => claimName(pod));

/** Without those that Kubernetes deletes. */
function listUnusedClaims({ before, after }: Change): string[] {
  const groupsAfter = listSets(after).map(({ metadata }) => metadata.name);
  const stillUsed = after.claimTemplate ? after.groups.flatMap((group) => group.memberNames) : [];
  return before.groups.flatMap(({ group, claimTemplate, memberNames, statefulSet }) => {
    const retention = statefulSet.spec.persistentVolumeClaimRetentionPolicy;
    const rule = groupsAfter.includes(group) ? retention?.whenScaled : retention?.whenDeleted;
    if (claimTemplate === undefined || (after.claimTemplate && rule === 'Delete')) return [];
    return memberNames.filter((pod) => !stillUsed.includes(pod)).map(claimName);
  });
}

function listClaimEdits({ before, after }: Change): string[][] {
  const selector = `--selector=${selectMembers([after])}`;
  return (['labels', 'annotations'] as const).flatMap((field) => {
    const [old, wanted] = [before, after].map(
      (side) => side.claimTemplate?.metadata?.[field] ?? {},
    );
    const changed = Object.keys(wanted).filter((key) => wanted[key] !== old[key]);
    const removed = Object.keys(old).filter((key) => !Object.hasOwn(wanted, key));
    const edits = [
      ...changed.map((key) => `${key}=${wanted[key]}`),
      ...removed.map((key) => `${key}-`),
    ];
    if (edits.length === 0) return [];
    const verb = field === 'labels' ? 'label' : 'annotate';
    return [[verb, 'pvc', selector, '--overwrite', '--', ...edits]];
  });
}
