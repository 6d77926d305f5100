// Turns what was observed about a release into the problems that `status` lists.

import { HIGH_RESIDENT_SHARE, NEARLY_FULL_PERCENT } from '../../lib/internal';
import { cliCommand, helmLine, kubectlLine, nameOr } from '../command-lines';
import type { PlacementConflict } from '../kube';
import { counted } from '../units';
import { parseBackupName } from './backups';
import { REDEPLOY } from './discovery';
import { printPasswordArguments, redisCliLine } from './member';
import { describeMissingObject, isNeededByMembers } from './references';
import type { MemberStatus, MissingObject, Observed, Problem, Usage } from './status';

const TWO_WEEKS_MS = 14 * 24 * 3_600_000;
const RESTORE_JOB_PAGE = 'back-up/restore-into-a-new-release';
const RECOVER_PASSWORD_PAGE = 'rotate-passwords/recover-a-password';
const FAILED_RELOAD_PAGE = 'bring-your-own-certificates/troubleshooting';
const FREE_NODE_PAGE = 'troubleshooting/a-pod-waits-for-a-free-node';
const SHARE_A_NODE = 'apply placement.antiAffinity: PREFERRED, and run status again';
const PLACEMENT_ADVICE: Record<PlacementConflict, string> = {
  'no-free-node': `Add or uncordon a node. To let members share one instead, ${SHARE_A_NODE}`,
  volume:
    "Its volume is tied to another member's node. Replace that volume while there is a master, " +
    `or ${SHARE_A_NODE}`,
  'other-pods':
    'Pods with a required anti-affinity keep it off their nodes. Add or uncordon a node, or see ' +
    'the help for which old pod to delete',
};

export const CLIENTS_PAGE = 'troubleshooting/clients-cannot-connect-or-write';
const NOT_READY_PAGE = 'troubleshooting/pods-are-running-but-not-ready';

interface Remedy extends Partial<Pick<Problem, 'page' | 'risk'>> {
  readonly advice: string;
  /** What to send to the server. */
  readonly command?: readonly string[];
}

/** By the code at the start of an error reply. */
const REMEDIES: { readonly [code: string]: Remedy | undefined } = {
  OOM: { advice: 'Raise the memory limit, or delete keys', page: 'alerts/RedisMemoryNearLimit' },
  MISCONF: { advice: 'Enlarge or repair its volume', page: 'alerts/RedisPersistenceFails' },
  NOREPLICAS: {
    advice:
      'This is normal during a restore or a planned stop. Otherwise, bring its replicas back, ' +
      'or undo your CONFIG SET of min-replicas-to-write',
    page: 'alerts/RedisWritesBlocked',
    risk: 'failover',
  },
  LOADING: { advice: 'Wait until it has finished' },
  TIMEOUT: {
    advice: 'It is overloaded, or paused. If this lasts while no pod is stopping, end the pause',
    command: ['CLIENT', 'UNPAUSE'],
  },
  BUSY: {
    advice: 'Stop the script. If it has written already, only SHUTDOWN NOSAVE does that',
    command: ['SCRIPT', 'KILL'],
  },
};

/** The problems that only a topology can find. */
export interface TopologyProblems {
  /** Problems that explain all symptoms. If there is one, no symptom is reported. */
  readonly rootCauses: readonly Problem[];
  /**
   * Finds the problems with masters and failover.
   *
   * @param expectedMembers how many members should be up
   */
  replication(expectedMembers: number): readonly Problem[];
  /** Problems with the pods that the topology adds, such as the proxies. */
  readonly features: readonly Problem[];
}

