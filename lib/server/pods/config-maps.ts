// A pod's files are in two ConfigMaps, so that a reviewer can read one and skip the other. One has
// the settings. The other has the library's scripts, into which no setting is ever filled.

import { isScriptName, type k8s, type StringMap } from '../../core';
import { CONFIG_MOUNT } from './containers';

/** What a pod has for each of its two ConfigMaps, such as the files or the name. */
export interface ConfigMapPair<T> {
  readonly settings: T;
  readonly scripts: T;
}

/**
 * Divides the files of a pod between its two ConfigMaps.
 *
 * @param startScripts the scripts that fill in the conf templates, and so stay with them
 */
export function splitFiles(
  files: StringMap,
  startScripts: string[] = [],
): ConfigMapPair<StringMap> {
  const settings: Record<string, string> = {};
  const scripts: Record<string, string> = {};
  for (const [name, text] of Object.entries(files)) {
    if (isScriptName(name) && !startScripts.includes(name)) scripts[name] = text;
    else settings[name] = text;
  }
  return { settings, scripts };
}

/**
 * The volume that puts the files of both ConfigMaps into one folder. Of two files with the same
 * name, the kubelet keeps the later one. So a script that a user patches into the settings replaces
 * the library's.
 */
export function configVolume(names: ConfigMapPair<string>, defaultMode?: number): k8s.Volume {
  const sources = [names.scripts, names.settings].map((name) => ({ configMap: { name } }));
  return { name: CONFIG_MOUNT.name, projected: { defaultMode, sources } };
}
