import { type Alert, type AlertSettings, electionSeconds, Series } from './alert';

/** Alerts for the exporters and proxies. */
export function proxyAndExporterAlerts({ release, scrapeSeconds }: AlertSettings): Alert[] {
  const series = new Series(release);
  const proxy: Alert = {
    name: 'RedisProxyWithoutMaster',
    severity: 'critical',
    expression: `absent(${series.proxy('haproxy_backend_active_servers', 'proxy="master"')} > 0)`,
    seconds: electionSeconds(release) + 2 * scrapeSeconds,
    summary: 'no proxy can find a master that accepts writes',
    description:
      `Writes through the Service ${release.masterServiceName} fail. If the release has a ` +
      'master, check the proxy logs.',
  };
  return [
    ...(release.hasProxy ? [proxy] : []),
    {
      name: 'RedisExporterDown',
      severity: 'warning',
      expression: `${series.member('up')} == 0`,
      seconds: 600,
      summary: 'Prometheus cannot scrape {{ $labels.pod }} at {{ $labels.instance }}',
      description:
        'The other alerts do not cover this member. If the pod is running, check its exporter ' +
        'logs and the NetworkPolicy.',
    },
  ];
}
