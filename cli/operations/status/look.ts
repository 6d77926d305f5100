import { type Json, KubectlError } from '../../kube/kubectl';
import type { InstalledRelease } from '../../release/discovery';
import { type Answers, answersIn, QUESTIONS, replicasIn } from './answers';
import {
  engineWarnings,
  isStuck,
  lastWords,
  missingSecrets,
  smallClaims,
  updateOf,
} from './causes';
import { backupState, conditionOf, isLost, jobState, podState } from './objects';
import { CLAIMS, NODES, problemsOf } from './problems';
import type { MemberState, ReleaseState } from './state';

/**
 * Reads a release's state, as far as the user's permissions allow.
 *
 * @throws if kubectl can't read its pods
 */
export async function look(installed: InstalledRelease): Promise<ReleaseState> {
  const { name: release, statefulSet: set, pods: names, kubectl, selector } = installed;
  const unseen: string[] = [];
  const attempt = <T>(what: string, reading: Promise<T>): Promise<T | undefined> =>
    reading.catch((error) => {
      if (!(error instanceof KubectlError)) throw error;
      unseen.push(`${what}: ${error.message}`);
      return undefined;
    });

  const [
    pods,
    nodes = [],
    [proxy] = [],
    [cronJob] = [],
    jobs = [],
    services,
    claims = [],
    secrets,
  ] = await Promise.all([
    kubectl.list('pods', selector),
    attempt(NODES, kubectl.list('nodes')),
    attempt('the proxies', kubectl.list('deployments.apps', selector)),
    attempt('the backups', kubectl.list('cronjobs.batch', selector)),
    attempt('the Jobs', kubectl.list('jobs.batch', selector)),
    attempt('the Services', kubectl.list('services', selector)),
    attempt(CLAIMS, kubectl.list('persistentvolumeclaims', selector)),
    missingSecrets(kubectl, set),
  ]);
  const placed = names.map((member) => {
    const pod = pods.find(({ metadata }) => metadata.name === member);
    return {
      member,
      pod,
      node: nodes.find(({ metadata }) => metadata.name === pod?.spec.nodeName),
    };
  });
  const answers = await Promise.all(
    placed.map(({ member, pod, node }) => {
      if (pod?.status.phase !== 'Running' || isLost(node)) return undefined;
      // While Redis is crash-looping, its Sentinel still has a vote.
      const redis = pod.status.containerStatuses?.find(({ name }: Json) => name === 'redis');
      const container = redis === undefined || redis.state.running ? 'redis' : 'sentinel';
      return attempt(
        member,
        kubectl.exec(member, ['sh', '-c', QUESTIONS], { container, seconds: 15 }).then(answersIn),
      );
    }),
  );
  const words = await Promise.all(
    placed.map(({ pod, node }) => (isLost(node) ? undefined : lastWords(kubectl, pod))),
  );

  const master = majority(answers.map((each) => each?.sentinel.get('ip')));
  const agreeing = answers.filter(
    (each) => master !== undefined && each?.sentinel.get('ip') === master,
  );
  const position = answers.find((each) => each !== undefined)?.members.indexOf(master ?? '') ?? -1;
  const infoOfMaster = answers[position]?.info;
  const members = placed.map(({ member, pod, node }, ordinal): MemberState => {
    const address = answers.find((each) => each !== undefined)?.members[ordinal] ?? '';
    const service = services?.find(({ metadata }) => metadata.name === member);
    const known = answers.flatMap((each) => each?.members[ordinal] ?? []);
    return {
      name: member,
      moved: services !== undefined && known.some((each) => each !== service?.spec.clusterIP),
      pod: podState(pod, node),
      asked: answers[ordinal] !== undefined,
      ready: conditionOf(pod, 'Ready')?.status === 'True',
      stuck: isLost(node) || isStuck(pod, isLoading(answers[ordinal])),
      lastWords: words[ordinal],
      hasOldPassword: answers[ordinal]?.hasOldPassword,
      node: pod?.spec.nodeName,
      zone: node?.metadata.labels['topology.kubernetes.io/zone'],
      restarts: (pod?.status.containerStatuses ?? []).reduce(
        (sum: number, { restartCount }: Json) => sum + restartCount,
        0,
      ),
      ...serverState(answers[ordinal], infoOfMaster, address),
    };
  });
  const engines = [...new Set(answers.flatMap((each) => engineOf(each?.info) ?? []))];
  const state = {
    name: release,
    namespace: set.metadata.namespace,
    engine: engines.join(' and ') || undefined,
    master: names[position],
    masterFor: Math.max(
      ...agreeing.map((each) => Number(each?.sentinel.get('role-reported-time') ?? 0) / 1000),
      0,
    ),
    follows: master === undefined ? standby(answers) : undefined,
    standbyLags: answers.flatMap((each, ordinal) =>
      replicasIn(each?.info).flatMap(({ host, lag }) =>
        host.endsWith('.standby.invalid') ? [lag + (members[ordinal].lag ?? 0)] : [],
      ),
    ),
    sentinels: {
      agree: agreeing.length,
      canFailOver: answers.filter((each) => each?.canFailOver).length,
    },
    members,
    proxies: proxy && { ready: proxy.status.readyReplicas ?? 0, wanted: proxy.spec.replicas },
    certificateEnds: answers.flatMap((each) => each?.certificateEnds ?? []).sort()[0],
    backups: cronJob && backupState(cronJob, jobs, pods),
    restore: jobState('restore', jobs, pods),
    takesBackup: answers.some((each) => each?.takesBackup),
    update: updateOf(
      set,
      placed.map(({ pod }) => pod),
      members,
    ),
    missingSecrets: secrets,
    volumeSize: set.spec.volumeClaimTemplates?.[0]?.spec.resources.requests.storage,
    smallClaims: smallClaims(set, names, claims),
    warnings: [...engineWarnings(engines), ...sourceWarnings(answers)],
    unseen,
  };
  return { ...state, problems: problemsOf(state) };
}

