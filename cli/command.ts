import type { Session } from './session';

/** How the command line is called in help and messages. */
export const PROGRAM = 'cdk8s-redis-ha';

interface Described {
  readonly name: string;
  /** One line in the list of commands, at most 60 characters. */
  readonly summary: string;
  /** The help of the command. Paragraphs are wrapped for the terminal. */
  readonly description: string;
}

/** A command of `npx cdk8s-redis-ha`. */
export interface Command extends Described {
  /** Descriptions by commander's notation: `<required>`, `[optional]`, `[many...]`. */
  readonly arguments?: { readonly [notation: string]: string };
  /** Replaces the usage line that follows from the arguments. */
  readonly usage?: string;
  /** Descriptions by commander's notation: `-w, --watch`, `--to <pod>`. */
  readonly options?: { readonly [flags: string]: string | Option };
  /** Whether it changes the cluster: it takes --yes and --dry-run, and must call `confirm`. */
  readonly changes?: boolean;
  /** Whether the words after `--` go to another program, as `options.rest`. */
  readonly passesOn?: boolean;
  /** Command lines, without the program, by what they do. */
  readonly examples: { readonly [purpose: string]: string };
  /** @throws CommandError for anything that the user can change */
  run(args: readonly string[], options: Options, session: Session): Promise<CommandResult>;
}

/** A command that only has subcommands, such as `backup`. */
export interface CommandGroup extends Described {
  readonly commands: readonly Command[];
}

export interface Option {
  readonly description: string;
  readonly choices?: readonly string[];
  /** Whether it can be given several times. Its value is then an array. */
  readonly repeatable?: boolean;
}

/** The options that a user gave, by their names in camel case, including kubectl's. */
export interface Options {
  readonly [name: string]: unknown;
}

/** What a command leaves to the shell. */
export interface CommandResult {
  /** The text for standard output. */
  readonly output?: string;
  /** The text for standard error. */
  readonly stderr?: string;
  /** The exit code. @default 0 */
  readonly code?: number;
}

/** A command that cannot do its work, for a reason that the user can change. */
export class CommandError extends Error {
  public constructor(
    message: string,
    public readonly exitCode = 1,
  ) {
    super(message);
  }
}

/** The argument of every command that works on an installed release. */
export const RELEASE_ARGUMENT = { '[name]': 'the release; optional if the namespace has only one' };

/** The option of every command whose result a script may want. */
export const JSON_OPTION = {
  '-o, --output <format>': { description: 'print for scripts', choices: ['json'] },
};

export const jsonOf = (value: unknown) => `${JSON.stringify(value, undefined, 2)}\n`;
