// The table of changes: what it takes to change each prop of an installed release. It drives
// `diff`, `apply` and docs/reference/changes.md, and test/servers/changes.test.ts exercises its
// rows.

import { podNames, replicasOf } from '../../kube/manifest';
import { exposures } from './exposure';
import {
  changedJobs,
  differs,
  loosenedEncodings,
  missingSecrets,
  movedPasswords,
  reclassedServices,
  rejected,
  replacesPods,
  resumes,
  reusedPasswords,
  toggledCommands,
} from './findings';
import { bytes } from './immutable';
import type { Change, Facts } from './rendered-release';
import type { StepId } from './steps';

/** A kind of change, and its verdict. */
export type Row = {
  readonly id: string;
  readonly title: string;
  /** The props that can trigger this row, as paths in a release file. `a.{b,c}` is two paths. */
  readonly props: readonly string[];
  /** The reason for the verdict, or what to expect. */
  readonly why: string;
  /**
   * Whether a change is of this kind. A string means yes and gives details. Rows without `when` are
   * the ordinary case, which `diff` does not comment on.
   */
  readonly when?: (change: Change) => boolean | string;
} & (
  | { readonly verdict: 'rolls' }
  | { readonly verdict: 'steps'; readonly steps: readonly StepId[] }
  | { readonly verdict: 'impossible'; readonly instead: string }
);

const RESTART: StepId[] = ['create-secrets', 'apply', 'restart-all', 'update-clients', 'wait'];
const COPY = 'create a second release and copy the data: docs/how-to/copy-data.md.';
const DEFAULT_SIZE =
  'If `storage` is not set, changing the memory limit can also change the volume size. To ' +
  'prevent that, set the size explicitly.';

const CONTAINER =
  '{cpuRequest,cpuLimit,memoryRequest,memoryLimit,ephemeralStorageRequest,ephemeralStorageLimit}';
const PLACEMENT =
  '{antiAffinity,zoneSpread,topologySpreadConstraints,nodeSelector,tolerations,affinity,priorityClassName}';
const MEMORY = ['maxmemory', 'development', 'resources.redis.{memoryLimit,memoryRequest}'];

/** A server needs headroom for client buffers and the replication backlog. */
const HEADROOM = 1.1;

const mebibytes = (size: number) => `${Math.round(size / 2 ** 20)} MiB`;
const moreBacklog = ({ before, after }: Change) => Math.max(after.backlog - before.backlog || 0, 0);
/** The backlog counts toward `maxmemory`, so a larger one displaces data as it fills. */
const roomOf = (change: Change) => change.after.maxmemory - moreBacklog(change);
const lowersMemory = (change: Change) => roomOf(change) < change.before.maxmemory;

function roomText(change: Change): string {
  const more = moreBacklog(change);
  const maxmemory = mebibytes(change.after.maxmemory);
  return more > 0 ? `${maxmemory}, with ${mebibytes(more)} more backlog` : maxmemory;
}

const sizeOf = ({ claimTemplate }: Facts) => bytes(claimTemplate?.spec.resources.requests.storage);
const isExpansion = ({ before, after }: Change) => sizeOf(after) > sizeOf(before);
const keepsTls = ({ before, after }: Change) => Boolean(before.certificate && after.certificate);
const changesMembers = (change: Change) => differs(change, (each) => each.members);
const changesPersistence = (change: Change) => differs(change, (each) => each.persistence);

const canRead = ({ engine: reader }: Facts, { engine: writer }: Facts) =>
  reader === undefined || writer === undefined || reader.canRead(writer);

/** Valkey began as Redis 7.2, so the versions of both families are comparable. */
function losesCommands({ before: { engine: old }, after: { engine: next } }: Change): boolean {
  if (old === undefined || next === undefined) return false;
  const [from, to] = [old, next].map(({ version }) => {
    const [major, minor = 0] = version.split('.').map((part) => Number.parseInt(part, 10));
    return major * 1000 + minor;
  });
  return to < from || (old.family === 'valkey' && next.family === 'redis');
}

const isRedis8 = ({ engine }: Facts) =>
  engine?.family === 'redis' && Number.parseInt(engine.version, 10) >= 8;

const engines = ({ before, after }: Change) =>
  [before, after].map(({ engine }) => `${engine?.family} ${engine?.version}`).join(' -> ');

const clientAuthentication = ({ before, after }: Change) =>
  `${before.clientAuthentication} ${after.clientAuthentication}`;

