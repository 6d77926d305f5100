// Formats the status of releases for a terminal.

import { styleText } from 'node:util';
import { STOCK_LARGEST_VALUE } from '../../../lib/internal';
import { docsCommand } from '../../command-lines';
import { parseQuantity } from '../../kube';
import { table, withPrefix, wrapped } from '../../layout';
import {
  CLIENTS_PAGE,
  formatUsage,
  hasNothingToReport,
  type JobStatus,
  type MemberStatus,
  type Problem,
  parseBackupName,
  type ReleaseStatus,
} from '../../release';
import type { Summary, SummaryLine, Topology } from '../../topology';
import { counted, duration, size } from '../../units';
import { printable } from '../../untrusted-text';
import type { Access } from './access';
import { formatAdmitted, listRefusalLines } from './access-text';

/** A status, with the release's topology, which knows how to summarize it. */
export interface StatusReading {
  readonly status: ReleaseStatus;
  readonly topology: Topology;
  readonly access?: Access;
}

const TITLE_WIDTH = 13;

/** Returns a member's cell in one column of the table. */
type Column = (member: MemberStatus) => string | number | undefined;

const MEMBER_COLUMNS: { readonly [title: string]: Column } = {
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

/**
 * Formats a release's status for a terminal of this width.
 *
 * @param context the kubeconfig context, which is shown as the name of the cluster
 */
export function formatStatus(
  { status, topology, access }: StatusReading,
  context: string | undefined,
  columns: number,
): string {
  const { problems, warnings, readErrors } = status;
  const summary = topology.summarize(status);
  const verdict = formatProblems(problems, columns).trim() || describeCalm(status, access);
  const lines = [verdict, ''];
  for (const [title, text] of listSummaryLines(status, summary, context, access)) {
    if (text) lines.push(withPrefix(title.padEnd(TITLE_WIDTH), printable(text), columns));
  }
  lines.push('', ...splitTable(summary.table ?? memberTable(status), columns));
  const refusals = access ? listRefusalLines(access) : [];
  lines.push(...bulletList('Refused lately:', refusals, columns));
  if (refusals.length > 0) lines.push(`  Help: ${docsCommand(CLIENTS_PAGE)}`);
  lines.push(...bulletList('Warnings:', warnings, columns));
  const unreadable = readErrors.map(({ subject, message }) => `${subject}: ${message}`);
  lines.push(...bulletList('Not seen:', unreadable, columns));
  return `${lines.join('\n')}\n`;
}

/** The verdict on a release in which no problem was found. */
function describeCalm(status: ReleaseStatus, access: Access | undefined): string {
  if (status.update) return 'An update is under way, and restarts the members.';
  if (status.underWay) return `Under way: ${status.underWay}.`;
  if (!hasNothingToReport(status)) return 'The state is unknown: see what could not be read below.';
  if (access?.refusals.length) return 'No problems, but clients were refused: see below.';
  return colored(
    'green',
    status.warnings.length === 0 ? 'All is well.' : 'No problems, but see the warnings.',
  );
}

/** The lines above the table, each a title and a text. One without a text is not shown. */
function listSummaryLines(
  status: ReleaseStatus,
  { roles, features }: Summary,
  context: string | undefined,
  access: Access | undefined,
): SummaryLine[] {
  const { update, backups, restore, waitsForBackup, certificateEnds } = status;
  return [
    ['cluster', context],
    ['release', formatRelease(status)],
    ...roles,
    ['update', update && formatUpdate(update)],
    ['storage', formatStorage(status)],
    ['values', formatLargestValue(status)],
    ...features,
    ['backup', backups && formatBackups(backups)],
    ['restore', restore && formatRestore(restore, waitsForBackup)],
    ['certificate', certificateEnds && `expires on ${certificateEnds.slice(0, 10)}`],
    ['admits', access && formatAdmitted(access)],
  ];
}

function memberTable({ members }: ReleaseStatus): string[][] {
  const rows = members.map((member) =>
    Object.values(MEMBER_COLUMNS).map((column) => printable(String(column(member) ?? ''))),
  );
  return [Object.keys(MEMBER_COLUMNS), ...rows];
}

/** Empty if there are no items. */
function bulletList(title: string, items: readonly string[], columns: number): string[] {
  if (items.length === 0) return [];
  return ['', title, ...items.map((item) => withPrefix('- ', printable(item), columns))];
}

/** Lists the problems, each with the command to run next. Empty if there is none. */
export function formatProblems(problems: readonly Problem[], columns: number): string {
  if (problems.length === 0) return '';
  const lines: string[] = [];
  for (const { what, page, next, logTail = [] } of problems) {
    lines.push(colored('red', withPrefix('- ', printable(what), columns)));
    lines.push(...logTail.map((line) => wrapped(line, columns, '  | ')));
    if (next) lines.push(`  Next: ${next}`);
    lines.push(`  Help: ${docsCommand(page)}`);
  }
  return `\nProblems:\n${lines.join('\n')}\n`;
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
    formatReadyCount(status),
    topology.summarize(status).master,
    status.engine ?? '',
  ]);
  const lines = splitTable([['RELEASE', 'STATUS', 'READY', 'MASTER', 'ENGINE'], ...rows], columns);
  return `cluster  ${context}\n\n${lines.join('\n')}\n`;
}

