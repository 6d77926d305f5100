// What people type in a manifest, and a release file accepts too.

import { CLASSES, K8S_FIELDS, STRUCTS, type Type } from '../../tables/props';
import { parseBoolean } from './dialects';

/** `yes` is true where a boolean belongs, and the CPU `0.5` is `'0.5'`. */
export function expandShorthand({ name }: Type, given: unknown): unknown {
  if (name === 'boolean' && typeof given === 'string') return parseBoolean(given) ?? given;
  if (name === 'Cpu' && typeof given === 'number') return String(given);
  return given;
}

/** Whether a map, a list or a group of settings has nothing under its key, which is like no key. */
export function isEmptiedSection({ name, collection }: Type, given: unknown): boolean {
  const isGroup = [STRUCTS, CLASSES, K8S_FIELDS].some((table) => Object.hasOwn(table, name));
  return given === null && (collection !== undefined || isGroup);
}
