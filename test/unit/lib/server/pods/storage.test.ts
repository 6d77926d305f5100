import {
  AccessMode,
  ClaimRetention,
  RedisStorage,
  type VolumeClaimProps,
} from '../../../../../lib';
import { render } from '../../../../support';

const dataVolume = (storage: RedisStorage) =>
  render({ storage }).pod.volumes.find((volume: { name: string }) => volume.name === 'data');

describe('a claim per member', () => {
  it('has no class with the empty name, which turns dynamic provisioning off', () => {
    const { statefulSet } = render({
      storage: RedisStorage.persistentVolumeClaim({ size: '8Gi', storageClassName: '' }),
    });
    expect(statefulSet.volumeClaimTemplates[0].spec.storageClassName).toBe('');
  });

  it('renders every prop', () => {
    const allProps: Required<VolumeClaimProps> = {
      size: '12Gi',
      storageClassName: 'fast',
      accessModes: [AccessMode.READ_WRITE_ONCE_POD, AccessMode.READ_WRITE_MANY],
      labels: { team: 'shop' },
      annotations: { snapshots: 'daily' },
      retentionWhenDeleted: ClaimRetention.DELETE,
      retentionWhenScaled: ClaimRetention.DELETE,
    };
    const { statefulSet } = render({ storage: RedisStorage.persistentVolumeClaim(allProps) });
    expect(statefulSet.volumeClaimTemplates[0].metadata).toMatchObject({
      labels: { team: 'shop' },
      annotations: { snapshots: 'daily', 'argocd.argoproj.io/sync-options': expect.any(String) },
    });
    expect(statefulSet.volumeClaimTemplates[0].spec).toEqual({
      accessModes: ['ReadWriteOncePod', 'ReadWriteMany'],
      storageClassName: 'fast',
      volumeMode: 'Filesystem',
      resources: { requests: { storage: '12Gi' } },
    });
    expect(statefulSet.persistentVolumeClaimRetentionPolicy).toEqual({
      whenDeleted: 'Delete',
      whenScaled: 'Delete',
    });
  });
});

describe('a volume in the pod', () => {
  it('is on the disk and without limit by default', () => {
    expect(dataVolume(RedisStorage.emptyDir())).toEqual({ name: 'data', emptyDir: {} });
    const { statefulSet } = render({ storage: RedisStorage.emptyDir() });
    expect(statefulSet.volumeClaimTemplates).toBeUndefined();
    expect(statefulSet.persistentVolumeClaimRetentionPolicy).toBeUndefined();
  });
});
