// The steps that a change to a release can need. The table of changes (table.ts) names them by
// their IDs. `diff` prints them, and `apply` performs them.

import { guide } from '../command-lines';
import { objectReference, podNames, type StatefulSet, sharedSelectorLabels } from '../kube';
import { withoutDuplicates } from '../lists';
import { claimName, type RenderedRelease, redisCliCommand, requestedSize } from '../release';
import {
  type Action,
  type Change,
  EXEC_PERMISSION,
  execAction,
  isMigrating,
  kubectlAction,
  listSets,
  maxmemory,
  removedGroups,
  type StepType,
  type Topology,
} from '../topology';
import { retention } from './backups';
import { backlogSize, policy } from './memory';
import { changedJobs, missingSecrets, movedPasswords, servicesWithNewClass } from './predicates';

/** One step of a change. A step without actions is manual. */
export interface Step extends Omit<StepType, 'actions'> {
  readonly id: string;
  readonly actions: readonly Action[];
}

const removedMembers = ({ before, after }: Change) =>
  podNames(after.group, after.members, before.members);

const deleteAction = (references: string[]) =>
  kubectlAction('delete', ...references, '--ignore-not-found');

/** The kubectl flag that patches the size of a PVC. */
export const resizePatch = (storage?: string) =>
  `--patch=${JSON.stringify({ spec: { resources: { requests: { storage } } } })}`;

/** The flag that selects the members of these StatefulSets, and their PVCs. */
function selectMembers(sets: readonly StatefulSet[]): string {
  const labels = Object.entries(sharedSelectorLabels(sets));
  return `--selector=${labels.map(([key, value]) => `${key}=${value}`).join(',')}`;
}

/**
 * A client-side apply would merge the old and new selectors of another owner's Services, so a
 * server-side apply comes first. The client-side apply then records the last-applied configuration,
 * without which later applies could not remove fields.
 */
const TAKEOVER_ACTIONS: Action[] = [{ kind: 'apply', serverSide: true }, { kind: 'apply' }];

function applyActions({ before, after }: Change): Action[] {
  // A migration takes over the Services of its source.
  const endsMigration = isMigrating(before) && !isMigrating(after);
  return endsMigration ? TAKEOVER_ACTIONS : [{ kind: 'apply' }];
}

const waitAction = ({ group }: RenderedRelease) =>
  kubectlAction('rollout', 'status', `statefulset/${group}`, '--timeout=15m');

const canBackUp = ({ before }: Change) => retention(before) > 0 && before.replicas > 0;

/** Runs commands for one member after another. A replica is ready only once it has all data. */
function forEachMember(
  { group, members, memberNames }: RenderedRelease,
  listCommands: (pod: string) => string[][],
): Action {
  const condition = `--for=jsonpath={.status.readyReplicas}=${members}`;
  const wait = ['wait', `statefulset/${group}`, condition, '--timeout=15m'];
  const commands = memberNames.flatMap((pod) => [...listCommands(pod), wait]);
  return { kind: 'sequence', commands: [wait, ...commands] };
}

function deleteSnapshotActions({ after }: Change): Action[] {
  if (!after.claimTemplate) return [];
  const pods = podNames(after.group, 0, after.replicas);
  return pods.map((pod) => execAction(pod, ['rm', '-f', '/data/dump.rdb']));
}

function deleteMemberActions(change: Change): Action[] {
  const hasClaims = change.before.claimTemplate !== undefined;
  const references = removedMembers(change).flatMap((pod) =>
    hasClaims ? [`service/${pod}`, `pvc/${claimName(pod)}`] : [`service/${pod}`],
  );
  return [deleteAction(references)];
}

/** The backlog counts toward `maxmemory`, so it shrinks too. */
function evictKeyActions({ before, after }: Change): Action[] {
  const settings = {
    'maxmemory-policy': policy(after),
    'repl-backlog-size': backlogSize(after),
    maxmemory: maxmemory(after),
  };
  const words = Object.entries(settings).flat().map(String);
  const command = redisCliCommand('-e', 'CONFIG', 'SET', ...words);
  return before.memberNames.map((pod) => execAction(pod, command));
}

