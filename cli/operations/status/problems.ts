import { runbookUrl } from '../../../lib/internal';
import type { MemberState, Problem, ReleaseState, Share } from './state';

/** Two weeks, in ms. */
const SOON = 14 * 24 * 3_600_000;
const ON_CALL = 'docs/runbooks/README.md';
const SECURITY = 'docs/how-to/secure-a-release.md';
const STANDBY = 'docs/how-to/keep-a-standby.md';
const RESTORE = 'docs/how-to/back-up.md#restore';
const RESTORE_JOB = 'docs/how-to/back-up.md#restore-into-a-new-release';

/**
 * The label for nodes in `unseen`. Most users cannot read nodes, and the verdict doesn't need them.
 */
export const NODES = 'the node zones';
export const CLAIMS = 'the PVC sizes';

type Facts = Omit<ReleaseState, 'problems'>;
type Check = [applies: boolean, what: string, page: string, lastWords?: readonly string[]];

/** A release's problems, worst first. Anything that could not be read is not reported as one. */
export function problemsOf(state: Facts): Problem[] {
  if (state.members.length === 0)
    return [
      {
        what: 'the release is scaled to 0',
        page: 'docs/how-to/operate.md#stop-a-release-and-start-it-again',
      },
    ];
  const { update, missingSecrets } = state;
  const isDown = ({ pod, ready }: MemberState) => pod !== 'Running' || !ready;
  const down = state.members.filter(isDown);
  // Omit symptoms whose cause is known. A pod that is being replaced is expected to be down.
  const isExplained = (member: MemberState) =>
    missingSecrets.length > 0
      ? /^(Pending|PodInitializing|ContainerCreating|does not exist)$/.test(member.pod)
      : update !== undefined &&
        isDown(member) &&
        !member.pod.startsWith('its node') &&
        (member.name === update.stuckAt || down.length === 1);
  const members = state.members.filter((each) => !isExplained(each));
  const lostData = ofLostData(state);
  const ofMaster = state.follows
    ? ofSource(state)
    : isHidden(state) || members.length === 0
      ? []
      : ofFailover(state, members.length);
  // A release that is waiting for its backup is expected to have no master.
  const checks = [
    ...ofCauses(state),
    ...ofRestore(state),
    ...lostData,
    ...(state.takesBackup || lostData.length > 0
      ? []
      : [
          ...ofMaster,
          ...members.flatMap(ofMember),
          ...(members.length === 0 ? [] : ofOthers(state)),
        ]),
  ];
  return checks.flatMap(([applies, what, page, lastWords]) =>
    applies ? [{ what, page, lastWords }] : [],
  );
}

export const isWell = ({ problems, update, unseen }: ReleaseState) =>
  problems.length === 0 &&
  update === undefined &&
  unseen.every((each) => each.startsWith(NODES) || each.startsWith(CLAIMS));

/** Whether most members are running but could not be queried, as without exec permission. */
export const isHidden = ({ members }: Facts) =>
  members.filter(({ pod, asked }) => pod === 'Running' && !asked).length > members.length / 2;

