// The limits that Kubernetes and kubectl put on the size of an object.

import type { ApiObjectProps } from 'cdk8s';
import type { Refusal } from '../refusal';
import type { StringMap } from './labels';
import { MEBIBYTE } from './quantity';
import { workloadSpec } from './workload-spec';

/** Kubernetes' limits in bytes. That of a whole object is etcd's default for a request. */
export const SIZE_LIMITS = {
  files: MEBIBYTE,
  annotations: MEBIBYTE / 4,
  object: 1.5 * MEBIBYTE,
};

/** For what kubectl and the controllers add, such as the namespace and an annotation's key. */
const ADDED_BYTES = 500;

/** Returns a refusal if Kubernetes would not store an object, because of its size. */
export function findSizeRefusal(manifest: ApiObjectProps): Refusal | undefined {
  const { template, volumeClaimTemplates = [] } = workloadSpec(manifest);
  const annotationBytes = [manifest, template, ...volumeClaimTemplates].map(countAnnotationBytes);
  const parts = [
    {
      name: 'files',
      bytes: countBytes(Object.values(manifest.data ?? {}).join('')),
      limit: SIZE_LIMITS.files,
      fix: 'use fewer users or directives, and put large files into a volume, with pod.volumes',
    },
    {
      name: 'annotations',
      bytes: Math.max(...annotationBytes),
      limit: SIZE_LIMITS.annotations,
      fix: 'shorten the annotations',
    },
    {
      name: 'manifest',
      bytes: countBytes(JSON.stringify(manifest)),
      limit: SIZE_LIMITS.object,
      fix: 'shorten the longest lists and maps in the settings, such as labels',
    },
  ];
  const excess = parts.find(({ bytes, limit }) => bytes > limit);
  if (excess === undefined) return undefined;
  return {
    prop: 'size',
    reason: `Kubernetes would refuse the ${excess.name} of ${titleOf(manifest)} as too large`,
    got: excess.bytes,
    sensitive: false,
    allowed: `at most ${excess.limit} bytes`,
    fix: excess.fix,
  };
}

/** Returns a warning if a plain `kubectl apply` of these manifests would fail. */
export function listSizeWarnings(manifests: readonly ApiObjectProps[]): string[] {
  const large = manifests.find(needsServerSideApply);
  if (large === undefined) return [];
  return [
    `size: ${titleOf(large)} is too large for a client-side apply; use kubectl apply ` +
      '--server-side, or npx cdk8s-redis-ha apply',
  ];
}

/** Whether a client-side apply would fail, because it copies the manifest into an annotation. */
export function needsServerSideApply(manifest: object): boolean {
  const json = JSON.stringify(manifest);
  // Go writes each of these characters as six, such as \u003c.
  const escapes = json.match(/[<>&]/g)?.length ?? 0;
  const recordBytes = countBytes(json) + 5 * escapes + ADDED_BYTES;
  return recordBytes + countAnnotationBytes(manifest) > SIZE_LIMITS.annotations;
}

function titleOf({ kind, metadata }: ApiObjectProps): string {
  return `the ${kind} ${metadata?.name}`;
}

function countAnnotationBytes(object?: { metadata?: { annotations?: StringMap } }): number {
  const entries = Object.entries(object?.metadata?.annotations ?? {});
  return countBytes(entries.flat().join(''));
}

function countBytes(text: string): number {
  return new TextEncoder().encode(text).length;
}
