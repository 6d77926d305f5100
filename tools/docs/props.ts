// Generates docs/reference/props.md.
//
// The assembly contains the types and the docstrings of the library. Each prop of RedisProps is one
// row of a table. A struct that a prop or a factory takes gets a separate table, a class with
// factories (RedisStorage, Engine) a list of its factories, and an enum a list of its members.
// Inherited props are listed once, in the section of the base struct. Tags: @default, @constraint,
// @see.

import { allProps, inSourceOrder, library, types } from '../props/assembly';
import { linked } from './links';

/** @typedef {import('../props/assembly').Item} Item */

const MAIN = `${library}.RedisProps`;
const CLUSTER = `${library}.RedisClusterProps`;

/** The types that get a section, in the order of their first use. */
const sections = new Set([MAIN]);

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

/**
 * A type as in TypeScript. A type of this library gets a section.
 *
 * @param {Item} type
 * @returns {string}
 */
function typeText({ primitive, union, collection, fqn = '' }) {
  if (primitive) return primitive;
  if (union) return union.types.map(typeText).join(' | ');
  if (collection?.kind === 'array') {
    const element = typeText(collection.elementtype);
    return collection.elementtype.union ? `(${element})[]` : `${element}[]`;
  }
  if (collection) return `Record<string, ${typeText(collection.elementtype)}>`;
  // The structs of Kubernetes are in a submodule.
  const name = fqn.slice(fqn.indexOf('.') + 1);
  const isOwn = fqn in types && !name.includes('.') && !/^I[A-Z]/.test(name);
  if (isOwn && !SELF_EXPLANATORY.has(fqn)) sections.add(fqn);
  return name;
}

/** The text of a cell of a table, in one line. @param {string} text */
const cell = (text) =>
  text
    .replace(/\s+/g, ' ')
    .replace(/(?<!\\)\|/g, '\\|')
    .trim();

/** @param {Item} item */
const description = ({ docs: { summary = '', remarks = '' } }) =>
  linked(cell(`${summary} ${remarks.replace(TABLE, '')}`));

/** @param {Item[]} items */
const names = (items) => items.map(({ name }) => `\`${name}\``).join(', ');

/** @param {string} text @param {string} fqn */
const linkTo = (text, fqn) => `[\`${text}\`](#${types[fqn].name.toLowerCase()})`;

/** The default of a prop: a value, or a dash and a sentence. @param {Item} prop */
function defaultText({ optional, docs }) {
  if (docs.default === undefined) return optional ? '' : 'required';
  return docs.default.startsWith('- ') ? cell(docs.default.slice(2)) : `\`${cell(docs.default)}\``;
}

/** @param {Item} prop @param {number} index @param {Item[]} props */
function propRow(prop, index, props) {
  const { see, custom } = prop.docs;
  // A link to the page about the same setting of the server or of Kubernetes, once in each table.
  const isFirst = props.findIndex(({ docs }) => docs.see === see) === index;
  const link = see && isFirst ? ` See [${new URL(see).host}](${see}).` : '';
  const text = cell(typeText(prop.type));
  const { fqn } = prop.type.collection?.elementtype ?? prop.type;
  const type = sections.has(fqn) ? linkTo(text, fqn) : `\`${text}\``;
  const values = SELF_EXPLANATORY.has(fqn) ? ` Values: ${names(types[fqn].members)}.` : '';
  const constraint = cell(custom?.constraint ?? '');
  const about = description(prop) + values + link;
  return `| \`${prop.name}\` | ${type} | ${linked(defaultText(prop))} | ${constraint} | ${about} |`;
}

/** @param {Item} method */
function signature({ name, parameters = [] }) {
  const list = parameters.map(
    (/** @type {Item} */ each) =>
      `${each.name}${each.optional ? '?' : ''}: ${cell(typeText(each.type))}`,
  );
  return `${name}(${list.join(', ')})`;
}

/** The props from each struct that this one extends. @param {Item} struct @returns {string[]} */
function inherited({ interfaces = [] }) {
  return interfaces.flatMap((/** @type {string} */ fqn) => {
    sections.add(fqn);
    const base = types[fqn];
    return [
      `${names(inSourceOrder(base.properties))} (see ${linkTo(base.name, fqn)})`,
      ...inherited(base),
    ];
  });
}

/** @param {Item[]} props */
const propTable = (props) =>
  [
    '| Prop | Type | Default | Constraint | Description |',
    '|---|---|---|---|---|',
    ...props.map(propRow),
  ].join('\n');

/** Only the props whose type or constraint is not already in the main table get a row. */
function clusterParts() {
  const [main, all] = [MAIN, CLUSTER].map((fqn) => allProps(types[fqn]));
  const key = (/** @type {Item} */ { name, type, docs }) =>
    JSON.stringify([name, type, docs.custom?.constraint]);
  const shared = all.filter((prop) => main.map(key).includes(key(prop)));
  const missing = main.filter(({ name }) => !all.some((prop) => prop.name === name));
  return [
    'In a release file, write `kind: RedisCluster`.',
    propTable(all.filter((prop) => !shared.includes(prop))),
    `As in ${linkTo('RedisProps', MAIN)}: ${names(shared)}.`,
    `Not supported: ${names(missing)}.`,
  ];
}

/** @param {Item} struct */
function structParts(struct) {
  if (struct.fqn === CLUSTER) return clusterParts();
  const isMain = struct.fqn === MAIN;
  const props = isMain ? allProps(struct) : inSourceOrder(struct.properties);
  const table = propTable(props);
  return [
    isMain || !struct.interfaces ? '' : `Inherited props: ${inherited(struct).join('; ')}.`,
    table,
    ...props.map(({ docs }) => TABLE.exec(docs.remarks ?? '')?.[0] ?? ''),
  ];
}

/** @param {Item} type */
function choiceTable({ name, members, methods = [], properties = [] }) {
  const factories = [...methods, ...properties].filter((member) => member.static);
  const rows = (members ?? inSourceOrder(factories)).map((/** @type {Item} */ each) => {
    const choice = `${name}.${each.returns ? signature(each) : each.name}`;
    const links = (each.parameters ?? [])
      .filter((/** @type {Item} */ { type }) => sections.has(type.fqn))
      .map((/** @type {Item} */ { type }) => ` See ${linkTo(typeText(type), type.fqn)}.`);
    return `| \`${choice}\` | ${description(each)}${links.join('')} |`;
  });
  return ['| Choice | Description |', '|---|---|', ...rows].join('\n');
}

/** @param {string} fqn */
function section(fqn) {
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
  const introduction = parts.length;
  // A section may add more types to the set during the iteration. The cluster's come last.
  for (const fqn of sections) {
    parts.push(section(fqn));
    if (parts.length === introduction + sections.size) sections.add(CLUSTER);
  }
  return `${parts.join('\n\n')}\n`;
}
