// Reads a release's pods, Jobs and servers into the status that all topologies share. Each
// member is read with a probe: one `kubectl exec`, whose output has named sections.

import { sumBy } from 'es-toolkit/math';
import { ZONE_LABEL } from '../../lib/internal';
import { cliCommand, guide, nameOr } from '../command-lines';
import {
  type CronJob,
  containerStatuses,
  type Deployment,
  findByName,
  findCondition,
  findPlacementConflict,
  hasNewestRevision,
  hasStaleStatus,
  hasStartedServer,
  isNodeLost,
  isReady,
  isUpdating,
  type Job,
  type Kubectl,
  type Node,
  type Pod,
  parseQuantity,
  podRevision,
  podState,
  type ReadErrors,
  type Service,
  type StatefulSet,
} from '../kube';
import { mapFewAtATime } from '../lists';
import { acceptsFewerKeys, RESTORED_ANNOTATION } from './backups';
import {
  engineWarnings,
  findBrokenServices,
  findEditedGroup,
  findOutOfMemoryWarnings,
  findScaledGroups,
  findServerFailure,
  findSmallClaims,
  isStuck,
  readLogTail,
  readWarning,
} from './causes';
import { findManagingTool, type InstalledRelease } from './discovery';
import { jobResult, jobStatus, listNewestFirst } from './jobs';
import { findLimitWarnings } from './limits';
import { MemberProbe, type ProbeSections, probeCommand } from './probe';
import { findMissingForRestart } from './references';
import { hasOwnPassword, mayHaveDataOnEmptyDir } from './rendered-release';
import type { BackupResult, JobStatus, MemberStatus, Observed, Usage } from './status';

/** The fields of INFO that are 1 while a server is busy with its data, and may be unready. */
const LOADING_FIELDS = ['loading', 'master_sync_in_progress', 'aof_rewrite_in_progress'];
/** The fields of INFO that are `err` after a failed write to disk. */
const WRITE_STATUS_FIELDS = [
  'aof_last_write_status',
  'aof_last_bgrewrite_status',
  'rdb_last_bgsave_status',
];

/** The first sentence of an error that only a write gets. The probe prints TIMEOUT for no reply. */
const WRITE_ERROR_REPLY = /^(OOM|MISCONF|NOREPLICAS|LOADING|TIMEOUT)[^.\n]*/m;

/** The subject of the read error if the Services can't be listed. */
export const SERVICES_SUBJECT = 'the Services';

/** What `readMember` needs that is the same for all members. */
interface ReadContext {
  readonly kubectl: Kubectl;
  readonly errors: ReadErrors;
  readonly pods: readonly Pod[];
  readonly nodes: readonly Node[];
  readonly sections: ProbeSections;
  readonly sidecar?: string;
}

/** The raw data about one member. */
interface MemberReading {
  readonly name: string;
  readonly statefulSet: StatefulSet;
  readonly pod?: Pod;
  readonly node?: Node;
  readonly probe?: MemberProbe;
  readonly logTail?: readonly string[];
}

interface Observation {
  readonly observed: Observed;
  /** Each member's probe, in the order of `members`. */
  readonly probes: (MemberProbe | undefined)[];
  readonly pods: readonly Pod[];
  /** Empty if they could not be read. */
  readonly services: readonly Service[];
  /** Empty if they could not be read. */
  readonly deployments: readonly Deployment[];
}

/**
 * Reads what all topologies have in common, as far as the user's permissions allow.
 *
 * @param errors collects the reads that fail
 * @param sections the topology's additions to the probe
 * @param sidecar the container to probe instead while the container `redis` is not running
 * @throws KubectlError if the pods can't be listed
 */
