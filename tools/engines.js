// Generates docs/reference/engines.md, the facts about each line of server versions, from the table that the library
// uses.

const path = require('node:path');
const { VULNERABILITIES, LINES } = require('../build/lib/engine/facts');
const { Engine } = require('../build/lib');

const file = path.join(path.dirname(__dirname), 'docs', 'reference', 'engines.md');

const INTRODUCTION = `# Engines

The facts about each line of server versions that the library uses. \`npm run generate\` generates this page from
[\`lib/engine/facts.ts\`](../../lib/engine/facts.ts), which lists the sources. A fact that no public source states is left out.

- **reads the data of** says which engines this one can replace: [Change the engine](../how-to/operate.md#change-the-engine).
- **last security patch** and **support**: synth warns about an older patch release, and about a line past its end of life.
  Redis 8.8 and later are supported until six months after the next line, unless Redis extends that.
- The data format of Redis 8.12 is assumed to be new, so no older line is listed as reading it.
- **TLS flaw fixed in** is the first version without the remote code execution below. With TLS, synth refuses an older one:
  [Keep the engine free of known vulnerabilities](../how-to/operate.md#keep-the-engine-free-of-known-vulnerabilities).
${Object.entries(VULNERABILITIES)
  .map(
    ([family, { name, problem }]) =>
      `  - ${family}: ${name}. ${problem[0].toUpperCase()}${problem.slice(1)}.`,
  )
  .join('\n')}
- The library assumes that a line newer than all of these reads every format of its family, and has no known vulnerability.
`;

/** @param {string} family */
const titleOf = (family) => (family === 'redis' ? 'Redis' : 'Valkey');

/** @param {string} family @param {string} line */
const engineOf = (family, line) => (family === 'redis' ? Engine.redis(line) : Engine.valkey(line));

/** The newest lines whose data an engine reads, of each family. @param {Engine} engine */
function readBy(engine) {
  return ['redis', 'valkey']
    .flatMap((family) => {
      const lines = LINES.filter((line) => line.family === family).map(
        ({ major, minor }) => `${major}.${minor}`,
      );
      const newest = lines.reverse().find((line) => engine.canRead(engineOf(family, line)));
      return newest === undefined ? [] : [`${titleOf(family)} up to ${newest}`];
    })
    .join(', ');
}

/** @param {import('../lib/engine/facts').EngineLine} line */
function row({ family, major, minor, fixedIn, securePatch = fixedIn, support }) {
  const line = `${major}.${minor}`;
  const fixed = fixedIn === undefined ? 'none' : `${line}.${fixedIn}`;
  const until = support === 'ended' ? 'ended' : support === undefined ? '' : `until ${support}`;
  return `| ${titleOf(family)} ${line} | ${readBy(engineOf(family, line))} | ${fixed} | ${securePatch === undefined ? 'none' : `${line}.${securePatch}`} | ${until} |`;
}

function page() {
  const head = [
    '| line | reads the data of | TLS flaw fixed in | last security patch | support |',
    '|---|---|---|---|---|',
  ];
  return `${[INTRODUCTION, ...head, ...LINES.map(row)].join('\n')}\n`;
}

module.exports = { file, page };
