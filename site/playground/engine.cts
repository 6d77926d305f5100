// What the playground computes. It calls the same functions as the commands import and synth.

import { App } from 'cdk8s';
import {
  CHARTS,
  type ImportOptions,
  importValues,
  releaseFile,
  reportOf,
  typescriptApp,
  typescriptOfReleases,
} from '../../cli/import';
import type { Tree } from '../../cli/import/tree';
import { documentsOf, readReleases, YamlFileError } from '../../cli/release/file';
import { findRefusal } from '../../lib/internal';

declare const EXAMPLES: object;
export const examples = EXAMPLES;
export const charts = CHARTS.map(({ name }) => name);

interface Problem {
  readonly severity: 'error' | 'warning';
  readonly text: string;
  readonly line?: number;
  readonly column?: number;
}

interface Result {
  /** The outputs by their file names. There are none after an error. */
  readonly files: { readonly [name: string]: string };
  readonly problems: readonly Problem[];
}

/** Converts chart values or a release file. `options` apply only to chart values. */
export function convert(kind: 'values' | 'release', text: string, options: ImportOptions): Result {
  const { warn } = console;
  const warnings: Problem[] = [];
  // The library reports warnings to the console.
  console.warn = (message) => warnings.push({ severity: 'warning', text: String(message) });
  try {
    const { files, problems } = kind === 'values' ? fromValues(text, options) : fromRelease(text);
    return { files, problems: [...problems, ...warnings] };
  } catch (error) {
    return { files: {}, problems: problemsOf(error) };
  } finally {
    console.warn = warn;
  }
}

function fromValues(text: string, options: ImportOptions): Result {
  const imported = importValues([{ name: 'values.yaml', text }], options);
  const release = releaseFile(imported);
  const [document] = documentsOf(text);
  return {
    files: {
      'report.txt': reportOf(imported),
      'release.yaml': release,
      'main.ts': typescriptApp(imported),
      'redis.k8s.yaml': manifestsOf(release),
    },
    problems: imported.entries
      .filter(({ outcome }) => outcome === 'dangerous')
      .map(({ key, why, isChartDefault }) => ({
        severity: 'warning',
        text: `${key} is dangerous${why ? `: ${why}` : ''}`,
        ...(isChartDefault ? {} : document.positionOf(key)),
      })),
  };
}

function fromRelease(text: string): Result {
  const manifests = manifestsOf(text);
  const releases = documentsOf(text).map(({ content }) => content as Tree);
  return {
    files: {
      'redis.k8s.yaml': manifests,
      'main.ts': typescriptOfReleases(releases),
      'release.yaml': text,
    },
    problems: [],
  };
}

function manifestsOf(text: string): string {
  const app = new App({ outdir: '.' });
  readReleases(text, 'release.yaml', app);
  return app.synthYaml();
}

function problemsOf(error: unknown): Problem[] {
  if (error instanceof YamlFileError)
    return error.problems.map((problem) => ({ severity: 'error', ...problem }));
  const text = findRefusal(error) ? (error as Error).message : `Please report this bug: ${error}`;
  return [{ severity: 'error', text }];
}
