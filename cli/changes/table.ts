// The table of changes: what it takes to change each prop of an installed release. It drives
// `diff`, `apply` and docs/reference/changes.md, and the tests apply its rows to real servers.
//
// Each row describes one kind of change, and `when` recognizes it. A row with an `alternative` is
// an impossible change. A row with `steps` (see steps.ts) needs more than an apply. For any other
// row, a rolling update is enough. A row without `when` never matches, and is only documentation.
//
// In `props`, braces list alternatives, as in a shell: `pod.{env,volumes}` stands for `pod.env` and
// `pod.volumes`.

import { POD_SPEC_FIELDS } from '../../lib/internal';
import { guide } from '../command-lines';
import { isSameRelease, objectNames } from '../kube';
import type { RenderedRelease } from '../release';
import {
  type Change,
  CONTAINER_PROPS,
  describeMemberCounts,
  differs,
  FULL_RESTART_STEPS,
  hasAuth,
  hasTls,
  isMigrating,
  PLACEMENT_PROPS,
  type Row,
  replacesPods,
  staysOn,
  type Topology,
} from '../topology';
import { describeHistories, keepsLessHistory, retention } from './backups';
import {
  describeEngines,
  describeImages,
  hidesVersion,
  losesCommands,
  losesHincrbyfloat,
  readsOldData,
} from './engines';
import { findExposures } from './exposure';
import {
  describeMemoryChange,
  evictsAnyKey,
  evictsMore,
  evictsToFit,
  exceedsLimit,
  memoryFit,
  usableMemory,
} from './memory';
import {
  addedModules,
  changedJobs,
  changesClaimMetadata,
  changesPrimaryIpFamily,
  changesSelector,
  enlargesVolumes,
  lessCompactEncodings,
  missingSecrets,
  movedPasswords,
  needsNewVolumes,
  removedModules,
  requiresAllReplicas,
  servicesWithNewClass,
  skipsFullSync,
  toggledCommands,
  usersWithReusedKey,
} from './predicates';
import type { StepId } from './steps';

const MEMORY_PROPS = ['maxmemory', 'development', 'resources.redis.{memoryLimit,memoryRequest}'];

const hasRestore = (release: RenderedRelease) => release.hasService(`${release.name}-restore`);
const changesPersistence = (change: Change) => differs(change, ({ conf }) => conf.persistence);

const hasClaims = ({ claimTemplate }: RenderedRelease) => claimTemplate !== undefined;

/** Whether the members need new volumes, and each can copy the data from another. */
function movesVolumes(change: Change): boolean {
  const hasReplicas = (side: RenderedRelease) => side.replicas > 1 && !isMigrating(side);
  return needsNewVolumes(change) && staysOn(change, hasReplicas);
}

/** Whether `tls-auth-clients` changes from one value to another. */
const changesClientAuthentication = ({ before, after }: Change, from: string, to: string) =>
  before.clientAuthentication === from && after.clientAuthentication === to;

/** Whether any row that matches the change has this step. */
const needsStep = (change: Change, step: StepId): boolean =>
  listRows(change.topology).some((row) => row.steps?.includes(step) && row.when?.(change));

/**
 * Whether a new pod would replay old writes that it can no longer apply correctly.
 *
 * Once the append-only file is off, a new pod loads the dump.rdb of its last full sync, and replays
 * all writes since then from the master's backlog. If it lacks one of the databases, it applies
 * that database's writes to another one, including FLUSHDB. The step `drop-history` marks the
 * changes that make old writes unsafe in this way.
 */
function replaysWrongly(change: Change): boolean {
  const { before, after } = change;
  const turnsAofOff =
    before.isDurable && before.conf.persistence === 'aof' && after.conf.persistence !== 'aof';
  return turnsAofOff && after.members > 1 && needsStep(change, 'drop-history');
}

/**
 * Names the parts of a change that each need a rollout of their own. A change with two or more,
 * such as `['members', 'persistence']`, is impossible.
 */
function listExclusiveParts(change: Change): string[] {
  const { before, after } = change;
  const isStopped = before.replicas === 0 || after.replicas === 0;
  const relaxesAntiAffinity =
    before.antiAffinityKey !== undefined && after.antiAffinityKey === undefined;

  const parts: string[] = [];
  if (after.members !== before.members) parts.push('members');
  if (changesPersistence(change)) parts.push('persistence');
  if (differs(change, isMigrating)) parts.push('migration');
  if (movesVolumes(change)) parts.push('new volumes');
  if (needsStep(change, 'restart-all')) parts.push('a restart of all pods');
  if (replaysWrongly(change)) parts.push('fewer databases or commands');
  if (changesPersistence(change) && isStopped) parts.push('a stopped release');
  if (after.members > before.members && relaxesAntiAffinity) parts.push('anti-affinity');
  return parts;
}

