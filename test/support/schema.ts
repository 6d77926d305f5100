import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import Ajv from 'ajv';
import { parseAllDocuments } from 'yaml';
import type { Manifest } from './manifests';
import { root } from './releases';

// Made by tools/import/kubernetes.ts from a real API server. Unknown fields are refused everywhere.
const { kinds, definitions } = JSON.parse(
  readFileSync(join(root, 'imports', 'k8s.schema.json'), 'utf8'),
);
const ajv = new Ajv({ strict: false, allErrors: true });

// Custom resources, from the files that their types are generated from.
const files = readdirSync(join(root, 'imports')).filter((each) => each.endsWith('.crd.yaml'));
for (const document of files.flatMap((file) =>
  parseAllDocuments(readFileSync(join(root, 'imports', file), 'utf8')),
)) {
  const { spec } = document.toJS();
  for (const { name, schema } of spec.versions) {
    const id = `${spec.group}/${name} ${spec.names.kind}`;
    kinds[id] = id;
    definitions[id] = closed(schema.openAPIV3Schema);
  }
}

ajv.addSchema({ $id: 'kubernetes', definitions });

/** The schema with every object that lists its fields closed to others. */
// biome-ignore lint/suspicious/noExplicitAny: a JSON schema of any shape
function closed(schema: any): any {
  if (Array.isArray(schema)) return schema.map(closed);
  if (schema === null || typeof schema !== 'object') return schema;
  const copy = Object.fromEntries(
    Object.entries(schema).map(([name, value]) => [name, closed(value)]),
  );
  return schema.type === 'object' && schema.properties
    ? { additionalProperties: false, ...copy }
    : copy;
}

/** The violations of the schema in an object. */
export function faults(object: Manifest): string[] {
  const name = kinds[`${object.apiVersion} ${object.kind}`];
  if (name === undefined)
    return [
      `no schema for ${object.apiVersion} ${object.kind}: add it to tools/import/kubernetes.ts`,
    ];
  const validate = ajv.getSchema(
    `kubernetes#/definitions/${encodeURIComponent(name.replaceAll('/', '~1'))}`,
  );
  if (validate === undefined) return [`no definition ${name}`];
  validate(object);
  return (validate.errors ?? []).map(
    (error) => `${error.instancePath} ${error.message} ${JSON.stringify(error.params)}`,
  );
}
