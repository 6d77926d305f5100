// During a restore, a script in the master's pod keeps clients out. This process writes a dot to
// the script's standard input every few seconds. When the dots stop, the script lets the clients in
// again, so that they are not locked out if this process is killed.

import { PassThrough } from 'node:stream';
import { CommandError } from '../errors';

const INTERVAL_MS = 3000;

export interface Heartbeat {
  /** The standard input for the script. */
  readonly input: PassThrough;
  /** Stops the dots, and leaves the stream open. */
  stop(): void;
}

export function startHeartbeat(): Heartbeat {
  const input = new PassThrough();
  const timer = setInterval(() => input.write('.'), INTERVAL_MS);
  return { input, stop: () => clearInterval(timer) };
}

/** A promise that rejects when a script ends. Race it against work that needs the script. */
export function rejectWhenEnded(script: Promise<unknown>, message: string): Promise<never> {
  const rejection = script.then(() => Promise.reject(new CommandError(message)));
  // The script may end while nothing awaits this. Node.js would exit on the unhandled rejection.
  rejection.catch(() => {});
  return rejection;
}
