// Draws the Graphviz (.dot) and Mermaid (.mmd) sources in this directory into docs/pictures/.

import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, parse } from 'node:path';
import { instance } from '@viz-js/viz';
import { launch } from '../chromium.js';
import { COLORS, FONT, pictureFile, save, themed } from './svg.js';

const MERMAID = {
  theme: 'base',
  look: 'classic',
  fontFamily: FONT,
  sequence: { mirrorActors: false, width: 130, height: 50, actorMargin: 30, diagramMarginX: 20 },
  themeVariables: {
    fontFamily: FONT,
    textColor: COLORS.text,
    actorBkg: COLORS.blueFill,
    actorBorder: COLORS.blue,
    actorTextColor: COLORS.text,
    actorLineColor: COLORS.faint,
    signalColor: COLORS.line,
    signalTextColor: COLORS.text,
    noteBkgColor: COLORS.noteFill,
    noteBorderColor: COLORS.faint,
    noteTextColor: COLORS.text,
    labelBoxBkgColor: COLORS.panel,
    labelBoxBorderColor: COLORS.line,
    labelTextColor: COLORS.text,
    loopTextColor: COLORS.text,
  },
};

/** Mermaid measures its text in a browser. */
async function mermaid(source) {
  const browser = await launch();
  try {
    const page = await browser.newPage();
    await page.addScriptTag({ path: createRequire(import.meta.url).resolve('@mermaid-js/tiny') });
    return await page.evaluate(
      async ([text, config]) => {
        window.mermaid.initialize(config);
        return (await window.mermaid.render('diagram', text)).svg;
      },
      [source, MERMAID],
    );
  } finally {
    await browser.close();
  }
}

/** In a source, `$red` is a color of the palette. */
async function graphviz(source) {
  const colored = source.replaceAll(/\$(\w+)/g, (_, name) => COLORS[name]);
  return (await instance()).renderString(colored, { format: 'svg', engine: 'neato' });
}

for (const file of readdirSync(import.meta.dirname)) {
  const { name, ext } = parse(file);
  const draw = { '.dot': graphviz, '.mmd': mermaid }[ext];
  if (draw === undefined) continue;
  const source = readFileSync(join(import.meta.dirname, file), 'utf8');
  save(pictureFile(name), themed(await draw(source)));
}
