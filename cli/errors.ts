export enum ExitCode {
  SUCCESS = 0,
  ERROR = 1,
  /** The input is valid, but the release is unhealthy or the change needs a decision. */
  NEEDS_ATTENTION = 2,
  /** What a shell reports after Ctrl-C. */
  INTERRUPTED = 130,
}

/** A command failure that the user can fix. */
export class CommandError extends Error {
  public constructor(
    message: string,
    public readonly exitCode = ExitCode.ERROR,
  ) {
    super(message);
  }
}

/** The input is valid, but the state of the release or the kind of change needs a decision. */
export class NeedsAttentionError extends CommandError {
  public constructor(message: string) {
    super(message, ExitCode.NEEDS_ATTENTION);
  }
}

/** The exit code of a command that has run to its end. */
export const exitCodeFor = (findings: readonly unknown[]): ExitCode =>
  findings.length === 0 ? ExitCode.SUCCESS : ExitCode.NEEDS_ATTENTION;