/** Whether any change needs all pods to be down at the same time. */
const restartsAll = (change: Change): boolean =>
  TABLE.some(
    (row) => row.verdict === 'steps' && row.steps.includes('restart-all') && row.when?.(change),
  );

/** The rows after which a server cannot replay some of the earlier writes. */
const BREAKS_REPLAY = [
  'fewer-databases',
  'disable-command',
  'engine-downgrade',
  'engine-hincrbyfloat',
];

/**
 * Once the append-only file is off, a new pod loads the dump.rdb of its last full sync, and replays
 * all writes since then from the master's backlog. Without a database, it applies that database's
 * writes to another one, including FLUSHDB.
 */
const replaysWrongly = (change: Change): boolean =>
  change.before.isDurable &&
  change.before.persistence === 'aof' &&
  change.after.persistence !== 'aof' &&
  change.after.members > 1 &&
  TABLE.some((row) => BREAKS_REPLAY.includes(row.id) && row.when?.(change));

/** Only a patch sets `maxUnavailable`. */
const replacesSeveral = ({ statefulSet }: Facts) =>
  (statefulSet.spec?.updateStrategy?.rollingUpdate?.maxUnavailable ?? 1) !== 1;

/** Whether there is a moment when no member runs, so that only the volumes have the data. */
export const stopsAll = (change: Change): boolean =>
  replicasOf(change.before.statefulSet) > 0 &&
  ((replacesPods(change) && (change.after.members === 1 || replacesSeveral(change.after))) ||
    replicasOf(change.after.statefulSet) === 0 ||
    restartsAll(change));

