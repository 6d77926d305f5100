// What the playground does with a user's input and warnings. Each test has a tab of its own.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { after, test } from 'node:test';
import { launch } from '../chromium.js';
import { read, root } from '../repository.js';
import { CLIPBOARD, controls } from './controls.js';
import { fileAt, serve } from './server.js';

const site = await serve();
const browser = await launch();
after(() => browser.close());

/** Opens the playground. The user declines every question; `questions` lists their types. */
async function open(t, options = {}) {
  const context = await browser.newContext({ ...CLIPBOARD, ...options });
  t.after(() => context.close());
  context.setDefaultTimeout(15_000);
  const page = await context.newPage();
  const questions = [];
  page.on('dialog', (dialog) => {
    questions.push(dialog.type());
    dialog.dismiss();
  });
  await page.goto(`${site}playground.html`);
  const user = controls(page);
  await user.idle();
  const input = () => user.field('Input').innerText();
  async function edit() {
    await user.click('Release file');
    await user.click('Edit');
    await user.idle();
  }
  return { ...user, page, questions, input, edit };
}

const VALUES = 'fullnameOverride: mine\nsentinel: { enabled: true }\n';

const EXPOSED = `image: { repository: shop/redis }
sentinel: { enabled: true, service: { type: LoadBalancer } }
metrics: { enabled: true, serviceMonitor: { enabled: true, namespace: shop } }
`;

const flux = (version) => `kind: HelmRelease
metadata: { name: redis, namespace: shop }
spec:
  chart: { spec: { chart: redis, version: ${version}, sourceRef: { name: bitnami } } }
  values: { sentinel: { enabled: true } }
`;

const ARGO = `kind: Application
metadata: { name: redis }
spec:
  source: { repoURL: registry-1.docker.io/cloudpirates, chart: redis, targetRevision: 0.33.0 }
`;

test('the input is still there after a visit to the docs, and is not stored', async (t) => {
  const { page, ...user } = await open(t);
  await user.pasteValues(VALUES);
  await user.fill('Namespace', 'blog');
  const manifests = await user.copied('Manifests');
  await page.getByRole('link', { name: 'Docs', exact: true }).click();
  await page.locator('.vp-doc').waitFor();
  await page.goBack();
  await user.idle();
  assert.match(await user.input(), /mine/);
  assert.equal(await user.field('Chart version').inputValue(), '20.1.0');
  assert.equal(await user.copied('Manifests'), manifests);
  const stored = await page.evaluate(() =>
    JSON.stringify([localStorage, sessionStorage, history.state, document.cookie, location.href]),
  );
  assert.doesNotMatch(stored, /mine|blog/);
});

test('a reload asks first if there is input, even from another page of the site', async (t) => {
  const { page, questions, ...user } = await open(t);
  const reload = () => page.evaluate(() => location.reload());
  await user.click('redis-ha');
  await page.reload();
  await user.idle();
  assert.deepEqual(questions, []);

  await user.pasteValues(VALUES);
  await Promise.all([page.waitForEvent('dialog'), reload()]);
  await page.getByRole('link', { name: 'Docs', exact: true }).click();
  await page.locator('.vp-doc').waitFor();
  await Promise.all([page.waitForEvent('dialog'), reload()]);
  assert.deepEqual(questions, ['beforeunload', 'beforeunload']);
});

test('an example asks before it replaces input, and is marked as an example', async (t) => {
  const { page, questions, ...user } = await open(t);
  const mark = page.getByRole('note').filter({ hasText: /example/i });
  await user.pasteValues(VALUES);
  await user.click('redis-ha');
  assert.deepEqual(questions, ['confirm']);
  assert.match(await user.input(), /mine/);
  assert.equal(await mark.count(), 0);
  await user.click('minimal');
  await mark.waitFor();
  await user.select('Chart values');
  assert.match(await user.input(), /mine/);
});

test('Edit keeps the warnings', async (t) => {
  const user = await open(t);
  await user.pasteValues(EXPOSED);
  await user.edit();
  assert.match(await user.problems('error'), /namespace/);
  assert.match(await user.problems('warning'), /sentinel\.service\.type/);
  await user.append('namespace: shop\n');
  assert.equal(await user.problems('error'), '');
  assert.match(await user.problems('warning'), /sentinel\.service\.type/);
  assert.match(await user.problems('warning'), /image\.repository/);
});

