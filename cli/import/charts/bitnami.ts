import { BEFORE_14, POD_BEFORE_14 } from './bitnami-before-14';
import { POD } from './bitnami-pod';
import { addKeysWithoutSentinel } from './bitnami-roles';
import { SHARED_KEYS } from './bitnami-shared';
import type { Chart } from './chart';
import * as reasons from './reasons';
import {
  dangerous,
  impossible,
  ineffective,
  type Keys,
  sameRule,
  stringMap,
  text,
  underKey,
  unneeded,
} from './rule';

const ROLE = ineffective('with Sentinel, the chart configures all pods from the replica section');

/** The keys under `replica` that the chart reads elsewhere, or not at all, when Sentinel is on. */
const NOT_WITH_SENTINEL: Keys = {
  ...sameRule(
    'persistentVolumeClaimRetentionPolicy terminationGracePeriodSeconds extraPodSpec annotations kind enableServiceLinks',
    ineffective('with Sentinel, the chart reads this key under sentinel'),
  ),
  service: ineffective(reasons.ONE_SERVICE),
};

/** The keys since 14.0. */
const SINCE_14: Keys = {
  'global.storageClass': 'storageClass',
  ...underKey('replica', { ...POD, ...NOT_WITH_SENTINEL, replicaCount: 'members' }),
  ...SHARED_KEYS,
  'global.compatibility.openshift.adaptSecurityContext': unneeded(
    'on OpenShift, set pod.securityContext.assignedByPlatform: true',
  ),
  namespaceOverride: text('namespace'),
  commonLabels: stringMap('labels'),
  commonAnnotations: stringMap('annotations'),
  secretAnnotations: impossible(
    'the release does not create the Secret: add the annotations to your own Secret',
  ),
  extraDeploy: impossible(reasons.OTHER_OBJECTS),
  ...sameRule(
    'useHostnames nameResolutionThreshold nameResolutionTimeout',
    unneeded(reasons.ADDRESSES),
  ),
  ...sameRule(
    'configmapChecksumAnnotations secretChecksumAnnotations',
    unneeded('the pods restart when their configuration changes'),
  ),
  diagnosticMode: unneeded(
    'the release has no diagnostic mode, but its pods log what they are waiting for',
  ),
  architecture: 'architecture',
  'auth.enabled': 'auth',
  'auth.sentinel': 'sentinelAuth',
  'auth.password': 'password',
  'auth.existingSecret': text('auth.fromSecret.secret'),
  'auth.existingSecretPasswordKey': text('auth.fromSecret.key'),
  ...sameRule('auth.usePasswordFiles auth.usePasswordFileFromSecret', unneeded(reasons.FILES)),
  'auth.acl.enabled': 'acl',
  'auth.acl.users': 'aclUsers',
  'auth.acl.userSecret': 'aclSecret',
  'auth.acl.sentinel': unneeded("the release's users can always log in to Sentinel"),
  commonConfiguration: 'redisConf',
  existingConfigmap: dangerous(reasons.UNSEEN),
  'global.defaultStorageClass': 'storageClass',
  'pdb.create': 'budget',
  pdb: unneeded(reasons.BUDGET),
  serviceBindings: impossible('put the address and password in your own Secret'),
  kubectl: unneeded(reasons.NO_HELPER),
  'sysctl.image': unneeded(reasons.NO_HELPER),
  sysctl: impossible(reasons.SYSCTL),
  useExternalDNS: impossible(reasons.EXTERNAL),
};

/** The defaults that all versions share. */
const DEFAULTS = {
  'sentinel.downAfterMilliseconds': 60000,
  'networkPolicy.allowExternal': true,
  'networkPolicy.metrics.allowExternal': true,
  'tls.authClients': true,
};
const NO_FLUSH = ['FLUSHDB', 'FLUSHALL'];

const DEFAULTS_SINCE_14 = {
  ...DEFAULTS,
  'replica.disableCommands': NO_FLUSH,
  'replica.podAntiAffinityPreset': 'soft',
  'replica.persistence.size': '8Gi',
};

