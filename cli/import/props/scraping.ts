// A target that disappears fires no alert, so the report warns if a chart's scraping may end.

import { DEFAULT_METRICS_PORT } from '../../../lib/internal';
import type { Chart } from '../charts';
import type { Conversion } from '../conversion';
import { isOn } from '../tree';

/** Adds a step for each setting that a scraper may need. It never admits a scraper by itself. */
export function warnAboutScraping(conversion: Conversion, chart: Chart): void {
  const hasMonitor = conversion.has('metrics.serviceMonitor');
  if (isOn(conversion.read('proxyMetrics')?.value) && !hasMonitor)
    conversion.steps.push('To keep scraping the proxy, set `metrics: { serviceMonitor: {} }`.');
  if (conversion.get('metrics.enabled') === false) return;

  const hasPolicy = conversion.get('networkPolicy.enabled') !== false;
  if (hasPolicy && !conversion.has('networkPolicy.allowMetricsFrom'))
    conversion.steps.push(
      'Scraping ends, except by a Prometheus in this namespace or `monitoring`: set ' +
        'networkPolicy.allowMetricsFrom to `[podsIn: { namespace: NAMESPACE }]`.',
    );
  if (chart.hasScrapeAnnotations && !hasMonitor) warnAboutAnnotations(conversion);
}

function warnAboutAnnotations(conversion: Conversion): void {
  const scrape = conversion.get(['pod', 'memberAnnotations', 'prometheus.io/scrape']);
  const hasPort = conversion.has(['pod', 'memberAnnotations', 'prometheus.io/port']);
  if (scrape === 'false' || (scrape === 'true' && hasPort)) return;
  const port = conversion.get('metrics.port') ?? DEFAULT_METRICS_PORT;
  conversion.steps.push(
    'Scraping by annotations ends, unless you add to pod.memberAnnotations ' +
      `\`{ prometheus.io/scrape: 'true', prometheus.io/port: '${port}' }\`.`,
  );
}
