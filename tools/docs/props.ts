// Generates docs/reference/props.md.
//
// The assembly contains the types and the docstrings of the library. Each struct gets a table of its
// props, and each class (RedisStorage, Engine) a table of its factories. A row has the summary of
// the docstring, and its name links to API.md for the rest. Inherited props are listed once, in the section
// of the base struct. Tags: @default, @constraint, @limit.

import type * as spec from '@jsii/spec';
import type { Limit } from '../../tables/limit';
import { allProps, factoryMethods, inSourceOrder, library, types } from '../props/assembly';
import { describeConstraints } from '../props/limits';
import { linkPaths } from './links';

const MAIN = `${library}.RedisProps`;
const CLUSTER = `${library}.RedisClusterProps`;

/** The types that get a section, in the order of their first use. */
const sections = new Set<string>();

const INTRODUCTION = `# Settings

<!-- Generated from the docstrings in lib/ by \`npm run generate\`. -->

These are the props of the \`Redis\` construct, and the keys of a
[release file](../how-to/write-a-release-file.md). For shards, see
[\`RedisClusterProps\`](#redisclusterprops). A prop is optional unless it is marked as required, and
has no value unless a default is given. \`<name>\` stands for the release name.

Each row has a summary, and each heading or name that is a link leads to the full text. That has any
risks, and the limits on names, versions and other text.`;

/**
 * A Markdown table at the end of a docstring. It does not fit in a cell, so it follows the table of
 * props.
 */
const TABLE = /^\|.*/ms;

/** A line break in a cell. Without the space, the site's search would join the words around it. */
const BREAK = ' <br>';

/** A type as in TypeScript. Adds each struct and class of this library in it to `sections`. */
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
  if (isLibraryType && !isInterface && types[fqn].kind !== 'enum') sections.add(fqn);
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

const linkToApi = (text: string, id: string) => `[${text}](../../API.md#${id})`;

const summary = ({ docs }: spec.Documentable) => linkPaths(cell(docs?.summary ?? ''));

/** A name, which links to its section of API.md if that says more than this page. */
const linkIf = (saysMore: boolean, name: string, id: string) =>
  saysMore ? linkToApi(name, id) : name;

const hasRemarks = ({ docs }: spec.Documentable) => docs?.remarks !== undefined;

const names = (items: { name: string }[]) => items.map(({ name }) => `\`${name}\``).join(', ');

const linkTo = (text: string, fqn: string) => `[\`${text}\`](#${types[fqn].name.toLowerCase()})`;

/** The default of a prop: a value, or a dash and a sentence. */
function defaultText({ docs = {} }: spec.Property) {
  if (docs.default === undefined || docs.default === '- none') return '';
  return docs.default.startsWith('- ') ? cell(docs.default.slice(2)) : `\`${cell(docs.default)}\``;
}

function linkType(type: spec.TypeReference) {
  const text = cell(typeText(type));
  const fqn = elementFqn(type);
  if (sections.has(fqn)) return linkTo(text, fqn);
  return types[fqn]?.kind === 'enum' ? linkToApi(`\`${text}\``, fqn) : `\`${text}\``;
}

/** The other limits are on text, such as the form of a label, and would repeat in many rows. */
const isRange = ({ minimum, maximum }: Limit) => minimum !== undefined || maximum !== undefined;

function propRow(prop: spec.Property, owner: string) {
  const element = types[elementFqn(prop.type)];
  const fallback = linkPaths(defaultText(prop));
  const constraint = cell(describeConstraints(prop, isRange));
  const saysMore = hasRemarks(prop) || constraint !== cell(describeConstraints(prop));
  const name = linkIf(saysMore, `\`${prop.name}\``, `${owner}.property.${prop.name}`);
  // Lines of one cell, because a column for each would not fit on a page.
  const lines = [
    summary(prop),
    element?.kind === 'enum' && `**Values:** ${names(element.members)}`,
    !prop.optional && '**Required**',
    fallback && `**Default:** ${fallback}`,
    constraint && `**Constraint:** ${linkPaths(constraint)}`,
  ];
  const type = linkType(prop.type);
  return `| **${name}**${BREAK}${type} | ${lines.filter(Boolean).join(BREAK)} |`;
}

