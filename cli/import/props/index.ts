import type { Chart } from '../charts';
import type { Conversion } from '../conversion';
import { convertAuth } from './auth';
import { convertDirectives, readDirectives } from './directives';
import { convertEngine } from './engine';
import { convertNames, type Names } from './names';
import { convertNetwork } from './network';
import { convertPlacement } from './placement';
import { convertPods } from './pods';
import { convertShards } from './shards';
import { applyTable } from './table';
import { convertTls } from './tls';

/** Converts a chart's settings into props. A later step may read the props of an earlier one. */
export function convertProps(conversion: Conversion, chart: Chart, names: Names): void {
  applyTable(conversion);
  const oldName = convertNames(conversion, chart, names);
  convertEngine(conversion, chart);
  convertPods(conversion);
  convertPlacement(conversion);
  convertTls(conversion, oldName);
  convertNetwork(conversion, chart, oldName);
  const directives = readDirectives(conversion);
  convertDirectives(conversion, directives);
  convertShards(conversion);
  const secret = { name: `${oldName}${chart.secretSuffix ?? ''}`, key: chart.secretKey };
  convertAuth(conversion, directives, secret);
}
