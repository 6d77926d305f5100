#!/usr/bin/env node
import { run } from '.';
import { inYaml } from './release-file';

// A reader such as `head` may end before everything is written.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});

// The library prints warnings with examples in TypeScript.
const { warn } = console;
const warned = new Set<string>();
console.warn = (warning: string) => {
  if (!warned.has(warning)) warn(inYaml(warning));
  warned.add(warning);
};

const { output = '', stderr = '', code = 0 } = run(process.argv.slice(2));
// On a terminal the positions are bold.
process.stderr.write(
  process.stderr.hasColors?.()
    ? stderr.replaceAll(/^\S+:\d+:\d+:/gm, '\u001b[1m$&\u001b[0m')
    : stderr,
);
process.stdout.write(output);
process.exitCode = code;