export async function observe(
  release: InstalledRelease,
  errors: ReadErrors,
  sections: ProbeSections,
  sidecar?: string,
): Promise<Observation> {
  const { kubectl, selector, groups } = release;
  // Most users cannot read nodes. A release's health depends on neither nodes nor PVCs.
  const isOptional = true;
  const [pods, nodes = [], claims = [], cronJobs = [], jobs = [], services, deployments = []] =
    await Promise.all([
      kubectl.list('pods', selector),
      errors.attempt('the node zones', kubectl.list('nodes'), isOptional),
      errors.attempt('the PVC sizes', kubectl.list('persistentvolumeclaims', selector), isOptional),
      errors.attempt('the backups', kubectl.list('cronjobs.batch', selector)),
      errors.attempt('the Jobs', kubectl.list('jobs.batch', selector)),
      errors.attempt(SERVICES_SUBJECT, kubectl.list('services', selector)),
      errors.attempt('the Deployments', kubectl.list('deployments.apps', selector)),
    ]);

  const context = { kubectl, errors, pods, nodes, sections, sidecar };
  const [readingsByGroup, missingObjects] = await Promise.all([
    mapFewAtATime(groups, (group) =>
      Promise.all(group.pods.map((pod) => readMember(pod, group.statefulSet, context))),
    ),
    findMissingForRestart(release, deployments, pods, errors),
  ]);
  const members = readingsByGroup.flatMap((group) => groupStatus(group, services));
  const readings = readingsByGroup.flat();
  const probes = readings.map(({ probe }) => probe);
  const answered = probes.filter((probe) => probe !== undefined);
  const engines = listEngines(answered);
  const [claimTemplate] = groups[0].statefulSet.spec.volumeClaimTemplates ?? [];
  const update = updateStatus(readings, members);
  const observed: Observed = {
    name: release.name,
    namespace: release.namespace,
    managedBy: findManagingTool(groups[0].statefulSet),
    helmRelease: groups[0].statefulSet.metadata.annotations?.['meta.helm.sh/release-name'],
    editedGroup: findEditedGroup(release),
    engine: engines.join(' and ') || undefined,
    members,
    scaled: findScaledGroups(release),
    brokenServices: findBrokenServices(release, services, pods),
    certificateEnds: findFirstExpiry(answered),
    backups: cronJobs.length > 0 ? backupStatus(cronJobs[0], jobs, pods) : undefined,
    restore: newestJob('restore', jobs, pods),
    waitsForBackup: answered.some((probe) => probe.section('restore') === 'waits'),
    update,
    missingObjects,
    volumeSize: claimTemplate?.spec?.resources?.requests?.storage,
    smallClaims: groups.flatMap((group) => findSmallClaims(group, claims)),
    deletedClaims: claims
      .filter(({ metadata }) => metadata.deletionTimestamp)
      .map(({ metadata }) => metadata.name),
    warnings: [
      ...readings.flatMap(({ name, probe }) =>
        probe ? findLimitWarnings(name, 'redis', probe.info) : [],
      ),
      ...engines.flatMap(engineWarnings),
      ...rotationWarnings(release, answered),
      ...readings.flatMap(({ pod }) => findOutOfMemoryWarnings(pod)),
    ],
    readErrors: errors.list,
  };
  return { observed, probes, pods, services: services ?? [], deployments };
}

async function readMember(
  name: string,
  statefulSet: StatefulSet,
  context: ReadContext,
): Promise<MemberReading> {
  const { kubectl } = context;
  const pod = findByName(context.pods, name);
  if (pod === undefined) {
    const warning = await readWarning(kubectl, statefulSet.metadata.uid);
    return { name, statefulSet, logTail: warning === undefined ? undefined : [warning] };
  }
  const node = findByName(context.nodes, pod.spec.nodeName);
  if (isNodeLost(node)) return { name, statefulSet, pod, node };
  const probe = await runProbe(pod, context);
  const logTail = await readLogTail(kubectl, pod, { isScriptWaiting: isScriptWaiting(pod, probe) });
  return { name, statefulSet, pod, node, probe, logTail };
}

function isServerContainerDown(pod: Pod | undefined): boolean {
  const server = containerStatuses(pod).find(({ name }) => name === 'redis');
  return server !== undefined && !server.state?.running;
}

/** Whether the start script is running, and has not started the server yet. */
function isScriptWaiting(pod: Pod | undefined, probe: MemberProbe | undefined): boolean {
  return probe?.section('started') === 'no' && !isServerContainerDown(pod);
}

async function runProbe(
  pod: Pod,
  { kubectl, errors, sections, sidecar }: ReadContext,
): Promise<MemberProbe | undefined> {
  if (pod.status.phase !== 'Running') return undefined;
  const containers = pod.status.containerStatuses ?? [];
  const isServerDown = isServerContainerDown(pod);
  const hasSidecar = containers.some(({ name }) => name === sidecar);
  if (isServerDown && !hasSidecar) return undefined;
  const options = { container: isServerDown ? sidecar : 'redis', seconds: 15 };
  const { name } = pod.metadata;
  const output = await errors.attempt(name, kubectl.exec(name, probeCommand(sections), options));
  if (output === undefined) return undefined;
  const probe = new MemberProbe(output);
  const message = /^NOPERM.*/m.exec(probe.section('write'))?.[0];
  if (message) {
    const subject = `whether ${name} accepts writes`;
    errors.list.push({ subject, failure: 'forbidden', message, isOptional: false });
  }
  return probe;
}

