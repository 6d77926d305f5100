// Bitnami's Redis and Valkey charts have a section for each role, master and replica. Which keys of
// those sections they read depends on whether Sentinel is enabled.

import { isEmpty, isOn, isOnByDefault, type Tree, valueAt } from '../tree';
import { BOILERPLATE, POD, WORKLOAD } from './bitnami-keys';
import type { Hosts, Mode, VersionRange } from './chart';
import * as common from './common';
import {
  dangerous,
  harmless,
  ignoreSections,
  type Keys,
  type Rule,
  sameRule,
  underKey,
} from './rule';

/** The names that differ between Bitnami's Redis and Valkey charts, and between their versions. */
export interface Dialect {
  /** The keys of the two roles' sections. */
  readonly master: string;
  readonly replica: string;
  /** The key for the number of replicas. */
  readonly replicaCountKey: string;
  readonly defaultReplicaCount: number;
  /** The keys for the number of masters, within their section and separated by spaces. */
  readonly masterCountKeys: string;
  /** The key for a role's directives, within its section. */
  readonly configKey: string;
  /** The keys of the master's section that the chart reads even with Sentinel. */
  readonly masterKeysWithSentinel?: Keys;
  /** The suffix of the master's Service. */
  readonly masterSuffix: string;
  /** The suffix of the replicas' Service. */
  readonly replicasSuffix: string;
}

export const REDIS: Dialect = {
  master: 'master',
  replica: 'replica',
  replicaCountKey: 'replica.replicaCount',
  defaultReplicaCount: 3,
  masterCountKeys: 'count',
  configKey: 'configuration',
  masterSuffix: '-master',
  replicasSuffix: '-replicas',
};

export const REDIS_BEFORE_14: Dialect = {
  ...REDIS,
  replica: 'slave',
  replicaCountKey: 'cluster.slaveCount',
  defaultReplicaCount: 2,
  configKey: 'configmap',
  masterKeysWithSentinel: {
    'master.disableCommands': 'disabledCommands',
    'master.configmap': dangerous('move these directives to configmap, and import again'),
  },
  replicasSuffix: '-slave',
};

export const VALKEY_BEFORE_2: Dialect = { ...REDIS, masterCountKeys: 'replicaCount count' };

