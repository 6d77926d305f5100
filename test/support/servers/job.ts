import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { programFolder } from './engines';
import { type ContainerManifest, type Pod, writeFiles } from './kubelet';
import { until } from './poll';
import { JOB, type LocalWorkloads } from './workloads';

// Runs the pod of a rendered Job or CronJob once: its containers in order, until one fails.
//
//   const claims = { backups: folder };   // for BackupStore.volume('backups')
//   expect(await runJob(release, 'backup', { claims })).toMatchObject({ code: 0 });
//   expect(await runJob(newRelease, 'restore', { claims })).toMatchObject({ code: 0 });

export type Component = 'backup' | 'restore' | 'copy' | 'verification' | 'adopt';

export interface JobOptions {
  /** The folders of PVCs, by claim name. @default - each PVC is empty */
  readonly claims?: Readonly<Record<string, string>>;
  /** Folders that replace volumes, by volume name. */
  readonly volumes?: Readonly<Record<string, string>>;
  /** The containers to run. @default - all */
  readonly only?: readonly string[];
  /** Replaces the values of environment variables that a container has. */
  readonly env?: Readonly<Record<string, string>>;
  /** More environment variables for each container. */
  readonly addedEnv?: Readonly<Record<string, string>>;
  /** Replaces each container's command, as in a helper pod of the command line. */
  readonly command?: readonly string[];
  /** Stands for the cluster's CA certificate, which tells clusters apart. @default 'east' */
  readonly cluster?: string;
  /** The name of the Job, as in `kubectl create job`. @default - that of the manifest */
  readonly name?: string;
  /** The deadline of each container. @default 90 */
  readonly seconds?: number;
}

export interface JobResult {
  /** The exit code of the last container that ran. */
  readonly code: number;
  /** The logs of all containers that ran. */
  readonly log: string;
  /** The termination message of that container, if it has a file of its own for it. */
  readonly message?: string;
}

export interface RunningJob {
  /** The logs so far. */
  log(): string;
  /** Kills the pod, as the loss of its node does. */
  crash(): Promise<void>;
  readonly ended: Promise<JobResult>;
}

type JobContainer = ContainerManifest & { image: string; terminationMessagePath?: string };

export function runJob(
  release: LocalWorkloads,
  component: Component,
  options: JobOptions = {},
): Promise<JobResult> {
  return startJob(release, component, options).ended;
}

export function startJob(
  release: LocalWorkloads,
  component: Component,
  options: JobOptions = {},
): RunningJob {
  const name = `${release.name}-${component}`;
  const job =
    component === 'backup'
      ? release.manifest('CronJob', name).spec.jobTemplate
      : release.manifest('Job', name);
  const { spec } = job.spec.template;
  const shared = sharedFolders(release, spec.volumes, options);
  const volumes = spec.volumes.filter((volume: { name: string }) => !(volume.name in shared));
  const containers: JobContainer[] = [...(spec.initContainers ?? []), ...spec.containers].filter(
    (container) => options.only?.includes(container.name) ?? true,
  );
  const started: { pod: Pod; name: string }[] = [];
  const log = () => started.map(({ pod, name }) => pod.container(name).log).join('');

  async function run(manifest: JobContainer): Promise<JobResult> {
    const pod = release.run(
      `${options.name ?? name}-x7k2p`,
      JOB,
      { ...spec, containers: [adapted(release, manifest, options)], volumes },
      shared,
    );
    started.push({ pod, name: manifest.name });
    const container = pod.container(manifest.name);
    container.shouldRestart = false;
    const hasEnded = () => !container.isUp;
    await until(`the end of ${manifest.name}`, options.seconds ?? 90, hasEnded, log, 20).finally(
      () => pod.crash(),
    );
    const code = Number(/ended with (\d+) at \S+\n$/.exec(container.log)?.[1] ?? 137);
    const file = join(shared.backup ?? '', basename(manifest.terminationMessagePath ?? 'none'));
    return { code, log: log(), message: existsSync(file) ? readFileSync(file, 'utf8') : undefined };
  }

  async function runAll(): Promise<JobResult> {
    let result = await run(containers[0]);
    for (const container of containers.slice(1))
      if (result.code === 0) result = await run(container);
    return result;
  }

  return { log, crash: async () => started.at(-1)?.pod.crash(), ended: runAll() };
}

interface Volume {
  readonly name: string;
  readonly emptyDir?: object;
  readonly configMap?: { name: string };
  readonly persistentVolumeClaim?: { claimName: string };
}

/** The volumes that outlive a container, or that the cluster provides. */
function sharedFolders(
  release: LocalWorkloads,
  volumes: readonly Volume[],
  { claims = {}, cluster = 'east', volumes: given }: JobOptions,
): Record<string, string> {
  const fresh = () => mkdtempSync(join(release.folder, 'job-'));
  const folders = volumes.flatMap(({ name, emptyDir, configMap, persistentVolumeClaim: claim }) => {
    if (claim) return [[name, claims[claim.claimName] ?? fresh()]];
    if (configMap?.name === 'kube-root-ca.crt')
      return [[name, writeFiles(fresh(), { 'ca.crt': cluster })]];
    return emptyDir ? [[name, fresh()]] : [];
  });
  return { ...Object.fromEntries(folders), ...given };
}

function adapted(
  release: LocalWorkloads,
  container: JobContainer,
  { env = {}, addedEnv = {}, command = container.command }: JobOptions,
): JobContainer {
  const path = container.image.includes('rclone') ? ['env', `PATH=${rcloneImage(release)}`] : [];
  const replaced = (container.env ?? []).map(({ name, ...rest }) =>
    name in env ? { name, value: env[name] } : { name, ...rest },
  );
  const added = Object.entries(addedEnv).map(([name, value]) => ({ name, value }));
  return { ...container, command: [...path, ...command], env: [...replaced, ...added] };
}

/** The programs of rclone's image, which is Alpine: BusyBox and rclone. */
function rcloneImage(release: LocalWorkloads): string {
  const folder = join(release.folder, 'rclone-image');
  if (existsSync(folder)) return folder;
  const rclone = programFolder('rclone');
  if (rclone === undefined) throw new Error('install rclone 1.65 or newer');
  mkdirSync(folder);
  execFileSync('busybox', ['--install', '-s', folder]);
  symlinkSync(join(rclone, 'rclone'), join(folder, 'rclone'));
  return folder;
}