test('after Edit, the report lasts only as long as the file that it describes', async (t) => {
  const user = await open(t);
  await user.pasteValues(`${VALUES}image: { repository: shop/redis }\n`);
  await user.edit();
  assert.match(await user.copied('Report'), /get secret mine/);
  await user.append('namespace: blog\n');
  assert.equal(await user.button('Report').count(), 0);
  assert.equal(await user.button('All keys').count(), 0);
  await user.paste('Release file', 'memebrs: 3\n');
  assert.match(await user.problems('error'), /members/);
  assert.equal(await user.problems('warning'), '');
  assert.equal(await user.button('Download').count(), 0);
});

test('on a laptop, the error for a missing version is inside the window', async (t) => {
  const { page, ...user } = await open(t, { viewport: { width: 1366, height: 657 } });
  await user.paste('Chart values', VALUES);
  await page.evaluate(() => scrollTo(0, 0));
  const error = page.getByRole('region', { name: 'Results' }).getByText(/Chart version/);
  const { y, height } = await error.boundingBox();
  assert.ok(y + height < 657);
});

test('an invalid namespace is blamed on its field', async (t) => {
  const user = await open(t);
  await user.fill('Namespace', 'Shop');
  assert.match(await user.problems('error'), /^Namespace: /);
  assert.doesNotMatch(await user.problems('error'), /Edit/);
});

test('tolerations under pod are sent to placement', async (t) => {
  const user = await open(t);
  await user.paste('Release file', 'pod: { tolerations: [] }\n');
  assert.match(await user.problems('error'), /placement\.tolerations/);
});

test('a warning goes when its cause is removed or accepted, and no other goes', async (t) => {
  const { page, ...user } = await open(t);
  await user.pasteValues(EXPOSED);
  await user.fill('Namespace', 'shop');
  const file = await user.copied('Release file');
  await user.edit();
  await user.append('broken: [\n');
  assert.match(await user.problems('warning'), /sentinel\.service\.type/);
  await user.deleteLastLines(`${file.match(/^services:.*/ms)}broken`.split('\n').length);
  assert.doesNotMatch(await user.problems('warning'), /sentinel\.service\.type/);
  assert.match(await user.problems('warning'), /image\.repository/);
  await user.paste('Release file', file);
  const image = page.locator('.problems li', { hasText: 'image.repository' });
  await image.getByRole('button', { name: 'Accept' }).click();
  await image.waitFor({ state: 'detached' });
  assert.match(await user.problems('warning'), /sentinel\.service\.type/);
});

test('an accepted key stays so through an edit, and warns again when other values are pasted', async (t) => {
  const user = await open(t);
  await user.pasteValues('image: { repository: shop/redis }\n');
  await user.click('Accept');
  await user.append('# mine\n');
  assert.doesNotMatch(await user.problems('warning'), /image\.repository/);
  await user.paste('Chart values', 'image: { repository: blog/redis }\n');
  assert.match(await user.problems('warning'), /image\.repository/);
});

test("another imported file does not inherit the first one's warnings", async (t) => {
  const user = await open(t);
  await user.pasteValues(VALUES);
  const other = await user.copied('Release file');
  await user.pasteValues(`${VALUES}foo: 1\nmetrics: { enabled: true }\n`);
  await user.edit();
  assert.match(await user.problems('warning'), /foo is dangerous/);
  await user.paste('Release file', other);
  assert.doesNotMatch(await user.problems('warning'), /foo/);
});

const SIDECAR = `sentinel: { enabled: true }
replica:
  sidecars:
    - name: agent
      image: agent:1
      args:
        - first
`;

test('an accepted key warns again when its value changes', async (t) => {
  const user = await open(t);
  await user.pasteValues(SIDECAR);
  await user.click('Accept');
  await user.append('        - x7f3\n');
  assert.match(await user.problems('warning'), /replica\.sidecars/);
});

test('after Edit, a key stays accepted until the setting that it led to changes', async (t) => {
  const { page, ...user } = await open(t);
  await user.pasteValues(SIDECAR);
  await user.click('Accept');
  await user.edit();
  for (const line of ['namespace: shop\n', 'broken: [\n']) {
    await user.append(line);
    assert.doesNotMatch(await user.problems('warning'), /replica\.sidecars/);
  }
  await user.deleteLastLines(1);
  for (const word of ['x7f3', 'y8g4']) {
    await user.field('Input').getByText('first').click();
    await page.keyboard.press('End');
    await page.keyboard.insertText(` ${word}`);
    await user.idle();
    assert.match(await user.problems('warning'), /replica\.sidecars/);
    await user.click('Accept');
    assert.doesNotMatch(await user.problems('warning'), /replica\.sidecars/);
  }
});