/** A release's problems, worst first. Anything that could not be read is not reported as one. */
export function findProblems(status: Observed, topology: TopologyProblems): Problem[] {
  const causes = [
    ...status.scaled.map((scaled) => describeScaledGroup(status, scaled)),
    ...findDeletedClaims(status),
    ...status.missingObjects.map((missing) => toMissingObjectProblem(status, missing)),
    ...findReplacedPassword(status),
    ...findFailedReloads(status),
    ...findStuckUpdate(status),
    ...findClaimProblems(status),
    ...findRestoreProblems(status),
    ...findUnfinishedRestore(status),
    ...topology.rootCauses,
  ];
  // A release that is waiting for its backup is expected to have no master.
  if (status.waitsForBackup || topology.rootCauses.length > 0) return causes;
  const members = status.members.filter((member) => !isDownForKnownReason(member, status));
  if (members.length === 0) return causes;

  return [
    ...causes,
    ...topology.replication(members.length).map(withFailoverRisk),
    ...findStoppedPods(members),
    ...members.flatMap((member) => [
      ...findErrorReply(member, status.namespace),
      ...findServerProblems(member, { isAlone: status.members.length === 1 }),
      ...findStaleAof(member, status.namespace),
      ...findCapacityProblems(member),
    ]),
    ...findUnreadyPods(members),
    ...status.brokenServices.map(describeBrokenService),
    ...topology.features,
    ...findExpiringCertificate(status),
    ...findFewerKeys(status),
    ...findBackupProblems(status),
  ];
}

/** Sets the risk, unless the problem has its own. */
function withFailoverRisk({ what, page, ...details }: Problem): Problem {
  return { what, page, risk: 'failover', ...details };
}

/** Whether a missing object or an update explains a member's symptoms, so that they are omitted. */
function isDownForKnownReason(member: MemberStatus, status: Observed): boolean {
  const { members, update, missingObjects } = status;
  // A pod that lacks an object waits for it, and so stays in the state `starting`.
  if (missingObjects.some(isNeededByMembers)) return member.state === 'starting';
  if (update === undefined || !isDown(member) || member.state === 'node-lost') return false;
  if (member.name === update.stuckAt) return true;
  // An update takes down one pod of each group at a time, so it does not explain a second one.
  // A group of one is unavailable meanwhile, which is always worth a reason.
  const inGroup = members.filter(({ group }) => group === member.group);
  return inGroup.length > 1 && inGroup.filter(isDown).length === 1;
}

const isDown = ({ state, ready }: MemberStatus) => state !== 'running' || !ready;

/** The command that undoes the last change. Argo CD and Flux need a revert in Git. */
export function adviseRollback({ namespace, managedBy, helmRelease }: Observed): string {
  if (managedBy === 'Helm') return helmLine(namespace, 'rollback', nameOr('RELEASE', helmRelease));
  if (managedBy !== undefined) return 'git revert COMMIT';
  return cliCommand(namespace, 'apply', 'PREVIOUS_FILE');
}

/** The command that restores a backup. */
export function adviseRestore({ name, namespace }: Observed, backup: string) {
  return cliCommand(namespace, 'restore', backup, name);
}

/** The command that applies a change. None if another tool manages the release. */
export const adviseApply = ({ namespace, managedBy }: Observed) =>
  managedBy === undefined ? cliCommand(namespace, 'apply', 'FILE') : undefined;

function describeScaledGroup(
  { namespace, members }: Observed,
  { group, replicas, declared }: Observed['scaled'][number],
): Problem {
  const what = `${group} is scaled to ${replicas}, but declares ${counted(declared, 'member')}`;
  const page = 'operate/use-kubectl-and-helm-directly';
  // After `kubectl rollout undo`, the pods beyond the declared number may have the newest data.
  const surplus = members.filter((member) => member.group === group).slice(declared);
  if (surplus.some(({ keys }) => keys))
    return { what: `${what}. The other pods have data: deploy with members: ${replicas}`, page };
  const next = kubectlLine(namespace, 'scale', 'statefulset', group, `--replicas=${declared}`);
  return { what: `${what}. Change that number only in the release's settings`, page, next };
}

export const describeBrokenService = (name: string): Problem => ({
  what: `the Service ${name} is missing, or selects no pod. ${REDEPLOY}`,
  page: 'troubleshooting/a-service-was-deleted',
});

