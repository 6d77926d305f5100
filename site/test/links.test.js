import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { base, pagePath } from '../links.js';
import { pages } from '../repository.js';
import { dist, fileAt } from './server.js';

const built = new Map(
  readdirSync(dist, { recursive: true })
    .filter((file) => file.endsWith('.html'))
    .map((file) => [join(dist, file), readFileSync(join(dist, file), 'utf8')]),
);
const pageUrl = (file) => `http://site${base}${file.slice(dist.length + 1)}`;

function internalLinks(file) {
  const links = built.get(file).matchAll(/<(?:a|img) [^>]*?(?:href|src)="([^"]*)"/g);
  return [...new Set([...links].map(([, link]) => link))]
    .map((link) => new URL(link, pageUrl(file)))
    .filter(({ host }) => host === 'site');
}

test('every link and picture within the site has a target, down to the anchor', () => {
  const works = ({ pathname, hash }) => {
    const file = fileAt(pathname);
    if (!built.has(file) || hash === '') return file !== undefined;
    return built.get(file).includes(` id="${decodeURI(hash.slice(1))}"`);
  };
  const links = [...built.keys()].flatMap((file) =>
    internalLinks(file).map((url) => ({ file, url })),
  );
  assert.ok(links.length > 1000);
  const broken = links.filter(({ url }) => !works(url));
  assert.deepEqual(
    broken.map(({ file, url }) => `${pageUrl(file)} -> ${url}`),
    [],
  );
});

test('the sidebar has every page of docs/', () => {
  const [sidebar] = /<aside class="VPSidebar".*?<\/aside>/s.exec(
    built.get(join(dist, 'docs/index.html')),
  );
  const missing = pages
    .filter((page) => /^docs\/.+\//.test(page))
    .filter((page) => {
      const path = pagePath(page).replace('index.md', '').replace('.md', '.html');
      return !sidebar.includes(`href="${base}${path}"`);
    });
  assert.deepEqual(missing, []);
});
