import { type StringMap, textFile } from '../../core';
import type { ServerSettings } from '../configuration';
import type { Release } from '../release';
import type { SecuritySettings } from '../security';

/** What the members' files depend on, besides the release. */
export interface RuntimeSettings {
  readonly settings: ServerSettings;
  readonly security: SecuritySettings;
  /** Whether the data outlives the pods. */
  readonly persistent: boolean;
}

/**
 * The files that a script needs in order to source `library.sh`, including in Jobs. The topology
 * supplies `topology.sh` and `timing.sh`, and adds its own variables to `release.env`.
 */
export const LIBRARY_FILES = ['library.sh', 'topology.sh', 'timing.sh', 'release.env'];

/** The scripts that the members of every topology carry. */
export function sharedScripts(settings: ServerSettings): StringMap {
  const names = ['library.sh', 'startup.sh', 'cli.sh', `${persistenceScript(settings)}.sh`];
  return Object.fromEntries(names.map((name) => [name, textFile('server/scripts', name)]));
}

/**
 * Renders the part of `release.env` that the shared scripts and the Jobs read.
 *
 * @param cliOptions the options with which the scripts call the CLI
 */
export function renderSharedEnv(
  { engine }: Release,
  runtime: RuntimeSettings,
  cliOptions: string[],
): string {
  return `# The settings of this release that the scripts need.
SERVER=${engine.server}
CLI=${engine.cli}
CLI_OPTIONS='${cliOptions.join(' ')}'
# The script that knows the data files, and whether the data outlives a pod.
PERSISTENCE=${persistenceScript(runtime.settings)}
DURABLE=${isDurable(runtime) ? 'yes' : 'no'}
`;
}

/** The name of the script that knows the data files, without `.sh`. */
export const persistenceScript = ({ appendOnly }: ServerSettings) =>
  appendOnly ? 'aof' : 'snapshots';

/** Whether a member's data survives a restart. */
export function isDurable({
  persistent,
  settings,
}: Pick<RuntimeSettings, 'persistent' | 'settings'>): boolean {
  return persistent && (settings.appendOnly || settings.snapshots);
}
