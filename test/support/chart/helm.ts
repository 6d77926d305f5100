import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import Ajv from 'ajv';
import { App } from 'cdk8s';
import { parse } from 'yaml';
import valuesSchema from '../../../chart/values.schema.json';
import type { ImportedRelease } from '../../../cli/import';
import { listPropsNotInChart } from '../../../cli/import/helm-values';
import { readReleases, YamlFileError } from '../../../cli/release-file';
import type { Fixture, Manifest, Values } from '../manifests';

export const CHART = join(__dirname, '../../../chart');

/** The programs of the Helm versions to test. Most tests use only the first. */
export const HELMS = (process.env.TEST_HELMS ?? 'helm').split(',');

/** What a renderer makes of some values. */
export interface Outcome {
  readonly objects?: Manifest[];
  readonly refusal?: string;
}

const HELM_ENV = {
  // Helm would leave a cache in ~/.kube for each API server.
  KUBECACHEDIR: '/dev/null',
  // Garbage collection would take a quarter of such a short run.
  GOGC: 'off',
  GOMEMLIMIT: '256MiB',
};

/** Runs Helm, whatever its exit code. */
export const helm = (words: readonly string[], input = '', program = HELMS[0]) =>
  new Promise<{ stdout: string; stderr: string; error?: string }>((resolve) => {
    const env = { ...process.env, ...HELM_ENV };
    const child = execFile(program, words, { env, maxBuffer: 2 ** 26 }, (error, stdout, stderr) =>
      resolve({ stdout, stderr, error: error ? `${stderr || error.message}` : undefined }),
    );
    child.stdin?.on('error', () => undefined).end(input);
  });

const ajv = new Ajv({ strict: false, inlineRefs: false, code: { optimize: false } });

/**
 * Helm takes as long to compile the schema as to render, so it does that only for values that the
 * schema refuses. The generated values in differential.test.ts show that it accepts the others.
 */
export function schemaFlags(values: Values, chart = CHART): string[] {
  const isValid = chart === CHART && ajv.validate(valuesSchema, values);
  return isValid ? ['--skip-schema-validation'] : [];
}

/** Most objects are the same in each run, and JSON is much faster to parse than YAML. */
const jsonByYaml = new Map<string, string>();

function parseObject(yaml: string) {
  const json = jsonByYaml.get(yaml) ?? JSON.stringify(parse(yaml, { version: '1.1' }));
  jsonByYaml.set(yaml, json);
  return JSON.parse(json);
}

/** JSON leaves these characters as they are, but Helm's YAML parser reads them as line breaks. */
function toValuesFile(values: Values): string {
  return JSON.stringify(values)
    .replaceAll('\u0085', '\\u0085')
    .replaceAll('\u2028', '\\u2028')
    .replaceAll('\u2029', '\\u2029');
}

interface Options {
  readonly chart?: string;
  readonly flags?: readonly string[];
  readonly program?: string;
}

/**
 * Runs `helm template` for the Helm release `redis`.
 *
 * @throws if a template crashes instead of refusing the values
 */
export async function template(
  values: Values,
  { chart = CHART, flags = ['--skip-tests', ...schemaFlags(values, chart)], program }: Options = {},
): Promise<Outcome> {
  const words = ['template', 'redis', chart, `--namespace=${values.namespace ?? 'shop'}`];
  const { stdout, error } = await helm([...words, ...flags, '-f-'], toValuesFile(values), program);
  if (error && !/execution error at|meet the specifications/.test(error)) throw new Error(error);
  if (error) return { refusal: error };
  return {
    objects: stdout
      .split(/^---\n/m)
      .map(parseObject)
      .filter(Boolean),
  };
}

/** Reads values as a release file. */
export function synth(values: Values): Outcome {
  const app = new App();
  try {
    readReleases(JSON.stringify({ namespace: 'shop', ...values }), 'values.yaml', app);
    return { objects: app.charts.flatMap((chart) => chart.toJson()) };
  } catch (error) {
    if (error instanceof YamlFileError) return { refusal: error.message };
    throw error;
  }
}

/** Objects by kind and name, without the annotation that the chart adds for its next upgrade. */
export function comparable(objects: Manifest[] = []): object {
  const entries = JSON.parse(JSON.stringify(objects)).map((object: Fixture) => {
    const { kind, metadata = {} } = object;
    delete metadata.annotations?.['cdk8s-redis-ha/chart'];
    if (Object.keys(metadata.annotations ?? {}).length === 0) delete metadata.annotations;
    return [`${kind} ${metadata.name}`, object];
  });
  return Object.fromEntries(entries);
}

/** Fails unless both refuse the values, or both render the same objects. */
export async function expectSame(values: Values, options?: Options): Promise<'equal' | 'refused'> {
  const [library, chart] = [synth(values), await template(values, options)];
  const verdict = ({ refusal }: Outcome, other: Outcome) =>
    other.refusal ? undefined : refusal && `${refusal}\n${JSON.stringify(values)}`;
  expect({ library: verdict(library, chart), chart: verdict(chart, library) }).toEqual({});
  expect(comparable(chart.objects)).toEqual(comparable(library.objects));
  return library.refusal ? 'refused' : 'equal';
}

/** The chart may accept less than synth, but what it accepts must be the same release. */
export async function expectNoMore(values: Values): Promise<void> {
  const { objects } = await template(values);
  if (objects === undefined) return;
  const library = synth(values);
  expect(library.refusal).toBeUndefined();
  expect(comparable(objects)).toEqual(comparable(library.objects));
}

/** Whether the chart renders an import unedited. `import` must have said so. */
export async function rendersImport({
  file,
  refusals,
  release,
}: ImportedRelease): Promise<boolean> {
  const notInChart = listPropsNotInChart(release);
  const values: Values = { name: 'redis', ...parse(file) };
  if (notInChart.length > 0)
    expect((await template(values)).refusal).toMatch(/the chart (does not|has only)/);
  else expect(await expectSame(values)).toBe(refusals.length > 0 ? 'refused' : 'equal');
  return refusals.length + notInChart.length === 0;
}

/** Writes files to a folder that lasts for this test file, with a copy of the chart in it. */
export function withChart(chartPath: string, files: { readonly [path: string]: string }): string {
  const folder = mkdtempSync(join(tmpdir(), 'chart-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  cpSync(CHART, join(folder, chartPath), { recursive: true });
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}
