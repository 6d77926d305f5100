// Generates the schema of the chart's values.
//
// The schema checks the type and form of each value. The templates check names and the rules
// between values, because they can say how to fix them, and can treat null as unset.

import fs from 'node:fs';
import path from 'node:path';
import { CHART_KEYS, TYPES } from './subset';

/** A JSON Schema, draft 7. @typedef {{ [keyword: string]: any }} Schema */

/** @returns {Schema} */
const readReleaseSchema = () =>
  JSON.parse(fs.readFileSync(path.join(__dirname, '../../release.schema.json'), 'utf8'));

const DNS_NAME = '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*';

/** @param {string} value */
function cronField(value) {
  const entry = `([*?]|(${value})(-(${value}))?)(/[1-9]\\d?)?`;
  return `${entry}(,${entry})*`;
}

const CRON = [
  '[0-5]?\\d',
  '[01]?\\d|2[0-3]',
  '0?[1-9]|[12]\\d|3[01]',
  '0?[1-9]|1[0-2]|[Jj]an|[Ff]eb|[Mm]a[ry]|[Aa]pr|[Jj]u[nl]|[Aa]ug|[Ss]ep|[Oo]ct|[Nn]ov|[Dd]ec|' +
    'JAN|FEB|MA[RY]|APR|JU[NL]|AUG|SEP|OCT|NOV|DEC',
  '[0-6]|[Ss]un|[Mm]on|[Tt]ue|[Ww]ed|[Tt]hu|[Ff]ri|[Ss]at|SUN|MON|TUE|WED|THU|FRI|SAT',
].map(cronField);

/** An editor's patterns may be more lenient than synth, and the chart's may not. By their hint. */
const STRICTER = {
  'Write lowercase letters, digits, dashes and dots.': `^(${DNS_NAME})?$`,
  'Write a host and a path.':
    '^[a-zA-Z0-9-]+(\\.[a-zA-Z0-9-]+)*(:\\d+)?(/[a-z0-9]+((\\.|__?|-+)[a-z0-9]+)*)*$',
  'Write a lowercase DNS name.': `^(\\*\\.)?${DNS_NAME}$`,
  'Write a key like team or example.com/team.': `^(${DNS_NAME}/)?[^/]+$`,
  'Write letters, digits, dashes, underscores and dots.': '[^.]|...',
  "Write a cron schedule, like '0 2 * * *'.":
    '^(@(hourly|daily|midnight|weekly|monthly|yearly|annually|every (\\d+[smh])+)|' +
    `${CRON.join(' +')})$`,
};

/**
 * Go's regular expressions have no lookahead, so a leading one becomes a schema of its own.
 *
 * @param {string} pattern
 * @returns {Schema[]}
 */
function splitLookahead(pattern) {
  if (!/^\^\(\?[!=]/.test(pattern)) return [{ pattern }];
  let [end, depth] = [1, 0];
  do {
    const [token = ''] = /^(\\.|\[(\\.|[^\]])*\]|.)/.exec(pattern.slice(end)) ?? [];
    depth += { '(': 1, ')': -1 }[token] ?? 0;
    end += token.length;
  } while (depth > 0);
  const ahead = { pattern: `^(?:${pattern.slice(4, end - 1)})` };
  return [pattern[3] === '!' ? { not: ahead } : ahead, ...splitLookahead(`^${pattern.slice(end)}`)];
}

/** @param {Schema} schema */
const orNull = ({ description, ...schema }) => ({
  description: description?.split('\n')[0],
  if: { type: 'null' },
  else: schema,
});

/** @param {Schema} table @param {(each: any, name: string) => any} convert */
const mapValues = (table, convert) =>
  Object.fromEntries(Object.entries(table).map(([name, each]) => [name, convert(each, name)]));

export function renderSchema() {
  const release = readReleaseSchema();
  /** @type {Schema} */
  const definitions = {};

  /** @param {Schema} schema @param {string} [type] its name, if the templates check its keys */
  function convert({ pattern, patternErrorMessage, default: _, ...schema }, type = '') {
    if (schema.$ref) {
      const name = schema.$ref.split('/').pop();
      if (type in TYPES && type !== name) return convert(release.definitions[name], type);
      if (!(name in definitions)) {
        definitions[name] = {};
        definitions[name] = convert(release.definitions[name], name);
      }
    }
    const { properties, additionalProperties: others, anyOf, allOf, items, propertyNames } = schema;
    const stricter = Object(STRICTER)[patternErrorMessage];
    /** @type {Schema} */
    const result = {
      ...schema,
      anyOf: anyOf?.map((/** @type {Schema} */ form) => convert(form, type)),
      items: items && convert(items),
      propertyNames: propertyNames && convert(propertyNames),
      additionalProperties: others?.type ? orNull(convert(others)) : others,
    };
    if (pattern) result.allOf = [pattern, stricter].filter(Boolean).flatMap(splitLookahead);
    else if (!properties) result.allOf = allOf?.map((/** @type {Schema} */ each) => convert(each));
    if (!properties) return result;
    if (!(type in TYPES))
      return { ...result, properties: mapValues(properties, (each) => orNull(convert(each))) };
    const fields = mapValues(TYPES[type], (field, name) => {
      const { propertyNames: _reserved, ...withAnyName } = properties[name];
      return orNull(convert(/Config$/.test(name) ? withAnyName : properties[name], field));
    });
    return { description: schema.description, type: 'object', properties: fields };
  }

  const { properties } = convert(release.else, 'RedisProps');
  const lines = (/** @type {Schema} */ table) =>
    Object.entries(table)
      .map(([name, each]) => `    ${JSON.stringify(name)}: ${JSON.stringify(each)}`)
      .join(',\n');
  const name = { ...properties.name, description: CHART_KEYS.fullnameOverride.description };
  return `{
  "$schema": "http://json-schema.org/draft-07/schema#",
  "$comment": "Generated by npm run generate.",
  "type": "object",
  "properties": {
${lines({ ...properties, ...mapValues(CHART_KEYS, orNull), fullnameOverride: name })}
  },
  "definitions": {
${lines(definitions)}
  }
}
`;
}
