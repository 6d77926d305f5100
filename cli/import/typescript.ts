import { CLASSES, ENUMS, K8S_FIELDS, K8S_SPELLINGS, STRUCTS } from '../../data/props';
import { hasParameterNames, positional } from '../release-file';
import { sortProps } from './file';
import { isTree, type Tree } from './tree';

/** The longest line that a formatter would not break. */
const WIDTH = 100;

/** Generates a TypeScript app for the releases in a release file. */
export function formatTypescript(releases: readonly Tree[]): string {
  const used = new Set<string>();
  const statements = releases.map((release, index) => {
    const { kind = 'Redis', name = 'redis', namespace, ...props } = sortProps(release);
    used.add(`${kind}`);
    const suffix = index === 0 ? '' : index + 1;
    const scope = namespace === undefined ? '' : `, { namespace: ${quote(namespace)} }`;
    // Releases in different namespaces can have the same name.
    const id = releases.length === 1 ? name : `${index + 1}-${name}`;
    return `const chart${suffix} = new Chart(app, ${quote(id)}${scope});
new ${kind}(chart${suffix}, ${quote(name)}, ${formatValue(`${kind}Props`, props, used)});`;
  });
  return `import { App, Chart } from 'cdk8s';
import { ${[...used].sort().join(', ')} } from 'cdk8s-redis-ha';

const app = new App();
${statements.join('\n')}
app.synth();
`;
}

/**
 * Formats a value as TypeScript.
 *
 * @param type as in `data/props.ts`
 * @param used the names that the app imports
 */
function formatValue(type: string, value: unknown, used: Set<string>): string {
  if (Array.isArray(value))
    return enclose(
      '[',
      value.map((each) => formatValue(type.replace(/\[\]$/, ''), each, used)),
      ']',
    );
  if (type === 'Quantity' || type === 'IntOrString') {
    used.add('k8s');
    return `k8s.${type}.from${typeof value === 'number' ? 'Number' : 'String'}(${quote(value)})`;
  }
  if (isTree(value) && Object.hasOwn(CLASSES, type)) return formatFactory(type, value, used);
  if (isTree(value)) {
    const fields = STRUCTS[type] ?? K8S_FIELDS[type] ?? {};
    const entries = Object.entries(value).map(([written, fieldValue]) => {
      const name = Object.hasOwn(fields, written) ? written : (K8S_SPELLINGS[written] ?? written);
      const below = type.endsWith('{}')
        ? type.slice(0, -2)
        : (fields[name] ?? 'any').replace('!', '');
      const key = /^[a-zA-Z_]\w*$/.test(name) ? name : quote(name);
      return `${key}: ${formatValue(below, fieldValue, used)}`;
    });
    return enclose('{', entries, '}');
  }
  if (Object.hasOwn(ENUMS, type)) {
    used.add(type);
    const member = Object.entries(ENUMS[type]).find((spellings) => spellings.includes(`${value}`));
    if (member) return `${type}.${member[0]}`;
  }
  return quote(value);
}

/** Formats a factory call. */
function formatFactory(type: string, value: Tree, used: Set<string>): string {
  used.add(type);
  const [[factory, given]] = Object.entries(value);
  const parameters = Object.entries(CLASSES[type][factory]);
  const isNone = given === null || (isTree(given) && Object.keys(given).length === 0);
  if (parameters.length === 0 || isNone) return `${type}.${factory}()`;
  const values =
    isTree(given) && hasParameterNames(CLASSES[type][factory], given)
      ? positional(CLASSES[type][factory], given).map((each, index) =>
          each === undefined
            ? 'undefined'
            : formatValue(parameters[index][1].replace('!', ''), each, used),
        )
      : [formatValue(parameters[0][1].replace('!', ''), given, used)];
  while (values[values.length - 1] === 'undefined') values.pop();
  return `${type}.${factory}(${values.join(', ')})`;
}

/** On one line if there is room, like a formatter. */
function enclose(open: string, elements: readonly string[], close: string): string {
  const blank = open === '{' && elements.length > 0 ? ' ' : '';
  const line = `${open}${blank}${elements.join(', ')}${blank}${close}`;
  if (line.length <= WIDTH && !line.includes('\n')) return line;
  const lines = elements.map((each) => `  ${each.replaceAll('\n', '\n  ')},\n`);
  return `${open}\n${lines.join('')}${close}`;
}

function quote(value: unknown): string {
  if (typeof value !== 'string') return String(value);
  return `'${JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
}
