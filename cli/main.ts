#!/usr/bin/env node
import { run } from '.';
import { stopKubectl } from './kube';

const INTERRUPTED = 130;

/** `release.yaml:12:3:` at the start of a line. */
const FILE_POSITION = /^\S+:\d+:\d+:/gm;

const bold = (text: string) => `\u001b[1m${text}\u001b[0m`;

// A reader such as `head` may exit before everything is written.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});

// A spinner handles these signals without exiting, so exit here.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(INTERRUPTED));

// A spinner that reads Ctrl-C as a keypress exits with 0. So until the command has returned its own
// exit code, an exit with 0 counts as an interruption.
let exitCode = INTERRUPTED;
process.on('exit', (code) => {
  stopKubectl();
  process.exitCode = code || exitCode;
});

run(process.argv.slice(2), process).then(({ output = '', stderr = '', code = 0 }) => {
  const hasColors = process.stderr.hasColors?.();
  process.stderr.write(hasColors ? stderr.replaceAll(FILE_POSITION, bold) : stderr);
  process.stdout.write(output);
  exitCode = code;
});
