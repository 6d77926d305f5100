// The pages of the documentation, on a laptop and on a phone.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { launch } from '../chromium.js';
import { pagePath } from '../links.js';
import { pages, read } from '../repository.js';
import { serve } from './server.js';

const site = await serve();
const browser = await launch();
after(() => browser.close());

async function open(t, path, width = 1280) {
  const page = await browser.newPage({ viewport: { width, height: 800 } });
  t.after(() => page.close());
  page.setDefaultTimeout(15_000);
  await page.goto(site + path, { waitUntil: 'networkidle' });
  return page;
}

/** The start of each element on these pages that scrolls sideways. */
async function listCutOff(page, files, selector) {
  assert.ok(files.length > 0);
  const found = [];
  for (const file of files) {
    await page.goto(site + pagePath(file).replace(/md$/, 'html'));
    const texts = await page
      .locator(`.vp-doc ${selector}`)
      .evaluateAll((elements) =>
        elements.filter((it) => it.scrollWidth > it.clientWidth + 1).map((it) => it.textContent),
      );
    found.push(...texts.map((text) => `${file}: ${text.slice(0, 60)}`));
  }
  return found;
}

const runbooks = pages.filter((file) => file.startsWith('docs/runbooks/'));
const references = pages.filter((file) => /^(API\.md|docs\/reference\/)/.test(file));

for (const width of [1280, 390]) {
  for (const [name, files] of Object.entries({ references, runbooks }))
    test(`the tables of the ${name} fit in ${width} px`, async (t) => {
      assert.deepEqual(await listCutOff(await open(t, '', width), files, 'table'), []);
    });

  test(`the commands of the runbooks fit in ${width} px`, async (t) => {
    assert.deepEqual(await listCutOff(await open(t, '', width), runbooks, '.language-sh pre'), []);
  });
}

test('the settings lead to the syntax of a label', async (t) => {
  const page = await open(t, 'docs/reference/props.html');
  await page.getByRole('link', { name: 'labels', exact: true }).first().click();
  await page
    .locator('[id="cdk8s-redis-ha.RedisProps.property.labels"]')
    .waitFor({ state: 'attached' });
  await page.getByText('optional DNS prefix').first().waitFor();
});

test('a search for a setting has RedisProps among its first three results', async (t) => {
  const page = await open(t, '');
  await page.getByRole('button', { name: 'Search' }).click();
  for (const setting of ['storage', 'placement', 'masterName']) {
    await page.getByRole('searchbox').fill('');
    await page.locator('.result').first().waitFor({ state: 'detached' });
    await page.getByRole('searchbox').fill(setting);
    await page
      .locator('.results > li:nth-child(-n+3) .result[href$="props.html#redisprops"]')
      .waitFor();
  }
});

test('a checklist has checkboxes, and no page shows the source of a diagram', async (t) => {
  const page = await open(t, 'docs/how-to/cache-queue-sessions.html');
  assert.ok((await page.getByRole('checkbox').count()) > 0);
  assert.doesNotMatch(await page.locator('.vp-doc').innerText(), /\[ \]/);
  assert.deepEqual(
    pages.filter((file) => read(file).includes('```mermaid')),
    [],
  );
});

test('on a phone, the plot keeps its labels legible, and scrolls by itself', async (t) => {
  const page = await open(t, '', 390);
  const { width } = await page.getByRole('img', { name: /Writes per second/ }).boundingBox();
  assert.ok(width > 600);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
});

test('an open tab finds a page that was published again', async (t) => {
  const page = await open(t, 'playground.html');
  // The tab knows the page by a hash that the site no longer has.
  await page.evaluate(() => Object.assign(window.__VP_HASH_MAP__, { 'docs_index.md': 'earlier' }));
  await page.getByRole('link', { name: 'Docs', exact: true }).click();
  await page.locator('.vp-doc, .NotFound').waitFor();
  assert.equal(await page.locator('.NotFound').count(), 0);
});

test('the browser still blocks requests to another site', async (t) => {
  const page = await open(t, 'playground.html');
  const request = page.evaluate((url) => fetch(url, { mode: 'no-cors' }), await serve());
  await assert.rejects(request, /Failed to fetch/);
});
