// A file with the output of `kubectl get` has objects as the API server stores them: with defaults,
// addresses and a status, none of which an apply would remove.

import { CommandError } from '../errors';
import { hasReleaseLabel, type KubeObject, lastApplied, objectTitle } from '../kube';
import { printable } from '../untrusted-text';
import { findMissingConfigMap } from './hashed-config-maps';

/** Only the API server sets a UID. */
const isLive = ({ metadata }: KubeObject): boolean => metadata.uid !== undefined;

/** The kinds that have a release's label and no owner, although no manifest declares them. */
const UNDECLARED_KINDS = ['PersistentVolumeClaim', 'Endpoints', 'Secret'];

function isDeclaredByRelease(object: KubeObject): boolean {
  const hasOwner = object.metadata.ownerReferences !== undefined;
  return hasReleaseLabel(object) && !hasOwner && !UNDECLARED_KINDS.includes(object.kind);
}

/**
 * Replaces each live object with the manifest that was last applied, and drops those without one.
 *
 * @throws CommandError if kubectl has not recorded a manifest of a release
 */
export function restoreManifests(path: string, objects: readonly KubeObject[]): KubeObject[] {
  return objects.flatMap((object): KubeObject[] => {
    if (!isLive(object)) return [object];
    const record = lastApplied(object);
    if (record !== undefined) return [parseRecord(record)];
    if (!isDeclaredByRelease(object)) return [];
    throw new CommandError(
      `${path} has the ${printable(objectTitle(object))} from a cluster, without the annotation ` +
        'in which kubectl apply records its manifest; to compare with the cluster, give diff ' +
        'only the new file',
    );
  });
}

/** kubectl adds an empty map of annotations to a manifest that has none. */
function parseRecord(record: string): KubeObject {
  const manifest: KubeObject = JSON.parse(record);
  const { annotations = {}, ...metadata } = manifest.metadata;
  return Object.keys(annotations).length > 0 ? manifest : ({ ...manifest, metadata } as KubeObject);
}

/**
 * The recorded manifest can't stand in for a new file, because it lacks the user's edits.
 *
 * @throws CommandError if an object of a release is live
 */
export function checkNotLive(path: string, objects: readonly KubeObject[]): void {
  const live = objects.filter(isDeclaredByRelease).find(isLive);
  if (live === undefined) return;
  throw new CommandError(
    `${path} has the ${printable(objectTitle(live))} from a cluster, which can only be the old ` +
      'file of diff; specify a release file, or the output of synth',
  );
}

/**
 * `kubectl get all` leaves out ConfigMaps, and without its own a release seems to have no settings.
 *
 * @throws CommandError if the old manifests lack a ConfigMap that their members mount
 */
export function checkHasConfigMaps(path: string, manifests: readonly KubeObject[]): void {
  const missing = findMissingConfigMap(manifests);
  if (missing === undefined) return;
  throw new CommandError(
    `${path} lacks the ConfigMap ${missing}, which the old pods mount; to compare with the ` +
      'cluster, give diff only the new file',
  );
}
