import type { Conversion, Setting } from '../conversion';
import { isOn, leaves } from '../tree';

/** Converts TLS and ports. The table has already set the Secret's name and keys. */
export function convertTls(conversion: Conversion, oldName: string): void {
  const [port, sentinelPort] = [conversion.one('tlsPort'), conversion.one('sentinelTlsPort')];
  const generated = conversion.one('tlsGenerated');
  const clients = conversion.all('tlsClients', 'tlsAuthClients');
  const sentinelClients = conversion.all('sentinelTlsAuthClients');
  const hasSentinelTls = isOn(sentinelPort?.value);
  if (port && !isOn(port.value)) conversion.drop('tls', `${port.key} is not set`);
  for (const setting of [...conversion.all('port'), port, sentinelPort])
    checkPorts(conversion, setting);
  if (conversion.get('tls') === undefined) {
    if (hasSentinelTls)
      conversion.warn(sentinelPort, 'only Sentinel used TLS: set tls, which covers the server too');
    return;
  }
  if (port && isOn(conversion.settings.find(({ key }) => key === 'redis.port')?.value ?? true))
    conversion.warn(port, 'the chart also accepted clients without TLS, and the release does not');
  // One prop covers both the server and Sentinel, so the stricter value wins.
  const all = hasSentinelTls ? [...clients, ...sentinelClients] : clients;
  if (all.length > 0) {
    const level = all.some(requiresCertificate) ? 'REQUIRED' : 'NONE';
    conversion.set('tls.fromSecret.clientAuthentication', level, ...all);
  }
  if (conversion.get('tls.fromSecret.secret') !== undefined) return;
  conversion.set('tls.fromSecret.secret', `${oldName}-crt`);
  conversion.warn(
    { key: generated?.key ?? 'tls' },
    "the release uses the chart's certificate, which helm uninstall deletes and nothing renews: " +
      'set tls.certManager',
  );
}

/** No chart has optional certificates. redis-ha requires them for anything but the string "no". */
function requiresCertificate({ rule, value }: Setting): boolean {
  return rule === 'tlsClients' ? isOn(value) : value !== 'no';
}

function checkPorts(conversion: Conversion, setting?: Setting): void {
  const ports = leaves({ ports: setting?.value }).map(({ value }) => Number(value));
  if (ports.some((port) => port > 0 && port !== 6379 && port !== 26379))
    conversion.warn(setting, 'Redis listens on 6379 and Sentinel on 26379: update the clients');
}