/** @param members those of one group */
export function findSeveralMasters(members: readonly MemberStatus[], page: string): Problem[] {
  const masters = members.filter(({ role }) => role === 'master').map(({ name }) => name);
  return masters.length > 1 ? [{ what: `${masters.join(' and ')} are masters`, page }] : [];
}

function toMissingObjectProblem({ members }: Observed, missing: MissingObject): Problem {
  const what = describeMissingObject(missing);
  const page = 'troubleshooting/an-object-is-missing';
  if (!isNeededByMembers(missing)) return { what, page };
  if (missing.kind !== 'Secret') return { what, page, risk: 'object' };
  // A running member still has the passwords that it started with.
  const isRecoverable = members.some(({ role }) => role !== undefined);
  const secretPage = isRecoverable ? RECOVER_PASSWORD_PAGE : 'gitops/create-the-secret';
  return { what, page: secretPage, risk: 'object' };
}

function findReplacedPassword({ namespace, members }: Observed): Problem[] {
  const outdated = members.find(({ hasOldPassword }) => hasOldPassword);
  if (outdated === undefined) return [];
  const effect =
    members.length === 1
      ? 'the server rejects it until its pod restarts'
      : 'the next pod that starts cannot join';
  return [
    {
      what:
        `the password in the Secret was replaced in one step, so ${effect}. ` +
        `Put the old one back, which ${outdated.name} still has`,
      page: RECOVER_PASSWORD_PAGE,
      risk: 'password',
      next: kubectlLine(namespace, ...printPasswordArguments(outdated.name, 'default')),
    },
  ];
}

function findFailedReloads({ members }: Observed): Problem[] {
  return members
    .filter(({ certificateError }) => certificateError !== undefined)
    .map(({ name, certificateError }) => ({
      what: `${name} has not loaded the renewed certificate: ${certificateError}`,
      page: FAILED_RELOAD_PAGE,
    }));
}

/** From Kubernetes 1.37 on, a rollout replaces any old pod that becomes unready. */
const ROLL_BACK_NOW = 'Roll back now, before the update spreads to another member';

function findStuckUpdate(status: Observed): Problem[] {
  const { members, update } = status;
  const stuck = members.find(({ name }) => name === update?.stuckAt);
  if (stuck === undefined) return [];
  const waitsForNode = members.some(({ placementConflict }) => placementConflict);
  const page = waitsForNode ? FREE_NODE_PAGE : 'troubleshooting/an-update-went-wrong';
  if (update?.blockedBy) return [describeBlockingPods(status.namespace, update.blockedBy, page)];
  const reason = stuck.state === 'running' ? 'it is not becoming ready' : explainStoppedPod(stuck);
  // Neither Helm nor Git knows of a change by hand, so they would go back one too far.
  const wayBack =
    status.editedGroup === stuck.group
      ? kubectlLine(status.namespace, 'rollout', 'undo', `statefulset/${stuck.group}`)
      : adviseRollback(status);
  // Going back to the last revision does not undo a replaced password, or a scaling.
  const isPasswordReplaced = members.some(({ hasOldPassword }) => hasOldPassword);
  const canRollBack = !isPasswordReplaced && status.scaled.length === 0;
  const what = `the update is stuck at ${stuck.name}: ${reason}`;
  return [
    {
      what: canRollBack && members.length > 1 ? `${what}. ${ROLL_BACK_NOW}` : what,
      page,
      logTail: stuck.logTail,
      risk: stuck.state === 'node-lost' ? 'node' : 'member',
      subject: stuck.name,
      next: canRollBack ? wayBack : undefined,
    },
  ];
}

function describeBlockingPods(namespace: string, pods: readonly string[], page: string): Problem {
  return {
    what:
      'the update is stuck, because Kubernetes does not replace the pods that still have the old ' +
      `settings: ${pods.join(', ')}. They have not started Redis, so you can delete them`,
    page,
    risk: 'member',
    subject: pods[0],
    next: kubectlLine(namespace, 'delete', 'pod', ...pods),
  };
}

/** Why a pod does not run, with the fix if it waits for a node. */
function explainStoppedPod({ pod: reason, placementConflict }: MemberStatus): string {
  if (placementConflict === undefined) return reason;
  return `${reason}. ${PLACEMENT_ADVICE[placementConflict]}`;
}