test('after Edit, removing an accepted setting does not bring its warning back', async (t) => {
  const user = await open(t);
  await user.pasteValues(SIDECAR);
  await user.click('Accept');
  const [fromPod] = (await user.copied('Release file')).match(/^pod:.*/ms);
  await user.edit();
  await user.deleteLastLines(fromPod.trimEnd().split('\n').length);
  assert.doesNotMatch(await user.input(), /sidecars/);
  assert.doesNotMatch(await user.problems('warning'), /replica\.sidecars/);
});

test('after Edit, the values and the edited release file both stay', async (t) => {
  const { questions, ...user } = await open(t);
  await user.pasteValues(VALUES);
  const manifests = await user.copied('Manifests');
  await user.edit();
  await user.append('namespace: edited\n');
  await user.select('Chart values');
  assert.match(await user.input(), /fullnameOverride/);
  assert.equal(await user.copied('Manifests'), manifests);
  await user.edit();
  assert.deepEqual(questions, ['confirm']);
  await user.select('Release file');
  assert.match(await user.copied('Manifests'), /namespace: edited/);
  // Undo must not bring the values into the release file.
  await user.field('Input').press('ControlOrMeta+z');
  await user.idle();
  assert.doesNotMatch(await user.input(), /fullnameOverride/);
});

test("a pasted file's chart and version win over the example's and earlier ones", async (t) => {
  const user = await open(t);
  await user.paste('Chart values', flux('17.0.11'));
  assert.match(await user.copied('Report'), /bitnami\/redis 17\.0\.11/);
  assert.equal(await user.field('Chart version').inputValue(), '17.0.11');
  await user.pasteValues(VALUES);
  await user.paste('Chart values', ARGO);
  assert.match(await user.copied('Report'), /cloudpirates\/redis 0\.33\.0/);
});

for (const [what, text] of [
  ['plain values', VALUES],
  ['a range of versions', flux('17.x')],
])
  test(`the example's version is not used for ${what}`, async (t) => {
    const user = await open(t);
    await user.paste('Chart values', text);
    assert.equal(await user.button('Download').count(), 0);
    await user.fill('Chart version', 'redis-17.3.0');
    assert.match(await user.copied('Report'), /bitnami\/redis 17\.3\.0/);
  });

test('the version may be written as helm list shows it, but not for another chart', async (t) => {
  const user = await open(t);
  await user.pasteValues(VALUES);
  await user.fill('Chart version', 'redis-20.2.0');
  assert.equal(await user.problems('error'), '');
  assert.match(await user.copied('Report'), /bitnami\/redis 20\.2\.0/);
  await user.fill('Chart version', 'redis-ha-4.35.0');
  assert.equal(await user.button('Download').count(), 0);
});

test('a literal secret in values is left out or has a warning', async (t) => {
  const user = await open(t);
  const sidecar = (name) =>
    `master: { sidecars: [{ name: a, image: 'a:1', env: [{ name: ${name}, value: hunter2 }] }] }`;
  for (const text of [sidecar('SECRET_KEY'), `auth: { password: hunter2 }\n${sidecar('A')}`]) {
    await user.pasteValues(text);
    assert.match(await user.problems('warning'), /master\.sidecars/);
    assert.doesNotMatch(await user.copied('Release file'), /hunter2/);
  }
  await user.pasteValues('auth: { existingSecret: a, existingSecretPasswordKey: S3cr3tPassw0rd }');
  assert.match(await user.problems('warning'), /existingSecretPasswordKey/);
});

test('a literal secret in a release file is marked, also beside an error', async (t) => {
  const user = await open(t);
  const file = 'pod:\n  env:\n    - { name: REDIS_PASSWORD, value: hunter2 }\n';
  for (const text of [file, `${file}members: 4\n`]) {
    await user.paste('Release file', text);
    assert.match(await user.problems('warning'), /^Line 3 .*pod\.env\[0\]/m);
    assert.doesNotMatch(await user.problems('warning'), /hunter2/);
  }
});

test('a quoted "false" leaves the password on, as in Helm', async (t) => {
  const user = await open(t);
  await user.pasteValues(`${VALUES}auth: { enabled: "false" }\n`);
  assert.match(await user.problems('warning'), /auth\.enabled/);
  assert.doesNotMatch(await user.copied('Release file'), /\bnone\b/);
});

