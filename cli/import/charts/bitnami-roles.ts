import { POD } from './bitnami-pod';
import { PROXY, RETENTION, roleService } from './bitnami-sentinel';
import type { VersionRange } from './chart';
import * as reasons from './reasons';
import { impossible, ineffective, type Keys, sameRule, seconds, underKey, unneeded } from './rule';

/**
 * Adds the keys and defaults that these chart versions have without Sentinel: separate ones for master and replicas. In
 * a release, the proxy's Service replaces the chart's.
 *
 * @param master the section of the master in the values
 * @param replica the section of the replicas
 * @param pod the keys of both
 */
export function addKeysWithoutSentinel(
  master: string,
  replica: string,
  range: VersionRange,
  pod = POD,
): VersionRange {
  const { keys, defaults } = range;
  const isOther = (key: string) => ![master, replica, 'sentinel'].includes(key.split('.')[0]);
  const withoutSentinel: VersionRange['withoutSentinel'] = () => ({
    keys: {
      // An invented key, because the chart always has this Service.
      [`${master}.service.enabled`]: PROXY,
      ...underKey(master, { ...role('master', pod), count: unneeded('one member is the master') }),
      ...underKey(replica, { ...role('replicas', pod), replicaCount: 'replicas' }),
      ...Object.fromEntries(Object.entries(keys).filter(([key]) => isOther(key))),
      'sentinel.enabled': 'sentinel',
      sentinel: ineffective('the chart has no Sentinel, because sentinel.enabled is not true'),
      ...(Object.hasOwn(keys, 'cluster.slaveCount')
        ? { 'cluster.slaveCount': 'replicas' as const }
        : {}),
    },
    defaults: {
      ...Object.fromEntries(
        Object.entries(defaults).filter(([key]) => !key.startsWith('sentinel.')),
      ),
      [`${master}.service.enabled`]: true,
    },
    renamed: [
      [`-${master}-N`, '-N'],
      [`-${replica === 'slave' ? 'slave' : 'replicas'}-N`, '-N'],
      ...(master === 'primary' ? [['-primary', '-master'] as const] : []),
    ],
  });
  return { ...range, withoutSentinel };
}

function role(name: 'master' | 'replicas', pod: Keys): Keys {
  return {
    ...pod,
    ...RETENTION,
    ...underKey('service', roleService(name)),
    service: impossible(reasons.patch(`proxy.${name}Service`)),
    terminationGracePeriodSeconds: seconds('pod.terminationGracePeriod'),
    ...sameRule('extraPodSpec annotations kind enableServiceLinks', unneeded(reasons.FIXED)),
  };
}
