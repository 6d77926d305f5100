import { ApiObject, type ApiObjectProps } from 'cdk8s';
import { Construct } from 'constructs';
import { textFile } from '../files';
import { k8s, type StringMap } from '../kubernetes';
import { type JobReach, jobNetworkPolicy, type NetworkSettings } from '../network';
import {
  CONFIG_MOUNT,
  containerSecurityContext,
  identity,
  type PlacementSettings,
  type PodSettings,
  podSpec,
  type ResourceDefaults,
  requirements,
  SCRIPTS_PATH,
} from '../pods';
import { refuse } from '../refusal';
import type { Release } from '../release';
import { LIBRARY_FILES, UNCHANGED_BY_FLUX } from '../runtime';
import { PASSWORD_MOUNT, passwordVolume, type SecuritySettings } from '../security';

/** What all Jobs of a release need to know of it. */
export interface JobSettings {
  readonly pod: PodSettings;
  readonly placement: PlacementSettings;
  /** Whether the release follows another server until it takes over. */
  readonly follows: boolean;
  readonly network: NetworkSettings;
  readonly security: SecuritySettings;
  /** The files of the members. A Job has some of them too. */
  readonly files: StringMap;
  /** The memory limit of redis in the members, in bytes. */
  readonly memoryLimit: number;
}

/** What differs between the Jobs. */
export interface JobTemplate {
  /** Its component, for example `copy`: the value of the label, and the end of the names of its objects. */
  readonly component: string;
  /** Its field in a release file. */
  readonly field: string;
  /** The names of its files in this folder. The first one is the script that it runs. */
  readonly files: string[];
  /** The names of files that it has from the members, besides those of every Job. @default - none */
  readonly memberFiles?: string[];
  /** When it runs, as in a CronJob. @default - once, when it is applied */
  readonly schedule?: string;
  /** Containers that run before the script, and those that run after it. @default - none */
  readonly before?: k8s.Container[];
  readonly after?: k8s.Container[];
  /** Annotations of the Job itself. */
  readonly annotations?: StringMap;
  readonly spec: Omit<k8s.JobSpec, 'template'>;
  readonly env: k8s.EnvVar[];
  readonly resources: ResourceDefaults;
  /** Volumes besides those that all Jobs have, and their mounts. */
  readonly volumes?: k8s.Volume[];
  readonly mounts?: k8s.VolumeMount[];
  /** What it connects to. */
  readonly reach: JobReach;
  /** Whether the members connect to a redis in it. @default false */
  readonly serves?: boolean;
}

/**
 * Defines a Job of a release, its ConfigMap and its NetworkPolicy. The Job logs in as the release itself.
 *
 * @returns the Job
 * @throws if the release has such a Job already, it has no master yet, or its name is too long for the Job
 */
export function jobObjects(
  scope: Construct,
  release: Release,
  inputs: JobSettings,
  plan: JobTemplate,
): ApiObject {
  const { component } = plan;
  const id = component.replace(/^./, (first) => first.toUpperCase());
  const name = jobName(release, plan);
  if (inputs.follows)
    refuse({
      prop: plan.field,
      reason:
        'the release follows another server, and has no master and no Services for clients yet',
      got: `a ${component} with migration or standby`,
      allowed: 'one of them',
      fix: `add the ${component} when the release has taken over, and that prop is gone`,
    });
  const label = { 'app.kubernetes.io/component': component };
  const podLabels = { ...release.selectorLabels, ...label };
  const base = release.metadata(name);
  const metadata = { ...base, labels: { ...base.labels, ...label } };
  const objects = new Construct(scope, id);
  const shared = [...LIBRARY_FILES, ...(plan.memberFiles ?? [])].map((file) => [
    file,
    inputs.files[file],
  ]);
  const data = Object.fromEntries([
    ...shared,
    ...plan.files.map((file) => [file, textFile('jobs', file)]),
  ]);
  new ApiObject(
    objects,
    'ConfigMap',
    k8s.KubeConfigMap.manifest({
      metadata: { ...metadata, annotations: { ...metadata.annotations, ...UNCHANGED_BY_FLUX } },
      data,
    }),
  );
  if (inputs.network.enabled) {
    inputs.network.jobs.push(podLabels);
    if (plan.serves) inputs.network.servingJobs.push(podLabels);
    new ApiObject(
      objects,
      'NetworkPolicy',
      jobNetworkPolicy(release, metadata, podLabels, plan.reach, plan.serves),
    );
  }
  const template = {
    metadata: {
      labels: { ...metadata.labels, ...inputs.pod.labels },
      annotations: unlessEmpty(inputs.pod.annotations),
    },
    spec: jobPod(release, name, inputs, plan),
  };
  const annotations = unlessEmpty({ ...metadata.annotations, ...plan.annotations });
  const job = k8s.KubeJob.manifest({
    metadata: { ...metadata, annotations },
    spec: { ...plan.spec, template },
  });
  if (plan.schedule === undefined) return new ApiObject(objects, 'Job', job);
  const spec = {
    schedule: plan.schedule,
    timeZone: 'Etc/UTC',
    concurrencyPolicy: 'Forbid',
    jobTemplate: { spec: job.spec },
  };
  return new ApiObject(objects, 'CronJob', {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: job.metadata,
    spec,
  } as ApiObjectProps);
}

const unlessEmpty = (map: StringMap) => (Object.keys(map).length > 0 ? map : undefined);

const RUN_MOUNT: k8s.VolumeMount = { name: 'run', mountPath: '/run/redis' };

function jobPod(
  release: Release,
  configMap: string,
  inputs: JobSettings,
  plan: JobTemplate,
): k8s.PodSpec {
  const { credentials, encryption } = inputs.security;
  const password =
    credentials.itself && passwordVolume([{ user: 'default', secret: credentials.itself }]);
  const script: k8s.Container = {
    name: plan.component,
    image: release.image,
    imagePullPolicy: inputs.pod.imagePullPolicy,
    command: ['sh', `${SCRIPTS_PATH}/${plan.files[0]}`],
    env: [...identity(release), ...plan.env],
    resources: requirements(plan.field, plan.resources, {}),
    securityContext: containerSecurityContext(),
    volumeMounts: [
      ...[CONFIG_MOUNT, RUN_MOUNT],
      ...(password ? [PASSWORD_MOUNT] : []),
      ...(encryption.mount ? [encryption.mount] : []),
      ...(plan.mounts ?? []),
    ],
  };
  const { before = [], after = [] } = plan;
  const { nodeSelector, tolerations, priorityClassName } = inputs.placement;
  // `status` reads in the pod why a container has failed.
  const inOrder = [...before, script, ...after].map((each) => ({
    ...each,
    terminationMessagePolicy: 'FallbackToLogsOnError',
  }));
  return podSpec(inputs.pod, {
    restartPolicy: 'Never',
    ...{ nodeSelector, tolerations, priorityClassName },
    // Those before the last one end before the next one starts.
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

/** The name of a Job. Kubernetes uses it as a label, which has at most 63 characters, and a CronJob adds 11 of them. */
function jobName({ name }: Release, { component, schedule }: JobTemplate): string {
  const maximum = (schedule === undefined ? 62 : 51) - component.length;
  if (name.length <= maximum) return `${name}-${component}`;
  return refuse({
    prop: 'name',
    reason: `the name of the Job ${name}-${component} is too long for Kubernetes`,
    got: name,
    allowed: `at most ${maximum} characters with a ${component}`,
    fix: `set a shorter name, or leave the ${component} out`,
  });
}
