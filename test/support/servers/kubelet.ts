import { type ChildProcess, spawn } from 'node:child_process';
import {
  appendFileSync,
  closeSync,
  mkdirSync,
  openSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Namespace } from './namespace';

interface VariableSource {
  readonly fieldRef?: { fieldPath: string };
  readonly secretKeyRef?: { name: string; key: string };
  readonly configMapKeyRef?: { name: string; key: string };
}

/** The fields of a container in a manifest that matter here. */
export interface ContainerManifest {
  readonly name: string;
  readonly command: string[];
  readonly env?: { name: string; value?: string; valueFrom?: VariableSource }[];
  readonly volumeMounts?: { name: string; mountPath: string; subPath?: string }[];
  readonly resources?: { limits?: Record<string, string> };
  readonly startupProbe?: { exec?: { command: string[] } };
  readonly readinessProbe?: {
    exec?: { command: string[] };
    periodSeconds?: number;
    failureThreshold?: number;
  };
  readonly lifecycle?: { preStop: { exec: { command: string[] } } };
}

/** Where a pod runs, and what Kubernetes would give it. */
export interface PodContext {
  readonly network: Namespace;
  /** Its folder on this machine, for logs. */
  readonly folder: string;
  /** The folders of its volumes, by their names. */
  readonly volumes: Readonly<Record<string, string>>;
  /** Variables for the Services, and those that the test adds. */
  readonly environment: Readonly<Record<string, string>>;
  /** Where its programs are. */
  readonly path: string;
  readonly graceSeconds: number;
  /** The folder of a cgroup for a container, including its probes and hooks. */
  readonly cgroup?: (container: ContainerManifest) => string | undefined;
}

/**
 * A pod of a manifest, unchanged, with real processes: containers restart, probes and hooks run, as
 * a kubelet does it.
 */
export class Pod {
  readonly containers: readonly Container[];
  private stopping = false;

  constructor(
    readonly name: string,
    manifests: readonly ContainerManifest[],
    private readonly context: PodContext,
  ) {
    this.containers = manifests.map((manifest) => new Container(name, manifest, context));
    for (const container of this.containers) container.run();
    for (const container of this.containers) void this.runProbes(container);
  }

  container(name: string): Container {
    const found = this.containers.find((container) => container.name === name);
    if (found === undefined) throw new Error(`${this.name} has no container ${name}`);
    return found;
  }

  /** The time since which all its containers have been ready. Undefined if one is not. */
  get readySince(): number | undefined {
    const times = this.containers.map(({ readySince }) => readySince);
    if (this.stopping || !times.every((time) => time !== undefined)) return undefined;
    return Math.max(...times);
  }

  /** The folder of a volume. */
  volume(name: string): string {
    return this.context.volumes[name];
  }

  /** A deletion: the hooks, then SIGTERM, then SIGKILL after the grace period. */
  async stop(): Promise<void> {
    const end = Date.now() + this.context.graceSeconds * 1000;
    await this.terminate(end, () => end);
  }

  /** `kubectl delete --force`: the hooks get one second, and SIGKILL follows SIGTERM after two. */
  async forceStop(): Promise<void> {
    await this.terminate(Date.now() + 1000, () => Date.now() + 2000);
  }

  private async terminate(hooksEnd: number, killAt: () => number): Promise<void> {
    this.stopping = true;
    await Promise.all(
      this.containers.map(async (container) => {
        container.shouldRestart = false;
        const hook = container.manifest.lifecycle?.preStop.exec.command;
        if (hook)
          await Promise.race([
            container.exec(hook, this.context.graceSeconds),
            sleep(hooksEnd - Date.now(), undefined, { ref: false }),
          ]);
        container.end('TERM');
        const end = killAt();
        while (container.isUp && Date.now() < end) await sleep(10);
        container.end('KILL');
        while (container.isUp) await sleep(10);
      }),
    );
    this.context.network.end();
  }

  /** The end of the node: all processes are killed at once, without their hooks. */
  async crash(): Promise<void> {
    this.stopping = true;
    for (const container of this.containers) container.shouldRestart = false;
    // A container that is just starting has no process to signal yet.
    while (this.containers.some(({ isUp }) => isUp)) {
      for (const container of this.containers) container.end('KILL');
      await sleep(10);
    }
    this.context.network.end();
  }

