import { PassThrough } from 'node:stream';
import { textFile } from '../../../lib/internal';
import { ownLine } from '../../command';
import { CommandError } from '../../errors';
import {
  checkProbed,
  type InstalledRelease,
  parseFields,
  pollHealth,
  shellCommand,
} from '../../release';
import { counted, type Steps } from '../../terminal';
import type { BackupFile, BackupSource, Replacement, RestorePlan, RestoreScope } from '../topology';
import { SLOT_COUNT, type SlotRange } from './nodes';
import type { ClusterMember, ShardStatus } from './observed';
import { type ClusterStatus, isMoving, readStatus } from './status';

// A helper pod loads one RDB file at a time, and sends each key to the master of its slot. So the
// backup's shards need not be those of the release, and a plain RDB file is a backup of all slots.

const HEARTBEAT_MS = 3000;
const SETTLE_SECONDS = 120;
const MEBIBYTE = 2 ** 20;
/** The user that exists while clients are blocked. */
export const LOADER = 'cdk8s-redis-ha:restore';

const ALL_SLOTS = Array.from({ length: SLOT_COUNT }, (_, slot) => slot);

const listSlots = (ranges: readonly SlotRange[]) =>
  ranges.flatMap(([first, last]) => ALL_SLOTS.slice(first, last + 1));

const parseSlots = (text: string) =>
  listSlots(
    text
      .split(',')
      .map((range) => range.split('-').map(Number))
      .map(([first, last = first]) => [first, last]),
  );

/** Writes ascending slots as CLUSTER NODES does, but with commas: `0-99,200`. */
function formatSlots(slots: readonly number[]): string {
  const firsts = slots.filter((slot, index) => slots[index - 1] !== slot - 1);
  const lasts = slots.filter((slot, index) => slots[index + 1] !== slot + 1);
  return firsts.map((first, index) => [...new Set([first, lasts[index]])].join('-')).join();
}

const without = (slots: readonly number[], others: readonly number[]) => {
  const excluded = new Set(others);
  return slots.filter((slot) => !excluded.has(slot));
};

const findMaster = ({ members }: ClusterStatus, { master }: ShardStatus) =>
  members.find(({ name }) => name === master) as ClusterMember;

function toSource(status: ClusterStatus, shard: ShardStatus, pod = shard.master): BackupSource {
  const memory = findMaster(status, shard).memory?.used ?? 0;
  return {
    pod: String(pod),
    command: shellCommand(textFile('backup', 'dump.sh'), 'dump.sh'),
    part: { file: `shard${shard.shard}.rdb`, memory, slots: formatSlots(listSlots(shard.ranges)) },
  };
}

/** Prefers in-sync replicas, which spares the masters a fork. */
export function backupSources(status: ClusterStatus): BackupSource[] {
  checkProbed(status);
  if (isMoving(status)) throw new CommandError('slots are moving; try again when they have moved');
  const owners = status.shards.filter(({ slots }) => slots);
  if (status.straySlots !== 0 || owners.some(({ serving }) => !serving))
    throw new CommandError('some slots have no master; run status to see why');
  return owners.map((shard) =>
    toSource(status, shard, shard.replicas.find(({ inSync }) => inSync)?.name),
  );
}

/** Keys that moved from one shard to another during the copy would be in both files, or in none. */
export async function checkCopied(release: InstalledRelease, sources: readonly BackupSource[]) {
  const layout = (all: readonly BackupSource[]) => all.map(({ part }) => part?.slots).join(' ');
  const after = await readStatus(release)
    .then(backupSources)
    .catch(() => []);
  if (layout(after) !== layout(sources))
    throw new CommandError('slots moved or a master changed, so no file was written; try again');
}

const inScope = ({ shards }: ClusterStatus, scope: RestoreScope) =>
  shards.filter(({ group }) => scope?.includes(group) ?? true);

const isLost = ({ manager, straySlots }: ClusterStatus) =>
  manager.state === 'lost-shard' && Boolean(straySlots);

export function findRestoreObstacle(status: ClusterStatus, scope: RestoreScope) {
  const { name, namespace, manager, shards } = status;
  if (!isLost(status))
    return manager.state === 'ready' ? status.unhealthy : `the manager says: ${manager.text}`;
  const chosen = inScope(status, scope);
  if (chosen.some(({ slots }) => slots)) {
    const lost = shards.filter(({ slots, draining }) => !slots && !draining);
    const option = `--shard=${lost.map(({ shard }) => shard)}`;
    const backup = status.backups ? 'latest' : 'FILE';
    throw new CommandError(
      `nothing was changed: ${manager.text}. Restore only what is lost first: ` +
        `\`${ownLine(namespace, 'restore', backup, name, option)}\``,
    );
  }
  const headless = shards.find(({ serving }) => !serving);
  return headless && `shard ${headless.shard} has no master`;
}

