// Draws the screen that a captured command leaves in a terminal.
// Usage: npm --prefix site run terminal -- TRANSCRIPT --command 'cdk8s-redis-ha status'
// status.txt becomes docs/pictures/status.svg. Other options: --columns NUMBER, --output FILE.

import { readFileSync } from 'node:fs';
import { parse, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import xterm from '@xterm/headless';
import { escaped, pictureFile, save } from './svg.js';

const [CELL, LINE, PADDING, TITLE_BAR] = [8.4, 19, 18, 30];
const [BACKGROUND, TEXT] = ['#16181d', '#e6e9ee'];
/** The eight ANSI colors. Their bright variants look the same. */
const ANSI = ['#7d8696', '#f58b82', '#7fd49a', '#e9c46a', '#8fb0ff', '#d4a2f5', '#72d0dc', TEXT];

function cellStyle(cell) {
  const color = cell.isFgPalette() && cell.getFgColor() < 16 && ANSI[cell.getFgColor() % 8];
  return [
    color ? ` fill="${color}"` : '',
    cell.isBold() ? ' font-weight="bold"' : '',
    cell.isDim() ? ' opacity="0.65"' : '',
  ].join('');
}

/** Each word has its own position and width, so columns line up in any monospace font. */
function splitWords(line) {
  const words = [];
  for (let column = 0; column < line.length; column++) {
    const cell = line.getCell(column);
    const [text, style, last] = [cell.getChars().trim(), cellStyle(cell), words.at(-1)];
    if (text === '') continue;
    const end = column + cell.getWidth();
    if (last?.end === column && last.style === style)
      Object.assign(last, { text: last.text + text, end });
    else words.push({ text, style, column, end });
  }
  return words;
}

/** A terminal emulator renders the transcript, so spinners and prompts end as the user saw them. */
export async function screenshot(transcript, command, columns) {
  const terminal = new xterm.Terminal({ cols: columns, convertEol: true, allowProposedApi: true });
  const output = transcript.replaceAll(/^Script (started|done) on .*\n?/gm, '');
  await new Promise((done) => terminal.write(`\x1b[32m$\x1b[0m ${command}\n${output}`, done));
  const { active } = terminal.buffer;
  const all = Array.from({ length: active.length }, (_, row) => splitWords(active.getLine(row)));
  const rows = all.slice(0, all.findLastIndex((words) => words.length > 0) + 1);
  const pixels = (cells) => Math.round(cells * CELL * 10) / 10;
  const width = pixels(Math.max(60, ...rows.flat().map(({ end }) => end))) + 2 * PADDING;
  const height = TITLE_BAR + rows.length * LINE + PADDING;
  const texts = rows.flatMap((words, row) =>
    words.map(
      ({ text, style, column, end }) =>
        `<text x="${pixels(column)}" y="${(row + 1) * LINE}" ` +
        `textLength="${pixels(end - column)}"${style}>${escaped(text)}</text>`,
    ),
  );
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"
 viewBox="0 0 ${width} ${height}">
<rect x="0.5" y="0.5" width="${width - 1}" height="${height - 1}" rx="8"
 fill="${BACKGROUND}" stroke="#454d5a"/>
${[22, 40, 58].map((x) => `<circle cx="${x}" cy="17" r="5" fill="#454d5a"/>`).join('')}
<g transform="translate(${PADDING} ${TITLE_BAR})" fill="${TEXT}" font-size="14"
 font-family="Menlo, Consolas, 'DejaVu Sans Mono', monospace">
${texts.join('\n')}
</g></svg>
`;
}

if (process.argv[1] === import.meta.filename) {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      command: { type: 'string' },
      columns: { type: 'string', default: '100' },
      output: { type: 'string' },
    },
  });
  if (positionals.length !== 1 || values.command === undefined)
    throw new Error('pass one transcript, and --command with the command that wrote it');
  const path = (file) => resolve(process.env.INIT_CWD ?? '', file);
  const transcript = readFileSync(path(positionals[0]), 'utf8');
  save(
    path(values.output ?? pictureFile(parse(positionals[0]).name)),
    await screenshot(transcript, values.command, Number(values.columns)),
  );
}
