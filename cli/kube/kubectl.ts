import { type ChildProcess, type ChildProcessByStdio, spawn, spawnSync } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { Semaphore } from 'es-toolkit/promise';
import { onExit } from '../interruption';
import { isPlainName, printable } from '../untrusted-text';
import { ignoreFailure, KubectlError, toKubectlError, toTimeoutError } from './kubectl-error';
import { releaseName } from './manifest';
import type { KubeObject, Resource, Resources } from './objects';
import { parseWithoutQuotedValues } from './runtime-messages';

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
  /** Lets the user answer kubectl: it gets our standard input, and its standard error goes here. */
  readonly prompts?: Writable;
}

export interface ExecOptions extends RunOptions {
  /** @default redis */
  readonly container?: string;
}

const DEFAULT_TIMEOUT_SECONDS = 60;

/**
 * Bounds the queries that run at once. Each takes up to a second of CPU, so on a small machine,
 * dozens would all time out together. Other commands can wait for each other, and are not bounded.
 */
const QUERIES = { verbs: ['get', 'auth', 'api-resources'], slots: new Semaphore(6) };

/**
 * The defaults of kubectl that our commands rely on, and that a user's kuberc can change. For
 * example, an interactive `delete` without a terminal deletes nothing, and exits with 0.
 * `KUBERC=off` would also turn off the user's policy for credential plugins.
 */
const STOCK_DEFAULTS: { readonly [command: string]: object | undefined } = {
  apply: { 'server-side': false, 'force-conflicts': false, force: false, 'dry-run': 'none' },
  delete: {
    interactive: false,
    wait: true,
    cascade: 'background',
    'dry-run': 'none',
    // A master needs its pod's whole grace period to hand over.
    'grace-period': -1,
    now: false,
    force: false,
  },
};

/** The line break after a `}` that is not indented, which ends a pretty-printed JSON document. */
const DOCUMENT_END = /(?<=^\})\n/m;

interface KubeConfig {
  readonly contexts?: { name?: string; context?: { namespace?: string } }[];
  readonly users?: { user?: { exec?: object } }[];
}

type KubectlProcess = ChildProcessByStdio<Writable | null, Readable, Readable>;

/** The user's kubectl, for one cluster and namespace. A failure is thrown as a KubectlError. */
export class Kubectl {
  /** @param logIn is awaited before each command */
  public constructor(
    public readonly flags: {
      readonly context?: string;
      readonly kubeconfig?: string;
      readonly namespace?: string;
    } = {},
    private readonly logIn?: () => Promise<void>,
  ) {}

  /** The same cluster with another namespace; undefined for the context's default. */
  public in(namespace: string | undefined): Kubectl {
    return new Kubectl({ ...this.flags, namespace }, this.logIn);
  }

  /** The current context of the kubeconfig, with its user. */
  public config(options?: RunOptions): Promise<KubeConfig | undefined> {
    return this.json(['config', 'view', '--minify'], options);
  }

  /** The context and the namespace that commands target. */
  public async target(): Promise<{ readonly context: string; readonly namespace: string }> {
    // In a pod, kubectl uses the service account and has no context.
    const config = await this.config().catch(ignoreFailure('other'));
    const current = config?.contexts?.[0];
    return {
      context: current?.name ?? 'in-cluster',
      namespace: this.flags.namespace ?? current?.context?.namespace ?? 'default',
    };
  }

  /** The objects of one or more kinds. */
  public async list<R extends Resource>(kinds: R | readonly R[], ...flags: string[]) {
    return listItems<Resources[R]>(await this.json(['get', String(kinds), ...flags]));
  }

  /** One object, or undefined if it does not exist. */
  public async get<R extends Resource>(kind: R, name: string, ...flags: string[]) {
    checkName(name);
    return (await this.list(kind, name, '--ignore-not-found', ...flags)).at(0);
  }

  /** False also if the user may not read the object. */
  public isMissing(kind: Resource, name: string): Promise<boolean> {
    return this.get(kind, name).then(
      (object) => object === undefined,
      (error) => ignoreFailure('forbidden')(error) ?? false,
    );
  }