/** A shard, and the slots whose keys it gets. */
interface Target {
  readonly shard: ShardStatus;
  readonly slots: readonly number[];
}

/** The cluster does not know which of several lost shards had which slots, nor does it matter. */
function findTargets(status: ClusterStatus, scope: RestoreScope): Target[] {
  const chosen = inScope(status, scope);
  const lost = without(ALL_SLOTS, listSlots(status.shards.flatMap(({ ranges }) => ranges)));
  const start = (index: number) => Math.floor((index * lost.length) / chosen.length);
  return chosen
    .map((shard, index) => ({
      shard,
      slots: isLost(status) ? lost.slice(start(index), start(index + 1)) : listSlots(shard.ranges),
    }))
    .filter(({ slots }) => slots.length > 0);
}

/**
 * The files of a backup that have any of these slots, as FILE/SLOTS.
 *
 * @throws CommandError if it lacks some of them
 */
function selectFiles({ name, parts }: BackupFile, wanted: readonly number[]): string[] {
  const files = parts ?? [{ file: 'dump.rdb', slots: formatSlots(ALL_SLOTS) }];
  const missing = without(
    wanted,
    files.flatMap(({ slots }) => parseSlots(slots)),
  );
  if (missing.length > 0)
    throw new CommandError(
      `nothing was changed: ${name} has only ${files.map(({ file }) => file).join(', ')}, and ` +
        `lacks the slots ${formatSlots(missing)}. To restore only some shards, add --shard`,
    );
  return files
    .filter(({ slots }) => without(wanted, parseSlots(slots)).length < wanted.length)
    .map(({ file, slots }) => `${file}/${slots}`);
}

/** Why a file may not load, and the engine to choose. */
function explainUnreadable(
  { descriptor: { engine: ours } }: InstalledRelease,
  backup?: BackupFile,
) {
  const theirs = backup?.engine;
  const isNewer =
    theirs?.version.localeCompare(`${ours.version}.999`, 'en', { numeric: true }) === 1;
  if (theirs === undefined || (theirs.family === ours.family && !isNewer))
    return "it is damaged, or this release can't read it";
  const features =
    theirs.family === 'redis' && ours.family === 'valkey'
      ? ', such as hash fields with a TTL, vector sets or the types of modules'
      : '';
  return (
    `${theirs.family} ${theirs.version} wrote it, and it has data that ${ours.family} ` +
    `${ours.version} can't read${features}. Install the cluster with the newest ` +
    `${theirs.family} as its engine, and restore into that. The server says`
  );
}

/** A file may be larger than a member, as when a release grows into shards. */
function helperMemory({ memory: room }: ClusterMember, backup?: BackupFile): string | undefined {
  const needed = backup?.memory ?? 0;
  return room?.limit && needed > room.limit
    ? `${Math.ceil((1.25 * needed) / MEBIBYTE) + 64}Mi`
    : undefined;
}

export function planRestore(
  release: InstalledRelease,
  status: ClusterStatus,
  scope: RestoreScope,
  backup: BackupFile | undefined,
): RestorePlan {
  const lost = isLost(status);
  if (backup === undefined && !lost)
    throw new CommandError(`"empty" is for a lost shard, and ${release.name} has none`);
  const targets = findTargets(status, scope);
  if (targets.length === 0) throw new CommandError(`${scope?.join(', ')} has no slots`);
  const wanted = targets.flatMap(({ slots }) => slots).sort((one, other) => one - other);
  const files = backup ? selectFiles(backup, wanted) : [];
  const masters = targets.map(({ shard }) => findMaster(status, shard));
  const addresses = (members: readonly ClusterMember[]) =>
    members.map(({ address }) => address).join(' ');
  const replicas = status.members.filter(
    (member) => !masters.includes(member) && masters.some(({ group }) => group === member.group),
  );
  const variables = {
    FILES: files.join(' '),
    TARGETS: targets
      .map(({ slots }, index) => `${masters[index].address}/${formatSlots(slots)}`)
      .join(' '),
  };
  const replace = distributeCommand('replace', {
    ...variables,
    LOADER,
    CLAIM: lost ? 'yes' : 'no',
    MEMBERS: addresses(status.members),
    REPLICAS: addresses(replicas),
  });
  const shards = `shard ${targets.map(({ shard }) => shard.shard).join(', ')}`;
  const notes = [
    lost && `The ${counted(wanted.length, 'lost slot')} go to ${shards}.`,
    lost && 'If an old volume can still be recovered, do that instead: afterwards it is too late.',
    scope && 'The other shards keep their data, and keep serving.',
    files.length > 1 && "The backup's shards were copied one after another, not at one moment.",
  ];
  return {
    subject: `${scope ? `the data of ${shards}` : 'all data'} of ${release.name}`,
    masters,
    // Not from replicas, which may lack the last writes.
    sources: lost ? [] : targets.map(({ shard }) => toSource(status, shard)),
    stops: 'Reads and writes',
    keysPerSecond: 30_000,
    notes: notes.filter((note) => typeof note === 'string'),
    server: { connects: true, memory: helperMemory(masters[0], backup) },
    loadCommand: distributeCommand('check', {
      ...variables,
      BYTES: backup && !backup.parts ? String(backup.bytes) : '',
      UNREADABLE: explainUnreadable(release, backup),
    }),
    layout: targets.map(({ slots }) => formatSlots(slots)).join(' '),
    replace: (replacement, steps) => replaceData(release, masters, replace, replacement, steps),
  };
}

