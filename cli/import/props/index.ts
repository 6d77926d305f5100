import type { Chart } from '../charts';
import type { Conversion } from '../conversion';
import { convertAuth } from './auth';
import { convertDirectives, readDirectives } from './directives';
import { reportAddedBudget } from './disruption-budget';
import { convertEngine } from './engine';
import { convertExporter } from './exporter';
import { convertHosts } from './hosts';
import { warnAboutMirrors } from './mirrors';
import { convertNames, type NameOptions } from './names';
import { convertNetwork } from './network';
import { removeKnownPasswords } from './passwords';
import { convertPlacement } from './placement';
import { convertPods, keepClaimsForAdopt, warnAboutProxyMetadata } from './pods';
import { adjustProbes } from './probes';
import { removePublicRegistry } from './public-registry';
import { adjustBusyThreshold, adjustRanges } from './ranges';
import { warnAboutScraping } from './scraping';
import { findChartSecret } from './secret-steps';
import { convertShards } from './shards';
import { adjustSizes } from './sizes';
import { applyTable } from './table';
import { convertTls } from './tls';

/** Converts a chart's settings into props. A later step may read the props of an earlier one. */
export function convertProps(conversion: Conversion, chart: Chart, names: NameOptions): void {
  applyTable(conversion);
  const oldName = convertNames(conversion, chart, names);
  convertEngine(conversion, chart);
  removePublicRegistry(conversion, chart, names.adopt);
  convertPods(conversion);
  if (names.adopt) keepClaimsForAdopt(conversion);
  convertHosts(conversion, oldName, names);
  convertExporter(conversion);
  convertPlacement(conversion);
  convertTls(conversion, oldName);
  convertNetwork(conversion, chart, oldName);
  warnAboutScraping(conversion, chart);
  warnAboutMirrors(conversion, chart);
  const directives = readDirectives(conversion);
  convertDirectives(conversion, directives);
  convertShards(conversion);
  adjustRanges(conversion);
  adjustBusyThreshold(conversion);
  adjustProbes(conversion);
  warnAboutProxyMetadata(conversion);
  reportAddedBudget(conversion);
  // Unlike `proxy: {}`, this empty map turns nothing on.
  conversion.removeIfEmpty('failover');
  adjustSizes(conversion);
  convertAuth(conversion, directives, findChartSecret(conversion, chart, oldName, names));
  removeKnownPasswords(conversion);
}
