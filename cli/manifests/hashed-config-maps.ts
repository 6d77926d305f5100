// The name of a release's ConfigMap ends with a hash of its files. The rest of a comparison relies
// on that, and so do the pods: only a new name replaces them.

import { isNamedAfterFiles } from '../../lib/internal';
import { guide } from '../command-lines';
import { NeedsAttentionError } from '../errors';
import {
  filterKind,
  findByFullName,
  findPodSpec,
  isHashedConfigMap,
  type KubeObject,
  mountedConfigMapNames,
  qualifiedTitle,
  qualify,
} from '../kube';
import { printable } from '../untrusted-text';

/** @throws CommandError if a tool has dropped or edited a ConfigMap that is to be applied */
export function checkNewConfigMaps(path: string, manifests: readonly KubeObject[]): void {
  const missing = findMissingConfigMap(manifests);
  if (missing)
    throw new NeedsAttentionError(
      `${path} lacks the ConfigMap ${missing}, without which its pods cannot start. Keep all ` +
        'objects of a release together, as synth wrote them',
    );
  const edited = filterKind(manifests, 'ConfigMap').filter(isHashedConfigMap).find(isEdited);
  if (edited) refuseEdited(`the new ${qualifiedTitle(edited)}`, 'Deploy them as synth wrote them');
}

/** The name of a ConfigMap with scripts or settings that a release's pods mount, but that is not among these. */
export function findMissingConfigMap(manifests: readonly KubeObject[]): string | undefined {
  const declared = new Set(filterKind(manifests, 'ConfigMap').map(qualifiedTitle));
  for (const workload of manifests) {
    for (const name of mountedConfigMapNames(findPodSpec(workload))) {
      if (!declared.has(qualify(`ConfigMap ${name}`, workload))) return printable(name);
    }
  }
  return undefined;
}

/**
 * An existing ConfigMap is immutable, so it would stay in use in place of a new one of its name.
 *
 * @throws CommandError if a tool has edited the files of such a ConfigMap
 */
export function checkKeptConfigMaps(
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): void {
  const wanted = filterKind(after, 'ConfigMap').filter(isHashedConfigMap);
  const existing = filterKind(before, 'ConfigMap');
  const kept = wanted.flatMap((configMap) => findByFullName(existing, configMap) ?? []);
  const edited = kept.find(isEdited);
  if (edited)
    refuseEdited(
      `the existing ${qualifiedTitle(edited)}`,
      'If it is on the cluster, delete it once no pod uses it',
    );
}

function isEdited({ metadata, data = {} }: Extract<KubeObject, { kind: 'ConfigMap' }>): boolean {
  return !isNamedAfterFiles(metadata.name, data);
}

function refuseEdited(subject: string, fix: string): never {
  throw new NeedsAttentionError(
    `the files of ${subject} do not match the hash in its name, so a tool such as envsubst has ` +
      `probably edited the manifests after synth. ${fix}: see ` +
      guide('troubleshooting/a-tool-edited-the-scripts'),
  );
}
