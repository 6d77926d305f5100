import { execFileSync } from 'node:child_process';
import { CommandError } from './command';

/**
 * Runs the user's kubectl, and returns what it prints.
 *
 * @throws if it fails; the exit code is 2 if Kubernetes refuses an object
 */
export function kubectl(
  args: readonly string[],
  { input, seconds }: { input?: string; seconds?: number } = {},
): string {
  try {
    const timeout = seconds === undefined ? undefined : seconds * 1000;
    return execFileSync('kubectl', args, {
      encoding: 'utf8',
      input,
      timeout,
      maxBuffer: 2 ** 28,
      stdio: 'pipe',
    });
  } catch (error) {
    const { stderr, message, code } = error as { stderr?: string; message: string; code?: string };
    if (code === 'ETIMEDOUT') throw new CommandError(`no answer within ${seconds} seconds`);
    // The API server refuses objects. kubectl prints the whole objects, then the reason.
    const refused = [...(stderr ?? '').matchAll(/\w+ "[^"]*" is invalid: .*/g)];
    if (refused.length > 0)
      throw new CommandError(
        `Kubernetes refuses:\n${refused.map(([reason]) => `  ${reason}`).join('\n')}`,
        2,
      );
    throw new CommandError(`kubectl: ${(stderr || message).trim()}`);
  }
}
