// Backup and restore for a cluster. To restore, a helper pod loads one RDB file at a time, and
// sends each key to the master of its slot. So the backup's shards need not be those of the
// release, and a plain RDB file is a backup of all slots.

import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { difference, intersection } from 'es-toolkit/array';
import { isOlder, MEBIBYTE, parseVersion } from '../../../lib/internal';
import { SCRIPTS } from '../../../tables/cli-scripts';
import { cliCommand } from '../../command-lines';
import { CommandError } from '../../errors';
import {
  checkProbed,
  type InstalledRelease,
  parseFields,
  pollHealth,
  shellCommand,
} from '../../release';
import type { Steps } from '../../terminal';
import { counted } from '../../units';
import type {
  BackupFile,
  BackupSource,
  Replacement,
  RestorePlan,
  RestoreScope,
} from '../backup-types';
import { rejectWhenEnded, startHeartbeat } from '../heartbeat';
import { type ClusterMember, describeOpenSlots, ownsSlots, type ShardStatus } from './observed';
import { ALL_SLOTS, formatSlots, listSlots, parseSlots } from './slots';
import { areSlotsMoving, type ClusterStatus, readStatus } from './status';

/** How long the members get to become ready after a restore. */
const READY_TIMEOUT_SECONDS = 120;
/** The pause before the next attempt to block the clients of a replica that has restarted. */
const RETRY_MS = 500;
/** The ACL user that the helper pod logs in as. It exists only while other users are blocked. */
export const LOADER = 'cdk8s-redis-ha:restore';

/** The master of a shard. The caller must have checked that the shard has one. */
function findMaster({ members }: ClusterStatus, { master }: ShardStatus): ClusterMember {
  return members.find(({ name }) => name === master) as ClusterMember;
}

/** @param pod the member to take the snapshot from, by default the shard's master */
function toBackupSource(
  status: ClusterStatus,
  shard: ShardStatus,
  pod = shard.master,
): BackupSource {
  const memory = findMaster(status, shard).memory?.used ?? 0;
  return {
    pod: String(pod),
    command: dumpCommand(),
    part: { file: `shard${shard.shard}.rdb`, memory, slots: formatSlots(listSlots(shard.ranges)) },
  };
}

export const dumpCommand = (): string[] => shellCommand(SCRIPTS['dump.sh'], 'dump.sh');

/** A restore takes only a shard's own slots from its file, and so would skip the keys that moved. */
function checkNoOpenSlots(status: ClusterStatus): void {
  const problem = describeOpenSlots(status);
  if (problem)
    throw new CommandError(`${problem}, so a backup would lack keys; run status for the fix`);
}

/** Prefers in-sync replicas, which spares the masters a fork. */
export function backupSources(status: ClusterStatus): BackupSource[] {
  checkProbed(status);
  checkNoOpenSlots(status);
  if (areSlotsMoving(status))
    throw new CommandError('slots are moving; try again when they have moved');
  const owners = status.shards.filter(ownsSlots);
  if (status.straySlots !== 0 || owners.some(({ serving }) => !serving))
    throw new CommandError('some slots have no master; run status to see why');
  return owners.map((shard) => {
    const replica = shard.replicas.find(({ inSync }) => inSync);
    return toBackupSource(status, shard, replica?.name);
  });
}

/**
 * Throws if slots have moved while the snapshots were taken. Their keys would be in two files, or
 * in none.
 */
export async function checkSnapshots(
  release: InstalledRelease,
  sources: readonly BackupSource[],
): Promise<void> {
  const currentSources = await readStatus(release)
    .then(backupSources)
    .catch(() => []);
  if (slotLayout(currentSources) !== slotLayout(sources))
    throw new CommandError('slots moved or a master changed, so no file was written; try again');
}

function slotLayout(sources: readonly BackupSource[]): string {
  return sources.map(({ part }) => part?.slots).join(' ');
}

function shardsInScope({ shards }: ClusterStatus, scope: RestoreScope): readonly ShardStatus[] {
  if (scope === undefined) return shards;
  return shards.filter(({ group }) => scope.includes(group));
}

/** Whether a shard has lost all its volumes, so that its slots have no owner. */
function hasLostShard({ manager, straySlots = 0 }: ClusterStatus): boolean {
  return manager.state === 'lost-shard' && straySlots !== 0;
}

