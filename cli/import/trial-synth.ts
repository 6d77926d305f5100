import { App } from 'cdk8s';
import { formatBytes } from '../../lib/internal';
import { Conf } from '../conf';
import { readReleases, renderObjects, YamlFileError } from '../release-file';

/** What synth says about an imported release file. */
export interface TrialSynth {
  readonly refusals: readonly string[];
  readonly warnings: readonly string[];
  /** How much data fits in memory, such as `690Mi`; undefined if synth refused the file. */
  readonly roomForData?: string;
}

/** Runs synth on a release file, and collects what it would print. */
export function trySynth(file: string): TrialSynth {
  try {
    const app = new App();
    const warnings = readReleases(file, 'release.yaml', app).flatMap((release) => release.warnings);
    return { refusals: [], warnings, roomForData: findRoomForData(app) };
  } catch (error) {
    if (!(error instanceof YamlFileError)) throw error;
    const refusals = error.problems.map(({ line, text }) => `Line ${line}: ${text}`);
    return { refusals, warnings: [] };
  }
}

/** A refusal also names its setting, which is all that holds outside the release file. */
export const withoutLineNumber = (refusal: string): string => refusal.replace(/^Line \d+: /, '');

/** The replication backlog counts toward maxmemory, so the data gets the rest. */
function findRoomForData(app: App): string | undefined {
  const objects = renderObjects<{ data?: Record<string, string> }>(app);
  const conf = new Conf(objects.map(({ data }) => data?.['redis.conf']).find(Boolean));
  const maxmemory = conf.number('maxmemory');
  if (!maxmemory) return undefined;
  return formatBytes(maxmemory - (conf.number('repl-backlog-size') ?? 0));
}
