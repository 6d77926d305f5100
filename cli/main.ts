#!/usr/bin/env node
import { run } from '.';
import { stopKubectl } from './kube';

const INTERRUPTED = 130;

// A reader such as `head` may exit before everything is written.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});

// The spinner swallows signals, and exits with 0 when it reads Ctrl-C as a keypress.
let exitCode = INTERRUPTED;
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(INTERRUPTED));
process.on('exit', (code) => {
  stopKubectl();
  process.exitCode = code || exitCode;
});

run(process.argv.slice(2), process).then(({ output = '', stderr = '', code = 0 }) => {
  // On a terminal, show file positions in bold.
  process.stderr.write(
    process.stderr.hasColors?.()
      ? stderr.replaceAll(/^\S+:\d+:\d+:/gm, '\u001b[1m$&\u001b[0m')
      : stderr,
  );
  process.stdout.write(output);
  exitCode = code;
});