function findDeletedClaims({ name, namespace, members, deletedClaims }: Observed): Problem[] {
  if (deletedClaims.length === 0) return [];
  const isAlone = members.length === 1;
  return [
    {
      what: `a deleted PVC loses its data as soon as its pod stops: ${deletedClaims.join(', ')}`,
      page: isAlone
        ? 'troubleshooting/replace-the-volume-of-one-server'
        : 'operate/replace-a-members-volume',
      risk: isAlone ? 'disk' : undefined,
      next: cliCommand(namespace, 'backup', 'download', name),
    },
  ];
}

function findClaimProblems(status: Observed): Problem[] {
  const { smallClaims } = status;
  if (smallClaims.length === 0) return [];
  const capacities = smallClaims.map(({ name, capacity }) => `${name} has ${capacity}`).join(', ');
  return [
    {
      what: `the release requests volumes of ${smallClaims[0].wanted}, but ${capacities}`,
      page: 'operate/change-the-size',
      next: adviseApply(status),
    },
  ];
}

function findRestoreProblems({ name, restore, waitsForBackup }: Observed): Problem[] {
  const page = RESTORE_JOB_PAGE;
  if (restore?.state === 'under way') {
    const reason = restore.reason ?? 'its Job is running';
    return [{ what: `the restore has not finished yet: ${reason}`, page }];
  }
  const problems: Problem[] = [];
  if (restore?.state === 'failed')
    problems.push({ what: `the restore failed: ${restore.reason}`, page });
  if (waitsForBackup) {
    problems.push({
      what:
        'Redis is waiting for a backup, but no Job is providing one: check the restore setting, ' +
        `delete the Job ${name}-restore, and apply again`,
      page,
    });
  }
  return problems;
}

/** It names no command, because only the user knows which backup was meant. */
export function findUnfinishedRestore({ members }: Observed): Problem[] {
  const marked = members.filter(
    (member) => member.role === 'master' && member.hasUnfinishedRestore,
  );
  if (marked.length === 0) return [];
  const names = marked.map(({ name }) => name).join(', ');
  return [
    {
      what: `a restore has not finished, so keys are missing in ${names}. Unless it is still running, run it again`,
      page: 'back-up/an-unfinished-restore',
    },
  ];
}

/** One problem for each reason why pods do not run. A member's field `pod` has that reason. */
function findStoppedPods(members: readonly MemberStatus[]): Problem[] {
  const stopped = members.filter(({ state }) => state !== 'running');
  return [...Map.groupBy(stopped, ({ pod: reason }) => reason)].map(([, affected]) => {
    const names = affected.map(({ name }) => name).join(', ');
    const verb = affected.length > 1 ? 'are' : 'is';
    const [first] = affected;
    const isNodeLost = first.state === 'node-lost';
    return {
      what: `${names} ${verb} not running: ${explainStoppedPod(first)}`,
      page: selectStoppedPodPage(first),
      logTail: first.logTail,
      risk: isNodeLost ? 'node' : 'member',
      subject: first.name,
    };
  });
}

function selectStoppedPodPage({ state, startup, placementConflict }: MemberStatus): string {
  if (state === 'node-lost') return 'troubleshooting/a-node-is-lost';
  if (startup === 'out-of-memory') return 'troubleshooting/redis-is-oomkilled';
  return placementConflict ? FREE_NODE_PAGE : 'troubleshooting/pods-do-not-start';
}

/** One problem for all unready members, except those that `findServerProblems` explains. */
function findUnreadyPods(members: readonly MemberStatus[]): Problem[] {
  const unready = members
    .filter(({ state, ready }) => state === 'running' && !ready)
    .filter((member) => !isSilent(member) && !isDisconnectedReplica(member));
  const names = unready.map(({ name }) => name);
  if (names.length === 0) return [];
  const what =
    names.length === 1
      ? `${names[0]} is not ready yet, and gets no traffic`
      : `${names.join(', ')} are not ready yet, and get no traffic`;
  const [{ logTail }] = unready;
  return [{ what, page: NOT_READY_PAGE, logTail, risk: 'member', subject: names[0] }];
}

