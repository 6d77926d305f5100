import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from '@swc/core';
import { App, Testing } from 'cdk8s';
import { root } from '../../support/releases';

// Runs the tests of docs/how-to/test-your-chart.md, each block as a separate file.

// The real one leaves a temporary folder behind.
jest.spyOn(Testing, 'app').mockImplementation(() => new App());

const page = readFileSync(join(root, 'docs/how-to/test-your-chart.md'), 'utf8');

for (const { 1: code, index } of page.matchAll(/^```ts\n(.*?)^```$/gms)) {
  describe(`line ${page.slice(0, index).split('\n').length + 1}`, () => {
    const compiled = transformSync(code, {
      jsc: { parser: { syntax: 'typescript' }, target: 'esnext' },
      module: { type: 'commonjs' },
    });
    new Function('require', 'exports', 'jest', compiled.code)(require, {}, jest);
  });
}
