import { guide, ownLine } from '../command';
import {
  findCondition,
  isLost,
  isReady,
  type Job,
  type Node,
  type Pod,
  podRevision,
  podState,
  type ReadErrors,
  type StatefulSet,
} from '../kube';
import { mapInBatches } from '../wait';
import { RESTORED_ANNOTATION } from './backups';
import {
  engineWarnings,
  findMissingSecrets,
  findSmallClaims,
  isStuck,
  readLogTail,
  readWarning,
} from './causes';
import { findManager, type InstalledRelease } from './discovery';
import { jobResult, jobStatus, newestFirst } from './jobs';
import { MemberProbe, type ProbeSections, probeCommand } from './probe';
import { canRollBack } from './revisions';
import type { MemberStatus, Observed } from './status';

const LOADING_FIELDS = ['loading', 'master_sync_in_progress', 'aof_rewrite_in_progress'];
const WRITE_FIELDS = [
  'aof_last_write_status',
  'aof_last_bgrewrite_status',
  'rdb_last_bgsave_status',
];

/** A member with what was read about it. */
interface Sighting {
  readonly name: string;
  readonly statefulSet: StatefulSet;
  readonly pod?: Pod;
  readonly node?: Node;
  readonly probe?: MemberProbe;
  readonly logTail?: readonly string[];
}

/**
 * Reads what all topologies have in common, as far as the user's permissions allow.
 *
 * @param sections what else to read in each member
 * @param sidecar the container to probe while the server's own is not running
 * @returns also each member's probe, in the order of `members`
 * @throws KubectlError if the pods can't be listed
 */
export async function observe(
  release: InstalledRelease,
  errors: ReadErrors,
  sections: ProbeSections,
  sidecar?: string,
): Promise<{ observed: Observed; probes: (MemberProbe | undefined)[] }> {
  const { kubectl, selector, groups } = release;
  // Most users cannot read nodes, and the verdict needs neither them nor the PVCs.
  const [pods, nodes, claims = [], [cronJob] = [], jobs = [], services, missingSecrets] =
    await Promise.all([
      kubectl.list('pods', selector),
      errors.attempt('the node zones', kubectl.list('nodes'), true),
      errors.attempt('the PVC sizes', kubectl.list('persistentvolumeclaims', selector), true),
      errors.attempt('the backups', kubectl.list('cronjobs.batch', selector)),
      errors.attempt('the Jobs', kubectl.list('jobs.batch', selector)),
      errors.attempt('the Services', kubectl.list('services', selector)),
      findMissingSecrets(release),
    ]);

  const readMember = async (name: string, statefulSet: StatefulSet): Promise<Sighting> => {
    const pod = findNamed(pods, name);
    const node = findNamed(nodes, pod?.spec.nodeName);
    if (pod === undefined) {
      const warning = await readWarning(kubectl, statefulSet.metadata.uid);
      return { name, statefulSet, logTail: warning === undefined ? undefined : [warning] };
    }
    if (isLost(node)) return { name, statefulSet, pod, node };
    const server = pod.status.containerStatuses?.find((each) => each.name === 'redis');
    const options = {
      container: server && !server.state?.running ? sidecar : 'redis',
      seconds: 15,
    };
    const output =
      pod.status.phase === 'Running'
        ? await errors.attempt(name, kubectl.exec(name, probeCommand(sections), options))
        : undefined;
    const probe = output === undefined ? undefined : new MemberProbe(output);
    const logTail = await readLogTail(kubectl, pod, {
      isWaiting: probe?.section('started') === 'no',
    });
    return { name, statefulSet, pod, node, probe, logTail };
  };
  const byGroup = await mapInBatches(groups, (group) =>
    Promise.all(group.pods.map((pod) => readMember(pod, group.statefulSet))),
  );
  const members = byGroup.flatMap((group) =>
    group.map((member, ordinal) => {
      const address = findNamed(services, member.name)?.spec.clusterIP;
      const known = group.flatMap(({ probe }) => probe?.addresses[ordinal] ?? []);
      const moved = services !== undefined && known.some((each) => each !== address);
      return { ...memberStatus(member, moved), address: known[0] ?? address };
    }),
  );
  const probes = byGroup.flat().map(({ probe }) => probe);
  const engines = [...new Set(probes.flatMap((probe) => probe?.info.engine ?? []))];
  const lastBackup = jobResult(newestFirst('backup', pods));
  const result = lastBackup ? JSON.parse(lastBackup) : undefined;
  const [claimTemplate] = groups[0].statefulSet.spec.volumeClaimTemplates ?? [];
  const update = updateStatus(byGroup.flat(), members);
  const observed: Observed = {
    name: release.name,
    namespace: release.namespace,
    managedBy: findManager(groups[0].statefulSet),
    canRollBack: update?.stuckAt ? await canRollBack(kubectl, release.name) : undefined,
    hasSource: release.descriptor.source ? true : undefined,
    engine: engines.join(' and ') || undefined,
    members,
    certificateEnds: probes.flatMap((probe) => probe?.certificateEnds ?? []).sort()[0],
    backups: cronJob && {
      last: cronJob.status?.lastSuccessfulTime,
      result,
      isBeforeRestore:
        !!result && cronJob.metadata.annotations?.[RESTORED_ANNOTATION] === result.file,
      suspended: cronJob.spec.suspend === true,
      job: newestJob('backup', jobs, pods),
    },
    restore: newestJob('restore', jobs, pods),
    waitsForBackup: probes.some((probe) => probe?.section('restore') === 'waits'),
    update,
    missingSecrets,
    volumeSize: claimTemplate?.spec?.resources?.requests?.storage,
    smallClaims: groups.flatMap((group) => findSmallClaims(group, claims)),
    warnings: [...engines.flatMap(engineWarnings), ...rotationWarnings(release, probes)],
    readErrors: errors.list,
  };
  return { observed, probes };
}