/** Whether kubectl reached the pod, but the server in it did not answer INFO. */
const isSilent = ({ probed, role }: MemberStatus) => probed && role === undefined;

/** `connected` is undefined for a master, and for a server that does not respond. */
const isDisconnectedReplica = ({ connected }: MemberStatus) => connected === false;

/** Whether an error reply says that its server has reached `maxclients`. */
export const hasTooManyClients = (error: string) => error.includes('clients');

function findErrorReply({ name, role, error, state }: MemberStatus, namespace: string): Problem[] {
  if (error === undefined || state !== 'running') return [];
  const [code] = error.split(' ');
  const { advice, command, page = CLIENTS_PAGE, risk }: Partial<Remedy> = REMEDIES[code] ?? {};
  const symptom = role
    ? `${name} rejects all writes: ${error}`
    : `Redis in ${name} returns ${error}`;
  return [
    {
      what: advice ? `${symptom}. ${advice}` : symptom,
      page: hasTooManyClients(error) ? 'alerts/RedisConnectionsRejected' : page,
      next: command && redisCliLine(namespace, name, ...command),
      risk: role ? risk : 'member',
      subject: name,
    },
  ];
}

function findServerProblems(member: MemberStatus, { isAlone }: { isAlone: boolean }): Problem[] {
  const { name, error } = member;
  const problems: Problem[] = [];
  if (member.moved) {
    problems.push({
      what: `the Service ${name} no longer has the address that the pods use`,
      page: 'troubleshooting/a-service-was-deleted',
      risk: 'address',
    });
  }
  if (member.state === 'running' && isSilent(member) && error === undefined) {
    const isWaiting = member.startup === 'waiting';
    problems.push({
      what: `Redis in ${name} ${isWaiting ? 'has not started yet' : 'is not responding'}`,
      page: isWaiting ? NOT_READY_PAGE : 'alerts/RedisDown',
      risk: 'member',
      subject: name,
      logTail: member.logTail,
    });
  }
  if (isDisconnectedReplica(member) && !isAlone) {
    problems.push({
      what: `${name} is not connected to the master`,
      page: 'alerts/RedisReplicaDisconnected',
      risk: 'member',
      subject: name,
    });
  }
  if (member.persistenceFails) {
    problems.push({
      what: `${name} can't write its data to disk`,
      page: 'alerts/RedisPersistenceFails',
      risk: 'disk',
    });
  }
  return problems;
}

function findStaleAof({ name, isAofTurnedOff }: MemberStatus, namespace: string): Problem[] {
  if (!isAofTurnedOff) return [];
  return [
    {
      what: `appendonly was turned off in ${name}, so it would restart with old data`,
      page: 'operate/use-kubectl-and-helm-directly',
      risk: 'disk',
      next: redisCliLine(namespace, name, 'CONFIG', 'SET', 'appendonly', 'yes'),
    },
  ];
}

function findCapacityProblems(member: MemberStatus): Problem[] {
  const { name } = member;
  const problems: Problem[] = [];
  if (exceeds(member.volume, NEARLY_FULL_PERCENT / 100)) {
    problems.push({
      what: `the volume of ${name} is nearly full`,
      page: 'alerts/RedisVolumeNearFull',
    });
  }
  if (!member.evicts && !member.error && exceeds(member.memory, NEARLY_FULL_PERCENT / 100)) {
    const level = exceeds(member.memory, 1) ? 'full' : 'nearly full';
    problems.push({
      what: `the memory of ${name} is ${level}`,
      page: 'alerts/RedisMemoryNearLimit',
    });
  }
  if (exceeds(member.residentMemory, HIGH_RESIDENT_SHARE)) {
    problems.push({
      what: `the resident memory of ${name} is near its limit, so a save can get it OOM-killed`,
      page: 'alerts/RedisResidentMemoryHigh',
    });
  }
  if (exceeds(member.clients, 0.9)) {
    problems.push({
      what: `${name} is close to maxclients`,
      page: 'alerts/RedisConnectionsRejected',
    });
  }
  return problems;
}