export const VALKEY: Dialect = {
  ...VALKEY_BEFORE_2,
  master: 'primary',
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

/**
 * The prefixes of a role's keys that decide whether its data survives. `config` and `extraFlags`
 * can hold directives such as `appendonly no`.
 */
const DURABILITY_KEY_PREFIXES = [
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

/** Before version 14, the key for replication was `cluster.enabled`. Now it is `architecture`. */
function isReplicationOff(values: Tree): boolean {
  const isClusterEnabled = isOnByDefault(valueAt(values, 'cluster.enabled'));
  return values.architecture === 'standalone' || !isClusterEnabled;
}

/** With Sentinel, the replicas' section configures all pods. */
function sentinelMode(range: VersionRange, dialect: Dialect): Mode {
  const { master, replica, replicaCountKey, configKey, masterSuffix } = dialect;
  const unreadWithSentinel = harmless(
    `with Sentinel, the chart reads this under sentinel or ${replica}`,
  );
  const keysReadUnderSentinel = ['service', ...Object.keys(WORKLOAD)].join(' ');
  return {
    ...range,
    name: 'Sentinel',
    boilerplate: BOILERPLATE,
    keys: {
      // This key comes first to take precedence over a role's storage class, as in the chart.
      'global.storageClass': 'storageClass',
      ...underKey(replica, {
        ...POD,
        // With Sentinel, the server reads this before the common configuration.
        [configKey]: 'earlyConf',
        ...sameRule(keysReadUnderSentinel, unreadWithSentinel),
      }),
      [replicaCountKey]: 'members',
      [master]: unreadWithSentinel,
      ...dialect.masterKeysWithSentinel,
      ...range.keys,
    },
    defaults: {
      ...range.defaults,
      [`${replica}.disableCommands`]: FLUSH_COMMANDS,
      [`${replica}.persistence.size`]: '8Gi',
      'sentinel.persistentVolumeClaimRetentionPolicy.enabled': false,
    },
    masterSuffix,
    hosts: {
      '': 'discovery',
      '-headless': 'headless',
      '-node-N': 'member',
      [masterSuffix]: 'optionalMaster',
    },
  };
}

/** Without Sentinel, each role has its own section, and clients need the release's proxy. */
function modeWithoutSentinel(range: VersionRange, dialect: Dialect, values: Tree): Mode {
  const { master, replica, replicaCountKey, masterSuffix, replicasSuffix } = dialect;
  const isStandalone = isReplicationOff(values) || String(valueAt(values, replicaCountKey)) === '0';
  const keys: Keys = {
    'global.storageClass': 'storageClass',
    // The master's section comes before the replicas', so that its values win: see props/roles.ts.
    ...underKey(master, {
      'service.enabled': isStandalone
        ? harmless('one server always has this Service')
        : common.PROXY,
      ...roleKeys(dialect, 'master'),
      ...sameRule(dialect.masterCountKeys, 'masters'),
    }),
    ...underKey(replica, replicaKeys(dialect, values)),
    [replicaCountKey]: 'replicas',
    ...range.keys,
  };
  const shared = {
    ...range,
    boilerplate: {
      ...BOILERPLATE,
      'replica.replicaCount': 3,
      // Values that only repeat these defaults would otherwise be reported as conflicts with the
      // user's values for the master, such as `master.persistence.size: 20Gi`.
      'replica.persistence.size': '8Gi',
      'replica.resourcesPreset': 'nano',
      'replica.disableCommands': FLUSH_COMMANDS,
      podAntiAffinityPreset: 'soft',
    },
    defaults: defaultsWithoutSentinel(range, dialect, values),
    masterSuffix,
  };
  const podHosts: Hosts = { '-headless': 'anyServer', [`${masterSuffix}-0`]: 'masterPod' };
  const reason = 'the chart does not run these pods';
  if (isStandalone)
    return {
      ...shared,
      name: 'standalone',
      keys: ignoreSections(keys, `sentinel auth.sentinel ${replica} ${replicaCountKey}`, reason),
      hosts: { [masterSuffix]: 'master', ...podHosts },
    };
  return {
    ...shared,
    name: 'replication',
    roleSections: { master, replica },
    keys: ignoreSections(keys, 'sentinel auth.sentinel', reason),
    hosts: { [masterSuffix]: 'master', [replicasSuffix]: 'reads', ...podHosts },
  };
}

/** Only the master's section gets defaults, because its settings apply to all members. */
function defaultsWithoutSentinel({ defaults }: VersionRange, dialect: Dialect, values: Tree): Tree {
  const { master, replica, replicaCountKey, defaultReplicaCount } = dialect;
  // A StatefulSet without a number has one pod.
  const hasNoCount = valueAt(values, replicaCountKey) === null;
  const result = { ...defaults, [replicaCountKey]: hasNoCount ? 1 : defaultReplicaCount };
  for (const [key, value] of Object.entries(ROLE_DEFAULTS)) result[`${master}.${key}`] = value;
  // `defaults` has the preset under the replicas' section, where Sentinel mode reads it. Move it.
  result[`${master}.resourcesPreset`] = defaults[`${replica}.resourcesPreset`];
  result[`${replica}.resourcesPreset`] = undefined;
  return result;
}

function roleKeys({ configKey }: Dialect, service: 'master' | 'replicas'): Keys {
  return {
    ...POD,
    ...WORKLOAD,
    [configKey]: 'memberConf',
    ...common.serviceKeys('service', service),
  };
}

/** Any member of a release can be the master, so all get the master's durability settings. */
function replicaKeys(dialect: Dialect, values: Tree): Keys {
  const keys = { ...roleKeys(dialect, 'replicas') };
  for (const key of Object.keys(keys)) {
    if (DURABILITY_KEY_PREFIXES.some((prefix) => key.startsWith(prefix)))
      keys[key] = replicaDurabilityRule(key, dialect, values);
  }
  return keys;
}

/** A replica's durability key is never converted. It is dangerous if the master's value differs. */
function replicaDurabilityRule(key: string, { master, replica }: Dialect, values: Tree): Rule {
  const reason = `any member can be the master, so all get the value under ${master}`;
  const replicaValue = valueAt(values, `${replica}.${key}`);
  const masterValue = valueAt(values, `${master}.${key}`) ?? ROLE_DEFAULTS[key];
  // `Retain` is the default of both keys under `persistentVolumeClaimRetentionPolicy`.
  const isDefault = isEmpty(replicaValue) || replicaValue === 'Retain';
  if (isDefault || String(replicaValue) === String(masterValue)) return harmless(reason);
  // The values differ, so the key is dangerous whether the replica's is on or off. A dangerous rule
  // normally ignores a value that is off, such as `replica.persistence.enabled: false`.
  return { dangerous: reason, isDangerousWhenOff: !isOn(replicaValue) };
}
