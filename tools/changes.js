// Generates docs/reference/changes.md from the table of changes that `diff` uses.

const fs = require('node:fs');
const path = require('node:path');
const { STEPS, TABLE } = require('../build/cli/diff');

const file = path.join(path.dirname(__dirname), 'docs', 'reference', 'changes.md');

const INTRODUCTION = `# Changes to an installed release

A prop change either **rolls** (a rolling update is enough), **needs steps**, or
**can't be done**. \`apply\` performs the steps for your change. Before asking for confirmation, it
lists those that only you can do, such as updating clients.

With Argo CD or Flux, follow the steps manually. \`diff\` prints them with the commands for your
release, and exits with code 2 unless the change rolls. See
[Change the configuration](../how-to/operate.md#change-the-configuration).

A change that rolls needs only \`kubectl apply\`, and loses no acknowledged write. With three or five
members, writes pause briefly for each failover. If the master's pod is short of CPU, its handover can
fall back to an election, which takes longer than \`failover.downAfter\`. With one member, the release
is down while its pod is replaced.

\`npm run generate\` generates this page from [\`cli/diff/table.ts\`](../../cli/diff/table.ts).
\`npm run changes\` tests the rows on real servers, under write load. Verdicts that depend on the API
server, the scheduler or file ownership are checked only against the manifests.`;

const VERDICTS = { rolls: 'rolls', steps: 'needs steps', impossible: "can't be done" };

/** The heading of a page, by its path in docs/. @param {string} page */
const titleOf = (page) =>
  /^# (.*)/.exec(fs.readFileSync(path.join(file, '..', '..', page), 'utf8'))?.[1];

/** @param {string} text */
const linked = (text) =>
  text.replaceAll(
    /docs\/(([\w/-]+\.md)(#[\w-]+)?)/g,
    (_, target, page) => `[${titleOf(page)}](../${target})`,
  );

/** Breaks lines at 100 columns, but not inside code or a link. @param {string} text */
function wrapped(text) {
  return text.replaceAll(/^.{101,}$/gm, (line) => {
    const indent = /^\d+\. /.test(line) ? '   ' : '';
    /** @type {string[]} */
    const lines = [];
    for (const [word] of line.matchAll(/(`[^`]*`|\[[^\]]*\]|\S)+/g)) {
      const last = lines.length - 1;
      if (last >= 0 && lines[last].length + word.length < 100) lines[last] += ` ${word}`;
      else lines.push(last < 0 ? word : indent + word);
    }
    return lines.join('\n');
  });
}

/** @param {string} title */
const anchor = (title) =>
  title
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .replaceAll(' ', '-');

/** @param {import('../build/cli/diff').Row} row */
function section(row) {
  const verdict = VERDICTS[row.verdict];
  const steps = Object.entries(STEPS)
    .filter(([id]) => row.verdict === 'steps' && row.steps.some((each) => each === id))
    .map(([, { text }], index) => `${index + 1}. ${text}`);
  const props = row.props.map((each) => `\`${each}\``);
  return [
    `## ${row.title}`,
    `**${verdict[0].toUpperCase()}${verdict.slice(1)}.** ${row.why}`,
    row.verdict === 'impossible' ? row.instead : steps.join('\n'),
    props.length > 0 ? `Props: ${props.join(', ')}` : '',
  ].filter((paragraph) => paragraph !== '');
}

function page() {
  const overview = TABLE.map(
    ({ title, verdict }) => `| [${title}](#${anchor(title)}) | ${VERDICTS[verdict]} |`,
  );
  const table = ['| Change | Verdict |', '|---|---|', ...overview].join('\n');
  return `${[wrapped(INTRODUCTION.replaceAll(/(?<=\S)\n(?=\S)/g, ' ')), table, ...TABLE.flatMap(section).map(linked).map(wrapped)].join('\n\n')}\n`;
}

module.exports = { file, page };
