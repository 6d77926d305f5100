import { REDIS_PORT, SENTINEL_PORT } from '../../../lib/internal';
import type { Conversion } from '../conversion';
import type { Setting } from '../settings';
import { isNonZero, isOn } from '../tree';
import { listPortNumbers } from './ports';
import { convertTlsVolume } from './tls-volume';

/**
 * Converts TLS and ports. If the values name a Secret, `tls.fromSecret` is already set.
 *
 * Most charts switch TLS on with `tls.enabled`. redis-ha instead has a TLS port for the server and
 * one for Sentinel, each of which is off if it is 0.
 *
 * @param oldName the prefix of the chart's object names
 */
export function convertTls(conversion: Conversion, oldName: string): void {
  const tlsPort = conversion.read('tlsPort');
  const sentinelTlsPort = conversion.read('sentinelTlsPort');
  const generated = conversion.read('tlsGenerated');
  const serverClientAuth = conversion.readAll('tlsRequireClientCert', 'tlsAuthClients');
  const sentinelClientAuth = conversion.readAll('sentinelTlsAuthClients');
  const hasSentinelTls = isNonZero(sentinelTlsPort?.value);

  // In redis-ha, keys such as `tls.certFile` set `tls` even if the server has no TLS port.
  const isTlsPortOff = tlsPort !== undefined && !isNonZero(tlsPort.value);
  if (isTlsPortOff) conversion.removeUnusedProp('tls', `${tlsPort.key} is not set`);
  for (const setting of [...conversion.readAll('port'), tlsPort, sentinelTlsPort])
    reportCustomPorts(conversion, setting);
  if (!conversion.has('tls')) {
    const reason = 'only Sentinel used TLS: set tls, which covers the server too';
    if (hasSentinelTls) conversion.reportDangerous(sentinelTlsPort, reason);
    return;
  }
  if (tlsPort !== undefined && hasPlaintextPort(conversion)) {
    const reason = 'the chart also accepted clients without TLS, and the release does not';
    conversion.reportDangerous(tlsPort, reason);
  }
  convertClientAuthentication(
    conversion,
    hasSentinelTls ? [...serverClientAuth, ...sentinelClientAuth] : serverClientAuth,
  );
  const volume = conversion.read('tlsVolume');
  if (volume !== undefined) convertTlsVolume(conversion, volume);
  else if (!conversion.has('tls.fromSecret.secret'))
    useGeneratedCertificate(conversion, oldName, generated);
}

function reportCustomPorts(conversion: Conversion, setting?: Setting): void {
  const ports = listPortNumbers(setting?.value);
  if (ports.some((port) => port !== REDIS_PORT && port !== SENTINEL_PORT))
    conversion.reportDangerous(
      setting,
      'Redis listens on 6379 and Sentinel on 26379: update the clients',
    );
}

/** redis-ha keeps its port without TLS open, unless `redis.port` is 0. */
function hasPlaintextPort({ settings }: Conversion): boolean {
  const port = settings.find(({ key }) => key === 'redis.port');
  return port === undefined || isNonZero(port.value);
}

/** One prop covers both the server and Sentinel, so the stricter value wins. */
function convertClientAuthentication(conversion: Conversion, settings: readonly Setting[]): void {
  if (settings.length === 0) return;
  const level = settings.some(requiresCertificate) ? 'REQUIRED' : 'NONE';
  conversion.set('tls.fromSecret.clientAuthentication', level, ...settings);
}

/** Most charts have a boolean. redis-ha requires a certificate unless the value is "no". */
function requiresCertificate({ rule, value }: Setting): boolean {
  return rule === 'tlsRequireClientCert' ? isOn(value) : value !== 'no';
}

/** If the values name no Secret, the chart generated a certificate in the Secret <name>-crt. */
function useGeneratedCertificate(
  conversion: Conversion,
  oldName: string,
  generated?: Setting,
): void {
  conversion.set('tls.fromSecret.secret', `${oldName}-crt`);
  conversion.reportDangerous(
    { key: generated?.key ?? 'tls' },
    "the release uses the chart's certificate, which helm uninstall deletes and nothing renews: " +
      'set tls.certManager',
  );
}
