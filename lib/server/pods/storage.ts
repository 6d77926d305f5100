import type { Size } from 'cdk8s';
import { checkType, formatBytes, parseBytes, refuse } from '../../core';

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
   * @constraint large enough for `maxmemory`: see docs/how-to/choose-sizes.md#volumes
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
   * @constraint large enough for `maxmemory`: see docs/how-to/choose-sizes.md#volumes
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
    // A copy, because the caller may edit its props for another release.
    const annotations = { ...props.annotations };
    return new RedisStorage({ persistentVolumeClaim: { ...props, annotations } });
  }

  /**
   * An emptyDir volume for each member. A replacement pod starts empty and resynchronizes from the
   * master. If all pods are deleted at once, the master stays until a new one has copied its data.
   * If all are killed, or no new one starts within the grace period, all data is lost.
   *
   * @throws if the size limit is invalid, or missing for an in-memory volume
   * @see https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
   * @example
   * new Redis(chart, 'redis', { storage: RedisStorage.emptyDir({ sizeLimit: '8Gi' }) });
   */
  public static emptyDir(props: EmptyDirProps = {}): RedisStorage {
    checkType('EmptyDirProps', 'storage', props);
    if (props.medium === StorageMedium.MEMORY && props.sizeLimit === undefined) {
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
    return new RedisStorage({ emptyDir: { ...props } });
  }

  private constructor(private readonly settings: StorageSettings) {}

  /**
   * The arguments of the static method, for the messages that name a prop.
   *
   * @internal
   */
  public get _given(): object | undefined {
    return this.settings.persistentVolumeClaim ?? this.settings.emptyDir;
  }

  /**
   * The user's values, for the pods and the configuration.
   *
   * @internal
   */
  public _settings(): StorageSettings {
    return this.settings;
  }
}

/** A member's data volume, as the user wrote it. Exactly one of the fields is set. */
export interface StorageSettings {
  readonly persistentVolumeClaim?: VolumeClaimProps;
  readonly emptyDir?: EmptyDirProps;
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
  return storage?._settings() ?? { persistentVolumeClaim: { size: formatBytes(defaultSize) } };
}

/** Whether the data is on PVCs, and so outlives the pods. */
export function hasClaims({ persistentVolumeClaim }: StorageSettings): boolean {
  return persistentVolumeClaim !== undefined;
}

/** Whether the data counts against the memory limit. */
export function isInMemory({ emptyDir }: StorageSettings): boolean {
  return emptyDir?.medium === StorageMedium.MEMORY;
}

/** Whether the data counts toward the pod's ephemeral storage. */
export function isEmptyDirOnDisk(storage: StorageSettings): boolean {
  return !hasClaims(storage) && !isInMemory(storage);
}

/** The size of the volume in bytes; undefined without a limit. */
export function volumeBytes(storage: StorageSettings): number | undefined {
  const size = storage.persistentVolumeClaim?.size ?? storage.emptyDir?.sizeLimit;
  return size === undefined ? undefined : parseBytes(size);
}
