import { Writable } from 'node:stream';
import addCompletion from '@bomb.sh/tab/commander';
import { Command as Commander, CommanderError, Option } from 'commander';
import { PACKAGE } from '../data/files';
import { closestMatch } from '../lib/internal';
import { type Command, type CommandGroup, type CommandResult, PROGRAM } from './command';
import { apply } from './commands/apply';
import { backup } from './commands/backup';
import { cli } from './commands/cli';
import { diff } from './commands/diff';
import { docs } from './commands/docs';
import { history } from './commands/history';
import { importCommand } from './commands/import';
import { init } from './commands/init';
import { promote } from './commands/promote';
import { report } from './commands/report';
import { restore } from './commands/restore';
import { rollback } from './commands/rollback';
import { rotatePassword } from './commands/rotate-password';
import { status } from './commands/status';
import { switchover } from './commands/switchover';
import { synth } from './commands/synth';
import { uninstall } from './commands/uninstall';
import { CommandError } from './errors';
import { YamlFileError } from './release-file';
import { type Options, Session } from './session';
import { type Streams, Terminal, wrapped } from './terminal';

const COMMANDS: { readonly [heading: string]: readonly (Command | CommandGroup)[] } = {
  'Write a release:': [init, importCommand, synth],
  'Change a release:': [apply, diff, rollback, rotatePassword, switchover, uninstall],
  'Protect and recover data:': [backup, restore, promote],
  'Inspect a release:': [status, history, cli, report],
  'Help:': [docs],
};

/** What Helm and kubectl users type, and what does that here. */
const HABITS: { readonly [typed: string]: string } = {
  install: 'apply release.yaml',
  upgrade: 'apply release.yaml',
  create: 'init',
  template: 'synth release.yaml',
  lint: 'synth release.yaml',
  list: 'status --all-namespaces',
  ls: 'status --all-namespaces',
  get: 'history',
  describe: 'status',
  logs: 'report',
  exec: 'cli',
  undo: 'rollback',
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
 * @param streams for prompts and progress; without them, progress becomes part of the result
 */
export async function run(args: readonly string[], streams?: Streams): Promise<CommandResult> {
  const printed = { output: '', stderr: '' };
  const into = (name: keyof typeof printed) =>
    new Writable({
      write(chunk, _, done) {
        printed[name] += chunk;
        done();
      },
    });
  const terminal = new Terminal(streams ?? { stdout: into('output'), stderr: into('stderr') });
  const result = await parseAndRun(args, terminal).catch((error) =>
    formatFailure(error, streams?.stderr.columns || Number.POSITIVE_INFINITY),
  );
  return {
    ...result,
    ...(printed.output && { output: printed.output + (result.output ?? '') }),
    ...(printed.stderr && { stderr: printed.stderr + (result.stderr ?? '') }),
  };
}

async function parseAndRun(args: readonly string[], terminal: Terminal): Promise<CommandResult> {
  let result: CommandResult = {};
  const program = createProgram(terminal, async (command, operands, options) => {
    const passed =
      command.passesOn && args.includes('--') ? args.length - args.indexOf('--') - 1 : 0;
    const own = operands.slice(0, operands.length - passed);
    const rest = operands.slice(own.length);
    result = await command.run(own, { ...options, rest }, new Session(terminal, options));
  });
  await program.parseAsync(args, { from: 'user' });
  return result;
}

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
  for (const [heading, commands] of Object.entries(COMMANDS))
    for (const command of commands) add(program, command, action).helpGroup(heading);
  addCompletion(program, { completionCommandName: 'completion' });
  const completion = program.commands.find((each) => each.name() === 'completion');
  const example = [
    'Add it to Bash (needs a global install)',
    'completion bash >> ~/.bashrc',
  ] as const;
  completion?.addHelpText('after', formatExamples([example]));
  return program.on('command:*', ([typed]) => refuseCommand(typed));
}

/** Commander's own suggestion for `install` is `uninstall`. */
function refuseCommand(typed: string): never {
  const names = Object.values(COMMANDS).flatMap((commands) => commands.map(({ name }) => name));
  const near = closestMatch(typed, [...Object.keys(HABITS), ...names]);
  const line = near === undefined ? '--help' : (HABITS[near] ?? near);
  throw new CommandError(`there is no command ${typed}; try \`npx ${PROGRAM} ${line}\``);
}

function add(parent: Commander, command: Command | CommandGroup, action: Action): Commander {
  const added = parent
    .command(command.name)
    .summary(command.summary)
    .description(command.description.replaceAll(/(?<!\n)\n(?!\n)/g, ' '))
    .helpOption('-h, --help', 'show this help');
  if ('commands' in command) {
    for (const each of command.commands) add(added, each, action);
    const firsts = command.commands.map(({ examples }) => Object.entries(examples)[0]);
    return added.helpCommand(false).addHelpText('after', formatExamples(firsts));
  }
  for (const [notation, text] of Object.entries(command.arguments ?? {}))
    added.argument(notation, text);
  for (const [flags, given] of Object.entries(command.options ?? {})) {
    const { description, choices, repeatable } =
      typeof given === 'string'
        ? { description: given, choices: undefined, repeatable: false }
        : given;
    const option = new Option(flags, description);
    if (choices) option.choices(choices);
    if (repeatable) option.argParser((value, values: string[] = []) => [...values, value]);
    added.addOption(option);
  }
  if (command.changes)
    added
      .option('-y, --yes', 'do not ask for confirmation')
      .option('--dry-run', 'show what would be done, and change nothing');
  const files: string[] = [];
  if (command.takesFiles)
    added.addOption(
      new Option('-f, --filename <file>').hideHelp().argParser((file) => files.push(file)),
    );
  if (command.usage) added.usage(command.usage);
  return added
    .allowExcessArguments(command.passesOn === true)
    .addHelpText('after', formatExamples(Object.entries(command.examples)))
    .action(() => action(command, [...added.args, ...files], added.optsWithGlobals()));
}

function formatExamples(examples: readonly (readonly [purpose: string, line: string])[]): string {
  const paragraphs = examples.map(
    ([purpose, line]) => `${wrapped(purpose, HELP_WIDTH, '  # ')}\n  ${PROGRAM} ${line}`,
  );
  return `\nExamples:\n${paragraphs.join('\n\n')}`;
}

function formatFailure(error: unknown, columns: number): CommandResult {
  // Commander has printed its help or its message.
  if (error instanceof CommanderError) return error.exitCode === 0 ? {} : { code: 1 };
  if (error instanceof YamlFileError) return { stderr: `${error.message}\n`, code: 1 };
  if (error instanceof CommandError)
    return {
      stderr: `${wrapped(`${PROGRAM}: ${error.message}`, columns)}\n`,
      code: error.exitCode,
    };
  return { stderr: `${PROGRAM}: ${describeError(error as NodeJS.ErrnoException)}\n`, code: 1 };
}

const FILE_ERRORS: { readonly [code: string]: string } = {
  ENOENT: 'no such file or directory',
  ENOTDIR: 'no such file or directory',
  EISDIR: 'is a directory, not a file',
  EACCES: 'permission denied',
  EEXIST: 'already exists, and was not changed',
};

function describeError({ code, path, message }: NodeJS.ErrnoException): string {
  // Node's errors for files that can't be read or written have a code.
  if (code === undefined) return `internal error, please report it: ${message}`;
  return path !== undefined && code in FILE_ERRORS ? `${path}: ${FILE_ERRORS[code]}` : message;
}
