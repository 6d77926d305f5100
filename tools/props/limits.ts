// Reads the `@limit` tags of the props, and translates them for editors and for the reference.

import type * as spec from '@jsii/spec';
import Ajv, { type SchemaObject as Schema } from 'ajv';
import { parse } from 'yaml';
import { inYaml } from '../../cli/release-file/notation';
import { MAX_INT32 } from '../../lib/core';
import { resolveLimits } from '../../lib/core/checks/resolve-limits';
import type { Declaration, Limit } from '../../tables/limit';
import { elementType, K8S_FIELDS, type Type } from '../../tables/props';
import { allProps, describeType, typeNamed } from './assembly';

const isLimit = new Ajv({ allowUnionTypes: true }).compile({
  type: 'object',
  patternProperties: {
    '^(field|reason|allowed|fix)$': { type: 'string' },
    // Go has no lookaround, such as `(?!a)`, and no backreferences, such as `\1`.
    '^(pattern|except)$': { type: 'string', not: { pattern: /\(\?<?[=!]|\\[1-9k]/.source } },
    '^(keys|whole|nonEmpty|literal|sensitive)$': { type: 'boolean' },
    '^(minimum|maximum)$': { type: ['number', 'string'] },
    '^maxLength$': { type: 'number' },
    '^noneOf$': { type: 'array' },
  },
  additionalProperties: false,
});

/**
 * A prop's tag is a YAML list without its brackets. A factory's tag is a map from its parameters to
 * such lists, without its braces.
 */
function parseLimitTag(item: spec.Parameter, factory?: spec.Method): Declaration[] {
  const tag = (factory ?? item).docs?.custom?.limit?.replace(/\s+/g, ' ') ?? '';
  if (!factory) return parse(`[${tag}]`);
  const entries = parse(`{${tag}}`)[item.name] ?? [];
  return Array.isArray(entries) ? entries : [entries];
}

/** In a tag, `Struct.prop` stands for the limits of that prop. */
function resolveReference(declaration: Declaration): Declaration[] {
  if (typeof declaration !== 'string' || !declaration.includes('.')) return [declaration];
  const [struct, name] = declaration.split('.');
  const referenced = allProps(typeNamed(struct)).find((prop) => prop.name === name);
  return referenced ? readLimits(referenced) : [declaration];
}

/** The limits of a prop, or of a parameter of a factory. */
export function readLimits(item: spec.Parameter, factory?: spec.Method): Declaration[] {
  const declared = parseLimitTag(item, factory).flatMap(resolveReference);
  for (const limit of resolveLimits(describeType(item).name, declared).all)
    if (!isLimit(JSON.parse(JSON.stringify(limit))))
      throw new Error(
        `the @limit of ${item.name} does not fit tables/limit.ts (quote text that has a comma): ` +
          JSON.stringify(isLimit.errors),
      );
  return declared;
}

const escapeMarkdown = (text: string) => text.replace(/[\\*_~[\]]/g, '\\$&');

/**
 * What a prop's limits allow, and its `@constraint` tag, as Markdown.
 *
 * @param isWanted selects the limits
 */
export function describeConstraints(
  prop: spec.Property,
  isWanted: (limit: Limit) => boolean = () => true,
): string {
  const { all } = resolveLimits('', readLimits(prop));
  const texts = all
    .filter((limit) => limit.maximum !== MAX_INT32 && isWanted(limit))
    .map(({ allowed }) => escapeMarkdown(allowed));
  return [...new Set(texts), prop.docs?.custom?.constraint].filter(Boolean).join('; ');
}

/** JSON Schema cannot compare values with units, so editors do not check those bounds. */
export const limitSchemas = (limits: readonly Limit[], type: Type) =>
  limits.map((limit) => limitSchema(limit, type));

function limitSchema(limit: Limit, type: Type): Schema {
  const { field, keys, nonEmpty, pattern, maxLength, minimum, maximum } = limit;
  // The YAML language server shows this in place of its own message.
  const errorMessage = inYaml(`${limit.reason} (allowed: ${limit.allowed}); ${limit.fix}`);
  if (nonEmpty && !field) return { not: { enum: [[], {}] }, errorMessage };
  if (type.collection === 'list')
    return { type: 'array', items: limitSchema(limit, elementType(type)) };
  if (type.collection === 'map') {
    const keyword = keys ? 'propertyNames' : 'additionalProperties';
    return { type: 'object', [keyword]: limitSchema(limit, { name: 'string' }) };
  }
  if (field) {
    const [name, ...rest] = field.split('.');
    const inner = limitSchema({ ...limit, field: rest.join('.') }, K8S_FIELDS[type.name][name]);
    return { type: 'object', properties: { [name]: inner } };
  }
  const not = exclusionSchema(limit);
  // A pattern applies only to a string.
  if (type.name === 'Cpu')
    return {
      type: ['string', 'number'],
      pattern,
      not: not && { type: 'string', ...not },
      errorMessage,
    };
  if (type.name !== 'number' && type.name !== 'integer')
    return { type: 'string', pattern, maxLength, not, errorMessage };
  return { type: limit.whole ? 'integer' : 'number', minimum, maximum, not, errorMessage };
}

/** Matches the values that a limit excludes by name or by pattern. */
function exclusionSchema({ except, noneOf }: Limit): Schema | undefined {
  const anyOf: Schema[] = [];
  if (except) anyOf.push({ pattern: except });
  if (noneOf) anyOf.push({ enum: noneOf });
  return anyOf.length > 0 ? { anyOf } : undefined;
}
