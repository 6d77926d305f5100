// Decides which chart the pasted values are for. What a Flux or Argo CD file says wins over the
// page's fields, which may be left over from other values.

import { CHARTS, type HelmRelease, identifyChart, splitChartName } from '../../cli/import';
import { catchRefusal } from '../../cli/release-file';
import { refuse } from '../../lib/internal';

/** The fields "Chart" and "Chart version". Either may be empty. */
export interface ChartFields {
  readonly chart: string;
  readonly version: string;
}

interface Choice {
  /** The value for `ImportOptions.chart`. */
  readonly option?: string;
  /** The fields that the file decides. */
  readonly stated?: Partial<ChartFields>;
}

/** @throws if the fields are needed, and name two different charts */
export function chooseChart(source: HelmRelease, fields: ChartFields, at?: string): Choice {
  // An umbrella chart's name and version say nothing about its subchart.
  const statedChart = at === undefined ? source.chart : undefined;
  const identify = (chartOption?: string) => {
    const find = () => identifyChart({}, { chartOption, statedChart, isSubchart: false });
    if (catchRefusal(find) !== undefined) return undefined;
    const { chart, version } = find();
    return { chart: chart.name, version };
  };
  const stated = identify();
  if (stated) return { stated };

  // Several charts share the name in the file, so the user selects one.
  const selected = identify(fields.chart);
  if (selected) return { option: fields.chart, stated: { version: selected.version } };

  // The file has a range of versions, so the user enters one.
  const { name: typedName, version } = parseVersionField(fields.version);
  const named = statedChart && identify(`${statedChart.name}@${version}`);
  if (named) return { option: `${named.chart}@${version}`, stated: { chart: named.chart } };

  if (typedName && fields.chart) checkSameChart(fields.chart, typedName);
  const name = fields.chart || typedName || statedChart?.name;
  return { option: name && version ? `${name}@${version}` : name };
}

/** `20.1.0`, or `redis-20.1.0` as `helm list` shows it. */
function parseVersionField(text: string): { name?: string; version: string } {
  const { name, version } = splitChartName(text);
  const hasName = version !== undefined && !/^v?\d/.test(name);
  return hasName ? { name, version } : { version: text };
}

function checkSameChart(selected: string, typed: string): void {
  const helmName = CHARTS.find(({ name }) => name === selected)?.helmName;
  if (typed === selected || typed === helmName) return;
  refuse({
    prop: 'Chart version',
    reason: 'this names another chart than the selected one',
    got: typed,
    allowed: `a version of ${selected}`,
    fix: 'select the chart that you installed',
  });
}
