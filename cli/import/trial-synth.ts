import { App } from 'cdk8s';
import { formatBytes } from '../../lib/internal';
import { readReleases, YamlFileError } from '../release-file';
import { parseDirectiveSize } from './props';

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
  const manifestsJson = JSON.stringify(app.charts.flatMap((chart) => chart.toJson()));
  const maxmemory = findDirectiveSize(manifestsJson, 'maxmemory');
  if (maxmemory === undefined) return undefined;
  const backlog = findDirectiveSize(manifestsJson, 'repl-backlog-size') ?? 0;
  return formatBytes(maxmemory - backlog);
}

function findDirectiveSize(manifestsJson: string, directive: string): number | undefined {
  // A line of the rendered redis.conf, after a line break that JSON has escaped: \nmaxmemory 700mb
  const linePattern = new RegExp(String.raw`\\n${directive} (\w+)`);
  return parseDirectiveSize(linePattern.exec(manifestsJson)?.[1]);
}
