import { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { Session } from '../../../cli/session';
import type { Manifest } from '../manifests';

// A scripted stand-in for kubectl.

const childProcess = jest.requireActual<typeof import('node:child_process')>('node:child_process');
const realSpawn = childProcess.spawn;
afterEach(() => jest.restoreAllMocks());

export interface Call {
  /** The arguments without the flags before the command, such as --namespace. */
  readonly args: readonly string[];
  /** The same, joined by spaces. */
  readonly line: string;
  readonly flags: { readonly [name: string]: string | undefined };
  readonly input: string;
  /** Writes to standard output before the call ends. */
  print(text: string): void;
}

/** Text is printed, an array becomes a List, another object JSON, and an Error a failure. */
export type Answer = string | Buffer | object | Error | undefined;
export type Script = (call: Call) => Answer | Promise<Answer>;

export const failed = (stderr: string) => new Error(stderr);

/** An answer: a command in a pod prints this, the rest is lost, and kubectl exits with 0. */
export class CutOff {
  constructor(readonly stdout: string | Buffer) {}
}

export const forbidden = (verb: string, resource: string) =>
  failed(
    `Error from server (Forbidden): ${resource} is forbidden: User "jo" ` +
      `cannot ${verb} resource "${resource}" in API group "" in the namespace "shop"\n`,
  );

/** Answers one call. The kubeconfig has the context `prod`, with the namespace `shop`. */
export async function answer(
  script: Script,
  words: readonly string[],
  input: string,
  print: Call['print'],
): Promise<{ stdout: string | Buffer; stderr: string; code: number }> {
  const start = words.findIndex((word) => !word.startsWith('--'));
  const flags = Object.fromEntries(words.slice(0, start).map((word) => word.slice(2).split('=')));
  const args = words.slice(start);
  const reply =
    args[0] === 'config'
      ? { contexts: [{ name: flags.context ?? 'prod', context: { namespace: 'shop' } }] }
      : await (async () => script({ args, line: args.join(' '), flags, input, print }))().catch(
          (error) => error,
        );
  if (reply instanceof Error)
    return { stdout: (reply as { stdout?: string }).stdout ?? '', stderr: reply.message, code: 1 };
  if (reply instanceof CutOff) return { stdout: reply.stdout, stderr: '', code: 0 };
  const isText = reply === undefined || typeof reply === 'string' || Buffer.isBuffer(reply);
  const stdout = isText ? reply : JSON.stringify(Array.isArray(reply) ? { items: reply } : reply);
  return { stdout: withEndMark(args, stdout ?? ''), stderr: '', code: 0 };
}

/** Adds what the shell of `execWhole` prints after its command. */
function withEndMark(args: readonly string[], stdout: string | Buffer): string | Buffer {
  const endMark = args.find((word) => word.startsWith('end-of-output-'));
  if (endMark === undefined) return stdout;
  return Buffer.concat([Buffer.from(stdout), Buffer.from(endMark)]);
}

/** Lets the script answer every kubectl of this test, and returns the list of the calls. */
export function fakeKubectl(script: Script): Call[] {
  const calls: Call[] = [];
  const recorded: Script = (call) => {
    calls.push(call);
    return script(call);
  };
  const spawn = (_: string, words: readonly string[], options?: { stdio?: string }) => {
    const [stdin, stdout, stderr] = [new PassThrough(), new PassThrough(), new PassThrough()];
    const events = new EventEmitter();
    const kill = () => events.emit('close', null);
    (options?.stdio === 'inherit' ? Promise.resolve('') : text(stdin))
      .then((input) => answer(recorded, words, input, (line) => stdout.write(line)))
      .then((result) => {
        stdout.end(result.stdout);
        stderr.end(result.stderr);
        setImmediate(() => events.emit('close', result.code));
      });
    return Object.assign(events, { stdin, stdout, stderr, kill });
  };
  const spawnAny = (...args: Parameters<typeof spawn>) =>
    args[0] === 'kubectl' ? spawn(...args) : Reflect.apply(realSpawn, childProcess, args);
  jest.spyOn(childProcess, 'spawn').mockImplementation(spawnAny as never);
  return calls;
}

/** Whether an object has the labels in a call's `--selector`, if it has one. */
export function isSelected({ args }: Call, { metadata: { labels = {} } }: Manifest): boolean {
  const terms = args.flatMap((each) => /^--selector=(.*)/.exec(each)?.[1].split(',') ?? []);
  return terms
    .map((term) => term.split('='))
    .every(([key, value]) => key in labels && labels[key] === (value ?? labels[key]));
}

/** Lets the cluster change while the user reads a command's question, and then agrees. */
export const duringQuestion = (change: () => unknown) =>
  jest.spyOn(Session.prototype, 'confirm').mockImplementation(async () => {
    change();
    return true;
  });

/** Makes every wait of this test time out after its first check. */
export function skipWaits(): void {
  let now = Date.now();
  jest.spyOn(Date, 'now').mockImplementation(() => (now += 3_600_000));
}
