// Renders the `storage` prop as fields of the StatefulSet.

import type { ApiObjectProps } from 'cdk8s';
import { CLAIM_ANNOTATIONS, k8s, toQuantity } from '../../core';
import {
  AccessMode,
  ClaimRetention,
  DATA_VOLUME,
  type EmptyDirProps,
  StorageMedium,
  type VolumeClaimProps,
} from './storage';

/**
 * The claim template as a full manifest, with `apiVersion` and `kind`. The StatefulSet's schema
 * omits those fields but the API server adds them, so Argo CD would always show a diff.
 */
export function claimTemplate(claim: VolumeClaimProps): ApiObjectProps {
  const { accessModes = [AccessMode.READ_WRITE_ONCE], labels = {}, annotations } = claim;
  return k8s.KubePersistentVolumeClaim.manifest({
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
      storageClassName: claim.storageClassName,
      resources: { requests: { storage: toQuantity(claim.size) } },
    },
  });
}

export function retentionPolicy(
  claim: VolumeClaimProps,
): k8s.StatefulSetPersistentVolumeClaimRetentionPolicy {
  return {
    whenDeleted: claim.retentionWhenDeleted ?? ClaimRetention.RETAIN,
    whenScaled: claim.retentionWhenScaled ?? ClaimRetention.RETAIN,
  };
}

export function emptyDirVolume({ medium, sizeLimit }: EmptyDirProps): k8s.Volume {
  return {
    name: DATA_VOLUME,
    emptyDir: {
      medium: medium === StorageMedium.MEMORY ? medium : undefined,
      sizeLimit: sizeLimit === undefined ? undefined : toQuantity(sizeLimit),
    },
  };
}
