// Wraps and aligns text.

/** A word. A code span such as `kubectl get pods` is one word, including its spaces. */
const WORD = /(?:`[^`]*`|[^ ])+/g;

/** Wraps text into lines. A word or a `code span` is never split. */
export function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of text.match(WORD) ?? []) {
    const lastLine = lines.at(-1);
    const fitsOnLastLine = lastLine !== undefined && lastLine.length + 1 + word.length <= width;
    if (fitsOnLastLine) lines[lines.length - 1] = `${lastLine} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/**
 * Breaks long lines at spaces. A continued line keeps its indentation.
 *
 * @param prefix starts every line of the result
 */
export function wrapped(text: string, columns: number, prefix = ''): string {
  return text
    .split('\n')
    .flatMap((line) => wrapLine(line, columns, prefix))
    .join('\n');
}

/** Wraps text after a prefix, and aligns its later lines with the first. */
export function withPrefix(prefix: string, text: string, columns: number): string {
  const indented = wrapped(text, columns, ' '.repeat(prefix.length));
  return prefix + indented.slice(prefix.length);
}

function wrapLine(line: string, columns: number, prefix: string): string[] {
  if (prefix.length + line.length <= columns) return [prefix + line];
  const content = line.trimStart();
  const indent = prefix + line.slice(0, line.length - content.length);
  return wrap(content, columns - indent.length).map((part) => indent + part);
}

/** Formats rows as aligned lines. The first row has the titles. Empty columns are left out. */
export function table(rows: readonly (readonly string[])[]): string[] {
  const [titles, ...body] = rows;
  const hasContent = (index: number) => body.some((row) => row[index] !== '');
  const widthOf = (index: number) => Math.max(...rows.map((row) => row[index].length));
  const shownIndexes = [...titles.keys()].filter(hasContent);
  const columns = shownIndexes.map((index) => ({ index, width: widthOf(index) }));
  return rows.map((row) => {
    const cells = columns.map(({ index, width }) => row[index].padEnd(width));
    return cells.join('  ').trimEnd();
  });
}