/** The distinct engines that the members run. There are two during an upgrade. */
function listEngines(probes: readonly MemberProbe[]): string[] {
  const engines = probes.map(({ info }) => info.engine).filter((engine) => engine !== undefined);
  return [...new Set(engines)];
}

function findFirstExpiry(probes: readonly MemberProbe[]): string | undefined {
  const times = probes.map((probe) => probe.certificateEnds).filter((time) => time !== undefined);
  return times.sort().at(0);
}

/** Warns of each unfinished password rotation, because the old password is still valid. */
function rotationWarnings(
  { name, namespace, descriptor }: InstalledRelease,
  probes: readonly MemberProbe[],
): string[] {
  const users = new Set(probes.flatMap((probe) => probe.section('rotating').match(/\S+/g) ?? []));
  return [...users].filter(hasOwnPassword).map((user) => {
    const args = [nameOr('USER', user), '--release', name, '--finish'];
    const command = cliCommand(namespace, 'rotate-password', ...args);
    const page = guide('rotate-passwords/rotate-a-synced-secret');
    // `rotate-password` refuses a release that replicates from an external source.
    const advice = descriptor.migratesFrom
      ? `see ${page}`
      : `run \`${command}\`, or if another tool writes the Secret, see ${page}`;
    return `the user ${user} has two passwords; to revoke the old one, ${advice}`;
  });
}

function backupStatus(
  cronJob: CronJob,
  jobs: readonly Job[],
  pods: readonly Pod[],
): Observed['backups'] {
  const message = jobResult(listNewestFirst('backup', pods));
  const result: BackupResult | undefined = message ? JSON.parse(message) : undefined;
  const lastBeforeRestore = cronJob.metadata.annotations?.[RESTORED_ANNOTATION];
  return {
    last: cronJob.status?.lastSuccessfulTime,
    result,
    isBeforeRestore: result !== undefined && result.file === lastBeforeRestore,
    acceptsFewerKeys: acceptsFewerKeys(cronJob),
    suspended: cronJob.spec.suspend === true,
    job: newestJob('backup', jobs, pods),
  };
}

function newestJob(
  component: string,
  jobs: readonly Job[],
  pods: readonly Pod[],
): JobStatus | undefined {
  const job = listNewestFirst(component, jobs).at(0);
  if (job === undefined) return undefined;
  const attempts = pods.filter(
    ({ metadata }) => metadata.labels?.['job-name'] === job.metadata.name,
  );
  return jobStatus(job, listNewestFirst(component, attempts));
}

function updateStatus(
  readings: readonly MemberReading[],
  members: readonly MemberStatus[],
): Observed['update'] {
  if (!readings.some(awaitsUpdate)) return undefined;
  // A StatefulSet updates its pods from the last to the first.
  const stuckAt = members.filter(({ stuck }) => stuck).at(-1)?.name;
  const blockedBy = stuckAt ? listBlockingPods(readings) : [];
  return {
    updated: readings.filter(isUpdated).length,
    total: members.length,
    stuckAt,
    blockedBy: blockedBy.length > 0 ? blockedBy : undefined,
  };
}

/**
 * The old pods to delete in a stuck update. Kubernetes does not replace them while another pod is
 * unready, but that pod may be waiting for them to start, or for their node.
 */
function listBlockingPods(readings: readonly MemberReading[]): string[] {
  const waitsForNode = readings.some(({ pod }) => findPlacementConflict(pod) !== undefined);
  const isNewRevisionBroken = readings.some(
    (reading) => !isOld(reading) && podState(reading.pod).state !== 'running',
  );
  if (isNewRevisionBroken && !waitsForNode) return [];
  return readings
    .filter(isOld)
    .filter(isUnstarted)
    .map(({ name }) => name);
}

const isOld = ({ statefulSet, pod }: MemberReading) => !hasNewestRevision(pod, statefulSet);

function isUnstarted({ pod, probe }: MemberReading): boolean {
  if (pod === undefined || pod.metadata.deletionTimestamp) return false;
  if (isReady(pod) || hasStartedServer(pod) || probe?.info.get('loading') === '1') return false;
  return !mayHaveDataOnEmptyDir(pod);
}

/** Unlike an apply, `status` reports no update of a StatefulSet or a pod that has no revision yet. */
function awaitsUpdate({ statefulSet, pod }: MemberReading): boolean {
  if (statefulSet.status?.updateRevision === undefined) return false;
  const pods = pod !== undefined && podRevision(pod) !== undefined ? [pod] : [];
  return hasStaleStatus(statefulSet) || isUpdating(statefulSet, pods);
}

