// Generates docs/reference/changes.md from the table of changes that `diff` uses. The page has each
// verdict and its reason. It leaves steps and alternatives to the output of `diff` and of the chart.

import { slug } from 'github-slugger';
import { listRows, rowVerdict, STEPS } from '../../cli/changes';
import { guide } from '../../cli/command-lines';
import type { Row } from '../../cli/topology';
import { cluster } from '../../cli/topology/cluster';
import { sentinel } from '../../cli/topology/sentinel';
import { linkPaths, withPaths } from './links';

const INTRODUCTION = `# Changes to an installed release

<!-- Generated from the table of changes in cli/ by \`npm run generate\`. -->

Each change to a release's [settings](props.md) has one of five verdicts. The first two rows cover
any change that no later row describes.

- **Rolling update:** \`kubectl apply\` is enough, and loses no acknowledged write. A release with one
  member is down while its pod is replaced.
- **No restart:** \`kubectl apply\` is enough, and restarts no member.
- **Loses data:** \`kubectl apply\` is enough, but deletes keys or backups. \`diff\` exits with 2, and
  \`apply\` needs \`--checked\`.
- **Extra steps:** a rolling update is not enough. \`diff\` and the Helm chart print the steps, and
  [\`apply\`](../how-to/operate.md#change-the-configuration) performs those that it can.
- **Not possible:** \`diff\` and the chart say what to do instead, which is often to
  [copy the data](../how-to/copy-data.md) to a second release.`;

const CLUSTER_INTRODUCTION = `## Changes to a RedisCluster

The table above applies to each shard, if a \`RedisCluster\` has the setting. A rolling update replaces
one member of every shard at a time. To move data to a second release,
[restore a backup](../how-to/operate-shards.md#back-up-and-restore).`;

const LIMITS = `## What diff does not judge

- Whether a new pod can be scheduled, pull its image and mount its volume.
- Your own objects, such as NetworkPolicies, and workloads that are not in the input or lack the
  variables of \`connect()\`. It also ignores a Job's loss of network access, and whether the clients
  of a new release have its Secret.
- Whether an application relies on a directive such as \`notify-keyspace-events\`.
- Against the cluster: a release that is no longer in the input, unless Argo CD, Flux or Helm
  manages it. Nor a removed object in another namespace, such as a dashboard, which \`apply\` leaves
  behind too. Compare two files to see these.
- Whether a new backup store or prefix has your earlier backups.
- What ACL rules and address ranges mean. \`May remove\` compares their text, so it also lists a rule
  that you replace with a wider one.`;

const RESTART = 'Steps for a full restart';

const VERDICTS = { rolls: 'Rolling update', steps: 'Extra steps', impossible: 'Not possible' };

function describeVerdict(row: Row): string {
  if (row.steps?.includes('restart-all'))
    return `**Extra steps:** a [full restart](#${slug(RESTART)}).`;
  if (row.deletesData && rowVerdict(row) === 'rolls') return '**Loses data.**';
  return `**${row.keepsMembers ? 'No restart' : VERDICTS[rowVerdict(row)]}.**`;
}

const explain = (row: Row) => [describeVerdict(row), row.reason, row.background].join(' ').trim();

const renderTable = (rows: Row[]) =>
  [
    '| Change | Verdict and reason |',
    '|---|---|',
    ...rows.map((row) => `| <a id="${slug(row.title)}"></a>${row.title} | ${explain(row)} |`),
  ].join('\n');

const TABLE = listRows(sentinel);

/** The rows that only a cluster has, and the shared ones that it explains in another way. */
const CLUSTER_TABLE = [
  ...cluster.changeRows,
  ...listRows(cluster)
    .filter((row) => TABLE.some((other) => other.id === row.id && explain(other) !== explain(row)))
    .map((row) => ({ ...row, title: `${row.title} (RedisCluster)` })),
];

function renderRestartSteps(): string {
  const steps = [STEPS.apply, STEPS['restart-all'], STEPS['update-clients'], STEPS.wait];
  const createKeys =
    'Create the Secret keys that the new pods need, if they do not exist yet. For a password, ' +
    `see ${guide('secure-a-release/create-the-passwords')}.`;
  return [createKeys, ...steps.map(({ text }) => text)]
    .map((text, index) => `${index + 1}. ${text}`)
    .join('\n');
}

export function renderChanges() {
  const parts = [
    INTRODUCTION,
    renderTable(TABLE),
    `## ${RESTART}`,
    'These steps cause downtime.',
    renderRestartSteps(),
    CLUSTER_INTRODUCTION,
    renderTable(CLUSTER_TABLE),
    LIMITS,
  ];
  return `${linkPaths(withPaths(parts.join('\n\n')))}\n`;
}