function labelVolumeActions({ before, after }: Change): Action[] {
  const selector = selectMembers([after.statefulSet]);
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
    return kubectlAction(verb, 'pvc', selector, '--overwrite', '--', ...edits);
  });
}

/** A group's objects are those named after it or after a member, such as the member's Service. */
function deleteGroupAction({ group, memberNames, objects }: RenderedRelease): Action {
  const names = [group, ...memberNames];
  const groupObjects = objects.filter(({ metadata }) => names.includes(metadata.name));
  const claims = memberNames.map((pod) => `pvc/${claimName(pod)}`);
  return deleteAction([...groupObjects.map(objectReference), ...claims]);
}

/** The steps that prepare for a change, before anything is applied, in execution order. */
const PREPARATION = {
  backup: { text: 'Take a backup, unless the data is disposable.' },
  'save-data': {
    text:
      'Save the data with `backup download`, because that is the only way back: ' +
      `${guide('operate/roll-back-an-upgrade')}.`,
    isNeeded: (change) => !canBackUp(change),
  },
  'check-memory': {
    text:
      'Check that `used_memory` in `INFO memory` is at least 10% below the new `maxmemory`. If ' +
      'you scale up from one member, also leave room for the replication backlog ' +
      '(`repl-backlog-size` in the new manifests). `diff` does this check when it compares with ' +
      'the cluster. If usage was higher before, drop the deleted keys from the files: ' +
      `${guide('operate/rewrite-the-data-files')}.`,
  },
  'check-growth': {
    text:
      'Load a backup into a test server that has the new engine and settings. Check that its ' +
      '`used_memory` is at least 10% below the `maxmemory` of the release.',
  },
  'empty-databases': {
    text:
      'Stop using the databases being removed, and move or delete their keys. `INFO keyspace` ' +
      'must not list them.',
  },
  'avoid-databases': { text: 'Do not use the added databases until the rollout has finished.' },
  'stop-commands': {
    text: 'Stop sending these commands until the rollout has finished.',
  },
  'stop-newer-commands': {
    text: 'Stop using the commands, options and data types that the new engine lacks.',
  },
  'stop-hincrbyfloat': { text: 'Stop sending HINCRBYFLOAT until the rollout has finished.' },
  'drop-history': {
    text:
      "Then drop the earlier writes from every member's files: " +
      `${guide('operate/rewrite-the-data-files')}.`,
    isNeeded: ({ before }) => before.isDurable,
  },
  'write-new-file': {
    text:
      'Make the running server write the file that the new pod needs: ' +
      `${guide('operate/switch-the-persistence-of-a-single-member')}.`,
  },
  'check-ca': {
    text:
      'Check that the old and new certificates have the same CA. To change the CA, see ' +
      `${guide('bring-your-own-certificates')}.`,
  },
  'client-certificates': { text: "Give every client a certificate from the release's CA." },
  'create-secrets': {
    text:
      'Create the Secret keys that the new pods need, if they do not exist yet. For a password, ' +
      `see ${guide('secure-a-release/create-the-passwords')}.`,
    actions: (change) => missingSecrets(change).map((key) => ({ kind: 'secret', key })),
  },
  'copy-passwords': {
    text: 'Copy the current passwords to their new keys.',
    actions: (change) =>
      movedPasswords(change).map(({ from, to }) => ({ kind: 'secret', key: to, sameAs: from })),
  },
} satisfies Record<string, StepType>;

