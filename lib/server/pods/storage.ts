import type { Size } from 'cdk8s';
import {
  CLAIM_ANNOTATIONS,
  checkType,
  formatBytes,
  type k8s,
  parseBytes,
  refuse,
  toQuantity,
} from '../../core';

/** What happens to the PVCs of removed members. */
export enum ClaimRetention {
  /** Keep the PVCs and their data until you delete them. */
  RETAIN = 'Retain',
  /** Delete the PVCs. With most storage classes, this also deletes the data. */
  DELETE = 'Delete',
}

/** A PVC access mode. */
export enum AccessMode {
  /** Mountable by one node at a time. */
  READ_WRITE_ONCE = 'ReadWriteOnce',
  /** Mountable by one pod at a time. Requires a CSI driver. */
  READ_WRITE_ONCE_POD = 'ReadWriteOncePod',
  /** Mountable by many nodes, as with NFS. Each member still has its own PVC. */
  READ_WRITE_MANY = 'ReadWriteMany',
}

/** Settings for each member's PVC. */
export interface VolumeClaimProps {
  /**
   * The size of each member's volume: `8Gi`.
   *
   * @constraint at least 6 x `maxmemory` with the append-only file (the default), 3 x with
   * snapshots only, or 1 x without persistence. If `maxmemory` is below 64Mi, the append-only file
   * needs 3.5 x `maxmemory` + 160Mi instead.
   * @see https://kubernetes.io/docs/concepts/storage/persistent-volumes/
   * @example '8Gi'
   */
  readonly size: Size | string;

  /**
   * The storage class. Immutable after installation. An empty string disables dynamic provisioning,
   * so the PVCs bind only to pre-provisioned volumes.
   *
   * @default - the cluster's default storage class
   * @limit storageClass
   * @see https://kubernetes.io/docs/concepts/storage/storage-classes/
   */
  readonly storageClassName?: string;

  /**
   * The PVCs' access modes. Immutable after installation.
   *
   * @default [AccessMode.READ_WRITE_ONCE]
   * @limit { nonEmpty: true, reason: a PVC needs at least one access mode,
   *   allowed: at least one access mode, fix: 'leave it out, or use AccessMode.READ_WRITE_ONCE' }
   * @see https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes
   */
  readonly accessModes?: AccessMode[];

  /**
   * Labels for the PVCs.
   *
   * @default - only the labels that select the members
   * @limit labels
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations for the PVCs.
   *
   * @default - only the annotations that keep Argo CD from deleting the PVCs
   * @limit annotations,
   * { keys: true, noneOf: [argocd.argoproj.io/sync-options, argocd.argoproj.io/compare-options],
   *   reason: the release sets this annotation to keep Argo CD from deleting the data,
   *   allowed: any other key, fix: leave it out }
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/
   */
  readonly annotations?: { [key: string]: string };

  /**
   * What happens to the PVCs when the StatefulSet is deleted.
   *
   * @default ClaimRetention.RETAIN
   * @see https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention
   */
  readonly retentionWhenDeleted?: ClaimRetention;

  /**
   * What happens to the PVCs of members that are removed by scaling down. With `DELETE`, stopping
   * the release by scaling it to zero deletes all data.
   *
   * @default ClaimRetention.RETAIN
   * @see https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention
   */
  readonly retentionWhenScaled?: ClaimRetention;
}

/** The storage medium of an emptyDir volume. */
export enum StorageMedium {
  /** The node's disk. */
  DISK = '',
  /** The node's memory (tmpfs). Counts against the container's memory limit. */
  MEMORY = 'Memory',
}

/** Settings for an emptyDir volume, which is deleted with its pod. */
export interface EmptyDirProps {
  /**
   * The volume's size limit. Kubernetes evicts a pod that exceeds it.
   *
   * @default - no limit
   * @constraint at least 6 x `maxmemory` with the append-only file (the default), 3 x with
   * snapshots only, or 1 x without persistence. If `maxmemory` is below 64Mi, the append-only file
   * needs 3.5 x `maxmemory` + 160Mi instead.
   * @see https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
   */
  readonly sizeLimit?: Size | string;

  /**
   * The storage medium.
   *
   * @default StorageMedium.DISK
   * @constraint MEMORY requires a `sizeLimit`
   * @see https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
   */
  readonly medium?: StorageMedium;
}

/** The data volume's name. It must never change, because PVC names contain it: `data-redis-0`. */
export const DATA_VOLUME = 'data';