function ofCauses({ members, update, missingSecrets, smallClaims }: Facts): Check[] {
  const stuck = members.find(({ name }) => name === update?.stuckAt);
  const [claim] = smallClaims;
  return [
    ...missingSecrets.map(
      ({ secret, keys }): Check => [
        true,
        `the Secret ${secret} ${keys ? `has no key ${keys.join(' or ')}` : 'does not exist'}, and no pod can start without it`,
        SECURITY,
      ],
    ),
    [
      stuck !== undefined,
      `the update is stuck at ${stuck?.name}: ` +
        `${stuck?.pod === 'Running' ? 'it is not becoming ready' : stuck?.pod}`,
      `${ON_CALL}#an-update-went-wrong`,
      stuck?.lastWords,
    ],
    [
      members.some(({ hasOldPassword }) => hasOldPassword),
      'the password in the Secret was replaced in one step, so the next pod that starts cannot join: put the old one back, and rotate it',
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

/** The master waits because its volume lacks the data, and Sentinel has no replica to promote. */
function ofLostData({ master, members, follows }: Facts): Check[] {
  const log = members.find(({ name }) => name === master)?.lastWords?.at(-1) ?? '';
  const disk = /waiting: this disk is (empty|incomplete)/.exec(log)?.[1];
  const copies = members.filter(({ keys }) => keys).map(({ name }) => name);
  const canFailOver = members.some(({ priority }) => priority);
  const isEveryPodUp = members.every(({ pod }) => pod === 'Running');
  if (follows || !disk || copies.length === 0 || canFailOver || !isEveryPodUp) return [];
  return [
    [
      true,
      `the last master, ${master}, cannot start because its volume is ${disk}. ` +
        (disk === 'incomplete'
          ? 'If you just changed appendonly, undo that. Otherwise, run'
          : 'Run') +
        ` the promote command to continue with the data of ${copies.join(' or ')}`,
      `${ON_CALL}#the-master-is-lost-for-good`,
    ],
  ];
}

function ofRestore({ name, restore, takesBackup }: Facts): Check[] {
  return [
    [
      restore?.state === 'under way',
      `the restore has not finished yet: ${restore?.reason ?? 'its Job is running'}`,
      RESTORE_JOB,
    ],
    [restore?.state === 'failed', `the restore failed: ${restore?.reason}`, RESTORE_JOB],
    [
      takesBackup && restore?.state !== 'under way',
      'Redis is waiting for a backup, but no Job is providing one: check the restore setting, ' +
        `delete the Job ${name}-restore, and apply again`,
      RESTORE_JOB,
    ],
  ];
}

function ofSource({ members, follows }: Facts): Check[] {
  const keepsCopy = members.some((each) => each.keepsCopy);
  const skipping = members.find(({ skippedWrites }) => skippedWrites);
  // A full cache is at its limit by design. `ofMember` reports the memory of all others.
  const small = members.find(
    ({ evicts, memory }) => evicts && memory?.limit && memory.used > 1.1 * memory.limit,
  );
  return [
    [
      keepsCopy,
      `${follows?.source} has lost most keys, so this standby has stopped replicating: promote ` +
        'it, or discard its copy',
      `${STANDBY}#fail-over-to-the-standby`,
    ],
    [
      !keepsCopy &&
        members.every(({ connected }) => !connected) &&
        members.some(({ keys }) => keys),
      `no member is replicating from ${follows?.source}. If its data is lost, do not restore ` +
        'it yet: it would overwrite this copy',
      `${STANDBY}#fail-over-to-the-standby`,
    ],
    [
      skipping !== undefined,
      `${skipping?.name} has skipped ${skipping?.skippedWrites} writes, which its log names: ` +
        'match the engine, modules and redisConfig of the source. With appendonly off, a restart ' +
        'does not recover these writes: also replace its PVC while the source is running',
      `${STANDBY}#set-up-a-standby`,
    ],
    [
      small !== undefined,
      `${small?.name} has more data than its maxmemory, and would evict keys as master`,
      'docs/how-to/choose-sizes.md',
    ],
  ];
}

/** @param expected how many members should be up */
function ofFailover({ members, master, sentinels }: Facts, expected: number): Check[] {
  const masters = members.filter(({ role }) => role === 'master').map(({ name }) => name);
  const several = members.length > 1;
  const needed = members.find(({ name }) => name === master)?.minReplicas ?? 0;
  return [
    [
      master === undefined,
      'the Sentinels have no majority for any master',
      runbookUrl('RedisNoMaster'),
    ],
    [
      master !== undefined && !masters.includes(master),
      `the Sentinels report ${master}, which is not responding as master`,
      runbookUrl('RedisNoMaster'),
    ],
    [
      needed >= members.length,
      `${master} rejects all writes: min-replicas-to-write is ${needed}. A restore or a ` +
        'planned stop sets that briefly',
      `${ON_CALL}#clients-cannot-connect-or-write`,
    ],
    [masters.length > 1, `${masters.join(' and ')} are masters`, runbookUrl('RedisSeveralMasters')],
    [
      several && sentinels.canFailOver <= members.length / 2,
      'the Sentinels cannot fail over right now',
      runbookUrl('RedisQuorumUnreachable'),
    ],
    [
      several && masters.length > 0 && !members.some(({ promotable }) => promotable),
      'no replica can be promoted right now',
      runbookUrl('RedisReplicaDown'),
    ],
    [
      several && master !== undefined && sentinels.agree < expected,
      `${sentinels.agree} of ${members.length} Sentinels agree on the master`,
      runbookUrl('RedisSentinelMissing'),
    ],
  ];
}

function ofMember(member: MemberState): Check[] {
  const {
    name,
    pod,
    asked,
    moved,
    error,
    ready,
    role,
    connected,
    evicts,
    memory,
    volume,
    clients,
    persistenceFails,
    lastWords,
  } = member;
  const full = (share: Share | undefined, limit: number) =>
    share !== undefined && share.limit > 0 && share.used > limit * share.limit;
  const silent = asked && role === undefined;
  return [
    [
      pod !== 'Running',
      `${name} is not running: ${pod}`,
      pod.startsWith('its node') ? `${ON_CALL}#a-node-is-lost` : runbookUrl('RedisDown'),
      lastWords,
    ],
    [
      moved,
      `the Service ${name} no longer has the address that the pods use`,
      `${ON_CALL}#a-service-was-deleted`,
    ],
    [
      pod === 'Running' && silent,
      `Redis in ${name} ${error ? `returns ${error}` : 'is not responding'}`,
      runbookUrl(error?.includes('clients') ? 'RedisConnectionsRejected' : 'RedisDown'),
      lastWords,
    ],
    [
      pod === 'Running' && !silent && connected !== false && !ready,
      `${name} is not ready yet, and gets no traffic`,
      `${ON_CALL}#pods-are-running-but-not-ready`,
    ],
    [
      connected === false,
      `${name} is not connected to the master`,
      runbookUrl('RedisReplicaDisconnected'),
    ],
    [
      persistenceFails === true,
      `${name} can't write its data to disk`,
      runbookUrl('RedisPersistenceFails'),
    ],
    [full(volume, 0.85), `the volume of ${name} is nearly full`, runbookUrl('RedisVolumeNearFull')],
    [
      !evicts && full(memory, 0.95),
      full(memory, 1)
        ? `the memory of ${name} is full${role === 'master' ? ': writes are rejected' : ''}`
        : `the memory of ${name} is nearly full`,
      runbookUrl('RedisMemoryNearLimit'),
    ],
    [full(clients, 0.9), `${name} is close to maxclients`, runbookUrl('RedisConnectionsRejected')],
  ];
}

function ofOthers({ members, follows, proxies, certificateEnds, backups }: Facts): Check[] {
  const backup = backups?.job;
  return [
    [
      !follows && proxies !== undefined && proxies.ready < proxies.wanted,
      `${proxies?.ready} of ${proxies?.wanted} proxies are ready`,
      runbookUrl('RedisProxyWithoutMaster'),
    ],
    [
      certificateEnds !== undefined && Date.parse(certificateEnds) - Date.now() < SOON,
      `the certificate or its CA expires on ${certificateEnds?.slice(0, 10)}`,
      runbookUrl('RedisCertificateExpires'),
    ],
    [
      backups?.last !== undefined &&
        backups.result?.keys !== 0 &&
        members.every(({ keys }) => keys === 0),
      'the release has no keys, but backups exist; backup list shows them',
      RESTORE,
    ],
    [
      backups?.result?.lastGood !== undefined,
      `the last backup has lost most keys: ${backups?.result?.keys} are left. Restore ${backups?.result?.lastGood}, or accept the loss`,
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
