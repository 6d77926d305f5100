// Writes releases as a TypeScript app, for `import --as typescript`. It is the inverse of
// cli/release-file/values.ts, and reads the types of the props from the same tables.

import {
  CLASSES,
  ENUMS,
  elementType,
  type Fields,
  K8S_FIELDS,
  K8S_SPELLINGS,
  STRUCTS,
  type Type,
} from '../../tables/props';
import {
  expandShorthand,
  hasParameterNames,
  isEmptiedSection,
  toPositional,
} from '../release-file';
import { sortProps } from './file';
import { isEmpty, isTree, type Tree } from './tree';

/** A list or an object that is longer than this is written with one element on each line. */
const MAX_WIDTH = 100;

/** A key that needs no quotes: `memoryLimit`, but not `maxmemory-policy`. */
const IDENTIFIER = /^[a-zA-Z_]\w*$/;

/** The names that the app imports from the library. Each function below adds those that it uses. */
type Imports = Set<string>;

/** Generates a TypeScript app for the releases in a release file. */
export function formatTypescript(releases: readonly Tree[]): string {
  const imports: Imports = new Set();
  const statements = releases.map((release, index) => {
    const { kind = 'Redis', name = 'redis', namespace, ...props } = sortProps(release);
    imports.add(String(kind));
    const position = index + 1;
    const chart = position === 1 ? 'chart' : `chart${position}`;
    // Releases in different namespaces can have the same name.
    const chartId = releases.length === 1 ? name : `${position}-${name}`;
    const chartArguments = ['app', formatScalar(chartId)];
    if (namespace !== undefined) chartArguments.push(`{ namespace: ${formatScalar(namespace)} }`);
    const releaseProps = formatValue({ name: `${kind}Props` }, props, imports);
    return `const ${chart} = new Chart(${chartArguments.join(', ')});
new ${kind}(${chart}, ${formatScalar(name)}, ${releaseProps});`;
  });
  const importedNames = [...imports].sort().join(', ');
  return `import { App, Chart } from 'cdk8s';
import { ${importedNames} } from 'cdk8s-redis-ha';

const app = new App();
${statements.join('\n')}
app.synth();
`;
}

function formatValue(type: Type, value: unknown, imports: Imports): string {
  if (Array.isArray(value))
    return formatList(value.map((element) => formatValue(elementType(type), element, imports)));
  const { name, collection } = type;
  if (collection !== undefined)
    return isTree(value) ? formatStructOrMap(type, value, imports) : formatScalar(value);
  if (name === 'Quantity' || name === 'IntOrString') {
    imports.add('k8s');
    const factory = typeof value === 'number' ? 'fromNumber' : 'fromString';
    return `k8s.${name}.${factory}(${formatScalar(value)})`;
  }
  if (isTree(value) && Object.hasOwn(CLASSES, name)) return formatFactoryCall(name, value, imports);
  if (isTree(value)) return formatStructOrMap(type, value, imports);
  if (Object.hasOwn(ENUMS, name)) return formatEnumMember(name, value, imports);
  return formatScalar(expandShorthand(type, value));
}

function formatStructOrMap(type: Type, value: Tree, imports: Imports): string {
  const isMap = type.collection === 'map';
  const fields = STRUCTS[type.name] ?? K8S_FIELDS[type.name] ?? {};
  const properties = Object.entries(value).flatMap(([yamlKey, fieldValue]) => {
    // cdk8s spells a few Kubernetes fields differently: `hostIP` is `hostIp`.
    const name = Object.hasOwn(fields, yamlKey) ? yamlKey : (K8S_SPELLINGS[yamlKey] ?? yamlKey);
    const key = IDENTIFIER.test(name) ? name : formatScalar(name);
    const fieldType = isMap ? elementType(type) : (fields[name] ?? { name: 'any' });
    if (isEmptiedSection(fieldType, fieldValue)) return [];
    return `${key}: ${formatValue(fieldType, fieldValue, imports)}`;
  });
  return formatObject(properties);
}

/** Formats the enum member with this name or value. An unknown one is written as a scalar. */
function formatEnumMember(type: string, value: unknown, imports: Imports): string {
  imports.add(type);
  const text = String(value);
  for (const [name, memberValue] of Object.entries(ENUMS[type])) {
    if (text === name || text === memberValue) return `${type}.${name}`;
  }
  return formatScalar(value);
}

/** `{ emptyDir: {} }` becomes `RedisStorage.emptyDir()`. */
function formatFactoryCall(type: string, value: Tree, imports: Imports): string {
  imports.add(type);
  const [factory] = Object.keys(value);
  const args = formatArguments(CLASSES[type][factory], value[factory], imports);
  // Optional arguments at the end are left out.
  while (args.at(-1) === 'undefined') args.pop();
  return `${type}.${factory}(${args.join(', ')})`;
}

/** @param parameters the type of each of the factory's parameters, by name */
function formatArguments(parameters: Fields, given: unknown, imports: Imports): string[] {
  const types = Object.values(parameters);
  const isBlank = given === null || (isTree(given) && isEmpty(given));
  if (types.length === 0 || isBlank) return [];
  // A file gives either the first argument alone, as in `fromSecret: redis`, or named arguments, as
  // in `fromSecret: { secret: redis }`.
  const isFirstArgument = !isTree(given) || !hasParameterNames(parameters, given);
  if (isFirstArgument) return [formatValue(types[0], given, imports)];
  return toPositional(parameters, given).map((argument, index) =>
    argument === undefined || argument === null
      ? 'undefined'
      : formatValue(types[index], argument, imports),
  );
}

function formatList(elements: readonly string[]): string {
  const line = `[${elements.join(', ')}]`;
  return fitsOneLine(line) ? line : `[\n${formatOnePerLine(elements)}]`;
}

function formatObject(properties: readonly string[]): string {
  if (properties.length === 0) return '{}';
  const line = `{ ${properties.join(', ')} }`;
  return fitsOneLine(line) ? line : `{\n${formatOnePerLine(properties)}}`;
}

function fitsOneLine(code: string): boolean {
  return code.length <= MAX_WIDTH && !code.includes('\n');
}

function formatOnePerLine(elements: readonly string[]): string {
  const indented = elements.map((element) => element.replaceAll('\n', '\n  '));
  return indented.map((element) => `  ${element},\n`).join('');
}

/** Formats a number, a boolean, or a string in single quotes. */
function formatScalar(value: unknown): string {
  if (typeof value !== 'string') return String(value);
  // JSON has the same escapes as TypeScript, but escapes double quotes instead of single ones.
  const jsonEscaped = JSON.stringify(value).slice(1, -1);
  const escaped = jsonEscaped.replaceAll('\\"', '"').replaceAll("'", "\\'");
  return `'${escaped}'`;
}
