// The YAML of each example, to review what a change does to it. `npm test -- examples -u` accepts
// the change. The scripts are left out, because they are reviewed in lib/.

import { Yaml } from 'cdk8s';
import type { Manifest } from '../../support/manifests';
import { all, examples } from '../../support/releases';

const SCRIPT_FILE = /\.(sh|awk|lua)$/;
const PLACEHOLDER = '(script)';

function replaceScript(key: string, value: unknown): unknown {
  if (SCRIPT_FILE.test(key)) return PLACEHOLDER;
  // An application's init container has its script in its command.
  if (key === 'command' && Array.isArray(value))
    return value.map((word) => (word.includes('\n') ? PLACEHOLDER : word));
  return value;
}

function withoutScripts(object: Manifest): Manifest {
  return JSON.parse(JSON.stringify(object, replaceScript));
}

test.each(all().filter(({ name }) => examples.includes(name)))('$name', ({ objects }) => {
  expect(Yaml.stringify(...objects.map(withoutScripts))).toMatchSnapshot();
});
