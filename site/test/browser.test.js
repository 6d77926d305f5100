import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { launch } from '../chromium.js';
import { examples, read, root } from '../repository.js';
import { CLIPBOARD, controls } from './controls.js';
import { serve } from './server.js';

const require = createRequire(`${root}/`);
const cwd = mkdtempSync(join(tmpdir(), 'playground-'));
const site = await serve();
const browser = await launch();
after(async () => {
  await browser.close();
  rmSync(cwd, { recursive: true });
});

const context = await browser.newContext(CLIPBOARD);
const [requests, errors] = [[], []];
context.on('request', (request) => requests.push(request.url()));
const page = await context.newPage();
page.on('websocket', (socket) => requests.push(socket.url()));
page.on('pageerror', (error) => errors.push(error.message));
// Also a request that the content security policy has blocked.
page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));

// An example replaces the input of the test before it.
page.on('dialog', (dialog) => dialog.accept());

const { idle, click, paste, pasteValues, downloaded, copied, shown } = controls(page);

await page.goto(`${site}playground.html`);
await idle();
const whileLoading = requests.splice(0);

function cli(file, text, command, ...options) {
  writeFileSync(join(cwd, file), text);
  const words = [join(root, 'build/cli/main.js'), command, file, ...options];
  return spawnSync(process.execPath, words, { cwd, encoding: 'utf8' });
}
const synth = (text) => cli('release.yaml', text, 'synth');

const CHART = ['--chart', 'bitnami/redis@20.1.0'];

/** The manifests that an app in TypeScript makes with the compiled library. */
function run(typescript) {
  const source = typescript.replace('app.synth()', 'return app.synthYaml()');
  const { code } = require('esbuild').transformSync(
    source.replaceAll(/^import (.*) from (.*);/gm, 'const $1 = require($2);'),
    { loader: 'ts' },
  );
  return new Function('require', code)(require);
}

test('pasted chart values give the same bytes as import and synth', async () => {
  const values = read('test/support/import/fixtures/bitnami-redis.yaml');
  await pasteValues(values);
  const { stdout, stderr } = cli('values.yaml', values, 'import', ...CHART);
  // The report differs in its line breaks, and where it names an option or a guide.
  const words = (text) => text.replaceAll(/\s+/g, ' ');
  const report = words(await downloaded('Report'));
  const items = stderr.split(/\n(?= {2}- |\S)/).filter((item) => !/ --\w|npx/.test(item));
  assert.ok(items.length > 3);
  for (const item of items) assert.ok(report.includes(words(item).trim()), item);
  assert.equal(await downloaded('Release file'), stdout);
  assert.equal(await downloaded('Manifests'), synth(stdout).stdout);
  const app = cli('values.yaml', values, 'import', ...CHART, '--as', 'typescript');
  assert.equal(await downloaded('TypeScript'), app.stdout);
});

test('imported values get a namespace, and their release file can be edited', async () => {
  const values = read('test/support/import/fixtures/bitnami-redis.yaml');
  await pasteValues(values);
  await page.getByRole('textbox', { name: 'Namespace' }).fill('blog');
  await idle();
  const { stdout } = cli('values.yaml', values, 'import', ...CHART, '--namespace', 'blog');
  await click('Release file');
  await click('Edit');
  await page.getByRole('textbox', { name: 'Input' }).press('ControlOrMeta+End');
  await page.keyboard.insertText('verification: {}\n');
  await idle();
  assert.equal(await copied('Manifests'), synth(`${stdout}verification: {}\n`).stdout);
});

test("a subchart's refused value has a release file, but no manifests", async () => {
  await pasteValues('redis: { sentinel: { enabled: true }, replica: { replicaCount: 11 } }\n');
  assert.match(await page.locator('.problems .error').innerText(), /Subchart key/);
  await page.getByRole('textbox', { name: 'Subchart key' }).fill('redis');
  await idle();
  assert.match(await page.locator('.problems .error').innerText(), /members: /);
  assert.match(await shown('Release file'), /members: 11/);
  assert.equal(await page.getByRole('button', { name: /Download|Copy/ }).count(), 0);
  assert.equal(await page.getByRole('button', { name: 'Manifests' }).count(), 0);
});

