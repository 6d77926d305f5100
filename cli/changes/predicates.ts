// Questions about a change to a release. The table of changes (table.ts) asks them to recognize
// each kind of change, and its steps (steps.ts) to find the objects that they act on.

import { difference } from 'es-toolkit/array';
import { filterKind, type KubeObject, pairObjects } from '../kube';
import { hasOwnPassword, isSameKey, type RenderedRelease, type SecretKey } from '../release';
import type { Change } from '../topology';
import { immutableChanges, volumeGrowth } from './immutable';

/** The objects of one kind that exist both before and after a change. */
const keptObjects = <Kind extends KubeObject['kind']>(change: Change, kind: Kind) =>
  pairObjects(filterKind(change.before.objects, kind), filterKind(change.after.objects, kind));

/** The paths of the immutable fields that change in the objects of one kind. */
const changedImmutablePaths = (change: Change, kind: KubeObject['kind']) =>
  keptObjects(change, kind)
    .flatMap(immutableChanges)
    .map(({ path }) => path);

const isSetByStorage = (path: string) => path.startsWith('volumeClaimTemplates');

const isClaimMetadata = (path: string) =>
  isSetByStorage(path) && /\.metadata\.(labels|annotations)\b/.test(path);

export const changesClaimMetadata = (change: Change) =>
  changedImmutablePaths(change, 'StatefulSet').some(isClaimMetadata);

export const enlargesVolumes = ({ before, after }: Change) =>
  volumeGrowth(before.statefulSet, after.statefulSet) > 0;

/** Whether the volumes change in any other way than to a larger size or other metadata. */
export function needsNewVolumes(change: Change): boolean {
  const isLargerSize = (path: string) =>
    path.endsWith('.requests.storage') && enlargesVolumes(change);
  return changedImmutablePaths(change, 'StatefulSet').some(
    (path) => isSetByStorage(path) && !isClaimMetadata(path) && !isLargerSize(path),
  );
}

/** Whether a workload's selector changes, or another immutable field that no setting decides. */
export function changesSelector(change: Change): boolean {
  const paths = [
    ...changedImmutablePaths(change, 'StatefulSet'),
    ...changedImmutablePaths(change, 'Deployment'),
  ];
  return paths.some((path) => !isSetByStorage(path));
}

/** The Jobs that must be recreated, because an immutable field changes. */
export const changedJobs = (change: Change) =>
  keptObjects(change, 'Job')
    .filter((pair) => immutableChanges(pair).length > 0)
    .map(({ after }) => after);

/** The load balancers that must be recreated, because their class changes. */
export const servicesWithNewClass = (change: Change) =>
  keptObjects(change, 'Service')
    .filter(
      ({ before, after }) =>
        before.spec.type === 'LoadBalancer' &&
        after.spec.type === 'LoadBalancer' &&
        before.spec.loadBalancerClass !== after.spec.loadBalancerClass,
    )
    .map(({ after }) => after);

/** Whether an old or a new master accepts writes only while every replica is connected. */
export const requiresAllReplicas = ({ before, after }: Change): boolean =>
  [before, after].some(({ members, minReplicas }) => members > 1 && minReplicas === members - 1);

export function changesPrimaryIpFamily(change: Change): boolean {
  return keptObjects(change, 'Service').some(({ before, after }) => {
    const oldFamily = before.spec.ipFamilies?.[0] ?? 'IPv4';
    const newFamily = after.spec.ipFamilies?.[0];
    return newFamily !== undefined && newFamily !== oldFamily;
  });
}

interface PasswordMove {
  readonly from: SecretKey;
  readonly to: SecretKey;
}

/** The passwords of existing users that move to another Secret or key, in the same auth mode. */
export function movedPasswords({ before, after }: Change): PasswordMove[] {
  if (before.descriptor.auth !== after.descriptor.auth) return [];
  const moves: PasswordMove[] = [];
  for (const [user, to] of after.passwords) {
    if (!hasOwnPassword(user)) continue;
    const from = before.passwords.get(user);
    if (from !== undefined && !isSameKey(from, to)) moves.push({ from, to });
  }
  return moves;
}

/**
 * The users who get a Secret key that still holds the password of its previous user. For example,
 * if `alice` moves from the key `a` to `b`, and `bob` gets the key `a`, this returns `bob`.
 */
export function usersWithReusedKey(change: Change): string[] {
  const vacatedKeys = movedPasswords(change).map(({ from }) => from);
  return [...change.after.passwords]
    .filter(([, key]) => includesKey(vacatedKeys, key))
    .map(([user]) => user);
}