export function findRestoreObstacle(
  status: ClusterStatus,
  scope: RestoreScope,
): string | undefined {
  const { name, namespace, manager, shards } = status;
  if (!hasLostShard(status)) {
    checkNoOpenSlots(status); // a restore begins with a backup
    return manager.state === 'ready' ? status.unhealthy : `the manager says: ${manager.text}`;
  }

  const includesIntactShard = shardsInScope(status, scope).some(ownsSlots);
  if (includesIntactShard) {
    const lost = shards.filter((shard) => !ownsSlots(shard) && !shard.draining);
    const numbers = lost.map(({ shard }) => shard).join(',');
    const backup = status.backups ? 'latest' : 'FILE';
    const command = cliCommand(namespace, 'restore', backup, name, `--shard=${numbers}`);
    throw new CommandError(
      `nothing was changed: ${manager.text}. Restore only what is lost first: \`${command}\``,
    );
  }
  const masterless = shards.find(({ serving }) => !serving);
  return masterless ? `shard ${masterless.shard} has no master` : undefined;
}

/** A shard, and the slots whose keys it gets. */
interface Target {
  readonly shard: ShardStatus;
  readonly slots: readonly number[];
}

function findTargets(status: ClusterStatus, scope: RestoreScope): Target[] {
  const shards = shardsInScope(status, scope);
  const targets = hasLostShard(status)
    ? divideLostSlots(status, shards)
    : shards.map((shard) => ({ shard, slots: listSlots(shard.ranges) }));
  return targets.filter(({ slots }) => slots.length > 0);
}

/**
 * Divides the slots without an owner evenly. The cluster does not know which of several lost shards
 * had which slots, nor does it matter.
 */
function divideLostSlots(status: ClusterStatus, shards: readonly ShardStatus[]): Target[] {
  const owned = listSlots(status.shards.flatMap(({ ranges }) => ranges));
  const lost = difference(ALL_SLOTS, owned);
  const start = (index: number) => Math.floor((index * lost.length) / shards.length);
  return shards.map((shard, index) => ({
    shard,
    slots: lost.slice(start(index), start(index + 1)),
  }));
}

/**
 * The files of a backup that have any of these slots, each with all its slots: `shard0.rdb/0-5460`.
 *
 * @throws CommandError if the backup lacks some of the wanted slots
 */
function selectFiles({ name, parts }: BackupFile, wanted: readonly number[]): string[] {
  const files = parts ?? [{ file: 'dump.rdb', slots: formatSlots(ALL_SLOTS) }];
  const available = files.flatMap(({ slots }) => parseSlots(slots));
  const missing = difference(wanted, available);
  if (missing.length > 0) {
    const names = files.map(({ file }) => file).join(', ');
    throw new CommandError(
      `nothing was changed: ${name} has only ${names}, and lacks the slots ` +
        `${formatSlots(missing)}. To restore only some shards, add --shard`,
    );
  }

  return files
    .filter(({ slots }) => intersection(parseSlots(slots), wanted).length > 0)
    .map(({ file, slots }) => `${file}/${slots}`);
}

/** The message that the helper pod prints before the server's error if the backup fails to load. */
function describeLoadFailure({ descriptor }: InstalledRelease, backup?: BackupFile): string {
  const damaged = "it is damaged, or this release can't read it";
  const reader = descriptor.engine;
  const writer = backup?.engine;
  if (writer === undefined) return damaged;
  const isWriterNewer = isOlder(parseVersion(reader.version), parseVersion(writer.version));
  if (writer.family === reader.family && !isWriterNewer) return damaged;

  const examples =
    writer.family === 'redis' && reader.family === 'valkey'
      ? ', such as hash fields with a TTL, vector sets or the types of modules'
      : '';
  return (
    `${writer.family} ${writer.version} wrote it, and it has data that ${reader.family} ` +
    `${reader.version} can't read${examples}. Install the cluster with the newest ` +
    `${writer.family} as its engine, and restore into that. The server says`
  );
}

/**
 * The memory for the helper pod; undefined if as much as a member has is enough. One file can need
 * more, such as the backup of a large Sentinel release that is restored into small shards.
 */
function helperMemory(master: ClusterMember, backup?: BackupFile): string | undefined {
  const needed = backup?.memory ?? 0;
  const limit = master.memory?.limit;
  if (!limit || needed <= limit) return undefined;
  // A quarter more than the data, and 64 MiB on top.
  const withHeadroom = Math.ceil((1.25 * needed) / MEBIBYTE) + 64;
  return `${withHeadroom}Mi`;
}

/** A master holds what arrives in one command several times over, beside its data. */
function largestUnsplitValue({ largestValue = 0, memory }: ClusterMember): number {
  return Math.max(largestValue, Math.floor((memory?.limit ?? 0) / 4));
}

