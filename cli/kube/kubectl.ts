import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { CommandError } from '../errors';
import type { KubeObject, Resource, Resources } from './objects';
import { stripLogPrefix } from './pods';

export interface RunOptions {
  readonly input?: string | Buffer | Readable;
  /** Receives standard output, which is then not returned. Closed when the command ends. */
  readonly output?: Writable;
  /** Receives each line of standard output as it arrives; nothing is returned. */
  readonly onLine?: (line: string) => void;
  /**
   * The timeout in seconds; `Infinity` for none.
   *
   * @default 60
   */
  readonly seconds?: number;
  /** Stops kubectl. */
  readonly signal?: AbortSignal;
}

export interface ExecOptions extends RunOptions {
  /** @default redis */
  readonly container?: string;
}

export type Failure =
  | 'no kubectl'
  | 'unreachable'
  | 'timeout'
  | 'forbidden'
  | 'not found'
  | 'invalid'
  /** The `exec` command ran and failed. */
  | 'command'
  | 'other';

/** A kubectl failure, with a one-sentence message. */
export class KubectlError extends CommandError {
  public constructor(
    public readonly failure: Failure,
    message: string,
    public readonly stderr = '',
    public readonly stdout = '',
  ) {
    super(message, failure === 'invalid' ? 2 : 1);
  }

  /** The exit code of the command that `exec` ran in the pod. */
  public get podExitCode(): number | undefined {
    return Number(POD_EXIT.exec(this.stderr)?.[1]) || undefined;
  }
}

const POD_EXIT = /^command terminated with exit code (\d+)/m;

/** Something that kubectl could not read. */
export interface ReadError {
  readonly subject: string;
  readonly failure: Failure;
  readonly message: string;
  /** Whether the result is complete enough without it. */
  readonly isOptional: boolean;
}

/** Collects the failures of reads that a command can do without. */
export class ReadErrors {
  public readonly list: ReadError[] = [];

  public attempt<T>(subject: string, read: Promise<T>, isOptional = false): Promise<T | undefined> {
    return read.catch((error) => {
      if (!(error instanceof KubectlError)) throw error;
      this.list.push({ subject, failure: error.failure, message: error.message, isOptional });
      return undefined;
    });
  }
}

interface KubeConfig {
  readonly contexts?: { name?: string; context?: { namespace?: string } }[];
}

const running = new Set<ChildProcess>();

/** Stops every kubectl that this process has started. */
export function stopKubectl(): void {
  for (const child of running) child.kill();
}

/** The user's kubectl, for one cluster and namespace. Every method throws a KubectlError. */
export class Kubectl {
  public constructor(
    public readonly flags: {
      readonly context?: string;
      readonly kubeconfig?: string;
      readonly namespace?: string;
    } = {},
  ) {}

  /** The same cluster with another namespace; undefined for the context's default. */
  public in(namespace: string | undefined): Kubectl {
    return new Kubectl({ ...this.flags, namespace });
  }

  /** The context and the namespace that commands target. */
  public async target(): Promise<{ readonly context: string; readonly namespace: string }> {
    // In a pod, kubectl uses the service account and has no context.
    const config = await this.json<KubeConfig>(['config', 'view', '--minify']).catch(
      unless('other'),
    );
    const [{ name = 'in-cluster', context = {} } = {}] = config?.contexts ?? [];
    return { context: name, namespace: this.flags.namespace ?? context.namespace ?? 'default' };
  }

  /** The objects of one or more kinds. */
  public async list<R extends Resource>(kinds: R | readonly R[], ...flags: string[]) {
    return listItems<Resources[R]>(await this.json(['get', String(kinds), ...flags]));
  }

  /** One object, or undefined if it does not exist. */
  public get<R extends Resource>(kind: R, name: string, ...flags: string[]) {
    return this.json<Resources[R]>(['get', kind, name, '--ignore-not-found', ...flags]);
  }

