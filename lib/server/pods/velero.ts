import type { StringMap } from '../../core';
import { RUN_MOUNT } from './containers';

const EXCLUDES_ANNOTATION = 'backup.velero.io/backup-volumes-excludes';

/**
 * Adds the `run` volume to those that Velero's file backup skips. It has the pod's copy of the
 * passwords, which a backup would expose, and a restore would bring back after a rotation.
 */
export function withVeleroExclusion(podAnnotations: StringMap): StringMap {
  // Velero splits the list at commas, and does not trim the names.
  const given = (podAnnotations[EXCLUDES_ANNOTATION] ?? '').split(',');
  const volumes = new Set([...given, RUN_MOUNT.name].filter((name) => name !== ''));
  return { ...podAnnotations, [EXCLUDES_ANNOTATION]: [...volumes].join(',') };
}
