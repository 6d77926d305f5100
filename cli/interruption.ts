// Ctrl-C and SIGTERM. A handler runs only when the process is idle, so there is one only while
// something must be cleaned up. At other times, the signal itself ends even a long computation.

import { ExitCode } from './errors';

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** The functions to run at exit. The latest runs first, so kubectl stops before its pod goes. */
const cleanups = new Set<() => void>();
let isListening = false;

const exit = (): never => process.exit(ExitCode.INTERRUPTED);

function cleanUp(): void {
  for (const cleanup of [...cleanups].reverse()) cleanup();
}

/** Runs `cleanup` if the process exits or is interrupted. Returns a function that cancels that. */
export function onExit(cleanup: () => void): () => void {
  cleanups.add(cleanup);
  if (!isListening) {
    isListening = true;
    process.on('exit', cleanUp);
    for (const signal of SIGNALS) process.on(signal, exit);
  }
  return () => {
    cleanups.delete(cleanup);
    // A signal that has arrived is lost with its handler, so let the event loop poll once more.
    setImmediate(() => setImmediate(stopListening));
  };
}

function stopListening(): void {
  if (cleanups.size > 0) return;
  isListening = false;
  process.off('exit', cleanUp);
  for (const signal of SIGNALS) process.off(signal, exit);
}
