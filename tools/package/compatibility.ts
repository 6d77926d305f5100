// Compares this version with baseline/, which the last release recorded. Fails if the
// public API breaks its users, or if an upgrade restarts pods and the changelog does not say so.
// It needs `npm run build`. With --accept, it makes this version the baseline instead.

import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import zlib from 'node:zlib';
import { fail, read, root } from '../repository';
import { APP_NAMES, listRestarts, recordBaseline } from './baseline';

const baseline = path.join(root, 'baseline', 'api.jsii.gz');
const RESTARTS_HEADING = '### Restarts';

function checkApi(): void {
  // jsii-diff reads a package, and finds the assemblies of the peers in its node_modules.
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'baseline-'));
  fs.writeFileSync(path.join(folder, '.jsii'), zlib.gunzipSync(fs.readFileSync(baseline)));
  fs.copyFileSync(path.join(root, 'package.json'), path.join(folder, 'package.json'));
  fs.symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'), 'junction');
  const args = [require.resolve('jsii-diff/bin/jsii-diff'), folder, root, '--error-on=all'];
  process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1;
  fs.rmSync(folder, { recursive: true });
}

function checkRestartsAreAnnounced(): void {
  const restarts = APP_NAMES.flatMap((app) => listRestarts(app).map((name) => `${app}: ${name}`));
  const [, newestEntry] = read('CHANGELOG.md').split(/^## /m);
  if (restarts.length === 0 || newestEntry.includes(RESTARTS_HEADING)) return;
  fail(
    `An upgrade from the baseline restarts these pods:\n  ${restarts.join('\n  ')}\n` +
      `Say so under "${RESTARTS_HEADING}" in the newest entry of CHANGELOG.md.`,
  );
}

if (process.argv.includes('--accept')) {
  fs.copyFileSync(path.join(root, '.jsii.gz'), baseline);
  recordBaseline();
} else {
  checkApi();
  checkRestartsAreAnnounced();
}
