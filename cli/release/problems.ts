import { runbookUrl } from '../../lib/internal';
import type { MemberStatus, Observed, Problem, Usage } from './status';

const TWO_WEEKS_MS = 14 * 24 * 3_600_000;
export const ON_CALL = 'docs/runbooks/README.md';
const RESTORE_JOB = 'docs/how-to/back-up.md#restore-into-a-new-release';

export type Check = [applies: boolean, what: string, page: string, logTail?: readonly string[]];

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
  const stopped = 'docs/how-to/operate.md#stop-a-release-and-start-it-again';
  if (status.members.length === 0) return [{ what: 'the release is scaled to 0', page: stopped }];
  const down = status.members.filter(({ state, ready }) => state !== 'running' || !ready);
  // Omit symptoms whose cause is known. A pod that is being replaced is expected to be down.
  const isExplained = (member: MemberStatus) =>
    missingSecrets.length > 0
      ? member.state === 'starting'
      : update !== undefined &&
        down.includes(member) &&
        member.state !== 'node-lost' &&
        (member.name === update.stuckAt || down.length === 1);
  const members = status.members.filter((each) => !isExplained(each));
  const checks = [...checkCauses(status), ...checkRestore(status), ...topology.blocking];
  // A release that is waiting for its backup is expected to have no master.
  const isBlocked = status.waitsForBackup || topology.blocking.some(([applies]) => applies);
  if (!isBlocked && members.length > 0)
    checks.push(
      ...topology.replication(members.length),
      ...members.flatMap(checkMember),
      ...topology.features,
      ...checkUpkeep(status),
    );
  return checks.flatMap(([applies, what, page, logTail]) =>
    applies ? [{ what, page, logTail }] : [],
  );
}

function checkCauses({ members, update, missingSecrets, smallClaims }: Observed): Check[] {
  const stuck = members.find(({ name }) => name === update?.stuckAt);
  const [claim] = smallClaims;
  return [
    ...missingSecrets.map(
      ({ secret, keys }): Check => [
        true,
        `the Secret ${secret} ${keys ? `has no key ${keys.join(' or ')}` : 'does not exist'}, ` +
          'and no pod can start without it',
        'docs/how-to/secure-a-release.md',
      ],
    ),
    [
      stuck !== undefined,
      `the update is stuck at ${stuck?.name}: ` +
        `${stuck?.state === 'running' ? 'it is not becoming ready' : stuck?.pod}`,
      `${ON_CALL}#an-update-went-wrong`,
      stuck?.logTail,
    ],
    [
      members.some(({ hasOldPassword }) => hasOldPassword),
      'the password in the Secret was replaced in one step, so the next pod that starts cannot ' +
        'join: put the old one back, and rotate it',
      'docs/how-to/rotate-passwords.md',
    ],
    [
      claim !== undefined,
      `the release requests volumes of ${claim?.wanted}, but ` +
        `${smallClaims.map(({ name, capacity }) => `${name} has ${capacity}`).join(', ')}`,
      'docs/how-to/operate.md#change-the-size',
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

function checkMember(member: MemberStatus): Check[] {
  const { name, state, pod, role, connected, error, memory, logTail } = member;
  const full = (usage: Usage | undefined, limit: number) =>
    usage !== undefined && usage.limit > 0 && usage.used > limit * usage.limit;
  const silent = member.probed && role === undefined;
  return [
    [
      state !== 'running',
      `${name} is not running: ${pod}`,
      state === 'node-lost' ? `${ON_CALL}#a-node-is-lost` : runbookUrl('RedisDown'),
      logTail,
    ],
    [
      member.moved,
      `the Service ${name} no longer has the address that the pods use`,
      `${ON_CALL}#a-service-was-deleted`,
    ],
    [
      state === 'running' && silent,
      `Redis in ${name} ${error ? `returns ${error}` : 'is not responding'}`,
      runbookUrl(error?.includes('clients') ? 'RedisConnectionsRejected' : 'RedisDown'),
      logTail,
    ],
    [
      state === 'running' && !silent && connected !== false && !member.ready,
      `${name} is not ready yet, and gets no traffic`,
      `${ON_CALL}#pods-are-running-but-not-ready`,
    ],
    [
      connected === false,
      `${name} is not connected to the master`,
      runbookUrl('RedisReplicaDisconnected'),
    ],
    [
      member.persistenceFails === true,
      `${name} can't write its data to disk`,
      runbookUrl('RedisPersistenceFails'),
    ],
    [
      full(member.volume, 0.85),
      `the volume of ${name} is nearly full`,
      runbookUrl('RedisVolumeNearFull'),
    ],
    [
      !member.evicts && full(memory, 0.95),
      full(memory, 1)
        ? `the memory of ${name} is full${role === 'master' ? ': writes are rejected' : ''}`
        : `the memory of ${name} is nearly full`,
      runbookUrl('RedisMemoryNearLimit'),
    ],
    [
      full(member.clients, 0.9),
      `${name} is close to maxclients`,
      runbookUrl('RedisConnectionsRejected'),
    ],
  ];
}

function checkUpkeep({ members, certificateEnds, backups }: Observed): Check[] {
  const backup = backups?.job;
  return [
    [
      certificateEnds !== undefined && Date.parse(certificateEnds) - Date.now() < TWO_WEEKS_MS,
      `the certificate or its CA expires on ${certificateEnds?.slice(0, 10)}`,
      runbookUrl('RedisCertificateExpires'),
    ],
    [
      backups?.last !== undefined &&
        backups.result?.keys !== 0 &&
        members.every(({ keys }) => keys === 0),
      'the release has no keys, but backups exist; backup list shows them',
      'docs/how-to/back-up.md#restore',
    ],
    [
      backups?.result?.lastGood !== undefined,
      `the last backup has lost most keys: ${backups?.result?.keys} are left. ` +
        `Restore ${backups?.result?.lastGood}, or accept the loss`,
      'docs/how-to/back-up.md#when-a-backup-has-lost-most-keys',
    ],
    [
      backup?.state === 'failed',
      `the last backup failed: ${backup?.reason}`,
      runbookUrl('RedisBackupFails'),
    ],
    [
      backup?.state === 'under way' && backup.reason !== undefined,
      `the backup has not succeeded yet: ${backup?.reason}`,
      runbookUrl('RedisBackupFails'),
    ],
    [backups?.suspended === true, 'the backups are suspended', runbookUrl('RedisBackupTooOld')],
  ];
}
