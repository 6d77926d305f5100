import type { Size } from 'cdk8s';
import { checkType } from '../checks';
import { formatBytes, k8s, objectName, parseBytes, sizeText } from '../kubernetes';
import { refuse } from '../refusal';

/** What happens to the PersistentVolumeClaims of removed members. */
export enum ClaimRetention {
  /** The claims and their data remain until a user deletes them. */
  RETAIN = 'Retain',
  /** Kubernetes deletes the claims, and with most storage classes also their data. */
  DELETE = 'Delete',
}

/** How nodes and pods may mount a claim. */
export enum AccessMode {
  /** By one node at a time. */
  READ_WRITE_ONCE = 'ReadWriteOnce',
  /** By one pod at a time; needs a CSI driver. */
  READ_WRITE_ONCE_POD = 'ReadWriteOncePod',
  /** By many nodes, as with NFS. Each member still has a separate claim. */
  READ_WRITE_MANY = 'ReadWriteMany',
}

/** A separate persistent volume for each member. */
export interface VolumeClaimProps {
  /**
   * The size of the volume of each member: `8Gi`.
   *
   * @constraint at least 6 x `maxmemory` with the append-only file (below 64Mi: 3.5 x + 160Mi), 3 x
   * with snapshots only, 1 x without persistence; without memory settings, `maxmemory` shrinks to fit
   * @see https://kubernetes.io/docs/concepts/storage/persistent-volumes/
   * @example '8Gi'
   */
  readonly size: Size | string;

  /**
   * The storage class of the volumes. It cannot change on an installed release. With the empty name, the claims wait
   * for volumes that an administrator creates, and Kubernetes creates none.
   *
   * @default - the default storage class of the cluster
   * @see https://kubernetes.io/docs/concepts/storage/storage-classes/
   */
  readonly storageClassName?: string;

  /**
   * The access modes of the volumes. They cannot change on an installed release.
   *
   * @default [AccessMode.READ_WRITE_ONCE]
   * @constraint at least one
   * @see https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes
   */
  readonly accessModes?: AccessMode[];

  /**
   * What happens to the claims when a user deletes the StatefulSet.
   *
   * @default ClaimRetention.RETAIN
   * @see https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention
   */
  readonly retentionWhenDeleted?: ClaimRetention;

  /**
   * What happens to the claims of removed members when the number of members decreases.
   *
   * @default ClaimRetention.RETAIN
   * @see https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention
   */
  readonly retentionWhenScaled?: ClaimRetention;
}

/** The medium of an emptyDir volume. */
export enum StorageMedium {
  /** The disk of the node. */
  DISK = '',
  /** The memory of the node. It counts against the memory limit of the container. */
  MEMORY = 'Memory',
}

/** A volume that exists as long as its pod. */
export interface EmptyDirProps {
  /**
   * The size limit of the volume. Kubernetes evicts a pod that writes more.
   *
   * @default - no limit
   * @constraint at least 6 x `maxmemory` with the append-only file (below 64Mi: 3.5 x + 160Mi), 3 x
   * with snapshots only, 1 x without persistence; without memory settings, `maxmemory` shrinks to fit
   * @see https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
   */
  readonly sizeLimit?: Size | string;

  /**
   * The medium of the volume.
   *
   * @default StorageMedium.DISK
   * @constraint MEMORY requires a `sizeLimit`
   * @see https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
   */
  readonly medium?: StorageMedium;
}

/** The name of the data volume. It must never change, because the names of existing claims contain it: `data-redis-0`. */
export const DATA_VOLUME = 'data';

/**
 * The volume with the data of a member and the state of its Sentinel: a PersistentVolumeClaim, or a volume of the pod.
 */
export class RedisStorage {
  /**
   * A PersistentVolumeClaim for each member. By default, the claims remain when the release is deleted.
   *
   * @throws if the size or the name of the storage class is invalid, or the list of access modes is empty
   * @see https://kubernetes.io/docs/concepts/storage/persistent-volumes/
   * @example
   * new Redis(chart, 'redis', { storage: RedisStorage.persistentVolumeClaim({ size: '8Gi' }) });
   */
  public static persistentVolumeClaim(props: VolumeClaimProps): RedisStorage {
    checkType('VolumeClaimProps', 'storage', props);
    const accessModes = props.accessModes ?? [AccessMode.READ_WRITE_ONCE];
    if (accessModes.length === 0) {
      refuse({
        prop: 'storage.accessModes',
        reason: 'a claim needs at least one access mode',
        got: accessModes,
        allowed: 'at least one access mode',
        fix: 'leave it out, or use AccessMode.READ_WRITE_ONCE',
      });
    }
    return new RedisStorage({
      size: parseBytes('storage.size', props.size),
      inMemory: false,
      claimTemplate: {
        // No labels here: claim templates cannot be changed, and the StatefulSet controller copies the selector's labels
        // to the claims.
        metadata: { name: DATA_VOLUME },
        spec: {
          accessModes,
          volumeMode: 'Filesystem',
          storageClassName: props.storageClassName
            ? objectName('storage.storageClassName', props.storageClassName)
            : props.storageClassName,
          resources: { requests: { storage: k8s.Quantity.fromString(sizeText(props.size)) } },
        },
      },
      retention: {
        whenDeleted: props.retentionWhenDeleted ?? ClaimRetention.RETAIN,
        whenScaled: props.retentionWhenScaled ?? ClaimRetention.RETAIN,
      },
    });
  }

  /**
   * An emptyDir volume of the pod. The data is lost with the pod: its member starts empty and copies the master. If all
   * pods are lost at once, the data of the release is lost.
   *
   * @throws if the size limit is invalid, or missing for a volume in memory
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
          'a volume in memory counts against the memory limit of the container, so it needs a size limit',
        got: props.sizeLimit,
        allowed: 'a size that holds the data files',
        fix: "set a sizeLimit like '1Gi', or use StorageMedium.DISK",
      });
    }
    const size =
      props.sizeLimit === undefined ? undefined : parseBytes('storage.sizeLimit', props.sizeLimit);
    const sizeLimit =
      props.sizeLimit === undefined
        ? undefined
        : k8s.Quantity.fromString(sizeText(props.sizeLimit));
    return new RedisStorage({
      size,
      inMemory,
      podVolume: {
        name: DATA_VOLUME,
        emptyDir: { medium: inMemory ? medium : undefined, sizeLimit },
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

/** The data volume of a member. */
export interface StorageSettings {
  /** The size in bytes; undefined without a limit. */
  readonly size?: number;
  /** Whether the content counts against the memory limit. */
  readonly inMemory: boolean;
  /** The volume of the pod; undefined with a claim. */
  readonly podVolume?: k8s.Volume;
  /** The claim template; undefined with a volume of the pod. */
  readonly claimTemplate?: k8s.KubePersistentVolumeClaimProps;
  /** What happens to the claims of removed members. */
  readonly retention?: k8s.StatefulSetPersistentVolumeClaimRetentionPolicy;
}

/**
 * Resolves the prop `storage`.
 *
 * @param defaultSize the size of the default volume in bytes
 */
export function resolveStorage(
  storage: RedisStorage | undefined,
  defaultSize: number,
): StorageSettings {
  return (
    storage ?? RedisStorage.persistentVolumeClaim({ size: formatBytes(defaultSize) })
  )._volume();
}
