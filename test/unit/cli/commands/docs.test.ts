import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../../../cli';
import { PAGES } from '../../../../tables/pages';

const root = join(__dirname, '../../../..');

const code = ['cli', 'lib']
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts'))
      .map((file) => readFileSync(join(root, folder, file), 'utf8')),
  )
  .join('\n')
  .replaceAll(/^\s*(\/\/|\/?\*).*/gm, '');

test('every topic that a message names exists', async () => {
  const sections = new RegExp(`['\`]((?:${Object.keys(PAGES).join('|')})/[\\w-]+)['\`]`, 'g');
  const topics = [sections, /guide\('(.*?)'\)/g, /-ha docs ([\w/-]+)/g].flatMap((pattern) =>
    [...code.matchAll(pattern)].map(([, topic]) => topic),
  );
  expect(topics.length).toBeGreaterThan(40);
  for (const topic of new Set(topics))
    expect({ topic, code: (await run(['docs', topic])).code }).toEqual({ topic, code: undefined });
});

test('a section ends at the next one, and its links are commands', async () => {
  const { output = '' } = await run(['docs', 'troubleshooting/an-update-went-wrong']);
  expect(output.match(/^## .*/gm)).toEqual(['## An update went wrong']);
  expect(output).toContain('docs operate/rewrite-the-data-files');
  expect(output).not.toContain('](');
});

test('a folded section is printed below its title, without HTML', async () => {
  const { output = '' } = await run(['docs', 'back-up']);
  expect(output).toContain('   ```\n\n   Release file or Helm values:\n\n   ```yaml\n   backup:');
  expect(output).not.toMatch(/<\/?(details|summary)>/);
});

test('fails for a topic that does not exist', async () => {
  for (const topic of ['nothing', 'operate/nothing', 'constructor'])
    expect((await run(['docs', topic])).code).toBe(1);
});
