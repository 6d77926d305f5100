import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../repository.js';

/** Each color of the pictures: on a light page, and on a dark one. */
const PALETTE = {
  background: ['#fefefe', '#16181d'],
  panel: ['#f3f5f8', '#22262e'],
  text: ['#1f2329', '#e6e9ee'],
  line: ['#667080', '#98a2b3'],
  faint: ['#c9cfd9', '#454d5a'],
  red: ['#c4372c', '#f58b82'],
  redFill: ['#fde8e5', '#4a2523'],
  blue: ['#2f5bc7', '#8fb0ff'],
  blueFill: ['#e5edfd', '#21304f'],
  noteFill: ['#fdf4d7', '#403718'],
};

/** Draw with these colors; `themed` adds their dark counterparts. */
export const COLORS = Object.fromEntries(
  Object.entries(PALETTE).map(([name, [light]]) => [name, light]),
);

export const FONT = 'Arial, Helvetica, sans-serif';

export const escaped = (text) =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

/**
 * Makes a picture follow the reader's color scheme. It has its own background, so it stays legible
 * where a browser's scheme differs from the page's.
 */
export function themed(svg) {
  const [, attributes, content] = /<svg([^>]*)>(.*)<\/svg>/s.exec(svg);
  const [x, y, width, height] = /viewBox="([^"]*)"/.exec(attributes)[1].split(' ').map(Number);
  const id = / id="[^"]*"/.exec(attributes)?.[0] ?? '';
  const colors = Object.entries(PALETTE);
  const scheme = (at) => `:root{${colors.map(([name, all]) => `--${name}:${all[at]}`).join(';')}}`;
  const drawing = colors.reduce(
    (text, [name, [light]]) => text.replaceAll(light, `var(--${name})`),
    content,
  );
  const size = `width="${width}" height="${height}"`;
  return `<svg xmlns="http://www.w3.org/2000/svg"${id} ${size}
 viewBox="${x} ${y} ${width} ${height}">
<style>${scheme(0)}@media (prefers-color-scheme:dark){${scheme(1)}}</style>
<rect x="${x}" y="${y}" ${size} rx="8" fill="var(--background)"/>
${drawing}</svg>
`;
}

export const pictureFile = (name) => join(root, 'docs', 'pictures', `${name}.svg`);

export function save(file, svg) {
  writeFileSync(file, svg);
  console.log(file);
}
