// The redis-ha chart of DandyDeveloper, formerly stable/redis-ha. It always runs Sentinel.

import { valueAt } from '../tree';
import type { Chart, Hosts } from './chart';
import * as common from './common';
import { ALERTS, ENDPOINT, MONITOR, MONITOR_LABELS } from './metrics';
import {
  dangerous,
  harmless,
  type Keys,
  list,
  number,
  resources,
  sameRule,
  stringMap,
  switches,
  text,
  underKey,
} from './rule';

const HAPROXY: Keys = {
  ...common.HAPROXY,
  ...sameRule('servicePort containerPort', 'port'),
  'readOnly.enabled': dangerous('its port is gone: read from <name>-replicas'),
  readOnly: harmless('the Service <name>-replicas serves reads, on port 6379'),
  additionalAffinities: common.HAPROXY.affinity,
  'networkPolicy.enabled': 'proxyPolicyEnabled',
  'networkPolicy.ingressRules': 'ingress',
  'metrics.enabled': 'proxyMetrics',
  tls: dangerous('the proxy does not terminate TLS: set tls, which the proxy passes through'),
  ...sameRule('customConfig extraConfig', dangerous('the release generates haproxy.cfg')),
  ...sameRule(
    `timeout checkInterval checkFall stickyBalancing lifecycle init tests emptyDir hardAntiAffinity
     deploymentStrategy IPv6 labels annotations podAnnotations metrics networkPolicy`,
    common.MANAGED,
  ),
  ...sameRule('serviceAccount serviceAccountName', common.NO_API_ACCESS),
};

/** The keys that the server's section and Sentinel's both have. */
const CONTAINER: Keys = {
  port: 'port',
  tlsReplication: harmless('with TLS, all connections are encrypted'),
  ...sameRule('customCommand customArgs lifecycle', common.CUSTOM_COMMAND),
  ...common.PROBES,
};

const REDIS: Keys = {
  ...CONTAINER,
  tlsPort: 'tlsPort',
  authClients: 'tlsAuthClients',
  availabilityZone: harmless('a Valkey member always reports its zone'),
  masterGroupName: text('masterName'),
  ...sameRule('config customConfig', 'redisConf'),
  disableCommands: 'disabledCommands',
  ...resources('resources.redis'),
  ...common.SERVER_PROBES,
  podAnnotations: common.MEMBER_ANNOTATIONS,
  terminationGracePeriodSeconds: common.GRACE_PERIOD,
  extraVolumeMounts: common.MOUNTS,
  envFrom: common.ENV_FROM,
  annotations: common.LABELS,
  ...sameRule('updateStrategy minReadySeconds', common.MANAGED),
};

const SENTINEL: Keys = {
  ...CONTAINER,
  tlsPort: 'sentinelTlsPort',
  authClients: 'sentinelTlsAuthClients',
  quorum: number('failover.quorum'),
  ...sameRule('config customConfig', 'sentinelConf'),
  auth: 'sentinelPasswordEnabled',
  ...sameRule('password existingSecret authKey', 'sentinelPassword'),
  ...resources('resources.sentinel'),
  bind: dangerous('a member listens on every address of its pod: set networkPolicy'),
  extraVolumeMounts: common.NEEDS_PATCH,
};

const EXPORTER: Keys = {
  enabled: switches('metrics'),
  image: 'exporterRepository',
  tag: 'exporterTag',
  port: number('metrics.port'),
  ...resources('resources.exporter'),
  ...underKey('serviceMonitor', {
    ...MONITOR,
    timeout: MONITOR.scrapeTimeout,
    labels: MONITOR_LABELS,
    ...sameRule('telemetryPath disableAPICheck', common.MANAGED),
    ...underKey('endpointAdditionalProperties', ENDPOINT),
  }),
  extraArgs: 'exporterArguments',
  script: dangerous(
    'mount the script with metrics.volumeMounts, and set REDIS_EXPORTER_SCRIPT in metrics.env',
  ),
  ...sameRule('pullPolicy portName scrapePath address sslEnabled', common.MANAGED),
  ...common.PROBES,
};

