// Fails if the public API has changed in a way that breaks the users of the baseline: the assembly
// of the last release, in api/. It needs `npm run build`. With --accept, it makes the
// present API the baseline instead.

import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import zlib from 'node:zlib';
import { root } from '../repository';

const baseline = path.join(root, 'api', 'baseline.jsii.gz');

if (process.argv.includes('--accept')) {
  fs.copyFileSync(path.join(root, '.jsii.gz'), baseline);
} else {
  // jsii-diff reads a package, and finds the assemblies of the peers in its node_modules.
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'baseline-'));
  fs.writeFileSync(path.join(folder, '.jsii'), zlib.gunzipSync(fs.readFileSync(baseline)));
  fs.copyFileSync(path.join(root, 'package.json'), path.join(folder, 'package.json'));
  fs.symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'), 'junction');
  const args = [require.resolve('jsii-diff/bin/jsii-diff'), folder, root, '--error-on=all'];
  process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1;
  fs.rmSync(folder, { recursive: true });
}
