// Facts about a change, from which the table of changes chooses its rows and their steps.

import { filterKind, type KubeObject, pairObjects } from '../../kube';
import { isSameKey, type RenderedRelease, type SecretKey } from '../../release';
import type { Change } from '../../topology';
import { immutableChanges, sizeChange } from './immutable';

/** The objects of one kind that exist both before and after a change. */
const keptObjects = <Kind extends KubeObject['kind']>(change: Change, kind: Kind) =>
  pairObjects(filterKind(change.before.objects, kind), filterKind(change.after.objects, kind));

/** The paths of the immutable fields that change in the objects of one kind. */
const rejectedPaths = (change: Change, kind: KubeObject['kind']) =>
  keptObjects(change, kind)
    .flatMap(immutableChanges)
    .map(({ path }) => path);

const isInClaimTemplate = (path: string) => path.startsWith('volumeClaimTemplates');

export const enlargesVolumes = ({ before, after }: Change) =>
  sizeChange(before.statefulSet, after.statefulSet) > 0;

/** Whether the PVC template changes in any other way than to a larger size. */
export function needsNewVolumes(change: Change): boolean {
  const isLargerSize = (path: string) =>
    path.endsWith('.requests.storage') && enlargesVolumes(change);
  return rejectedPaths(change, 'StatefulSet').some(
    (path) => isInClaimTemplate(path) && !isLargerSize(path),
  );
}

/** Whether a workload's selector changes, or another immutable field outside its PVC template. */
export function changesSelector(change: Change): boolean {
  const paths = [...rejectedPaths(change, 'StatefulSet'), ...rejectedPaths(change, 'Deployment')];
  return paths.some((path) => !isInClaimTemplate(path));
}

/** The Jobs that must be recreated, because an immutable field changes. */
export const changedJobs = (change: Change) =>
  keptObjects(change, 'Job')
    .filter((pair) => immutableChanges(pair).length > 0)
    .map(({ after }) => after);

/** The load balancers that must be recreated, because their class changes. */
export const reclassedServices = (change: Change) =>
  keptObjects(change, 'Service')
    .filter(
      ({ before, after }) =>
        before.spec.type === 'LoadBalancer' &&
        after.spec.type === 'LoadBalancer' &&
        before.spec.loadBalancerClass !== after.spec.loadBalancerClass,
    )
    .map(({ after }) => after);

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

/** The existing users' passwords that move to another Secret or key. */
export function movedPasswords({ before, after }: Change): PasswordMove[] {
  if (before.descriptor.auth !== after.descriptor.auth) return [];
  const moves: PasswordMove[] = [];
  for (const [user, to] of after.passwords) {
    // This user shares the password of `default`.
    if (user === 'members') continue;
    const from = before.passwords.get(user);
    if (from !== undefined && !isSameKey(from, to)) moves.push({ from, to });
  }
  return moves;
}

/** The users whose new key was another user's, and so still holds that user's password. */
export function reusedPasswords(change: Change): string[] {
  const vacatedKeys = movedPasswords(change).map(({ from }) => from);
  return [...change.after.passwords]
    .filter(([, key]) => includesKey(vacatedKeys, key))
    .map(([user]) => user);
}

/** The keys that only the new pods need, unless the cluster is known to have them. */
export function missingSecrets(change: Change): SecretKey[] {
  const { before, after, live } = change;
  const copied = movedPasswords(change).map(({ to }) => to);
  const available = [...before.secrets, ...copied, ...(live.secrets ?? [])];
  return after.secrets.filter((key) => !includesKey(available, key));
}

const includesKey = (keys: readonly SecretKey[], wanted: SecretKey) =>
  keys.some((key) => isSameKey(key, wanted));

/** The limits up to which a server stores a value compactly, with the default of all engines. */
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

/** How many nodes at each end of a list stay uncompressed. The default, 0, means all of them. */
const uncompressedDepth = ({ conf }: RenderedRelease) =>
  conf.number('list-compress-depth') || Infinity;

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
 * Whether a replaced replica continues from its snapshot, instead of copying all data from the
 * master. If its old pod could not apply a write of an updated master, that write stays lost.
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

/** The write commands that some members would accept, and that others could not replay. */
export function toggledCommands(change: Change): string[] {
  const disabledBefore = disabledWriteCommands(change.before);
  const disabledAfter = disabledWriteCommands(change.after);
  const newlyDisabled = disabledAfter.filter((command) => !disabledBefore.includes(command));
  const newlyEnabled = disabledBefore.filter((command) => !disabledAfter.includes(command));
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

/** The file names of the modules that only the first release loads. */
export function modulesOnlyIn(first: RenderedRelease, second: RenderedRelease): string[] {
  const loadedBySecond = moduleFiles(second);
  return moduleFiles(first).filter((file) => !loadedBySecond.includes(file));
}
