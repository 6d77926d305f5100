// Generates props.json: the types of the props, by which the library checks JavaScript and
// YAML, and the command line makes props from YAML. The interfaces in lib/ are the only place where
// a prop is declared. `npm run generate` runs this.

import type * as spec from '@jsii/spec';
import * as library from '../../lib';
import { toJson } from '../json';
import { allProps, compactType, factoryMethods, isText, typeNamed, yamlName } from './assembly';
import { describeKubernetesFields } from './kubernetes-fields';
import { readLimits } from './limits';

/** The structs that users pass to the library. The others are in them. */
const STRUCTS = [
  ...['RedisProps', 'RedisAttributes', 'EnvProps', 'ConnectProps', 'WaitForMasterProps'],
  ...['RedisClusterProps', 'CommonEnvProps', 'CommonConnectProps'],
];

const typesByName = (items: spec.Parameter[] = []) =>
  Object.fromEntries(
    items.map((item) => [item.name, `${compactType(item.type)}${item.optional ? '' : '!'}`]),
  );

const factoryTypes = (type: spec.Type) =>
  Object.fromEntries(
    factoryMethods(type).map(({ name, parameters }) => [name, typesByName(parameters)]),
  );

/** The first call of a factory in the examples of a class. */
function exampleCall(type: spec.Type) {
  const [{ name, docs: { example = '' } = {} }] = factoryMethods(type);
  const text = example.slice(example.indexOf(`${type.name}.${name}(`)).replace(/\s+/g, ' ');
  for (let end = 1, open = 0; end <= text.length; end += 1) {
    if (text[end - 1] === '(') open += 1;
    if (text[end - 1] === ')') open -= 1;
    if (text[end - 1] === ')' && open === 0) return text.slice(0, end);
  }
  throw new Error(`${type.name}.${name} has no example`);
}

function listLimits(type: spec.Type) {
  const ofProps = allProps(type).map((prop) => [prop.name, readLimits(prop)] as const);
  const ofParameters = factoryMethods(type).flatMap((factory) =>
    (factory.parameters ?? []).map(
      (each) => [`${factory.name}.${each.name}`, readLimits(each, factory)] as const,
    ),
  );
  const declared = [...ofProps, ...ofParameters].filter(([, limits]) => limits.length > 0);
  return Object.fromEntries(declared.map(([name, limits]) => [`${type.name}.${name}`, limits]));
}

export function renderPropsTypes() {
  const [structs, classes, enums, examples, limits]: Record<string, unknown>[] = [
    {},
    {},
    {},
    {},
    {},
  ];

  const names = new Set(STRUCTS);
  const kubernetesNames = new Set<string>();
  // The iteration reaches the names that it adds.
  for (const name of names) {
    const type = typeNamed(name);
    if (type.kind === 'enum') enums[name] = Object(library)[name];
    if (type.kind === 'interface') {
      structs[name] = typesByName(allProps(type));
      const needed = allProps(type).filter(({ optional }) => !optional);
      for (const { name: field, docs } of needed)
        if (docs?.example) examples[`${name}.${field}`] = docs.example;
    }
    if (type.kind === 'class') {
      classes[name] = factoryTypes(type);
      examples[name] = exampleCall(type);
    }
    Object.assign(limits, listLimits(type));
    const used =
      JSON.stringify(structs[name] ?? classes[name] ?? {}).match(/(?<=:")[A-Z]\w+/g) ?? [];
    for (const each of used.filter((other) => !isText(other)))
      (typeNamed(each).fqn.includes('.k8s.') ? kubernetesNames : names).add(each);
  }
  const kubernetes = describeKubernetesFields(kubernetesNames);
  const fields = Object.keys(kubernetes).flatMap((name) => allProps(typeNamed(name)));
  const spellings = fields
    .filter((field) => yamlName(field) !== field.name)
    .map((field) => [yamlName(field), field.name]);
  return toJson({
    STRUCTS: structs,
    CLASSES: classes,
    LIMITS: limits,
    ENUMS: enums,
    EXAMPLES: examples,
    K8S_FIELDS: kubernetes,
    K8S_SPELLINGS: Object.fromEntries(spellings),
  });
}
