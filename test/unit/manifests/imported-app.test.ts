import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { transformSync } from '@swc/core';
import { App } from 'cdk8s';
import { formatTypescript } from '../../../cli/import';
import { readReleases } from '../../../cli/release-file';
import * as library from '../../../lib';
import { importAcceptedFixtures } from '../../support/import';

// `import --as typescript`: the app writes the same bytes as the release file. That it compiles,
// docs-code.test.ts proves.

// The apps print their warnings, which other tests check.
jest.spyOn(console, 'warn').mockImplementation();

/** The YAML that an app writes. */
function run(app: string): string {
  const outdir = mkdtempSync(join(tmpdir(), 'imported-'));
  const { CDK8S_OUTDIR } = process.env;
  try {
    process.env.CDK8S_OUTDIR = outdir;
    const { code } = transformSync(app, {
      jsc: { parser: { syntax: 'typescript' }, target: 'esnext' },
      module: { type: 'commonjs' },
    });
    new Function('require', 'exports', code)(
      (name: string) => (name === 'cdk8s-redis-ha' ? library : require(name)),
      {},
    );
    return readdirSync(outdir)
      .map((file) => readFileSync(join(outdir, file), 'utf8'))
      .join('---\n');
  } finally {
    if (CDK8S_OUTDIR === undefined) delete process.env.CDK8S_OUTDIR;
    else process.env.CDK8S_OUTDIR = CDK8S_OUTDIR;
    rmSync(outdir, { recursive: true });
  }
}

test.each(importAcceptedFixtures())(
  'the app from $file writes what its release file does',
  ({ file, result }) => {
    const app = new App();
    readReleases(result.file, file, app);
    const yaml = app.synthYaml();
    expect(yaml).toContain('kind: StatefulSet');
    expect(run(formatTypescript([result.release]))).toBe(yaml);
  },
);