function signature({ name, parameters = [] }: spec.Method) {
  const list = parameters.map((parameter) => {
    const label = parameter.optional ? `${parameter.name}?` : parameter.name;
    return `${label}: ${cell(typeText(parameter.type))}`;
  });
  return `${name}(${list.join(', ')})`;
}

/** A link to each struct that this one extends. */
function linkBases({ interfaces = [] }: spec.InterfaceType): string[] {
  return interfaces.flatMap((fqn) => {
    sections.add(fqn);
    return [linkTo(types[fqn].name, fqn), ...linkBases(structOf(fqn))];
  });
}

const propTable = (props: spec.Property[], owner: string) =>
  ['| Prop | Description |', '|---|---|', ...props.map((prop) => propRow(prop, owner))].join('\n');

/** Only the props whose type or constraint is not already in the main table get a row. */
function clusterParts() {
  const mainProps = allProps(structOf(MAIN));
  const clusterProps = allProps(structOf(CLUSTER));
  const key = (prop: spec.Property) =>
    JSON.stringify([prop.name, prop.type, describeConstraints(prop)]);
  const shared = clusterProps.filter((prop) => mainProps.map(key).includes(key(prop)));
  const own = clusterProps.filter((prop) => !shared.includes(prop));
  const missing = mainProps.filter(({ name }) => !clusterProps.some((prop) => prop.name === name));
  return [
    'In a release file, write `kind: RedisCluster`.',
    propTable(own, CLUSTER),
    `As in ${linkTo('RedisProps', MAIN)}: ${names(shared)}.`,
    `Not supported: ${names(missing)}.`,
  ];
}

function structParts(struct: spec.InterfaceType) {
  if (struct.fqn === CLUSTER) return clusterParts();
  const isMain = struct.fqn === MAIN;
  const props = isMain ? allProps(struct) : inSourceOrder(struct.properties);
  const table = propTable(props, struct.fqn);
  const docstringTables = props.flatMap(({ docs }) => TABLE.exec(docs?.remarks ?? '') ?? []);
  if (isMain || !struct.interfaces) return [table, ...docstringTables];
  return [`Also has the props of ${linkBases(struct).join(' and ')}.`, table, ...docstringTables];
}

function factoryTable(owner: spec.Type) {
  const rows = factoryMethods(owner).map((factory) => {
    const usage = `${owner.name}.${signature(factory)}`;
    const links = (factory.parameters ?? [])
      .filter(({ type }) => sections.has(elementFqn(type)))
      .map(({ type }) => `${BREAK}**Props:** ${linkType(type)}`);
    const name = linkIf(hasRemarks(factory), `\`${usage}\``, `${owner.fqn}.${factory.name}`);
    return `| ${name} | ${summary(factory)}${links.join('')} |`;
  });
  return ['| Choice | Description |', '|---|---|', ...rows].join('\n');
}

function renderSection(fqn: string) {
  const type = types[fqn];
  // The type's summary would only repeat the row that links here.
  const heading = `## ${linkIf(hasRemarks(type), type.name, fqn)}`;
  const parts = type.kind === 'interface' ? structParts(type) : [factoryTable(type)];
  return [heading, ...parts].join('\n\n');
}

export function renderProps() {
  // Rendering a section adds the types that it names, and a loop over a Set reaches them too.
  const rendered = new Map<string, string>();
  for (const root of [MAIN, CLUSTER]) {
    sections.add(root);
    for (const fqn of sections) if (!rendered.has(fqn)) rendered.set(fqn, renderSection(fqn));
  }
  return `${[INTRODUCTION, ...rendered.values()].join('\n\n')}\n`;
}