  /** The names of a Secret's keys. Its values never leave kubectl. */
  public async secretKeys(name: string): Promise<string[] | undefined> {
    const template = '--output=go-template=keys:{{range $key, $_ := .data}} {{$key}}{{end}}';
    const [mark, ...keys] = (await this.run(['get', 'secret', name, template])).split(' ');
    return mark === 'keys:' ? keys : undefined;
  }

  /** Applies objects, and returns them as the API server stored them. */
  public apply(items: readonly object[], ...flags: string[]): Promise<KubeObject[]> {
    return this.send(items, 'apply', ...flags);
  }

  /** Passes objects to a command such as `replace`, and returns those that it prints. */
  public async send(items: readonly object[], ...command: string[]): Promise<KubeObject[]> {
    const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
    const text = await this.run([...command, '--filename=-', '--output=json'], { input });
    // `replace` prints one object after another, instead of a list.
    const documents = text.split(/(?<=^\})\n/m).filter((each) => each.trim() !== '');
    return documents.flatMap((each) => listItems<KubeObject>(JSON.parse(each)));
  }

  /** Deletes objects such as `pod/redis-0`, if they exist. Waits, unless `--wait=false`. */
  public async delete(references: readonly string[], ...flags: string[]): Promise<void> {
    if (references.length === 0) return;
    await this.run(['delete', ...references, '--ignore-not-found', ...flags], { seconds: 600 });
  }

  /** Runs kubectl when this process exits, as on Ctrl-C. Returns a function that cancels it. */
  public runAtExit(...args: string[]): () => void {
    const run = () =>
      spawnSync('kubectl', this.withFlags(args), { stdio: 'ignore', timeout: 15_000 });
    process.on('exit', run);
    return () => process.off('exit', run);
  }

  /** Runs a command in a container, by default `redis`, and returns its standard output. */
  public exec(
    pod: string,
    command: readonly string[],
    { container = 'redis', ...options }: ExecOptions = {},
  ): Promise<string> {
    const stdin = options.input === undefined ? [] : ['--stdin'];
    return this.run(['exec', pod, `--container=${container}`, ...stdin, '--', ...command], options);
  }

  public logs(pod: string, container: string, ...flags: string[]): Promise<string> {
    return this.run(['logs', pod, `--container=${container}`, ...flags]);
  }

  /** What kubectl prints with `--output=json`; undefined if it prints nothing. */
  public async json<T>(args: readonly string[], options?: RunOptions): Promise<T | undefined> {
    const text = await this.run([...args, '--output=json'], options);
    return text.trim() === '' ? undefined : JSON.parse(text);
  }

  /** Runs kubectl, and returns its standard output. */
  public async run(args: readonly string[], options: RunOptions = {}): Promise<string> {
    const { input, output, onLine, signal, seconds = 60 } = options;
    const child = spawn('kubectl', this.withFlags(args));
    const stop = () => child.kill();
    const [stdout, stderr]: Buffer[][] = [[], []];
    child.stderr.on('data', (chunk) => stderr.push(chunk));
    if (output === undefined && onLine === undefined)
      child.stdout.on('data', (chunk) => stdout.push(chunk));
    if (onLine) createInterface({ input: child.stdout }).on('line', onLine);

    // If kubectl stops reading, its exit code says why. An error on our side must not look like
    // EOF.
    let streamError: unknown;
    const fail = (error: unknown) => {
      streamError = error;
      stop();
    };
    child.stdin.on('error', () => {});
    if (typeof input === 'object' && 'pipe' in input) input.on('error', fail).pipe(child.stdin);
    else child.stdin.end(input);
    const written = output && pipeline(child.stdout, output).catch(fail);

    let isLate = false;
    const expire = () => {
      isLate = true;
      stop();
    };
    const timer = Number.isFinite(seconds) ? setTimeout(expire, seconds * 1000) : undefined;
    signal?.addEventListener('abort', stop);
    const code = await waitForExit(child).finally(() => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', stop);
    });
    await written;
    if (streamError) throw streamError;
    const [out, errors] = [stdout, stderr].map((chunks) => Buffer.concat(chunks).toString());
    if (code === 0) return out;
    const [failure, message]: [Failure, string] = isLate
      ? ['timeout', `kubectl ${args[0]} got no answer within ${seconds} seconds`]
      : classifyError(errors);
    throw new KubectlError(failure, message, errors, out);
  }

  /** Runs kubectl on the standard streams of this process, and returns its exit code. */
  public attach(args: readonly string[]): Promise<number> {
    return waitForExit(spawn('kubectl', this.withFlags(args), { stdio: 'inherit' }));
  }

  private withFlags(args: readonly string[]): string[] {
    const flags = Object.entries(this.flags).filter(([, value]) => value !== undefined);
    return [...flags.map(([name, value]) => `--${name}=${value}`), ...args];
  }
}

