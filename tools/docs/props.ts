// Generates docs/reference/props.md.
//
// The assembly contains the types and the docstrings of the library. Each prop of RedisProps is one
// row of a table. A struct that a prop or a factory takes gets a separate table, a class with
// factories (RedisStorage, Engine) a list of its factories, and an enum a list of its members.
// Inherited props are listed once, in the section of the base struct. Tags: @default, @constraint,
// @limit, @see.

import type * as spec from '@jsii/spec';
import { allProps, inSourceOrder, library, types } from '../props/assembly';
import { describeConstraints } from '../props/limits';
import { linkPaths } from './links';
import { linkSyntax, renderSyntax } from './syntax';

const MAIN = `${library}.RedisProps`;
const CLUSTER = `${library}.RedisClusterProps`;

/** The types that get a section, in the order of their first use. */
const sections = new Set<string>();

/**
 * Enums that need no explanation, mostly those of Kubernetes. The row of the prop lists their
 * members.
 */
const SELF_EXPLANATORY = new Set(
  [
    'AccessMode',
    'EngineFamily',
    'IpFamily',
    'IpFamilyPolicy',
    'PullPolicy',
    'RedisServiceType',
    'RelabelAction',
    'TrafficPolicy',
  ].map((name) => `${library}.${name}`),
);

/**
 * A Markdown table at the end of a docstring. It does not fit in a cell, so it follows the table of
 * props.
 */
const TABLE = /^\|.*/ms;

/** A line break in a cell. Without the space, the site's search would join the words around it. */
const BREAK = ' <br>';

/** A type as in TypeScript. Adds each type of this library that it names to `sections`. */
function typeText(type: spec.TypeReference): string {
  if ('primitive' in type) return type.primitive;
  if ('union' in type) return type.union.types.map(typeText).join(' | ');
  if ('intersection' in type) return type.intersection.types.map(typeText).join(' & ');
  if ('collection' in type) {
    const { kind, elementtype } = type.collection;
    const element = typeText(elementtype);
    if (kind === 'map') return `Record<string, ${element}>`;
    return 'union' in elementtype ? `(${element})[]` : `${element}[]`;
  }
  const { fqn } = type;
  // The structs of Kubernetes are in a submodule.
  const name = fqn.slice(fqn.indexOf('.') + 1);
  const isLibraryType = fqn in types && !name.includes('.');
  const isInterface = /^I[A-Z]/.test(name); // such as INamedSecret, which is not a struct
  if (isLibraryType && !isInterface && !SELF_EXPLANATORY.has(fqn)) sections.add(fqn);
  return name;
}

/** The name of a type or of its elements; empty for a primitive or a union. */
function elementFqn(type: spec.TypeReference): string {
  if ('collection' in type) return elementFqn(type.collection.elementtype);
  return 'fqn' in type ? type.fqn : '';
}

const structOf = (fqn: string) => types[fqn] as spec.InterfaceType;

/** The text of a table cell: one line, in which every `|` is escaped. */
const cell = (text: string) =>
  text
    .replace(/\s+/g, ' ')
    .replace(/(?<!\\)\|/g, '\\|')
    .trim();

const description = ({ docs: { summary = '', remarks = '' } = {} }: spec.Documentable) =>
  linkPaths(cell(`${summary} ${remarks.replace(TABLE, '')}`));

const names = (items: { name: string }[]) => items.map(({ name }) => `\`${name}\``).join(', ');

const linkTo = (text: string, fqn: string) => `[\`${text}\`](#${types[fqn].name.toLowerCase()})`;

/** The default of a prop: a value, or a dash and a sentence. */
function defaultText({ docs = {} }: spec.Property) {
  if (docs.default === undefined) return '';
  return docs.default.startsWith('- ') ? cell(docs.default.slice(2)) : `\`${cell(docs.default)}\``;
}

function propRow(prop: spec.Property, index: number, props: spec.Property[]) {
  const { see } = prop.docs ?? {};
  // A link to the page about the same setting of the server or of Kubernetes, once in each table.
  const isFirst = props.findIndex(({ docs }) => docs?.see === see) === index;
  const link = see && isFirst ? ` See [${new URL(see).host}](${see}).` : '';
  const text = cell(typeText(prop.type));
  const fqn = elementFqn(prop.type);
  const type = sections.has(fqn) ? linkTo(text, fqn) : `\`${text}\``;
  const values = SELF_EXPLANATORY.has(fqn)
    ? ` Values: ${names((types[fqn] as spec.EnumType).members)}.`
    : '';
  const fallback = linkPaths(defaultText(prop));
  const constraint = cell(describeConstraints(prop, linkSyntax));
  // Lines of one cell, because a column for each would not fit on a page.
  const lines = [
    description(prop) + values + link,
    !prop.optional && '**Required**',
    fallback && `**Default:** ${fallback}`,
    constraint && `**Constraint:** ${constraint}`,
  ];
  return `| **\`${prop.name}\`**${BREAK}${type} | ${lines.filter(Boolean).join(BREAK)} |`;
}