/** The Services keep their names, except Valkey's primary Service; the pods get new ones. */
const renamed = (master: string): Chart['renamed'] => [
  ['-node-N', '-N'],
  ...(master === '-master' ? [] : [[master, '-master', 'proxy'] as const]),
];

/** Keys that both Bitnami charts have and other charts lack. */
const DISTINCTIVE_KEYS = [
  'replica',
  'commonConfiguration',
  'sentinel.getMasterTimeout',
  'sentinel.automateClusterRecovery',
  'sentinel.externalAccess',
  'sentinel.containerPorts',
  'auth.acl.users',
];

const REDIS_SINCE_14: Keys = {
  'global.redis.password': 'password',
  ...SINCE_14,
  master: ROLE,
  'sentinel.masterSet': text('masterName'),
};

export const BITNAMI_REDIS: Chart = {
  name: 'bitnami/redis',
  origin: /bitnami/i,
  family: 'redis',
  chart: 'redis',
  secretKey: 'redis-password',
  // Version 23 has Redis 8.2, and later the tag `latest`.
  olderServerBefore: 23,
  policy: { optionalBefore: { major: 18, minor: 11 } },
  hasCustomImages: true,
  distinctiveKeys: [
    ...DISTINCTIVE_KEYS,
    'master',
    'sentinel.masterSet',
    'slave',
    'cluster.slaveCount',
  ],
  ranges: [
    addKeysWithoutSentinel('master', 'replica', {
      name: '19 or newer',
      since: 19,
      server: 7.2,
      keys: REDIS_SINCE_14,
      defaults: {
        ...DEFAULTS_SINCE_14,
        'sentinel.masterSet': 'mymaster',
        'replica.resourcesPreset': 'nano',
      },
    }),
    addKeysWithoutSentinel('master', 'replica', {
      name: '14 to 18',
      since: 14,
      keys: REDIS_SINCE_14,
      defaults: { ...DEFAULTS_SINCE_14, 'sentinel.masterSet': 'mymaster' },
    }),
    addKeysWithoutSentinel(
      'master',
      'slave',
      {
        name: 'older than 14',
        since: 0,
        keys: { ...BEFORE_14, 'sentinel.masterSet': text('masterName') },
        defaults: {
          ...DEFAULTS,
          // The chart's values have this key only in a comment.
          'networkPolicy.allowExternal': false,
          'sentinel.masterSet': 'mymaster',
          'slave.disableCommands': NO_FLUSH,
          'slave.persistence.size': '8Gi',
        },
      },
      POD_BEFORE_14,
    ),
  ],
  renamed: renamed('-master'),
};

export const BITNAMI_VALKEY: Chart = {
  name: 'bitnami/valkey',
  origin: /bitnami/i,
  family: 'valkey',
  chart: 'valkey',
  secretKey: 'valkey-password',
  hasCustomImages: true,
  distinctiveKeys: [
    ...DISTINCTIVE_KEYS,
    'primary',
    'sentinel.primarySet',
    'sentinel.service.createPrimary',
    'sentinel.primaryService',
  ],
  ranges: [
    addKeysWithoutSentinel('primary', 'replica', {
      name: 'every version',
      since: 0,
      keys: {
        'global.valkey.password': 'password',
        ...SINCE_14,
        // This chart says "primary" where the Redis chart says "master".
        ...Object.fromEntries(
          Object.entries(SINCE_14).map(([key, rule]) => [
            key.replace('Master', 'Primary').replace('master', 'primary'),
            rule,
          ]),
        ),
        primary: ROLE,
        'sentinel.masterSet': ineffective('the chart reads sentinel.primarySet'),
        'sentinel.primarySet': text('masterName'),
      },
      defaults: {
        ...DEFAULTS_SINCE_14,
        'sentinel.primarySet': 'myprimary',
        'auth.existingSecretPasswordKey': 'valkey-password',
        'replica.resourcesPreset': 'nano',
      },
    }),
  ],
  renamed: renamed('-primary'),
};