/** @param backup undefined for `restore empty`, which goes on without the keys of a lost shard */
export function planRestore(
  release: InstalledRelease,
  status: ClusterStatus,
  scope: RestoreScope,
  backup: BackupFile | undefined,
): RestorePlan {
  const restoresLostShard = hasLostShard(status);
  if (backup === undefined && !restoresLostShard)
    throw new CommandError(`"empty" is for a lost shard, and ${release.name} has none`);
  const targets = findTargets(status, scope);
  if (targets.length === 0) throw new CommandError(`${scope?.join(', ')} has no slots`);
  const wantedSlots = targets.flatMap(({ slots }) => slots).sort((a, b) => a - b);
  const files = backup ? selectFiles(backup, wantedSlots) : [];
  const masters = targets.map(({ shard }) => findMaster(status, shard));
  const replicas = listReplicas(status, masters);

  const variables = {
    FILES: files.join(' '),
    TARGETS: formatTargets(status, targets),
    LARGEST: String(Math.min(...masters.map(largestUnsplitValue))),
  };
  const isPlainRdb = backup !== undefined && backup.parts === undefined;
  const loadCommand = distributeCommand('check', {
    ...variables,
    // An empty BYTES tells the script that the backup is an archive.
    BYTES: isPlainRdb ? String(backup.bytes) : '',
    UNREADABLE: describeLoadFailure(release, backup),
  });
  const replaceCommand = distributeCommand('replace', {
    ...variables,
    LOADER,
    // Whether the masters must first take the slots, because those have no owner.
    CLAIM: restoresLostShard ? 'yes' : 'no',
    MEMBERS: formatAddresses(status.members),
    REPLICAS: formatAddresses(replicas),
  });

  const numbers = targets.map(({ shard }) => shard.shard).join(', ');
  const notes: string[] = [];
  if (restoresLostShard) {
    notes.push(
      `The ${counted(wantedSlots.length, 'lost slot')} go to shard ${numbers}.`,
      'If an old volume can still be recovered, do that instead: afterwards it is too late.',
    );
  }
  if (scope) notes.push('The other shards keep their data, and keep serving.');
  if (files.length > 1)
    notes.push("The backup's shards were copied one after another, not at one moment.");

  const data = scope ? `the data of shard ${numbers}` : 'all data';
  return {
    subject: `${data} of ${release.name}`,
    masters,
    // The current data is saved from the masters, because replicas may lack the last writes.
    sources: restoresLostShard ? [] : targets.map(({ shard }) => toBackupSource(status, shard)),
    blockedOperations: 'Reads and writes',
    keysPerSecond: 30_000,
    notes,
    server: { connectsToMembers: true, memory: helperMemory(masters[0], backup) },
    loadCommand,
    layout: targets.map(({ slots }) => formatSlots(slots)).join(' '),
    replace: (replacement, steps) =>
      replaceData(release, { masters, replicas }, replaceCommand, replacement, steps),
  };
}

/** Each master's address and its slots, such as `10.0.0.7/0-99,200 10.0.0.8/100-199`. */
function formatTargets(status: ClusterStatus, targets: readonly Target[]): string {
  const entries = targets.map(({ shard, slots }) => {
    const { address } = findMaster(status, shard);
    return `${address}/${formatSlots(slots)}`;
  });
  return entries.join(' ');
}

function formatAddresses(members: readonly ClusterMember[]): string {
  return members.map(({ address }) => address).join(' ');
}

function listReplicas(
  { members }: ClusterStatus,
  masters: readonly ClusterMember[],
): ClusterMember[] {
  const groups = masters.map(({ group }) => group);
  return members.filter((member) => groups.includes(member.group) && !masters.includes(member));
}

/** As INFO names it. */
type Role = 'master' | 'slave';

// The scripts of the next two commands are not mounted in the pods, so each command includes the
// text of its script.

export function gateCommand(role: Role): string[] {
  return shellCommand(SCRIPTS['gate.sh'], 'gate.sh', LOADER, role);
}

/**
 * @param task `check` to test-load the backup, or `replace` to send its keys to the masters
 * @param variables the script's environment, which the header of distribute.sh describes
 */
export function distributeCommand(
  task: string,
  variables: { readonly [name: string]: string },
): string[] {
  const environment = {
    ...variables,
    LUA: SCRIPTS['pieces.lua'] + SCRIPTS['distribute.lua'],
    LARGE_KEY_LUA: SCRIPTS['pieces.lua'] + SCRIPTS['large-key.lua'],
  };
  const scripts = [SCRIPTS['server.sh'], SCRIPTS['restore-mark.sh'], SCRIPTS['distribute.sh']];
  return [
    'env',
    ...Object.entries(environment).map(([name, value]) => `${name}=${value}`),
    ...shellCommand(scripts.join('\n'), 'distribute.sh', task),
  ];
}

