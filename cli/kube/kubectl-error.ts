// Turns what a failed kubectl prints into an error with a kind and a one-sentence message.

import { CommandError, ExitCode } from '../errors';
import { printable } from '../untrusted-text';
import { stripLogPrefix } from './pods';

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

/** One of kubectl's own log lines: `E1224 02:00:10.123456 42 memcache.go:265] …`. */
const LOG_LINE = /^[EIW]\d{4} /;

// The following patterns match what kubectl prints on standard error. Each has a sample.

/** `command terminated with exit code 3` */
const POD_EXIT_LINE = /^command terminated with exit code (\d+)/m;

/**
 * `StatefulSet "redis" is invalid: spec: Forbidden: …`. Several reasons follow on lines of their
 * own, each after `* `: statusCausesToAggrError in k8s.io/kubectl 0.37, pkg/cmd/util/helpers.go.
 */
const INVALID_OBJECT = /\w+ "[^"]*" is invalid:.*(?:\n\* .*)*/g;

/**
 * `admission webhook "check.example.com" denied the request: …`, with a reason of any number of
 * lines: ToStatusErr in k8s.io/apiserver 0.37, pkg/admission/plugin/webhook/errors/statuserror.go.
 */
const WEBHOOK_DENIAL = /admission webhook "[^"]*" denied the request.*/s;

/** The start of kubectl's error for the next object. */
const NEXT_ERROR = /^(?=Error from server)/m;

/** `User "ann" cannot list resource "pods" in API group "" in the namespace "shop"` */
const ACCESS_DENIED = /User "([^"]*)" cannot (\w+) resource "([^"]*)"(?:.* namespace "([^"]*)")?/;

/** `error: ` or `Error from server (NotFound): ` */
const ERROR_PREFIX = /^(error|Error from server( \(\w+\))?): /;

/** `The connection to the server localhost:8080 was refused - did you specify the right host…` */
const NO_CONNECTION = /Unable to connect to the server|connection to the server .* was refused/;

/** A kubectl failure, with a one-sentence message. */
export class KubectlError extends CommandError {
  public constructor(
    public readonly failure: Failure,
    message: string,
    public readonly stderr = '',
    public readonly stdout = '',
  ) {
    const exitCode = failure === 'invalid' ? ExitCode.NEEDS_ATTENTION : ExitCode.ERROR;
    super(message, exitCode);
  }

  /** The exit code of the command that `exec` ran in the pod. */
  public get podExitCode(): number | undefined {
    const code = POD_EXIT_LINE.exec(this.stderr)?.[1];
    return code === undefined ? undefined : Number(code);
  }
}

/** The error for a kubectl that has failed with this output. */
export function toKubectlError(stderr: string, stdout: string): KubectlError {
  const [failure, message] = classify(stderr);
  return new KubectlError(failure, message, stderr, stdout);
}

function classify(stderr: string): [Failure, message: string] {
  const lines = listMessageLines(stderr);
  const lastLine = (lines.at(-1) ?? 'it failed without a message').trim();

  const exitCode = POD_EXIT_LINE.exec(lastLine)?.[1];
  if (exitCode !== undefined) {
    // The command's own standard error comes just before kubectl's line with the exit code.
    const commandError = lines.at(-2) ?? `the command in the pod exited with ${exitCode}`;
    return ['command', stripLogPrefix(commandError)];
  }

  // An error may begin with a patch, which can hold a password.
  const denials = stderr.split(NEXT_ERROR).flatMap((error) => WEBHOOK_DENIAL.exec(error) ?? []);
  if (denials.length > 0) {
    const failure = stderr.includes('(Forbidden)') ? 'forbidden' : 'other';
    return [failure, listRefusals([...new Set(denials.map((denial) => denial.trim()))])];
  }

  // For rejected objects, kubectl prints the entire objects before the reason.
  const rejections = stderr.match(INVALID_OBJECT);
  if (rejections) return ['invalid', listRefusals(rejections)];

  const denial = ACCESS_DENIED.exec(stderr);
  if (denial) {
    const [, user, verb, resource, namespace] = denial;
    const where = namespace ? ` in the namespace ${namespace}` : '';
    return ['forbidden', `${user} is not allowed to ${verb} ${resource}${where}`];
  }
  return classifyLastLine(lastLine);
}

function listRefusals(refusals: readonly string[]): string {
  const lines = refusals.flatMap((refusal) => refusal.split('\n'));
  return ['Kubernetes refuses:', ...lines.map((line) => `  ${printable(line)}`)].join('\n');
}

/** The error for a kubectl that was stopped. A credential plugin may have asked for a login. */
export function toTimeoutError(
  command: string,
  seconds: number,
  { stderr, stdout }: { stderr: string; stdout: string },
): KubectlError {
  const message = `kubectl ${command} got no answer within ${seconds} seconds`;
  const lines = listMessageLines(stderr).map((line) => `  ${printable(line)}`);
  const fullMessage =
    lines.length === 0 ? message : [`${message}. It printed:`, ...lines].join('\n');
  return new KubectlError('timeout', fullMessage, stderr, stdout);
}

/** kubectl logs each retry before it prints its conclusion. */
function listMessageLines(stderr: string): string[] {
  return stderr.split('\n').filter((line) => line.trim() !== '' && !LOG_LINE.test(line));
}

function classifyLastLine(line: string): [Failure, message: string] {
  const reason = line.replace(ERROR_PREFIX, '');
  if (line.includes('(Forbidden)')) return ['forbidden', reason];
  if (line.includes('(NotFound)')) return ['not found', reason];
  if (line.includes('You must be logged in'))
    return ['unreachable', 'the cluster rejects your credentials: log in again'];
  if (NO_CONNECTION.test(line)) {
    const cause = reason
      .replace(/^Unable to connect to the server: /, '')
      .replace(/ - did you specify.*/, '');
    return ['unreachable', `cannot reach the cluster (${cause}): check --context and --kubeconfig`];
  }
  return ['other', `kubectl: ${reason}`];
}

/**
 * A handler for `catch` that turns these kubectl failures (by default, all) into undefined, and
 * rethrows any other error: `await kubectl.list('nodes').catch(ignoreFailure('forbidden'))`.
 */
export function ignoreFailure(...failures: Failure[]): (error: unknown) => undefined {
  return (error) => {
    if (!(error instanceof KubectlError)) throw error;
    if (failures.length > 0 && !failures.includes(error.failure)) throw error;
    return undefined;
  };
}

/** A handler for `catch` that rethrows a kubectl failure with the message that `reword` returns. */
export function rewordFailure(reword: (reason: string) => string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof KubectlError)) throw error;
    throw new CommandError(reword(error.message));
  };
}

/** Something that kubectl could not read. */
export interface ReadError {
  /** A pod's name, or words such as `the backups`. */
  readonly subject: string;
  readonly failure: Failure;
  readonly message: string;
  /** Whether the command's result is still reliable without what could not be read. */
  readonly isOptional: boolean;
}

/** Collects the failures of reads that a command can do without. */
export class ReadErrors {
  public readonly list: ReadError[] = [];

  /** Returns the result of the read. If kubectl fails, records that and returns undefined. */
  public attempt<T>(subject: string, read: Promise<T>, isOptional = false): Promise<T | undefined> {
    return read.catch((error) => {
      if (!(error instanceof KubectlError)) throw error;
      this.list.push({ subject, failure: error.failure, message: error.message, isOptional });
      return undefined;
    });
  }
}
