// `npx tsx tools/import/kubernetes.ts`, for a new kind or a newer Kubernetes: writes
// imports/k8s.ts and imports/k8s.schema.json from the schema of a running API server. It uses the
// generator of `cdk8s import`, which itself would import all kinds, and knows no enums.

import { execFileSync } from 'node:child_process';
import { TypeGenerator } from 'json2jsii';
import {
  generateConstruct,
  getPropsTypeName,
  getTypeName,
} from '../../node_modules/cdk8s-cli/lib/import/codegen';
import { parseApiTypeName } from '../../node_modules/cdk8s-cli/lib/import/k8s-util';
import { toJson } from '../json';
import { write } from '../repository';
import { collectSchemas, type Schema } from './schema';

/**
 * The kinds that the library renders, claims, which are part of a StatefulSet, and the Deployment
 * of an application next to a release.
 */
const KINDS = [
  'ConfigMap',
  'CronJob',
  'Deployment',
  'Job',
  'NetworkPolicy',
  'PersistentVolumeClaim',
  'PodDisruptionBudget',
  'Service',
  'StatefulSet',
];

/**
 * Values that are strings or numbers, although the specification of Kubernetes declares strings.
 */
const STRING_OR_NUMBER = {
  'io.k8s.apimachinery.pkg.api.resource.Quantity': 'number',
  'io.k8s.apimachinery.pkg.util.intstr.IntOrString': 'integer',
};

function readOpenApi() {
  const text = execFileSync('kubectl', ['get', '--raw', '/openapi/v2'], { maxBuffer: 2 ** 26 });
  const source = JSON.parse(text.toString());
  const definitions: Record<string, Schema> = source.definitions;
  for (const [name, numberType] of Object.entries(STRING_OR_NUMBER))
    definitions[name] = {
      description: definitions[name].description,
      oneOf: [{ type: 'string' }, { type: numberType }],
    };
  return { kubernetes: source.info.version, definitions };
}

function findKind(definitions: Record<string, Schema>, kind: string) {
  for (const [fqn, schema] of Object.entries(definitions)) {
    const [id] = schema['x-kubernetes-group-version-kind'] ?? [];
    if (id?.kind === kind && id.version === 'v1') return { ...id, fqn };
  }
  throw new Error(`this Kubernetes has no ${kind} in version v1`);
}

function renderTypes(source: Record<string, Schema>) {
  // An enum is a string for TypeScript, as in cdk8s-plus, so that its structs are compatible.
  const definitions = JSON.parse(JSON.stringify(source), (key, value) =>
    key === 'enum' ? undefined : value,
  );
  const objects = KINDS.map((kind) => {
    const found = findKind(source, kind);
    return { ...found, schema: definitions[found.fqn], custom: false, prefix: 'Kube' };
  });
  const generator = new TypeGenerator({
    definitions,
    renderTypeName: (definition) => {
      const { basename, version } = parseApiTypeName(definition);
      return version ? getTypeName(false, basename, version.raw) : basename;
    },
  });
  for (const object of objects)
    generator.addDefinition(object.fqn, { $ref: `#/definitions/${getPropsTypeName(object)}` });
  for (const object of objects) generateConstruct(generator, object);
  return withLinearMaps(generator.render()).replaceAll(/[ \t]+$/gm, '');
}

/** The generator copies a map once for each entry, which takes minutes for 10,000 labels. */
function withLinearMaps(code: string): string {
  return code.replaceAll(/\(\{ \.\.\.r, (\[i\[0\]\]: .+?) \}\)/g, 'Object.assign(r, { $1 })');
}

function importKubernetes() {
  const { kubernetes, definitions } = readOpenApi();
  write(
    'imports/k8s.ts',
    `// ${KINDS.join(', ')}: made by tools/import/kubernetes.ts from the schema of Kubernetes ${kubernetes}.
import { ApiObject, GroupVersionKind } from 'cdk8s';
import { Construct } from 'constructs';

${renderTypes(definitions)}`,
  );
  const kinds = Object.fromEntries(
    KINDS.map((kind) => {
      const { group, version, fqn } = findKind(definitions, kind);
      const apiVersion = group ? `${group}/${version}` : version;
      return [`${apiVersion} ${kind}`, fqn];
    }),
  );
  const schemas = collectSchemas(definitions, Object.values(kinds));
  write('imports/k8s.schema.json', toJson({ kubernetes, kinds, definitions: schemas }));
}

importKubernetes();
