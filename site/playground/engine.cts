// What the playground computes. It calls the same functions as the commands import and synth.

import { App } from 'cdk8s';
import {
  CHARTS,
  formatReport,
  formatTypescript,
  type ImportOptions,
  importRelease,
  listLiteralSecrets,
  readFiles,
  type Tree,
} from '../../cli/import';
import {
  formatManifests,
  parseDocuments,
  readReleases,
  VALUES_FILE,
  YamlFileError,
} from '../../cli/release-file';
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
  try {
    return kind === 'values' ? fromValues(text, options) : fromRelease(text);
  } catch (error) {
    return { files: {}, problems: listProblems(error) };
  }
}

function fromValues(text: string, options: ImportOptions): Result {
  const imported = importRelease(readFiles([{ name: 'values.yaml', text }]), options);
  const [document] = parseDocuments(text, VALUES_FILE);
  const isRenderable = imported.refusals.length === 0 && !options.adopt;
  const rendered = isRenderable ? renderManifests(imported.file) : undefined;
  const section = options.at === undefined ? '' : `${options.at}.`;
  return {
    files: {
      'report.txt': formatReport(imported),
      'keys.txt': formatReport(imported, { isVerbose: true }),
      ...(options.adopt
        ? { 'values.yaml': imported.file }
        : { 'release.yaml': imported.file, 'main.ts': formatTypescript([imported.release]) }),
      ...rendered?.files,
    },
    problems: [
      ...imported.refusals.map(
        (refusal): Problem => ({
          severity: 'error',
          text: options.adopt
            ? refusal
            : `Select Release file and Edit to get the manifests. ${refusal}`,
        }),
      ),
      ...imported.entries
        .filter(({ outcome }) => outcome === 'dangerous')
        .map(
          ({ key, reason, isChartDefault }): Problem => ({
            severity: 'warning',
            text: `${key} is dangerous: ${reason}`,
            ...(isChartDefault ? {} : document.findPosition(section + key)),
          }),
        ),
      ...(rendered?.problems ?? []),
    ],
  };
}

function fromRelease(text: string): Result {
  const { files, problems } = renderManifests(text);
  const releases = parseDocuments(text).map(({ content }) => content as Tree);
  const secrets = releases.flatMap(listLiteralSecrets).map(
    (place): Problem => ({
      severity: 'warning',
      text: `${place} seems to contain a password, which the downloads would too: use a Secret`,
    }),
  );
  return {
    files: {
      ...files,
      'main.ts': formatTypescript(releases),
      'release.yaml': text,
    },
    problems: [...problems, ...secrets],
  };
}

function renderManifests(text: string): Result {
  const app = new App({ outdir: '.' });
  const warnings = readReleases(text, 'release.yaml', app).flatMap((each) => each.warnings);
  return {
    files: { 'redis.k8s.yaml': formatManifests(app) },
    problems: warnings.map((warning) => ({ severity: 'warning', text: warning })),
  };
}

function listProblems(error: unknown): Problem[] {
  if (error instanceof YamlFileError)
    return error.problems.map((problem) => ({ severity: 'error', ...problem }));
  const text = findRefusal(error) ? (error as Error).message : `Please report this bug: ${error}`;
  return [{ severity: 'error', text }];
}