/** The steps that change the release, in execution order. */
export const ROLLOUT = {
  'upgrade-backup': {
    text: 'Take a backup, which is the only way back. Pruning spares it for 30 days.',
    title: 'Taking a backup',
    needs: ['create jobs.batch'],
    isNeeded: canBackUp,
    actions: () => [{ kind: 'backup' }],
  },
  switchover: {
    text: 'Make member 0 the master, unless it already is.',
    title: 'Moving the master to the first member',
    needs: [EXEC_PERMISSION, 'delete pods'],
    actions: ({ before }) => [{ kind: 'switchover', to: `${before.group}-0` }],
  },
  'evict-keys': {
    text: 'Give the running members the new memory settings, so that they evict keys.',
    title: 'Evicting keys',
    needs: [EXEC_PERMISSION],
    actions: evictKeyActions,
  },
  'lower-min-replicas': {
    text:
      'Lower `min-replicas-to-write` on the remaining members, so that they keep accepting ' +
      'writes.',
    title: 'Lowering min-replicas-to-write',
    needs: [EXEC_PERMISSION],
    // With -e, redis-cli exits with an error if the server replies with one.
    actions: ({ after: { memberNames, minReplicas } }) =>
      memberNames.map((pod) =>
        execAction(
          pod,
          redisCliCommand('-e', 'CONFIG', 'SET', 'min-replicas-to-write', `${minReplicas}`),
        ),
      ),
  },
  'scale-down': {
    text: 'Scale down the StatefulSet, so that the new pods never see the removed members.',
    title: 'Removing the surplus pods',
    needs: ['patch statefulsets.apps --subresource=scale', 'delete pods'],
    actions: (change) => [
      kubectlAction(
        'scale',
        'statefulset',
        change.after.group,
        `--replicas=${change.after.members}`,
      ),
      // Unlike `kubectl scale`, this waits until the pods are gone.
      deleteAction(removedMembers(change).map((pod) => `pod/${pod}`)),
    ],
  },
  'expand-volumes': {
    text:
      'Expand the PVCs. If their StorageClass lacks `allowVolumeExpansion`, ' +
      'replace the PVCs one at a time after the rollout instead: ' +
      `${guide('operate/replace-a-members-volume')}.`,
    actions: ({ before, after }) =>
      before.memberNames.map((pod) =>
        kubectlAction(
          'patch',
          'pvc',
          claimName(pod),
          resizePatch(requestedSize(after.claimTemplate)),
        ),
      ),
  },
  'label-volumes': {
    text: 'Give the existing PVCs the new labels and annotations.',
    title: 'Labeling the volumes',
    needs: ['patch persistentvolumeclaims'],
    actions: labelVolumeActions,
  },
  'orphan-pods': {
    text: 'Delete the StatefulSet, but not its pods. Applying recreates it.',
    title: 'Deleting the StatefulSet, keeping its pods',
    needs: ['delete statefulsets.apps', 'create statefulsets.apps'],
    actions: ({ after }) => [
      kubectlAction('delete', 'statefulset', after.group, '--cascade=orphan'),
    ],
  },
  'delete-jobs': {
    text:
      'Delete the Job. Applying recreates it, and it runs again. If a restore or a copy has ' +
      'completed, remove the `restore` or `copy` setting instead.',
    title: 'Deleting the Job',
    needs: ['delete jobs.batch'],
    actions: (change) => [deleteAction(changedJobs(change).map(objectReference))],
  },
  'delete-services': {
    text: 'Delete the Service. Applying recreates it, with a new address.',
    title: 'Deleting the Service',
    needs: ['delete services'],
    actions: (change) => [deleteAction(servicesWithNewClass(change).map(objectReference))],
  },
  apply: {
    text: 'Apply the manifests.',
    actions: applyActions,
  },
  'restart-all': {
    text: 'Delete all pods at once.',
    title: 'Stopping all pods',
    needs: ['delete pods'],
    // The apply itself replaces a release's only pod.
    isNeeded: ({ after }) => after.groups.flatMap((group) => group.memberNames).length > 1,
    actions: ({ before, after }) => {
      // A master whose data is not on a disk would wait for new pods, which cannot copy from it.
      const options = before.isDurable ? [] : ['--grace-period=1'];
      return [kubectlAction('delete', 'pods', selectMembers(listSets(after)), ...options)];
    },
  },
  'update-clients': { text: 'Roll out the new connection settings to all clients.' },
  'restart-in-order': {
    text: 'Replace the pods in this order, each once all members are ready.',
    actions: ({ after }) => [forEachMember(after, (pod) => [['delete', 'pod', pod]])],
  },
  wait: {
    text: 'Wait for the rollout.',
    actions: ({ after }) => [waitAction(after)],
  },
  'replace-volumes': {
    text:
      'Replace the PVC and the pod of each member, once all members are ready. First delete any ' +
      'PVC that is still `Pending`, as after a wrong StorageClass, and its pod: it has no data.',
    actions: ({ after }) => [
      forEachMember(after, (pod) => [
        ['delete', 'pvc', claimName(pod), '--wait=false'],
        ['delete', 'pod', pod],
      ]),
    ],
  },
  'delete-claims': {
    text: 'Delete the old PVCs, unless you need them.',
    actions: ({ before }) => [
      deleteAction(before.memberNames.map((pod) => `pvc/${claimName(pod)}`)),
    ],
  },
  'delete-snapshots': {
    text:
      'Delete the leftover `dump.rdb` on each member. Otherwise, a restart of all pods would ' +
      'load outdated data.',
    title: 'Deleting the old snapshots',
    needs: [EXEC_PERMISSION],
    actions: deleteSnapshotActions,
  },
  'delete-members': {
    text: 'Delete the Services of the removed members, and their PVCs unless you need them.',
    actions: deleteMemberActions,
  },
  'delete-groups': {
    text: 'Delete the removed StatefulSets with their other objects and their PVCs.',
    actions: (change) => removedGroups(change).map(deleteGroupAction),
  },
} satisfies Record<string, StepType>;

