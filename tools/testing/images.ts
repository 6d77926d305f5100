// Prints the default images of the library, one a line. With --behind, it asks the registry with
// skopeo, and fails if one of them has a newer patch release.

import { execFileSync } from 'node:child_process';
import { IMAGES } from '../../lib/core/images';

/** The newest patch release of a tag's minor version, such as `8.2.11` for `8.2.9`. */
function newestPatch(repository: string, tag: string) {
  const line = tag.replace(/\d+$/, '');
  const answer = execFileSync('skopeo', ['list-tags', `docker://${repository}`], {
    encoding: 'utf8',
  });
  const tags: string[] = JSON.parse(answer).Tags;
  if (!tags.includes(tag)) throw new Error(`${repository} has no tag ${tag}`);
  const patches = tags
    .filter((candidate) => candidate.replace(/\d+$/, '') === line)
    .map((candidate) => Number(candidate.slice(line.length)));
  return `${line}${Math.max(...patches)}`;
}

for (const { repository, tag } of Object.values(IMAGES)) {
  const newest = process.argv.includes('--behind') ? newestPatch(repository, tag) : tag;
  if (newest === tag) {
    console.log(`${repository}:${tag}`);
  } else {
    console.log(`${repository}:${tag} is behind: ${newest} exists`);
    process.exitCode = 1;
  }
}
