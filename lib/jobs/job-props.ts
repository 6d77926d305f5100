import type { Cron, Size } from 'cdk8s';
import type { ExternalRedis } from '../follow';
import type { SecretKeyReference } from '../kubernetes';
import type { RedisContainerResources } from '../pods';
import type { BackupStore } from './store';

/** The settings that every Job of a release has. */
export interface RedisJobProps {
  /**
   * The requests and limits of the Job's main container.
   *
   * @default - backup and restore: 100m and the memory limit of redis; copy: 100m and 64Mi to 512Mi;
   * verification: 50m and 32Mi to 128Mi
   * @constraint backup and restore: limits of at least the memory limit of redis
   */
  readonly resources?: RedisContainerResources;

  /**
   * The name of an existing ServiceAccount for the Job's pods, for example one with an IAM role.
   *
   * @default - `pod.serviceAccountName`
   */
  readonly serviceAccountName?: string;
}

/** A PersistentVolumeClaim that is created with each pod of a Job, and deleted with it. */
export interface ScratchVolumeProps {
  /**
   * The size of the volume.
   *
   * @constraint at least the memory limit of redis
   * @example '8Gi'
   */
  readonly size: Size | string;

  /** The storage class of the volume. @default - the default storage class of the cluster */
  readonly storageClassName?: string;
}

/** The Job that verifies a release. */
export interface VerificationProps extends RedisJobProps {
  /**
   * Annotations of the Job, by which tools run it at the right time: `argocd.argoproj.io/hook: PostSync`.
   *
   * @default - only the annotations of the release
   */
  readonly annotations?: { [key: string]: string };
}

/** The Job that copies the keys of another server into the release. */
export interface CopyProps extends RedisJobProps {
  /** The server whose keys are copied. The Job only reads there. */
  readonly from: ExternalRedis;

  /**
   * The CA certificate that has signed the certificate of the source, for a source with TLS.
   *
   * @default - the authorities that the image of the server trusts
   */
  readonly caSecret?: SecretKeyReference;
}

/** The settings of a Job that reads or writes a backup store. */
export interface StoreClientProps extends RedisJobProps {
  /** The image of rclone. @default 'docker.io/rclone/rclone:1.75.2' */
  readonly image?: string;

  /** The requests and limits of the rclone container. @default - 50m and 64Mi to 256Mi */
  readonly rcloneResources?: RedisContainerResources;

  /**
   * The volume that holds the RDB file while the Job runs.
   *
   * @default - an emptyDir on the node's disk
   * @see https://kubernetes.io/docs/concepts/storage/ephemeral-volumes/#generic-ephemeral-volumes
   */
  readonly scratchVolume?: ScratchVolumeProps;
}

/** The regular backups of a release. */
export interface BackupProps extends StoreClientProps {
  /**
   * When a backup begins, in UTC, as in a CronJob: `0 2 * * *` is every night at two.
   *
   * @see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-syntax
   */
  readonly schedule: Cron | string;

  /** Where the backups go. */
  readonly to: BackupStore;

  /**
   * How many backups of this release, in this namespace and cluster, are kept. An old one is
   * deleted only after a new one was test-restored and stored, and has at least half as many keys
   * as the last good one.
   *
   * @default 14
   * @constraint at least 1
   */
  readonly retention?: number;

  /** The Prometheus Pushgateway that gets keys, bytes and seconds of each backup: `http://pushgateway.monitoring:9091`. @default - none */
  readonly pushgateway?: string;
}

/** The restore of a backup into a new release. */
export interface RestoreProps extends StoreClientProps {
  /** Where the backups are. */
  readonly from: BackupStore;

  /**
   * The name of a file in the store, or `latest`: the newest backup that was made in this cluster.
   * The Job fails and lists the candidates if there is none, or if it has lost most of its keys.
   *
   * @default 'latest'
   */
  readonly backup?: string;

  /**
   * The namespace of the release whose latest backup is restored.
   *
   * @default - the namespace of this release
   */
  readonly namespace?: string;

  /**
   * The name of the release whose latest backup is restored.
   *
   * @default - the name of this release
   */
  readonly release?: string;
}
