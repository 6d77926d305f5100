import { isEmpty, isOn, type Tree, valueAt } from '../tree';
import { BEFORE_14, POD, SINCE_14, STOCK, WORKLOAD } from './bitnami-keys';
import type { Chart, Mode, VersionRange } from './chart';
import * as common from './common';
import {
  dangerous,
  harmless,
  type Keys,
  sameRule,
  switches,
  underKey,
  withoutSections,
} from './rule';

/** The names of the keys that differ between the charts and their versions. */
interface Dialect {
  readonly master: string;
  readonly replica: string;
  /** The key for the number of replicas. */
  readonly count: string;
  /** The key for a role's directives. */
  readonly conf: string;
}

const REDIS: Dialect = {
  master: 'master',
  replica: 'replica',
  count: 'replica.replicaCount',
  conf: 'configuration',
};
const OLD_REDIS = { ...REDIS, replica: 'slave', count: 'cluster.slaveCount', conf: 'configmap' };
const VALKEY = { ...REDIS, master: 'primary' };

const NO_FLUSH = ['FLUSHDB', 'FLUSHALL'];
const RETENTION = 'persistentVolumeClaimRetentionPolicy';

/** With Sentinel, the replicas' section configures all pods. */
function withSentinel(range: VersionRange, { master, replica, count, conf }: Dialect): Mode {
  const isOld = replica === 'slave';
  const unread = harmless(`with Sentinel, the chart reads this under sentinel or ${replica}`);
  return {
    ...range,
    name: 'Sentinel',
    stock: STOCK,
    keys: {
      // The chart prefers this class to a role's, and the first key in the table wins.
      'global.storageClass': 'storageClass',
      ...underKey(replica, {
        ...POD,
        // The server reads the common configuration last.
        [conf]: 'earlyConf',
        ...sameRule(['service', ...Object.keys(WORKLOAD)].join(' '), unread),
      }),
      [count]: 'members',
      [master]: unread,
      ...(isOld && {
        'master.disableCommands': 'disabledCommands',
        'master.configmap': dangerous('move these directives to configmap, and import again'),
      }),
      ...range.keys,
    },
    defaults: {
      ...range.defaults,
      [`${replica}.disableCommands`]: NO_FLUSH,
      [`${replica}.persistence.size`]: '8Gi',
      [`sentinel.${RETENTION}.enabled`]: false,
    },
    renamed: { '-node-N': '-N', ...(master === 'primary' && { '-primary': '-master' }) },
  };
}

/** The keys of a role that decide whether its data survives. */
const DURABILITY =
  /^(persistence\.(enabled|size|storageClass|accessModes|medium)|persistentVol|config|extraFlags)/;

/**
 * Without Sentinel, each role has its own section. Any member of a release can be the master, so
 * the master's settings for data apply to all. The proxy's Services replace the chart's.
 */
function withoutSentinel(range: VersionRange, dialect: Dialect, values: Tree): Mode {
  const { master, replica, count, conf } = dialect;
  const at = (key: string) => valueAt(values, key);
  const isStandalone = isSingle(values) || String(at(count)) === '0';
  const role = (name: 'master' | 'replicas'): Keys => ({
    ...POD,
    ...WORKLOAD,
    [conf]: 'memberConf',
    ...common.service('service', name),
  });
  const roleDefaults: Tree = {
    disableCommands: NO_FLUSH,
    'persistence.enabled': true,
    'persistence.size': '8Gi',
    [`${RETENTION}.enabled`]: false,
    resourcesPreset: range.defaults[`${replica}.resourcesPreset`],
    // A synthetic key, because the chart always has this Service.
    'service.enabled': true,
  };
  const replicaKeys = Object.entries(role('replicas')).map(([key, rule]) => {
    if (!DURABILITY.test(key)) return [key, rule];
    const [own, other] = [at(`${replica}.${key}`), at(`${master}.${key}`) ?? roleDefaults[key]];
    const isSame = isEmpty(own) || own === 'Retain' || `${own}` === `${other}`;
    const why = `any member can be the master, so all get the value under ${master}`;
    return [key, isSame ? harmless(why) : { dangerous: why, ifOff: !isOn(own) }];
  });
  const keys: Keys = {
    'global.storageClass': 'storageClass',
    ...underKey(master, {
      'service.enabled': isStandalone ? switches('services.master') : common.PROXY,
      ...role('master'),
      ...sameRule(master === 'primary' ? 'count replicaCount' : 'count', common.FIXED),
    }),
    ...underKey(replica, Object.fromEntries(replicaKeys)),
    [count]: 'replicas',
    ...range.keys,
  };
  const unread = `sentinel auth.sentinel${isStandalone ? ` ${replica} ${count}` : ''}`;
  return {
    ...range,
    name: isStandalone ? 'standalone' : 'replication',
    stock: {
      ...STOCK,
      'replica.replicaCount': 3,
      // These would contradict what the user chose for the other role.
      'replica.persistence.size': '8Gi',
      'replica.resourcesPreset': 'nano',
      'replica.disableCommands': NO_FLUSH,
      podAntiAffinityPreset: 'soft',
    },
    keys: withoutSections(keys, unread, 'the chart does not run these pods'),
    defaults: {
      ...range.defaults,
      ...Object.fromEntries(
        Object.entries(roleDefaults).map(([key, value]) => [`${master}.${key}`, value]),
      ),
      [`${replica}.resourcesPreset`]: undefined,
    },
    masterSuffix: isStandalone && master === 'primary' ? '-primary' : undefined,
    renamed: {
      [`-${master}-N`]: '-N',
      ...(master === 'primary' && { '-primary': '-master' }),
      ...(replica === 'slave' && !isStandalone && { '-slave': '-replicas' }),
    },
  };
}