/** For `catch`: turns these kubectl failures (by default, all) into undefined. */
export const unless =
  (...failures: Failure[]) =>
  (error: unknown): undefined => {
    if (!(error instanceof KubectlError)) throw error;
    if (failures.length > 0 && !failures.includes(error.failure)) throw error;
    return undefined;
  };

/** For `catch`: puts the message of a failed kubectl or script into a sentence. */
export const explain =
  (sentence: (reason: string) => string) =>
  (error: unknown): never => {
    if (!(error instanceof KubectlError)) throw error;
    throw new CommandError(sentence(error.message));
  };

/** kubectl prints a list, a single object, or nothing. */
const listItems = <T>(output: (T & { items?: T[] }) | undefined): T[] =>
  output === undefined ? [] : (output.items ?? [output]);

function waitForExit(child: ChildProcess): Promise<number> {
  running.add(child);
  return new Promise<number>((resolve, reject) => {
    child.on('close', (code) => resolve(code ?? 1));
    child.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      const missing = 'kubectl is not in the PATH: see https://kubernetes.io/docs/tasks/tools/';
      reject(new KubectlError('no kubectl', code === 'ENOENT' ? missing : message));
    });
  }).finally(() => running.delete(child));
}

function classifyError(stderr: string): [Failure, string] {
  // kubectl logs each retry before it prints its conclusion.
  const lines = stderr.split('\n').filter((line) => line.trim() && !/^[EIW]\d{4} /.test(line));
  const last = (lines.at(-1) ?? 'it failed without a message').trim();
  const exit = POD_EXIT.exec(last);
  if (exit)
    return [
      'command',
      stripLogPrefix(lines.at(-2) ?? `the command in the pod exited with ${exit[1]}`),
    ];

  // For rejected objects, kubectl prints the entire objects before the reason.
  const refused = [...stderr.matchAll(/\w+ "[^"]*" is invalid: .*/g)].map(([text]) => `  ${text}`);
  if (refused.length > 0) return ['invalid', `Kubernetes refuses:\n${refused.join('\n')}`];

  const denied = /User "([^"]*)" cannot (\w+) resource "([^"]*)"(?:.* namespace "([^"]*)")?/;
  const [, user, verb, resource, namespace] = denied.exec(stderr) ?? [];
  if (user !== undefined) {
    const where = namespace ? ` in the namespace ${namespace}` : '';
    return ['forbidden', `${user} is not allowed to ${verb} ${resource}${where}`];
  }
  const reason = last.replace(/^(error|Error from server( \(\w+\))?): /, '');
  if (/\(Forbidden\)/.test(last)) return ['forbidden', reason];
  if (/\(NotFound\)/.test(last)) return ['not found', reason];
  if (/You must be logged in/.test(last))
    return ['unreachable', 'the cluster rejects your credentials: log in again'];
  if (/Unable to connect to the server|connection to the server .* was refused/.test(last)) {
    const cause = reason.replace(/^Unable to connect to the server: | - did you specify.*/g, '');
    return ['unreachable', `cannot reach the cluster (${cause}): check --context and --kubeconfig`];
  }
  return ['other', `kubectl: ${reason}`];
}
