// Bitnami's Redis and Valkey charts: their versions, and the defaults of each.

import { mapKeys } from 'es-toolkit/object';
import { KEYS_BEFORE_14, KEYS_SINCE_14 } from './bitnami-keys';
import { REDIS, REDIS_BEFORE_14, selectMode, VALKEY, VALKEY_BEFORE_2 } from './bitnami-modes';
import type { Chart } from './chart';
import { harmless, type Keys } from './rule';

/** The chart's default redis.conf: an append-only file, and no snapshots. */
const APPEND_ONLY = 'appendonly yes\nsave ""';

const DEFAULTS = {
  'sentinel.masterSet': 'mymaster',
  'networkPolicy.enabled': false,
  'networkPolicy.metrics.allowExternal': true,
  'tls.authClients': true,
};
const DEFAULTS_SINCE_14 = {
  ...DEFAULTS,
  commonConfiguration: APPEND_ONLY,
  'auth.acl.enabled': false,
  'networkPolicy.allowExternal': true,
  'replica.podAntiAffinityPreset': 'soft',
};
const DEFAULTS_SINCE_18_11 = { ...DEFAULTS_SINCE_14, 'networkPolicy.enabled': true };
const DEFAULTS_SINCE_19 = { ...DEFAULTS_SINCE_18_11, 'replica.resourcesPreset': 'nano' };
const DEFAULTS_SINCE_24 = {
  ...DEFAULTS_SINCE_19,
  commonConfiguration: `${APPEND_ONLY}\nloadmodule redisearch.so\nloadmodule rejson.so`,
};

export const BITNAMI_REDIS: Chart = {
  name: 'bitnami/redis',
  helmName: 'redis',
  publisher: /bitnami/i,
  uniqueSince: '10',
  newestMajor: 24,
  family: 'redis',
  secretKey: 'redis-password',
  isAdoptable: true,
  hasBitnamiImages: true,
  hasScrapeAnnotations: true,
  ranges: [
    { since: '24', keys: KEYS_SINCE_14, defaults: DEFAULTS_SINCE_24 },
    // Since version 23, the default image is Redis 8.2 or later, whose data Valkey cannot read.
    { since: '23', keys: KEYS_SINCE_14, defaults: DEFAULTS_SINCE_19 },
    { since: '19', keys: KEYS_SINCE_14, defaults: DEFAULTS_SINCE_19, defaultEngineReadsData: true },
    {
      since: '18.11',
      keys: KEYS_SINCE_14,
      defaults: DEFAULTS_SINCE_18_11,
      defaultEngineReadsData: true,
    },
    { since: '14', keys: KEYS_SINCE_14, defaults: DEFAULTS_SINCE_14, defaultEngineReadsData: true },
    {
      since: '0',
      keys: KEYS_BEFORE_14,
      // In these versions, values.yaml has allowExternal only in a comment, so it is off.
      defaults: { ...DEFAULTS, configmap: APPEND_ONLY, 'networkPolicy.allowExternal': false },
      defaultEngineReadsData: true,
    },
  ],
  selectMode(range, values) {
    const isBefore14 = range.since === '0';
    const dialect = isBefore14 ? REDIS_BEFORE_14 : REDIS;
    return selectMode(range, dialect, values);
  },
};

const VALKEY_KEYS: Keys = { ...KEYS_SINCE_14, 'global.valkey.password': 'password' };
const VALKEY_DEFAULTS = {
  ...DEFAULTS_SINCE_19,
  'auth.existingSecretPasswordKey': 'valkey-password',
};

/** Since version 2, the Valkey chart says "primary" where the Redis chart says "master". */
function renameMasterToPrimary(keys: Keys): Keys {
  return mapKeys(keys, (_rule, key) =>
    String(key).replace('Master', 'Primary').replace('master', 'primary'),
  );
}

export const BITNAMI_VALKEY: Chart = {
  name: 'bitnami/valkey',
  helmName: 'valkey',
  publisher: /bitnami/i,
  newestMajor: 4,
  family: 'valkey',
  secretKey: 'valkey-password',
  isAdoptable: true,
  hasBitnamiImages: true,
  hasScrapeAnnotations: true,
  ranges: [
    {
      since: '2',
      keys: {
        ...VALKEY_KEYS,
        ...renameMasterToPrimary(KEYS_SINCE_14),
        'sentinel.masterSet': harmless('the chart reads sentinel.primarySet'),
      },
      defaults: { ...VALKEY_DEFAULTS, 'sentinel.primarySet': 'myprimary' },
    },
    { since: '0', keys: VALKEY_KEYS, defaults: VALKEY_DEFAULTS },
  ],
  selectMode(range, values) {
    const isBefore2 = range.since === '0';
    const dialect = isBefore2 ? VALKEY_BEFORE_2 : VALKEY;
    return selectMode(range, dialect, values);
  },
};
