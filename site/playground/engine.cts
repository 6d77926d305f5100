// What the playground computes. It calls the same functions as the commands import and synth.

import { App } from 'cdk8s';
import {
  CHARTS,
  type Entry,
  formatReport,
  formatTypescript,
  type ImportedRelease,
  importRelease,
  listLiteralSecrets,
  readFiles,
  type Tree,
} from '../../cli/import';
import {
  formatManifests,
  isMap,
  parseDocuments,
  readReleases,
  VALUES_FILE,
  YamlFileError,
} from '../../cli/release-file';
import { checkFormat, findRefusal, refuse } from '../../lib/internal';
import { type ChartFields, chooseChart } from './chart.cjs';
import {
  describeDanger,
  type Identify,
  identifyByKey,
  identifyByProps,
  listAccepted,
  withAccepted,
  withoutResolved,
} from './dangers.cjs';
import { inPlayground } from './wording.cjs';

export { guidesUrl } from './wording.cjs';

declare const EXAMPLES: object;
export const examples = EXAMPLES;
export const charts = CHARTS.map(({ name }) => name);

/** The controls above the values. */
interface Fields extends ChartFields {
  /** Whether the chart and the version came with an example, and not from the user. */
  readonly isExampleChart: boolean;
  readonly section: string;
  readonly namespace: string;
  readonly adopt: boolean;
  readonly newNames: boolean;
}

interface Problem {
  readonly severity: 'error' | 'warning';
  readonly text: string;
  /** The position in the input. */
  readonly line?: number;
  readonly column?: number;
  /** For a dangerous key, what to add to `accepted`. */
  readonly danger?: string;
}

interface Result {
  /** The outputs by their file names. */
  readonly files: { readonly [name: string]: string };
  readonly problems: readonly Problem[];
  /** The fields that the pasted file decides. */
  readonly stated?: Partial<ChartFields>;
  readonly imported?: ImportedRelease;
}

/** @param accepted the dangers that the user has accepted */
export function convertValues(text: string, fields: Fields, accepted: readonly string[]): Result {
  return attempt(() => {
    const source = readFiles([{ name: 'values.yaml', text }]);
    const at = fields.section.trim() || undefined;
    const namespace = fields.namespace.trim() || undefined;
    checkNamespaceField(namespace);
    const { option, stated } = chooseChart(
      source,
      source.chart && fields.isExampleChart
        ? { chart: '', version: '' }
        : { chart: fields.chart, version: fields.version.trim() },
      at,
    );
    const keepNames = fields.newNames ? false : undefined;
    const options = { chart: option, at, namespace, keepNames, adopt: fields.adopt };
    const section = at === undefined ? '' : `${at}.`;
    const identify = identifyByKey(source.values, section);
    const result = attempt(() => {
      const imported = withAccepted(importRelease(source, options), accepted, identify);
      checkNamespace(imported.release, namespace);
      return fromImported(imported, text, identify, { section, adopt: fields.adopt });
    });
    return { ...result, stated };
  });
}

/** @param origin the import that the release file began as */
export function convertRelease(
  text: string,
  origin: ImportedRelease | undefined,
  accepted: readonly string[],
): Result {
  const documents = parseDocuments(text);
  const releases = documents.map(({ content }) => content).filter(isMap);
  const { files, problems } = attempt(() => {
    const rendered = renderManifests(text);
    const sources = { 'main.ts': formatTypescript(releases), 'release.yaml': text };
    return { ...rendered, files: { ...rendered.files, ...sources } };
  });
  const secrets = documents.flatMap(({ content, findPosition }) =>
    listLiteralSecrets(isMap(content) ? content : {}).map(
      (place): Problem => ({
        severity: 'warning',
        text: `${place} seems to contain a password, which the downloads would too: use a Secret`,
        ...findPosition(place),
      }),
    ),
  );
  if (origin === undefined) return { files, problems: [...problems, ...secrets] };

  // While the file cannot be read, nothing shows that a cause is gone or has changed.
  const isReadable = releases.length === documents.length;
  const identify = isReadable ? identifyByProps(origin, releases) : describeDanger;
  const marked = withAccepted(origin, [...listAccepted(origin), ...accepted], identify);
  const current = isReadable ? withoutResolved(marked, releases) : marked;
  const warnings = listDangerous(current).map((entry) => toWarning(entry, identify));
  // The report's names, steps and sizes hold only for the file that import wrote.
  const isDescribed = text === origin.file && Object.keys(files).length > 0;
  return {
    files: isDescribed ? { ...files, ...formatReports(current) } : files,
    problems: [...problems, ...secrets, ...warnings],
  };
}

