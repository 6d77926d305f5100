import type { Cron } from 'cdk8s';
import type { ExternalRedis } from '../follow';
import type { SecretKeyReference } from '../kubernetes';
import type { BackupStore } from './store';

/** The Job that verifies a release. */
export interface VerificationProps {
  /**
   * Annotations of the Job, by which tools run it at the right time: `argocd.argoproj.io/hook: PostSync`.
   *
   * @default - only the annotations of the release
   */
  readonly annotations?: { [key: string]: string };
}

/** The Job that copies the keys of another server into the release. */
export interface CopyProps {
  /** The server whose keys are copied. The Job only reads there. */
  readonly from: ExternalRedis;

  /**
   * The certificate of the authority that has signed the certificate of the source, for a source with TLS.
   *
   * @default - the authorities that the image of the server trusts
   */
  readonly caSecret?: SecretKeyReference;
}

/** The program that reads and writes a store. */
export interface StoreClientProps {
  /** The image of rclone. @default 'docker.io/rclone/rclone:1.75.2' */
  readonly image?: string;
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
   * How many backups stay. An old one is deleted only after a new one has been loaded and stored.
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

  /** The name of its file, or `latest`. @default 'latest' */
  readonly backup?: string;

  /** The name of the release whose latest backup is restored. @default - the name of this release */
  readonly release?: string;
}