/** An old password stays valid for as long as nobody finishes its rotation. */
function rotationWarnings(
  { name, namespace, descriptor }: InstalledRelease,
  probes: (MemberProbe | undefined)[],
) {
  const users = probes.flatMap((probe) => probe?.section('rotating').match(/\S+/g) ?? []);
  return [...new Set(users)]
    .filter((user) => user !== 'members') // another name for `default`
    .map((user) => {
      const command = ownLine(namespace, 'rotate-password', user, '--release', name, '--finish');
      const atSource = guide('rotate-passwords/rotate-a-synced-secret');
      // `rotate-password` refuses to change passwords that come from elsewhere.
      const advice = descriptor.source
        ? `see ${atSource}`
        : `run \`${command}\`, or if another tool writes the Secret, see ${atSource}`;
      return `the user ${user} has two passwords; to revoke the old one, ${advice}`;
    });
}

const findNamed = <T extends { metadata: { name: string } }>(objects: T[] = [], name = '') =>
  objects.find(({ metadata }) => metadata.name === name);

function newestJob(component: string, jobs: readonly Job[], pods: readonly Pod[]) {
  const [job] = newestFirst(component, jobs);
  const isAttempt = ({ metadata }: Pod) => metadata.labels?.['job-name'] === job.metadata.name;
  return job && jobStatus(job, newestFirst(component, pods).filter(isAttempt));
}

function updateStatus(sightings: Sighting[], members: MemberStatus[]): Observed['update'] {
  const isUpdating = sightings.some(({ statefulSet, pod }) => {
    const { currentRevision, updateRevision } = statefulSet.status ?? {};
    // After a rollback, the StatefulSet's two revisions match, but one pod has another.
    const isOld = [currentRevision, podRevision(pod)].some(
      (each) => each && each !== updateRevision,
    );
    return updateRevision !== undefined && (isOld || isUnobserved(statefulSet));
  });
  if (!isUpdating) return undefined;
  const updated = sightings.filter(
    ({ statefulSet, pod, node }) =>
      !isUnobserved(statefulSet) &&
      isReady(pod) &&
      !isLost(node) &&
      podRevision(pod) === statefulSet.status?.updateRevision,
  );
  const stuckAt = members.filter(({ stuck }) => stuck).at(-1)?.name;
  return { updated: updated.length, total: members.length, stuckAt };
}

const isUnobserved = ({ metadata, status }: StatefulSet) =>
  Number(status?.observedGeneration) < Number(metadata.generation);

function memberStatus(sighting: Sighting, moved: boolean): MemberStatus {
  const { name, statefulSet, pod, node, probe, logTail } = sighting;
  const isLoading = LOADING_FIELDS.some((field) => probe?.info.get(field) === '1');
  const containers = pod?.status.containerStatuses ?? [];
  return {
    name,
    group: statefulSet.metadata.name,
    ...podState(pod, node),
    moved,
    probed: probe !== undefined,
    ready: findCondition(pod, 'Ready')?.status === 'True',
    stuck: isLost(node) || (pod !== undefined && isStuck(pod, isLoading)),
    logTail,
    node: pod?.spec.nodeName,
    zone: node?.metadata.labels?.['topology.kubernetes.io/zone'],
    restarts: containers.reduce((sum, { restartCount }) => sum + restartCount, 0),
    ...(probe && serverStatus(probe)),
  };
}

function serverStatus(probe: MemberProbe): Partial<MemberStatus> {
  const { info } = probe;
  const [, size, used] = probe.section('volume').split(/\s+/).map(Number);
  const files = {
    hasOldPassword: probe.section('password') === 'changed',
    volume: size > 0 ? { used: used * 1024, limit: size * 1024 } : undefined,
  };
  if (info.role === undefined)
    return { ...files, error: /\b(ERR|BUSY|WRONGPASS) [^.\n]*/.exec(probe.section('info'))?.[0] };
  return {
    ...files,
    role: info.role,
    connected: info.role === 'master' ? undefined : info.isConnected,
    keys: info.keys,
    minReplicas: Number(probe.section('replicas')) || 0,
    evicts: info.get('maxmemory_policy')?.startsWith('allkeys-'),
    memory: { used: info.usedMemory, limit: info.number('maxmemory') },
    clients: { used: info.number('connected_clients'), limit: info.number('maxclients') },
    persistenceFails: WRITE_FIELDS.some((field) => info.get(field) === 'err'),
  };
}
