// The default images of the library. It needs a build.
//
//   node tools/run.js tools/testing/images.ts            prints them, one a line
//   node tools/run.js tools/testing/images.ts --behind   asks the registry with skopeo, and fails if a newer patch
//                                   release of one of them exists

import { execFileSync } from 'node:child_process';
import { IMAGES } from '../../lib/core/images';

/** The newest patch release of a tag's line. @param {string} repository @param {string} tag */
function newestPatch(repository, tag) {
  const line = tag.replace(/\d+$/, '');
  const answer = execFileSync('skopeo', ['list-tags', `docker://${repository}`], {
    encoding: 'utf8',
  });
  /** @type {string[]} */
  const tags = JSON.parse(answer).Tags;
  if (!tags.includes(tag)) throw new Error(`${repository} has no tag ${tag}`);
  const patches = tags.filter((each) => each.replace(/\d+$/, '') === line);
  return `${line}${Math.max(...patches.map((each) => Number(each.slice(line.length))))}`;
}

for (const { repository, tag } of Object.values(IMAGES)) {
  const newest = process.argv.includes('--behind') ? newestPatch(repository, tag) : tag;
  if (newest !== tag) process.exitCode = 1;
  console.log(`${repository}:${tag}${newest === tag ? '' : ` is behind: ${newest} exists`}`);
}