/** A running gate.sh, which keeps the clients of one member away from its keys. */
interface Gate {
  /** Resolves once the clients are blocked. */
  readonly closed: Promise<unknown>;
  /** Rejects when the script ends, and the clients are no longer blocked. */
  readonly failed: Promise<never>;
  open(): Promise<void>;
}

/** Blocks a member's clients until `open` is called, or this process ends. */
function closeGate({ kubectl }: InstalledRelease, pod: string, role: Role): Gate {
  const heartbeat = startHeartbeat();
  // The script prints `state=closed` once the clients are blocked.
  const states = new EventEmitter();
  const closed = once(states, 'closed');
  const ended = kubectl.exec(pod, gateCommand(role), {
    input: heartbeat.input,
    seconds: Infinity,
    onLine: (line) => states.emit(parseFields(line).state ?? ''),
  });
  return {
    closed,
    failed: rejectWhenEnded(ended, `${pod} has stopped`),
    async open() {
      heartbeat.stop();
      heartbeat.input.end();
      await ended.catch(() => {});
    },
  };
}

/** A replica that restarts copies its master's partial data, so its gate must close again. */
function keepGateClosed(release: InstalledRelease, pod: string): Gate {
  const first = closeGate(release, pod, 'slave');
  let current = first;
  let isNeeded = true;
  const closeAgain = async () => {
    while (isNeeded) {
      await current.failed.catch(() => {});
      await current.open();
      await sleep(RETRY_MS, undefined, { ref: false });
      if (isNeeded) current = closeGate(release, pod, 'slave');
    }
  };
  void closeAgain();
  return {
    ...first,
    open() {
      isNeeded = false;
      return current.open();
    },
  };
}

/** Blocks the clients and saves the current data, and only then has the helper replace it. */
async function replaceData(
  release: InstalledRelease,
  { masters, replicas }: Record<'masters' | 'replicas', readonly ClusterMember[]>,
  command: readonly string[],
  { helper, save, savedTo }: Replacement,
  steps: Steps,
): Promise<void> {
  const masterGates = masters.map(({ name }) => closeGate(release, name, 'master'));
  const gates = [...masterGates, ...replicas.map(({ name }) => keepGateClosed(release, name))];
  // A replica that restarts is no reason to leave the restore unfinished: it copies its master.
  const whileGatesClosed = (work: Promise<unknown>) =>
    Promise.race([work, ...masterGates.map(({ failed }) => failed)]);
  const abort = new AbortController();

  // What a failure means changes with each step.
  const saved = savedTo === undefined ? '' : ` The previous data is in ${savedTo}.`;
  const partialData = `Clients may now see only a part of the keys: run the restore again.${saved}`;
  let describeFailure = (reason: string) => `nothing was changed: ${reason}`;
  try {
    await steps.step(
      savedTo === undefined ? 'Blocking clients' : 'Blocking clients and saving the current data',
      async (progress) => {
        await Promise.all(gates.map(({ closed, failed }) => Promise.race([closed, failed])));
        await whileGatesClosed(save(progress));
      },
      'Interrupted. Nothing was changed, and clients are served again.',
    );
    describeFailure = (reason) => `the restore did not finish (${reason}). ${partialData}`;
    await steps.step(
      'Replacing the data',
      (progress) => {
        const onLine = (line: string) => {
          const { keys } = parseFields(line);
          if (keys) progress(counted(Number(keys), 'key'));
        };
        const options = { container: 'helper', seconds: Infinity, signal: abort.signal, onLine };
        return whileGatesClosed(release.kubectl.exec(helper.pod, command, options));
      },
      `Interrupted. ${partialData}`,
    );
  } catch (error) {
    throw error instanceof CommandError ? new CommandError(describeFailure(error.message)) : error;
  } finally {
    abort.abort();
    await Promise.all(gates.map(({ open }) => open()));
  }
  const { unhealthy } = await steps.step(
    'Waiting for all members to be ready',
    () => pollHealth(READY_TIMEOUT_SECONDS, () => readStatus(release)),
    `Interrupted, but the backup is restored.${saved}`,
  );
  if (unhealthy)
    throw new CommandError(`the backup is restored, but ${unhealthy}; see status.${saved}`);
}
