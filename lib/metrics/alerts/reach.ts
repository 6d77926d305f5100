import { type Alert, type AlertSettings, electionSeconds, Series } from './alert';

/** Alerts for the exporters and proxies. */
export function proxyAndExporterAlerts({
  release,
  scrapeSeconds,
  hasProxy,
}: AlertSettings): Alert[] {
  const series = new Series(release);
  const proxy: Alert = {
    name: 'RedisProxyWithoutMaster',
    severity: 'critical',
    expression: `absent(${series.proxy('haproxy_backend_active_servers', 'proxy="master"')} > 0)`,
    seconds: electionSeconds(release) + 2 * scrapeSeconds,
    summary: 'no proxy finds a master that accepts writes',
    description: `Writes through the Service ${release.masterServiceName} fail. If the release has a master, see the logs of the proxies.`,
  };
  return [
    ...(hasProxy ? [proxy] : []),
    {
      name: 'RedisExporterDown',
      severity: 'warning',
      expression: `${series.member('up')} == 0`,
      seconds: 600,
      summary: 'Prometheus gets no metrics of {{ $labels.pod }} from {{ $labels.instance }}',
      description:
        'The other alerts do not see this member. If the pod runs, see the logs of its exporters, and the NetworkPolicy.',
    },
  ];
}