test('a swap of a subchart gets the same values as import --adopt', async () => {
  const values = 'redis: { architecture: standalone }\n';
  await pasteValues(values);
  await page.getByRole('textbox', { name: 'Subchart key' }).fill('redis');
  await page.getByRole('textbox', { name: 'Namespace' }).fill('');
  await page.getByRole('checkbox', { name: 'Keep the names' }).check();
  await idle();
  const { stdout } = cli('values.yaml', values, 'import', ...CHART, '--at=redis', '--adopt');
  assert.match(stdout, /adopt: \{\}/);
  assert.equal(await downloaded('Helm values'), stdout);
});

for (const name of examples)
  test(`the example ${name} and its TypeScript give the same bytes as synth`, async () => {
    await click(name);
    const { stdout } = synth(read(`examples/${name}/release.yaml`));
    assert.equal(await copied('Manifests'), stdout);
    assert.equal(run(await copied('TypeScript')), stdout);
  });

test('a file with several releases, of the same name', async () => {
  const file = 'namespace: shop\n---\nnamespace: blog\nmembers: 5\n';
  await paste('Release file', file);
  const { stdout } = synth(file);
  assert.equal(await copied('Manifests'), stdout);
  assert.equal(run(await copied('TypeScript')), stdout);
});

test('the examples of chart values convert without a problem', async () => {
  for (const name of ['bitnami-redis', 'redis-ha']) {
    await click(name);
    assert.match(await copied('Manifests'), /kind: StatefulSet/);
    assert.deepEqual(await page.locator('.problems li').allInnerTexts(), []);
  }
});

test("an error has the CLI's text, is marked at its line, and leaves nothing to copy", async () => {
  const file = 'name: redis\nnamespace: shop\nreplicas: 3\n';
  await paste('Release file', file);
  const [, message] = /release\.yaml:3:1: (.*)/.exec(synth(file).stderr);
  assert.equal(await page.locator('.problems .error').innerText(), `Line 3 ${message}`);
  const marked = await page.locator('.cm-lintRange-error').allInnerTexts();
  assert.equal(marked.join(''), 'replicas: 3');
  assert.equal(await page.getByRole('button', { name: 'Download' }).count(), 0);
});

test('the playground loads only its own files, then requests and stores nothing', async () => {
  assert.ok(whileLoading.length > 0);
  assert.deepEqual(
    whileLoading.filter((url) => !url.startsWith(site)),
    [],
  );
  assert.deepEqual(requests, []);
  assert.deepEqual(errors, []);
  assert.doesNotMatch(JSON.stringify(await context.storageState()), /shop/);
});

test('the playground and the front page fit a phone', async () => {
  await page.setViewportSize({ width: 375, height: 700 });
  const width = () => page.evaluate(() => document.documentElement.scrollWidth);
  assert.equal(await width(), 375);
  await page.goto(site);
  assert.equal(await width(), 375);
});

test('search has the answer to a symptom among its first three results', async () => {
  const answers = {
    "READONLY You can't write against a read only replica": '#clients-cannot-connect-or-write',
    NOREPLICAS: '#rediswritesblocked',
    'OOM command not allowed': '#redismemorynearlimit',
    MISCONF: '#a-volume-is-full-misconf',
    'pod Pending': '#pods-do-not-start',
    '1/2 ready': '#pods-are-running-but-not-ready',
  };
  await page.getByRole('button', { name: 'Search' }).click();
  for (const [symptom, anchor] of Object.entries(answers)) {
    await page.getByRole('searchbox').fill('');
    await page.locator('.result').first().waitFor({ state: 'detached' });
    await page.getByRole('searchbox').fill(symptom);
    await page.locator(`.results > li:nth-child(-n+3) .result[href$="${anchor}"]`).waitFor();
  }
  await page.keyboard.press('Escape');
});

test('search finds a runbook by the name of its alert', async () => {
  const [, alert] = /^## (Redis\w+)$/m.exec(read('docs/runbooks/alerts.md'));
  await page.getByRole('button', { name: 'Search' }).click();
  await page.getByRole('searchbox').fill(alert);
  await page.locator(`.result[href$="alerts.html#${alert.toLowerCase()}"]`).click();
  await page.locator(`h2#${alert.toLowerCase()}`).waitFor();
  assert.deepEqual(errors, []);
});
