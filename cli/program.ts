// The program: its own options, and its commands under their headings.

import addCompletion from '@bomb.sh/tab/commander';
import { Command, type CommandUnknownOpts } from '@commander-js/extra-typings';
import type { Command as UntypedCommand } from 'commander';
import { closestMatch } from '../lib/internal';
import { PACKAGE } from '../tables/files';
import { formatExamples, HELP_WIDTH, type Runner, refuseNamespace } from './command';
import { PROGRAM } from './command-lines';
import { addApply } from './commands/apply';
import { addBackup } from './commands/backup';
import { addCli } from './commands/cli';
import { addDiff } from './commands/diff';
import { addDocs } from './commands/docs';
import { addImport } from './commands/import';
import { addInit } from './commands/init';
import { addPromote } from './commands/promote';
import { addReport } from './commands/report';
import { addRestore } from './commands/restore';
import { addRotatePassword } from './commands/rotate-password';
import { addStatus } from './commands/status';
import { addSwitchover } from './commands/switchover';
import { addSynth } from './commands/synth';
import { addUninstall } from './commands/uninstall';
import { CommandError } from './errors';
import type { Terminal } from './terminal';

const COMMANDS_BY_HEADING = {
  'Write a release:': [addInit, addImport, addSynth],
  'Change a release:': [addApply, addDiff, addRotatePassword, addSwitchover, addUninstall],
  'Protect and recover data:': [addBackup, addRestore, addPromote],
  'Inspect a release:': [addStatus, addCli, addReport],
  'Help:': [addDocs],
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

const EXIT_CODES = `
Exit codes:
  0    success
  1    failed; see standard error
  2    needs your attention: import found a dangerous setting, a change needs
       more than a rolling update, or the release has a problem
  130  interrupted; run the same command again to continue`;

/** A line break inside a paragraph: one that is not next to another. */
const SINGLE_LINE_BREAK = /(?<!\n)\n(?!\n)/g;

export function createProgram(terminal: Terminal, run: Runner): Command {
  const program = new Command(PROGRAM)
    .description('Install and operate highly available Redis and Valkey on Kubernetes.')
    .option('-n, --namespace <name>', 'the namespace of the release')
    .option('--context <name>', 'the kubeconfig context to use')
    .option('--kubeconfig <file>', 'the kubeconfig file to use')
    .version(PACKAGE.version, '--version', 'print the version')
    .helpOption('-h, --help', 'show this help')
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
    program.commandsGroup(heading);
    for (const addCommand of commands) addCommand(program, run);
  }
  for (const command of program.commands) moveDescriptionToHelp(command);
  const names = program.commands.map((command) => command.name());
  // The commands above have inherited the earlier text of this option.
  program.helpOption('-h, --help', 'show help; each command has its own');
  program.helpCommand('help [command]', 'Show help for a command');
  addCompletionCommand(program);
  // Commander emits this event for an unknown command.
  return program.on('command:*', ([typed]) => refuseCommand(typed, names));
}

/**
 * Shell completion prints a command's description, and takes each line for a candidate. So that
 * becomes the summary, and only the help gets the paragraphs, which it wraps anew.
 */
function moveDescriptionToHelp(command: CommandUnknownOpts): void {
  const paragraphs = command.description().replaceAll(SINGLE_LINE_BREAK, ' ');
  command.configureHelp({ ...command.configureHelp(), commandDescription: () => paragraphs });
  command.description(command.summary());
  for (const subcommand of command.commands) moveDescriptionToHelp(subcommand);
}

function addCompletionCommand(program: Command): void {
  // It is the same class, but the library has Commander's own types.
  addCompletion(program as unknown as UntypedCommand, { completionCommandName: 'completion' });
  const completion = program.commands.find((command) => command.name() === 'completion');
  const examples = { 'Add it to Bash (needs a global install)': 'completion bash >> ~/.bashrc' };
  completion?.addHelpText('after', formatExamples(examples));
  completion?.hook('preAction', refuseNamespace('the script works for every namespace'));
}

/** Suggests a command for an unknown one. Commander would suggest `uninstall` for `install`. */
function refuseCommand(typed: string, names: readonly string[]): never {
  const closest = closestMatch(typed, [...Object.keys(EQUIVALENTS), ...names]);
  const suggestion = closest === undefined ? '--help' : (EQUIVALENTS[closest] ?? closest);
  throw new CommandError(`there is no command ${typed}; try \`npx ${PROGRAM} ${suggestion}\``);
}
