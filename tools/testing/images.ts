// Prints the default images of the library, one a line. With --behind, it asks the registry with
// skopeo, and fails if one of them has a newer release that we should move to.

import { execFileSync } from 'node:child_process';
import { IMAGES } from '../../lib/core/images';

/** These projects fix only their newest minor version. The others maintain several. */
const FOLLOWS_MINOR_VERSIONS: string[] = [IMAGES.exporter.repository, IMAGES.rclone.repository];

/** A release without a suffix, such as `8.2.11` or `v1.86.0`. */
const RELEASE = /^v?\d+\.\d+\.\d+$/;

/** The tag that a default should move to, such as `8.2.11` for `8.2.9`. */
function findNewest(repository: string, tag: string): string {
  const answer = execFileSync('skopeo', ['list-tags', `docker://${repository}`], {
    encoding: 'utf8',
  });
  const tags: string[] = JSON.parse(answer).Tags;
  if (!tags.includes(tag)) throw new Error(`${repository} has no tag ${tag}`);
  const [major, minor] = tag.split('.');
  const prefix = FOLLOWS_MINOR_VERSIONS.includes(repository) ? `${major}.` : `${major}.${minor}.`;
  const newestFirst = tags
    .filter((candidate) => RELEASE.test(candidate) && candidate.startsWith(prefix))
    .sort((a, b) => b.localeCompare(a, 'en', { numeric: true }));
  return newestFirst[0];
}

for (const { repository, tag } of Object.values(IMAGES)) {
  const newest = process.argv.includes('--behind') ? findNewest(repository, tag) : tag;
  if (newest === tag) {
    console.log(`${repository}:${tag}`);
  } else {
    console.log(`${repository}:${tag} is behind: ${newest} exists`);
    process.exitCode = 1;
  }
}
