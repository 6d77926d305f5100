import { podNames, referenceOf, replicasOf } from '../../kube';
import { changedJobs, missingSecrets, movedPasswords, reclassedServices } from './findings';
import type { Change, SecretKey } from './rendered-release';

/** One operation on a release. `diff` prints it as a command, and tests perform it. */
export type Action =
  | { readonly kind: 'apply'; readonly serverSide?: boolean }
  | { readonly kind: 'await-rollout' }
  | { readonly kind: 'delete-pods' }
  | { readonly kind: 'delete'; readonly objects: readonly string[] }
  | { readonly kind: 'orphan-pods' }
  | { readonly kind: 'scale'; readonly replicas: number; readonly removes: readonly string[] }
  | { readonly kind: 'expand'; readonly claim: string; readonly size: string }
  | { readonly kind: 'switchover'; readonly to: string }
  | { readonly kind: 'exec'; readonly pod: string; readonly command: readonly string[] }
  | { readonly kind: 'redis'; readonly pod: string; readonly command: readonly string[] }
  /** The key must exist, with the value of `sameAs` if that is given. */
  | { readonly kind: 'secret'; readonly key: SecretKey; readonly sameAs?: SecretKey };

/** One step of a change. A step without actions is manual. */
export interface Step {
  readonly id: StepId;
  readonly text: string;
  readonly actions: readonly Action[];
}

interface StepType {
  readonly text: string;
  readonly isNeeded?: (change: Change) => boolean;
  /** A step with nothing to do for a change is left out. */
  readonly actions?: (change: Change) => Action[];
}

const membersOf = ({ before }: Change) => podNames(before.name, 0, before.members);
const removedOf = ({ before, after }: Change) =>
  podNames(after.name, after.members, before.members);
const claimOf = ({ before }: Change, pod: string) =>
  `${before.claimTemplate?.metadata.name}-${pod}`;
const exec = (pod: string, ...command: string[]): Action => ({ kind: 'exec', pod, command });
const redis = (pod: string, ...command: string[]): Action => ({ kind: 'redis', pod, command });

