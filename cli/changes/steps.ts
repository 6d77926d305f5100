// The steps that a change to a release can need, in their order. The table of changes (table.ts)
// names them by their IDs. `diff` and the Helm chart print them, and `apply` performs them.

import { guide } from '../command-lines';
import { withoutDuplicates } from '../lists';
import { claimName, formatKey, isSameKey } from '../release';
import {
  type Action,
  type Change,
  configureActions,
  EXEC_PERMISSION,
  execAction,
  type GroupState,
  isMigrating,
  kubectlAction,
  type PasswordAction,
  type Phase,
  type Step,
  type StepRequest,
  type StepType,
  type Topology,
} from '../topology';
import { retention } from './backups';
import { describeSubject, findState, listEarlierClaims, type Subject } from './subject';

export { type Phase, prerequisite, type Step } from '../topology';

type SharedStep = StepType<Change, Subject>;

export const isPrerequisite = ({ isManual, phase }: Step): boolean =>
  isManual === true && phase === 'prepare';

/** The actions of one kind, in their order. */
export function listActions<Kind extends Action['kind']>(steps: readonly Step[], kind: Kind) {
  return steps
    .flatMap(({ actions }) => actions)
    .filter((action): action is Extract<Action, { kind: Kind }> => action.kind === kind);
}

export const deleteActions = (references: readonly string[], ...flags: string[]): Action[] =>
  references.length === 0
    ? []
    : [kubectlAction('delete', ...references, ...flags, '--ignore-not-found')];

/** The arguments for kubectl that change the size of a member's PVC. */
export function resizeArguments(pod: string, storage?: string): string[] {
  const patch = { spec: { resources: { requests: { storage } } } };
  return ['patch', 'pvc', claimName(pod), `--patch=${JSON.stringify(patch)}`];
}

const canBackUp = ({ before }: Change) => retention(before) > 0 && before.replicas > 0;

/** Once the manifests are applied, a backup would have the new format, whatever the master runs. */
const isBeforeUpgrade = ({ hasOldEngine }: GroupState, { isAsked }: StepRequest<Change>) =>
  isAsked && hasOldEngine;

const isBeforeScaling = ({ mustScale }: GroupState, { isAsked }: StepRequest<Change>) =>
  isAsked && mustScale;

/** Whether each pod can be replaced together with its volume, so that it restarts only once. */
function replacesInOnePass(state: GroupState, { change, askedIds }: StepRequest<Change>): boolean {
  const { before, after } = change;
  if (state.isMove) return true;
  const needsOwnRollout =
    before.members !== after.members ||
    before.conf.persistence !== after.conf.persistence ||
    isMigrating(before) ||
    askedIds.includes('restart-all');
  const replacesAll = state.toReplace.length === after.members;
  return replacesAll && state.replacesPods && state.areAllReady && !needsOwnRollout;
}

const REPLACE_VOLUMES = {
  title: 'Replacing the volumes',
  needs: [EXEC_PERMISSION, 'delete pods', 'delete persistentvolumeclaims'],
  text: ({ toReplace }) =>
    `Give ${toReplace.map(({ pod }) => pod).join(', ')} new volumes. One replica at a time loses ` +
    'its old volume and copies the data from the master, and only while all others are in sync.',
  actions: ({ group, pods, toReplace: volumes }) =>
    volumes.length === 0 ? [] : [{ kind: 'replace-volumes', group, pods, volumes }],
} satisfies SharedStep;

function describeValue({ sameAs, isBusKey }: PasswordAction): string {
  if (sameAs) return `a copy of ${formatKey(sameAs)}`;
  return isBusKey ? 'a key for the cluster bus' : 'a random password';
}

function describePasswords(passwords: Subject['passwords']): string {
  const parts = passwords.map((action) => `${formatKey(action.key)} (${describeValue(action)})`);
  return `Create ${parts.join(', ')}. A key that exists stays as it is.`;
}

