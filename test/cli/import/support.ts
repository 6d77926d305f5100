import { type ImportedRelease, type ImportOptions, importValues } from '../../../cli/import';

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

/** Keys by which the import knows bitnami/redis. */
export const bitnami = 'sentinel: { enabled: true, masterSet: shop }\n';
