import type { Size } from 'cdk8s';
import type { MaxmemoryPolicy } from './configuration';
import type { RedisModule } from './engine';
import type { MigrationProps, StandbyProps } from './follow';
import type { BackupProps, CopyProps, RestoreProps, VerificationProps } from './jobs';
import type { MetricsProps } from './metrics';
import type { RedisNetworkPolicyProps, ServicesProps } from './network';
import type { PlacementProps, RedisPodProps, RedisStorage, ResourcesProps } from './pods';
import type { ProxyProps } from './proxy';
import type { ReleaseProps } from './release';
import type { Auth, Tls } from './security';

/** The settings of a release. All of them are optional: the defaults suit production. */
export interface RedisProps extends ReleaseProps {
  /**
   * Whether the release is for a laptop or for tests: members may share a node, and need little memory and disk. Other
   * props still apply.
   *
   * @default false
   */
  readonly development?: boolean;

  /**
   * The volume of each member's data.
   *
   * @default - a PVC of 8Gi, or of 16Gi, 32Gi and so on if `maxmemory` needs more. The size of an
   * installed release is immutable, so set it if you plan to raise the memory later.
   * @see https://kubernetes.io/docs/concepts/storage/persistent-volumes/
   */
  readonly storage?: RedisStorage;

  /**
   * The requests and limits of the containers.
   *
   * @default - redis 100m and 1Gi, sentinel 100m and 32Mi to 128Mi, each exporter 10m and 16Mi to 64Mi
   * @see https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
   */
  readonly resources?: ResourcesProps;

  /**
   * The directive `maxmemory`: `512Mi`. The server counts the replication backlog and its own memory as used memory too,
   * so it stores less data: `maxmemory - backlog - 2Mi`, which is about a tenth less, or a twentieth in a large release.
   *
   * @default - the memory limit minus the memory for the server, the buffers, fragmentation and copied pages: 35Mi of
   * 128Mi (30Mi of data), 535Mi of 1Gi (501Mi of data); without a memory limit, at most what the
   * volume has room for
   * @constraint at least 14Mi, and small enough for the memory limit and the volume, if you set them
   * @see https://redis.io/docs/latest/develop/reference/eviction/
   */
  readonly maxmemory?: Size | string;

  /**
   * The eviction policy: what the server does with writes when the data reaches `maxmemory`.
   *
   * @default MaxmemoryPolicy.NOEVICTION
   * @see https://redis.io/docs/latest/develop/reference/eviction/
   */
  readonly maxmemoryPolicy?: MaxmemoryPolicy;

  /**
   * Directives to add to redis.conf or to override in it. The key is the name of the directive. For a directive that
   * may occur several times, the key includes the first argument, as in `client-output-buffer-limit pubsub`. The value
   * is the arguments as in redis.conf. `true` is written as `yes`, `false` as `no`.
   * `'rename-command FLUSHALL': ''` disables a command.
   *
   * @default - none
   * @constraint a directive and a value that the engine accepts, and that the release does not set
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/config/
   */
  readonly redisConfig?: { [directive: string]: string | number | boolean };

  /**
   * The modules of the official image that redis loads: `[RedisModule.JSON, RedisModule.SEARCH]`.
   *
   * @default - none
   * @constraint only with Redis 8.0 or newer
   * @see https://redis.io/docs/latest/develop/data-types/
   */
  readonly modules?: RedisModule[];

  /**
   * Directives to add to sentinel.conf or to override in it: the name and the arguments. For a directive about the
   * master, the key is `sentinel <directive>`, and the release adds the name of the master.
   *
   * @default - none
   * @constraint a directive and a value that the engine accepts, and that the release does not set
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
   */
  readonly sentinelConfig?: { [directive: string]: string | number | boolean };

  /**
   * The authentication: one password for everything, users with separate rights (`Auth.acl()`), or none. Passwords come
   * from Secrets.
   *
   * @default - Auth.fromSecret(): the key `redis-password` of the Secret named like the release
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/
   */
  readonly auth?: Auth;

  /**
   * The encryption of all connections, and the source of the certificates.
   *
   * @default Tls.none()
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/
   */
  readonly tls?: Tls;

  /**
   * The placement of the members on nodes.
   *
   * @default - each member on another node, spread over zones if the nodes have zones
   * @see https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
   */
  readonly placement?: PlacementProps;

  /**
   * What you add to the pods, and the user that they run as.
   *
   * @default - nothing; user and group 999
   */
  readonly pod?: RedisPodProps;

  /**
   * The metrics for Prometheus, the alerts, and what scrapes them.
   *
   * @default - an exporter for redis in every pod, on the port 9121
   */
  readonly metrics?: MetricsProps;

  /**
   * The allowed connections to and from the members.
   *
   * @default - a NetworkPolicy that allows ingress from pods of the release's namespace and from Prometheus, and egress
   * to the members
   * @see https://kubernetes.io/docs/concepts/services-networking/network-policies/
   */
  readonly networkPolicy?: RedisNetworkPolicyProps;

  /**
   * A proxy for clients that do not speak Sentinel, with a Service for writes and a Service for reads.
   *
   * @default - none: clients ask Sentinel for the master
   * @constraint only with 3 or more members
   */
  readonly proxy?: ProxyProps;

  /**
   * The labels, the annotations and the type of each Service, and how it is reached from outside of the cluster.
   *
   * @default - Services with an address inside the cluster
   * @see https://kubernetes.io/docs/concepts/services-networking/service/
   */
  readonly services?: ServicesProps;

  /**
   * Scheduled backups by the CronJob `<name>-backup`. Every backup is test-restored before it is
   * uploaded, and only then is an old one deleted.
   *
   * @default - no backups
   */
  readonly backup?: BackupProps;

  /**
   * Starts a new release from a backup, which the Job `<name>-restore` loads. If any member has
   * data, nothing is restored.
   *
   * @default - a new release starts empty
   */
  readonly restore?: RestoreProps;

  /**
   * Copies the keys of another server of any version into the empty release with the Job
   * `<name>-copy`, and then compares them. Stop all writes to that server first.
   *
   * @default - no copy
   */
  readonly copy?: CopyProps;

  /**
   * A smoke test by the Job `<name>-verification`: it writes a key, reads it on every member and
   * through every Service, asks each Sentinel for the master, and reads the metrics. A Job runs
   * once; to run it again, delete it and apply the manifests again.
   *
   * @default - no verification
   */
  readonly verification?: VerificationProps;

  /**
   * Migrates the data of a running Redis or Valkey, with about a second of downtime for writes.
   * While this prop is set, the members replicate from that server and the release has no client
   * Services. The script `take-over.sh` promotes a member.
   *
   * @default - the release has a master of its own
   * @constraint the engine of the release must be able to read that server's data format; not
   * together with `backup`, `restore`, `copy` or `verification`
   */
  readonly migration?: MigrationProps;

  /**
   * Makes the release a standby of a release in another cluster, for disaster recovery. While this
   * prop is set, the members replicate from the primary and the release has no client Services. The
   * script `promote.sh` promotes a member.
   *
   * @default - the release has a master of its own
   * @constraint not together with `migration`, `restore`, `copy` or `verification`; `backup` works
   */
  readonly standby?: StandbyProps;
}