function formatReadyCount({ members }: ReleaseStatus): string {
  const readyMembers = members.filter(({ ready }) => ready);
  return `${readyMembers.length}/${members.length}`;
}

function formatVerdict(status: ReleaseStatus): string {
  if (status.problems.length > 0) return counted(status.problems.length, 'problem');
  if (status.update || status.underWay) return 'updating';
  // With no problem and no update, all that is left to report is that something was unreadable.
  if (!hasNothingToReport(status)) return 'not seen';
  return status.warnings.length > 0 ? counted(status.warnings.length, 'warning') : 'well';
}

/**
 * A table that is too wide continues below, with its first column repeated. For example, the
 * columns A B C D E may become one table with A B C, and a second one with A D E.
 */
function splitTable(rows: readonly string[][], width: number): string[] {
  const formatFirstColumns = (count: number) => table(rows.map((row) => row.slice(0, count)));
  const fits = (lines: readonly string[]) => lines.every((line) => line.length <= width);
  const columnCount = rows[0].length;
  let shownCount = columnCount;
  while (shownCount > 2 && !fits(formatFirstColumns(shownCount))) shownCount--;
  if (shownCount === columnCount) return formatFirstColumns(columnCount);
  const remainingTable = rows.map((row) => [row[0], ...row.slice(shownCount)]);
  return [...formatFirstColumns(shownCount), '', ...splitTable(remainingTable, width)];
}

function formatRelease({ name, namespace, engine }: ReleaseStatus): string {
  const release = `${name} in ${namespace}`;
  return engine ? `${release}, ${engine}` : release;
}

function formatUpdate({ updated, total, stuckAt }: NonNullable<ReleaseStatus['update']>): string {
  const progress = `${updated} of ${total} pods`;
  return stuckAt ? `${progress}, stuck at ${stuckAt}` : progress;
}

function formatStorage({ volumeSize, members }: ReleaseStatus): string | undefined {
  if (volumeSize === undefined) return undefined;
  // Provisioners of local directories ignore the requested size, so a member reports the size of
  // its node's whole disk.
  const hasLargerDisk = members.some(
    ({ volume }) => volume && volume.limit > 2 * parseQuantity(volumeSize),
  );
  const note = hasLargerDisk ? ', on larger disks that other volumes may share' : '';
  return `${volumeSize} per member${note}`;
}

/** Shown if it is below a stock server's: the servers neither count nor log rejected values. */
function formatLargestValue({ members }: ReleaseStatus): string | undefined {
  const limits = members.flatMap(({ largestValue }) => largestValue ?? []);
  if (limits.length === 0) return undefined;
  const largest = Math.min(...limits);
  if (largest >= STOCK_LARGEST_VALUE) return undefined;
  return `up to ${size(largest)} each; for more, raise the memory limit`;
}

function formatRestore({ state, result }: JobStatus, waitsForBackup: boolean): string {
  if (state !== 'complete') return state;
  // The members still wait for a backup, so the completed Job did not restore into these pods.
  if (waitsForBackup) return 'its Job finished earlier';
  return result ? `complete: ${result}` : 'complete';
}

type Backups = NonNullable<ReleaseStatus['backups']>;

function formatBackups(backups: Backups): string {
  const last = formatLastBackup(backups);
  return backups.job?.state === 'under way' ? `${last}; a new one is under way` : last;
}

function formatLastBackup({ last: takenAt, result, isBeforeRestore }: Backups): string {
  if (takenAt === undefined)
    return 'none since it was set up; `backup list` shows any earlier ones';
  const name = parseBackupName(result?.file ?? '')?.id;
  const ageSeconds = (Date.now() - Date.parse(takenAt)) / 1000;
  const parts: string[] = [];
  if (name) parts.push(name);
  parts.push(`${duration(ageSeconds)} ago`);
  if (result) parts.push(counted(result.keys, 'key'), size(result.bytes));
  if (isBeforeRestore) parts.push('from before the last restore');
  return parts.join(', ');
}

const colored = (color: 'green' | 'red', text: string) =>
  process.stdout.isTTY ? styleText(color, text) : text;

/** A member's role, or if it has none, the state of its pod. */
function formatRole({ state, pod: podStatus, role, connected }: MemberStatus): string {
  // `connected` says whether a replica is connected to its master. Undefined does not mean "no".
  if (role !== undefined) return connected === false ? `${role}, not connected` : role;
  if (state === 'running') return 'unknown';
  // The pod's status can be a whole sentence, which is listed under the problems instead.
  return podStatus.length > 30 ? 'not running' : podStatus;
}
