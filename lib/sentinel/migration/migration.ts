// During a migration, the release has no master of its own: every member replicates from an
// external server, the source, until one of them takes over.

import {
  hasToken,
  type k8s,
  type PodPart,
  refuse,
  SOURCE_SECRETS_PATH,
  TLS_CA_FILE,
  TLS_PATH,
  textFile,
} from '../../core';
import { egressAnywhere } from '../../network';
import { type EncryptionSettings, type SecretReference, tlsOptions } from '../../server';
import type { SourceSettings } from '../external-redis';
import type { MetricsProps } from '../monitoring';
import type { SentinelRelease } from '../release';
import type { ServicesSettings } from '../services';
import type { ServicesProps } from '../services-props';
import type { MigrationProps } from './migration-props';
import { migrationReadme } from './readme';

/** What changes in a release while it replicates from another server. */
export interface MigrationSettings {
  readonly podPart: PodPart;
  /** The Services that the release keeps while it has no master. */
  readonly services: ServicesSettings;
  readonly warnings: string[];
}

/** The `migration` prop, and the props that require a master. */
interface MigratingReleaseProps {
  readonly backup?: object;
  readonly restore?: object;
  readonly copy?: object;
  readonly verification?: object;
  readonly migration?: MigrationProps;
  readonly services?: ServicesProps;
  readonly metrics?: MetricsProps;
}

/** The end of several error messages. It points to copying, the alternative to replication. */
const OR_COPY_THE_DATA = 'or copy the data: `npx cdk8s-redis-ha docs copy-data`';

const SOURCE_MOUNT = { name: 'source', mountPath: SOURCE_SECRETS_PATH, readOnly: true };

const SCRIPTS = [
  'source.sh',
  'init-from-source.sh',
  'await-takeover.sh',
  'handover.sh',
  'take-over.sh',
  'go-back.sh',
];

/**
 * Resolves `migration`. Returns undefined if it is not set.
 *
 * @throws if a Job needs a master, only one side has TLS, or the source has a username or a master
 * name that differs from the release's
 */
export function resolveMigration(
  release: SentinelRelease,
  encryption: EncryptionSettings,
  services: ServicesSettings,
  props: MigratingReleaseProps,
): MigrationSettings | undefined {
  if (!props.migration) return undefined;
  const source = props.migration.from._settings;
  checkSameMasterName(release, source);
  checkNoJobNeedsMaster(props);
  checkSameTls(source, encryption);
  checkNoUsername(source);
  return {
    warnings: findOmittedObjectsWarnings(props),
    services: remainingServices(services),
    podPart: migrationPodPart(release, source),
  };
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

function checkNoJobNeedsMaster(props: MigratingReleaseProps): void {
  for (const job of ['restore', 'copy', 'verification', 'backup'] as const) {
    if (!props[job]) continue;
    refuse({
      prop: job,
      reason:
        'the release replicates from another server, so it has no master or client Services yet',
      got: `${job} and migration`,
      allowed: 'one of them',
      fix: `add ${job} after you take over and remove migration`,
    });
  }
}

function checkSameTls({ tls = false }: SourceSettings, encryption: EncryptionSettings): void {
  if (tls === encryption.enabled) return;
  refuse({
    prop: 'migration.from.tls',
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

function checkNoUsername({ username }: SourceSettings): void {
  if (username === undefined) return;
  refuse({
    prop: 'migration.from.username',
    reason:
      'the release has no such user with replication rights, so the old server could not ' +
      'become its replica',
    got: username,
    allowed: 'no username (the default user)',
    fix: `use the default user's password, ${OR_COPY_THE_DATA}`,
  });
}

/**
 * Warns about props that have no effect yet. They are not refused, so that removing `migration` is
 * the only edit needed after the takeover.
 */
function findOmittedObjectsWarnings({ services, metrics }: MigratingReleaseProps): string[] {
  const omitted: string[] = [];
  if (services) omitted.push('services');
  if (metrics?.serviceAnnotations) omitted.push('metrics.serviceAnnotations');
  if (metrics?.serviceMonitor) omitted.push('metrics.serviceMonitor');
  if (metrics?.alerts) omitted.push('metrics.alerts');
  if (omitted.length === 0) return [];
  return [`the objects for ${omitted.join(', ')} are omitted until migration is removed`];
}

/**
 * Without a master, there are no client Services. There is no headless or metrics Service either:
 * the old server may run in this namespace and still need its own `redis-headless` and
 * `redis-metrics`, and it has its own alerts.
 */
function remainingServices({ members }: ServicesSettings): ServicesSettings {
  return { members };
}

/** What the members need in order to replicate from the source. */
function migrationPodPart(release: SentinelRelease, source: SourceSettings): PodPart {
  const { hosts, passwordSecret } = source;
  // If `source.port` is that of Sentinels, the master that they name listens on another port. Only
  // the usual Redis port is opened for it.
  const ports = new Set([source.port, release.redisPort]);
  const scripts = SCRIPTS.map((name) => [name, textFile('sentinel/migration', name)]);
  return {
    scripts: { redis: 'init-from-source.sh', sentinel: 'await-takeover.sh' },
    egress: [egressAnywhere([...ports])],
    volumes: passwordSecret ? [sourcePasswordVolume(passwordSecret)] : [],
    redisMounts: passwordSecret ? [SOURCE_MOUNT] : [],
    // source.env cannot hold AWS CDK tokens, which are resolved only at deploy time.
    memberEnv: hasToken(hosts) ? [{ name: 'SOURCE_HOSTS', value: hosts.join(' ') }] : [],
    files: {
      'source.env': renderSourceEnv(release, source),
      'source-options.sh': textFile('sentinel', 'source-options.sh'),
      'blocked-clients.sh': textFile('server/scripts', 'blocked-clients.sh'),
      ...Object.fromEntries(scripts),
    },
    readme: migrationReadme(release, source),
  };
}

function sourcePasswordVolume({ name, key }: SecretReference): k8s.Volume {
  return {
    name: SOURCE_MOUNT.name,
    secret: { secretName: name, defaultMode: 0o440, items: [{ key, path: 'password' }] },
  };
}

/** Renders `source.env`: the source's settings as shell variables. */
function renderSourceEnv({ engine }: SentinelRelease, source: SourceSettings): string {
  const { hosts, port, masterName = '' } = source;
  // The source may require a client certificate even if this release does not.
  const target = { caFile: TLS_CA_FILE, certificatePath: TLS_PATH };
  const format = (checksName: boolean): string =>
    source.tls ? tlsOptions(engine, { ...target, checksName }).join(' ') : '';
  const lines = [
    `SOURCE_PORT=${port}`,
    `SOURCE_MASTER_NAME=${masterName}`,
    `SOURCE_OPTIONS='${format(true)}'`,
    `SOURCE_OPTIONS_BY_ADDRESS='${format(false)}'`,
  ];
  // Hosts that are known only at deploy time are in the container's environment instead.
  if (!hasToken(hosts)) lines.unshift(`SOURCE_HOSTS='${hosts.join(' ')}'`);
  return `${lines.join('\n')}\n`;
}