  /**
   * Runs the startup probe every second until it succeeds, then the readiness probe at its own
   * period. A restart begins again.
   */
  private async runProbes(container: Container): Promise<void> {
    const { startupProbe, readinessProbe = {} } = container.manifest;
    const { exec, periodSeconds = 10, failureThreshold = 3 } = readinessProbe;
    const passes = async (command = ['true']) => (await container.exec(command)).code === 0;
    let failures = 0;
    for (let second = 0; startupProbe?.exec !== undefined && !this.stopping; second++) {
      if (container.isUp && !container.started) {
        container.started = await passes(startupProbe.exec.command);
        failures = 0;
      } else if (container.isUp && second % periodSeconds === 0) {
        failures = (await passes(exec?.command)) ? 0 : failures + 1;
      }
      const isReady = container.isUp && container.started && failures < failureThreshold;
      container.readySince = isReady ? (container.readySince ?? Date.now()) : undefined;
      await sleep(1000, undefined, { ref: false });
    }
  }
}

/**
 * The first line of the script that mounts the volumes, before it becomes the first process of the
 * container.
 */
const MOUNTING = 'set -e # mounting';

/** The first pause before a restart, and those that follow, as Kubernetes has them. */
const BACK_OFF = [0, 10_000, 20_000, 40_000];

/** A container: processes with process ids and mounts of their own. */
export class Container {
  /** Whether its startup probe has succeeded since its last start. */
  started = false;
  /** The time since which it has been ready. Without a startup probe, that is its start. */
  readySince?: number;
  /** Whether it starts again when it ends. */
  shouldRestart = true;
  restarts = 0;
  private main?: ChildProcess;
  /** For its next start. */
  readonly environment: NodeJS.ProcessEnv;
  readonly logFile: string;

  constructor(
    private readonly pod: string,
    readonly manifest: ContainerManifest,
    private readonly context: PodContext,
  ) {
    this.logFile = join(context.folder, `${manifest.name}.log`);
    this.environment = {
      PATH: process.env.PATH,
      ...context.environment,
      ...variables(pod, manifest, context.environment),
    };
  }

  get name(): string {
    return this.manifest.name;
  }

  get isUp(): boolean {
    return this.main !== undefined;
  }

  get log(): string {
    return readFileSync(this.logFile, 'utf8');
  }

  run(): void {
    const mounts = (this.manifest.volumeMounts ?? []).map(({ name, mountPath, subPath = '' }) => {
      const folder = join(this.context.volumes[name], subPath);
      mkdirSync(folder, { recursive: true });
      // On this machine, where it stays empty.
      if (!mountPath.startsWith('/run/')) mkdirSync(mountPath, { recursive: true });
      return `mkdir -p '${mountPath}' && mount --bind ${folder} '${mountPath}'`;
    });
    const enter = ['--pdeathsig', 'KILL', 'nsenter', '--target', this.context.network.pid, '--net'];
    const apart = ['unshare', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
    const script = [MOUNTING, 'mount -t tmpfs none /run', ...mounts, 'exec "$@"'].join('\n');
    const log = openSync(this.logFile, 'a');
    this.started = false;
    if (this.manifest.startupProbe?.exec === undefined) this.readySince = Date.now();
    this.main = spawn(
      'setpriv',
      [...enter, ...apart, 'sh', '-c', script, 'container', ...this.command(this.manifest.command)],
      {
        stdio: ['ignore', log, log],
        env: this.environment,
        cwd: '/',
      },
    );
    closeSync(log);
    this.main.once('exit', (code, signal) => {
      this.main = undefined;
      this.readySince = undefined;
      appendFileSync(
        this.logFile,
        `## ${this.pod} ${this.name} ended with ${signal ?? code} at ${new Date().toISOString()}\n`,
      );
      const pause = BACK_OFF[Math.min(this.restarts, BACK_OFF.length - 1)];
      const again = setTimeout(() => {
        if (this.shouldRestart) this.run();
      }, pause);
      again.unref();
      this.restarts += 1;
    });
  }

  /** Signals the container's first process, if that runs. */
  end(signal: 'TERM' | 'KILL'): void {
    const id = this.mainProcessId();
    try {
      if (id !== undefined) process.kill(Number(id), `SIG${signal}`);
    } catch {} // it has ended meanwhile
  }

  /**
   * A fault. TERM and KILL go to the container's first process. STOP and CONT go to its server.
   *
   * @throws if that process does not run, except for CONT: a master that hangs may have been ended
   */
  signal(signal: 'TERM' | 'KILL' | 'STOP' | 'CONT'): void {
    if (signal === 'CONT') {
      try {
        process.kill(Number(this.serverProcessId()), 'SIGCONT');
      } catch {}
      return;
    }
    const id = signal === 'STOP' ? this.serverProcessId() : this.mainProcessId();
    if (id === undefined) throw new Error(`${this.pod} ${this.name} does not run`);
    process.kill(Number(id), `SIG${signal}`);
  }

  /**
   * The server, which is the first process or a child of it.
   *
   * @throws if none runs
   */
  serverProcessId(): string {
    const main = this.mainProcessId();
    const read = (path: string) => {
      try {
        return readFileSync(path, 'utf8');
      } catch {
        return '';
      }
    };
    const children = read(`/proc/${main}/task/${main}/children`).trim().split(' ');
    // Not by `comm`: for a server that a wrapper starts through a loader, that is the loader's name.
    const server = [main, ...children].find((id) =>
      read(`/proc/${id}/cmdline`).split(/[ \0]/)[0].endsWith('-server'),
    );
    if (server === undefined) throw new Error(`${this.pod} ${this.name} runs no server`);
    return server;
  }

  /** Runs a command as `kubectl exec` does, by default for at most a minute. */
  async exec(
    command: readonly string[],
    seconds = 60,
  ): Promise<{ code: number | null; output: string }> {
    const id = this.mainProcessId();
    if (id === undefined) return { code: null, output: 'the container does not run' };
    const child = spawn(
      'nsenter',
      ['--target', id, '--net', '--mount', '--pid', ...this.command(command)],
      {
        env: this.environment,
        timeout: seconds * 1000,
      },
    );
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (data) => (output += data));
    const code = await new Promise<number | null>((resolve) => child.once('close', resolve));
    return { code, output };
  }