/** Whether the manifests lack a pod or a Service for one of the configured members. */
function lacksMembers({ after }: Change): boolean {
  const hasPatchedReplicas = after.replicas !== 0 && after.replicas !== after.members;
  return hasPatchedReplicas || after.memberNames.some((member) => !after.hasService(member));
}

/** Whether there is a moment when no member runs, so that only the volumes have the data. */
export function stopsAll(change: Change): boolean {
  const { before, after } = change;
  if (before.replicas === 0) return false;
  if (after.replicas === 0) return true;
  // Only a JSON patch sets `maxUnavailable`. Assume that any value but 1 stops all pods.
  const maxUnavailable = after.statefulSet.spec.updateStrategy?.rollingUpdate?.maxUnavailable ?? 1;
  const replacesAllAtOnce = after.members === 1 || maxUnavailable !== 1;
  return (replacesPods(change) && replacesAllAtOnce) || needsStep(change, 'restart-all');
}

/** Whether a release that keeps nothing on disk, before and after, stops all its members. */
export const startsEmpty = (change: Change): boolean =>
  !change.before.isDurable && !change.after.isDurable && stopsAll(change);

/**
 * The rows that all topologies have. `dataTransfer` and `conversion` are the topology's advice on
 * moving the data to another release. Each ends a sentence such as "Keep the old value, or ...".
 */
