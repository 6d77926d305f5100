// Generates docs/reference/changes.md from the table of changes that `diff` uses.

import { listRows, listSteps, ROLLOUT, rowVerdict } from '../../cli/operations/diff';
import type { Row } from '../../cli/topology';
import { cluster } from '../../cli/topology/cluster';
import { sentinel } from '../../cli/topology/sentinel';
import { anchor, linked, withPaths } from './links';

const INTRODUCTION = `# Changes to an installed release

A *release* is one Redis installation, and a *member* is one of its pods. Each change to a release's
[settings](props.md) has one of four verdicts:

- **Rolling update:** \`kubectl apply\` is enough, and loses no acknowledged write.
Writes pause briefly for each failover. A release with one member is down while its pod is replaced.

- **No restart:** \`kubectl apply\` is enough, and restarts no member.

- **Extra steps:** a rolling update is not enough.

- **Not possible:** the change would fail, lose data or expose the release. Its section says what
to do instead.

The CLI's [\`apply\` command](../how-to/operate.md#change-the-configuration) performs the steps, and
tells you about any that you must do yourself, such as updating clients. With Argo CD or Flux, run
\`diff\` to get the steps as commands, and follow them manually.

For a \`RedisCluster\`, also see [the changes of its own](#changes-to-a-rediscluster).

In the lists of settings, \`a.{b,c}\` means \`a.b\` and \`a.c\`.

<!-- Generated from the table of changes in cli/ by \`npm run generate\`. -->`;

const VERDICTS = { rolls: 'Rolling update', steps: 'Extra steps', impossible: 'Not possible' };

const verdictText = (row: Row) => (row.keepsMembers ? 'No restart' : VERDICTS[rowVerdict(row)]);

const ALL_RESOURCES = /\{cpuRequest,.*\}/;

const TABLE = listRows(sentinel);

/** The rows that only a cluster has, and the shared ones that it revises. */
const CLUSTER_TABLE = [
  ...cluster.changeRows,
  ...listRows(cluster)
    .filter(({ id }) => cluster.revisedRows?.[id])
    .map((row) => ({ ...row, title: `${row.title} (RedisCluster)` })),
];

const CLUSTER_INTRODUCTION = `## Changes to a RedisCluster

The sections above apply to each shard, if a \`RedisCluster\` has the setting. A rolling update \
replaces one member of every shard at a time. Where a section says to copy the data, \
${cluster.dataTransfer} To turn a \`Redis\` into a \`RedisCluster\`, ${cluster.conversion}`;

const RESTART = 'Steps for a full restart';

/** Breaks lines at 100 columns, but not inside code or a link. */
function wrapped(text: string) {
  return text.replaceAll(/^.{101,}$/gm, (line) => {
    const indent = ' '.repeat(/^(\d+\.|-) /.exec(line)?.[0].length ?? 0);
    const lines: string[] = [];
    for (const [word] of line.matchAll(/(`[^`]*`|\[[^\]]*\]|\S)+/g)) {
      const last = lines.length - 1;
      if (last >= 0 && lines[last].length + word.length < 100) lines[last] += ` ${word}`;
      else lines.push(last < 0 ? word : indent + word);
    }
    return lines.join('\n');
  });
}

const stepList = (row: Row) =>
  listSteps(TABLE.includes(row) ? sentinel : cluster)
    .filter(([id]) => row.steps && [...row.steps, 'apply', 'wait'].includes(id))
    .map(([, { text }], index) => `${index + 1}. ${text}`)
    .join('\n');

/** Several changes have these steps, so the page lists them once. */
const [restartSteps] = TABLE.map(stepList).filter((list) =>
  list.includes(ROLLOUT['restart-all'].text),
);

function section(row: Row) {
  const list = stepList(row);
  const steps =
    list === restartSteps
      ? `Follow [the steps for a full restart](#${anchor(RESTART)}), which causes downtime.`
      : list;
  const props = row.props.map((each) => `\`${each.replace(ALL_RESOURCES, '*')}\``);
  return [
    `${TABLE.includes(row) ? '##' : '###'} ${row.title}`,
    `**${verdictText(row)}.** ${[row.why, row.background].join(' ').trim()}`,
    row.instead ?? steps,
    props.length > 0 ? `Settings: ${props.join(', ')}` : '',
  ].filter((paragraph) => paragraph !== '');
}

const overview = (rows: Row[]) =>
  [
    '| Change | Verdict |',
    '|---|---|',
    ...rows.map((row) => `| [${row.title}](#${anchor(row.title)}) | ${verdictText(row)} |`),
  ].join('\n');

export function renderChanges() {
  const format = (texts: string[]) => texts.map(withPaths).map(linked).map(wrapped);
  const parts = [
    wrapped(INTRODUCTION.replaceAll(/(?<=\S)\n(?=\S)/g, ' ')),
    overview(TABLE),
    ...format([...TABLE.flatMap(section), `## ${RESTART}`, restartSteps, CLUSTER_INTRODUCTION]),
    overview(CLUSTER_TABLE),
    ...format(CLUSTER_TABLE.flatMap(section)),
  ];
  return `${parts.join('\n\n')}\n`;
}
