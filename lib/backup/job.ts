// What all of a release's Jobs have in common: two ConfigMaps, a NetworkPolicy, and a pod that
// runs one script in the members' image.

import type { ApiObjectProps } from 'cdk8s';
import {
  DISABLE_FLUX_SUBSTITUTION,
  k8s,
  mergeFiles,
  type ReplicaGroup,
  refuse,
  SCRIPTS_PATH,
  type StringMap,
  textFile,
} from '../core';
import { type JobTraffic, jobNetworkPolicy, type NetworkSettings } from '../network';
import {
  type ConfigMapPair,
  containerSecurityContext,
  identityEnv,
  LIBRARY_FILES,
  type PlacementSettings,
  type PodSettings,
  podSpec,
  type Release,
  type ResourceDefaults,
  resourceRequirements,
  type SecuritySettings,
  scriptMounts,
  scriptVolumes,
  splitFiles,
  withVeleroExclusion,
} from '../server';
import type { RedisJobProps } from './job-props';

/** The manifests of one Job. */
export interface JobManifests {
  readonly configMaps: ConfigMapPair<ApiObjectProps>;
  readonly networkPolicy?: ApiObjectProps;
  /** The Service of a Job that the members connect to. */
  readonly service?: ApiObjectProps;
  /** The Job, or the CronJob if it has a schedule. */
  readonly job: ApiObjectProps;
}

/** The members' settings that also apply to the Jobs. */
export interface JobSettings {
  /** The replica group that the Job works on. The Job's name begins with the group's name. */
  readonly group: ReplicaGroup;
  readonly pod: PodSettings;
  readonly placement: PlacementSettings;
  readonly network: NetworkSettings;
  readonly security: SecuritySettings;
  /** The members' files, some of which the Jobs use too. */
  readonly files: StringMap;
}

/** The exit code with which a script says that another attempt would fail too (see job.sh). */
const DO_NOT_RETRY = 3;

/** Retries a failed pod, unless its script exits with DO_NOT_RETRY. */
export const RETRY_UNLESS_FATAL: JobTemplate['spec'] = {
  podFailurePolicy: {
    rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [DO_NOT_RETRY] } }],
  },
};

/** What differs between the Jobs. */
export interface JobTemplate {
  /** The name of the prop that creates the Job, such as `backup`. It is also a label value. */
  readonly component: string;
  /** The user's settings for this Job. */
  readonly props: RedisJobProps;
  /** The folder in `lib/` that has the Job's files. */
  readonly folder: string;
  /** The names of the Job's files. The first is the script that the Job runs. */
  readonly files: string[];
  /**
   * The contents, by filename, of those `files` that are not in `folder`, such as a cluster's
   * archive.sh.
   *
   * @default - none
   */
  readonly fileContents?: StringMap;
  /**
   * The files to copy from the members' ConfigMaps, besides LIBRARY_FILES, which every Job gets.
   *
   * @default - none
   */
  readonly memberFiles?: string[];
  /**
   * The cron schedule.
   *
   * @default - none: the Job runs once, when it is applied
   */
  readonly schedule?: string;
  /**
   * Containers that run before and after the script.
   *
   * @default - none
   */
  readonly containersBefore?: k8s.Container[];
  readonly containersAfter?: k8s.Container[];
  /** Annotations of the Job itself. */
  readonly annotations?: StringMap;
  readonly podAnnotations?: StringMap;
  readonly spec: Omit<k8s.JobSpec, 'template'>;
  /** The script's environment variables. */
  readonly env: k8s.EnvVar[];
  /** The script container's resources, unless the user sets others. */
  readonly defaultResources: ResourceDefaults;
  /** Additional volumes and their mounts. */
  readonly volumes?: k8s.Volume[];
  readonly mounts?: k8s.VolumeMount[];
  /** The connections that the Job's NetworkPolicy allows. */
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
  job: JobTemplate,
): JobManifests {
  const name = jobName(shared.group, job);
  const podLabels = jobLabels(release, shared.group, job.component);
  const releaseMetadata = release.metadata(name);
  const metadata = { ...releaseMetadata, labels: { ...releaseMetadata.labels, ...podLabels } };
  // These names have no hash, because the pod template of a Job that exists cannot change.
  const configMapNames = { settings: name, scripts: `${name}-scripts` };
  const files = splitFiles(jobFiles(shared, job));
  const configMaps = {
    settings: jobConfigMap({ ...metadata, name: configMapNames.settings }, files.settings),
    scripts: jobConfigMap({ ...metadata, name: configMapNames.scripts }, files.scripts),
  };
  const networkPolicy = jobNetworkPolicy(
    shared.group,
    shared.network,
    metadata,
    podLabels,
    job.traffic,
  );
  const podTemplate = {
    metadata: {
      labels: { ...metadata.labels, ...shared.pod.labels },
      annotations: withVeleroExclusion({ ...job.podAnnotations, ...shared.pod.annotations }),
    },
    spec: jobPodSpec(release, configMapNames, shared, job),
  };
  const manifest = k8s.KubeJob.manifest({
    metadata: { ...metadata, annotations: { ...metadata.annotations, ...job.annotations } },
    spec: { ...job.spec, template: podTemplate },
  });
  if (job.schedule === undefined) return { configMaps, networkPolicy, job: manifest };
  return { configMaps, networkPolicy, job: toCronJob(manifest, job.schedule) };
}