export const TABLE: readonly Row[] = [
  {
    id: 'settings',
    title: 'Change server or pod settings',
    props: [
      '{redisConfig,sentinelConfig,maxmemoryPolicy,labels,annotations,imageRegistry}',
      'maxmemory',
      `resources.{redis,sentinel,exporter}.${CONTAINER}`,
      'pod.{labels,annotations,imagePullSecrets,imagePullPolicy,terminationGracePeriod}',
      'pod.{env,volumes,volumeMounts,initContainers,sidecars,serviceAccountName}',
      'pod.securityContext.runAsGroup',
      `placement.${PLACEMENT}`,
      'storage.emptyDir.{sizeLimit,medium}',
      'metrics.{enabled,port,sentinel,sentinelPort,image,tls,env,args,volumeMounts,readableKeys}',
      'tls.{fromSecret,certManager}.acceptRemoteCodeExecution',
    ],
    verdict: 'rolls',
    why: 'If the first new pod cannot be scheduled or does not start, the rollout stops there, and the other members keep serving.',
  },
  {
    id: 'objects',
    title: 'Change objects other than the members',
    props: [
      'networkPolicy.{enabled,allowFrom,allowMetricsFrom}',
      'networkPolicy.allowTo.{to,ports,udpPorts}',
      'services.ipFamilyPolicy',
      'services.master.name',
      'services.{client,master,replicas}.{labels,annotations}',
      'services.{client,master,replicas}.{type,loadBalancerSourceRanges,nodePort,externalTrafficPolicy}',
      'storage.persistentVolumeClaim.{retentionWhenDeleted,retentionWhenScaled}',
      'metrics.serviceMonitor.{enabled,namespace,labels,interval,scrapeTimeout,honorLabels,relabelings,metricRelabelings}',
      'metrics.alerts.{enabled,namespace,labels,format,alertLabels,scrapeInterval,runbooks}',
      'metrics.dashboard.{enabled,namespace,labels,folder}',
      'tls.certManager.{duration,renewBefore,clusterDomain,dnsNames,ipAddresses}',
      'proxy.{enabled,replicas,image}',
      `proxy.resources.${CONTAINER}`,
      `proxy.placement.${PLACEMENT}`,
      'backup.{image,schedule,to,retention,pushgateway,serviceAccountName}',
      `backup.{resources,rcloneResources}.${CONTAINER}`,
      'backup.scratchVolume.{size,storageClassName}',
      '{copy,verification}',
    ],
    verdict: 'rolls',
    why: 'Clients reconnect when proxy pods are replaced. `kubectl apply` does not delete objects that are no longer needed, so `diff` lists them for you to delete.',
  },
  {
    id: 'failover',
    title: 'Change failover settings',
    props: [
      'failover.{quorum,downAfter,timeout,minReplicasToWrite,minReplicasMaxLag,allowMinorityWrites}',
    ],
    verdict: 'rolls',
    why: 'The old and new settings can coexist during the rollout.',
  },
  {
    id: 'all-replicas-required',
    title: 'Replace pods while the master requires all replicas',
    props: ['failover.minReplicasToWrite'],
    verdict: 'rolls',
    why: 'If `minReplicasToWrite` equals the number of Redis replicas (`members` minus one), the master rejects writes for as long as any pod is being replaced.',
    when: (change) =>
      replacesPods(change) &&
      [change.before, change.after].some(
        ({ members, minReplicas }) => members > 1 && minReplicas === members - 1,
      ),
  },

  // Authentication
  {
    id: 'password',
    title: 'Set a first password, or remove it',
    props: ['auth.none'],
    verdict: 'steps',
    steps: RESTART,
    why: 'Members with and without a password reject each other, so a rolling update stops at the first pod.',
    when: (change) => differs(change, ({ auth }) => auth === 'none'),
  },
  {
    id: 'acl',
    title: 'Switch between one password and ACL users',
    props: ['auth.acl'],
    verdict: 'steps',
    steps: RESTART,
    why:
      'The change replaces the password that members use to log in to each other, so a rolling update stops at ' +
      'the first pod.',
    when: ({ before: { auth: one }, after: { auth: other } }) =>
      one !== other && one !== 'none' && other !== 'none',
  },
  {
    id: 'discovery',
    title: 'Turn passwordless discovery on or off',
    props: ['passwordlessDiscovery'],
    verdict: 'steps',
    steps: RESTART,
    why:
      'The change replaces the user that members use to log in to Sentinel. Clients must also ' +
      'start or stop sending a password to Sentinel.',
    when: (change) =>
      change.before.auth !== 'none' &&
      change.after.auth !== 'none' &&
      differs(change, (each) => each.hasPasswordlessDiscovery),
  },
  {
    id: 'password-source',
    title: 'Read a password from another Secret or key',
    props: [
      'auth.fromSecret.{secret,key}',
      'auth.acl.{secret,internalKey}',
      'auth.acl.users.{secret,key}',
    ],
    verdict: 'steps',
    steps: ['copy-passwords', 'apply', 'wait'],
    why: 'If the new key holds a different password, the new pods reject the old pods and your clients.',
    when: (change) => movedPasswords(change).length > 0,
  },
  {
    id: 'password-reuse',
    title: "Reuse one user's Secret key for another user",
    props: ['auth.acl.{secret,internalKey}', 'auth.acl.users.{secret,key}'],
    verdict: 'impossible',
    why: "The key still holds the previous user's password. Both users would have the same password, and each could log in as the other.",
    instead:
      "First move the previous user to a new Secret key. Then change that user's password: docs/how-to/rotate-passwords.md. After that, the other user can use the old key.",
    when: (change) => reusedPasswords(change).join(', '),
  },
  {
    id: 'new-secret',
    title: 'Add a user, or anything else that needs a new Secret key',
    props: ['auth.acl.users.name', '{proxy,metrics}.enabled', 'pod.{env,volumes}'],
    verdict: 'steps',
    steps: ['create-secrets', 'apply', 'wait'],
    why:
      'A pod does not start until all its Secret keys exist. If the keys exist, a ' +
      'rolling update is enough.',
    when: (change) => missingSecrets(change).length > 0,
  },
  {
    id: 'permissions',
    title: "Change a user's permissions, or remove a user",
    props: ['auth.acl.users.{name,access,keys,readableKeys,channels}'],
    verdict: 'rolls',
    why: 'Each member enforces the new rules once its pod is replaced.',
  },

  {
    id: 'exposure',
    title: 'Change authentication or TLS together with network access',
    props: ['{auth,tls,networkPolicy,services,proxy}'],
    verdict: 'impossible',
    why: 'Network changes and pod changes do not take effect at the same time. In between, newly allowed clients could reach pods that require no password or TLS.',
    instead:
      'First apply the change that restricts access, and wait for its rollout. Then apply the other change.',
    when: (change) => exposures(change).join(', '),
  },

  // TLS
  {
    id: 'tls',
    title: 'Turn TLS on or off',
    props: ['tls.none'],
    verdict: 'steps',
    steps: RESTART,
    why: 'Members with and without TLS cannot connect to each other, so a rolling update stops at the first pod.',
    when: (change) => differs(change, ({ certificate }) => certificate === undefined),
  },
  {
    id: 'certificate-source',
    title: 'Use another certificate Secret or issuer',
    props: [
      'tls.fromSecret.{secret,certificateKey,privateKeyKey,caKey}',
      'tls.certManager.issuerRef',
    ],
    verdict: 'steps',
    steps: ['check-ca', 'create-secrets', 'apply', 'wait'],
    why: 'Members reject a certificate from a CA that they do not trust.',
    when: (change) => keepsTls(change) && differs(change, (each) => each.certificate),
  },
  {
    id: 'client-auth-optional',
    title: 'Change client authentication to optional, or from optional to none',
    props: ['tls.{fromSecret,certManager}.clientAuthentication'],
    verdict: 'rolls',
    why: 'With `optional`, members accept connections with or without a client certificate.',
  },
  {
    id: 'client-auth-required',
    title: 'Change client authentication from optional to required',
    props: ['tls.{fromSecret,certManager}.clientAuthentication'],
    verdict: 'steps',
    steps: ['client-certificates', 'apply', 'wait'],
    why: 'New pods reject clients without a certificate.',
    when: (change) => clientAuthentication(change) === 'optional yes',
  },
  {
    id: 'client-auth-switch',
    title: 'Change client authentication between none and required',
    props: ['tls.{fromSecret,certManager}.clientAuthentication'],
    verdict: 'steps',
    steps: RESTART,
    why: 'Members that require a client certificate reject members that do not present one, so a rolling update cannot finish. To avoid downtime, roll out `optional` first, then the final value. You need the following steps only if you skip `optional`.',
    when: (change) => ['no yes', 'yes no'].includes(clientAuthentication(change)),
  },
  {
    id: 'proxy-tls',
    title: "Change the proxy's TLS mode",
    props: ['proxy.tls'],
    verdict: 'steps',
    steps: ['apply', 'update-clients', 'wait'],
    why: 'Clients of the proxy must start or stop using TLS.',
    when: (change) =>
      keepsTls(change) &&
      [change.before, change.after].every((each) => each.proxyOriginatesTls !== undefined) &&
      differs(change, (each) => each.proxyOriginatesTls),
  },

  // Names
  {
    id: 'master-name',
    title: 'Change the master name',
    props: ['masterName'],
    verdict: 'steps',
    steps: RESTART,
    why: 'The old Sentinels do not know the new name, so a rolling update stops at the first pod.',
    when: (change) => differs(change, (each) => each.masterName),
  },
  {
    id: 'name',
    title: 'Rename a release, or move it to another namespace',
    props: ['name'],
    verdict: 'impossible',
    why: 'Applying creates a second, empty release. The data stays in the old release, which Argo CD or Flux may delete.',
    instead: `Keep the old name and namespace, or ${COPY}`,
    when: (change) => !change.pairs.some(({ after }) => after.kind === 'StatefulSet'),
  },

  // Memory and data
  {
    id: 'memory-fits',
    title: 'Lower the memory limit, with room for the data',
    props: MEMORY,
    verdict: 'rolls',
    why: 'The data fits if memory usage is at least 10% below the new `maxmemory`.',
    when: (change) => {
      const used = lowersMemory(change) ? change.cluster?.usedMemory(change.before) : undefined;
      if (used === undefined || used * HEADROOM > roomOf(change)) return false;
      return `${mebibytes(used)} in use, maxmemory ${roomText(change)}`;
    },
  },
  {
    id: 'memory-unknown',
    title: 'Lower the memory limit, with unknown memory usage',
    props: MEMORY,
    verdict: 'steps',
    steps: ['check-memory', 'apply', 'wait'],
    why: 'The manifests do not show how much data there is, so you must check that it still fits.',
    when: (change) =>
      lowersMemory(change) &&
      change.cluster?.usedMemory(change.before) === undefined &&
      `maxmemory ${mebibytes(change.before.maxmemory)} -> ${roomText(change)}`,
  },
  {
    id: 'memory-below-data',
    title: 'Lower the memory limit below the data',
    props: MEMORY,
    verdict: 'impossible',
    why: 'The new master rejects writes or evicts keys, or the new pods are OOM-killed.',
    instead: 'Delete keys first, or choose a limit that leaves 10% of `maxmemory` free.',
    when: (change) => {
      const used = lowersMemory(change) ? change.cluster?.usedMemory(change.before) : undefined;
      if (used === undefined || used * HEADROOM <= roomOf(change)) return false;
      return `${mebibytes(used)} in use, maxmemory ${roomText(change)}`;
    },
  },
  {
    id: 'encodings',
    title: 'Store values less compactly',
    props: ['redisConfig'],
    verdict: 'steps',
    steps: ['check-growth', 'apply', 'wait'],
    why: 'If you lower a limit such as `hash-max-listpack-entries`, the same data can take several times more memory in the new pods. Above `maxmemory`, the new master evicts keys or rejects writes.',
    when: (change) => loosenedEncodings(change).join(', '),
  },
  {
    id: 'add-module',
    title: 'Add a module',
    props: ['modules', 'redisConfig'],
    verdict: 'rolls',
    why: "Do not use the module's commands until the rollout has finished.",
    when: ({ before, after }) => modulesOnlyIn(after, before),
  },
  {
    id: 'remove-module',
    title: 'Remove a module',
    props: ['modules', 'redisConfig'],
    verdict: 'impossible',
    why: "A server without the module cannot load the module's data, and the manifests do not show whether such data exists.",
    instead: `Keep the module. Alternatively, delete the keys that use it, then ${COPY}`,
    when: ({ before, after }) => modulesOnlyIn(before, after),
  },
  {
    id: 'fewer-databases',
    title: 'Lower `databases`',
    props: ['redisConfig'],
    verdict: 'steps',
    steps: ['empty-databases', 'drop-history', 'apply', 'wait'],
    why: 'A server cannot load data for a database that no longer exists.',
    when: ({ before, after }) =>
      after.databases < before.databases && `${before.databases} -> ${after.databases}`,
  },
  {
    id: 'more-databases',
    title: 'Raise `databases`, with only snapshots',
    props: ['redisConfig'],
    verdict: 'steps',
    steps: ['avoid-databases', 'apply', 'wait'],
    why: 'A replica that still has the old setting puts writes for an added database into the wrong database. Without an append-only file, it keeps that wrong data after its pod is replaced.',
    when: (change) => resumes(change) && change.after.databases > change.before.databases,
  },
  {
    id: 'disable-command',
    title: 'Disable a write command',
    props: ['redisConfig'],
    verdict: 'steps',
    steps: ['stop-commands', 'drop-history', 'apply', 'wait'],
    why: 'A server cannot replay or replicate a disabled command, such as FLUSHALL. With only snapshots, enabling such a command again needs the same steps.',
    when: (change) => toggledCommands(change).join(', ').toUpperCase(),
  },
  {
    id: 'persistence',
    title: 'Turn persistence on, or switch between append-only file and snapshots',
    props: ['redisConfig'],
    verdict: 'rolls',
    why: 'Each new pod copies the data from the master. Do not delete all pods during this rollout. With only snapshots, recent writes are lost if all pods crash.',
    when: (change) =>
      changesPersistence(change) && change.after.persistence !== 'none' && change.after.members > 1,
  },
  {
    id: 'persistence-single',
    title: 'Turn persistence on or switch it, with one member',
    props: ['redisConfig'],
    verdict: 'steps',
    steps: ['write-new-file', 'apply', 'wait'],
    why: 'The new pod expects the data in a file that the old pod does not write, so it would start without the data.',
    when: (change) =>
      change.after.isDurable && change.after.members === 1 && changesPersistence(change),
  },
  {
    id: 'persistence-off',
    title: 'Turn persistence off',
    props: ['redisConfig'],
    verdict: 'steps',
    steps: ['backup', 'apply', 'wait', 'delete-snapshots'],
    why: 'The data survives the rollout, but from then on it is lost whenever all pods are down at once.',
    when: (change) => changesPersistence(change) && change.after.persistence === 'none',
  },
  {
    id: 'volatile',
    title: 'Stop all pods of a release that has no persistent data',
    props: ['storage.emptyDir', 'redisConfig', 'members'],
    verdict: 'impossible',
    why: 'With an emptyDir or without persistence, the data exists only while a member runs. You lose the data if you scale to zero, or if a change replaces the only pod or needs a full restart.',
    instead: `If you can afford to lose the data, apply the manifests, then delete all pods and any PVCs. To keep the data, ${COPY}`,
    when: (change) => stopsAll(change) && !change.after.isDurable,
  },
  {
    id: 'stop-deletes-volumes',
    title: 'Scale to zero with `retentionWhenScaled` set to delete',
    props: ['storage.persistentVolumeClaim.retentionWhenScaled'],
    verdict: 'impossible',
    why: "Kubernetes deletes every member's PVC, and the data with it.",
    instead: 'First remove `retentionWhenScaled` and apply the manifests. Then scale to zero.',
    when: ({ before, after: { statefulSet } }) =>
      replicasOf(before.statefulSet) > 0 &&
      replicasOf(statefulSet) === 0 &&
      statefulSet.spec?.persistentVolumeClaimRetentionPolicy?.whenScaled === 'Delete',
  },

  // Engine
  {
    id: 'engine',
    title: 'Change to an engine with the same data format',
    props: ['engine'],
    verdict: 'rolls',
    why: 'This covers patch versions, other images of the same version, and upgrades that keep the data format. See docs/reference/engines.md.',
  },
  {
    id: 'engine-downgrade',
    title: 'Change to an engine that reads the data, but has fewer commands',
    props: ['engine'],
    verdict: 'steps',
    steps: ['check-growth', 'stop-newer-commands', 'drop-history', 'apply', 'wait'],
    why: 'A replica skips writes that use an unknown command or option, so a failover loses those writes. This applies when you downgrade to an earlier minor or major version, or move from Valkey to Redis, and the new engine can read the data. The new engine may also need more memory for the same data.',
    when: (change) =>
      canRead(change.after, change.before) && losesCommands(change) && engines(change),
  },
  {
    id: 'engine-hincrbyfloat',
    title: 'Move between Redis 8 and an older engine',
    props: ['engine'],
    verdict: 'steps',
    steps: ['stop-hincrbyfloat', 'drop-history', 'apply', 'wait'],
    why: 'While the master runs Redis 8, replicas that run Redis 7, or Valkey 8.1 or older, skip HINCRBYFLOAT writes. A move away from Redis 8 always needs these steps. An upgrade to Redis 8 needs them only if you use snapshots instead of the default append-only file.',
    when: (change) => {
      const { before, after } = change;
      return (
        canRead(after, before) &&
        differs(change, isRedis8) &&
        (isRedis8(before) || resumes(change)) &&
        engines(change)
      );
    },
  },
  {
    id: 'engine-upgrade',
    title: 'Upgrade to an engine with a newer data format',
    props: ['engine'],
    verdict: 'rolls',
    why: 'Take a backup first. Once the master runs the new engine there is no rollback, because the old engine cannot read the new format.',
    when: (change) =>
      canRead(change.after, change.before) &&
      !canRead(change.before, change.after) &&
      engines(change),
  },
  {
    id: 'engine-unreadable',
    title: 'Change to an engine that cannot read the data',
    props: ['engine'],
    verdict: 'impossible',
    why: 'The rollout stops at the first pod. This applies to a downgrade to an older data format, and to a move from Redis 7.4 or newer to Valkey.',
    instead: `To change the engine, ${COPY} To undo an upgrade, see docs/how-to/operate.md#roll-back.`,
    when: (change) => !canRead(change.after, change.before) && engines(change),
  },

  // Members
  {
    id: 'more-members',
    title: 'Add members',
    props: ['members'],
    verdict: 'rolls',
    why: 'The new members start first, then the old pods are replaced. Writes can pause for several seconds. When you scale up from one member, leave room in `maxmemory` for the replication backlog (`repl-backlog-size` in the new manifests).',
    when: ({ before, after }) =>
      after.members > before.members && `${before.members} -> ${after.members}`,
  },
  {
    id: 'fewer-members',
    title: 'Remove members',
    props: ['members'],
    verdict: 'steps',
    steps: ['switchover', 'lower-min-replicas', 'scale-down', 'apply', 'wait', 'delete-members'],
    why:
      'If you only apply the manifests, the master rejects writes because it still expects the ' +
      'removed replicas. Even with these steps, writes pause once for several seconds.',
    when: ({ before, after }) =>
      after.members < before.members && `${before.members} -> ${after.members}`,
  },
  {
    id: 'fewer-followers',
    title: 'Remove members from a standby, or during a migration',
    props: ['members'],
    verdict: 'impossible',
    why: 'A removed member may hold the newest data, or may already be the master.',
    instead: 'End the standby or the migration first.',
    when: ({ before, after }) => after.members < before.members && after.follows !== undefined,
  },
  {
    id: 'combined',
    title: 'Combine changes that each need their own rollout',
    props: ['members', 'placement.antiAffinity', 'redisConfig', 'engine'],
    verdict: 'impossible',
    why: 'A rollout can do only one of the following: change `members`, change persistence, end a migration or standby, or restart all pods at once. A rollout that turns off the append-only file cannot also lower `databases`, disable a write command, or change to an engine with fewer commands. If new members need a relaxed anti-affinity, relax it in an earlier rollout. If the release is scaled to zero, start it before you change its persistence.',
    instead: 'Make one change at a time, and wait for each rollout.',
    when: (change) => {
      const parts = Object.entries({
        members: changesMembers(change),
        persistence: changesPersistence(change),
        'migration or standby': differs(change, (each) => each.follows),
        'a restart of all pods': restartsAll(change),
        'fewer databases or commands': replaysWrongly(change),
        'a stopped release':
          changesPersistence(change) &&
          [change.before, change.after].some(({ statefulSet }) => replicasOf(statefulSet) === 0),
        'anti-affinity':
          change.after.members > change.before.members &&
          requiresOwnNode(change.before) &&
          !requiresOwnNode(change.after),
      }).flatMap(([part, isChanged]) => (isChanged ? [part] : []));
      return parts.length > 1 && parts.join(', ');
    },
  },

  // Storage
  {
    id: 'larger-volumes',
    title: 'Enlarge the volumes',
    props: ['storage.persistentVolumeClaim.size', ...MEMORY],
    verdict: 'steps',
    steps: ['expand-volumes', 'orphan-pods', 'apply', 'wait'],
    why: `The PVC template of a StatefulSet is immutable. ${DEFAULT_SIZE}`,
    when: isExpansion,
  },
  {
    id: 'other-volumes',
    title: 'Shrink the volumes, or change their class, access modes or type',
    props: [
      'storage.persistentVolumeClaim.{size,storageClassName,accessModes}',
      'storage.emptyDir',
      ...MEMORY,
    ],
    verdict: 'impossible',
    why: `The API server rejects these changes to a StatefulSet and to its PVCs. ${DEFAULT_SIZE}`,
    instead: `Keep the old value, or ${COPY}`,
    when: (change) =>
      rejected(change, 'StatefulSet').some(
        ({ path }) =>
          path.startsWith('volumeClaimTemplates') &&
          !(path.endsWith('.requests.storage') && isExpansion(change)),
      ),
  },
  {
    id: 'file-owner',
    title: 'Change the user ID of members that have PVCs',
    props: ['pod.securityContext.{runAsUser,assignedByPlatform}'],
    verdict: 'impossible',
    why: 'The files on the volumes belong to the old user, and the new one may not be able to write to them.',
    instead: `Keep the old user, or ${COPY}`,
    when: (change) =>
      change.before.claimTemplate !== undefined &&
      differs(change, ({ pod }) => pod.securityContext?.runAsUser),
  },

  // Restore, migration and standby
  {
    id: 'add-restore',
    title: 'Add `restore` to an installed release',
    props: ['restore'],
    verdict: 'impossible',
    why: 'The `restore` setting only initializes a new release. An installed release would replace its pods and restore nothing.',
    instead:
      'Restore into a second release, or delete the StatefulSet and its PVCs first: docs/how-to/back-up.md#restore-into-a-new-release.',
    when: ({ before, after }) => after.restores && !before.restores,
  },
  {
    id: 'remove-restore',
    title: 'Remove `restore`',
    props: ['restore'],
    verdict: 'rolls',
    why: 'Do this once the restore has completed.',
    when: ({ before, after }) => before.restores && !after.restores,
  },
  {
    id: 'add-source',
    title: 'Add `migration` or `standby` to an installed release',
    props: ['{migration,standby}'],
    verdict: 'impossible',
    why: 'Only a new release can replicate from another server. An installed release already has its own master and data.',
    instead:
      'Create a second release, or delete the StatefulSet and its PVCs first: docs/how-to/keep-a-standby.md#go-back.',
    when: ({ before, after }) => !before.follows && after.follows !== undefined,
  },
  {
    id: 'other-source',
    title: 'Change the source of a migration or standby',
    props: ['{migration,standby}.from'],
    verdict: 'steps',
    steps: ['check-source', 'apply', 'wait'],
    why:
      'Each new pod replaces its data with the data of the new source server. If that is not a ' +
      'continuation of its data, each pod of a standby pauses until you resume it: ' +
      'docs/how-to/keep-a-standby.md#resume-a-paused-standby.',
    when: (change) =>
      Boolean(change.before.follows && change.after.follows) &&
      differs(change, ({ files }) => files['source.env']),
  },
  {
    id: 'end-migration',
    title: 'Remove `migration`',
    props: ['migration'],
    verdict: 'steps',
    steps: ['take-over', 'apply', 'wait'],
    why: 'The release has no master until it takes over from the source. If you have already removed `migration` without a takeover, undo that first: add the setting back, then delete the PVC of the pod that restarted, and the pod itself.',
    when: ({ before, after }) => before.follows === 'migration' && !after.follows,
  },
  {
    id: 'end-standby',
    title: 'Remove `standby`',
    props: ['standby'],
    verdict: 'steps',
    steps: ['promote', 'apply', 'wait'],
    why: 'A standby has no master until you promote it. If you have already removed `standby` without a promotion, undo that first: add the setting back, then delete the PVC of the pod that restarted, and the pod itself.',
    when: ({ before, after }) => before.follows === 'standby' && !after.follows,
  },

  // Other immutable fields
  {
    id: 'job',
    title: 'Change the pod template of an existing Job',
    props: [
      'restore.{image,from,backup,namespace,release}',
      'copy.{from,caSecret}',
      'verification.annotations',
      '{restore,copy,verification}.serviceAccountName',
      `{restore,copy,verification}.resources.${CONTAINER}`,
      `restore.rcloneResources.${CONTAINER}`,
      'restore.scratchVolume.{size,storageClassName}',
      'engine',
    ],
    verdict: 'steps',
    steps: ['delete-jobs', 'apply', 'wait'],
    why: 'The pod template of a Job is immutable. Engine, authentication and TLS changes also alter the template.',
    when: (change) =>
      changedJobs(change)
        .map(({ metadata }) => metadata.name)
        .join(', '),
  },
  {
    id: 'load-balancer-class',
    title: 'Change the class of a load balancer',
    props: ['services.{client,master,replicas}.loadBalancerClass'],
    verdict: 'steps',
    steps: ['delete-services', 'apply', 'update-clients'],
    why: 'The field is immutable while the Service is of type LoadBalancer.',
    when: (change) => reclassedServices(change).length > 0,
  },
  {
    id: 'ip-family',
    title: 'Change the primary IP family',
    props: ['services.ipFamilies'],
    verdict: 'impossible',
    why:
      'The primary family of a Service is immutable, and members connect to each other by ' +
      'their Service IPs.',
    instead: `Add the new family as the secondary one, or ${COPY}`,
    when: ({ pairs }) =>
      pairs.some(({ before, after }) => {
        const family = after.spec?.ipFamilies?.[0];
        return family !== undefined && family !== (before.spec?.ipFamilies?.[0] ?? 'IPv4');
      }),
  },
  {
    id: 'missing-members',
    title: "Patch the number of replicas, or leave out a member's Service",
    props: [],
    verdict: 'impossible',
    why: "Each member is configured with a fixed list of all members' Services, and a patch does not update that list. You can only patch the StatefulSet to zero replicas, which stops the release.",
    instead:
      'To scale, change the `members` setting. Keep all objects of a release in one file, so that no Service is missing.',
    when: ({ after: { name, members, statefulSet, objects } }) =>
      ![0, members].includes(replicasOf(statefulSet)) ||
      podNames(name, 0, members).some(
        (pod) => !objects.some(({ kind, metadata }) => kind === 'Service' && metadata.name === pod),
      ),
  },
  {
    id: 'selector',
    title: 'Change a selector, `serviceName` or `podManagementPolicy`',
    props: [],
    verdict: 'impossible',
    why: 'These fields are immutable. No setting changes them, but a JSON patch or a tool that adds labels can.',
    instead: `Keep the old value, or ${COPY}`,
    when: (change) =>
      [...rejected(change, 'StatefulSet'), ...rejected(change, 'Deployment')].some(
        ({ path }) => !path.startsWith('volumeClaimTemplates'),
      ),
  },
];

/** The file names of the modules that only the first release loads. */
function modulesOnlyIn(release: Facts, other: Facts): string {
  const [own, others] = [release, other].map((each) =>
    each.directives('loadmodule').map((line) => line.split(' ')[0].replaceAll(/.*\/|["']/g, '')),
  );
  return own.filter((file) => !others.includes(file)).join(', ');
}

function requiresOwnNode({ pod }: Facts): boolean {
  return pod.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.length > 0;
}

/** The paths that a row names, with the braces expanded. */
export function propsOf({ props }: Row): string[] {
  const expand = (path: string): string[] => {
    const [, head, choices, tail] = /^(.*?)\{(.*?)\}(.*)$/.exec(path) ?? [];
    return choices ? choices.split(',').flatMap((each) => expand(head + each + tail)) : [path];
  };
  return props.flatMap(expand);
}
