/** JSON with one line for each entry of each table, so that a diff shows what has changed. */
export const toJson = (tables: object) => `${format(tables, 2)}\n`;

/** @param depth how many levels of the value get a line for each entry */
function format(value: unknown, depth: number): string {
  if (depth === 0 || typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[\n${indent(value.map((item) => format(item, depth - 1)))}\n]`;
  const entries = Object.entries(value)
    .filter(([, field]) => field !== undefined)
    // The properties of a schema are a table too.
    .map(([name, field]) => `"${name}": ${format(field, name === 'properties' ? 1 : depth - 1)}`);
  return `{\n${indent(entries)}\n}`;
}

const indent = (entries: string[]) => entries.join(',\n').replaceAll(/^/gm, '  ');
