import { App } from 'cdk8s';
import {
  type ImportedRelease,
  type ImportOptions,
  importValues,
  releaseFile,
} from '../../../../cli/import';
import { readReleases } from '../../../../cli/release/file';

/** The import of values in files that tell nothing about the chart by their names. */
export function imported(
  texts: string | readonly string[],
  options?: ImportOptions,
): ImportedRelease {
  return importValues(
    [texts].flat().map((text, index) => ({ name: `${index}.yaml`, text })),
    options,
  );
}

/** The outcomes of a key in the report. */
export function outcomesOf({ entries }: ImportedRelease, key: string): string[] {
  return entries
    .filter((entry) => entry.key === key && !entry.isChartDefault)
    .map(({ outcome }) => outcome);
}

/** The Kubernetes objects of an imported release. */
export function objectsOf(found: ImportedRelease) {
  const warn = jest.spyOn(console, 'warn').mockImplementation();
  const app = new App();
  readReleases(releaseFile(found), 'release.yaml', app);
  warn.mockRestore();
  return app.charts.flatMap((chart) => chart.toJson());
}

/** Keys by which the import knows bitnami/redis. */
export const bitnami = 'sentinel: { enabled: true, masterSet: shop }\n';
