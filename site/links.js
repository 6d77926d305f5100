import { posix } from 'node:path';
import { pages } from './repository.js';

const { GITHUB_SERVER_URL, GITHUB_REPOSITORY, GITHUB_SHA } = process.env;

/** The repository's URL. It is known only in a build on GitHub. */
export const repository = GITHUB_REPOSITORY && `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}`;

/** The path under which the site is served, with a slash at both ends. */
export const base = `${process.env.SITE_BASE ?? ''}/`.replace(/\/+$/, '/');

/** On GitHub, this page says how to get to the playground. */
const PLAYGROUND = 'site/playground/README.md';

/** Where a Markdown file is in the site. */
export const pagePath = (file) =>
  file === PLAYGROUND ? 'playground.md' : file.replace(/(^|\/)README\.md$/, '$1index.md');

const linkTo = (file) => `/${pagePath(file)}`.replace(/\/index\.md$/, '/');

/**
 * Resolves a relative link in a Markdown file: to a `page` of the site, or else to a `source` file
 * or directory of the repository. A link two levels above the root leads to a `tab` of the
 * repository on GitHub, such as its releases. Other links resolve to nothing.
 */
export function resolve(file, href) {
  const [, path, hash] = /^([^#]*)(.*)$/.exec(href);
  if (path === '' || /^(\w+:|\/)/.test(path)) return {};
  const target = posix.join(posix.dirname(file), path).replace(/\/$/, '');
  if (target.startsWith('../../')) return { tab: target.slice('../../'.length) };
  const page = [target, `${target}/README.md`].find((it) => [...pages, PLAYGROUND].includes(it));
  return page ? { page: `${linkTo(page)}${hash}` } : { source: target, hash };
}

/** Without a repository to link to, the site carries a plain-text copy. */
export const sourceCopyPath = (source) => `source/${source.replaceAll(/(^|\/)\./g, '$1_')}.txt`;

export const sourceUrl = (source, hash) =>
  repository
    ? `${repository}/blob/${GITHUB_SHA}/${source}${hash}`
    : `${base}${sourceCopyPath(source)}`;
