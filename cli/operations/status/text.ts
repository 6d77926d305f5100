import { styleText } from 'node:util';
import { ownLine } from '../../command';
import { bytes } from '../../kube';
import {
  formatUsage,
  hasNothingToReport,
  type JobStatus,
  type MemberStatus,
  type Problem,
  parseBackupName,
  type ReleaseStatus,
} from '../../release';
import { counted, duration, size, table, wrapped } from '../../terminal';
import type { SummaryLine, Topology } from '../../topology';

/** A status, and the topology that has read it. */
export interface StatusReading {
  readonly status: ReleaseStatus;
  readonly topology: Topology;
}

const COLUMNS: { readonly [title: string]: (member: MemberStatus) => string | number | undefined } =
  {
    MEMBER: ({ name }) => name,
    ROLE: formatRole,
    LAG: ({ lag }) => (lag === undefined ? '' : size(lag)),
    KEYS: ({ keys }) => keys,
    MEMORY: ({ memory }) => formatUsage(memory),
    VOLUME: ({ volume }) => formatUsage(volume),
    CLIENTS: ({ clients }) => clients?.used,
    RESTARTS: ({ restarts }) => restarts,
    NODE: ({ node }) => node,
    ZONE: ({ zone }) => zone,
  };

/** Formats a release's status for a terminal of this width. */
export function formatStatus(
  { status, topology }: StatusReading,
  context: string | undefined,
  columns: number,
): string {
  const { engine, update, backups, restore, certificateEnds, warnings } = status;
  const { roles, features, table: own } = topology.summarize(status);
  const stuck = update?.stuckAt ? `, stuck at ${update.stuckAt}` : '';
  const summary: SummaryLine[] = [
    ['cluster', context],
    ['release', `${status.name} in ${status.namespace}${engine ? `, ${engine}` : ''}`],
    ...roles,
    ['update', update && `${update.updated} of ${update.total} pods${stuck}`],
    ['storage', formatStorage(status)],
    ...features,
    [
      'backup',
      backups &&
        formatBackup(backups) +
          (backups.job?.state === 'under way' ? '; a new one is under way' : ''),
    ],
    ['restore', restore && formatRestore(restore, status.waitsForBackup)],
    ['certificate', certificateEnds && `expires on ${certificateEnds.slice(0, 10)}`],
  ];
  const rows = status.members.map((member) =>
    Object.values(COLUMNS).map((cell) => String(cell(member) ?? '')),
  );
  const hanging = (title: string, text: string) => hang(title, text, columns);
  const list = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : ['', title, ...lines];
  const verdict = warnings.length === 0 ? 'All is well.' : 'No problems.';
  return [
    ...summary.flatMap(([title, text]) => (text ? [hanging(title.padEnd(13), text)] : [])),
    '',
    ...tables(own ?? [Object.keys(COLUMNS), ...rows], columns),
    ...(status.problems.length > 0 ? [formatProblems(status.problems, columns).trimEnd()] : []),
    ...list(
      'Warnings:',
      warnings.map((each) => hanging('- ', each)),
    ),
    ...list(
      'Not seen:',
      status.readErrors.map(({ subject, message }) => hanging('- ', `${subject}: ${message}`)),
    ),
    ...(hasNothingToReport(status) ? ['', colored('green', verdict)] : []),
    '',
  ].join('\n');
}

const hang = (title: string, text: string, columns: number) =>
  title + wrapped(text, columns, ' '.repeat(title.length)).slice(title.length);

/** Each problem with what to type next. Empty if there is none. */
export function formatProblems(problems: readonly Problem[], columns: number): string {
  const lines = problems.flatMap(({ what, page, next, logTail = [] }) => [
    colored('red', hang('- ', what, columns)),
    ...logTail.map((line) => wrapped(line, columns, '  | ')),
    ...(next ? [`  Next: ${next}`] : []),
    `  Help: ${ownLine(undefined, 'docs', page)}`,
  ]);
  return lines.length === 0 ? '' : `\nProblems:\n${lines.join('\n')}\n`;
}

/** One line for each release. */
export function formatOverview(
  readings: readonly StatusReading[],
  context: string,
  columns: number,
): string {
  if (readings.length === 0) return `No releases on ${context}.\n`;
  const rows = readings.map(({ status, topology }) => [
    `${status.namespace}/${status.name}`,
    formatVerdict(status),
    `${status.members.filter(({ ready }) => ready).length}/${status.members.length}`,
    topology.summarize(status).master,
    status.engine ?? '',
  ]);
  const lines = tables([['RELEASE', 'STATUS', 'READY', 'MASTER', 'ENGINE'], ...rows], columns);
  return `cluster  ${context}\n\n${lines.join('\n')}\n`;
}

function formatVerdict(status: ReleaseStatus): string {
  if (status.problems.length > 0) return counted(status.problems.length, 'problem');
  if (!hasNothingToReport(status))
    return status.update || status.underWay ? 'updating' : 'not seen';
  return status.warnings.length > 0 ? counted(status.warnings.length, 'warning') : 'well';
}

/** A table that is too wide continues below, with its first column repeated. */
function tables(rows: readonly string[][], columns: number): string[] {
  const fits = (count: number) =>
    table(rows.map((row) => row.slice(0, count))).every((line) => line.length <= columns);
  let count = rows[0].length;
  while (count > 2 && !fits(count)) count--;
  const first = table(rows.map((row) => row.slice(0, count)));
  if (count === rows[0].length) return first;
  return [
    ...first,
    '',
    ...tables(
      rows.map((row) => [row[0], ...row.slice(count)]),
      columns,
    ),
  ];
}

/** Provisioners of local directories ignore the requested size, so `df` shows the node's disk. */
function formatStorage({ volumeSize, members }: ReleaseStatus): string | undefined {
  if (volumeSize === undefined) return undefined;
  const isLarger = members.some(({ volume }) => volume && volume.limit > 2 * bytes(volumeSize));
  const note = isLarger ? ', on larger disks that other volumes may share' : '';
  return `${volumeSize} per member${note}`;
}

function formatRestore({ state, result }: JobStatus, waitsForBackup: boolean): string {
  if (state !== 'complete') return state;
  return waitsForBackup ? 'its Job finished earlier' : `complete${result ? `: ${result}` : ''}`;
}

function formatBackup({
  last,
  result,
  isBeforeRestore,
}: NonNullable<ReleaseStatus['backups']>): string {
  if (last === undefined) return 'none taken yet';
  const name = parseBackupName(result?.file ?? '')?.id;
  const age = `${duration((Date.now() - Date.parse(last)) / 1000)} ago`;
  const content = result && `${counted(result.keys, 'key')}, ${size(result.bytes)}`;
  return [name, age, content, isBeforeRestore && 'from before the last restore']
    .filter(Boolean)
    .join(', ');
}

const colored = (color: 'green' | 'red', text: string) =>
  process.stdout.isTTY ? styleText(color, text) : text;

function formatRole({ state, pod, role, connected }: MemberStatus): string {
  if (role !== undefined) return connected === false ? `${role}, not connected` : role;
  if (state === 'running') return 'unknown';
  // The reason can be a whole sentence, which is listed under the problems instead.
  return pod.length > 30 ? 'not running' : pod;
}
