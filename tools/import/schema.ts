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

  function close(schema: Schema, unwanted: string[] = []): Schema {
    const { $ref, type, oneOf, items, additionalProperties, properties, required } = schema;
    if ($ref) {
      names.add($ref.replace('#/definitions/', ''));
      return { $ref };
    }
    if (oneOf) return { type: oneOf.map((one) => one.type) };
    if (items) return { type, items: close(items) };
    if (additionalProperties) return { type, additionalProperties: close(additionalProperties) };
    if (!properties) return { type, enum: schema.enum };
    const fields = Object.entries(properties)
      .filter(([name]) => !unwanted.includes(name))
      .map(([name, field]) => [name, close(field)]);
    return { type, properties: Object.fromEntries(fields), required, additionalProperties: false };
  }

  const schemas = new Map<string, Schema>();
  // The iteration reaches the names that it adds.
  for (const name of names) {
    // An object's own status. A pod failure policy has a field of that name, too.
    const status = definitions[name].properties?.metadata ? ['status'] : [];
    schemas.set(
      name,
      close(definitions[name], name.endsWith('.ObjectMeta') ? SERVER_SIDE : status),
    );
  }
  return Object.fromEntries([...names].sort().map((name) => [name, schemas.get(name)]));
}
