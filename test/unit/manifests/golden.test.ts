import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { examples, root, synthesize } from '../../support/releases';

test('two runs make the same bytes', () => {
  const [one, other] = [1, 2].map(() =>
    synthesize('production', join('examples', 'production', 'main')),
  );
  expect(one.files).toEqual(other.files);
});

test.each(examples)('examples/README.md has a line for %s', (name) => {
  expect(readFileSync(join(root, 'examples', 'README.md'), 'utf8')).toContain(
    `| [${name}](${name}/main.ts) | [YAML](${name}/release.yaml) |`,
  );
});