export type StepId = keyof typeof PREPARATION | keyof typeof ROLLOUT;

/** All steps of a topology, as pairs of an ID and a definition, in execution order. */
export const listSteps = ({ changeSteps }: Topology): [string, StepType][] =>
  Object.entries({ ...PREPARATION, ...changeSteps, ...ROLLOUT });

/** The steps with these IDs, in execution order, except those that this change does not need. */
export function resolveSteps(ids: readonly string[], change: Change): Step[] {
  const steps: Step[] = [];
  for (const [id, type] of listSteps(change.topology)) {
    if (!ids.includes(id)) continue;
    if (type.isNeeded && !type.isNeeded(change)) continue;
    const isManual = type.actions === undefined;
    const actions = type.actions?.(change) ?? [];
    if (isManual || actions.length > 0) steps.push({ ...type, id, actions });
  }
  return steps;
}

/** @param takesOver whether the new release overwrites objects of another owner */
export function listInstallSteps(release: RenderedRelease, takesOver: boolean): Step[] {
  const secrets = release.secrets.map((key): Action => ({ kind: 'secret', key }));
  const steps: Step[] = [
    { ...PREPARATION['create-secrets'], id: 'create-secrets', actions: secrets },
    { ...ROLLOUT.apply, id: 'apply', actions: takesOver ? TAKEOVER_ACTIONS : [{ kind: 'apply' }] },
    { ...ROLLOUT.wait, id: 'wait', actions: release.groups.map(waitAction) },
  ];
  return steps.filter(({ actions }) => actions.length > 0);
}

/** Joins the steps of several groups: each step once, with the actions of all groups. */
export function joinSteps(topology: Topology, steps: readonly Step[]): Step[] {
  const joined: Step[] = [];
  for (const [id] of listSteps(topology)) {
    const occurrences = steps.filter((step) => step.id === id);
    if (occurrences.length === 0) continue;
    const actions = occurrences.flatMap((step) => step.actions);
    joined.push({ ...occurrences[0], actions: withoutDuplicates(actions) });
  }
  return joined;
}