  /** Runs the command with the container's PATH, not the test's, and in its cgroup. */
  private command(words: readonly string[]): string[] {
    const cgroup = this.context.cgroup?.(this.manifest);
    const command = ['env', `PATH=${this.context.path}`, ...words];
    if (cgroup === undefined) return command;
    return ['sh', '-c', 'echo 0 > "$0/cgroup.procs" && exec "$@"', cgroup, ...command];
  }

  /**
   * The id of the main process, which `unshare` starts; undefined until the process has its mounts.
   */
  private mainProcessId(): string | undefined {
    const outer = this.main?.pid;
    if (outer === undefined) return undefined;
    try {
      const inner = readFileSync(`/proc/${outer}/task/${outer}/children`, 'utf8').trim();
      // The command is empty while the process changes to another program, and also when that is
      // the script that mounts.
      const command = inner === '' ? '' : readFileSync(`/proc/${inner}/cmdline`, 'utf8');
      return command === '' || command.includes(MOUNTING) ? undefined : inner;
    } catch {
      return undefined;
    }
  }
}

/**
 * The variables of a container. Texts like `$(REDIS_0_SERVICE_HOST)` become values, as Kubernetes
 * does it.
 */
export function variables(
  pod: string,
  { env = [] }: Pick<ContainerManifest, 'env'>,
  given: Readonly<Record<string, string>>,
): Record<string, string> {
  const known: Record<string, string> = { ...given };
  for (const { name, value, valueFrom } of env) {
    if (value !== undefined)
      known[name] = value.replaceAll(/\$\((\w+)\)/g, (text, other) => known[other] ?? text);
    else if (valueFrom) known[name] = readSource(pod, valueFrom, given) ?? '';
  }
  return known;
}

function readSource(
  pod: string,
  { fieldRef, secretKeyRef, configMapKeyRef }: VariableSource,
  given: Readonly<Record<string, string>>,
): string | undefined {
  if (secretKeyRef) return given[`SECRET ${secretKeyRef.name} ${secretKeyRef.key}`];
  if (configMapKeyRef) return given[`CONFIGMAP ${configMapKeyRef.name} ${configMapKeyRef.key}`];
  if (fieldRef?.fieldPath === 'metadata.name') return pod;
  if (fieldRef?.fieldPath === 'metadata.namespace') return 'shop';
  return given[`FIELD ${fieldRef?.fieldPath}`];
}

/** Writes files into a folder that exists or not. */
export function writeFiles(
  folder: string,
  files: Readonly<Record<string, string>>,
  mode?: number,
): string {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode });
  }
  mkdirSync(folder, { recursive: true });
  return folder;
}
