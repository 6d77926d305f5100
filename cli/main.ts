#!/usr/bin/env node
import { run } from '.';
import { ExitCode } from './errors';

/** `release.yaml:12:3:` at the start of a line. */
const FILE_POSITION = /^\S+:\d+:\d+:/gm;

const bold = (text: string) => `\u001b[1m${text}\u001b[0m`;

// A reader such as `head` may exit before everything is written.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});

// When the spinner reads Ctrl-C as a keypress, it exits the process with 0. That must not look like
// a success, so an exit with 0 is replaced by the command's exit code, if it has returned one.
let commandExitCode: number | undefined;
process.on('exit', (code) => {
  if (code === 0) process.exitCode = commandExitCode ?? ExitCode.INTERRUPTED;
  else process.exitCode = code;
});

run(process.argv.slice(2), process).then(({ output = '', stderr = '', code = 0 }) => {
  const hasColors = process.stderr.hasColors?.();
  process.stderr.write(hasColors ? stderr.replaceAll(FILE_POSITION, bold) : stderr);
  process.stdout.write(output);
  commandExitCode = code;
});
