// Runs `images.ts --behind` against a stub of skopeo.

import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { IMAGES } from '../../../lib/core/images';
import { root } from '../../../tools/repository';
import { writeFiles } from '../../support/servers/kubelet';

const folder = mkdtempSync(join(tmpdir(), 'images-'));

/** The lines about images that are behind, if every repository also has the tags from `newer`. */
function check(newer: (tag: string) => string[]) {
  const answers = Object.values(IMAGES).map(({ repository, tag }) => {
    const answer = JSON.stringify({ Tags: ['latest', ...newer(tag), tag] });
    return `[ "$2" != docker://${repository} ] || echo '${answer}'`;
  });
  writeFiles(folder, { skopeo: ['#!/bin/sh', ...answers].join('\n') }, 0o755);
  const { status, stdout } = spawnSync('npx', ['tsx', 'tools/testing/images.ts', '--behind'], {
    cwd: root,
    env: { ...process.env, PATH: `${folder}:${process.env.PATH}` },
    encoding: 'utf8',
  });
  return { status, behind: stdout.split('\n').filter((line) => line.includes('is behind')) };
}

test('passes over variants, release candidates and other major versions', () => {
  const others = (tag: string) => [`${tag}0-alpine`, `${tag}0-rc1`, tag.replace(/\d+/, '99')];
  expect(check(others)).toEqual({ status: 0, behind: [] });
});

test('reports the newest patch release of every image', () => {
  const patches = (tag: string) => ['100', '99'].map((patch) => tag.replace(/\d+$/, patch));
  expect(check(patches)).toEqual({
    status: 1,
    behind: Object.keys(IMAGES).map(() => expect.stringMatching(/\.100 exists$/)),
  });
});

test('reports a minor version only for projects that do not maintain the older ones', () => {
  expect(check((tag) => [tag.replace(/\d+\.\d+$/, '999.0')])).toEqual({
    status: 1,
    behind: [
      expect.stringMatching(/redis_exporter.*\.999\.0 exists$/),
      expect.stringMatching(/rclone.*\.999\.0 exists$/),
    ],
  });
});