test('a misspelled key has its fix before the allowed names', async (t) => {
  const user = await open(t);
  await user.paste('Release file', 'memebrs: 3\n');
  assert.match(await user.problems('error'), /\bmembers\b.*\bimageRegistry\b/);
});

test('a missing space after a colon is named, at its line', async (t) => {
  const user = await open(t);
  await user.paste('Release file', 'name: a\nmembers:3\nnamespace: b\n');
  assert.match(await user.problems('error'), /^Line 2 .*space/);
});

test('no message names an option or a command that the page does not have', async (t) => {
  const { page, ...user } = await open(t);
  const ofCommandLine = /--(at|chart|verbose|accept|adopt|names|helm|as|namespace)\b|npx/;
  const check = async () => {
    const shown = await page.locator('.problems').innerText();
    const report = (await user.button('Report').count()) > 0 ? await user.shown('Report') : '';
    assert.doesNotMatch(shown + report, ofCommandLine);
    for (const [url] of (shown + report).matchAll(/http:\/\/127\S*\w/g))
      assert.ok(fileAt(new URL(url).pathname), url);
  };
  const fixtures = 'test/support/import/fixtures';
  for (const name of readdirSync(`${root}/${fixtures}`)) {
    const text = read(`${fixtures}/${name}`);
    const [, chart, version, at = ''] = /--chart (\S+)@(\S+)(?: --at (\S+))?/.exec(text) ?? [];
    if (chart === undefined) continue;
    await user.paste('Chart values', text);
    await page.getByRole('combobox', { name: 'Chart' }).selectOption(chart);
    await user.field('Subchart key').fill(at);
    await user.fill('Chart version', version);
    await check();
  }
  const mistakes = [
    () => user.fill('Subchart key', 'absent'),
    () => user.fill('Subchart key', ''),
    () => user.pasteValues('redis: { a: 1 }'),
    () => user.pasteValues('cluster: { nodes: 6 }'),
    () => user.pasteValues('kind: Pod\napiVersion: v1'),
    () => user.pasteValues('master: { lifecycleHooks: { a: 1 }, hostNetwork: true }'),
    () => user.fill('Chart version', '20'),
    () => page.getByRole('combobox', { name: 'Chart' }).selectOption(''),
    () => user.fill('Chart version', 'redis-0.20.0'),
    () => user.fill('Chart version', 'redis-ha-4.35.0'),
    () => page.getByRole('checkbox', { name: 'Keep the names' }).check(),
    () => user.paste('Release file', 'architecture: standalone'),
  ];
  for (const mistake of mistakes) {
    await mistake();
    await user.idle();
    await check();
  }
});

test('the page has the new names and the guide that the report advises', async (t) => {
  const { page, ...user } = await open(t);
  await user.pasteValues(VALUES);
  await page.getByRole('checkbox', { name: 'Use new names' }).check();
  await user.idle();
  assert.match(await user.copied('Release file'), /^name: mine-ha$/m);
  await user.click('Report');
  const link = page.getByRole('region', { name: 'Results' }).getByRole('link').first();
  assert.match(await link.getAttribute('href'), /how-to\/move-from-a-chart\.html$/);
});

test('an error in the generated file does not seem to be a line of the values', async (t) => {
  const { page, ...user } = await open(t);
  await user.pasteValues(`${VALUES}replica: { replicaCount: 11 }\n`);
  const [, line] = /Release file, line (\d+)/.exec(await user.problems('error')) ?? [];
  const file = await user.shown('Release file');
  assert.equal(file.split('\n')[line - 1], 'members: 11');
  const results = page.getByRole('region', { name: 'Results' });
  await results.locator('.cm-lineNumbers').getByText(line, { exact: true }).last().waitFor();
});

test('a namespace that the values override is refused', async (t) => {
  const user = await open(t);
  await user.pasteValues(`${VALUES}namespaceOverride: shop\n`);
  await user.fill('Namespace', 'blog');
  assert.match(await user.problems('error'), /shop/);
  assert.equal(await user.button('Download').count(), 0);
  await user.fill('Namespace', 'shop');
  assert.match(await user.copied('Manifests'), /namespace: shop/);
});

test('on a phone, only the browser wraps the report', async (t) => {
  const { page, ...user } = await open(t, { viewport: { width: 390, height: 800 } });
  const results = page.getByRole('region', { name: 'Results' });
  assert.match(await results.innerText(), /- Check `redis-cli info`.*used_memory.*\.$/m);
  await user.pasteValues(EXPOSED);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
});
