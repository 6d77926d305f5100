// Helpers for the table of changes, which says what each kind of change to a release takes. The
// table is in changes/table.ts, and each topology adds rows in its own changes.ts.

import { isDeepStrictEqual } from 'node:util';
import { changesPodTemplate, filterKind, subtractObjects } from '../kube';
import { RenderedRelease, redisCliCommand, type SecretKey } from '../release';
import type { Action, Step } from './step-types';
import type { Change } from './topology';

/** The permission to run commands in pods, as arguments for `kubectl auth can-i`. */
export const EXEC_PERMISSION = 'create pods --subresource=exec';

export const kubectlAction = (...args: string[]): Action => ({ kind: 'kubectl', args });

export const execAction = (pod: string, command: readonly string[]) =>
  kubectlAction('exec', pod, '-c', 'redis', '--', ...command);

/** With -e, redis-cli exits with an error if the server replies with one. */
export const configureActions = (
  pods: readonly string[],
  ...settings: readonly string[]
): Action[] =>
  pods.map((pod) => execAction(pod, redisCliCommand('-e', 'CONFIG', 'SET', ...settings)));

/** A step that the user must confirm before anything changes. */
export function prerequisite(text: string): Step {
  return { id: 'confirm', phase: 'prepare', text, isManual: true, actions: [] };
}

/** The steps of a change after which old and new pods cannot work together. */
export const FULL_RESTART_STEPS = [
  'create-keys',
  'create-secrets',
  'restart-all',
  'update-clients',
] as const;

// Groups of props that several rows list. Braces expand as in a shell: `a.{b,c}` is two props.
export const CONTAINER_PROPS =
  '{cpuRequest,cpuLimit,memoryRequest,memoryLimit,ephemeralStorageRequest,ephemeralStorageLimit}';
export const PLACEMENT_PROPS =
  '{antiAffinity,zoneSpread,topologySpreadConstraints,nodeSelector,tolerations,affinity,' +
  'priorityClassName}';

/** Reads one setting of a release. */
type Setting = (release: RenderedRelease) => unknown;

/** Whether a change modifies a setting: `differs(change, hasTls)` if it turns TLS on or off. */
export const differs = ({ before, after }: Change, setting: Setting) =>
  !isDeepStrictEqual(setting(before), setting(after));

/** Whether a setting is on both before and after a change. */
export const staysOn = ({ before, after }: Change, setting: Setting) =>
  Boolean(setting(before) && setting(after));

export const listSets = ({ objects }: RenderedRelease) => filterKind(objects, 'StatefulSet');

/** `3 -> 5` */
export const describeMemberCounts = ({ before, after }: Change) =>
  `${before.members} -> ${after.members}`;

/** The replica groups that only the old manifests have. */
export const removedGroups = ({ before, after }: Change) =>
  subtractObjects(listSets(before), listSets(after)).map(
    (set) => new RenderedRelease(set, before.objects),
  );

/**
 * The factor by which `maxmemory` must exceed the data, to leave room for client buffers and the
 * replication backlog.
 */
export const HEADROOM = 1.1;

/**
 * Whether the data fits into the memory that a change leaves for it.
 *
 * - `unchanged`: the data has about as much room as before, or more.
 * - `unknown`: it has less room, and its size is not known.
 * - `fits`, `full`: it has less room, which is enough or not enough.
 */
export type MemoryFit = 'unchanged' | 'fits' | 'unknown' | 'full';

/** In bytes. A `maxmemory` that is 0 or not set means no limit. */
export const maxmemory = ({ conf }: RenderedRelease) => conf.number('maxmemory') || Infinity;

/**
 * Tells applications where their passwords are stored, as pairs of a title and a text, such as
 * `['Password', 'in the Secret redis, key password']`.
 */
export function describeLogins(
  release: RenderedRelease,
  internalUsers: readonly string[],
): string[][] {
  const describePlace = ({ secret, key }: SecretKey) => `in the Secret ${secret}, key ${key}`;
  const shared = release.descriptor.auth === 'password' && release.passwords.get('default');
  const users = [...release.passwords]
    .filter(([user]) => !internalUsers.includes(user))
    .map(([user, password]) => ['User', `${user}, password ${describePlace(password)}`]);
  return shared ? [['Password', describePlace(shared)], ...users] : users;
}

export const replacesPods = ({ before, after }: Change): boolean =>
  changesPodTemplate({ before: before.statefulSet, after: after.statefulSet });

export const hasAuth = ({ descriptor }: RenderedRelease) => descriptor.auth !== 'none';
export const hasTls = ({ descriptor }: RenderedRelease) => descriptor.tls;
export const isMigrating = ({ descriptor }: RenderedRelease) =>
  descriptor.migratesFrom !== undefined;

export const endsMigration = ({ before, after }: Change): boolean =>
  isMigrating(before) && !isMigrating(after);
