import type { Cron, Size } from 'cdk8s';
import type { RedisContainerResources } from '../server';
import type { BackupStore } from './store';

/** Settings that the `backup`, `restore`, `copy` and `verification` Jobs have in common. */
export interface RedisJobProps {
  /**
   * Resource requests and limits for the Job's main container.
   *
   * | Job | Default CPU request | Default memory request | Default memory limit |
   * |---|---|---|---|
   * | `backup`, `restore` | 100m | the default limit | the `redis` container's limit |
   * | `copy` | 100m | 64Mi | 512Mi |
   * | `verification` | 50m | 32Mi | 128Mi |
   *
   * @default - depends on the Job, as the table of Jobs shows
   * @constraint for `backup` and `restore`, a memory limit of at least the `redis` container's
   * memory limit
   */
  readonly resources?: RedisContainerResources;

  /**
   * The name of an existing ServiceAccount for the Job's pods, for example one with an IAM role.
   *
   * @default - `pod.serviceAccountName`
   * @limit objectName
   */
  readonly serviceAccountName?: string;
}

/** An ephemeral PVC that is created and deleted with each of the Job's pods. */
export interface ScratchVolumeProps {
  /**
   * The volume size, as a Kubernetes quantity.
   *
   * @constraint at least the Redis memory limit, times the number of shards
   * @example '8Gi'
   */
  readonly size: Size | string;

  /**
   * The volume's storage class.
   *
   * @default - the cluster's default storage class
   * @limit storageClass
   */
  readonly storageClassName?: string;
}

/** Settings that the `backup` and `restore` Jobs have in common. */
export interface StoreClientProps extends RedisJobProps {
  /**
   * The image of rclone, the tool that uploads and downloads backups.
   *
   * @default - the rclone image in docs/reference/engines.md#default-images
   * @limit image
   */
  readonly rcloneImage?: string;

  /**
   * Resource requests and limits for the rclone container.
   *
   * @default - a CPU request of 50m, a memory request of 64Mi, and a memory limit of 256Mi
   */
  readonly rcloneResources?: RedisContainerResources;

  /**
   * The volume that holds the RDB file while the Job runs.
   *
   * @default - an emptyDir on the node's disk
   * @see https://kubernetes.io/docs/concepts/storage/ephemeral-volumes/#generic-ephemeral-volumes
   */
  readonly scratchVolume?: ScratchVolumeProps;
}

/** Settings for scheduled backups. */
export interface BackupProps extends StoreClientProps {
  /**
   * The backup schedule in cron syntax, in UTC. For example, `0 2 * * *` runs daily at 02:00.
   *
   * @see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-syntax
   */
  readonly schedule: Cron | string;

  /** The bucket or PVC to upload backups to. */
  readonly to: BackupStore;

  /**
   * The number of this release's backups to keep. If the number of keys drops by more than half,
   * the backups from before the drop are also kept, unless `acceptFewerKeys` is set.
   *
   * @default 14
   * @limit { minimum: 1, reason: no backup would be kept }
   */
  readonly retention?: number;

  /**
   * Whether the number of keys swings by design, as in a queue that drains, or with sessions that
   * expire. No backup is then suspect for having fewer keys, so `latest` is always the newest one.
   * After a real loss, restore before `retention` newer backups have replaced the earlier ones.
   *
   * @default false
   */
  readonly acceptFewerKeys?: boolean;

  /**
   * The URL of a Prometheus Pushgateway that receives each backup's key count, size and duration:
   * `http://pushgateway.monitoring:9091`.
   *
   * @default - none
   * @limit url
   */
  readonly pushgateway?: string;
}

/** Settings for restoring a backup into a new release. */
export interface RestoreProps extends StoreClientProps {
  /** The bucket or PVC to download the backup from. */
  readonly from: BackupStore;

  /**
   * The backup's filename, or `latest` for the newest backup made in this cluster. To restore a
   * backup from another Kubernetes cluster, give its filename.
   *
   * @default 'latest'
   * @limit { pattern: '^\w[\w.:+=@-]*$', reason: not a valid backup file name,
   *   allowed: 'latest, or a name of letters, digits and .:+=@-_, without a directory',
   *   fix: "copy the name from a backup's log; put any directory in the store's prefix" }
   */
  readonly backup?: string;

  /**
   * The namespace of the release whose latest backup is restored.
   *
   * @default - this release's namespace
   * @limit namespace
   */
  readonly namespace?: string;

  /**
   * The name of the release whose latest backup is restored.
   *
   * @default - this release's name
   * @limit otherRelease
   */
  readonly release?: string;
}
