// The types of the props at run time. `npm run generate` derives them from the interfaces in lib/.

import props from './generated/props.json';
import type { Declaration } from './limit';

type Table<T> = { readonly [name: string]: T };

/** The type of a field or a parameter. */
export interface Type {
  /** A struct, a class, an enum, or a plain type such as `string` or `Size`. */
  readonly name: string;
  /** If set, `name` and `oneOf` describe the elements of a list, or the values of a map. */
  readonly collection?: 'list' | 'map';
  /** The only strings that a field of Kubernetes accepts. */
  readonly oneOf?: readonly string[];
  readonly isRequired?: boolean;
}

/** The fields of a struct, or the parameters of a factory. */
export type Fields = Table<Type>;

/** The type of a list's elements, or of a map's values. */
export const elementType = ({ name, oneOf }: Type): Type => ({ name, oneOf });

/** By struct, its fields. */
export const STRUCTS = props.STRUCTS as Table<Fields>;

/** By class, its factories, with their parameters. */
export const CLASSES = props.CLASSES as Table<Table<Fields>>;

/** By enum, its members with their values. */
export const ENUMS: Table<Table<string>> = props.ENUMS;

/** Valid values, as a user writes them, by class or by the required field of a struct. */
export const EXAMPLES: Table<string> = props.EXAMPLES;

/** Like `STRUCTS`, for the Kubernetes structs in the props. */
export const K8S_FIELDS = props.K8S_FIELDS as Table<Fields>;

/** The Kubernetes fields that cdk8s spells differently, by their names in YAML. */
export const K8S_SPELLINGS: Table<string> = props.K8S_SPELLINGS;

/** The declared limits, by `Struct.prop` or `Class.factory.parameter`. */
export const LIMITS: Table<readonly Declaration[]> = props.LIMITS;

/**
 * The keys that a factory has in YAML, with their types. A parameter named `props` is flattened:
 * for `Auth.fromSecret(secret, props)`, a file has `{ secret: redis, key: password }`, where `key`
 * is a field of `props`.
 */
export function namedArgumentTypes({ props: struct, ...otherParameters }: Fields): Fields {
  if (struct === undefined) return otherParameters;
  return { ...otherParameters, ...STRUCTS[struct.name] };
}
