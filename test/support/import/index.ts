import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { App } from 'cdk8s';
import {
  type ImportedRelease,
  type ImportOptions,
  importRelease,
  readFiles,
} from '../../../cli/import';
import { readReleases } from '../../../cli/release-file';

/** The version for a test that names only the chart. */
const VERSIONS: { readonly [chart: string]: string } = {
  'bitnami/redis': '20.1.0',
  'bitnami/valkey': '3.0.0',
  'valkey-io/valkey': '1.0.0',
  'redis-ha': '4.27.6',
  'cloudpirates/redis': '0.20.0',
  'cloudpirates/valkey': '0.10.0',
};

/** Imports files, with no options but the given ones. */
export function importFiles(
  texts: string | readonly string[],
  options?: ImportOptions,
): ImportedRelease {
  const files = [texts].flat().map((text, index) => ({ name: `${index}.yaml`, text }));
  return importRelease(readFiles(files), options);
}

/** Imports values, by default of bitnami/redis. */
export function imported(
  texts: string | readonly string[],
  { chart = 'bitnami/redis', ...options }: ImportOptions = {},
): ImportedRelease {
  const version = chart in VERSIONS ? `@${VERSIONS[chart]}` : '';
  return importFiles(texts, { ...options, chart: chart + version });
}

/** Imports each fixture, with the options in its first line. */
export function importFixtures(): { file: string; text: string; result: ImportedRelease }[] {
  const folder = join(__dirname, 'fixtures');
  return readdirSync(folder).map((file) => {
    const text = readFileSync(join(folder, file), 'utf8');
    const [, chart, at] = /^# import --chart (\S+)(?: --at (\S+))?/.exec(text) ?? [];
    return { file, text, result: importFiles(text, { chart, at }) };
  });
}

/** The outcomes of a key in the report. */
export function outcomes({ entries }: ImportedRelease, key: string): string[] {
  const own = entries.filter((entry) => entry.key === key && !entry.isChartDefault);
  return [...new Set(own.map(({ outcome }) => outcome))];
}

export function dangerousKeys({ entries }: ImportedRelease): string[] {
  return entries.filter(({ outcome }) => outcome === 'dangerous').map(({ key }) => key);
}

/** The Kubernetes objects of an imported release. */
export function synthesize({ file }: ImportedRelease) {
  const app = new App();
  readReleases(file, 'release.yaml', app);
  return app.charts.flatMap((chart) => chart.toJson());
}

/** The values that enable Sentinel in bitnami/redis. */
export const bitnami = 'sentinel: { enabled: true, masterSet: shop }\n';

/** The releases that import makes of the fixtures, except those that synth refuses. */
export const importAcceptedFixtures = () =>
  importFixtures().filter(({ result }) => result.refusals.length === 0);