const KEYS: Keys = {
  'global.priorityClassName': text('placement.priorityClassName'),
  'global.compatibility': common.OPENSHIFT,
  'image.repository': 'imageRepository',
  'image.tag': 'imageTag',
  'image.pullPolicy': text('pod.imagePullPolicy'),
  imagePullSecrets: 'pullSecrets',
  nameOverride: 'nameOverride',
  fullnameOverride: 'name',
  replicas: 'members',
  ...underKey('haproxy', HAPROXY),
  ...underKey('redis', REDIS),
  ...underKey('sentinel', SENTINEL),
  ...underKey('exporter', EXPORTER),
  auth: 'auth',
  redisPassword: 'password',
  existingSecret: text('auth.fromSecret.secret'),
  authKey: text('auth.fromSecret.key'),
  ...underKey('persistentVolume', common.VOLUME),
  ...underKey('emptyDir', common.EMPTY_DIR),
  'hostPath.path': common.EXISTING_VOLUME,
  ...common.tlsSecretKeys('secretName', 'certFile', 'keyFile', 'caCertFile'),
  'tls.dhParamsFile': common.DH_PARAMS,
  ...common.PLACEMENT,
  hardAntiAffinity: 'antiAffinity',
  additionalAffinities: 'affinity',
  ...sameRule('schedulerName securityContext.sysctls', common.NEEDS_PATCH),
  labels: common.MEMBER_LABELS,
  podAnnotations: common.MEMBER_ANNOTATIONS,
  extraLabels: stringMap('labels'),
  ...sameRule('serviceLabels configmap.labels networkPolicy', common.LABELS),
  'securityContext.runAsUser': common.RUN_AS_USER,
  ...sameRule('securityContext.runAsGroup securityContext.fsGroup', common.RUN_AS_GROUP),
  ...sameRule('securityContext containerSecurityContext', common.RESTRICTED),
  'networkPolicy.enabled': 'policyEnabled',
  'networkPolicy.ingressRules': 'ingress',
  'networkPolicy.egressRules': common.EGRESS,
  podDisruptionBudget: common.DISRUPTION_BUDGET,
  podManagementPolicy: common.MANAGED,
  ro_replicas: dangerous('every member can become master'),
  ...sameRule('serviceAccount rbac', common.NO_API_ACCESS),
  sysctlImage: common.SYSCTL,
  ...sameRule(
    'configmapTest init splitBrainDetection hostPath.chown restore',
    common.NO_SUCH_CONTAINER,
  ),
  ...sameRule(
    'restore.s3.source restore.ssh.source restore.redis.source',
    dangerous('the release starts empty: set restore'),
  ),
  ...ALERTS,
  extraInitContainers: list('pod.initContainers'),
  extraContainers: list('pod.sidecars'),
  extraVolumes: list('pod.volumes'),
};

/** The keys of 2.x, where Sentinels had their own pods. */
const KEYS_BEFORE_3: Keys = {
  ...KEYS,
  'replicas.servers': 'members',
  ...sameRule(
    'replicas.sentinels podAntiAffinity.sentinel',
    harmless('each member has a Sentinel'),
  ),
  // The first argument is the release's prop, and the second is the chart's key.
  ...resources('resources.redis', 'resources.server'),
  ...resources('resources.sentinel', 'resources.sentinel'),
  'podAntiAffinity.server': 'antiAffinity',
  redis_image: 'imageRepository',
  'servers.serviceType': common.EXTERNAL_ACCESS,
  'servers.annotations': stringMap('services.client.annotations'),
};

const DEFAULTS = {
  auth: false,
  'sentinel.auth': false,
  authKey: 'auth',
  'redis.masterGroupName': 'mymaster',
  'redis.config': { save: '900 1', 'maxmemory-policy': 'volatile-lru', 'min-replicas-max-lag': 5 },
  'redis.disableCommands': ['FLUSHDB', 'FLUSHALL'],
  'persistentVolume.size': '10Gi',
  'networkPolicy.enabled': false,
  'haproxy.networkPolicy.enabled': false,
  'redis.tlsPort': 0,
  'redis.authClients': 'yes',
  'sentinel.authClients': 'yes',
  'tls.certFile': 'redis.crt',
  'tls.keyFile': 'redis.key',
};

/** The chart's defaults that import ignores if the values repeat them. */
const BOILERPLATE = {
  ...common.defaultUserIds(1000),
  'maxmemory-policy': 'volatile-lru',
  'min-replicas-max-lag': 5,
  'min-replicas-to-write': 1,
  'down-after-milliseconds': 10000,
  'failover-timeout': 180000,
  'parallel-syncs': 5,
  'preStop.exec.command': ['/bin/sh', '/readonly-config/trigger-failover-if-master.sh'],
};

const HOSTS: Hosts = { '': 'discovery', '-announce-N': 'member', '-haproxy': 'optionalMaster' };
const HOSTS_BEFORE_3: Hosts = {
  '-master-svc': 'master',
  '-slave-svc': 'reads',
  '-sentinel': 'discovery',
};

export const REDIS_HA: Chart = {
  name: 'redis-ha',
  helmName: 'redis-ha',
  publisher: /dandydeveloper/i,
  newestMajor: 4,
  family: 'redis',
  secretKey: 'auth',
  secretKeySetting: 'authKey',
  hasScrapeAnnotations: true,
  policy: { hasDefaultPorts: true },
  ranges: [
    { since: '3', keys: KEYS, defaults: DEFAULTS },
    { since: '0', keys: KEYS_BEFORE_3, defaults: DEFAULTS },
  ],
  selectMode(range, values) {
    const replaced = harmless('redis.customConfig replaces it');
    const keys = valueAt(values, 'redis.customConfig')
      ? { ...range.keys, ...sameRule('redis.config redis.disableCommands', replaced) }
      : range.keys;
    const hosts = range.since === '0' ? HOSTS_BEFORE_3 : HOSTS;
    return { ...range, name: 'Sentinel', boilerplate: BOILERPLATE, keys, hosts };
  },
};
