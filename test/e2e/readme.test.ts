import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { blocks, install, ROOT, temporaryFolder } from '../support/e2e/reader';

// The README's other ways in, word for word, in a built clone. cdk8s.test.ts has the first one.

const clone = temporaryFolder();

beforeAll(() => {
  for (const name of ['package.json', 'build', 'chart'])
    cpSync(join(ROOT, name), join(clone, name), { recursive: true });
  symlinkSync(join(ROOT, 'node_modules'), join(clone, 'node_modules'));
}, 300_000);

test.each(blocks('sh').filter((block) => !/^(npm ci|kubectl)/.test(block)))(
  'installs a release and writes to it: block %#',
  (block) => install(clone, block),
  900_000,
);
