import type { PodPart } from '../../core';
import { hasToken, refuse, textFile } from '../../core';
import { egressAnywhere } from '../../network';
import { ClientAuthentication, cliOptions, type EncryptionSettings } from '../../server';
import type { MetricsProps } from '../monitoring';
import type { SentinelRelease } from '../release';
import type { ServicesSettings } from '../services';
import type { ServicesProps } from '../services-props';
import { migrationReadme, standbyReadme } from './readme';
import type { MigrationProps, StandbyProps } from './replication-props';
import type { SourceSettings } from './source';

/** What changes in a release while it replicates from another server. */
export interface ReplicationSettings {
  readonly part: PodPart;
  /** The Services that the release has in the meantime. */
  readonly services: ServicesSettings;
  readonly warnings: string[];
}

/** The `migration` and `standby` props, and those that require a master. */
interface ReplicationProps
  extends Partial<Record<'backup' | 'restore' | 'copy' | 'verification', object>> {
  readonly migration?: MigrationProps;
  readonly standby?: StandbyProps;
  readonly services?: ServicesProps;
  readonly metrics?: MetricsProps;
}

const OR_COPY = 'or copy the data: `npx cdk8s-redis-ha docs copy-data`';

const MOUNT = { name: 'source', mountPath: '/run/secrets/source', readOnly: true };

/**
 * Resolves `migration` and `standby`. Returns undefined if neither is set.
 *
 * @throws if both are set, a Job needs a master, only one side has TLS, or the source has a
 * username or another master name
 */
export function resolveReplication(
  release: SentinelRelease,
  encryption: EncryptionSettings,
  { members, ipFamilies, headless, metrics }: ServicesSettings,
  props: ReplicationProps,
): ReplicationSettings | undefined {
  const prop = release.replicatesFrom;
  if (prop === undefined) return undefined;
  const source = (props[prop] as MigrationProps | StandbyProps).from._settings;
  const standby = prop === 'standby';
  if (standby && props.migration)
    refuse({
      prop,
      reason: 'a release can replicate from only one server',
      got: 'standby and migration',
      allowed: 'one of them',
      fix: 'keep migration to move data once, or standby for disaster recovery',
    });
  if (standby && source.masterName !== undefined)
    refuse({
      prop: 'standby.from',
      reason: "Sentinels return addresses that only work inside the primary's cluster",
      got: 'ExternalRedis.sentinel()',
      allowed: 'ExternalRedis.server()',
      fix: "use the address of the primary's read-only proxy Service, <name>-replicas",
    });
  // The source's Sentinels learn of this release's failovers only under their own master name.
  // Otherwise they turn a newly elected master back into a replica.
  const { masterName = release.masterName } = source;
  if (masterName !== release.masterName && !hasToken([masterName, release.masterName]))
    refuse({
      prop: 'masterName',
      reason:
        "during a migration, the master name must be the same as the source's, or the source's " +
        'Sentinels can undo a failover of this release',
      got: release.masterName,
      allowed: `${masterName}, as in migration.from`,
      fix: `set masterName to '${masterName}'`,
    });
  // A standby may have backups: they are taken from a replica, and survive the loss of the primary.
  for (const job of ['restore', 'copy', 'verification', 'backup'] as const)
    if (props[job] && !(standby && job === 'backup'))
      refuse({
        prop: job,
        reason:
          'the release replicates from another server, so it has no master or client Services yet',
        got: `${job} and ${prop}`,
        allowed: 'one of them',
        fix: `add ${job} after you promote a member and remove ${prop}`,
      });
  const { tls = false, username } = source;
  if (tls !== encryption.enabled)
    refuse({
      prop: `${prop}.from.tls`,
      reason:
        'both must use TLS, or neither: the release and the old server replicate from each ' +
        'other in turn, and clients keep their settings',
      got: tls,
      allowed: `${encryption.enabled}, as in the release`,
      fix: tls
        ? `set tls, with certificates from the same CA, ${OR_COPY}`
        : `add TLS after the migration, ${OR_COPY}`,
    });
  if (username !== undefined)
    refuse({
      prop: `${prop}.from.username`,
      reason:
        'the release has no such user with replication rights, so the old server could not ' +
        'become its replica',
      got: username,
      allowed: 'no username (the default user)',
      fix: `use the default user's password, ${OR_COPY}`,
    });
  // Only a warning, so that removing this prop is the only edit needed after a promotion.
  const deferred = Object.entries({
    services: props.services,
    'metrics.serviceMonitor': !standby && props.metrics?.serviceMonitor,
    'metrics.alerts': !standby && props.metrics?.alerts,
  }).flatMap(([name, given]) => (given ? [name] : []));
  const warnings =
    deferred.length > 0
      ? [`the objects for ${deferred.join(', ')} are omitted until ${prop} is removed`]
      : [];
  const { passwordSecret: secret } = source;
  // The proxy of a release in the same cluster serves reads on a separate port.
  const ports = [source.port, release.redisPort, ...(standby ? [release.proxyReplicasPort] : [])];
  return {
    warnings,
    // Omit client Services while there is no master. A migration's source may also be in this
    // namespace, with Services of the same names and its own alerts.
    services: standby ? { members, ipFamilies, headless, metrics } : { members, ipFamilies },
    part: {
      scripts: { redis: 'init-from-source.sh', sentinel: 'await-takeover.sh' },
      egress: [egressAnywhere([...new Set(ports)])],
      volumes: secret && [
        {
          name: MOUNT.name,
          secret: {
            secretName: secret.name,
            defaultMode: 0o440,
            items: [{ key: secret.key, path: 'password' }],
          },
        },
      ],
      redisMounts: secret && [MOUNT],
      // The ConfigMap cannot hold a value that is known only at deploy time.
      memberEnv: hasToken(source.hosts)
        ? [{ name: 'SOURCE_HOSTS', value: source.hosts.join(' ') }]
        : [],
      files: {
        README: (standby ? standbyReadme : migrationReadme)(release, source),
        'source.env': sourceEnv(source, standby, encryption),
        ...Object.fromEntries(
          [
            ...SCRIPTS,
            ...(standby
              ? ['guard.sh', 'resume.sh', 'promote.sh', 'certain-choice.awk', 'objection.awk']
              : ['handover.sh', 'take-over.sh', 'go-back.sh']),
          ].map((name) => [name, textFile('sentinel/external-source', name)]),
        ),
      },
    },
  };
}

