import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { extract, parse } from 'jest-docblock';

// tools/test.js reads the declaration, which counts only in the first comment of a file.

const folder = join(__dirname, '../../servers');
const files = readdirSync(folder).filter((file) => file.endsWith('.test.ts'));

test.each(files)('%s declares the engines that it uses', (file) => {
  const text = readFileSync(join(folder, file), 'utf8');
  const declared = String(parse(extract(text)).engines).split(' ');
  const used = new Set(text.match(/(?<=')(redis|valkey)-\d+\.\d+(?=')/g));
  expect([...used].filter((name) => !declared.includes(name))).toEqual([]);
});
