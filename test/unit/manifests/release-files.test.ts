import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import Ajv from 'ajv';
import { parse } from 'yaml';
import { run } from '../../../cli';
import { readReleases } from '../../../cli/release-file';
import schema from '../../../release.schema.json';
import { all, examples, root } from '../../support/releases';

const validate = new Ajv({ allowUnionTypes: true, keywords: ['errorMessage'] }).compile(schema);

/** What an editor underlines. */
function faults(text: string) {
  validate(parse(text));
  return validate.errors;
}

const apps = new Map(all().map(({ name, files }) => [name, Object.values(files).join()]));

// Each example is an app in TypeScript and a release file. An app may have more objects, of an
// application beside the release.

test.each(examples)('%s: the release file makes the bytes of the app', async (name) => {
  const { output: made = '' } = await run(['synth', join(root, 'examples', name, 'release.yaml')]);
  // A release file names its client by a label of its own, connect() by that of cdk8s-plus.
  const app = (apps.get(name) ?? '').replaceAll(
    /cdk8s.io\/metadata.addr: \w+-(\w+)-\w+/g,
    'app: $1',
  );
  expect(made).toContain('kind: StatefulSet');
  expect(app.slice(0, made.length)).toBe(made);
  expect(app.slice(made.length)).not.toContain('cdk8s-redis-ha/release');
});

test.each(examples)('%s: release.schema.json has all of the release file', (name) => {
  expect(faults(readFileSync(join(root, 'examples', name, 'release.yaml'), 'utf8'))).toBeNull();
});

test.each(examples)('examples/README.md has a line for %s', (name) => {
  expect(readFileSync(join(root, 'examples', 'README.md'), 'utf8')).toContain(
    `| [${name}](${name}/main.ts) | [YAML](${name}/release.yaml) |`,
  );
});

const page = readFileSync(join(root, 'docs', 'how-to', 'write-a-release-file.md'), 'utf8');

test('the release file in the how-to is a release', () => {
  const text = /^```yaml\n(.*?)^```$/ms.exec(page)?.[1] ?? '';
  expect(readReleases(text, 'release.yaml')).toHaveLength(1);
  expect(faults(text)).toBeNull();
});
