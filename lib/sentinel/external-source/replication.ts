// The `migration` and `standby` props. With either one, the release has no master of its own: every
// member replicates from an external server, the source, until a user promotes one of them.

import {
  hasToken,
  type k8s,
  mergeFiles,
  type PodPart,
  refuse,
  type StringMap,
  textFile,
} from '../../core';
import { egressAnywhere } from '../../network';
import {
  ClientAuthentication,
  cliOptions,
  type EncryptionSettings,
  type SecretReference,
} from '../../server';
import type { MetricsProps } from '../monitoring';
import type { SentinelRelease } from '../release';
import type { ServicesSettings } from '../services';
import type { ServicesProps } from '../services-props';
import { migrationReadme, standbyReadme } from './readme';
import type { MigrationProps, StandbyProps } from './replication-props';
import type { SourceSettings } from './source';

/** What changes in a release while it replicates from another server. */
export interface ReplicationSettings {
  readonly podPart: PodPart;
  /** The Services that the release keeps while it has no master. */
  readonly services: ServicesSettings;
  readonly warnings: string[];
}

/** The prop that makes the release replicate. */
type Mode = 'migration' | 'standby';

/** The `migration` and `standby` props, and the props that require a master. */
interface ReplicationProps {
  readonly backup?: object;
  readonly restore?: object;
  readonly copy?: object;
  readonly verification?: object;
  readonly migration?: MigrationProps;
  readonly standby?: StandbyProps;
  readonly services?: ServicesProps;
  readonly metrics?: MetricsProps;
}

/** The end of several error messages. It points to copying, the alternative to replication. */
const OR_COPY_THE_DATA = 'or copy the data: `npx cdk8s-redis-ha docs copy-data`';

const SOURCE_MOUNT = { name: 'source', mountPath: '/run/secrets/source', readOnly: true };

const COMMON_SCRIPTS = ['source.sh', 'init-from-source.sh', 'await-takeover.sh'];
const SCRIPTS: Record<Mode, string[]> = {
  migration: [...COMMON_SCRIPTS, 'handover.sh', 'take-over.sh', 'go-back.sh'],
  standby: [
    ...COMMON_SCRIPTS,
    'guard.sh',
    'resume.sh',
    'promote.sh',
    'certain-choice.awk',
    'objection.awk',
  ],
};

/**
 * Resolves `migration` and `standby`. Returns undefined if neither is set.
 *
 * @throws if both are set, a Job needs a master, only one side has TLS, or the source has a
 * username or a master name that differs from the release's
 */
export function resolveReplication(
  release: SentinelRelease,
  encryption: EncryptionSettings,
  services: ServicesSettings,
  props: ReplicationProps,
): ReplicationSettings | undefined {
  const mode = release.replicatesFrom;
  if (mode === undefined) return undefined;
  const source = (props[mode] as MigrationProps | StandbyProps).from._settings;
  if (mode === 'standby') checkStandby(props, source);
  checkSameMasterName(release, source);
  checkNoJobNeedsMaster(mode, props);
  checkSameTls(mode, source, encryption);
  checkNoUsername(mode, source);
  return {
    warnings: findOmittedObjectsWarnings(mode, props),
    services: remainingServices(mode, services),
    podPart: replicationPodPart(release, mode, source, encryption),
  };
}

function checkStandby(props: ReplicationProps, source: SourceSettings): void {
  if (props.migration)
    refuse({
      prop: 'standby',
      reason: 'a release can replicate from only one server',
      got: 'standby and migration',
      allowed: 'one of them',
      fix: 'keep migration to move data once, or standby for disaster recovery',
    });
  if (source.masterName !== undefined)
    refuse({
      prop: 'standby.from',
      reason: "Sentinels return addresses that only work inside the primary's cluster",
      got: 'ExternalRedis.sentinel()',
      allowed: 'ExternalRedis.server()',
      fix: "use the address of the primary's read-only proxy Service, <name>-replicas",
    });
}

/**
 * The source's Sentinels learn of this release's failovers only under their own master name. With
 * another name, they would turn a newly elected master back into a replica.
 */
function checkSameMasterName(release: SentinelRelease, { masterName }: SourceSettings): void {
  if (masterName === undefined || masterName === release.masterName) return;
  // An AWS CDK token has no value until deploy time, so it cannot be compared.
  if (hasToken(masterName) || hasToken(release.masterName)) return;
  refuse({
    prop: 'masterName',
    reason:
      "during a migration, the master name must be the same as the source's, or the source's " +
      'Sentinels can undo a failover of this release',
    got: release.masterName,
    allowed: `${masterName}, as in migration.from`,
    fix: `set masterName to '${masterName}'`,
  });
}

function checkNoJobNeedsMaster(mode: Mode, props: ReplicationProps): void {
  for (const job of ['restore', 'copy', 'verification', 'backup'] as const) {
    if (!props[job]) continue;
    // A standby can be backed up without a master, because backups are taken from a replica.
    if (mode === 'standby' && job === 'backup') continue;
    refuse({
      prop: job,
      reason:
        'the release replicates from another server, so it has no master or client Services yet',
      got: `${job} and ${mode}`,
      allowed: 'one of them',
      fix: `add ${job} after you promote a member and remove ${mode}`,
    });
  }
}

