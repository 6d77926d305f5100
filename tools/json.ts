/** JSON with one line for each entry of each table, so that a diff shows what has changed. */
export function toJson(tables: object) {
  const entries = Object.entries(tables).map(([name, table]) => `  "${name}": ${format(table)}`);
  return `{\n${entries.join(',\n')}\n}\n`;
}

function format(table: unknown): string {
  if (typeof table !== 'object' || table === null) return JSON.stringify(table);
  if (Array.isArray(table)) {
    const lines = table.map((item) => `    ${JSON.stringify(item)}`);
    return `[\n${lines.join(',\n')}\n  ]`;
  }
  const lines = Object.entries(table).map(
    ([name, value]) => `    "${name}": ${JSON.stringify(value)}`,
  );
  return `{\n${lines.join(',\n')}\n  }`;
}
