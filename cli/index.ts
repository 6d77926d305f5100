// Builds the command line from its commands, runs it, and turns errors into output and exit codes.

import { Writable } from 'node:stream';
import addCompletion from '@bomb.sh/tab/commander';
import { Command as Commander, CommanderError, Option } from 'commander';
import { closestMatch } from '../lib/internal';
import { PACKAGE } from '../tables/files';
import {
  type Command,
  type CommandGroup,
  type Option as CommandOption,
  type CommandResult,
  selectOutput,
} from './command';
import { PROGRAM, withSelectedCluster } from './command-lines';
import { apply } from './commands/apply';
import { backup } from './commands/backup';
import { cli } from './commands/cli';
import { diff } from './commands/diff';
import { docs } from './commands/docs';
import { importCommand } from './commands/import';
import { init } from './commands/init';
import { promote } from './commands/promote';
import { report } from './commands/report';
import { restore } from './commands/restore';
import { rotatePassword } from './commands/rotate-password';
import { status } from './commands/status';
import { switchover } from './commands/switchover';
import { synth } from './commands/synth';
import { uninstall } from './commands/uninstall';
import { CommandError, ExitCode } from './errors';
import { wrapped } from './layout';
import { YamlFileError } from './release-file';
import { type Options, Session } from './session';
import { type Streams, Terminal } from './terminal';

const COMMANDS_BY_HEADING: { readonly [heading: string]: readonly (Command | CommandGroup)[] } = {
  'Write a release:': [init, importCommand, synth],
  'Change a release:': [apply, diff, rotatePassword, switchover, uninstall],
  'Protect and recover data:': [backup, restore, promote],
  'Inspect a release:': [status, cli, report],
  'Help:': [docs],
};

/** Commands that Helm and kubectl users type, and their equivalents here. */
const EQUIVALENTS: { readonly [typed: string]: string } = {
  install: 'apply release.yaml',
  upgrade: 'apply release.yaml',
  create: 'init',
  template: 'synth release.yaml',
  lint: 'synth release.yaml',
  list: 'status --all-namespaces',
  ls: 'status --all-namespaces',
  get: 'status',
  describe: 'status',
  logs: 'report',
  exec: 'cli',
  rollback: 'apply PREVIOUS_FILE',
  version: '--version',
};

const HELP_WIDTH = 80;

const EXIT_CODES = `
Exit codes:
  0    success
  1    failed; see standard error
  2    needs your attention: import found a dangerous setting, a change needs
       more than a rolling update, or the release has a problem
  130  interrupted; run the same command again to continue`;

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
  let result: CommandResult = {};
  const program = createProgram(terminal, async (command, operands, options) => {
    // Commander drops the `--`, so `cli redis -- GET a` has the operands `redis`, `GET` and `a`.
    // Split off `GET a` again, because it is meant for another program.
    const restCount = command.forwardsArguments ? countAfterDoubleDash(args) : 0;
    const commandArgs = operands.slice(0, operands.length - restCount);
    const rest = operands.slice(commandArgs.length);
    const session = new Session(terminal, options);
    const runCommand = () => command.run(commandArgs, { ...options, rest }, session);
    result = selectOutput(await withSelectedCluster(options, runCommand), options);
  });
  await program.parseAsync(args, { from: 'user' });
  return result;
}

function countAfterDoubleDash(args: readonly string[]): number {
  const index = args.indexOf('--');
  return index === -1 ? 0 : args.length - index - 1;
}

/** Runs the command that the user has chosen, once its arguments are parsed. */
type Action = (command: Command, operands: string[], options: Options) => Promise<void>;

function createProgram(terminal: Terminal, action: Action): Commander {
  const program = new Commander(PROGRAM)
    .description('Install and operate highly available Redis and Valkey on Kubernetes.')
    .option('-n, --namespace <name>', 'the namespace of the release')
    .option('--context <name>', 'the kubeconfig context to use')
    .option('--kubeconfig <file>', 'the kubeconfig file to use')
    .version(PACKAGE.version, '--version', 'print the version')
    .helpOption('-h, --help', 'show help; each command has its own')
    .commandsGroup('Help:')
    .helpCommand('help [command]', 'Show help for a command')
    .addHelpText('after', EXIT_CODES)
    .configureHelp({
      helpWidth: HELP_WIDTH,
      showGlobalOptions: true,
      subcommandTerm: (command) => command.name(),
    })
    .configureOutput({
      writeOut: (text) => terminal.print(text),
      writeErr: (text) => terminal.streams.stderr.write(text),
      outputError: (text, write) => write(`${PROGRAM}: ${text}`),
    })
    .exitOverride();
  for (const [heading, commands] of Object.entries(COMMANDS_BY_HEADING)) {
    for (const command of commands) addCommand(program, command, action).helpGroup(heading);
  }
  addCompletionCommand(program);
  // Commander emits this event for an unknown command.
  return program.on('command:*', ([typed]) => refuseCommand(typed));
}

