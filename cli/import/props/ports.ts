import { isTree } from '../tree';

/** The ports in a value such as `6379` or `{ redis: 6379 }`. A port that is 0 is switched off. */
export function listPortNumbers(value: unknown): number[] {
  if (isTree(value)) return Object.values(value).flatMap(listPortNumbers);
  const port = Number(value);
  return port > 0 ? [port] : [];
}
