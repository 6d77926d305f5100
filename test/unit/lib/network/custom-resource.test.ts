// Runs the real `cdk8s import`, because the class that it writes depends on the CRD's schema.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ApiObject, type Chart, Testing, Yaml } from 'cdk8s';
import { transformSync } from 'esbuild';
import { k8s, Redis } from '../../../../lib';
import { root } from '../../../../tools/repository';

const UNTYPED = { 'x-kubernetes-preserve-unknown-fields': true };
const STRING = { type: 'string' };
const QUANTITY = { anyOf: [{ type: 'integer' }, STRING], 'x-kubernetes-int-or-string': true };

const struct = (properties: object) => ({ type: 'object', properties });
const map = (additionalProperties: object) => ({ type: 'object', additionalProperties });

function podTemplate(quantities: object) {
  const container = struct({
    name: STRING,
    image: STRING,
    command: UNTYPED,
    env: UNTYPED,
    securityContext: UNTYPED,
    resources: struct({ requests: quantities, limits: quantities }),
  });
  const containers = { type: 'array', items: container };
  return struct({ metadata: UNTYPED, spec: struct({ containers, initContainers: containers }) });
}

/** The schema of each kind's pod template. Argo's Rollout has untyped quantities. */
const TEMPLATES = {
  TypedQuantities: podTemplate(map(QUANTITY)),
  StringQuantities: podTemplate(map(STRING)),
  UntypedQuantities: podTemplate(UNTYPED),
  UntypedTemplate: UNTYPED,
};

function definition([kind, template]: [string, object]) {
  const schema = { openAPIV3Schema: struct({ spec: struct({ template }) }) };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    spec: { group: 'example.com', names: { kind }, versions: [{ name: 'v1', schema }] },
  };
}

type ImportedClass = new (chart: Chart, id: string, props: object) => ApiObject;

function importClasses(): Record<string, ImportedClass> {
  const cwd = mkdtempSync(join(tmpdir(), 'import-'));
  Yaml.save(join(cwd, 'crds.yaml'), Object.entries(TEMPLATES).map(definition));
  const args = ['import', 'crds.yaml', '--language=typescript', '--no-save', '--no-check-upgrade'];
  execFileSync(join(root, 'node_modules/.bin/cdk8s'), args, { cwd, stdio: 'pipe' });
  const source = readFileSync(join(cwd, 'imports/example.com.ts'), 'utf8');
  rmSync(cwd, { recursive: true });
  // From the temporary folder, the module would not find cdk8s.
  const { code } = transformSync(source, { loader: 'ts', format: 'cjs' });
  const imported = { exports: {} };
  new Function('module', 'require', code)(imported, require);
  return imported.exports;
}

const classes = importClasses();

test.each(Object.keys(TEMPLATES))('%s gets memory: 32Mi, and not { value: 32Mi }', (kind) => {
  const chart = Testing.chart();
  const redis = new Redis(chart, 'redis');
  const template = { spec: { containers: [{ name: 'web', image: 'web:1' }] } };
  redis.connect(new classes[kind](chart, 'web', { spec: { template } }), { waitForMaster: true });
  const pod = Testing.synth(chart).find((object) => object.kind === kind).spec.template.spec;
  expect(pod.initContainers[0].resources.limits).toEqual({ memory: '32Mi' });
  expect(pod.initContainers).toEqual([k8s.toJson_Container(redis.connection.waitForMaster())]);
  expect(pod.containers[0].env).toEqual(redis.connection.env());
});
