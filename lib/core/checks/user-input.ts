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
 *
 * @param counted matches the paths of the lists and texts to count
 */
export function findLargestProp(props: object, counted: RegExp, parent = ''): string {
  const fields = listFields(props, parent).map((field) => ({
    ...field,
    length: measure(field, counted),
  }));
  const total = fields.reduce((sum, { length }) => sum + length, 0);
  const [largest] = fields.sort((a, b) => b.length - a.length);
  if (largest === undefined || (parent !== '' && largest.length < total / 2)) return parent;
  const { value, path } = largest;
  return isObject(value) && !Array.isArray(value) ? findLargestProp(value, counted, path) : path;
}

interface Field {
  readonly path: string;
  readonly name: string;
  readonly value: unknown;
}

function listFields(object: object, parent: string): Field[] {
  const entries = Object.entries(Array.isArray(object) ? object : readUserInput(object));
  return entries.map(([name, value]) => {
    const path = /^\w+$/.test(name) ? fieldPath(parent, name) : `${parent}['${name}']`;
    return { path, name, value };
  });
}

/** About the number of characters that it takes to write a field. */
function measure({ path, name, value }: Field, counted: RegExp): number {
  if (!isObject(value)) return counted.test(path) ? name.length + String(value).length : 0;
  return listFields(value, path).reduce((sum, field) => sum + measure(field, counted), 0);
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
