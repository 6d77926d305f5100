// Bitnami's Redis Cluster chart, the only chart with shards that import reads.

import { isInSection } from '../tree';
import { BOILERPLATE, KEYS_BEFORE_14, KEYS_SINCE_14, POD } from './bitnami-keys';
import type { Chart } from './chart';
import * as common from './common';
import { MONITOR_LABELS } from './metrics';
import {
  dangerous,
  directive,
  harmless,
  ignoreSections,
  type Keys,
  sameRule,
  underKey,
} from './rule';

/** The part of a table for some keys and all keys below them. White space separates the keys. */
function pick(table: Keys, keys: string): Keys {
  const sections = keys.split(/\s+/);
  const isPicked = (key: string) => sections.some((section) => isInSection(key, section));
  return Object.fromEntries(Object.entries(table).filter(([key]) => isPicked(key)));
}

const NO_EXTERNAL_ACCESS = dangerous(
  'only clients in this Kubernetes cluster can reach the shards',
);

/** The keys of the pod that this chart has at the top level, and not under `redis`. */
const TOP_LEVEL_POD_KEYS = 'podSecurityContext containerSecurityContext persistence';

/** The chart began as a copy of bitnami/redis before 14, and took some of its later keys. */
const KEYS: Keys = {
  ...common.RELEASE,
  ...pick(
    KEYS_SINCE_14,
    `global image tls networkPolicy metrics namespaceOverride kubeVersion common extraDeploy
     diagnosticMode serviceBindings podSecurityPolicy rbac volumePermissions pdb
     commonAnnotations`,
  ),
  ...pick(
    KEYS_BEFORE_14,
    `usePassword password existingSecret existingSecretPasswordKey podDisruptionBudget sysctlImage
     metrics.priorityClassName`,
  ),
  ...sameRule('usePasswordFile usePasswordFiles', common.PASSWORD_FILES),
  ...sameRule('minAvailable maxUnavailable', common.DISRUPTION_BUDGET),
  ...sameRule(
    'networkPolicy.ingressNSMatchLabels networkPolicy.ingressNSPodMatchLabels',
    dangerous("the chart's versions combine these differently: set networkPolicy.allowFrom"),
  ),
  ...pick(POD, TOP_LEVEL_POD_KEYS),
  ...common.RETENTION,
  ...underKey('redis', {
    ...ignoreSections(
      POD,
      `${TOP_LEVEL_POD_KEYS} disableCommands extraFlags`,
      'the chart does not read this under redis',
    ),
    defaultConfigOverride: 'earlyConf',
    configmap: 'redisConf',
    useAOFPersistence: directive('appendonly'),
    'containerPorts.bus': common.MANAGED,
    terminationGracePeriodSeconds: common.GRACE_PERIOD,
    hostNetwork: NO_EXTERNAL_ACCESS,
  }),
  ...underKey('cluster', {
    nodes: 'nodes',
    replicas: 'replicasPerShard',
    ...sameRule('init update', harmless("the release's manager creates and scales the cluster")),
    externalAccess: NO_EXTERNAL_ACCESS,
  }),
  updateJob: common.NO_SUCH_CONTAINER,
  service: common.NEEDS_PATCH,
  'service.type': NO_EXTERNAL_ACCESS,
  ...sameRule('service.port service.ports', 'port'),
  'metrics.serviceMonitor.labels': MONITOR_LABELS,
  'metrics.serviceMonitor.additionalLabels': harmless('the chart reads labels'),
  ...sameRule('metrics.serviceMonitor.selector metrics.serviceMonitor.jobLabel', common.MANAGED),
};

const DEFAULTS = {
  'cluster.nodes': 6,
  'cluster.replicas': 1,
  'redis.useAOFPersistence': 'yes',
  'redis.podAntiAffinityPreset': 'soft',
  'persistence.size': '8Gi',
  'persistentVolumeClaimRetentionPolicy.enabled': false,
  'networkPolicy.enabled': false,
  'networkPolicy.allowExternal': true,
  // The chart's policy always admits any scraper.
  'networkPolicy.metrics.allowExternal': true,
  'tls.authClients': true,
};
const DEFAULTS_SINCE_9_4 = { ...DEFAULTS, 'networkPolicy.enabled': true };

export const BITNAMI_REDIS_CLUSTER: Chart = {
  name: 'bitnami/redis-cluster',
  helmName: 'redis-cluster',
  publisher: /bitnami/i,
  newestMajor: 13,
  family: 'redis',
  secretKey: 'redis-password',
  hasBitnamiImages: true,
  hasScrapeAnnotations: true,
  ranges: [
    {
      since: '10',
      keys: KEYS,
      defaults: { ...DEFAULTS_SINCE_9_4, 'redis.resourcesPreset': 'nano' },
    },
    { since: '9.4', keys: KEYS, defaults: DEFAULTS_SINCE_9_4 },
    { since: '7', keys: KEYS, defaults: DEFAULTS },
    // In these versions, values.yaml has allowExternal only in a comment, so it is off.
    { since: '0', keys: KEYS, defaults: { ...DEFAULTS, 'networkPolicy.allowExternal': false } },
  ],
  selectMode: (range) => ({
    ...range,
    name: 'cluster',
    boilerplate: BOILERPLATE,
    hosts: { '': 'discovery', '-headless': 'headless', '-N': 'shardMember' },
  }),
};
