import { mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../../../cli';

const folder = mkdtempSync(join(tmpdir(), 'files-'));

const FILES = {
  'release.yaml': 'name: redis\n',
  'edited.yaml': 'name: edited\n',
  'values.txt': 'apiVersion: v2\nsentinel: { masterSet: shop, enabled: true }\n',
};
for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
symlinkSync(join(folder, 'release.yaml'), join(folder, 'link.yaml'));

const inFolder = (line: string) =>
  run(line.split(' ').map((word) => (/\.[a-z]+$/.test(word) ? join(folder, word) : word)));

test.each([
  'synth release.yaml --output release.yaml',
  'synth release.yaml --output link.yaml',
  'synth release.yaml --output edited.yaml',
  'import values.txt --chart bitnami/redis@20.1.0 --output edited.yaml',
  'import values.txt --chart bitnami/redis@20.1.0 --report edited.yaml',
  'import values.txt --chart bitnami/redis@20.1.0 --report values.txt',
  'init edited.yaml',
])('%s overwrites nothing', async (line) => {
  expect(await inFolder(line)).toEqual({
    stderr: expect.stringMatching(/choose another file\n$/),
    code: 1,
  });
  for (const [name, text] of Object.entries(FILES))
    expect(readFileSync(join(folder, name), 'utf8')).toBe(text);
});

test('synth replaces its earlier output', async () => {
  await inFolder('synth release.yaml --output out.k8s.yaml');
  await inFolder('synth edited.yaml --output out.k8s.yaml');
  expect(readFileSync(join(folder, 'out.k8s.yaml'), 'utf8')).toContain('name: edited');
});