/** All steps, in execution order. */
export const STEPS = {
  backup: { text: 'Take a backup, unless the data is disposable.' },
  'check-memory': {
    text: 'Check that `used_memory` in `INFO memory` is at least 10% below the new `maxmemory`. If you scale up from one member, also leave room for the replication backlog (`repl-backlog-size` in the new manifests). `diff` does this check when it compares with the cluster.',
  },
  'check-growth': {
    text: 'Load a backup into a test server that has the new engine and settings. Check that its `used_memory` is at least 10% below the `maxmemory` of the release.',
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
    text: "Then drop the earlier writes from every member's files: docs/how-to/operate.md#rewrite-the-data-files.",
    isNeeded: ({ before }) => before.isDurable,
  },
  'write-new-file': {
    text: 'Make the running server write the file that the new pod needs: docs/how-to/operate.md#switch-the-persistence-of-a-single-member.',
  },
  'check-source': {
    text: 'Check that the new source server has the right data. All data in this release is overwritten.',
  },
  'check-ca': {
    text: 'Check that the old and new certificates have the same CA. To change the CA, see docs/how-to/bring-your-own-certificates.md.',
  },
  'client-certificates': { text: "Give every client a certificate from the release's CA." },
  'create-secrets': {
    text: 'Create the Secret keys that the new pods need, if they do not exist yet.',
    actions: (change) => missingSecrets(change).map((key) => ({ kind: 'secret', key })),
  },
  'copy-passwords': {
    text: 'Copy the current passwords to their new keys. To change a password, see docs/how-to/rotate-passwords.md.',
    actions: (change) =>
      movedPasswords(change).map(({ from, to }) => ({ kind: 'secret', key: to, sameAs: from })),
  },
  'take-over': {
    text: 'Make this release take over from the source, unless it already has. See docs/how-to/move-a-running-redis.md.',
    actions: ({ before }) => [exec(`${before.name}-0`, 'sh', '/etc/redis/take-over.sh')],
  },
  promote: {
    text: 'Promote the standby, unless you already have. See docs/how-to/keep-a-standby.md.',
    actions: ({ before }) => [exec(`${before.name}-0`, 'sh', '/etc/redis/promote.sh')],
  },
  switchover: {
    text: 'Make member 0 the master, unless it already is.',
    actions: ({ before }) => [{ kind: 'switchover', to: `${before.name}-0` }],
  },
  'lower-min-replicas': {
    text: 'Lower `min-replicas-to-write` on the remaining members, so that they keep accepting writes.',
    actions: ({ after }) =>
      podNames(after.name, 0, after.members).map((pod) =>
        redis(pod, 'CONFIG', 'SET', 'min-replicas-to-write', String(after.minReplicas)),
      ),
  },
  'scale-down': {
    text: 'Scale down the StatefulSet, so that the new pods never see the removed members.',
    actions: (change) => [
      { kind: 'scale', replicas: change.after.members, removes: removedOf(change) },
    ],
  },
  'expand-volumes': {
    text: 'Expand the PVCs. If their StorageClass lacks `allowVolumeExpansion`, replace the PVCs one at a time after the rollout instead: docs/how-to/operate.md#replace-the-data-of-a-member.',
    actions: (change) =>
      membersOf(change).map((pod) => ({
        kind: 'expand',
        claim: claimOf(change, pod),
        size: change.after.claimTemplate?.spec.resources.requests.storage,
      })),
  },
  'orphan-pods': {
    text: 'Delete the StatefulSet, but not its pods. Applying recreates it.',
    actions: () => [{ kind: 'orphan-pods' }],
  },
  'delete-jobs': {
    text:
      'Delete the Job. Applying recreates it, and it runs again. If a restore or a copy has ' +
      'completed, remove the `restore` or `copy` setting instead.',
    actions: (change) => [{ kind: 'delete', objects: changedJobs(change).map(referenceOf) }],
  },
  'delete-services': {
    text: 'Delete the Service. Applying recreates it, with a new address.',
    actions: (change) => [{ kind: 'delete', objects: reclassedServices(change).map(referenceOf) }],
  },
  apply: {
    text: 'Apply the manifests.',
    // A client-side apply would merge the selectors of the Services that a migration takes over.
    // It must still follow, to record the last-applied configuration for later removals.
    actions: ({ before, after }) =>
      before.follows === 'migration' && !after.follows
        ? [{ kind: 'apply', serverSide: true }, { kind: 'apply' }]
        : [{ kind: 'apply' }],
  },
  'restart-all': {
    text: 'Delete all pods at once. The release is down until the new pods have loaded their data.',
    actions: () => [{ kind: 'delete-pods' }],
  },
  'update-clients': { text: 'Roll out the new connection settings to all clients.' },
  wait: { text: 'Wait for the rollout.', actions: () => [{ kind: 'await-rollout' }] },
  'delete-snapshots': {
    text: 'Delete the leftover `dump.rdb` on each member. Otherwise, a restart of all pods would load outdated data.',
    actions: ({ after }) =>
      podNames(after.name, 0, after.claimTemplate ? replicasOf(after.statefulSet) : 0).map((pod) =>
        exec(pod, 'rm', '-f', '/data/dump.rdb'),
      ),
  },
  'delete-members': {
    text: 'Delete the Services of the removed members, and their PVCs unless you want to keep them.',
    actions: (change) => [
      {
        kind: 'delete',
        objects: removedOf(change).flatMap((pod) => [
          `service/${pod}`,
          ...(change.before.claimTemplate ? [`pvc/${claimOf(change, pod)}`] : []),
        ]),
      },
    ],
  },
} satisfies Record<string, StepType>;

export type StepId = keyof typeof STEPS;

/** Resolves these steps for a change, deduplicated and in execution order. */
export function stepsOf(ids: readonly StepId[], change: Change): Step[] {
  return (Object.entries(STEPS) as [StepId, StepType][])
    .filter(([id, { isNeeded }]) => ids.includes(id) && (isNeeded?.(change) ?? true))
    .flatMap(([id, type]) => {
      const actions = type.actions?.(change);
      return actions?.length === 0 ? [] : [{ id, text: type.text, actions: actions ?? [] }];
    });
}