function addCompletionCommand(program: Commander): void {
  addCompletion(program, { completionCommandName: 'completion' });
  const completion = program.commands.find((command) => command.name() === 'completion');
  const examples = { 'Add it to Bash (needs a global install)': 'completion bash >> ~/.bashrc' };
  completion?.addHelpText('after', formatExamples(Object.entries(examples)));
  completion?.hook('preAction', refuseNamespace('the script works for every namespace'));
}

/** A hook for a command that has no use for --namespace. */
const refuseNamespace = (reason: string) => (parser: Commander) => {
  const { namespace } = parser.optsWithGlobals();
  if (namespace !== undefined)
    throw new CommandError(`${parser.name()} does not take --namespace ${namespace}: ${reason}`);
};

/** Suggests a command for an unknown one. Commander would suggest `uninstall` for `install`. */
function refuseCommand(typed: string): never {
  const names = Object.values(COMMANDS_BY_HEADING).flatMap((commands) =>
    commands.map(({ name }) => name),
  );
  const closest = closestMatch(typed, [...Object.keys(EQUIVALENTS), ...names]);
  const suggestion = closest === undefined ? '--help' : (EQUIVALENTS[closest] ?? closest);
  throw new CommandError(`there is no command ${typed}; try \`npx ${PROGRAM} ${suggestion}\``);
}

/** A line break inside a paragraph: one that is not next to another. */
const SINGLE_LINE_BREAK = /(?<!\n)\n(?!\n)/g;

function addCommand(parent: Commander, command: Command | CommandGroup, action: Action): Commander {
  const parser = parent
    .command(command.name)
    .summary(command.summary)
    .description(command.description.replaceAll(SINGLE_LINE_BREAK, ' '))
    .helpOption('-h, --help', 'show this help');
  if ('commands' in command) configureGroup(parser, command, action);
  else configureCommand(parser, command, action);
  return parser;
}

function configureGroup(parser: Commander, { commands }: CommandGroup, action: Action): void {
  for (const command of commands) addCommand(parser, command, action);
  const firstExamples = commands.map(({ examples }) => Object.entries(examples)[0]);
  parser.helpCommand(false).addHelpText('after', formatExamples(firstExamples));
}

function configureCommand(parser: Commander, command: Command, action: Action): void {
  for (const [notation, description] of Object.entries(command.arguments ?? {})) {
    parser.argument(notation, description);
  }
  for (const [flags, option] of Object.entries(command.options ?? {})) {
    parser.addOption(createOption(flags, option));
  }
  if (command.changesCluster) {
    parser
      .option('-y, --yes', 'do not ask for confirmation')
      .option('--dry-run', 'show what would be done, and change nothing');
  }
  // Each `-f FILE` is collected here during parsing, and passed to the command as an argument.
  const files: string[] = [];
  if (command.takesFiles) {
    const option = new Option('-f, --filename <file>').hideHelp();
    parser.addOption(option.argParser((file) => files.push(file)));
  }
  if (command.refusesNamespace) parser.hook('preAction', refuseNamespace(command.refusesNamespace));
  if (command.usage) parser.usage(command.usage);
  parser
    .allowExcessArguments(command.forwardsArguments === true)
    .addHelpText('after', formatExamples(Object.entries(command.examples)))
    .action(() => action(command, [...parser.args, ...files], parser.optsWithGlobals()));
}

function createOption(flags: string, definition: string | CommandOption): Option {
  if (typeof definition === 'string') return new Option(flags, definition);
  const { description, choices, repeatable } = definition;
  const option = new Option(flags, description);
  if (choices) option.choices(choices);
  if (repeatable) option.argParser((value, values: string[] = []) => [...values, value]);
  return option;
}

function formatExamples(examples: readonly (readonly [purpose: string, line: string])[]): string {
  const paragraphs = examples.map(
    ([purpose, line]) => `${wrapped(purpose, HELP_WIDTH, '  # ')}\n  ${PROGRAM} ${line}`,
  );
  return `\nExamples:\n${paragraphs.join('\n\n')}`;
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