function isSingle(values: Tree): boolean {
  return values.architecture === 'standalone' || !isOn(valueAt(values, 'cluster.enabled') ?? true);
}

function selectMode(range: VersionRange, dialect: Dialect, values: Tree): Mode {
  return isOn(valueAt(values, 'sentinel.enabled')) && !isSingle(values)
    ? withSentinel(range, dialect)
    : withoutSentinel(range, dialect, values);
}

const APPEND_ONLY = 'appendonly yes\nsave ""';

const DEFAULTS = {
  'sentinel.masterSet': 'mymaster',
  'networkPolicy.enabled': false,
  'networkPolicy.metrics.allowExternal': true,
  'tls.authClients': true,
};
const DEFAULTS_14 = {
  ...DEFAULTS,
  commonConfiguration: APPEND_ONLY,
  'auth.acl.enabled': false,
  'networkPolicy.allowExternal': true,
  'replica.podAntiAffinityPreset': 'soft',
};
const DEFAULTS_18_11 = { ...DEFAULTS_14, 'networkPolicy.enabled': true };
const DEFAULTS_19 = { ...DEFAULTS_18_11, 'replica.resourcesPreset': 'nano' };

export const BITNAMI_REDIS: Chart = {
  name: 'bitnami/redis',
  helmName: 'redis',
  origin: /bitnami/i,
  uniqueSince: '10',
  family: 'redis',
  secretKey: 'redis-password',
  isAdoptable: true,
  hasCustomImages: true,
  ranges: [
    // Version 23 has Redis 8.2, and later the tag `latest`.
    { since: '23', keys: SINCE_14, defaults: DEFAULTS_19 },
    { since: '19', keys: SINCE_14, defaults: DEFAULTS_19, hasOlderServer: true },
    { since: '18.11', keys: SINCE_14, defaults: DEFAULTS_18_11, hasOlderServer: true },
    { since: '14', keys: SINCE_14, defaults: DEFAULTS_14, hasOlderServer: true },
    {
      since: '0',
      keys: BEFORE_14,
      // The chart's values have allowExternal only in a comment.
      defaults: { ...DEFAULTS, configmap: APPEND_ONLY, 'networkPolicy.allowExternal': false },
      hasOlderServer: true,
    },
  ],
  selectMode: (range, values) => selectMode(range, range.since === '0' ? OLD_REDIS : REDIS, values),
};

export const BITNAMI_VALKEY: Chart = {
  name: 'bitnami/valkey',
  helmName: 'valkey',
  origin: /bitnami/i,
  family: 'valkey',
  secretKey: 'valkey-password',
  isAdoptable: true,
  hasCustomImages: true,
  ranges: [
    {
      since: '0',
      keys: {
        ...SINCE_14,
        // This chart says "primary" where the Redis chart says "master".
        ...Object.fromEntries(
          Object.entries(SINCE_14).map(([key, rule]) => [
            key.replace('Master', 'Primary').replace('master', 'primary'),
            rule,
          ]),
        ),
        'global.valkey.password': 'password',
        'sentinel.masterSet': harmless('the chart reads sentinel.primarySet'),
      },
      defaults: {
        ...DEFAULTS_19,
        'sentinel.primarySet': 'myprimary',
        'auth.existingSecretPasswordKey': 'valkey-password',
      },
    },
  ],
  selectMode: (range, values) => selectMode(range, VALKEY, values),
};
