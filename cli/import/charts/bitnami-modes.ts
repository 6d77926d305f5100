// Bitnami's Redis and Valkey charts have a section for each role, master and replica. Which keys of
// those sections they read depends on whether Sentinel is enabled.

import { isEmpty, isOn, type Tree, valueAt } from '../tree';
import { BOILERPLATE, POD, WORKLOAD } from './bitnami-keys';
import type { Mode, VersionRange } from './chart';
import * as common from './common';
import {
  dangerous,
  harmless,
  type Keys,
  type Rule,
  sameRule,
  switches,
  underKey,
  withoutSections,
} from './rule';

/** The names that differ between the charts and their versions. */
export interface Dialect {
  /** The sections of the two roles. */
  readonly master: string;
  readonly replica: string;
  /** The key for the number of replicas. */
  readonly replicaCount: string;
  /** The keys for the number of masters, within their section and separated by spaces. */
  readonly masterCount: string;
  /** The key for a role's directives, within its section. */
  readonly conf: string;
  /** The keys of the master's section that the chart reads even with Sentinel. */
  readonly masterKeysWithSentinel?: Keys;
  /** The suffix of the master's Service, unless it is `-master` as in a release. */
  readonly masterSuffix?: string;
  /** The suffix of the replicas' Service, unless it is `-replicas` as in a release. */
  readonly replicasSuffix?: string;
}

export const REDIS: Dialect = {
  master: 'master',
  replica: 'replica',
  replicaCount: 'replica.replicaCount',
  masterCount: 'count',
  conf: 'configuration',
};

export const REDIS_BEFORE_14: Dialect = {
  ...REDIS,
  replica: 'slave',
  replicaCount: 'cluster.slaveCount',
  conf: 'configmap',
  masterKeysWithSentinel: {
    'master.disableCommands': 'disabledCommands',
    'master.configmap': dangerous('move these directives to configmap, and import again'),
  },
  replicasSuffix: '-slave',
};

export const VALKEY: Dialect = {
  ...REDIS,
  master: 'primary',
  masterCount: 'count replicaCount',
  masterSuffix: '-primary',
};

const FLUSH_COMMANDS = ['FLUSHDB', 'FLUSHALL'];

/** The chart's defaults for the keys of a role's section. */
const ROLE_DEFAULTS: Tree = {
  disableCommands: FLUSH_COMMANDS,
  'persistence.enabled': true,
  'persistence.size': '8Gi',
  'persistentVolumeClaimRetentionPolicy.enabled': false,
  // The chart has no such key, but it always creates this Service.
  'service.enabled': true,
};

/** How the keys of a role that decide whether its data survives begin. */
const DURABILITY_KEYS = [
  'persistence.enabled',
  'persistence.size',
  'persistence.storageClass',
  'persistence.accessModes',
  'persistence.medium',
  'persistentVolumeClaimRetentionPolicy',
  'config',
  'extraFlags',
];

export function selectMode(range: VersionRange, dialect: Dialect, values: Tree): Mode {
  const hasSentinel = isOn(valueAt(values, 'sentinel.enabled')) && !isReplicationOff(values);
  return hasSentinel ? sentinelMode(range, dialect) : modeWithoutSentinel(range, dialect, values);
}

/** Version 14 replaced `cluster.enabled` with `architecture`. */
function isReplicationOff(values: Tree): boolean {
  return values.architecture === 'standalone' || !isOn(valueAt(values, 'cluster.enabled') ?? true);
}

/** With Sentinel, the replicas' section configures all pods. */
function sentinelMode(range: VersionRange, dialect: Dialect): Mode {
  const { master, replica, replicaCount, conf } = dialect;
  const unread = harmless(`with Sentinel, the chart reads this under sentinel or ${replica}`);
  const keysReadUnderSentinel = ['service', ...Object.keys(WORKLOAD)].join(' ');
  return {
    ...range,
    name: 'Sentinel',
    boilerplate: BOILERPLATE,
    keys: {
      // The chart prefers this class to a role's, and the first key in the table wins.
      'global.storageClass': 'storageClass',
      ...underKey(replica, {
        ...POD,
        // With Sentinel, the server reads this before the common configuration.
        [conf]: 'earlyConf',
        ...sameRule(keysReadUnderSentinel, unread),
      }),
      [replicaCount]: 'members',
      [master]: unread,
      ...dialect.masterKeysWithSentinel,
      ...range.keys,
    },
    defaults: {
      ...range.defaults,
      [`${replica}.disableCommands`]: FLUSH_COMMANDS,
      [`${replica}.persistence.size`]: '8Gi',
      'sentinel.persistentVolumeClaimRetentionPolicy.enabled': false,
    },
    renamed: { '-node-N': '-N', ...renameSuffix(dialect.masterSuffix, '-master') },
  };
}

