import type { BackupProps, RestoreProps } from '../backup';
import type { HINTS } from '../core';
import type { RedisNetworkPolicyProps } from '../network';
import type { CommonRedisProps, PlacementProps, RedisModule, RedisStorage } from '../server';
import type { FailoverProps } from './failover-props';
import type { CopyProps, VerificationProps } from './jobs';
import type { MigrationProps } from './migration';
import type { MetricsProps } from './monitoring';
import type { SentinelResourcesProps } from './pods';
import type { ProxyProps } from './proxy';
import type { ServicesProps } from './services-props';

/** The settings of a release. All are optional, and the defaults are suitable for production. */
export interface RedisProps extends CommonRedisProps {
  /**
   * The number of members.
   *
   * Each member is a pod with a Redis or Valkey server and a Sentinel.
   *
   * With 1, the release is a plain server without Sentinel or failover, at `<name>-master`. To add
   * failover under the same host name, set `members: 3, proxy: {}`. You cannot go back to 1.
   *
   * @default 3
   * @limit { minimum: 1, reason: a release has at least one member,
   *   allowed: '1, 3, 5, 7 or 9', fix: 'use 3, or 5 to tolerate two failures' },
   * { maximum: 9, reason: more than nine Sentinels slow down elections and add no safety },
   * { noneOf: [2],
   *   reason: 'losing one of two members leaves no majority, so failover is impossible' },
   * { noneOf: [4], reason: '4 members tolerate no more failures than 3: a majority is 3' },
   * { noneOf: [6], reason: '6 members tolerate no more failures than 5: a majority is 4' },
   * { noneOf: [8], reason: '8 members tolerate no more failures than 7: a majority is 5' }
   */
  readonly members?: number;

  /**
   * The Sentinel master name, which clients use to discover the master. Keep it unique: the
   * Sentinels of two releases with the same master name could mistake each other for peers. That is
   * why the default is not the usual `mymaster`.
   *
   * @default - the release name
   * @constraint only with 3 or more members
   * @limit { pattern: '^[\w.-]{1,63}$', literal: true, reason: not a valid Sentinel master name,
   *   allowed: '1 to 63 letters, digits, dots, dashes and underscores',
   *   fix: leave it out to use the release's name }
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
   */
  readonly masterName?: string;

  /**
   * Failover timing, and the conditions under which the master stops accepting writes.
   *
   * @default - failover starts after 4 seconds without a response, or 10 seconds with TLS
   * @constraint only with 3 or more members
   */
  readonly failover?: FailoverProps;

  /**
   * Each member's data volume. If you plan to add memory later, set the size explicitly. Otherwise,
   * raising the memory can raise the default PVC size, and a rolling update alone cannot resize
   * PVCs.
   *
   * @default - an 8Gi PVC, or a larger one if `maxmemory` requires it
   * @see https://kubernetes.io/docs/concepts/storage/persistent-volumes/
   */
  readonly storage?: RedisStorage;

  /**
   * Resource requests and limits for the containers.
   *
   * @default - 1Gi of memory for Redis
   * @see https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
   */
  readonly resources?: SentinelResourcesProps;

  /**
   * Additional or overriding directives for redis.conf.
   *
   * Each key is a directive name, and each value holds its arguments in redis.conf syntax. For a
   * repeatable directive, include the first argument in the key, as in
   * `client-output-buffer-limit pubsub`. `true` is written as `yes` and `false` as `no`. The
   * directives are appended to the file, sorted by key.
   * `'rename-command FLUSHALL': ''` disables a command. That works for DEBUG, FLUSHALL, FLUSHDB and
   * KEYS; use `Auth.acl()` to restrict others.
   *
   * @default - none
   * @constraint directives and values that the engine accepts; directives that the release depends
   * on are reserved; with Sentinel, a `busy-reply-threshold` from 1 to `failover.downAfter`
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/config/
   */
  readonly redisConfig?: { [directive: string]: string | number | boolean };