function engineOf(info: Answers['info'] | undefined): string | undefined {
  const family = ['valkey', 'redis'].find((each) => info?.has(`${each}_version`));
  return family && `${family} ${info?.get(`${family}_version`)}`;
}

/** A replica skips commands that it does not know, and can't load a newer data format. */
function sourceWarnings(answers: readonly (Answers | undefined)[]): string[] {
  const warnings = answers.flatMap((each) => {
    const [own, source] = [each?.info, each?.sourceInfo].map((info) =>
      engineOf(info)?.replace(/\.\d+$/, ''),
    );
    if (!own || !source || own.split(' ')[0] !== source.split(' ')[0]) return [];
    return own.localeCompare(source, 'en', { numeric: true }) < 0
      ? [`the source runs ${source}, and ${own} may skip its writes: upgrade this release`]
      : [];
  });
  return [...new Set(warnings)];
}

const isLoading = (answers: Answers | undefined) =>
  ['loading', 'master_sync_in_progress', 'aof_rewrite_in_progress'].some(
    (name) => answers?.info.get(name) === '1',
  );

/** The external server that a release without its own master replicates from. */
function standby(answers: readonly (Answers | undefined)[]): ReleaseState['follows'] {
  const infos = answers.flatMap((each) => (each?.info.size ? [each.info] : []));
  const host = infos[0]?.get('master_host');
  if (host === undefined || answers.some((each) => each?.members.includes(host))) return undefined;
  return {
    source: `${host}:${infos[0].get('master_port')}`,
    heard: Math.max(...infos.map((info) => Number(info.get('master_last_io_seconds_ago')))),
  };
}

function serverState(
  answers: Answers | undefined,
  infoOfMaster: Answers['info'] | undefined,
  address: string,
): Partial<MemberState> {
  const { info, volume, sourceInfo, keepsCopy, error, minReplicas } = answers ?? {};
  if (!info?.size) return { volume, error };
  const number = (name: string) => Number(info.get(name) ?? 0);
  const isMaster = info.get('role') === 'master';
  const lag = replicasIn(infoOfMaster).find(({ host }) => host === address)?.lag;
  const sourceOffset = sourceInfo?.get('master_repl_offset');
  const behindSource =
    sourceOffset === undefined
      ? undefined
      : Math.max(0, Number(sourceOffset) - number('slave_repl_offset'));
  return {
    role: isMaster ? 'master' : 'replica',
    connected: isMaster ? undefined : info.get('master_link_status') === 'up',
    lag: isMaster ? undefined : (lag ?? behindSource),
    keys: [...info].reduce(
      (sum, [name, value]) =>
        sum + (/^db\d+$/.test(name) ? Number(/keys=(\d+)/.exec(value)?.[1]) : 0),
      0,
    ),
    promotable: isMaster ? undefined : info.get('slave_priority') !== '0',
    priority: isMaster ? undefined : number('slave_priority'),
    minReplicas,
    skippedWrites: number('unexpected_error_replies'),
    keepsCopy,
    evicts: info.get('maxmemory_policy')?.startsWith('allkeys-'),
    memory: {
      used: number('used_memory') - number('mem_not_counted_for_evict'),
      limit: number('maxmemory'),
    },
    volume,
    clients: { used: number('connected_clients'), limit: number('maxclients') },
    persistenceFails: [
      'aof_last_write_status',
      'aof_last_bgrewrite_status',
      'rdb_last_bgsave_status',
    ].some((name) => info.get(name) === 'err'),
  };
}

/** The majority value in a list, if any. */
function majority(values: readonly (string | undefined)[]): string | undefined {
  return values.find(
    (value) =>
      value !== undefined && values.filter((other) => other === value).length > values.length / 2,
  );
}