/** Whether the member's pod has the newest revision, and is ready. */
function isUpdated({ statefulSet, pod, node }: MemberReading): boolean {
  if (hasStaleStatus(statefulSet) || !isReady(pod) || isNodeLost(node)) return false;
  return hasNewestRevision(pod, statefulSet);
}

/** @param services undefined if they could not be read */
function groupStatus(
  readings: readonly MemberReading[],
  services: readonly Service[] | undefined,
): MemberStatus[] {
  return readings.map((reading, ordinal) => {
    // Each member has its own Service, and a pod learns their addresses only when it starts. If the
    // Service `redis-1` is recreated with a new address, the running pods still use the old one.
    const addressesInUse = readings
      .map(({ probe }) => probe?.addresses[ordinal])
      .filter((address) => address !== undefined);
    const serviceAddress = findByName(services ?? [], reading.name)?.spec.clusterIP;
    const hasAddressChanged =
      services !== undefined && addressesInUse.some((address) => address !== serviceAddress);
    return {
      ...memberStatus(reading, hasAddressChanged),
      address: addressesInUse[0] ?? serviceAddress,
    };
  });
}

function memberStatus(reading: MemberReading, hasAddressChanged: boolean): MemberStatus {
  const { name, statefulSet, pod, node, probe, logTail } = reading;
  const isLoading = LOADING_FIELDS.some((field) => probe?.info.get(field) === '1');
  const containers = pod?.status.containerStatuses ?? [];
  return {
    name,
    group: statefulSet.metadata.name,
    ...podState(pod, node),
    moved: hasAddressChanged,
    probed: probe !== undefined,
    ready: findCondition(pod, 'Ready')?.status === 'True',
    stuck: isNodeLost(node) || (pod !== undefined && isStuck(pod, isLoading)),
    startup: startupState(reading),
    placementConflict: findPlacementConflict(pod),
    logTail,
    node: pod?.spec.nodeName,
    zone: node?.metadata.labels?.[ZONE_LABEL],
    restarts: sumBy(containers, ({ restartCount }) => restartCount),
    ...(probe && serverStatus(probe, pod)),
  };
}

function startupState({ pod, probe }: MemberReading): MemberStatus['startup'] {
  return isScriptWaiting(pod, probe) ? 'waiting' : findServerFailure(pod);
}

/** Parses a line of `df -Pk`, which counts in KiB: `/dev/sdb 8154588 1024 8137180 1% /data`. */
function parseDiskUsage(line: string): Usage | undefined {
  const [_device, total, used] = line.split(/\s+/).map(Number);
  return total > 0 ? { used: used * 1024, limit: total * 1024 } : undefined;
}

/** The `redis` container's memory limit in bytes, or 0 if it has none. */
function memoryLimit(pod: Pod | undefined): number {
  const container = pod?.spec.containers.find(({ name }) => name === 'redis');
  return parseQuantity(container?.resources?.limits?.memory ?? 0);
}

/** The part of a member's status that comes from its probe. */
function serverStatus(probe: MemberProbe, pod: Pod | undefined): Partial<MemberStatus> {
  const { info } = probe;
  // These are known even if the server does not respond.
  const fromFiles = {
    certificateError: probe.section('reload') || undefined,
    hasOldPassword: probe.section('password') === 'changed',
    volume: parseDiskUsage(probe.section('volume')),
  };
  if (info.role === undefined) return { ...fromFiles, error: probe.findError('info') };
  return {
    ...fromFiles,
    role: info.role,
    error: WRITE_ERROR_REPLY.exec(probe.section('write'))?.[0],
    connected: info.role === 'master' ? undefined : info.isConnected,
    keys: info.keys,
    minReplicas: Number(probe.section('replicas')) || 0,
    evicts: info.get('maxmemory_policy')?.startsWith('allkeys-'),
    memory: { used: info.usedMemory, limit: info.number('maxmemory') },
    residentMemory: { used: info.number('used_memory_rss'), limit: memoryLimit(pod) },
    clients: { used: info.number('connected_clients'), limit: info.number('maxclients') },
    largestValue: Number(probe.section('largestValue')) || undefined,
    hasUnfinishedRestore: probe.section('unfinished') !== '' || undefined,
    persistenceFails: WRITE_STATUS_FIELDS.some((field) => info.get(field) === 'err'),
    // It is also off while a server loads its data, and during a replica's full sync.
    isAofTurnedOff:
      probe.section('persistence') === 'aof' &&
      info.role === 'master' &&
      info.get('loading') !== '1' &&
      info.get('aof_enabled') === '0',
  };
}
