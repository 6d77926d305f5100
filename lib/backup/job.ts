import type { ApiObjectProps } from 'cdk8s';
import {
  k8s,
  type ReplicaGroup,
  refuse,
  type StringMap,
  textFile,
  UNCHANGED_BY_FLUX,
} from '../core';
import { type JobTraffic, jobNetworkPolicy, type NetworkSettings } from '../network';
import {
  CONFIG_MOUNT,
  containerSecurityContext,
  identityEnv,
  LIBRARY_FILES,
  PASSWORD_MOUNT,
  type PlacementSettings,
  type PodSettings,
  passwordVolume,
  podSpec,
  type Release,
  type ResourceDefaults,
  requirements,
  SCRIPTS_PATH,
  type SecuritySettings,
} from '../server';
import type { RedisJobProps } from './job-props';

/** The manifests of one Job. */
export interface JobManifests {
  readonly configMap: ApiObjectProps;
  readonly networkPolicy?: ApiObjectProps;
  /** The Service of a Job that the members connect to. */
  readonly service?: ApiObjectProps;
  /** The Job, or the CronJob if it has a schedule. */
  readonly job: ApiObjectProps;
}

/** What the Jobs share with the members. */
export interface JobSettings {
  /** The members that the Job works on. It is named after them. */
  readonly group: ReplicaGroup;
  readonly pod: PodSettings;
  readonly placement: PlacementSettings;
  readonly network: NetworkSettings;
  readonly security: SecuritySettings;
  /** The members' files, some of which the Jobs use too. */
  readonly files: StringMap;
}

/** Retries a failed pod, unless its script exits with DO_NOT_RETRY (see job.sh). */
export const RETRY_UNLESS_FATAL: JobTemplate['spec'] = {
  podFailurePolicy: {
    rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [3] } }],
  },
};

/** What differs between the Jobs. */
export interface JobTemplate {
  /** The name of its prop, which is also a label value. */
  readonly component: string;
  /** What the user has set. */
  readonly props: RedisJobProps;
  /** The folder in `lib/` that has its files. */
  readonly folder: string;
  /** Its files. The first is the script that it runs. */
  readonly files: string[];
  /**
   * The text of those files that are not in the folder.
   *
   * @default - none
   */
  readonly texts?: StringMap;
  /**
   * The members' files that it needs, beyond those that every Job gets.
   *
   * @default - none
   */
  readonly memberFiles?: string[];
  /**
   * The cron schedule.
   *
   * @default - once, when it is applied
   */
  readonly schedule?: string;
  /**
   * Containers that run before and after the script.
   *
   * @default - none
   */
  readonly before?: k8s.Container[];
  readonly after?: k8s.Container[];
  /** Annotations of the Job itself. */
  readonly annotations?: StringMap;
  readonly podAnnotations?: StringMap;
  readonly spec: Omit<k8s.JobSpec, 'template'>;
  readonly env: k8s.EnvVar[];
  readonly resources: ResourceDefaults;
  /** Additional volumes and their mounts. */
  readonly volumes?: k8s.Volume[];
  readonly mounts?: k8s.VolumeMount[];
  /** What it connects to. */
  readonly traffic: JobTraffic;
}

/**
 * Builds the manifests for a Job, which authenticates as the release's internal user.
 *
 * @throws if the release name is too long for the Job, or one of its props is invalid
 */
