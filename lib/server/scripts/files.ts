// The files in the members' ConfigMaps that are the same for every topology.

import { type Conditional, fillTemplate, mergeFiles, type StringMap, textFile } from '../../core';
import type { ServerSettings } from '../configuration';
import { hasClaims, type StorageSettings } from '../pods';
import type { Release } from '../release';
import type { SecuritySettings } from '../security';

/** What the members' files depend on, besides the release. */
export interface RuntimeSettings {
  readonly settings: ServerSettings;
  readonly security: SecuritySettings;
  readonly storage: StorageSettings;
}

/**
 * The files that a script needs in order to source `library.sh`, including in Jobs. The topology
 * supplies `topology.sh` and `timing.sh`, and adds its own variables to `release.env`.
 */
export const LIBRARY_FILES = ['library.sh', 'group.sh', 'topology.sh', 'timing.sh', 'release.env'];

/**
 * A file that is copied to the members' ConfigMap unchanged. `when` and `unless` list the features
 * that a release must have, or must lack, to get the file: with `when: ['append-only']`, only a
 * release with an append-only file gets it.
 */
export interface FixedFile extends Conditional {
  /** Its name in the ConfigMap. */
  readonly name: string;
  /** Its name in the repository, if that differs. */
  readonly source?: string;
  /** For a helper, which is a script in the background: the container that runs it. */
  readonly runsIn?: string;
}

/** The scripts that are the same for every topology. */
export const SHARED_SCRIPTS: FixedFile[] = [
  { name: 'library.sh' },
  { name: 'container.sh' },
  { name: 'cli.sh' },
  { name: 'aof-file.sh', when: ['append-only'] },
  { name: 'group.sh', when: ['replicas'] },
  { name: 'startup.sh', when: ['replicas'] },
  { name: 'aof.sh', when: ['replicas', 'append-only'] },
  { name: 'snapshots.sh', when: ['replicas'], unless: ['append-only'] },
  { name: 'certificate.sh', when: ['tls'] },
  { name: 'reload-tls.sh', when: ['tls'], runsIn: 'redis' },
  { name: 'defrag.sh', when: ['defrag'], runsIn: 'redis' },
];

/** The names of the helpers that a container runs. */
export function helperNames(files: FixedFile[], container: string): string[] {
  return files.filter(({ runsIn }) => runsIn === container).map(({ name }) => name);
}

/**
 * Returns the text of each file, by its name in the ConfigMap.
 *
 * @param folder the files' folder in `lib/`
 */
export function readFiles(folder: string, files: FixedFile[]): StringMap {
  return mergeFiles(
    ...files.map(({ name, source = name }) => ({ [name]: textFile(folder, source) })),
  );
}

/**
 * Renders the part of `release.env` that the shared scripts and the Jobs read.
 *
 * @param cliOptions the options with which the scripts call redis-cli or valkey-cli
 */
export function renderSharedEnv(
  { engine }: Release,
  runtime: RuntimeSettings,
  cliOptions: string[],
): string {
  return fillTemplate(textFile('server/scripts', 'shared.env'), {
    server: engine.server,
    cli: engine.cli,
    'cli-options': cliOptions.join(' '),
    'append-only': runtime.settings.appendOnly,
    durable: isDurable(runtime),
  });
}

/** Whether a member's data survives a restart. */
export function isDurable({
  storage,
  settings,
}: Pick<RuntimeSettings, 'storage' | 'settings'>): boolean {
  return hasClaims(storage) && (settings.appendOnly || settings.snapshots);
}
