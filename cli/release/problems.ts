import { kubectlLine, ownLine } from '../command';
import { counted } from '../terminal';
import { parseBackupName } from './backups';
import { printPasswordCommand } from './member';
import type { MemberStatus, Observed, Problem, Usage } from './status';

const TWO_WEEKS_MS = 14 * 24 * 3_600_000;
const RESTORE_JOB = 'back-up/restore-into-a-new-release';

export type Check = [applies: boolean, what: string, page: string, rest?: Partial<Problem>];

/** What a topology checks in addition. */
export interface TopologyChecks {
  /** Causes that explain all other symptoms. */
  readonly blocking: readonly Check[];
  /** @param expected how many members should be up */
  replication(expected: number): readonly Check[];
  readonly features: readonly Check[];
}

/** A release's problems, worst first. Anything that could not be read is not reported as one. */
export function findProblems(status: Observed, topology: TopologyChecks): Problem[] {
  const { update, missingSecrets } = status;
  const stopped = 'operate/stop-and-start-a-release';
  if (status.members.length === 0) return [{ what: 'the release is scaled to 0', page: stopped }];
  const down = status.members.filter(({ state, ready }) => state !== 'running' || !ready);
  // Omit symptoms whose cause is known. An update takes one pod of each group down at a time.
  const isExplained = (member: MemberStatus) =>
    missingSecrets.length > 0
      ? member.state === 'starting'
      : update !== undefined &&
        down.includes(member) &&
        member.state !== 'node-lost' &&
        (member.name === update.stuckAt ||
          down.filter(({ group }) => group === member.group).length === 1);
  const members = status.members.filter((each) => !isExplained(each));
  const checks = [...checkCauses(status), ...checkRestore(status), ...topology.blocking];
  // A release that is waiting for its backup is expected to have no master.
  const isBlocked = status.waitsForBackup || topology.blocking.some(([applies]) => applies);
  if (!isBlocked && members.length > 0)
    checks.push(
      ...topology
        .replication(members.length)
        .map(
          ([applies, what, page, rest]): Check => [
            applies,
            what,
            page,
            { risk: 'failover', ...rest },
          ],
        ),
      ...checkPods(members),
      ...members.flatMap(checkMember),
      checkReadiness(members),
      ...topology.features,
      ...checkUpkeep(status),
    );
  return checks.flatMap(([applies, what, page, rest]) =>
    applies ? [{ what, page, ...rest }] : [],
  );
}

/** The command that undoes the last change. `rollback` knows only the changes of `apply`. */
export function adviseRollback({ name, namespace, managedBy, canRollBack }: Observed): string {
  if (managedBy === 'Helm') return `helm rollback RELEASE -n ${namespace}`;
  if (managedBy !== undefined) return 'git revert COMMIT';
  if (canRollBack) return ownLine(namespace, 'rollback', name);
  return kubectlLine(namespace, 'apply', '-f', 'PREVIOUS_MANIFESTS');
}

/** `restore` refuses a release whose source would overwrite the restored data. */
function adviseRestore({ name, namespace, hasSource }: Observed, backup: string) {
  return hasSource ? undefined : ownLine(namespace, 'restore', backup, name);
}

/** `apply` refuses a release that another tool manages. */
export const adviseApply = ({ namespace, managedBy }: Observed) =>
  managedBy === undefined ? ownLine(namespace, 'apply', 'FILE') : undefined;

function checkCauses(status: Observed): Check[] {
  const { namespace, members, update, missingSecrets, smallClaims } = status;
  const stuck = members.find((each) => each.name === update?.stuckAt);
  const outdated = members.find(({ hasOldPassword }) => hasOldPassword);
  const [claim] = smallClaims;
  return [
    ...missingSecrets.map(
      ({ secret, keys }): Check => [
        true,
        `the Secret ${secret} ${keys ? `has no key ${keys.join(' or ')}` : 'does not exist'}, ` +
          'and no pod can start without it',
        members.some(({ role }) => role)
          ? 'rotate-passwords/recover-a-password'
          : 'secure-a-release',
        { risk: 'secret', subject: secret },
      ],
    ),
    [
      outdated !== undefined,
      'the password in the Secret was replaced in one step, so the next pod that starts cannot ' +
        `join. Put the old one back, which ${outdated?.name} still has`,
      'rotate-passwords/recover-a-password',
      {
        risk: 'password',
        next: kubectlLine(namespace, ...printPasswordCommand(String(outdated?.name), 'default')),
      },
    ],
    [
      stuck !== undefined,
      `the update is stuck at ${stuck?.name}: ` +
        `${stuck?.state === 'running' ? 'it is not becoming ready' : stuck?.pod}`,
      'troubleshooting/an-update-went-wrong',
      {
        logTail: stuck?.logTail,
        risk: stuck?.state === 'node-lost' ? 'node' : 'member',
        subject: stuck?.name,
        next: outdated ? undefined : adviseRollback(status),
      },
    ],
    [
      claim !== undefined,
      `the release requests volumes of ${claim?.wanted}, but ` +
        `${smallClaims.map((each) => `${each.name} has ${each.capacity}`).join(', ')}`,
      'operate/change-the-size',
      { next: adviseApply(status) },
    ],
  ];
}

function checkRestore({ name, restore, waitsForBackup }: Observed): Check[] {
  return [
    [
      restore?.state === 'under way',
      `the restore has not finished yet: ${restore?.reason ?? 'its Job is running'}`,
      RESTORE_JOB,
    ],
    [restore?.state === 'failed', `the restore failed: ${restore?.reason}`, RESTORE_JOB],
    [
      waitsForBackup && restore?.state !== 'under way',
      'Redis is waiting for a backup, but no Job is providing one: check the restore setting, ' +
        `delete the Job ${name}-restore, and apply again`,
      RESTORE_JOB,
    ],
  ];
}

