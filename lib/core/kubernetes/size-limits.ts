// The limits that Kubernetes and kubectl put on the size of an object.

import type { ApiObjectProps } from 'cdk8s';
import { workloadSpec } from './api-object';
import type { StringMap } from './labels';
import { MEBIBYTE } from './quantity';

/** Kubernetes' limits in bytes. That of a whole object is etcd's default for a request. */
export const SIZE_LIMITS = {
  files: MEBIBYTE,
  annotations: MEBIBYTE / 4,
  object: 1.5 * MEBIBYTE,
};

/** For what kubectl and the controllers add, such as the namespace and an annotation's key. */
const ADDED_BYTES = 500;

/** A part of an object that has a limit. */
export interface ObjectPart {
  readonly name: 'files' | 'annotations' | 'manifest';
  readonly bytes: number;
  readonly limit: number;
}

/** The sizes of an object's parts. The last one is the whole. */
export function measureParts(manifest: ApiObjectProps): ObjectPart[] {
  const { template, volumeClaimTemplates = [] } = workloadSpec(manifest);
  const annotationBytes = [manifest, template, ...volumeClaimTemplates].map(countAnnotationBytes);
  return [
    { name: 'files', bytes: countFileBytes(manifest.data), limit: SIZE_LIMITS.files },
    { name: 'annotations', bytes: Math.max(...annotationBytes), limit: SIZE_LIMITS.annotations },
    { name: 'manifest', bytes: countBytes(JSON.stringify(manifest)), limit: SIZE_LIMITS.object },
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

/** The size of a ConfigMap's files. Their names don't count. */
export function countFileBytes(files: StringMap = {}): number {
  return countBytes(Object.values(files).join(''));
}

function countAnnotationBytes(object?: { metadata?: { annotations?: StringMap } }): number {
  const entries = Object.entries(object?.metadata?.annotations ?? {});
  return countBytes(entries.flat().join(''));
}

function countBytes(text: string): number {
  return new TextEncoder().encode(text).length;
}
