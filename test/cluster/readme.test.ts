import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inTerminal } from '../unit/cli/terminal';
import { kubectl } from './command';

// The README's blocks, as a reader runs them in a built clone. CI itself runs the build.

const root = join(__dirname, '..', '..');
const clone = mkdtempSync(join(tmpdir(), 'readme-'));
const readme = readFileSync(join(root, 'README.md'), 'utf8');
const blocks = (language: string) =>
  [...readme.matchAll(/^```(\w+)\n(.*?)^```$/gms)].flatMap(([, name, code]) =>
    name === language ? code : [],
  );
const build = blocks('sh').find((block) => block.startsWith('npm ci')) ?? '';
const others = blocks('sh').filter((block) => block !== build);

beforeAll(() => {
  for (const name of ['package.json', 'build', 'chart', 'dist'])
    cpSync(join(root, name), join(clone, name), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(clone, 'node_modules'));
});
afterAll(() => rmSync(clone, { recursive: true }));

test('the build has the commands that CI runs', () => {
  expect(build.match(/^npm ci && [\w ]*\w/gm)).toEqual([
    'npm ci && npm run synth',
    'npm ci && npm test',
  ]);
  expect(others).toHaveLength(3);
});

test.each(others)(
  'installs a release and writes to it: block %#',
  async (block) => {
    const [, namespace] = / -n (\w+)/.exec(block) ?? [];
    // These are ordinary names, so the test must not touch a namespace that it has not created.
    expect(await kubectl(`get namespace ${namespace} --ignore-not-found`)).toBe('');
    const keys = block.includes('cdk8s-redis-ha apply') ? [[/Install redis\?/, 'y'] as const] : [];
    const options = { cwd: clone, keys, seconds: 240 };
    const result = await inTerminal(['sh', '-ec', block], options).finally(() =>
      kubectl(`delete namespace ${namespace} --ignore-not-found --wait=false`),
    );
    expect(result).toEqual({ code: 0, screen: expect.stringMatching(/^\W*OK$/m) });
  },
  300_000,
);
