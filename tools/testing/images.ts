// Prints the default images of the library, one a line. With --behind, it asks the registry with
// skopeo, and fails if one of them has a newer patch release.

import { execFileSync } from 'node:child_process';
import { IMAGES } from '../../lib/core/images';

/** The newest patch release of a tag's line. */
function newestPatch(repository: string, tag: string) {
  const line = tag.replace(/\d+$/, '');
  const answer = execFileSync('skopeo', ['list-tags', `docker://${repository}`], {
    encoding: 'utf8',
  });
  const tags: string[] = JSON.parse(answer).Tags;
  if (!tags.includes(tag)) throw new Error(`${repository} has no tag ${tag}`);
  const patches = tags.filter((each) => each.replace(/\d+$/, '') === line);
  return `${line}${Math.max(...patches.map((each) => Number(each.slice(line.length))))}`;
}

for (const { repository, tag } of Object.values(IMAGES)) {
  const newest = process.argv.includes('--behind') ? newestPatch(repository, tag) : tag;
  if (newest !== tag) process.exitCode = 1;
  console.log(`${repository}:${tag}${newest === tag ? '' : ` is behind: ${newest} exists`}`);
}
