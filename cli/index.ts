// Runs a command line, and turns errors into output and exit codes.

import { Writable } from 'node:stream';
import { CommanderError } from '@commander-js/extra-typings';
import { type CommandResult, type Runner, selectOutput } from './command';
import { PROGRAM, withSelectedCluster } from './command-lines';
import { CommandError, ExitCode } from './errors';
import { wrapped } from './layout';
import { createProgram } from './program';
import { YamlFileError } from './release-file';
import { Session, type SessionOptions } from './session';
import { type Streams, Terminal } from './terminal';

/**
 * Runs a command line.
 *
 * @param args the arguments after `cdk8s-redis-ha`
 * @param streams for prompts and progress; if omitted, that text is collected into the result
 */
export async function run(args: readonly string[], streams?: Streams): Promise<CommandResult> {
  const stdout = new TextCollector();
  const stderr = new TextCollector();
  const terminal = new Terminal(streams ?? { stdout, stderr });
  const columns = streams?.stderr.columns || Number.POSITIVE_INFINITY;
  let result = await parseAndRun(args, terminal).catch((error) => formatFailure(error, columns));
  if (stdout.text) result = { ...result, output: stdout.text + (result.output ?? '') };
  if (stderr.text) result = { ...result, stderr: stderr.text + (result.stderr ?? '') };
  return result;
}

/** A stream that keeps what is written to it. */
class TextCollector extends Writable {
  public text = '';

  public override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.text += chunk;
    done();
  }
}

async function parseAndRun(args: readonly string[], terminal: Terminal): Promise<CommandResult> {
  const forwarded = args.includes('--') ? args.slice(args.indexOf('--') + 1) : [];
  let result: CommandResult = {};
  const runner: Runner = (work) =>
    async function (...commandArgs) {
      const options: SessionOptions & { output?: string } = this.optsWithGlobals();
      const session = new Session(terminal, options, forwarded);
      const ownResult = await withSelectedCluster(options, () => work(session, ...commandArgs));
      result = selectOutput(ownResult, options);
    };
  await createProgram(terminal, runner).parseAsync(args, { from: 'user' });
  return result;
}

function formatFailure(error: unknown, columns: number): CommandResult {
  // Commander has printed its help or its message.
  if (error instanceof CommanderError) return error.exitCode === 0 ? {} : { code: ExitCode.ERROR };
  if (error instanceof YamlFileError) return { stderr: `${error.message}\n`, code: ExitCode.ERROR };
  if (error instanceof CommandError) {
    const message = wrapped(`${PROGRAM}: ${error.message}`, columns);
    return { stderr: `${message}\n`, code: error.exitCode };
  }
  return {
    stderr: `${PROGRAM}: ${describeError(error as NodeJS.ErrnoException)}\n`,
    code: ExitCode.ERROR,
  };
}

const FILE_ERRORS: { readonly [code: string]: string } = {
  ENOENT: 'no such file or directory',
  ENOTDIR: 'no such file or directory',
  EISDIR: 'is a directory, not a file',
  EACCES: 'permission denied',
  EEXIST: 'already exists, and was not changed',
};

function describeError({ code, path, message }: NodeJS.ErrnoException): string {
  // A system error, such as for an unreadable file, has a code. Any other error is a bug.
  if (code === undefined) return `internal error, please report it: ${message}`;
  if (path !== undefined && code in FILE_ERRORS) return `${path}: ${FILE_ERRORS[code]}`;
  return message;
}
