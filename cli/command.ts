// The types and options that all commands share.

import type { Options, Session } from './session';

interface CommandHelp {
  readonly name: string;
  /** One line in the list of commands, at most 60 characters. */
  readonly summary: string;
  /** The command's help text. Empty lines separate paragraphs, which are wrapped to fit. */
  readonly description: string;
}

/** A command of `npx cdk8s-redis-ha`. */
export interface Command extends CommandHelp {
  /** Descriptions, keyed by commander notation: `<required>`, `[optional]`, `[many...]`. */
  readonly arguments?: { readonly [notation: string]: string };
  /** Overrides the usage line generated from the arguments. */
  readonly usage?: string;
  /** Descriptions, keyed by commander notation: `-w, --watch`, `--to <pod>`. */
  readonly options?: { readonly [flags: string]: string | Option };
  /** Whether it changes the cluster: it takes --yes and --dry-run, and must call `confirm`. */
  readonly changesCluster?: boolean;
  /** Why --namespace does not apply to it, and what to do instead. */
  readonly refusesNamespace?: string;
  /** Whether it also takes its arguments as `-f FILE`, like kubectl and Helm. */
  readonly takesFiles?: boolean;
  /** Whether the arguments after `--` are passed to another program, as `options.rest`. */
  readonly forwardsArguments?: boolean;
  /** Example command lines without the program name, keyed by purpose. */
  readonly examples: { readonly [purpose: string]: string };
  /** @throws CommandError for anything that the user can fix */
  run(args: readonly string[], options: Options, session: Session): Promise<CommandResult>;
}

/** A command that only has subcommands, such as `backup`. */
export interface CommandGroup extends CommandHelp {
  readonly commands: readonly Command[];
}

export interface Option {
  readonly description: string;
  readonly choices?: readonly string[];
  /** Whether it can be given several times. Its value is then an array. */
  readonly repeatable?: boolean;
}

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
export const RELEASE_ARGUMENT = { '[name]': 'the release; optional if the namespace has only one' };

/** The `--output` option, for commands with machine-readable results. */
export const JSON_OPTION = {
  '-o, --output <format>': { description: 'output format', choices: ['json'] },
};

export const formatJson = (value: unknown) => `${JSON.stringify(value, undefined, 2)}\n`;

/** A result with the output that the user has asked for: text or JSON. */
export function selectOutput({ json, ...result }: CommandResult, options: Options): CommandResult {
  const printsJson = json !== undefined && options.output === 'json';
  return printsJson ? { ...result, output: formatJson(json) } : result;
}
