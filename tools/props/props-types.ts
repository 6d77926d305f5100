// Generates props.json: the types of the props, by which the library checks JavaScript and
// YAML, and the command line makes props from YAML. The interfaces in lib/ are the only place where
// a prop is declared. `npm run generate` runs this.

import type * as spec from '@jsii/spec';
import * as library from '../../lib';
import type { Declaration } from '../../tables/limit';
import { toJson } from '../json';
import { allProps, describeType, factoryMethods, typeNamed, yamlName } from './assembly';
import { describeKubernetesFields, listNamedTypes } from './kubernetes-fields';
import { readLimits } from './limits';

/** The structs that users pass to the library. The others are in them. */
const STRUCTS = [
  'RedisProps',
  'RedisAttributes',
  'EnvProps',
  'ConnectProps',
  'WaitForMasterProps',
  'RedisClusterProps',
  'CommonEnvProps',
  'CommonConnectProps',
];

/** The types of props or parameters. */
const typesByName = (items: spec.Parameter[] = []) =>
  Object.fromEntries(items.map((item) => [item.name, describeType(item)]));

const factoryTypes = (type: spec.Type) =>
  Object.fromEntries(
    factoryMethods(type).map(({ name, parameters }) => [name, typesByName(parameters)]),
  );

/** The first call of a factory in the examples of a class. */
function exampleCall(type: spec.Type) {
  const [{ name, docs: { example = '' } = {} }] = factoryMethods(type);
  const text = example.slice(example.indexOf(`${type.name}.${name}(`)).replace(/\s+/g, ' ');
  let depth = 0;
  for (let index = 0; index < text.length; index += 1) {
    if (text[index] === '(') depth += 1;
    if (text[index] !== ')') continue;
    depth -= 1;
    if (depth === 0) return text.slice(0, index + 1);
  }
  throw new Error(`${type.name}.${name} has no example`);
}

/** The limits of a struct's props, or of a class's factories: `Engine.redis.version`. */
function listLimits(type: spec.Type): Record<string, Declaration[]> {
  const limitsByPath: Record<string, Declaration[]> = {};
  const add = (path: string, limits: Declaration[]) => {
    if (limits.length > 0) limitsByPath[`${type.name}.${path}`] = limits;
  };
  for (const prop of allProps(type)) add(prop.name, readLimits(prop));
  for (const factory of factoryMethods(type)) {
    for (const parameter of factory.parameters ?? [])
      add(`${factory.name}.${parameter.name}`, readLimits(parameter, factory));
  }
  return limitsByPath;
}

/** The example of a class, or those of the required props of a struct. */
function listExamples(type: spec.Type): Record<string, string> {
  if (type.kind === 'class') return { [type.name]: exampleCall(type) };
  const examples: Record<string, string> = {};
  for (const { name, optional, docs } of allProps(type))
    if (!optional && docs?.example) examples[`${type.name}.${name}`] = docs.example;
  return examples;
}

/** The types that a struct's props or a class's factories take. */
function listUsedTypes(type: spec.Type): string[] {
  const parameters = factoryMethods(type).map((factory) => factory.parameters);
  return [allProps(type), ...parameters].flatMap((items) => listNamedTypes(typesByName(items)));
}

/** The library's types that `STRUCTS` contain, and the Kubernetes types that those refer to. */
function collectTypes(): { types: spec.Type[]; kubernetesNames: Set<string> } {
  const names = new Set(STRUCTS);
  const kubernetesNames = new Set<string>();
  // A loop over a Set also visits the names that are added meanwhile.
  for (const name of names) {
    for (const used of listUsedTypes(typeNamed(name))) {
      if (typeNamed(used).fqn.includes('.k8s.')) kubernetesNames.add(used);
      else names.add(used);
    }
  }
  return { types: [...names].map(typeNamed), kubernetesNames };
}

export function renderPropsTypes(): string {
  const { types, kubernetesNames } = collectTypes();
  const tabulate = (kind: string, describe: (type: spec.Type) => unknown) =>
    Object.fromEntries(
      types.filter((type) => type.kind === kind).map((type) => [type.name, describe(type)]),
    );
  const kubernetes = describeKubernetesFields(kubernetesNames);
  const fields = Object.keys(kubernetes).flatMap((name) => allProps(typeNamed(name)));
  const spellings = fields
    .filter((field) => yamlName(field) !== field.name)
    .map((field) => [yamlName(field), field.name]);
  return toJson({
    STRUCTS: tabulate('interface', (type) => typesByName(allProps(type))),
    CLASSES: tabulate('class', factoryTypes),
    LIMITS: Object.assign({}, ...types.map(listLimits)),
    ENUMS: tabulate('enum', ({ name }) => Object(library)[name]),
    EXAMPLES: Object.assign({}, ...types.map(listExamples)),
    K8S_FIELDS: kubernetes,
    K8S_SPELLINGS: Object.fromEntries(spellings),
  });
}
