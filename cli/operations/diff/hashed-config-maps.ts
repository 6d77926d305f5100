// The name of a release's ConfigMap ends with a hash of its files. The rest of a comparison relies
// on that, and so do the pods: only a new name replaces them.

import { isDeepStrictEqual } from 'node:util';
import { isNamedAfterFiles } from '../../../lib/internal';
import { guide } from '../../command';
import { CommandError, ExitCode } from '../../errors';
import {
  filterKind,
  findByFullName,
  isHashedConfigMap,
  type KubeObject,
  qualifiedTitle,
} from '../../kube';

/**
 * Checks each new ConfigMap against its own name.
 *
 * @param before may have a ConfigMap of the same name, which is immutable and so would stay in use
 * @throws CommandError if a tool has edited the files
 */
export function checkHashedConfigMaps(
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): void {
  const earlier = filterKind(before, 'ConfigMap');
  for (const configMap of filterKind(after, 'ConfigMap').filter(isHashedConfigMap)) {
    if (!isNamedAfterFiles(configMap.metadata.name, configMap.data ?? {}))
      refuseEdited(`the new ${qualifiedTitle(configMap)}`, 'Deploy them as synth wrote them');
    const existing = findByFullName(earlier, configMap);
    if (existing !== undefined && !isDeepStrictEqual(existing.data, configMap.data))
      refuseEdited(
        `the existing ${qualifiedTitle(existing)}`,
        'If it is on the cluster, delete it once no pod uses it',
      );
  }
}

function refuseEdited(subject: string, fix: string): never {
  throw new CommandError(
    `the files of ${subject} do not match the hash in its name, so a tool such as envsubst has ` +
      `probably edited the manifests after synth. ${fix}: see ` +
      guide('troubleshooting/a-tool-edited-the-scripts'),
    ExitCode.NEEDS_ATTENTION,
  );
}