  /** The names of a Secret's keys; undefined if it does not exist. Its values stay in kubectl. */
  public async secretKeys(name: string): Promise<string[] | undefined> {
    checkName(name);
    const template = '--output=go-template=keys:{{range $key, $_ := .data}} {{$key}}{{end}}';
    const reading = this.run(['get', 'secret', name, template]);
    // The output is `keys: password user`.
    const output = await reading.catch(ignoreFailure('not found'));
    return output?.split(' ').slice(1);
  }

  /** Applies objects, and returns them as the API server stored them. */
  public apply(items: readonly object[], ...flags: string[]): Promise<KubeObject[]> {
    return this.send(items, 'apply', ...flags);
  }

  /** Passes objects to a command such as `replace`, and returns those that it prints. */
  public async send(items: readonly object[], ...command: string[]): Promise<KubeObject[]> {
    if (items.length === 0) return [];
    const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
    const seconds = DEFAULT_TIMEOUT_SECONDS + items.length; // kubectl sends one after another
    const text = await this.run([...command, '--filename=-', '--output=json'], { input, seconds });
    // `replace` prints one object after another, instead of a list.
    const documents = text.split(DOCUMENT_END).filter((document) => document.trim() !== '');
    return documents.flatMap((document) => listItems<KubeObject>(JSON.parse(document)));
  }

  /** Deletes objects such as `pod/redis-0`, if they exist. Waits, unless `--wait=false`. */
  public async delete(references: readonly string[], ...flags: string[]): Promise<void> {
    if (references.length === 0) return;
    await this.run(['delete', ...references, '--ignore-not-found', ...flags], { seconds: 600 });
  }

  /** Runs kubectl when this process exits, as on Ctrl-C. Returns a function that cancels it. */
  public runAtExit(...args: string[]): () => void {
    return onExit(() =>
      spawnSync('kubectl', this.withFlags(args), { stdio: 'ignore', timeout: 15_000 }),
    );
  }

  /** Runs a command in a container, by default `redis`, and returns its standard output. */
  public async exec(
    pod: string,
    command: readonly string[],
    { container = 'redis', ...options }: ExecOptions = {},
  ): Promise<string> {
    checkName(pod);
    const stdin = options.input === undefined ? [] : ['--stdin'];
    return this.run(['exec', pod, `--container=${container}`, ...stdin, '--', ...command], options);
  }

  public async logs(pod: string, container: string, ...flags: string[]): Promise<string> {
    checkName(pod);
    return this.run(['logs', pod, `--container=${container}`, ...flags]);
  }

  /** What kubectl prints with `--output=json`; undefined if it prints nothing. */
  public async json<T>(args: readonly string[], options?: RunOptions): Promise<T | undefined> {
    const text = await this.run([...args, '--output=json'], options);
    return text.trim() === '' ? undefined : parseWithoutQuotedValues<T>(text);
  }

  /** Runs kubectl, and returns its standard output. */
  public async run(args: readonly string[], options: RunOptions = {}): Promise<string> {
    await this.logIn?.();
    if (!QUERIES.verbs.includes(args[0])) return this.spawn(args, options);
    await QUERIES.slots.acquire();
    return this.spawn(args, options).finally(() => QUERIES.slots.release());
  }

  private async spawn(args: readonly string[], options: RunOptions): Promise<string> {
    const { signal, seconds = DEFAULT_TIMEOUT_SECONDS } = options;
    const stdin = options.prompts ? 'inherit' : 'pipe';
    const child = spawn('kubectl', this.withFlags(args), { stdio: [stdin] }) as KubectlProcess;
    const finishStreams = connectStreams(child, options);

    const stop = () => kill(child);
    let hasTimedOut = false;
    const onTimeout = () => {
      hasTimedOut = true;
      stop();
    };
    const timer = Number.isFinite(seconds) ? setTimeout(onTimeout, seconds * 1000) : undefined;
    signal?.addEventListener('abort', stop);
    const code = await waitForExit(child).finally(() => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', stop);
    });