/** Wraps a Job in a CronJob with the same metadata. */
function toCronJob(job: ApiObjectProps, schedule: string): ApiObjectProps {
  const spec = {
    schedule,
    timeZone: 'Etc/UTC',
    concurrencyPolicy: 'Forbid',
    jobTemplate: { spec: job.spec },
  };
  return { ...job, kind: 'CronJob', spec };
}

function jobConfigMap(metadata: k8s.ObjectMeta, data: StringMap): ApiObjectProps {
  const annotations = { ...metadata.annotations, ...DISABLE_FLUX_SUBSTITUTION };
  return k8s.KubeConfigMap.manifest({ metadata: { ...metadata, annotations }, data });
}

function jobFiles(shared: JobSettings, job: JobTemplate): StringMap {
  const memberFiles = [...LIBRARY_FILES, ...(job.memberFiles ?? [])];
  const readOwnFile = (name: string) => job.fileContents?.[name] ?? textFile(job.folder, name);
  return mergeFiles(
    ...memberFiles.map((name) => ({ [name]: shared.files[name] })),
    ...job.files.map((name) => ({ [name]: readOwnFile(name) })),
    { 'job.sh': textFile('backup', 'job.sh') },
  );
}

/** The labels that select a Job's pods. */
export function jobLabels(release: Release, group: ReplicaGroup, component: string): StringMap {
  return { ...group.selectorLabels, ...release.componentLabels(component) };
}

function jobPodSpec(
  release: Release,
  configMapNames: ConfigMapPair<string>,
  shared: JobSettings,
  job: JobTemplate,
): k8s.PodSpec {
  const { containersBefore = [], containersAfter = [] } = job;
  const containers = [
    ...containersBefore,
    scriptContainer(release, shared, job),
    ...containersAfter,
  ];
  const steps = containers.map((container) => ({
    ...container,
    // The CLI's `status` command reads the termination message to explain why a container failed.
    terminationMessagePolicy: 'FallbackToLogsOnError',
  }));
  const { nodeSelector, tolerations, priorityClassName } = shared.placement;
  return podSpec(shared.pod, {
    restartPolicy: 'Never',
    nodeSelector,
    tolerations,
    priorityClassName,
    serviceAccountName: job.props.serviceAccountName,
    // All steps but the last are init containers, so that they run one after another.
    initContainers: steps.length > 1 ? steps.slice(0, -1) : undefined,
    containers: steps.slice(-1),
    volumes: [...scriptVolumes(configMapNames, shared.security, '1Mi'), ...(job.volumes ?? [])],
  });
}

/** The container that runs the Job's script. */
function scriptContainer(release: Release, shared: JobSettings, job: JobTemplate): k8s.Container {
  const [script] = job.files;
  return {
    name: job.component,
    image: release.image,
    imagePullPolicy: shared.pod.imagePullPolicy,
    command: ['sh', `${SCRIPTS_PATH}/${script}`],
    env: [...identityEnv(shared.group), ...job.env],
    resources: resourceRequirements(
      `${job.component}.resources`,
      job.defaultResources,
      job.props.resources ?? {},
    ),
    securityContext: containerSecurityContext(),
    volumeMounts: [...scriptMounts(shared.security), ...(job.mounts ?? [])],
  };
}

/**
 * The Job's name, such as `redis-backup`. Kubernetes uses it as a label value, which has at most 63
 * characters. A CronJob keeps 11 of those for the suffix that it gives its Jobs, as in
 * `redis-backup-29975160`.
 */
function jobName({ name }: ReplicaGroup, { component, schedule }: JobTemplate): string {
  const maxJobNameLength = schedule === undefined ? 63 : 63 - 11;
  const maximum = maxJobNameLength - `-${component}`.length;
  if (name.length <= maximum) return `${name}-${component}`;
  return refuse({
    prop: 'name',
    reason: `the Job name ${name}-${component} is too long for Kubernetes`,
    got: name,
    allowed: `at most ${maximum} characters with a ${component}`,
    fix: `set a shorter name, or leave the ${component} out`,
  });
}
