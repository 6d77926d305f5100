// The syntax rules that many props share. docs/reference/props.md states each one once, and the
// rows of the props link to it.

import { readFormat } from '../../lib/core/checks/resolve-limits';
import { escapeMarkdown } from '../props/limits';

const [labelKey, unreservedLabel, labelValue] = readFormat('labels');
const [, unreservedAnnotation] = readFormat('annotations');

/** The limits of each rule, by its name. */
const RULES = Object.entries({
  'DNS label': readFormat('namespace'),
  'Service name': readFormat('serviceName').slice(0, 1),
  'object name': readFormat('objectName'),
  'Secret key': readFormat('secretKey'),
  'label keys': [labelKey],
  'label values': [labelValue],
  'no reserved labels': [unreservedLabel],
  'no reserved annotations': [unreservedAnnotation],
  'alert labels': readFormat('alertLabels'),
  'image reference': readFormat('image'),
  'ACL patterns': readFormat('aclPattern'),
}).map(([name, limits]) => ({ name, texts: [...new Set(limits.map(({ allowed }) => allowed))] }));

const link = (name: string) => `[${name}](#${name.toLowerCase().replaceAll(' ', '-')})`;

const capitalize = (text: string) => text[0].toUpperCase() + text.slice(1);

/** What a limit allows: a link if it is a shared rule, or else the text itself. */
export function linkSyntax(allowed: string): string {
  const rule = RULES.find(({ texts }) => texts.includes(allowed));
  return rule ? link(rule.name) : escapeMarkdown(allowed);
}

/** The keys that the release sets itself, on labels and annotations alike. */
const RESERVED_KEYS = unreservedAnnotation.noneOf?.join(', ') ?? '';

function describeRule(texts: readonly string[]): string {
  const text = `${capitalize(escapeMarkdown(texts.join('; ')))}.`;
  if (!texts.includes(unreservedLabel.allowed)) return text;
  return text.replace(RESERVED_KEYS, 'and the [reserved annotations](#no-reserved-annotations)');
}

export function renderSyntax(): string {
  const rules = RULES.map(({ name, texts }) => `### ${capitalize(name)}\n\n${describeRule(texts)}`);
  return ['## Syntax rules', ...rules].join('\n\n');
}
