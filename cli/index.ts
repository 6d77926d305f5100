import { parseArgs } from 'node:util';
import { PACKAGE } from '../imports/files';
import { meant } from '../lib/internal';
import { type Command, CommandError, type CommandResult } from './command';
import { diff } from './commands/diff';
import { importCommand } from './commands/import';
import { init } from './commands/init';
import { status } from './commands/status';
import { switchover } from './commands/switchover';
import { synth } from './commands/synth';
import { YamlFileError } from './release-file';

const COMMANDS: { readonly [name: string]: Command } = {
  init,
  import: importCommand,
  synth,
  diff,
  status,
  switchover,
};

const COMMON = { help: { type: 'boolean', short: 'h' }, version: { type: 'boolean' } } as const;

/**
 * Runs a command line.
 *
 * @param args the arguments after `cdk8s-redis-ha`
 */
export function run(args: readonly string[]): CommandResult {
  try {
    return resultOf(args);
  } catch (error) {
    if (error instanceof YamlFileError) return { stderr: `${error.message}\n`, code: 1 };
    if (error instanceof CommandError)
      return { stderr: `cdk8s-redis-ha: ${error.message}\n`, code: error.exitCode };
    return { stderr: `cdk8s-redis-ha: ${messageOf(error as NodeJS.ErrnoException)}\n`, code: 1 };
  }
}

const FILE_ERRORS: { readonly [code: string]: string } = {
  ENOENT: 'no such file or directory',
  ENOTDIR: 'no such file or directory',
  EISDIR: 'is a directory, not a file',
  EACCES: 'permission denied',
  EEXIST: 'already exists, and was not changed',
};

function messageOf({ code, path, message }: NodeJS.ErrnoException): string {
  // Node's errors for unknown options, and for files that can't be read or written, have a code.
  if (code === undefined) return `internal error, please report it: ${message}`;
  if (path !== undefined && code in FILE_ERRORS) return `${path}: ${FILE_ERRORS[code]}`;
  return message.replace(/\. To specify a positional .*/s, '');
}

function resultOf([name, ...args]: readonly string[]): CommandResult {
  if (name === undefined) return { stderr: help(), code: 1 };
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  const { values, positionals } = parseArgs({
    args: [...(command ? args : [name, ...args])],
    options: { ...COMMON, ...command?.options },
    allowPositionals: true,
  });
  if (values.help || name === 'help') return { output: help() };
  if (values.version) return { output: `${version()}\n` };
  if (command) return command.run(positionals, values);
  const near = meant(name, Object.keys(COMMANDS));
  throw new CommandError(
    `there is no command ${name}; ${near === undefined ? 'cdk8s-redis-ha --help lists all' : `write ${near}`}`,
  );
}

function version(): string {
  return PACKAGE.version;
}

function help(): string {
  const commands = Object.values(COMMANDS).map(({ usage, help }) =>
    [`  cdk8s-redis-ha ${usage}`, ...help.map((line) => `      ${line}`)].join('\n'),
  );
  return `Redis and Valkey with Sentinel on Kubernetes: manifests from a release file, and what you do with an installed release.

${commands.join('\n\n')}

  --help, --version

Exit codes: 0, done; 1, not done, and the standard error output says why; 2, something needs your decision: import found a danger in the
values, diff a change that does not simply roll, or status a problem.
`;
}