  /**
   * The modules to load from the official Redis image: `[RedisModule.JSON, RedisModule.SEARCH]`.
   *
   * @default - none
   * @constraint only with Redis 8.0 or newer
   * @see https://redis.io/docs/latest/develop/data-types/
   */
  readonly modules?: RedisModule[];

  /**
   * Additional or overriding directives for sentinel.conf.
   *
   * For a per-master directive, use the key `sentinel <directive>`; the master name is inserted for
   * you.
   *
   * @default - none
   * @constraint directives and values that the engine accepts; directives that the release depends
   * on are reserved; only with 3 or more members
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
   */
  readonly sentinelConfig?: { [directive: string]: string | number | boolean };

  /**
   * Whether clients may discover the master through Sentinel without a password. Use this mode for
   * clients that cannot authenticate to Sentinel. They can only look up addresses and subscribe to
   * events, and Redis still requires the password. Without ACL users, Sentinel then rejects clients
   * that send a password.
   *
   * @default false
   * @constraint only with 3 or more members; not with Auth.none()
   */
  readonly passwordlessDiscovery?: boolean;

  /**
   * Scheduling settings for the member pods. They do not apply to the proxy; use `proxy.placement`.
   *
   * @default - spread evenly over the nodes, and over the zones where possible
   * @see https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
   */
  readonly placement?: PlacementProps;

  /**
   * Prometheus exporters, ServiceMonitor, alerts and Grafana dashboard.
   *
   * @default - a Redis exporter in every pod, on port 9121
   */
  readonly metrics?: MetricsProps;

  /**
   * The traffic allowed to and from the members.
   *
   * @default - see docs/how-to/restrict-the-network.md
   * @see https://kubernetes.io/docs/concepts/services-networking/network-policies/
   */
  readonly networkPolicy?: RedisNetworkPolicyProps;

  /**
   * A proxy for clients without Sentinel support, with one Service for writes and one for reads.
   *
   * @default - none: clients discover the master through Sentinel
   * @constraint only with 3 or more members
   */
  readonly proxy?: ProxyProps;

  /**
   * The Services' types, labels, annotations and IP families.
   *
   * @default - ClusterIP Services
   * @see https://kubernetes.io/docs/concepts/services-networking/service/
   */
  readonly services?: ServicesProps;

  /**
   * Scheduled backups, run by the `<name>-backup` CronJob. Every backup is test-restored before it
   * is uploaded, and only then are old backups deleted.
   *
   * @default - none
   */
  readonly backup?: BackupProps;

  /**
   * Initializes a new release from a backup, using the `<name>-restore` Job. Nothing is restored if
   * any member already has data.
   *
   * @default - none
   * @constraint with one member, needs a PVC, and the append-only file or snapshots
   */
  readonly restore?: RestoreProps;

  /**
   * Copies all keys from a server of any version into this release, which must be empty, then
   * compares the two. Runs as the `<name>-copy` Job. Stop all writes to the source first.
   *
   * @default - none
   */
  readonly copy?: CopyProps;

  /**
   * A smoke test, run by the `<name>-verification` Job. The test checks every member, Sentinel and
   * Service. To rerun it, delete the Job and reapply the manifests.
   *
   * @default - none
   */
  readonly verification?: VerificationProps;

  /**
   * Replicates from a running Redis or Valkey server while clients keep using that server. While
   * this prop is set, the release has no client Services. The source cannot be another release of
   * this library. To finish the migration, see docs/how-to/move-a-running-redis.md.
   *
   * @default - none
   * @constraint the release's engine must be able to read the source's data format; incompatible
   * with `backup`, `restore`, `copy` and `verification`; only with 3 or more members
   */
  readonly migration?: MigrationProps;

  /**
   * @deprecated Not a prop: the type says what to write instead.
   * @jsii ignore
   */
  readonly replicas?: typeof HINTS.members;
}
