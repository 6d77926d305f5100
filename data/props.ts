// The types of the props at run time. `npm run generate` derives them from the interfaces in lib/.

import props from './generated/props.json';
import type { Declaration } from './limit';

type Table<T> = { readonly [name: string]: T };

/** By struct, the type of each field: `[]` is a list, `{}` is a map, `!` a required field. */
export const STRUCTS: Table<Table<string>> = props.STRUCTS;

/** By class, its factories, with the type of each parameter. */
export const CLASSES: Table<Table<Table<string>>> = props.CLASSES;

/** By enum, its members with their values. */
export const ENUMS: Table<Table<string>> = props.ENUMS;

/** Valid values, as a user writes them, by class or by the required field of a struct. */
export const EXAMPLES: Table<string> = props.EXAMPLES;

/** Like `STRUCTS`, for the Kubernetes structs in the props. */
export const K8S_FIELDS: Table<Table<string>> = props.K8S_FIELDS;

/** The Kubernetes fields that cdk8s spells differently, by their names in YAML. */
export const K8S_SPELLINGS: Table<string> = props.K8S_SPELLINGS;

/** The declared limits, by `Struct.prop` or `Class.factory.parameter`. */
export const LIMITS: Table<readonly Declaration[]> = props.LIMITS;