/** Without Sentinel, each role has its own section. The proxy's Services replace the chart's. */
function modeWithoutSentinel(range: VersionRange, dialect: Dialect, values: Tree): Mode {
  const { master, replica, replicaCount, masterSuffix, replicasSuffix } = dialect;
  const isStandalone = isReplicationOff(values) || String(valueAt(values, replicaCount)) === '0';
  const keys: Keys = {
    'global.storageClass': 'storageClass',
    ...underKey(master, {
      'service.enabled': isStandalone ? switches('services.master') : common.PROXY,
      ...roleKeys(dialect, 'master'),
      ...sameRule(dialect.masterCount, common.MANAGED),
    }),
    ...underKey(replica, replicaKeys(dialect, values)),
    [replicaCount]: 'replicas',
    ...range.keys,
  };
  const shared = {
    ...range,
    boilerplate: {
      ...BOILERPLATE,
      'replica.replicaCount': 3,
      // These would contradict what the user chose for the other role.
      'replica.persistence.size': '8Gi',
      'replica.resourcesPreset': 'nano',
      'replica.disableCommands': FLUSH_COMMANDS,
      podAntiAffinityPreset: 'soft',
    },
    defaults: defaultsWithoutSentinel(range, dialect),
  };
  const renamed = { [`-${master}-N`]: '-N', ...renameSuffix(masterSuffix, '-master') };
  const why = 'the chart does not run these pods';
  if (isStandalone)
    return {
      ...shared,
      name: 'standalone',
      keys: withoutSections(keys, `sentinel auth.sentinel ${replica} ${replicaCount}`, why),
      masterSuffix,
      renamed,
    };
  return {
    ...shared,
    name: 'replication',
    keys: withoutSections(keys, 'sentinel auth.sentinel', why),
    renamed: { ...renamed, ...renameSuffix(replicasSuffix, '-replicas') },
  };
}

/** Only the master's section gets defaults, because its settings apply to all members. */
function defaultsWithoutSentinel({ defaults }: VersionRange, { master, replica }: Dialect): Tree {
  const result = { ...defaults };
  for (const [key, value] of Object.entries(ROLE_DEFAULTS)) result[`${master}.${key}`] = value;
  result[`${master}.resourcesPreset`] = defaults[`${replica}.resourcesPreset`];
  result[`${replica}.resourcesPreset`] = undefined;
  return result;
}

function roleKeys({ conf }: Dialect, service: 'master' | 'replicas'): Keys {
  return { ...POD, ...WORKLOAD, [conf]: 'memberConf', ...common.service('service', service) };
}

/** Any member of a release can be the master, so the master's settings for data apply to all. */
function replicaKeys(dialect: Dialect, values: Tree): Keys {
  const keys = { ...roleKeys(dialect, 'replicas') };
  for (const key of Object.keys(keys)) {
    if (DURABILITY_KEYS.some((start) => key.startsWith(start)))
      keys[key] = replicaDurabilityRule(key, dialect, values);
  }
  return keys;
}

/** Leaves out a replica's setting for its data, which is dangerous if the master's differs. */
function replicaDurabilityRule(key: string, { master, replica }: Dialect, values: Tree): Rule {
  const why = `any member can be the master, so all get the value under ${master}`;
  const replicaValue = valueAt(values, `${replica}.${key}`);
  const masterValue = valueAt(values, `${master}.${key}`) ?? ROLE_DEFAULTS[key];
  const isDefault = isEmpty(replicaValue) || replicaValue === 'Retain';
  if (isDefault || String(replicaValue) === String(masterValue)) return harmless(why);
  return { dangerous: why, ifOff: !isOn(replicaValue) };
}

/** An entry for `Mode.renamed`; none if the chart already has the release's suffix. */
function renameSuffix(chartSuffix: string | undefined, releaseSuffix: string): Mode['renamed'] {
  return chartSuffix === undefined ? {} : { [chartSuffix]: releaseSuffix };
}
