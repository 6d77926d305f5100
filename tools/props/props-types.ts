// Generates props.json: the types of the props, by which the library checks JavaScript and
// YAML, and the command line makes props from YAML. The interfaces in lib/ are the only place where
// a prop is declared. `npm run generate` runs this.

import { toJson } from '../json';
import { allProps, compactType, factoryMethods, isText, typeNamed, yamlName } from './assembly';
import { describeKubernetesFields } from './kubernetes-fields';

/** @typedef {import('./assembly').Item} Item */

/** The structs that users pass to the library. The others are in them. */
const STRUCTS = [
  ...['RedisProps', 'RedisAttributes', 'EnvProps', 'ConnectProps', 'WaitForMasterProps'],
  ...['RedisClusterProps', 'CommonEnvProps', 'CommonConnectProps'],
];

/** @param {Item[]} [items] props or parameters */
const typesByName = (items = []) =>
  Object.fromEntries(
    items.map((item) => [item.name, `${compactType(item.type)}${item.optional ? '' : '!'}`]),
  );

/** @param {Item} type */
const factoryTypes = (type) =>
  Object.fromEntries(
    factoryMethods(type).map(({ name, parameters }) => [name, typesByName(parameters)]),
  );

/** The first call of a factory in the examples of a class. @param {Item} type */
function exampleCall(type) {
  const [{ name, docs }] = factoryMethods(type);
  const text = docs.example
    .slice(docs.example.indexOf(`${type.name}.${name}(`))
    .replace(/\s+/g, ' ');
  for (let end = 1, open = 0; end <= text.length; end += 1) {
    if (text[end - 1] === '(') open += 1;
    if (text[end - 1] === ')') open -= 1;
    if (text[end - 1] === ')' && open === 0) return text.slice(0, end);
  }
  throw new Error(`${type.name}.${name} has no example`);
}

export function renderPropsTypes() {
  /** @type {{ [name: string]: any }[]} */
  const [structs, classes, enums, examples] = [{}, {}, {}, {}];
  /** @type {{ [name: string]: any }} */
  const compiled = require('../../lib');
  const names = new Set(STRUCTS);
  const kubernetesNames = new Set<string>();
  // The iteration reaches the names that it adds.
  for (const name of names) {
    const type = typeNamed(name);
    if (type.kind === 'enum') enums[name] = compiled[name];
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
    const used =
      JSON.stringify(structs[name] ?? classes[name] ?? {}).match(/(?<=:")[A-Z]\w+/g) ?? [];
    for (const each of used.filter((other) => !isText(other)))
      (typeNamed(each).fqn.includes('.k8s.') ? kubernetesNames : names).add(each);
  }
  const kubernetes = describeKubernetesFields(kubernetesNames);
  const fields = Object.keys(kubernetes).flatMap((name) => typeNamed(name).properties);
  const spellings = fields
    .filter((field) => yamlName(field) !== field.name)
    .map((field) => [yamlName(field), field.name]);
  return toJson({
    STRUCTS: structs,
    CLASSES: classes,
    ENUMS: enums,
    EXAMPLES: examples,
    K8S_FIELDS: kubernetes,
    K8S_SPELLINGS: Object.fromEntries(spellings),
  });
}
