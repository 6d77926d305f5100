import type { Readable, Writable } from 'node:stream';
import * as clack from '@clack/prompts';
import { CommandError, ExitCode } from './errors';
import { onExit } from './interruption';
import { wrapped } from './layout';

interface Tty {
  readonly isTTY?: boolean;
  readonly columns?: number;
}

export interface Streams {
  readonly stdin?: Readable & Tty;
  readonly stdout: Writable & Tty;
  readonly stderr: Writable & Tty;
}

/** Reports what the current step is doing. */
export type Progress = (text: string) => void;

/** Shows the steps of an operation. */
export type Steps = Pick<Terminal, 'step'>;

/** Runs steps without showing them, for an operation that is itself part of a step. */
export const SILENT: Steps = { step: (_title, work) => work(() => {}) };

/** Prompts and progress, on standard error. Without a terminal: plain lines, and no prompts. */
export class Terminal {
  /** Whether the user can be prompted. */
  public readonly isInteractive: boolean;

  public constructor(public readonly streams: Streams) {
    this.isInteractive = streams.stdin?.isTTY === true && streams.stderr.isTTY === true;
  }

  /** The width of standard output. A pipe has no limit. */
  public get columns(): number {
    return this.streams.stdout.columns || Number.POSITIVE_INFINITY;
  }

  /** Writes to standard output now, not when the command ends. */
  public print(text: string): void {
    this.streams.stdout.write(text);
  }

  /** Prints a message that is not part of the command's result. */
  public info(text: string): void {
    const { stderr } = this.streams;
    const columns = stderr.columns || Number.POSITIVE_INFINITY;
    stderr.write(`${wrapped(text, columns)}\n`);
  }

  /** Prints each distinct warning. */
  public warn(...texts: string[]): void {
    for (const text of new Set(texts)) this.info(`Warning: ${text}`);
  }

  /**
   * Shows a spinner while the work runs. Steps do not nest, and the work must not print or ask.
   *
   * @param work can report its progress as often as it likes; only changes are shown
   * @param interrupted the message to show if the user presses Ctrl-C during this step
   */
  public async step<T>(
    title: string,
    work: (progress: Progress) => Promise<T>,
    interrupted = 'Interrupted. Run the same command again to continue.',
  ): Promise<T> {
    // A terminal without a size, as in some CI systems, would wrap the spinner at every character.
    const canSpin = this.isInteractive && this.streams.stderr.columns !== 0;
    if (canSpin) return this.stepWithSpinner(title, work, interrupted);
    return this.stepWithLines(title, work, interrupted);
  }

  private stepWithLines<T>(
    title: string,
    work: (progress: Progress) => Promise<T>,
    interrupted: string,
  ): Promise<T> {
    let lastText: string | undefined;
    const progress = (text: string) => {
      if (text !== lastText) this.info(`  ${text}`);
      lastText = text;
    };
    this.info(`${title}...`);
    const forget = onExit(() => this.info(interrupted));
    return work(progress).finally(forget);
  }

  private async stepWithSpinner<T>(
    title: string,
    work: (progress: Progress) => Promise<T>,
    interrupted: string,
  ): Promise<T> {
    const spinner = clack.spinner({
      ...this.promptOptions,
      indicator: 'timer',
      cancelMessage: interrupted,
      errorMessage: interrupted,
    });
    // A line that wraps is not erased cleanly. Leave 16 columns for the spinner and its timer.
    const width = (this.streams.stderr.columns || 80) - 16;
    // On Ctrl-C the spinner exits with 0, which its own exit listener would show as a success.
    const forget = onExit(() => spinner.cancel(interrupted));
    spinner.start(truncate(title, width));
    try {
      const result = await work((text) => spinner.message(truncate(`${title}: ${text}`, width)));
      spinner.stop(title);
      return result;
    } catch (error) {
      spinner.error(title);
      throw error;
    } finally {
      forget();
    }
  }

  /** Asks a yes-or-no question. */
  public agrees(question: string, initialValue = false): Promise<boolean> {
    return this.ask<boolean>(() =>
      clack.confirm({ ...this.promptOptions, message: question, initialValue }),
    );
  }

  /** Asks for a line of text. */
  public async askForText(question: string): Promise<string> {
    return (
      (await this.ask<string>(() => clack.text({ ...this.promptOptions, message: question }))) ?? ''
    );
  }

  /** Lets the user pick a value by its label. */
  public async select<T>(
    question: string,
    choices: readonly { readonly label: string; readonly value: T }[],
  ): Promise<T> {
    const options = choices.map(({ label }, index) => ({ label, value: index }));
    const index = await this.ask<number>(() =>
      clack.select({ ...this.promptOptions, message: question, options }),
    );
    return choices[index].value;
  }

  private get promptOptions() {
    return { input: this.streams.stdin, output: this.streams.stderr, withGuide: false };
  }

  private async ask<T>(prompt: () => Promise<T | symbol>): Promise<T> {
    if (!this.isInteractive) throw new CommandError('cannot prompt without a terminal: add --yes');
    // A signal would leave the terminal in raw mode.
    const forget = onExit(() => process.stdin.setRawMode?.(false));
    const answer = await prompt().finally(forget);
    // A prompt returns a symbol when the user cancels it.
    if (typeof answer === 'symbol') throw new CommandError('interrupted', ExitCode.INTERRUPTED);
    return answer;
  }
}

function truncate(text: string, width: number): string {
  return text.length > width ? `${text.slice(0, width - 1)}…` : text;
}
