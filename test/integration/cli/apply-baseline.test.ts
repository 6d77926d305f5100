// `apply` from the manifests of the last published version to those of this one, and back.

import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { writeFileSync } from 'node:fs';
import { Yaml } from 'cdk8s';
import { run } from '../../../cli';
import { readBaseline, renderCurrent } from '../../../tools/package/baseline';
import { cluster, file } from '../../support/cli/apply';
import { type Manifest, ofKind } from '../../support/manifests';

const listNames = (objects: Manifest[]) => objects.map(({ metadata }) => metadata.name).sort();

test.each(['one server', 'three members'] as const)(
  'each apply of %s leaves exactly the ConfigMaps of its file',
  async (name) => {
    for (const render of [readBaseline, renderCurrent, readBaseline]) {
      const manifests = render(name) as Manifest[];
      writeFileSync(file, Yaml.stringify(...manifests));
      const { code = 0, stderr } = await run(['apply', file, '--yes']);
      if (code !== 0) throw new Error(stderr);
      expect(listNames(cluster.all('ConfigMap'))).toEqual(
        listNames(ofKind(manifests, 'ConfigMap')),
      );
    }
  },
);
