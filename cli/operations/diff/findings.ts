// Facts about a change that both the table's rows and their steps need.

import { isDeepStrictEqual } from 'node:util';
import type { Manifest } from '../../kube/manifest';
import { type Difference, differences } from './differences';
import { immutableChanges } from './immutable';
import { type Change, type Facts, isSameKey, type SecretKey } from './rendered-release';

/** Whether a change modifies a setting. */
export const differs = ({ before, after }: Change, setting: (release: Facts) => unknown) =>
  !isDeepStrictEqual(setting(before), setting(after));

export const replacesPods = ({ before, after }: Change) =>
  differences(before.statefulSet.spec?.template, after.statefulSet.spec?.template).length > 0;

/**
 * Whether a replaced replica resumes from its snapshot without a full sync. It then never receives
 * the writes of an updated master that its old pod could not apply.
 */
export const resumes = ({ before, after }: Change) =>
  before.isDurable &&
  after.members > 1 &&
  ![before, after].some(({ persistence }) => persistence === 'aof');

/** The changes to objects of a kind that the API server rejects. */
export const rejected = ({ pairs }: Change, kind: string): Difference[] =>
  pairs.filter(({ after }) => after.kind === kind).flatMap(immutableChanges);

export const changedJobs = ({ pairs }: Change): Manifest[] =>
  pairs
    .filter((pair) => pair.after.kind === 'Job' && immutableChanges(pair).length > 0)
    .map(({ after }) => after);

/** The load balancers whose class changes, which requires recreating the Service. */
export const reclassedServices = ({ pairs }: Change): Manifest[] =>
  pairs
    .filter(
      ({ before, after }) =>
        [before, after].every(({ spec }) => spec?.type === 'LoadBalancer') &&
        before.spec?.loadBalancerClass !== after.spec?.loadBalancerClass,
    )
    .map(({ after }) => after);

/** The existing users' passwords that move to another Secret or key. */
export function movedPasswords({ before, after }: Change): { from: SecretKey; to: SecretKey }[] {
  if (before.auth !== after.auth) return [];
  return [...after.passwords].flatMap(([user, to]) => {
    const from = before.passwords.get(user);
    return from === undefined || user === 'members' || isSameKey(from, to) ? [] : [{ from, to }];
  });
}

/** The users that take over the old key of a user whose password moves, and so is copied. */
export function reusedPasswords(change: Change): string[] {
  const moved = movedPasswords(change);
  return [...change.after.passwords]
    .filter(([, key]) => moved.some(({ from }) => isSameKey(from, key)))
    .map(([user]) => user);
}

/** The keys that only the new pods need, unless the cluster is known to have them. */
export function missingSecrets(change: Change): SecretKey[] {
  const { before, after, cluster } = change;
  const known = [...before.secrets, ...movedPasswords(change).map(({ to }) => to)];
  return after.secrets.filter(
    (key) => !known.some((each) => isSameKey(each, key)) && !cluster?.hasSecret(after, key),
  );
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
  const limitOf = (release: Facts, name: string, preset: number) =>
    [name, name.replace('listpack', 'ziplist')]
      .map((each) => release.size(each))
      .find(Number.isFinite) ?? preset;
  const [old, next] = [before, after].map((each) => each.size('list-compress-depth') || Infinity);
  return [
    ...Object.entries(COMPACT_LIMITS)
      .filter(([name, preset]) => limitOf(after, name, preset) < limitOf(before, name, preset))
      .map(([name]) => name),
    ...(next > old ? ['list-compress-depth'] : []),
  ];
}

/** Commands that are commonly disabled, and that a server neither logs nor replicates. */
const NEVER_LOGGED = /^(keys|scan|debug|monitor|shutdown|save|bgsave|bgrewriteaof|module|acl)$/;

/** The write commands that some members would accept, and that others could not replay. */
export function toggledCommands(change: Change): string[] {
  const [old, next] = [change.before, change.after].map((each) =>
    each
      .directives('rename-command')
      .map((line) => /\w*/.exec(line.replace(/^["']/, ''))?.[0].toLowerCase() ?? ''),
  );
  const disabled = next.filter((name) => !old.includes(name));
  // No file holds a command that was disabled, but an old replica skips it.
  const enabled = old.filter((name) => !next.includes(name) && resumes(change));
  return [...disabled, ...enabled].filter((name) => !NEVER_LOGGED.test(name));
}
