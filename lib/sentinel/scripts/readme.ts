import { hasToken } from '../../core';
import type { SecretReference } from '../../server';
import type { SentinelRelease } from '../release';

/** What the README of a release depends on, besides the release. */
export interface ReadmeSettings {
  /** Whether Redis saves its data, on a volume that outlives the pod. */
  readonly durable: boolean;
  /** Whether it saves each write, and not only snapshots. */
  readonly appendOnly: boolean;
  /** The user's `appendfsync`. */
  readonly appendFsync?: string;
  /** The location of the client password; undefined without authentication. */
  readonly password?: SecretReference;
  /** Whether clients share the release's own, fully privileged login. */
  readonly sharedLogin: boolean;
}

/**
 * Renders the ConfigMap's README: an on-call card that starts with the emergency. It has at most 30
 * lines, and 100 columns unless names are long.
 */
export function renderReadme(release: SentinelRelease, settings: ReadmeSettings): string {
  const sections =
    release.members === 1
      ? [renderSingleMember(release, settings)]
      : [
          renderNoMasterSteps(release, settings),
          [...renderEventTable(release, settings), ...renderOperatingNotes(release, settings)],
        ];
  const paragraphs = [...sections, renderFooter(release, settings)].map((lines) =>
    lines.join('\n'),
  );
  return `${paragraphs.join('\n\n')}\n`;
}

function renderNoMasterSteps(
  { name, members, failover }: SentinelRelease,
  { durable }: ReadmeSettings,
): string[] {
  const care = durable
    ? "Don't delete or roll back a PVC with data"
    : "Don't delete a pod that has keys";
  const snapshot = durable ? ' Snapshot volumes you may need first.' : '';
  return [
    'NO MASTER FOR 2 MINUTES? Add -n NAMESPACE to every command.',
    `1. Get ${failover.quorum} of the ${members} pods running, and read their logs. ${care}.`,
    '2. Compare the copies, from any running pod N. This only reads, ' +
      'and prints the command for step 3:',
    `     kubectl exec ${name}-N -- sh /etc/redis/status.sh`,
    "3. If the last master can't come back with its data, run that command. " +
      'The copy that you choose',
    `   OVERWRITES all others, even a master that returns later.${snapshot}`,
  ];
}

function renderEventTable({ failover }: SentinelRelease, settings: ReadmeSettings): string[] {
  const { downAfterMilliseconds, minReplicasToWrite, minReplicasMaxLagSeconds } = failover;
  const detection = `~${Math.round(downAfterMilliseconds / 1000) + 3} s`;
  const unreplicated = 'those not on every replica';
  const isolated =
    minReplicasToWrite === 0
      ? 'all that it takes meanwhile'
      : `unreplicated, plus up to ${minReplicasMaxLagSeconds + 2} s`;
  const restart = `until the last master and ${failover.quorum - 1} more are up`;
  const rows = [
    ['EVENT', 'WRITES STOP FOR', 'ACKNOWLEDGED WRITES LOST'],
    ['master drained or deleted', '~1 s; up to 1 min if replicas lag', 'none'],
    settings.durable
      ? ['  and no replica catches up', 'until that pod is back', 'none']
      : ['  and no replica catches up', 'up to 1 min, or until step 3', unreplicated],
    ['master crash, force delete', '~2 s', unreplicated],
    ["master's node dies", detection, unreplicated],
    ['master hangs or is cut off', detection, isolated],
    ...(settings.durable
      ? [
          ['all pods restart', restart, 'none'],
          ['power cut on all nodes', restart, describePowerCutLoss(settings)],
        ]
      : [['all pods restart', 'until all pods are up', 'ALL: the data is not persisted']]),
  ];
  return rows.map(([event, stop, lost]) => `${event.padEnd(29)}${stop.padEnd(41)}${lost}`);
}

function describePowerCutLoss({ appendOnly, appendFsync = 'everysec' }: ReadmeSettings): string {
  if (!appendOnly) return 'all since the last snapshot';
  if (/always/i.test(appendFsync)) return 'none';
  return /everysec/i.test(appendFsync) ? 'about the last 2 s' : 'the last 30 s or so';
}

function renderOperatingNotes(
  { name, failover }: SentinelRelease,
  { durable }: ReadmeSettings,
): string[] {
  const promotionSeconds = 32 + Math.floor(failover.downAfterMilliseconds / 500); // timing.sh
  const needed = failover.minReplicasToWrite;
  const writes = needed > 0 ? `Writes need ${needed} of them. ` : '';
  return [
    `This assumes healthy replicas. ${writes}If no current one can be promoted, Sentinel`,
    'may promote one that was unreachable or frozen, and all that it missed is lost.',
    ...(durable
      ? [
          `After a full restart the master waits up to ${promotionSeconds} s for missing pods, ` +
            'or longer if its log says so.',
        ]
      : []),
    "A dead node's pod stays down until the node returns, is deleted, " +
      'or is tainted out-of-service.',
    `MOVE THE MASTER by deleting its pod. SENTINEL FAILOVER by hand can lose writes.`,
    ...(durable
      ? [
          'DISK GONE FOR GOOD? Give its pod a new one: ' +
            `kubectl delete pvc/data-${name}-N pod/${name}-N`,
        ]
      : []),
  ];
}

function renderSingleMember({ name }: SentinelRelease, settings: ReadmeSettings): string[] {
  const failure = settings.appendOnly ? 'power cut' : 'crash or power cut';
  return [
    'REDIS IS DOWN? There is one member and no failover: Redis is down whenever its pod is.',
    `See what it waits for (add -n NAMESPACE):  kubectl logs ${name}-0`,
    settings.durable
      ? `A planned restart loses nothing. Lost in a ${failure}: ${describePowerCutLoss(settings)}.`
      : 'The data is not persisted: a new pod starts empty.',
  ];
}

function renderFooter(
  release: SentinelRelease,
  { password, sharedLogin }: ReadmeSettings,
): string[] {
  const { name, masterName, sentinelPort, redisPort, members } = release;
  const sentinels =
    members > 1
      ? `the Sentinels ${name}-N:${sentinelPort} (list all)`
      : `Sentinel at ${name}:${sentinelPort}`;
  const anyMember = members > 1 ? ` ${name}:${redisPort} is often a replica.` : '';
  return [
    ...(password === undefined ? [] : renderPasswordSteps(name, password, sharedLogin)),
    `CLIENTS ask ${sentinels} for "${masterName}".${anyMember}`,
    'Generated by cdk8s-redis-ha; see its runbooks. To review the scripts, start at topology.sh.',
  ];
}

function renderPasswordSteps(name: string, password: SecretReference, shared: boolean): string[] {
  // The ConfigMap cannot hold a value that is known only at deploy time.
  const secret = hasToken(password.name) ? 'NAME' : password.name;
  const key = hasToken(password.key) ? 'KEY' : password.key;
  const rights = shared ? ' It grants all rights.' : '';
  return [
    `PASSWORD: ${key} in the Secret "${secret}", which must exist.${rights}`,
    shared
      ? "It is also on each volume, in Sentinel's file. To change it, with all pods Ready:"
      : `The members' own is on each volume. To change ${key}, with all pods Ready:`,
    `1. Add NEW as ${key}-other. 2. Swap the two values. 3. Move clients, remove -other.`,
    `After EACH step: kubectl rollout restart sts/${name} && kubectl rollout status sts/${name}`,
  ];
}