/** Pods that do not run for the same reason are one problem. */
function checkPods(members: readonly MemberStatus[]): Check[] {
  const down = members.filter(({ state }) => state !== 'running');
  return [...new Set(down.map(({ pod }) => pod))].map((reason) => {
    const alike = down.filter(({ pod }) => pod === reason);
    const [{ name, state, logTail }] = alike;
    const names = alike.map((each) => each.name).join(', ');
    return [
      true,
      `${names} ${alike.length > 1 ? 'are' : 'is'} not running: ${reason}`,
      `troubleshooting/${state === 'node-lost' ? 'a-node-is-lost' : 'pods-do-not-start'}`,
      { logTail, risk: state === 'node-lost' ? 'node' : 'member', subject: name },
    ];
  });
}

/** Members that are unready for no reason that `checkMember` finds are one problem. */
function checkReadiness(members: readonly MemberStatus[]): Check {
  const names = members
    .filter(({ state, ready, connected }) => state === 'running' && !ready && connected !== false)
    .filter(({ probed, role }) => !probed || role !== undefined)
    .map(({ name }) => name);
  const [is, gets] = names.length > 1 ? ['are', 'get'] : ['is', 'gets'];
  return [
    names.length > 0,
    `${names.join(', ')} ${is} not ready yet, and ${gets} no traffic`,
    'troubleshooting/pods-are-running-but-not-ready',
    { risk: 'member', subject: names[0] },
  ];
}

function checkMember(member: MemberStatus): Check[] {
  const { name, state, role, connected, error, memory, logTail } = member;
  const full = (usage: Usage | undefined, limit: number) =>
    usage !== undefined && usage.limit > 0 && usage.used > limit * usage.limit;
  const silent = member.probed && role === undefined;
  const down = { risk: 'member', subject: name } as const;
  return [
    [
      member.moved,
      `the Service ${name} no longer has the address that the pods use`,
      'troubleshooting/a-service-was-deleted',
      { risk: 'address' },
    ],
    [
      state === 'running' && silent,
      `Redis in ${name} ${error ? `returns ${error}` : 'is not responding'}`,
      `alerts/${error?.includes('clients') ? 'RedisConnectionsRejected' : 'RedisDown'}`,
      { ...down, logTail },
    ],
    [
      connected === false,
      `${name} is not connected to the master`,
      'alerts/RedisReplicaDisconnected',
      down,
    ],
    [
      member.persistenceFails === true,
      `${name} can't write its data to disk`,
      'alerts/RedisPersistenceFails',
      { risk: 'disk' },
    ],
    [
      full(member.volume, 0.85),
      `the volume of ${name} is nearly full`,
      'alerts/RedisVolumeNearFull',
    ],
    [
      !member.evicts && full(memory, 0.95),
      full(memory, 1)
        ? `the memory of ${name} is full${role === 'master' ? ': writes are rejected' : ''}`
        : `the memory of ${name} is nearly full`,
      'alerts/RedisMemoryNearLimit',
    ],
    [
      full(member.clients, 0.9),
      `${name} is close to maxclients`,
      'alerts/RedisConnectionsRejected',
    ],
  ];
}

/** The keys of each group's fullest member, added up. Undefined if a whole group is silent. */
export function countKeys(members: readonly MemberStatus[]): number | undefined {
  const groups = new Set(members.map(({ group }) => group));
  const counts = [...groups].map((name) =>
    Math.max(...members.map(({ group, keys = -1 }) => (group === name ? keys : -1))),
  );
  return counts.includes(-1) ? undefined : counts.reduce((sum, each) => sum + each, 0);
}

function checkUpkeep(status: Observed): Check[] {
  const { name, namespace, members, certificateEnds, backups } = status;
  const backup = backups?.job;
  const good = parseBackupName(backups?.result?.lastGood ?? '');
  const keys = countKeys(members) ?? Number(backups?.result?.keys);
  const undeleted = backups?.result?.undeleted ?? 0;
  const isEmpty = members.every((each) => each.keys === 0);
  return [
    [
      certificateEnds !== undefined && Date.parse(certificateEnds) - Date.now() < TWO_WEEKS_MS,
      `the certificate or its CA expires on ${certificateEnds?.slice(0, 10)}`,
      'alerts/RedisCertificateExpires',
    ],
    [
      isEmpty && !good && !!backups?.last && !backups.isBeforeRestore && backups.result?.keys !== 0,
      'the release has no keys, but it has a backup',
      'back-up/restore',
      { next: adviseRestore(status, 'latest') },
    ],
    [
      good !== undefined && !backups?.isBeforeRestore && 2 * keys < good.keys,
      `most keys are gone: the release has ${counted(keys, 'key')}, and the backup ${good?.id} ` +
        `has ${good?.keys}. If you deleted them on purpose, run backup create --accept-fewer-keys`,
      'back-up/suspect-backups',
      { next: adviseRestore(status, String(good?.id)) },
    ],
    [
      backup?.state === 'failed',
      `the last backup failed: ${backup?.reason}`,
      'alerts/RedisBackupFails',
      { next: ownLine(namespace, 'backup', 'create', name) },
    ],
    [
      backup?.state === 'under way' && backup.reason !== undefined,
      `the current backup has not succeeded yet: ${backup?.reason}`,
      'alerts/RedisBackupFails',
    ],
    [
      undeleted > 0,
      `the last backup could not delete ${counted(undeleted, 'old backup')}, so the store grows`,
      'back-up/create-list-and-download-backups',
    ],
    [backups?.suspended === true, 'the backups are suspended', 'alerts/RedisBackupTooOld'],
  ];
}
