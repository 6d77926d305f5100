// The rules that several charts share, and the tables for the sections that they have in common.
// A table maps a chart's key to the rule that says how import handles it: see rule.ts.

import type { Tree } from '../tree';
import {
  dangerous,
  enumValue,
  enumValues,
  harmless,
  type Keys,
  list,
  milliseconds,
  number,
  resources,
  sameRule,
  seconds,
  stringMap,
  switches,
  text,
  underKey,
} from './rule';

// Reasons why leaving out a key loses nothing.
export const SELECTS_MODE = harmless('this key selects what the chart reads');
export const HOSTNAMES = harmless('the members use IP addresses, which never change');
export const NO_API_ACCESS = harmless("none of the release's pods uses the Kubernetes API");
export const RESTRICTED = harmless('every container meets the restricted Pod Security Standard');
export const NO_SUCH_CONTAINER = harmless('the release has no such container');
export const MANAGED = harmless('the release manages this setting');
export const DONE_BY_SCRIPTS = harmless("the release's scripts do this themselves");
export const PASSWORD_FILES = harmless('passwords are always mounted as files');
export const DISRUPTION_BUDGET = harmless(
  'the release has a PodDisruptionBudget: delete any of your own',
);
export const DH_PARAMS = harmless('elliptic-curve key exchange needs no DH parameters');
export const OPENSHIFT = harmless('on OpenShift, set pod.securityContext.assignedByPlatform');
export const NO_EGRESS = harmless('the members connect only to each other and to podNetwork');

// Reasons why leaving out a key needs the user's decision.
export const CUSTOM_COMMAND = dangerous(
  'the release starts and stops its servers with its own scripts',
);
export const EXTERNAL_MASTER = dangerous(
  'the release replicates another server only with `migration`',
);
export const EXISTING_VOLUME = dangerous('each member gets a new volume, without this data');
export const EXTERNAL_CONFIG = dangerous(
  'import cannot read these settings: set redisConfig and auth',
);
export const ENV_FROM = dangerous('import cannot read these variables: set pod.env and auth');
export const EGRESS = dangerous('set networkPolicy.allowTo');
export const LABELS = dangerous('set labels and annotations, which apply to every object');
export const SYSCTL = dangerous('set the kernel parameters on the nodes');
export const OTHER_OBJECTS = dangerous('keep these objects in a separate file');
export const NEEDS_PATCH = dangerous(
  'no prop has this: import --as typescript, and add a JSON patch',
);

const USE_PROXY = 'for outside clients, set proxy and services.master.type';
export const EXTERNAL_ACCESS = dangerous(USE_PROXY);

// Rules that set a prop.
export const PROXY = switches('proxy');
export const MOUNTS = list(
  'pod.volumeMounts',
  "the release has other paths: check that no mount holds the server's settings or data",
);
export const GRACE_PERIOD = seconds('pod.terminationGracePeriod');
export const RUN_AS_USER = number('pod.securityContext.runAsUser');
export const RUN_AS_GROUP = number('pod.securityContext.runAsGroup');

/** The default security context of a chart whose image has this user and group ID. */
export function defaultUserIds(id: number): Tree {
  return { runAsUser: id, runAsGroup: id, fsGroup: id };
}

export const PROBES = sameRule(
  `startupProbe livenessProbe readinessProbe
   customStartupProbe customLivenessProbe customReadinessProbe`,
  harmless('the release has its own probes'),
);

const probeTimings = (probe: string): Keys =>
  underKey(`${probe}Probe`, {
    periodSeconds: seconds(`pod.probes.${probe}.period`),
    timeoutSeconds: seconds(`pod.probes.${probe}.timeout`),
    failureThreshold: number(`pod.probes.${probe}.failureThreshold`),
  });

export const SERVER_PROBES: Keys = {
  ...PROBES,
  ...probeTimings('liveness'),
  ...probeTimings('readiness'),
  ...sameRule('livenessProbe.enabled readinessProbe.enabled', PROBES.livenessProbe),
};

export const MEMBER_LABELS = stringMap('pod.memberLabels');
export const MEMBER_ANNOTATIONS = stringMap('pod.memberAnnotations');

/** The keys for the whole release. */
export const RELEASE: Keys = {
  'global.imageRegistry': text('imageRegistry'),
  ...sameRule('global.imagePullSecrets image.pullSecrets', 'pullSecrets'),
  nameOverride: 'nameOverride',
  fullnameOverride: 'name',
  clusterDomain: HOSTNAMES,
  commonLabels: stringMap('labels'),
  commonAnnotations: stringMap('annotations'),
  'image.registry': 'imageRegistry',
  'image.repository': 'imageRepository',
  'image.tag': 'imageTag',
  'image.pullPolicy': text('pod.imagePullPolicy'),
  serviceAccount: NO_API_ACCESS,
};

export const PLACEMENT: Keys = {
  priorityClassName: text('placement.priorityClassName'),
  nodeSelector: stringMap('placement.nodeSelector'),
  tolerations: list('placement.tolerations'),
  affinity: 'affinity',
  topologySpreadConstraints: 'topologySpread',
};

/** The keys of the server's pod. */
export const POD: Keys = {
  ...resources('resources.redis'),
  ...PLACEMENT,
  ...SERVER_PROBES,
  podLabels: MEMBER_LABELS,
  podAnnotations: MEMBER_ANNOTATIONS,
  extraVolumes: list('pod.volumes'),
  extraVolumeMounts: MOUNTS,
  'podSecurityContext.fsGroup': RUN_AS_GROUP,
  'podSecurityContext.sysctls': NEEDS_PATCH,
  podSecurityContext: RESTRICTED,
};