const SCRIPTS = ['source.sh', 'init-from-source.sh', 'await-takeover.sh'];

/** Renders `source.env`: the source's settings as shell variables. */
function sourceEnv(
  source: SourceSettings,
  standby: boolean,
  encryption: EncryptionSettings,
): string {
  const hosts = hasToken(source.hosts) ? '' : `SOURCE_HOSTS='${source.hosts.join(' ')}'\n`;
  // The source may require a client certificate even if this release does not.
  const options = cliOptions({
    ...encryption,
    clientAuthentication: ClientAuthentication.REQUIRED,
  });
  return `${hosts}SOURCE_PORT=${source.port}
SOURCE_MASTER_NAME=${source.masterName ?? ''}
SOURCE_OPTIONS='${options.join(' ')}'
STANDBY=${standby ? 'yes' : ''}
`;
}

/**
 * Removing `migration` or `standby` replaces the pods, so the data must survive that.
 *
 * @param isDurable whether a member's data survives the replacement of its pod
 * @throws if the only member would lose its data
 */
export function checkCanEnd(
  { replicatesFrom, members }: SentinelRelease,
  isDurable: boolean,
): void {
  if (replicatesFrom === undefined || members > 1 || isDurable) return;
  refuse({
    prop: replicatesFrom,
    reason: `removing ${replicatesFrom} replaces the only pod, which would lose all data`,
    got: 'one member, with an emptyDir or without persistence',
    allowed: 'three or more members, or a PVC with an append-only file or snapshots',
    fix: `set members: 3, use a PVC with persistence, ${OR_COPY}`,
  });
}
