import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import type { Manifest } from '../../support/manifests';
import { root } from '../../support/releases';

// The files that the release workflow attaches work without the repository and without npm.

const home = mkdtempSync(join(tmpdir(), 'assets-'));
const folder = join(home, 'downloads');
afterAll(() => rmSync(home, { recursive: true }));

execFileSync(process.execPath, ['--require=tsx/cjs', 'tools/package/release-assets.ts', folder], {
  cwd: root,
});
const files = readdirSync(folder);
const read = (file: string) => readFileSync(join(folder, file), 'utf8');

test('the CLI runs alone, even in a project of ES modules, and writes the attached default', () => {
  writeFileSync(join(home, 'package.json'), '{ "type": "module" }');
  const output = execFileSync(process.execPath, ['cdk8s-redis-ha.cjs', 'synth', '-'], {
    cwd: folder,
    input: 'name: redis',
    encoding: 'utf8',
  });
  expect(output).toBe(read('redis.k8s.yaml'));
});

test.each(files.filter((file) => file.endsWith('.yaml')))(
  '%s applies to any namespace of a cluster without CRDs',
  (file) => {
    const objects = parseAllDocuments(read(file)).map((each): Manifest => each.toJS());
    expect(objects.map(({ kind }) => kind)).toContain('StatefulSet');
    expect(objects.filter(({ metadata }) => metadata.namespace !== undefined)).toEqual([]);
    for (const { apiVersion } of objects)
      expect(apiVersion).toMatch(/^(apps\/|policy\/|networking\.k8s\.io\/)?v1$/);
  },
);

test('the first try needs neither a Secret nor three nodes', () => {
  const needs = /secretKeyRef|secretName|requiredDuringScheduling|DoNotSchedule/;
  expect(read('redis.k8s.yaml')).toMatch(needs);
  expect(read('development.k8s.yaml')).not.toMatch(needs);
});

test('SHA256SUMS covers every other file', () => {
  const sums = files
    .filter((file) => file !== 'SHA256SUMS')
    .map((file) => `${createHash('sha256').update(read(file)).digest('hex')}  ${file}`);
  expect(read('SHA256SUMS').trim().split('\n').sort()).toEqual(sums.sort());
});