export const CONTAINER_SECURITY: Keys = {
  'containerSecurityContext.runAsUser': RUN_AS_USER,
  'containerSecurityContext.runAsGroup': RUN_AS_GROUP,
  containerSecurityContext: RESTRICTED,
};

export const SIZE = text('storage.persistentVolumeClaim.size');
export const ACCESS_MODES = enumValues('storage.persistentVolumeClaim.accessModes');
export const DATA_PATH = harmless("the data is at a fixed path on the member's volume");

export const CLAIM_METADATA: Keys = {
  labels: stringMap('storage.persistentVolumeClaim.labels'),
  annotations: stringMap('storage.persistentVolumeClaim.annotations'),
};

/** The keys of a section for the data volume. */
export const VOLUME: Keys = {
  enabled: 'persistence',
  size: SIZE,
  storageClass: 'storageClass',
  accessModes: ACCESS_MODES,
  subPath: DATA_PATH,
  ...CLAIM_METADATA,
  existingClaim: EXISTING_VOLUME,
};

export const EMPTY_DIR: Keys = {
  medium: enumValue('storage.emptyDir.medium'),
  sizeLimit: text('storage.emptyDir.sizeLimit'),
};

export const RETENTION = underKey('persistentVolumeClaimRetentionPolicy', {
  enabled: SELECTS_MODE,
  whenDeleted: enumValue('storage.persistentVolumeClaim.retentionWhenDeleted'),
  whenScaled: enumValue('storage.persistentVolumeClaim.retentionWhenScaled'),
});

export const AUTH = underKey('auth', {
  enabled: 'auth',
  sentinel: 'sentinelAuth',
  password: 'password',
  existingSecret: text('auth.fromSecret.secret'),
  existingSecretPasswordKey: text('auth.fromSecret.key'),
  'acl.enabled': SELECTS_MODE,
});

/** The rules for the keys under `tls` that name the Secret, and the three files in it. */
export function tlsSecretKeys(secret: string, certificate: string, key: string, ca: string): Keys {
  return underKey('tls', {
    [secret]: text('tls.fromSecret.secret'),
    [certificate]: text('tls.fromSecret.certificateKey'),
    [key]: text('tls.fromSecret.privateKeyKey'),
    [ca]: text('tls.fromSecret.caKey'),
  });
}

export const TLS: Keys = {
  'tls.enabled': switches('tls'),
  'tls.authClients': 'tlsRequireClientCert',
  ...tlsSecretKeys('existingSecret', 'certFilename', 'certKeyFilename', 'certCAFilename'),
};

export const POLICY = underKey('networkPolicy', {
  enabled: 'policyEnabled',
  allowExternal: 'allowAnyClient',
  ingressNSMatchLabels: 'clientNamespaces',
  ingressNSPodMatchLabels: 'clientPods',
  extraIngress: 'ingress',
  allowExternalEgress: NO_EGRESS,
  extraEgress: EGRESS,
});

/** The keys of a section for Sentinel. */
export const SENTINEL: Keys = {
  enabled: SELECTS_MODE,
  image: harmless('Sentinel uses the server image'),
  port: 'port',
  quorum: number('failover.quorum'),
  downAfterMilliseconds: milliseconds('failover.downAfter'),
  failoverTimeout: milliseconds('failover.timeout'),
  parallelSyncs: number('sentinelConfig.sentinel parallel-syncs'),
  extraVolumeMounts: NEEDS_PATCH,
  ...resources('resources.sentinel'),
  ...PROBES,
};

/**
 * The keys of one of the chart's Services.
 *
 * @param key the chart's key for the Service
 * @param role the release's Service that takes its place. For a chart without Sentinel, that is
 *   `master`, because a load balancer for `client` would also expose the release's Sentinels.
 */
export function serviceKeys(key: string, role: 'client' | 'master' | 'replicas'): Keys {
  const prop = `services.${role}`;
  const hasSentinelPort = role === 'client';
  const caution = `this also exposes Sentinel, whose addresses are internal: ${USE_PROXY}`;
  return {
    ...underKey(key, {
      type: enumValue(`${prop}.type`, hasSentinelPort ? caution : undefined),
      annotations: stringMap(`${prop}.annotations`),
      labels: stringMap(`${prop}.labels`),
      ...sameRule(
        'nodePort nodePorts.redis nodePorts.valkey',
        hasSentinelPort ? NEEDS_PATCH : number(`${prop}.nodePort`),
      ),
      loadBalancerClass: text(`${prop}.loadBalancerClass`),
      loadBalancerSourceRanges: list(`${prop}.loadBalancerSourceRanges`),
      externalTrafficPolicy: enumValue(`${prop}.externalTrafficPolicy`),
      ...sameRule('port ports', 'port'),
      portNames: MANAGED,
    }),
    // Any other key of the Service.
    [key]: NEEDS_PATCH,
  };
}

/** The keys of a section for HAProxy. */
export const HAPROXY: Keys = {
  enabled: PROXY,
  replicas: number('proxy.replicas'),
  ...resources('proxy.resources'),
  ...serviceKeys('service', 'master'),
  priorityClassName: text('proxy.placement.priorityClassName'),
  nodeSelector: stringMap('proxy.placement.nodeSelector'),
  tolerations: list('proxy.placement.tolerations'),
  affinity: dangerous('set proxy.placement.affinity'),
  ...sameRule('image imagePullSecrets', harmless('the release has its own: see proxy.image')),
  ...sameRule('securityContext podSecurityContext containerSecurityContext', RESTRICTED),
  podDisruptionBudget: DISRUPTION_BUDGET,
  ...PROBES,
};