// These scripts are not in the ConfigMap.
export const gateCommand = () =>
  shellCommand(textFile('cluster/backup', 'gate.sh'), 'gate.sh', LOADER);

export function distributeCommand(task: string, variables: { readonly [name: string]: string }) {
  const all = { ...variables, LUA: textFile('cluster/backup', 'distribute.lua') };
  const scripts = [textFile('backup', 'server.sh'), textFile('cluster/backup', 'distribute.sh')];
  return [
    'env',
    ...Object.entries(all).map(([name, value]) => `${name}=${value}`),
    ...shellCommand(scripts.join('\n'), 'distribute.sh', task),
  ];
}

/** Blocks a master's clients until `open` is called, or this process ends. */
function closeGate({ kubectl }: InstalledRelease, pod: string) {
  const input = new PassThrough();
  const heartbeat = setInterval(() => input.write('.'), HEARTBEAT_MS);
  let onLine!: (line: string) => void;
  const closed = new Promise<void>((resolve) => {
    onLine = (line) => parseFields(line).state === 'closed' && resolve();
  });
  const ended = kubectl.exec(pod, gateCommand(), { input, seconds: Infinity, onLine });
  const lost = ended.then(() => Promise.reject(new CommandError(`${pod} has stopped`)));
  lost.catch(() => {}); // it may fail while nothing awaits it
  const open = () => {
    clearInterval(heartbeat);
    input.end();
    return ended.catch(() => {});
  };
  return { closed, lost, open };
}

/** Blocks the clients and saves the current data, and only then has the helper replace it. */
async function replaceData(
  release: InstalledRelease,
  masters: readonly ClusterMember[],
  command: readonly string[],
  { helper, save, savedTo }: Replacement,
  steps: Steps,
): Promise<void> {
  const gates = masters.map(({ name }) => closeGate(release, name));
  const whileClosed = (work: Promise<unknown>) =>
    Promise.race([work, ...gates.map(({ lost }) => lost)]);
  const abort = new AbortController();

  // What a failure means changes with each step.
  const saved = savedTo === undefined ? '' : ` The previous data is in ${savedTo}.`;
  const partly = `Clients may now see only a part of the keys: run the restore again.${saved}`;
  let explain = (reason: string) => `nothing was changed: ${reason}`;
  try {
    await steps.step(
      `Blocking clients${savedTo === undefined ? '' : ' and saving the current data'}`,
      async (progress) => {
        await whileClosed(Promise.all(gates.map(({ closed }) => closed)));
        await whileClosed(save(progress));
      },
      'Interrupted. Nothing was changed, and clients are served again.',
    );
    explain = (reason) => `the restore did not finish (${reason}). ${partly}`;
    await steps.step(
      'Replacing the data',
      (progress) => {
        const onLine = (line: string) => {
          const { keys } = parseFields(line);
          if (keys) progress(counted(Number(keys), 'key'));
        };
        const options = { container: 'helper', seconds: Infinity, signal: abort.signal, onLine };
        return whileClosed(release.kubectl.exec(helper.pod, command, options));
      },
      `Interrupted. ${partly}`,
    );
  } catch (error) {
    throw error instanceof CommandError ? new CommandError(explain(error.message)) : error;
  } finally {
    abort.abort();
    await Promise.all(gates.map(({ open }) => open()));
  }
  const { unhealthy } = await steps.step(
    'Waiting for all members to be ready',
    () => pollHealth(SETTLE_SECONDS, () => readStatus(release)),
    `Interrupted, but the backup is restored.${saved}`,
  );
  if (unhealthy)
    throw new CommandError(`the backup is restored, but ${unhealthy}; see status.${saved}`);
}