const PREPARE = {
  backup: {
    text: 'Take a backup, unless the data is disposable.',
    verb: ['backup', 'download'],
  },
  'save-data': {
    text:
      'Save the data with `backup download`, because that is the only way back: ' +
      `${guide('operate/roll-back-an-upgrade')}.`,
    verb: ['backup', 'download'],
    isNeeded: (change) => !canBackUp(change),
    isDue: isBeforeUpgrade,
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
  'check-earlier-claims': {
    text: ({ earlierClaims }) =>
      `Check that you do not need the data on ${earlierClaims.join(', ')}, if such PVCs are left ` +
      'from before the emptyDir. The move deletes them.',
    isDue: (state) => listEarlierClaims(state).length > 0,
  },
  'create-keys': {
    text: ({ otherKeys }) =>
      `Create what the new pods need, if it is missing: ${otherKeys.map(formatKey).join(', ')}.`,
    isNeeded: (change) => describeSubject(change).otherKeys.length > 0,
  },
  'create-secrets': {
    text: ({ passwords }) => describePasswords(passwords),
    title: 'Writing the passwords',
    actions: ({ passwords }) => [...passwords],
  },
} satisfies Record<string, SharedStep>;

const CHANGE = {
  'upgrade-backup': {
    text: 'Take a backup, which is the only way back. Pruning spares it for 30 days.',
    title: 'Taking a backup',
    needs: ['create jobs.batch'],
    isNeeded: canBackUp,
    isDue: isBeforeUpgrade,
    actions: ({ name }) => [{ kind: 'backup', release: name }],
    // The backup Job itself spares the last backup of the old engine: see `prune` in upload.sh.
    describeResult: (backupId) =>
      `The way back to the old engine is the backup ${backupId}: ` +
      guide('operate/roll-back-an-upgrade'),
  },
  switchover: {
    text: 'Make member 0 the master, unless it already is.',
    title: 'Moving the master to the first member',
    needs: [EXEC_PERMISSION, 'delete pods'],
    isDue: isBeforeScaling,
    onlyIf: 'not-applied',
    actions: ({ oldPods }) => [{ kind: 'switchover', pods: oldPods }],
  },
  'evict-keys': {
    text: 'Give the running members the new memory settings, so that they evict keys.',
    title: 'Evicting keys',
    needs: [EXEC_PERMISSION],
    actions: ({ oldPods, memorySettings }) => configureActions(oldPods, ...memorySettings),
  },
  'lower-min-replicas': {
    text:
      'Lower `min-replicas-to-write` on the remaining members, so that they keep accepting ' +
      'writes.',
    title: 'Lowering min-replicas-to-write',
    needs: [EXEC_PERMISSION],
    isDue: isBeforeScaling,
    onlyIf: 'not-applied',
    actions: ({ pods, minReplicas }) =>
      configureActions(pods, 'min-replicas-to-write', minReplicas),
  },
  'scale-down': {
    text: 'Scale down the StatefulSet, so that the new pods never see the removed members.',
    title: 'Removing the surplus pods',
    needs: ['patch statefulsets.apps --subresource=scale', 'delete pods'],
    isDue: isBeforeScaling,
    onlyIf: 'not-applied',
    actions: ({ group, members, removedPods }) => [
      kubectlAction('scale', 'statefulset', group, `--replicas=${members}`),
      // Unlike `kubectl scale`, this waits until the pods are gone.
      ...deleteActions(removedPods.map((pod) => `pod/${pod}`)),
    ],
  },
  'expand-volumes': {
    text: ({ volumeSize }) =>
      `Expand the PVCs to ${volumeSize}. If their StorageClass lacks \`allowVolumeExpansion\`, ` +
      'replace them one at a time after the rollout instead: ' +
      `${guide('operate/replace-a-members-volume')}.`,
    title: 'Expanding the volumes',
    needs: ['patch persistentvolumeclaims'],
    isDue: ({ toExpand }) => toExpand.length > 0,
    actions: ({ toExpand, volumeSize }) =>
      toExpand.map((pod) => kubectlAction(...resizeArguments(pod, volumeSize))),
  },
  'label-volumes': {
    text: 'Give the existing PVCs the new labels and annotations.',
    title: 'Labeling the volumes',
    needs: ['patch persistentvolumeclaims'],
    actions: ({ claimEdits }) => claimEdits.map((args) => kubectlAction(...args)),
  },
  'delete-jobs': {
    text:
      'Delete the Job. Applying recreates it, and it runs again. If a restore or a copy has ' +
      'completed, remove the `restore` or `copy` setting instead.',
    title: 'Deleting the Job',
    needs: ['delete jobs.batch'],
    recreates: 'Job',
    actions: ({ jobs }) => deleteActions(jobs),
  },
  'delete-services': {
    text: 'Delete the Service. Applying recreates it, with a new address.',
    title: 'Deleting the Service',
    needs: ['delete services'],
    recreates: 'Service',
    actions: ({ services }) => deleteActions(services),
  },
  'orphan-pods': {
    text: 'Delete the StatefulSet, but not its pods. Applying recreates it.',
    title: 'Deleting the StatefulSet, keeping its pods',
    needs: ['delete statefulsets.apps', 'create statefulsets.apps'],
    isDue: ({ mustRecreate }) => mustRecreate,
    recreates: 'StatefulSet',
    actions: ({ group }) => deleteActions(['statefulset', group], '--cascade=orphan'),
  },
  apply: {
    text: 'Apply the manifests.',
    title: 'Applying the manifests',
    isRoutine: true,
    // A client-side apply would merge the old and new selectors of another owner's Services, so a
    // server-side apply comes first. The client-side apply then records the last-applied
    // configuration, without which later applies could not remove fields.
    actions: ({ takesOver, movingGroups }) => [
      ...(takesOver ? [{ kind: 'apply', serverSide: true, movingGroups } as const] : []),
      { kind: 'apply', movingGroups },
    ],
  },
  'replace-volumes': {
    ...REPLACE_VOLUMES,
    holdsRollout: true,
    isDue: replacesInOnePass,
  },
  'restart-all': {
    text: 'Delete all pods at once.',
    title: 'Stopping all pods',
    needs: ['delete pods'],
    // The apply itself replaces a release's only pod.
    isNeeded: ({ after }) => after.groups.flatMap((group) => group.memberNames).length > 1,
    onlyIf: 'pods-are-outdated',
    actions: ({ selector, stopOptions }) => [
      kubectlAction('delete', 'pods', `--selector=${selector}`, ...stopOptions),
    ],
  },
} satisfies Record<string, SharedStep>;

const ROLL = {
  'update-clients': { text: 'Roll out the new connection settings to all clients.' },
  wait: {
    text: 'Wait for the rollout.',
    title: 'Waiting for the pods',
    isRoutine: true,
    actions: ({ group, pods }) => [{ kind: 'rollout', group, pods }],
  },
} satisfies Record<string, SharedStep>;

const FINISH = {
  'restore-min-replicas': {
    text: ({ loweredPods, minReplicas }) =>
      `Set \`min-replicas-to-write\` back to ${minReplicas} in ${loweredPods.join(', ')}.`,
    title: 'Restoring min-replicas-to-write',
    needs: [EXEC_PERMISSION],
    isDue: ({ loweredPods }) => loweredPods.length > 0,
    actions: ({ loweredPods, minReplicas }) =>
      configureActions(loweredPods, 'min-replicas-to-write', minReplicas),
  },
  'delete-snapshots': {
    text:
      'Delete the leftover `dump.rdb` on each member. Otherwise, a restart of all pods would ' +
      'load outdated data.',
    title: 'Deleting the old snapshots',
    needs: [EXEC_PERMISSION],
    isDue: ({ hasOldSnapshots }, { isAsked }) => isAsked || hasOldSnapshots,
    actions: ({ podsWithClaims }) =>
      podsWithClaims.map((pod) => execAction(pod, ['rm', '-f', '/data/dump.rdb'])),
  },
  'enlarge-volumes': {
    ...REPLACE_VOLUMES,
    isDue: (state, request) => !replacesInOnePass(state, request),
  },
} satisfies Record<string, SharedStep>;

const AFTERWARD = {
  'delete-claims': {
    text: 'Delete the PVCs that no member uses now, unless you need them.',
    isManual: true,
    actions: ({ unusedClaims }) => deleteActions(unusedClaims.map((claim) => `pvc/${claim}`)),
  },
} satisfies Record<string, SharedStep>;

export const STEPS = { ...PREPARE, ...CHANGE, ...ROLL, ...FINISH, ...AFTERWARD };

export type StepId = keyof typeof STEPS;

interface ListedStep {
  readonly id: string;
  readonly phase: Phase;
  readonly type: StepType<Change, Subject & Change>;
}

const inPhase = (phase: Phase, types: Record<string, ListedStep['type']>): ListedStep[] =>
  Object.entries(types).map(([id, type]) => ({ id, phase, type }));

/** All steps of a topology, in execution order. */
export function listSteps({ changeSteps }: Topology): ListedStep[] {
  const own = Object.groupBy(inPhase('change', changeSteps), ({ type }) =>
    type.actions ? 'automatic' : 'manual',
  );
  return [
    ...(own.manual ?? []).map((step): ListedStep => ({ ...step, phase: 'prepare' })),
    ...inPhase('prepare', PREPARE),
    ...(own.automatic ?? []),
    ...inPhase('change', CHANGE),
    ...inPhase('roll', ROLL),
    ...inPhase('finish', FINISH),
    ...inPhase('afterward', AFTERWARD),
  ];
}

/** The steps that are due for one group, if the rows of the table ask for these. */
export function resolveSteps(askedIds: readonly string[], change: Change): Step[] {
  const subject = { ...describeSubject(change), ...change };
  const state = findState(change);
  const steps: Step[] = [];
  for (const { id, phase, type } of listSteps(change.topology)) {
    const { isNeeded, isDue, ...fields } = type;
    const isAsked = askedIds.includes(id) && (isNeeded?.(change) ?? true);
    if (!(state && isDue ? isDue(state, { change, askedIds, isAsked }) : isAsked)) continue;
    const actions = type.actions?.(subject);
    if (actions?.length === 0) continue;
    const text = typeof type.text === 'string' ? type.text : type.text(subject);
    steps.push({ isManual: !actions, ...fields, id, phase, text, actions: actions ?? [] });
  }
  return steps;
}

/**
 * Narrows the steps for Secrets to these keys, for a caller who has looked. The keys that only the
 * user can create are no step then, because that caller refuses to go on without them.
 */
export function withMissingKeys(
  steps: readonly Step[],
  missing: readonly PasswordAction[],
  needs?: readonly string[],
): Step[] {
  const planned = listActions(steps, 'password');
  const actions = missing.map(
    (action) => planned.find(({ key }) => isSameKey(key, action.key)) ?? action,
  );
  const others = steps.filter(({ id }) => id !== 'create-keys' && id !== 'create-secrets');
  if (actions.length === 0) return others;
  const text = describePasswords(actions);
  const { title } = PREPARE['create-secrets'];
  return [...others, { id: 'create-secrets', phase: 'prepare', text, title, needs, actions }];
}

/** Joins the steps of several groups: each step once, with the texts and actions of all groups. */
export function joinSteps(topology: Topology, steps: readonly Step[]): Step[] {
  const joined: Step[] = [];
  for (const { id } of listSteps(topology)) {
    const occurrences = steps.filter((step) => step.id === id);
    if (occurrences.length === 0) continue;
    const text = withoutDuplicates(occurrences.map((step) => step.text)).join('\n');
    const actions = withoutDuplicates(occurrences.flatMap((step) => step.actions));
    joined.push({ ...occurrences[0], text, actions });
  }
  return joined;
}
