/** A command failure that the user can fix. */
export class CommandError extends Error {
  public constructor(
    message: string,
    /** 2 if the input is valid, but the release is unhealthy or the change needs a decision. */
    public readonly exitCode = 1,
  ) {
    super(message);
  }
}