    const { stdout, stderr } = await finishStreams();
    if (code === 0) return stdout;
    if (hasTimedOut) throw toTimeoutError(args[0], seconds, { stderr, stdout });
    throw toKubectlError(stderr, stdout);
  }

  /** Runs kubectl on the standard streams of this process, and returns its exit code. */
  public attach(args: readonly string[]): Promise<number> {
    return waitForExit(spawn('kubectl', this.withFlags(args), { stdio: 'inherit' }));
  }

  private withFlags(args: readonly string[]): string[] {
    // The last value of a flag wins, so `args` can override a default.
    return [...formatFlags({ ...this.flags, ...STOCK_DEFAULTS[args[0]] }), ...args];
  }
}

/**
 * Kubernetes does not validate references such as a volume's `secretName`. With the name
 * `--server=URL`, kubectl would send the user's token there.
 */
function checkName(name: string): void {
  if (isPlainName(name)) return;
  throw new KubectlError(
    'not found',
    `"${printable(String(name))}" is not a valid name: it must begin with a letter or a digit, ` +
      'and have no slash. Correct the object that contains it',
  );
}

/** Checks the fields of a release's object that become arguments and file names. */
export function checkIdentity(object: KubeObject): void {
  const release = releaseName(object);
  if (release === undefined) return;
  const { name, namespace } = object.metadata;
  for (const word of [release, object.kind, name, namespace || 'default']) checkName(word);
}

/** `--name=value` for each flag that has a value. */
export function formatFlags(flags: object): string[] {
  return Object.entries(flags)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `--${name}=${value}`);
}

/**
 * Feeds kubectl its input, and passes on or collects what it prints.
 *
 * @returns a function to call after kubectl has exited. It returns the collected text, or throws
 * the error of the caller's `input` or `output` stream.
 */
function connectStreams(
  child: KubectlProcess,
  { input, output, onLine, prompts }: RunOptions,
): () => Promise<{ stdout: string; stderr: string }> {
  const stdout: Buffer[] = [];
  const stderr: Buffer[] = [];
  child.stderr.on('data', (chunk) => stderr.push(chunk));
  if (prompts) child.stderr.pipe(prompts, { end: false });
  if (output === undefined && onLine === undefined)
    child.stdout.on('data', (chunk) => stdout.push(chunk));
  if (onLine) createInterface({ input: child.stdout }).on('line', onLine);

  // If a caller's stream fails, kill kubectl, or it would treat partial input as complete.
  let streamError: unknown;
  const fail = (error: unknown) => {
    streamError = error;
    kill(child);
  };
  if (child.stdin) {
    // Writing fails if kubectl has stopped reading. Its exit code then says why.
    child.stdin.on('error', () => {});
    const isStream = typeof input === 'object' && 'pipe' in input;
    if (isStream) input.on('error', fail).pipe(child.stdin);
    else child.stdin.end(input);
  }
  const written = output && pipeline(child.stdout, output).catch(fail);

  return async () => {
    await written;
    if (streamError) throw streamError;
    return { stdout: Buffer.concat(stdout).toString(), stderr: Buffer.concat(stderr).toString() };
  };
}

/** kubectl prints a list, a single object, or nothing. */
function listItems<T>(output: (T & { items?: T[] }) | undefined): T[] {
  if (output === undefined) return [];
  const items = output.items ?? [output];
  for (const item of items) checkIdentity(item as KubeObject);
  return items;
}

/** A credential plugin outlives kubectl, and would keep its standard error open. */
function kill(child: KubectlProcess): void {
  child.kill();
  child.stderr.destroy();
}

function waitForExit(child: ChildProcess): Promise<number> {
  const cancel = onExit(() => child.kill());
  return new Promise<number>((resolve, reject) => {
    child.on('close', (code) => resolve(code ?? 1));
    child.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      const missing = 'kubectl is not in the PATH: see https://kubernetes.io/docs/tasks/tools/';
      reject(new KubectlError('no kubectl', code === 'ENOENT' ? missing : message));
    });
  }).finally(cancel);
}
