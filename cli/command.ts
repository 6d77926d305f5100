// The arguments, options and types that several commands share.

import {
  Argument,
  type Command,
  type CommandUnknownOpts,
  Option,
} from '@commander-js/extra-typings';
import { PROGRAM } from './command-lines';
import { CommandError } from './errors';
import { wrapped } from './layout';
import type { Session } from './session';

export const HELP_WIDTH = 80;

/** The program, or a command that has subcommands. */
export type Parent = Pick<Command, 'command'>;

/**
 * Makes an action for Commander that gets a session besides its arguments, and returns its result.
 * The work throws a CommandError for anything that the user can fix.
 */
export type Runner = <Arguments extends unknown[]>(
  work: (session: Session, ...args: Arguments) => Promise<CommandResult>,
) => (this: CommandUnknownOpts, ...args: Arguments) => Promise<void>;

/** A command's output and exit code. */
export interface CommandResult {
  /** The text for standard output. */
  readonly output?: string;
  /** What `--output json` prints instead of `output`. */
  readonly json?: unknown;
  /** The text for standard error. */
  readonly stderr?: string;
  /**
   * The exit code.
   *
   * @default 0
   */
  readonly code?: number;
}

/** The argument of every command that works on an installed release. */
export const releaseArgument = () =>
  new Argument('[name]', 'the release; optional if the namespace has only one');

/** For commands with machine-readable results. */
export const jsonOption = () =>
  new Option('-o, --output <format>', 'output format').choices(['json']);

// A command that changes the cluster takes these two, and must call `Session.confirm`.
export const yesOption = () => new Option('-y, --yes', 'do not ask for confirmation');
export const dryRunOption = () =>
  new Option('--dry-run', 'show what would be done, and change nothing');

/** Parses an option that can be given several times. */
export const collect = (value: string, values: string[] = []): string[] => [...values, value];

/** Lets a command also take its files as `-f FILE`, like kubectl and Helm. */
export const filenameOption = () =>
  new Option('-f, --filename <file>').argParser(collect).hideHelp();

/** A hook for a command that has no use for --namespace. */
export const refuseNamespace = (reason: string) => (command: CommandUnknownOpts) => {
  const { namespace } = command.optsWithGlobals();
  if (namespace !== undefined)
    throw new CommandError(`${command.name()} does not take --namespace ${namespace}: ${reason}`);
};

/** @param examples command lines without the program's name, by their purpose */
export function formatExamples(examples: Record<string, string>): string {
  const paragraphs = Object.entries(examples).map(
    ([purpose, line]) => `${wrapped(purpose, HELP_WIDTH, '  # ')}\n  ${PROGRAM} ${line}`,
  );
  return `\nExamples:\n${paragraphs.join('\n\n')}`;
}

export const formatJson = (value: unknown) => `${JSON.stringify(value, undefined, 2)}\n`;

/** A result with the output that the user has asked for: text or JSON. */
export function selectOutput(
  { json, ...result }: CommandResult,
  options: { readonly output?: unknown },
): CommandResult {
  const printsJson = json !== undefined && options.output === 'json';
  return printsJson ? { ...result, output: formatJson(json) } : result;
}
