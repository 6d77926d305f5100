// Properties of a change that both the table's rows and their steps need.

import { filterKind, type KubeObject, pairObjects } from '../../kube';
import { isSameKey, type RenderedRelease, type SecretKey } from '../../release';
import { type Change, HEADROOM } from '../../topology';
import { immutableChanges } from './immutable';

/** The objects of one kind that a change keeps. */
export const keptObjects = <Kind extends KubeObject['kind']>(change: Change, kind: Kind) =>
  pairObjects(filterKind(change.before.objects, kind), filterKind(change.after.objects, kind));

/**
 * Whether a replaced replica resumes from its snapshot without a full sync. It then never receives
 * the writes of an updated master that its old pod could not apply.
 */
export const resumes = ({ before, after }: Change) =>
  before.isDurable &&
  after.members > 1 &&
  ![before, after].some(({ conf }) => conf.persistence === 'aof');

/** The paths of the changes to objects of a kind that the API server rejects. */
export const rejectedFields = (change: Change, kind: KubeObject['kind']) =>
  keptObjects(change, kind)
    .flatMap(immutableChanges)
    .map(({ path }) => path);

export const changedJobs = (change: Change) =>
  keptObjects(change, 'Job')
    .filter((pair) => immutableChanges(pair).length > 0)
    .map(({ after }) => after);

/** The load balancers whose class changes, which requires recreating the Service. */
export const reclassedServices = (change: Change) =>
  keptObjects(change, 'Service')
    .filter(
      ({ before, after }) =>
        [before, after].every(({ spec }) => spec.type === 'LoadBalancer') &&
        before.spec.loadBalancerClass !== after.spec.loadBalancerClass,
    )
    .map(({ after }) => after);

/** The existing users' passwords that move to another Secret or key. */
export function movedPasswords({ before, after }: Change): { from: SecretKey; to: SecretKey }[] {
  if (before.descriptor.auth !== after.descriptor.auth) return [];
  return [...after.passwords].flatMap(([user, to]) => {
    const from = before.passwords.get(user);
    return from === undefined || user === 'members' || isSameKey(from, to) ? [] : [{ from, to }];
  });
}

/** The users that take over the old key of a user whose password moves, and so is copied. */
export const reusedPasswords = (change: Change) =>
  [...change.after.passwords]
    .filter(([, key]) => movedPasswords(change).some(({ from }) => isSameKey(from, key)))
    .map(([user]) => user);

/** The keys that only the new pods need, unless the cluster is known to have them. */
export function missingSecrets(change: Change): SecretKey[] {
  const { before, after, live } = change;
  const moved = movedPasswords(change).map(({ to }) => to);
  const known = [...before.secrets, ...moved, ...(live.secrets ?? [])];
  return after.secrets.filter((key) => !known.some((each) => isSameKey(each, key)));
}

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

/** The directives whose change makes the same data take more memory once a server reloads it. */
export function loosenedEncodings({ before, after }: Change): string[] {
  const lowered = Object.entries(COMPACT_LIMITS).flatMap(([name, preset]) => {
    const [old, next] = [before, after].map(
      ({ conf }) => conf.number(name, name.replace('listpack', 'ziplist')) ?? preset,
    );
    return next < old ? [name] : [];
  });
  const depth = 'list-compress-depth';
  const [old, next] = [before, after].map(({ conf }) => conf.number(depth) || Infinity);
  return next > old ? [...lowered, depth] : lowered;
}

const DISABLABLE_WRITES = /^FLUSH(ALL|DB)\b/i;

/** The write commands that some members would accept, and that others could not replay. */
export function toggledCommands(change: Change): string[] {
  const [old, next] = [change.before, change.after]
    .map(({ conf }) =>
      conf.values('rename-command').flatMap((each) => DISABLABLE_WRITES.exec(each)?.[0] ?? []),
    )
    .map((names) => names.map((name) => name.toUpperCase()));
  // No file holds a command that was disabled, but an old replica skips it.
  const enabled = resumes(change) ? old.filter((each) => !next.includes(each)) : [];
  return [...next.filter((each) => !old.includes(each)), ...enabled];
}

/** The file names of the modules that only the first release loads. */
export function modulesOnlyIn(release: RenderedRelease, other: RenderedRelease): string {
  const [own, others] = [release, other].map(({ conf }) =>
    conf.values('loadmodule').map((value) => value.split(' ')[0].replace(/.*\//, '')),
  );
  return own.filter((file) => !others.includes(file)).join(', ');
}

const maxmemory = ({ conf }: RenderedRelease) => conf.number('maxmemory') || Infinity;

/** A server allocates it only once it has a replica. */
const backlog = ({ conf, members }: RenderedRelease) =>
  members > 1 ? (conf.number('repl-backlog-size') ?? 0) : 0;

const mebibytes = (size: number) => `${Math.round(size / 2 ** 20)} MiB`;

/** Whether the data fits, if a change leaves it less room. Describes it for that outcome only. */
export function checkMemory({ before, after, live }: Change, outcome: 'fits' | 'unknown' | 'full') {
  // The backlog counts toward `maxmemory`, so a larger one displaces data as it fills.
  const more = Math.max(backlog(after) - backlog(before), 0);
  const room = maxmemory(after) - more;
  if (room >= maxmemory(before)) return false;
  const limit =
    mebibytes(maxmemory(after)) + (more ? `, with ${mebibytes(more)} more backlog` : '');
  const used = live.usedMemory;
  if (used === undefined)
    return outcome === 'unknown' && `maxmemory ${mebibytes(maxmemory(before))} -> ${limit}`;
  const actual = used * HEADROOM <= room ? 'fits' : 'full';
  return outcome === actual && `${mebibytes(used)} in use, maxmemory ${limit}`;
}
