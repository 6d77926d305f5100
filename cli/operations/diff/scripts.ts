// Tells a reviewer whether the scripts in the manifests are the library's, and so need no reading.

import { isLibraryScript, isScriptName } from '../../../lib/internal';
import { PACKAGE } from '../../../tables/files';
import { item, type Qualifier, section } from '../../changes';
import { PROGRAM } from '../../command-lines';
import { filterKind, type KubeObject, objectTitle } from '../../kube';
import { printable } from '../../untrusted-text';

/** Such as `redis-scripts-1a2b3c4d` or `redis-backup-scripts`. */
const SCRIPTS_CONFIG_MAP = /-scripts(-[0-9a-f]{8})?$/;

type ConfigMap = Extract<KubeObject, { kind: 'ConfigMap' }>;

/** Reviewers skip the whole of a ConfigMap of scripts, so any file in it must be the library's. */
function listScripts({ metadata, data = {} }: ConfigMap): [string, string][] {
  const files = Object.entries(data);
  if (SCRIPTS_CONFIG_MAP.test(metadata.name)) return files;
  return files.filter(([name]) => isScriptName(name));
}

function listForeignScripts(configMap: ConfigMap): string[] {
  const foreign = listScripts(configMap).filter(([name, text]) => !isLibraryScript(name, text));
  return foreign.map(([name]) => printable(name));
}

/**
 * Confirms the scripts, or names those that differ. That is no finding: a patch is allowed, and so
 * is going back to the manifests of an earlier version. Empty if there are no scripts.
 *
 * @param manifests the objects of releases
 */
export function formatScripts(manifests: readonly KubeObject[], qualifier: Qualifier): string {
  const configMaps = filterKind(manifests, 'ConfigMap');
  if (configMaps.flatMap(listScripts).length === 0) return '';
  const library = `${PROGRAM} ${PACKAGE.version}`;
  const lines = configMaps.flatMap((configMap) => {
    const names = listForeignScripts(configMap);
    if (names.length === 0) return [];
    return item('  - ', `${qualifier(objectTitle(configMap), configMap)}: ${names.join(', ')}`);
  });
  if (lines.length === 0) return `Scripts: all are those of ${library}, unedited.`;
  const title = `these are not those of ${library}. They were edited, or are from another version:`;
  return section(item('Scripts: ', title), lines);
}