const sharedRows = ({ dataTransfer, conversion }: Topology): Row<StepId>[] => [
  {
    id: 'settings',
    title: 'Change server or pod settings',
    props: [
      '{redisConfig,maxmemoryPolicy,labels,annotations,imageRegistry}',
      'maxmemory',
      `resources.{redis,exporter}.${CONTAINER_PROPS}`,
      'pod.{labels,annotations,imagePullSecrets,imagePullPolicy,terminationGracePeriod}',
      'pod.{memberLabels,memberAnnotations}',
      'pod.probes.{liveness,readiness}.{period,timeout,failureThreshold}',
      'pod.{env,volumes,volumeMounts,initContainers,sidecars}',
      `pod.{${POD_SPEC_FIELDS.join(',')}}`,
      'pod.securityContext.runAsGroup',
      `placement.${PLACEMENT_PROPS}`,
      'storage.emptyDir.{sizeLimit,medium}',
      'metrics.{enabled,port,image,tls,env,volumeMounts,readableKeys}',
      'tls.{fromSecret,certManager}.acceptRemoteCodeExecution',
    ],
    reason:
      'If the first new pod cannot be scheduled or does not start, the rollout stops there. ' +
      'Revert the change right away: from Kubernetes 1.37 on, it spreads to any other member ' +
      'that becomes unready. With `members: 1`, Redis is down meanwhile.',
  },
  {
    id: 'objects',
    title: 'Change objects other than the members',
    props: [
      'networkPolicy.{enabled,allowFrom,allowMetricsFrom,podNetwork}',
      'networkPolicy.allowTo.{to,ports,udpPorts}',
      'services.ipFamilyPolicy',
      'services.master.name',
      'services.{client,master,replicas}.{labels,annotations}',
      'services.{client,master,replicas}.{type,loadBalancerSourceRanges}',
      'services.{client,master,replicas}.{nodePort,externalTrafficPolicy,trafficDistribution}',
      'storage.persistentVolumeClaim.{retentionWhenDeleted,retentionWhenScaled}',
      'metrics.serviceMonitor.{enabled,namespace,labels,interval,scrapeTimeout}',
      'metrics.serviceMonitor.{honorLabels,relabelings,metricRelabelings}',
      'metrics.alerts.{enabled,namespace,labels,format,alertLabels,scrapeInterval,runbooks}',
      'metrics.alerts.overrides.{enabled,severity,duration,threshold,labels}',
      'metrics.serviceAnnotations',
      'metrics.dashboard.{enabled,namespace,labels,folder}',
      'tls.certManager.{duration,renewBefore,clusterDomain,dnsNames,ipAddresses}',
      'backup.{rcloneImage,schedule,to,retention,acceptFewerKeys,pushgateway,serviceAccountName}',
      `backup.{resources,rcloneResources}.${CONTAINER_PROPS}`,
      'backup.scratchVolume.{size,storageClassName}',
      '{copy,verification}',
    ],
    reason:
      '`kubectl apply` does not delete objects that are no longer needed, so `diff` lists them ' +
      'for you to delete.',
  },
  {
    id: 'all-replicas-required',
    title: 'Replace pods while the master requires all replicas',
    props: ['failover.minReplicasToWrite'],
    reason:
      'If `minReplicasToWrite` equals the number of Redis replicas (`members` minus one), the ' +
      'master rejects writes for as long as any pod is being replaced.',
    when: (change) => replacesPods(change) && requiresAllReplicas(change),
  },

  // Authentication
  {
    id: 'password',
    title: 'Set a first password, or remove it',
    props: ['auth.none'],
    steps: FULL_RESTART_STEPS,
    reason:
      'Clients must start or stop logging in. With several members, those with and without a ' +
      'password reject each other, so a rolling update stops at the first pod.',
    when: (change) => differs(change, hasAuth),
  },
  {
    id: 'acl',
    title: 'Switch between one password and ACL users',
    props: ['auth.acl'],
    steps: FULL_RESTART_STEPS,
    reason:
      'Clients need another login. With several members, the change also replaces the password ' +
      'that they use to log in to each other, so a rolling update stops at the first pod. To add ' +
      'users without downtime, give `fromSecret` a list of `users` instead.',
    when: (change) =>
      staysOn(change, hasAuth) && differs(change, ({ descriptor }) => descriptor.auth),
  },
  {
    id: 'password-source',
    title: 'Read a password from another Secret or key',
    props: [
      'auth.fromSecret.{secret,key}',
      'auth.acl.{secret,internalKey}',
      'auth.{acl,fromSecret}.users.{secret,passwordKey}',
    ],
    steps: ['create-secrets'],
    reason:
      'If the new key holds a different password, the new pods reject the old pods and your ' +
      'clients.',
    when: (change) => movedPasswords(change).length > 0,
  },
  {
    id: 'password-reuse',
    title: "Reuse one user's Secret key for another user",
    props: ['auth.acl.{secret,internalKey}', 'auth.{acl,fromSecret}.users.{secret,passwordKey}'],
    reason:
      "The key still holds the previous user's password. Both users would have the same " +
      'password, and each could log in as the other.',
    alternative:
      "First move the previous user to a new Secret key. Then change that user's password: " +
      `${guide('rotate-passwords')}. After that, the other user can use the old key.`,
    when: (change) => usersWithReusedKey(change).length > 0,
    describe: (change) => usersWithReusedKey(change).join(', '),
  },
  {
    id: 'new-secret',
    title: 'Use a new Secret key',
    props: ['auth.{acl,fromSecret}.users.name', '{proxy,metrics}.enabled', 'pod.{env,volumes}'],
    steps: ['create-keys', 'create-secrets'],
    reason: 'A pod does not start until all its Secret keys exist.',
    background: 'A new user is one example. If the keys exist, a rolling update is enough.',
    when: (change) => missingSecrets(change).length > 0,
  },
  {
    id: 'permissions',
    title: "Change a user's permissions, or remove a user",
    props: ['auth.{acl,fromSecret}.users.{name,access,keys,readableKeys,channels}'],
    reason: 'Each member enforces the new rules once its pod is replaced.',
  },

  {
    id: 'exposure',
    title: 'Change authentication or TLS together with network access',
    props: ['{auth,tls,networkPolicy,services,proxy}'],
    reason:
      'Network changes and pod changes do not take effect at the same time. In between, newly ' +
      'allowed clients could reach pods that require no password or TLS.',
    alternative:
      'First apply the change that restricts access, and wait for its rollout. Then apply the ' +
      'other change.',
    when: (change) => findExposures(change).length > 0,
    describe: (change) => findExposures(change).join(', '),
  },

  // TLS
  {
    id: 'tls',
    title: 'Turn TLS on or off',
    props: ['tls.none'],
    steps: FULL_RESTART_STEPS,
    reason:
      'Clients must start or stop using TLS. With several members, those with and without TLS ' +
      'cannot connect to each other, so a rolling update stops at the first pod.',
    when: (change) => differs(change, hasTls),
  },
  {
    id: 'certificate-source',
    title: 'Use another certificate Secret, issuer or CA bundle',
    props: [
      'tls.fromSecret.{secret,certificateKey,privateKeyKey,caKey}',
      'tls.certManager.issuerRef',
      'tls.{fromSecret,certManager}.ca.fromConfigMap.{name,key}',
      'tls.{fromSecret,certManager}.ca.fromSecret.{secret,key}',
    ],
    steps: ['check-ca', 'create-keys'],
    reason: 'Members reject a certificate from a CA that they do not trust.',
    when: (change) =>
      staysOn(change, hasTls) && differs(change, (release) => release.certificateSource),
  },
  {
    id: 'client-auth-optional',
    title: 'Change client authentication to optional, or from optional to none',
    props: ['tls.{fromSecret,certManager}.clientAuthentication'],
    reason: 'With `optional`, members accept connections with or without a client certificate.',
  },
  {
    id: 'client-auth-required',
    title: 'Change client authentication from optional to required',
    props: ['tls.{fromSecret,certManager}.clientAuthentication'],
    steps: ['client-certificates'],
    reason: 'New pods reject clients without a certificate.',
    when: (change) => changesClientAuthentication(change, 'optional', 'yes'),
  },
  {
    id: 'client-auth-switch',
    title: 'Change client authentication between none and required',
    props: ['tls.{fromSecret,certManager}.clientAuthentication'],
    steps: FULL_RESTART_STEPS,
    reason:
      'Members that require a client certificate reject members that do not present one, so a ' +
      'rolling update cannot finish. To avoid downtime, roll out `optional` first, then the ' +
      'final value. You need the extra steps only if you skip `optional`.',
    when: (change) =>
      changesClientAuthentication(change, 'no', 'yes') ||
      changesClientAuthentication(change, 'yes', 'no'),
  },

  // Names
  {
    id: 'name',
    title: 'Rename a release, or move it to another namespace',
    props: ['name', 'namespace'],
    reason:
      'Applying creates a second, empty release. The data stays in the old release, which Argo ' +
      'CD or Flux may delete.',
    alternative:
      'Set `name` (by default the construct ID) and `namespace` to their old values, ' +
      `or ${dataTransfer}`,
    when: ({ before, after }) => !isSameRelease(before.statefulSet, after.statefulSet),
  },
  {
    id: 'kind',
    title: 'Change the `kind` of a release',
    props: [],
    reason:
      'Applying creates new, empty members and sends the clients to them. The data stays with ' +
      'the old members, which Argo CD or Flux may delete.',
    background: `For a change to \`RedisCluster\`, see ${guide('operate-shards')}.`,
    alternative: `Keep the old kind, or ${conversion}`,
    when: (change) => differs(change, ({ descriptor }) => descriptor.topology),
  },

  // Memory and data
  {
    id: 'memory-fits',
    concernsOldData: true,
    title: 'Leave less memory for data, which still fits',
    props: MEMORY_PROPS,
    reason: 'Memory usage is at least 10% below the new `maxmemory`.',
    background: 'A lower memory limit leaves less, and so does a larger replication backlog.',
    when: (change) => memoryFit(change) === 'fits',
    describe: describeMemoryChange,
  },
  {
    id: 'memory-unknown',
    concernsOldData: true,
    title: 'Leave less memory for data of unknown size',
    props: MEMORY_PROPS,
    steps: ['check-memory'],
    reason:
      'The manifests do not show how much data there is, so you must check that it still fits.',
    when: (change) => memoryFit(change) === 'unknown',
    describe: describeMemoryChange,
  },
  {
    id: 'memory-below-data',
    concernsOldData: true,
    title: 'Leave less memory than the data needs',
    props: MEMORY_PROPS,
    reason: 'The new master rejects writes or evicts keys, or the new pods are OOM-killed.',
    alternative:
      'Choose a limit that leaves 10% of `maxmemory` free. Or first delete keys, also from the ' +
      `files: ${guide('operate/rewrite-the-data-files')}.`,
    when: (change) => memoryFit(change) === 'full',
    describe: describeMemoryChange,
  },
  {
    id: 'memory-above-limit',
    title: 'Patch the memory limit too close to `maxmemory`',
    props: [],
    reason:
      'A patch leaves `maxmemory` as it is, so the server can be OOM-killed before it is full. ' +
      'Set `resources.redis.memoryLimit` instead, which `maxmemory` follows.',
    dataRisk: 'at risk once it outgrows the memory limit',
    when: (change) => exceedsLimit(change.after) && differs(change, usableMemory),
  },
  {
    id: 'smaller-cache',
    concernsOldData: true,
    title: 'Leave less memory for a cache that keeps nothing on disk',
    props: MEMORY_PROPS,
    steps: ['evict-keys'],
    reason: 'The new pods could not load all keys, so the old ones first evict what does not fit.',
    background: 'This applies to an `allkeys` eviction policy.',
    dataRisk: 'keys that do not fit are evicted',
    deletesData: true,
    acceptsDataRisk: ({ before }) => evictsAnyKey(before),
    when: evictsToFit,
    describe: describeMemoryChange,
  },
  {
    id: 'eviction',
    title: 'Turn eviction on, or extend it to all keys',
    props: ['maxmemoryPolicy'],
    reason: 'A full server deletes keys instead of rejecting writes.',
    dataRisk: 'keys are evicted once memory is full',
    deletesData: true,
    when: evictsMore,
  },
  {
    id: 'encodings',
    concernsOldData: true,
    title: 'Store values less compactly',
    props: ['redisConfig'],
    steps: ['check-growth'],
    reason:
      'If you lower a limit such as `hash-max-listpack-entries`, the same data can take several ' +
      'times more memory in the new pods. Above `maxmemory`, the new master evicts keys or ' +
      'rejects writes.',
    when: (change) => lessCompactEncodings(change).length > 0,
    describe: (change) => lessCompactEncodings(change).join(', '),
  },
  {
    id: 'add-module',
    title: 'Add a module',
    props: ['modules', 'redisConfig'],
    reason: "Do not use the module's commands until the rollout has finished.",
    when: (change) => addedModules(change).length > 0,
    describe: (change) => addedModules(change).join(', '),
  },
  {
    id: 'remove-module',
    concernsOldData: true,
    title: 'Remove a module',
    props: ['modules', 'redisConfig'],
    reason:
      "A server without the module cannot load the module's data, and the manifests do not show " +
      'whether such data exists.',
    alternative: `Keep the module. Alternatively, delete the keys that use it, then ${dataTransfer}`,
    when: (change) => removedModules(change).length > 0,
    describe: (change) => removedModules(change).join(', '),
  },
  {
    id: 'fewer-databases',
    concernsOldData: true,
    title: 'Lower `databases`',
    props: ['redisConfig'],
    steps: ['empty-databases', 'drop-history'],
    reason: 'A server cannot load data for a database that no longer exists.',
    when: ({ before, after }) => after.conf.databases < before.conf.databases,
    describe: ({ before, after }) => `${before.conf.databases} -> ${after.conf.databases}`,
  },
  {
    id: 'more-databases',
    title: 'Raise `databases`, with only snapshots',
    props: ['redisConfig'],
    steps: ['avoid-databases'],
    reason:
      'A replica that still has the old setting puts writes for an added database into the wrong ' +
      'database. Without an append-only file, it keeps that wrong data after its pod is replaced.',
    when: (change) =>
      skipsFullSync(change) && change.after.conf.databases > change.before.conf.databases,
  },
  {
    id: 'disable-command',
    concernsOldData: true,
    title: 'Disable a write command',
    props: ['redisConfig'],
    steps: ['stop-commands', 'drop-history'],
    reason:
      'A server cannot replay or replicate a disabled command, such as FLUSHALL. With only ' +
      'snapshots, enabling such a command again needs the same steps.',
    when: (change) => toggledCommands(change).length > 0,
    describe: (change) => toggledCommands(change).join(', '),
  },
  {
    id: 'persistence',
    title: 'Turn persistence on, or switch between append-only file and snapshots',
    props: ['redisConfig'],
    reason: 'Each new pod copies the data from the master. Do not delete all pods meanwhile.',
    dataRisk: 'at risk if all pods stop during the rollout',
    background: 'With only snapshots, recent writes are lost if all pods crash.',
    when: (change) =>
      changesPersistence(change) &&
      change.after.conf.persistence !== 'none' &&
      change.after.members > 1,
  },
  {
    id: 'persistence-single',
    title: 'Turn persistence on or switch it, with one member',
    props: ['redisConfig'],
    steps: ['write-new-file'],
    reason:
      'The new pod expects the data in a file that the old pod does not write, so it would start ' +
      'without the data.',
    when: (change) =>
      change.after.isDurable && change.after.members === 1 && changesPersistence(change),
  },
  {
    id: 'persistence-off',
    title: 'Turn persistence off, with several members',
    props: ['redisConfig'],
    steps: ['backup', 'delete-snapshots'],
    reason:
      'The data survives the rollout, but from then on it is lost whenever all pods are down at ' +
      'once.',
    dataRisk: 'no longer kept on disk',
    // One server loses its data in the rollout, which the next row covers.
    when: (change) =>
      change.after.members > 1 &&
      changesPersistence(change) &&
      change.after.conf.persistence === 'none',
  },
  {
    id: 'starts-empty',
    title: 'Stop all pods of a release that keeps nothing on disk',
    props: ['storage.emptyDir', 'redisConfig', 'members'],
    reason:
      'With an emptyDir or without persistence, the data exists only while a member runs, so the ' +
      'release starts empty.',
    background:
      'This applies if you scale to zero, or if a change replaces the only pod or needs a full ' +
      'restart. One such server also takes any other engine, memory limit or modules, because it ' +
      'has no data to load. For a cache with an `allkeys` eviction policy, which may lose any key ' +
      'anyway, neither `diff` nor `apply` asks you to confirm the loss.',
    dataRisk: 'the release starts empty',
    deletesData: true,
    acceptsDataRisk: ({ before }) => evictsAnyKey(before),
    when: startsEmpty,
  },
  {
    id: 'volatile',
    title: 'Stop keeping the data on disk, while all pods stop',
    props: ['storage.emptyDir', 'redisConfig', 'members'],
    reason:
      'The data is lost, and one server does not start while its volume has the old files. This ' +
      'applies to one server, and to a change that needs a full restart.',
    alternative:
      'If you can afford to lose the data, apply the manifests with kubectl, then delete all ' +
      `pods and any PVCs. To keep the data, ${dataTransfer}`,
    dataRisk: 'lost',
    when: (change) => change.before.isDurable && !change.after.isDurable && stopsAll(change),
  },
  {
    id: 'stop-deletes-volumes',
    title: 'Scale to zero with `retentionWhenScaled` set to delete',
    props: ['storage.persistentVolumeClaim.retentionWhenScaled'],
    reason: "Kubernetes deletes every member's PVC, and the data with it.",
    alternative: 'First set `retentionWhenScaled` to retain, and deploy. Then scale to zero.',
    when: ({ before, after }) =>
      before.replicas > 0 &&
      after.replicas === 0 &&
      after.statefulSet.spec.persistentVolumeClaimRetentionPolicy?.whenScaled === 'Delete',
  },

  // Engine
  {
    id: 'engine',
    title: 'Change to an engine with the same data format',
    props: ['engine'],
    reason:
      'This covers patch versions, other images of the same version, and upgrades that keep the ' +
      `data format. See ${guide('engines')}.`,
  },
  {
    id: 'engine-downgrade',
    concernsOldData: true,
    title: 'Change to an engine that reads the data, but has fewer commands',
    props: ['engine'],
    steps: ['check-growth', 'stop-newer-commands', 'drop-history'],
    reason:
      'A replica skips writes that use an unknown command or option, so a failover loses those ' +
      'writes.',
    background:
      'This applies when you downgrade to an earlier minor or major version, or move ' +
      'from Valkey to Redis, and the new engine can read the data. The new engine may also need ' +
      'more memory for the same data.',
    when: (change) => readsOldData(change) && losesCommands(change),
    describe: describeEngines,
  },
  {
    id: 'engine-hincrbyfloat',
    concernsOldData: true,
    title: 'Move between Redis 8 and an older engine',
    props: ['engine'],
    steps: ['stop-hincrbyfloat', 'drop-history'],
    reason:
      'While the master runs Redis 8, replicas that run Redis 7, or Valkey 8.1 or older, skip ' +
      'HINCRBYFLOAT writes.',
    background:
      'A move away from Redis 8 always needs the steps. An upgrade to ' +
      'Redis 8 needs them only if you use snapshots instead of the default append-only file.',
    when: (change) => readsOldData(change) && losesHincrbyfloat(change),
    describe: describeEngines,
  },
  {
    id: 'engine-upgrade',
    concernsOldData: true,
    title: 'Upgrade to an engine with a newer data format',
    props: ['engine'],
    steps: ['upgrade-backup', 'save-data'],
    reason:
      'Once the master runs the new engine, only a backup from before leads back, because the old ' +
      'engine cannot read the new format.',
    dataRisk: 'the old engine cannot read it afterward',
    when: (change) => readsOldData(change) && !change.before.engine._canRead(change.after.engine),
    describe: describeEngines,
  },
  {
    id: 'engine-unreadable',
    concernsOldData: true,
    title: 'Change to an engine that cannot read the data',
    props: ['engine'],
    reason: 'The rollout would stop at the first pod.',
    background:
      'This applies to a downgrade to an older data format, ' +
      'and to a move from Redis 7.4 or newer to Valkey.',
    alternative:
      `To change the engine, ${dataTransfer} ` +
      `To undo an upgrade, see ${guide('operate/roll-back')}.`,
    when: (change) => !readsOldData(change),
    describe: describeEngines,
  },
  {
    id: 'engine-misreads',
    concernsOldData: true,
    title: 'Change to a version that misreads the data of other versions',
    props: ['engine'],
    reason:
      'The two versions encode values of one exact size differently, such as a stream value of ' +
      '16,378 bytes. With one in the data, the new server does not start, or crashes at a read.',
    background: `See ${guide('engines/data-compatibility')}.`,
    alternative:
      'Use the latest patch release of the minor version that you run, or of a later one: ' +
      `${guide('engines')}.`,
    when: (change) => readsOldData(change) && change.after.engine._misreads(change.before.engine),
    describe: describeEngines,
  },
  {
    id: 'engine-unknown',
    concernsOldData: true,
    title: 'Change an image whose tag does not tell its version',
    props: ['engine'],
    reason:
      'The new pods may run another version than the old ones, which may not read the data, or ' +
      'leave no way back. Set `engine` to a full version, and do not replace its image later.',
    background:
      'This applies to any restart with a tag such as `latest`, and to another custom image ' +
      'under the same `version`.',
    dataRisk: 'unknown, because the tag does not tell the version',
    when: hidesVersion,
    describe: describeImages,
  },

  // Members
  {
    id: 'more-members',
    title: 'Add members',
    props: ['members'],
    reason: 'The new members start first, then the old pods are replaced.',
    background: 'Writes can pause for several seconds.',
    when: ({ before, after }) => after.members > before.members,
    describe: describeMemberCounts,
  },
  {
    id: 'fewer-members',
    title: 'Remove members',
    props: ['members'],
    steps: ['switchover', 'lower-min-replicas', 'scale-down', 'delete-claims'],
    reason: 'The master must stop expecting the removed replicas first, or it would reject writes.',
    background: 'Even with the steps, writes pause once for several seconds.',
    when: ({ before, after }) => after.members < before.members,
    describe: describeMemberCounts,
  },
  {
    id: 'combined',
    title: 'Combine changes that each need their own rollout',
    props: ['members', 'placement.antiAffinity', 'redisConfig', 'engine'],
    reason: 'These changes cannot be part of the same rollout.',
    background:
      'A rollout can do only one of the following: change `members`, persistence or the kind ' +
      'of volumes, end a migration, or restart all pods at once, as turning a password or TLS on or off ' +
      'does. A rollout that turns off the ' +
      'append-only file cannot also lower `databases`, disable a write command, or change to an ' +
      'engine with fewer commands. To add members and drop a required anti-affinity, drop it in ' +
      'an earlier rollout. If the release is scaled to zero, start it before you change its ' +
      'persistence.',
    alternative: 'Make one change at a time, and wait for each rollout.',
    when: (change) => listExclusiveParts(change).length > 1,
    describe: (change) => listExclusiveParts(change).join(', '),
  },

  // Storage
  {
    id: 'larger-volumes',
    title: 'Enlarge the volumes',
    props: ['storage.persistentVolumeClaim.size', ...MEMORY_PROPS],
    steps: ['expand-volumes', 'orphan-pods'],
    reason: 'The StatefulSet must be recreated, because its PVC template is immutable.',
    background:
      'If `storage` is not set, changing the memory limit can also enlarge or shrink the volumes. ' +
      'To prevent that, set the size explicitly.',
    when: (change) => enlargesVolumes(change) && !needsNewVolumes(change),
  },
  {
    id: 'volume-metadata',
    title: 'Change the labels or annotations of the volumes',
    props: ['storage.persistentVolumeClaim.{labels,annotations}'],
    steps: ['label-volumes', 'orphan-pods'],
    reason:
      'The PVC template is immutable, and applies only to new PVCs. The pods and the volumes stay.',
    when: changesClaimMetadata,
  },
  {
    id: 'first-volumes',
    title: 'Move from an emptyDir to PVCs',
    props: ['storage.emptyDir'],
    steps: ['check-earlier-claims', 'orphan-pods', 'replace-volumes'],
    reason: 'The StatefulSet must be recreated, and does not replace these pods by itself.',
    when: (change) => movesVolumes(change) && !change.before.claimTemplate,
  },
  {
    id: 'new-volumes',
    title: 'Shrink the volumes, or change their class or access modes',
    props: ['storage.persistentVolumeClaim.{size,storageClassName,accessModes}', ...MEMORY_PROPS],
    steps: ['orphan-pods', 'replace-volumes'],
    reason: 'One member at a time gets a new PVC, and copies the data from the master.',
    when: (change) => movesVolumes(change) && staysOn(change, hasClaims),
  },
  {
    id: 'no-volumes',
    title: 'Move from PVCs to an emptyDir',
    props: ['storage.emptyDir'],
    steps: ['orphan-pods', 'delete-claims'],
    reason:
      'The data survives the rollout, but from then on it is lost whenever all pods are down at ' +
      'once.',
    dataRisk: 'no longer kept on disk',
    deletesData: true,
    acceptsDataRisk: ({ before }) => !before.isDurable,
    when: (change) => movesVolumes(change) && !change.after.claimTemplate,
  },
  {
    id: 'other-volumes',
    title: 'Shrink or replace the volumes without a running master to copy from',
    props: [
      'storage.persistentVolumeClaim.{size,storageClassName,accessModes}',
      'storage.emptyDir',
      ...MEMORY_PROPS,
    ],
    reason:
      'A new volume starts empty. This applies to one server, a stopped release and a migration.',
    alternative:
      `Set the old value in \`storage\`, or ${dataTransfer} ` +
      'If the PVC of one server is still `Pending`, as after a wrong StorageClass, it has no ' +
      'data: delete only the StatefulSet and that PVC, and deploy again.',
    when: (change) => needsNewVolumes(change) && !movesVolumes(change),
  },
  {
    id: 'file-owner',
    title: 'Change the user ID of members that have PVCs',
    props: ['pod.securityContext.{runAsUser,assignedByPlatform}'],
    reason:
      'The files on the volumes belong to the old user, and the new one may not be able to write ' +
      'to them.',
    alternative: `Keep the old user, or ${dataTransfer}`,
    when: (change) =>
      change.before.claimTemplate !== undefined &&
      differs(change, ({ pod }) => pod.securityContext?.runAsUser),
  },

  // Backup and restore
  {
    id: 'fewer-backups',
    keepsMembers: true,
    title: 'Keep fewer backups, or a shorter history',
    props: ['backup.{retention,schedule}'],
    reason: 'First download the older backups that you still need.',
    background:
      '`retention` is a count, so an hourly schedule instead of a daily one turns 14 days of ' +
      'backups into 14 hours.',
    dataRisk: 'the next backups delete older ones',
    deletesData: true,
    when: keepsLessHistory,
    describe: describeHistories,
  },
  {
    id: 'remove-backup',
    keepsMembers: true,
    title: 'Remove `backup`',
    props: ['backup'],
    reason: 'The existing backups stay in their store.',
    dataRisk: 'no longer backed up',
    when: ({ before, after }) => retention(before) > 0 && retention(after) === 0,
  },
  {
    id: 'add-restore',
    title: 'Add `restore` to an installed release',
    props: ['restore'],
    reason:
      'The `restore` setting only initializes a new release. An installed release would replace ' +
      'its pods and restore nothing.',
    alternative:
      'Restore into a second release, or delete the StatefulSet and its PVCs first: ' +
      `${guide('back-up/restore-into-a-new-release')}.`,
    when: ({ before, after }) => hasRestore(after) && !hasRestore(before),
  },
  {
    id: 'remove-restore',
    title: 'Remove `restore`',
    props: ['restore'],
    reason: 'Do this once the restore has completed.',
    when: ({ before, after }) => hasRestore(before) && !hasRestore(after),
  },

  // Other immutable fields
  {
    id: 'job',
    title: 'Change the pod template of an existing Job',
    props: [
      'restore.{rcloneImage,from,backup,namespace,release}',
      'copy.{from,caSecret}',
      'verification.annotations',
      '{restore,copy,verification}.serviceAccountName',
      `{restore,copy,verification}.resources.${CONTAINER_PROPS}`,
      `restore.rcloneResources.${CONTAINER_PROPS}`,
      'restore.scratchVolume.{size,storageClassName}',
      'engine',
    ],
    steps: ['delete-jobs'],
    reason: 'The pod template of a Job is immutable.',
    background: 'Engine, authentication and TLS changes also alter the template.',
    when: (change) => changedJobs(change).length > 0,
    describe: (change) => objectNames(changedJobs(change)),
  },
  {
    id: 'load-balancer-class',
    title: 'Change the class of a load balancer',
    props: ['services.{client,master,replicas}.loadBalancerClass'],
    steps: ['delete-services', 'update-clients'],
    reason: 'The field is immutable while the Service is of type LoadBalancer.',
    when: (change) => servicesWithNewClass(change).length > 0,
  },
  {
    id: 'ip-family',
    title: 'Change the primary IP family',
    props: ['services.ipFamilies'],
    reason:
      'The primary family of a Service is immutable, and members connect to each other by ' +
      'their Service IPs.',
    alternative: `Add the new family as the secondary one, or ${dataTransfer}`,
    when: changesPrimaryIpFamily,
  },
  {
    id: 'missing-members',
    title: "Patch the number of replicas, or leave out a member's Service",
    props: [],
    reason:
      "Each member is configured with a fixed list of all members' Services, and a patch does " +
      'not update that list. You can only patch the StatefulSet to zero replicas, which stops ' +
      'the release.',
    alternative:
      'To scale, change the `members` setting. Keep all objects of a release in one file, so ' +
      'that no Service is missing.',
    when: lacksMembers,
  },
  {
    id: 'selector',
    title: 'Change a selector, `serviceName` or `podManagementPolicy`',
    props: [],
    reason:
      'These fields are immutable. No setting changes them, but a JSON patch or a tool that adds ' +
      'labels can.',
    alternative: `Keep the old value, or ${dataTransfer}`,
    when: changesSelector,
  },
];

/** The table for one topology: the shared rows with its overrides, followed by its own rows. */
export function listRows(topology: Topology): Row[] {
  const { revisedRows = {}, changeRows } = topology;
  const shared = sharedRows(topology).map((row) => ({ ...row, ...revisedRows[row.id] }));
  return [...shared, ...changeRows];
}
