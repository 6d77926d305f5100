import { execFileSync } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Yaml } from 'cdk8s';
import { home, language, run, there } from '../../support/language-packages';
import { all } from '../../support/releases';

// The newest Kubernetes is not run here. But its types in Go are at hand, with which its API server
// reads manifests.
const go = { GOFLAGS: '-mod=mod', GOTOOLCHAIN: 'auto' };

language('Kubernetes 1.38', there('go', 'version'), () => {
  test('knows every field of every example', () => {
    const cwd = home('kubernetes');
    cpSync(join(__dirname, 'kubernetes', 'main.go'), join(cwd, 'main.go'));
    writeFileSync(
      join(cwd, 'go.mod'),
      'module kubernetes\n\ngo 1.27\n\nrequire k8s.io/api v0.38.0\n',
    );
    run(cwd, go, 'go', 'mod', 'tidy');
    run(cwd, go, 'go', 'build', '-o', 'read', '.');
    const read = (objects: object[]) =>
      execFileSync(join(cwd, 'read'), {
        input: Yaml.stringify(...objects),
        encoding: 'utf8',
      }).trim();

    const examples = all().flatMap(({ objects }) => objects);
    const objects = examples.filter(
      ({ apiVersion }) => !/cert-manager|monitoring\.coreos/.test(apiVersion),
    );
    expect(read(objects)).toBe(`${objects.length} objects`);
    expect(read([{ apiVersion: 'v1', kind: 'Service', spec: { ports: [{ prot: 1 }] } }])).toContain(
      'unknown field "spec.ports[0].prot"',
    );
  }, 600_000);
});