/** Otherwise the mistake would surface in the release file, where the user did not make it. */
function checkNamespaceField(namespace?: string): void {
  if (namespace !== undefined) checkFormat('namespace', 'Namespace', namespace);
}

/** Values can name a namespace of their own, as with `namespaceOverride`. */
function checkNamespace(release: Tree, namespace?: string): void {
  if (namespace === undefined || release.namespace === namespace) return;
  refuse({
    prop: 'Namespace',
    reason: 'the values set another one',
    got: namespace,
    allowed: String(release.namespace),
    fix: 'clear the field, or remove namespaceOverride from the values',
  });
}

function fromImported(
  imported: ImportedRelease,
  text: string,
  identify: Identify,
  { section, adopt }: { section: string; adopt: boolean },
): Result {
  const [document] = parseDocuments(text, VALUES_FILE);
  const isRenderable = imported.refusals.length === 0 && !adopt;
  const rendered = isRenderable ? renderManifests(imported.file) : undefined;
  // A refusal counts the lines of the generated file, not those of the input.
  const refusals = imported.refusals.map((refusal) =>
    refusal.replace(/^Line/, `${adopt ? 'Helm values' : 'Release file'}, line`),
  );
  const advice = adopt ? '' : '. To fix it, select "Release file" and "Edit".';
  return {
    imported,
    files: {
      ...formatReports({ ...imported, refusals }),
      ...(adopt
        ? { 'values.yaml': imported.file }
        : { 'release.yaml': imported.file, 'main.ts': formatTypescript([imported.release]) }),
      ...rendered?.files,
    },
    problems: [
      ...refusals.map((refusal) => toProblem('error', refusal + advice)),
      ...listDangerous(imported).map((entry) => ({
        ...toWarning(entry, identify),
        ...(entry.isChartDefault ? {} : document?.findPosition(section + entry.key)),
      })),
      ...(rendered?.problems ?? []),
    ],
  };
}

/** The browser wraps the lines, to the width that it has. */
function formatReports(imported: ImportedRelease): Result['files'] {
  const format = (isVerbose: boolean) =>
    inPlayground(formatReport(imported, { isVerbose, width: Infinity }));
  return { 'report.txt': format(false), 'keys.txt': format(true) };
}

function listDangerous({ entries }: ImportedRelease): Entry[] {
  return entries.filter(({ outcome }) => outcome === 'dangerous');
}

function toWarning(entry: Entry, identify: Identify): Problem {
  return { ...toProblem('warning', describeDanger(entry)), danger: identify(entry) };
}

function toProblem(severity: Problem['severity'], text: string): Problem {
  return { severity, text: inPlayground(text) };
}

function renderManifests(text: string): Result {
  const app = new App({ outdir: '.' });
  const warnings = readReleases(text, 'release.yaml', app).flatMap((each) => each.warnings);
  return {
    files: { 'redis.k8s.yaml': formatManifests(app) },
    problems: warnings.map((warning) => toProblem('warning', warning)),
  };
}

/** After an error, there are no files. */
function attempt(convert: () => Result): Result {
  try {
    return convert();
  } catch (error) {
    return { files: {}, problems: listErrors(error) };
  }
}

function listErrors(error: unknown): Problem[] {
  if (error instanceof YamlFileError)
    return error.problems.map((problem) => ({ ...problem, ...toProblem('error', problem.text) }));
  const text = findRefusal(error) ? (error as Error).message : `Please report this bug: ${error}`;
  return [toProblem('error', text)];
}