function signature({ name, parameters = [] }: spec.Method) {
  const list = parameters.map((parameter) => {
    const label = parameter.optional ? `${parameter.name}?` : parameter.name;
    return `${label}: ${cell(typeText(parameter.type))}`;
  });
  return `${name}(${list.join(', ')})`;
}

/** The props from each struct that this one extends. */
function describeInherited({ interfaces = [] }: spec.InterfaceType): string[] {
  return interfaces.flatMap((fqn) => {
    sections.add(fqn);
    const base = structOf(fqn);
    return [
      `${names(inSourceOrder(base.properties))} (see ${linkTo(base.name, fqn)})`,
      ...describeInherited(base),
    ];
  });
}

const propTable = (props: spec.Property[]) =>
  ['| Prop and type | Description |', '|---|---|', ...props.map(propRow)].join('\n');

/** Only the props whose type or constraint is not already in the main table get a row. */
function clusterParts() {
  const mainProps = allProps(structOf(MAIN));
  const clusterProps = allProps(structOf(CLUSTER));
  const key = (prop: spec.Property) =>
    JSON.stringify([prop.name, prop.type, describeConstraints(prop)]);
  const shared = clusterProps.filter((prop) => mainProps.map(key).includes(key(prop)));
  const missing = mainProps.filter(({ name }) => !clusterProps.some((prop) => prop.name === name));
  return [
    'In a release file, write `kind: RedisCluster`.',
    propTable(clusterProps.filter((prop) => !shared.includes(prop))),
    `As in ${linkTo('RedisProps', MAIN)}: ${names(shared)}.`,
    `Not supported: ${names(missing)}.`,
  ];
}

function structParts(struct: spec.InterfaceType) {
  if (struct.fqn === CLUSTER) return clusterParts();
  const isMain = struct.fqn === MAIN;
  const props = isMain ? allProps(struct) : inSourceOrder(struct.properties);
  const table = propTable(props);
  const docstringTables = props.flatMap(({ docs }) => TABLE.exec(docs?.remarks ?? '') ?? []);
  if (isMain || !struct.interfaces) return [table, ...docstringTables];
  return [`Inherited props: ${describeInherited(struct).join('; ')}.`, table, ...docstringTables];
}

function listChoices(type: spec.ClassType | spec.EnumType): (spec.EnumMember | spec.Method)[] {
  if (type.kind === 'enum') return type.members;
  const { methods = [], properties = [] } = type;
  return inSourceOrder([...methods, ...properties].filter((member) => member.static));
}

function choiceTable(owner: spec.ClassType | spec.EnumType) {
  const rows = listChoices(owner).map((choice: spec.Method) => {
    const usage = choice.returns ? signature(choice) : choice.name;
    const links = (choice.parameters ?? [])
      .filter(({ type }) => sections.has(elementFqn(type)))
      .map(({ type }) => ` See ${linkTo(typeText(type), elementFqn(type))}.`);
    return `| \`${owner.name}.${usage}\` | ${description(choice)}${links.join('')} |`;
  });
  return ['| Choice | Description |', '|---|---|', ...rows].join('\n');
}

function renderSection(fqn: string) {
  const type = types[fqn];
  const parts = type.kind === 'interface' ? structParts(type) : [choiceTable(type)];
  return [`## ${type.name}`, description(type), ...parts]
    .filter((part) => part !== '')
    .join('\n\n');
}

export function renderProps() {
  const parts = [
    '# Settings',
    '<!-- Generated from the docstrings in lib/ by `npm run generate`. -->',
    'These are the props of the `Redis` construct, and the keys of a release file. The tables ' +
      'use TypeScript notation. For YAML, see ' +
      '[Release files](../how-to/write-a-release-file.md). For a release with shards, see ' +
      `${linkTo('RedisClusterProps', CLUSTER)}.`,
    'A *release* is one Redis installation, and a *member* is one of its pods. `<name>` ' +
      'stands for the release name.',
  ];
  // Rendering a section adds the types that it names, and a loop over a Set reaches them too.
  const rendered = new Map<string, string>();
  for (const root of [MAIN, CLUSTER]) {
    sections.add(root);
    for (const fqn of sections) if (!rendered.has(fqn)) rendered.set(fqn, renderSection(fqn));
  }
  parts.push(...rendered.values(), renderSyntax());
  return `${parts.join('\n\n')}\n`;
}
