// Turns the OpenAPI definitions of Kubernetes into JSON schemas for manifests: without
// descriptions, and closed to unknown fields.

export interface Schema {
  $ref?: string;
  description?: string;
  type?: string | string[];
  enum?: string[];
  oneOf?: { type: string }[];
  items?: Schema;
  properties?: Record<string, Schema>;
  required?: string[];
  additionalProperties?: Schema | false;
  'x-kubernetes-group-version-kind'?: { group: string; version: string; kind: string }[];
}

/** The fields of ObjectMeta that only the cluster writes. A manifest must not contain them. */
const SERVER_SIDE = [
  'creationTimestamp',
  'deletionTimestamp',
  'generation',
  'managedFields',
  'resourceVersion',
  'selfLink',
  'uid',
];

/** The schemas of these definitions, and of all that they refer to. */
export function collectSchemas(definitions: Record<string, Schema>, roots: string[]) {
  const names = new Set(roots);

  function toClosedSchema(schema: Schema, unwanted: string[] = []): Schema {
    const { $ref, type, oneOf, items, additionalProperties, properties, required } = schema;
    if ($ref) {
      names.add($ref.replace('#/definitions/', ''));
      return { $ref };
    }
    if (oneOf) return { type: oneOf.map((alternative) => alternative.type) };
    if (items) return { type, items: toClosedSchema(items) };
    if (additionalProperties)
      return { type, additionalProperties: toClosedSchema(additionalProperties) };
    if (!properties) return { type, enum: schema.enum };
    const fields = Object.entries(properties)
      .filter(([name]) => !unwanted.includes(name))
      .map(([name, field]) => [name, toClosedSchema(field)]);
    return { type, properties: Object.fromEntries(fields), required, additionalProperties: false };
  }

  const schemas = new Map<string, Schema>();
  // A loop over a Set also visits the names that are added meanwhile.
  for (const name of names) {
    // Only a top-level object loses its `status`. A pod failure policy needs its field of that name.
    const status = definitions[name].properties?.metadata ? ['status'] : [];
    schemas.set(
      name,
      toClosedSchema(definitions[name], name.endsWith('.ObjectMeta') ? SERVER_SIDE : status),
    );
  }
  return Object.fromEntries([...names].sort().map((name) => [name, schemas.get(name)]));
}
