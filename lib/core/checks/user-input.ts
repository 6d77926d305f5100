// Looks into props as the user wrote them.

import { fieldPath } from './fields';

/**
 * Returns the fields that the user wrote. An object literal has them directly. An instance of one
 * of our classes, such as `Auth`, keeps the arguments of its factory method in `_given`.
 */
export function readUserInput(value: object): object {
  if (value.constructor === Object) return value;
  return Object(value)._given ?? {};
}

/**
 * The path of the largest prop. If one of its fields makes up most of it, that field's path, and so
 * on down to a list or a text.
 */
export function findLargestProp(props: object, parent = ''): string {
  const fields = Object.entries(readUserInput(props));
  const [largest] = fields
    .map(([name, value]) => ({ name, value, length: measure(value) }))
    .sort((a, b) => b.length - a.length);
  if (largest === undefined) return parent;
  if (parent !== '' && largest.length < measure(props) / 2) return parent;
  const isIdentifier = /^\w+$/.test(largest.name);
  const path = isIdentifier ? fieldPath(parent, largest.name) : `${parent}['${largest.name}']`;
  const hasFields = isObject(largest.value) && !Array.isArray(largest.value);
  return hasFields ? findLargestProp(largest.value, path) : path;
}

/** About the number of characters that it takes to write a value. */
function measure(value: unknown): number {
  if (!isObject(value)) return String(value).length;
  const parts = Array.isArray(value) ? value : Object.entries(readUserInput(value)).flat();
  return parts.reduce((sum: number, part) => sum + measure(part), 0);
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
