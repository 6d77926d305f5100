/** JSON with one line for each entry of each table, so that a diff shows what has changed. */
export function toJson(tables: object) {
  const entries = Object.entries(tables).map(([name, table]) => `  "${name}": ${format(table)}`);
  return `{\n${entries.join(',\n')}\n}\n`;
}

function format(table: unknown) {
  if (typeof table !== 'object' || table === null) return JSON.stringify(table);
  const [open, close] = Array.isArray(table) ? '[]' : '{}';
  const lines = Object.entries(table).map(
    ([name, each]) => `    ${open === '{' ? `"${name}": ` : ''}${JSON.stringify(each)}`,
  );
  return `${open}\n${lines.join(',\n')}\n  ${close}`;
}