/** The volume for a member's data and failover state: a PVC or an emptyDir. */
export class RedisStorage {
  /**
   * A PVC for each member. By default, the PVCs are retained when the release is deleted.
   *
   * @throws if the size or storage class name is invalid, or `accessModes` is empty
   * @see https://kubernetes.io/docs/concepts/storage/persistent-volumes/
   * @example
   * new Redis(chart, 'redis', { storage: RedisStorage.persistentVolumeClaim({ size: '8Gi' }) });
   */
  public static persistentVolumeClaim(props: VolumeClaimProps): RedisStorage {
    checkType('VolumeClaimProps', 'storage', props);
    const { accessModes = [AccessMode.READ_WRITE_ONCE], labels = {}, annotations } = props;
    return new RedisStorage({
      size: parseBytes(props.size),
      inMemory: false,
      claimTemplate: {
        // Not the release's labels, which change too often for an immutable template. The
        // StatefulSet controller copies the selector's labels to the claims.
        metadata: {
          name: DATA_VOLUME,
          labels: Object.keys(labels).length > 0 ? labels : undefined,
          annotations: { ...annotations, ...CLAIM_ANNOTATIONS },
        },
        spec: {
          accessModes,
          volumeMode: 'Filesystem',
          storageClassName: props.storageClassName,
          resources: { requests: { storage: toQuantity(props.size) } },
        },
      },
      retention: {
        whenDeleted: props.retentionWhenDeleted ?? ClaimRetention.RETAIN,
        whenScaled: props.retentionWhenScaled ?? ClaimRetention.RETAIN,
      },
    });
  }

  /**
   * An emptyDir volume for each member. A replacement pod starts empty and resynchronizes from the
   * master. Losing all pods at once loses all data.
   *
   * @throws if the size limit is invalid, or missing for an in-memory volume
   * @see https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
   * @example
   * new Redis(chart, 'redis', { storage: RedisStorage.emptyDir({ sizeLimit: '8Gi' }) });
   */
  public static emptyDir(props: EmptyDirProps = {}): RedisStorage {
    checkType('EmptyDirProps', 'storage', props);
    const medium = props.medium ?? StorageMedium.DISK;
    const inMemory = medium === StorageMedium.MEMORY;
    if (inMemory && props.sizeLimit === undefined) {
      refuse({
        prop: 'storage.sizeLimit',
        reason:
          "a memory-backed volume counts against the container's memory limit, so it needs a " +
          'size limit',
        got: props.sizeLimit,
        allowed: 'a size that holds the data files',
        fix: "set a sizeLimit like '1Gi', or use StorageMedium.DISK",
      });
    }
    const { sizeLimit } = props;
    return new RedisStorage({
      size: sizeLimit === undefined ? undefined : parseBytes(sizeLimit),
      inMemory,
      podVolume: {
        name: DATA_VOLUME,
        emptyDir: {
          medium: inMemory ? medium : undefined,
          sizeLimit: sizeLimit === undefined ? undefined : toQuantity(sizeLimit),
        },
      },
    });
  }

  private constructor(private readonly volume: StorageSettings) {}

  /**
   * The data volume, for the pods and the configuration.
   *
   * @internal
   */
  public _volume(): StorageSettings {
    return this.volume;
  }
}

/** A member's data volume. */
export interface StorageSettings {
  /** The size in bytes; undefined without a limit. */
  readonly size?: number;
  /** Whether the content counts against the memory limit. */
  readonly inMemory: boolean;
  /** The pod volume; undefined with a PVC. */
  readonly podVolume?: k8s.Volume;
  /** The claim template; undefined with a pod volume. */
  readonly claimTemplate?: k8s.KubePersistentVolumeClaimProps;
  /** The PVC retention policy. */
  readonly retention?: k8s.StatefulSetPersistentVolumeClaimRetentionPolicy;
}

/** Whether the data counts toward the pod's ephemeral storage. */
export function isEmptyDirOnDisk({ claimTemplate, inMemory }: StorageSettings): boolean {
  return claimTemplate === undefined && !inMemory;
}

/**
 * Resolves the `storage` prop.
 *
 * @param defaultSize the size of the default volume in bytes
 */
export function resolveStorage(
  storage: RedisStorage | undefined,
  defaultSize: number,
): StorageSettings {
  if (storage) return storage._volume();
  return RedisStorage.persistentVolumeClaim({ size: formatBytes(defaultSize) })._volume();
}