export function jobManifests(
  release: Release,
  shared: JobSettings,
  plan: JobTemplate,
): JobManifests {
  const name = jobName(shared.group, plan);
  const podLabels = jobLabels(release, shared.group, plan.component);
  const base = release.metadata(name);
  const metadata = { ...base, labels: { ...base.labels, ...podLabels } };
  const memberFiles = [...LIBRARY_FILES, ...(plan.memberFiles ?? [])].map((file) => [
    file,
    shared.files[file],
  ]);
  const data = Object.fromEntries([
    ...memberFiles,
    ...plan.files.map((file) => [file, plan.texts?.[file] ?? textFile(plan.folder, file)]),
    ['job.sh', textFile('backup', 'job.sh')],
  ]);
  const configMap = k8s.KubeConfigMap.manifest({
    metadata: { ...metadata, annotations: { ...metadata.annotations, ...UNCHANGED_BY_FLUX } },
    data,
  });
  const networkPolicy = jobNetworkPolicy(
    shared.group,
    shared.network,
    metadata,
    podLabels,
    plan.traffic,
  );
  const podAnnotations = { ...plan.podAnnotations, ...shared.pod.annotations };
  const template = {
    metadata: {
      labels: { ...metadata.labels, ...shared.pod.labels },
      annotations: Object.keys(podAnnotations).length > 0 ? podAnnotations : undefined,
    },
    spec: jobPod(release, name, shared, plan),
  };
  const annotations = { ...metadata.annotations, ...plan.annotations };
  const job = k8s.KubeJob.manifest({
    metadata: { ...metadata, annotations },
    spec: { ...plan.spec, template },
  });
  if (plan.schedule === undefined) return { configMap, networkPolicy, job };
  const spec = {
    schedule: plan.schedule,
    timeZone: 'Etc/UTC',
    concurrencyPolicy: 'Forbid',
    jobTemplate: { spec: job.spec },
  };
  return { configMap, networkPolicy, job: { ...job, kind: 'CronJob', spec } };
}

/** The labels that select a Job's pods. */
export function jobLabels(release: Release, group: ReplicaGroup, component: string): StringMap {
  return { ...group.selectorLabels, ...release.componentLabels(component) };
}

const RUN_MOUNT: k8s.VolumeMount = { name: 'run', mountPath: '/run/redis' };

function jobPod(
  release: Release,
  configMap: string,
  shared: JobSettings,
  plan: JobTemplate,
): k8s.PodSpec {
  const { credentials, encryption } = shared.security;
  const password =
    credentials.internal && passwordVolume([{ user: 'default', secret: credentials.internal }]);
  const script: k8s.Container = {
    name: plan.component,
    image: release.image,
    imagePullPolicy: shared.pod.imagePullPolicy,
    command: ['sh', `${SCRIPTS_PATH}/${plan.files[0]}`],
    env: [...identityEnv(shared.group), ...plan.env],
    resources: requirements(
      `${plan.component}.resources`,
      plan.resources,
      plan.props.resources ?? {},
    ),
    securityContext: containerSecurityContext(),
    volumeMounts: [
      CONFIG_MOUNT,
      RUN_MOUNT,
      ...(password ? [PASSWORD_MOUNT] : []),
      ...(encryption.mount ? [encryption.mount] : []),
      ...(plan.mounts ?? []),
    ],
  };
  const { before = [], after = [] } = plan;
  const account = plan.props.serviceAccountName;
  const { nodeSelector, tolerations, priorityClassName } = shared.placement;
  // `status` reads the termination message to explain a failed container.
  const inOrder = [...before, script, ...after].map((each) => ({
    ...each,
    terminationMessagePolicy: 'FallbackToLogsOnError',
  }));
  return podSpec(shared.pod, {
    restartPolicy: 'Never',
    nodeSelector,
    tolerations,
    priorityClassName,
    serviceAccountName: account ?? shared.pod.specFields.serviceAccountName,
    // All but the last are init containers, so they run in sequence.
    initContainers: inOrder.length > 1 ? inOrder.slice(0, -1) : undefined,
    containers: inOrder.slice(-1),
    volumes: [
      { name: CONFIG_MOUNT.name, configMap: { name: configMap } },
      {
        name: RUN_MOUNT.name,
        emptyDir: { medium: 'Memory', sizeLimit: k8s.Quantity.fromString('1Mi') },
      },
      ...(password ? [password] : []),
      ...(encryption.part.volumes ?? []),
      ...(plan.volumes ?? []),
    ],
  });
}

/**
 * The Job's name. Kubernetes uses it as a label value, limited to 63 characters, and a CronJob
 * appends 11.
 */
function jobName({ name }: ReplicaGroup, { component, schedule }: JobTemplate): string {
  const maximum = (schedule === undefined ? 62 : 51) - component.length;
  if (name.length <= maximum) return `${name}-${component}`;
  return refuse({
    prop: 'name',
    reason: `the Job name ${name}-${component} is too long for Kubernetes`,
    got: name,
    allowed: `at most ${maximum} characters with a ${component}`,
    fix: `set a shorter name, or leave the ${component} out`,
  });
}