/** Whether more than this fraction of the limit is used. A limit of 0 means no limit. */
export function exceeds(usage: Usage | undefined, fraction: number): boolean {
  return usage !== undefined && usage.limit > 0 && usage.used > fraction * usage.limit;
}

/**
 * The number of keys in a release. The members of a group hold copies of the same keys, so only the
 * fullest member of each group counts. Undefined if a whole group did not respond.
 */
export function countKeys(members: readonly MemberStatus[]): number | undefined {
  let total = 0;
  for (const [, inGroup] of Map.groupBy(members, ({ group }) => group)) {
    const counts = inGroup.map(({ keys }) => keys).filter((keys) => keys !== undefined);
    if (counts.length === 0) return undefined;
    total += Math.max(...counts);
  }
  return total;
}

function findExpiringCertificate({ certificateEnds }: Observed): Problem[] {
  if (certificateEnds === undefined) return [];
  const expiresSoon = Date.parse(certificateEnds) - Date.now() < TWO_WEEKS_MS;
  if (!expiresSoon) return [];
  const day = certificateEnds.slice(0, 10);
  return [
    { what: `the certificate or its CA expires on ${day}`, page: 'alerts/RedisCertificateExpires' },
  ];
}

/**
 * A count cannot tell a drained queue from a loss, so this suggests no command: a restore would
 * bring back finished jobs and delete new ones, and accepting a loss would prune its backups.
 */
function findFewerKeys(status: Observed): Problem[] {
  const drop = describeDropInKeys(status);
  if (drop === undefined) return [];
  return [
    {
      what:
        `${drop}. That is normal if a queue has drained or keys have expired: then set ` +
        'backup.acceptFewerKeys. Otherwise, see the help to tell whether data was lost',
      page: 'back-up/suspect-backups',
    },
  ];
}

/** Compares the release's keys with those in its backups. */
function describeDropInKeys({ members, backups }: Observed): string | undefined {
  if (backups === undefined || backups.acceptsFewerKeys || backups.isBeforeRestore)
    return undefined;
  // `lastGood` is set only if the latest backup has less than half the keys of that earlier one.
  const lastGood = parseBackupName(backups.result?.lastGood ?? '');
  if (lastGood === undefined) {
    const isEmpty = members.every(({ keys }) => keys === 0);
    const backupMayHaveKeys = Boolean(backups.last) && backups.result?.keys !== 0;
    return isEmpty && backupMayHaveKeys
      ? 'the release has no keys, but it has a backup'
      : undefined;
  }
  const keys = countKeys(members) ?? backups.result?.keys;
  if (keys === undefined || keys >= lastGood.keys / 2) return undefined;
  return `the release has ${counted(keys, 'key')}, and the backup ${lastGood.id} has ${lastGood.keys}`;
}

function findBackupProblems({ name, namespace, backups }: Observed): Problem[] {
  if (backups === undefined) return [];
  const { job, result, suspended } = backups;
  const problems: Problem[] = [];
  if (job?.state === 'failed') {
    problems.push({
      what: `the last backup failed: ${job.reason}`,
      page: 'alerts/RedisBackupFails',
      next: cliCommand(namespace, 'backup', 'create', name),
    });
  }
  if (job?.state === 'under way' && job.reason !== undefined) {
    problems.push({
      what: `the current backup has not succeeded yet: ${job.reason}`,
      page: 'alerts/RedisBackupFails',
    });
  }
  if (result?.undeleted) {
    const undeleted = counted(result.undeleted, 'old backup');
    problems.push({
      what: `the last backup could not read or delete ${undeleted}, so the store grows`,
      page: 'back-up/create-list-and-download-backups',
    });
  }
  if (suspended)
    problems.push({ what: 'the backups are suspended', page: 'alerts/RedisBackupTooOld' });
  return problems;
}
