import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { install, ROOT, temporaryFolder, withNamespace } from '../support/e2e/reader';
import { findCode } from '../support/markdown';

// The two ways in without cdk8s that the README links to, as their guides have them, in a built
// clone.

const clone = temporaryFolder();

beforeAll(() => {
  for (const name of ['package.json', 'build', 'chart'])
    cpSync(join(ROOT, name), join(clone, name), { recursive: true });
  symlinkSync(join(ROOT, 'node_modules'), join(clone, 'node_modules'));
}, 300_000);

test.each(['install-with-helm.md', 'write-a-release-file.md'])(
  'installs a release and writes to it: %s',
  (page) => {
    const block = findCode(`docs/how-to/${page}`, 'sh', 'SET greeting hello');
    // tutorial.test.ts may be using the namespace `shop` meanwhile.
    return withNamespace('demo', () => install(clone, block.replaceAll('-n shop', '-n demo')));
  },
  900_000,
);
