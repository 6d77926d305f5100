// Generates docs/reference/changes.md from the table of changes that `diff` uses.

import { slug } from 'github-slugger';
import { listRows, listSteps, ROLLOUT, rowVerdict } from '../../cli/changes';
import { wrap as wrapWords } from '../../cli/layout';
import type { Row } from '../../cli/topology';
import { cluster } from '../../cli/topology/cluster';
import { sentinel } from '../../cli/topology/sentinel';
import { linkPaths, withPaths } from './links';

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
Before you rely on \`diff\` in CI, see [what it does not judge](#what-diff-does-not-judge).

In the lists of settings, \`a.{b,c}\` means \`a.b\` and \`a.c\`.

<!-- Generated from the table of changes in cli/ by \`npm run generate\`. -->`;

const LIMITS = `## What diff does not judge

- Whether a new pod can be scheduled, pull its image and mount its volume.

- Your own objects, such as NetworkPolicies, and workloads that are not in the input or lack the
variables of \`connect()\`. It also ignores a Job's loss of network access, and whether the clients of
a new release have its Secret.

- Whether an application relies on a directive such as \`notify-keyspace-events\`.

- Against the cluster: a release that is no longer in the input, unless Argo CD, Flux or Helm manages
it. Nor a removed object in another namespace, such as a dashboard, which \`apply\` leaves behind too.
Compare two files to see these.

- Whether a new backup store or prefix has your earlier backups.

- How far back your backups reach: \`retention\` is a count, so an hourly schedule instead of a daily
one turns 14 days of backups into 14 hours.

- What ACL rules and address ranges mean. \`May remove\` compares their text, so it also lists a
rule that you replace with a wider one.`;

const VERDICTS = { rolls: 'Rolling update', steps: 'Extra steps', impossible: 'Not possible' };

const verdictText = (row: Row) => (row.keepsMembers ? 'No restart' : VERDICTS[rowVerdict(row)]);

/** Matches the braces in `resources.{cpuRequest,cpuLimit}`, which the page shortens to `*`. */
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

/** A word. Code in backticks and the text of a link count as one, even with spaces. */
const WORD = /(`[^`]*`|\[[^\]]*\]|\S)+/g;

/** The `1. ` or `- ` that starts an item of a list. */
const LIST_MARKER = /^(\d+\.|-) /;

function wrapLine(line: string): string {
  if (line.length <= 100) return line;
  const [marker = ''] = LIST_MARKER.exec(line) ?? [];
  const lines = wrapWords(line.slice(marker.length), 100 - marker.length, WORD);
  return marker + lines.join(`\n${' '.repeat(marker.length)}`);
}

/** Breaks lines at 100 columns, but not inside code or a link. */
const wrap = (text: string) => text.split('\n').map(wrapLine).join('\n');

/** Joins the lines of each paragraph. */
const unwrap = (text: string) => text.replaceAll(/(?<=\S)\n(?=\S)/g, ' ');

function renderSteps(row: Row): string {
  if (!row.steps) return '';
  const ids = [...row.steps, 'apply', 'wait'];
  return listSteps(TABLE.includes(row) ? sentinel : cluster)
    .filter(([id]) => ids.includes(id))
    .map(([, { text }], index) => `${index + 1}. ${text}`)
    .join('\n');
}

/** Several changes have these steps, so the page lists them once. */
const [restartSteps] = TABLE.map(renderSteps).filter((list) =>
  list.includes(ROLLOUT['restart-all'].text),
);

/** The paragraphs about one change. */
function renderSection(row: Row): string[] {
  const heading = TABLE.includes(row) ? '##' : '###';
  const explanation = [row.reason, row.background].join(' ').trim();
  const list = renderSteps(row);
  const steps =
    list === restartSteps
      ? `Follow [the steps for a full restart](#${slug(RESTART)}), which causes downtime.`
      : list;
  const props = row.props.map((prop) => `\`${prop.replace(ALL_RESOURCES, '*')}\``);
  const paragraphs = [`${heading} ${row.title}`, `**${verdictText(row)}.** ${explanation}`];
  const instructions = row.alternative ?? steps;
  if (instructions !== '') paragraphs.push(instructions);
  if (props.length > 0) paragraphs.push(`Settings: ${props.join(', ')}`);
  return paragraphs;
}

const renderOverview = (rows: Row[]) =>
  [
    '| Change | Verdict |',
    '|---|---|',
    ...rows.map((row) => `| [${row.title}](#${slug(row.title)}) | ${verdictText(row)} |`),
  ].join('\n');

export function renderChanges() {
  const format = (texts: string[]) => texts.map(withPaths).map(linkPaths).map(wrap);
  const parts = [
    wrap(unwrap(INTRODUCTION)),
    renderOverview(TABLE),
    wrap(unwrap(LIMITS)),
    ...format([
      ...TABLE.flatMap(renderSection),
      `## ${RESTART}`,
      restartSteps,
      CLUSTER_INTRODUCTION,
    ]),
    renderOverview(CLUSTER_TABLE),
    ...format(CLUSTER_TABLE.flatMap(renderSection)),
  ];
  return `${parts.join('\n\n')}\n`;
}
