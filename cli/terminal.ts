import type { Readable, Writable } from 'node:stream';
import * as clack from '@clack/prompts';
import { CommandError } from './errors';
import { wrap } from './text';

interface Tty {
  readonly isTTY?: boolean;
  readonly columns?: number;
}

export interface Streams {
  readonly stdin?: Readable & Tty;
  readonly stdout: Writable & Tty;
  readonly stderr: Writable & Tty;
}

export type Progress = (text: string) => void;

/** Shows the steps of an operation. */
export type Steps = Pick<Terminal, 'step'>;

/** For an operation that is part of a step already. */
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
    this.streams.stderr.write(
      `${wrapped(text, this.streams.stderr.columns || Number.POSITIVE_INFINITY)}\n`,
    );
  }

  /** Prints each distinct warning. */
  public warn(...texts: string[]): void {
    for (const text of new Set(texts)) this.info(`Warning: ${text}`);
  }

  /**
   * Shows a spinner while the work runs. Steps do not nest, and the work must not print or ask.
   *
   * @param work can report its progress as often as it likes; only changes are shown
   * @param interrupted what a Ctrl-C during this step means
   */
  public async step<T>(
    title: string,
    work: (progress: Progress) => Promise<T>,
    interrupted = 'Interrupted. Run the same command again to continue.',
  ): Promise<T> {
    // A terminal without a size, as in some CI systems, would wrap the spinner at every character.
    if (!this.isInteractive || this.streams.stderr.columns === 0) {
      let last: string | undefined;
      this.info(`${title}...`);
      const report = () => this.info(interrupted);
      process.once('exit', report);
      return work((text) => {
        if (text !== last) this.info(`  ${text}`);
        last = text;
      }).finally(() => process.off('exit', report));
    }
    const spinner = clack.spinner({
      ...this.io,
      indicator: 'timer',
      cancelMessage: interrupted,
      errorMessage: interrupted,
    });
    // A line that wraps is not erased cleanly.
    const room = (this.streams.stderr.columns || 80) - 16;
    const line = (text: string) => (text.length > room ? `${text.slice(0, room - 1)}…` : text);
    // On Ctrl-C the spinner exits with 0, which its own exit listener would show as a success.
    const cancel = () => spinner.cancel(interrupted);
    process.once('exit', cancel);
    spinner.start(line(title));
    try {
      const result = await work((text) => spinner.message(line(`${title}: ${text}`)));
      spinner.stop(title);
      return result;
    } catch (error) {
      spinner.error(title);
      throw error;
    } finally {
      process.off('exit', cancel);
    }
  }

  /** Asks a yes-or-no question. */
  public agrees(question: string, initialValue = false): Promise<boolean> {
    return this.answer<boolean>(() =>
      clack.confirm({ ...this.io, message: question, initialValue }),
    );
  }

  /** Asks for a line of text. */
  public async text(question: string): Promise<string> {
    return (await this.answer<string>(() => clack.text({ ...this.io, message: question }))) ?? '';
  }

  /** Lets the user pick a value by its label. */
  public async select<T>(
    question: string,
    choices: readonly { readonly label: string; readonly value: T }[],
  ): Promise<T> {
    const options = choices.map(({ label }, value) => ({ label, value }));
    const index = await this.answer<number>(() =>
      clack.select({ ...this.io, message: question, options }),
    );
    return choices[index].value;
  }

  private get io() {
    return { input: this.streams.stdin, output: this.streams.stderr, withGuide: false };
  }

  private async answer<T>(prompt: () => Promise<T | symbol>): Promise<T> {
    if (!this.isInteractive) throw new CommandError('cannot prompt without a terminal: add --yes');
    const answer = await prompt();
    if (typeof answer === 'symbol') throw new CommandError('interrupted', 130);
    return answer;
  }
}

/** Breaks long lines at spaces. A continued line keeps its indentation. */
export function wrapped(text: string, columns: number, prefix = ''): string {
  return text
    .split('\n')
    .flatMap((line) => {
      if (prefix.length + line.length <= columns) return [prefix + line];
      const indent = prefix + line.slice(0, line.length - line.trimStart().length);
      return wrap(line.trimStart(), columns - indent.length).map((each) => indent + each);
    })
    .join('\n');
}

/** Aligns rows under the first one, and leaves out columns that are empty. */
export function table(rows: readonly (readonly string[])[]): string[] {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  const shown = widths.map((_, column) => rows.slice(1).some((row) => row[column] !== ''));
  return rows.map((row) =>
    row
      .flatMap((cell, column) => (shown[column] ? [cell.padEnd(widths[column])] : []))
      .join('  ')
      .trimEnd(),
  );
}

/** For example `1.5 MiB`. */
export function size(bytes: number): string {
  const unit = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), 4);
  const number = bytes / 1024 ** unit;
  const digits = number < 10 && unit > 0 ? number.toFixed(1) : Math.round(number);
  return `${digits} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][unit]}`;
}

/** For example `3 hours`. */
export function duration(seconds: number): string {
  const units = { day: 86_400, hour: 3600, minute: 60, second: 1 };
  const [unit, length] = Object.entries(units).find(([, each]) => seconds >= 2 * each) ?? [
    'second',
    1,
  ];
  return counted(Math.max(0, Math.floor(seconds / length)), unit);
}

/** For example `1 key` and `7 keys`. */
export const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`;
