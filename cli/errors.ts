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