function checkSameTls(
  mode: Mode,
  { tls = false }: SourceSettings,
  encryption: EncryptionSettings,
): void {
  if (tls === encryption.enabled) return;
  refuse({
    prop: `${mode}.from.tls`,
    reason:
      'both must use TLS, or neither: the release and the old server replicate from each ' +
      'other in turn, and clients keep their settings',
    got: tls,
    allowed: `${encryption.enabled}, as in the release`,
    fix: tls
      ? `set tls, with certificates from the same CA, ${OR_COPY_THE_DATA}`
      : `add TLS after the migration, ${OR_COPY_THE_DATA}`,
  });
}

function checkNoUsername(mode: Mode, { username }: SourceSettings): void {
  if (username === undefined) return;
  refuse({
    prop: `${mode}.from.username`,
    reason:
      'the release has no such user with replication rights, so the old server could not ' +
      'become its replica',
    got: username,
    allowed: 'no username (the default user)',
    fix: `use the default user's password, ${OR_COPY_THE_DATA}`,
  });
}

/**
 * Warns about props that have no effect yet. They are not refused, so that removing `migration` or
 * `standby` is the only edit needed after a promotion.
 */
function findOmittedObjectsWarnings(mode: Mode, { services, metrics }: ReplicationProps): string[] {
  const omitted: string[] = [];
  if (services) omitted.push('services');
  if (mode === 'migration' && metrics?.serviceMonitor) omitted.push('metrics.serviceMonitor');
  if (mode === 'migration' && metrics?.alerts) omitted.push('metrics.alerts');
  if (omitted.length === 0) return [];
  return [`the objects for ${omitted.join(', ')} are omitted until ${mode} is removed`];
}

/**
 * Without a master, there are no client Services. A migration also has no headless or metrics
 * Service: the old server may run in this namespace and still need its own `redis-headless` and
 * `redis-metrics`, and it has its own alerts.
 */
function remainingServices(mode: Mode, services: ServicesSettings): ServicesSettings {
  const { members, ipFamilies, headless, metrics } = services;
  if (mode === 'migration') return { members, ipFamilies };
  return { members, ipFamilies, headless, metrics };
}

/** What the members need in order to replicate from the source. */
function replicationPodPart(
  release: SentinelRelease,
  mode: Mode,
  source: SourceSettings,
  encryption: EncryptionSettings,
): PodPart {
  const { hosts, passwordSecret } = source;
  // If `source.port` is that of Sentinels, the master that they name listens on another port. Only
  // the usual Redis port is opened for it.
  const ports = new Set([source.port, release.redisPort]);
  // A standby connects to the Service of the primary's proxy. If that is in the same Kubernetes
  // cluster, the NetworkPolicy sees the proxy pod's read port instead of the Service's port. (The
  // Service forwards 6379 to 6380.)
  if (mode === 'standby') ports.add(release.proxyReplicasPort);
  const readme =
    mode === 'standby' ? standbyReadme(release, source) : migrationReadme(release, source);
  return {
    scripts: { redis: 'init-from-source.sh', sentinel: 'await-takeover.sh' },
    egress: [egressAnywhere([...ports])],
    volumes: passwordSecret ? [sourcePasswordVolume(passwordSecret)] : [],
    redisMounts: passwordSecret ? [SOURCE_MOUNT] : [],
    // source.env cannot hold AWS CDK tokens, which are resolved only at deploy time.
    memberEnv: hasToken(hosts) ? [{ name: 'SOURCE_HOSTS', value: hosts.join(' ') }] : [],
    files: mergeFiles(
      { 'source.env': renderSourceEnv(mode, source, encryption) },
      readScripts(mode),
    ),
    readme,
  };
}

function sourcePasswordVolume({ name, key }: SecretReference): k8s.Volume {
  return {
    name: SOURCE_MOUNT.name,
    secret: { secretName: name, defaultMode: 0o440, items: [{ key, path: 'password' }] },
  };
}

function readScripts(mode: Mode): StringMap {
  return Object.fromEntries(
    SCRIPTS[mode].map((name) => [name, textFile('sentinel/external-source', name)]),
  );
}

/** Renders `source.env`: the source's settings as shell variables. */
function renderSourceEnv(
  mode: Mode,
  source: SourceSettings,
  encryption: EncryptionSettings,
): string {
  const { hosts, port, masterName = '' } = source;
  // The source may require a client certificate even if this release does not.
  const options = cliOptions({
    ...encryption,
    clientAuthentication: ClientAuthentication.REQUIRED,
  });
  const lines = [
    `SOURCE_PORT=${port}`,
    `SOURCE_MASTER_NAME=${masterName}`,
    `SOURCE_OPTIONS='${options.join(' ')}'`,
    mode === 'standby' ? 'STANDBY=yes' : 'STANDBY=',
  ];
  // Hosts that are known only at deploy time are in the container's environment instead.
  if (!hasToken(hosts)) lines.unshift(`SOURCE_HOSTS='${hosts.join(' ')}'`);
  return `${lines.join('\n')}\n`;
}