/** The Secret keys that the new pods need, and that are not known to exist yet. */
export function missingSecrets(change: Change): SecretKey[] {
  const { before, after, live } = change;
  const copied = movedPasswords(change).map(({ to }) => to);
  const inUse = live.isInstall ? [] : before.secrets;
  const available = [...inUse, ...copied, ...(live.secrets ?? [])];
  return after.secrets.filter((key) => !includesKey(available, key));
}

/** Passwords, and the key of the bus. A migration must use the passwords of its source. */
export function canGenerate(release: RenderedRelease, key: SecretKey): boolean {
  if (release.descriptor.migratesFrom !== undefined) return false;
  return includesKey([...release.passwords.values()], key) || isBusKey(release, key);
}

export const isBusKey = ({ busKey }: RenderedRelease, key: SecretKey): boolean =>
  busKey !== undefined && isSameKey(busKey, key);

/** The keys that `apply` generates if they are missing. */
export const listGeneratedKeys = (release: RenderedRelease) =>
  release.secrets.filter((key) => canGenerate(release, key));

const includesKey = (keys: readonly SecretKey[], wanted: SecretKey) =>
  keys.some((key) => isSameKey(key, wanted));

/**
 * The directives that limit the size of compactly stored values, and their defaults. For example, a
 * hash with more fields than `hash-max-listpack-entries` becomes a hash table, which is larger.
 */
const COMPACT_LIMITS = {
  'hash-max-listpack-entries': 512,
  'hash-max-listpack-value': 64,
  'set-max-intset-entries': 512,
  'set-max-listpack-entries': 128,
  'set-max-listpack-value': 64,
  'zset-max-listpack-entries': 128,
  'zset-max-listpack-value': 64,
};

function compactLimit({ conf }: RenderedRelease, directive: string): number | undefined {
  const legacyName = directive.replace('listpack', 'ziplist');
  return conf.number(directive, legacyName);
}

/** How many nodes at each end of a list stay uncompressed. */
function uncompressedDepth({ conf }: RenderedRelease): number {
  const depth = conf.number('list-compress-depth') ?? 0;
  // A depth of 0 turns compression off.
  return depth > 0 ? depth : Infinity;
}

/** The directives whose change makes the same data take more memory once a server reloads it. */
export function lessCompactEncodings({ before, after }: Change): string[] {
  const directives: string[] = [];
  for (const [directive, defaultLimit] of Object.entries(COMPACT_LIMITS)) {
    const oldLimit = compactLimit(before, directive) ?? defaultLimit;
    const newLimit = compactLimit(after, directive) ?? defaultLimit;
    if (newLimit < oldLimit) directives.push(directive);
  }
  if (uncompressedDepth(after) > uncompressedDepth(before)) directives.push('list-compress-depth');
  return directives;
}

/**
 * Whether a replica's new pod continues from its snapshot, instead of copying all data from the
 * master. During a rollout, an old pod may have skipped writes that it could not apply, such as a
 * command that it does not know. Without that full sync, they stay missing.
 */
export function skipsFullSync({ before, after }: Change): boolean {
  const usesAof = before.conf.persistence === 'aof' || after.conf.persistence === 'aof';
  return before.isDurable && after.members > 1 && !usesAof;
}

/** The write commands that can be disabled. Matches `FLUSHALL` in `rename-command FLUSHALL ""`. */
const FLUSH_COMMAND = /^FLUSH(ALL|DB)\b/i;

function disabledWriteCommands({ conf }: RenderedRelease): string[] {
  return conf
    .values('rename-command')
    .map((value) => FLUSH_COMMAND.exec(value)?.[0].toUpperCase())
    .filter((command) => command !== undefined);
}

/** The write commands that are disabled or enabled, if members could disagree on the data. */
export function toggledCommands(change: Change): string[] {
  const disabledBefore = disabledWriteCommands(change.before);
  const disabledAfter = disabledWriteCommands(change.after);
  const newlyDisabled = difference(disabledAfter, disabledBefore);
  const newlyEnabled = difference(disabledBefore, disabledAfter);
  // A replica that is not updated yet skips a newly enabled command. That is harmless if a full
  // sync repairs its data when its pod is replaced.
  return skipsFullSync(change) ? [...newlyDisabled, ...newlyEnabled] : newlyDisabled;
}

/** Reads `bloom.so` from a line such as `loadmodule /modules/bloom.so CAPACITY 100`. */
function moduleFiles({ conf }: RenderedRelease): string[] {
  return conf.values('loadmodule').map((value) => {
    const [path] = value.split(' ');
    return path.slice(path.lastIndexOf('/') + 1);
  });
}

export const addedModules = ({ before, after }: Change) =>
  difference(moduleFiles(after), moduleFiles(before));
export const removedModules = ({ before, after }: Change) =>
  difference(moduleFiles(before), moduleFiles(after));
