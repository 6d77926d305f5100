import { styleText } from 'node:util';
import { counted, size, table, wrapped } from '../../terminal';
import { bytes } from '../diff';
import { isHidden, isWell } from './problems';
import type { JobState, MemberState, ReleaseState, Share } from './state';

/** Formats a release's state for a terminal of this width. */
export function textOf(state: ReleaseState, context: string | undefined, columns: number): string {
  const {
    name,
    namespace,
    engine,
    follows,
    sentinels,
    members,
    proxies,
    certificateEnds,
    backups,
    problems,
    unseen,
    update,
    warnings,
  } = state;
  const facts: [string, string | false | undefined][] = [
    ['cluster', context],
    ['release', `${name} in ${namespace}${engine ? `, ${engine}` : ''}`],
    [
      'follows',
      follows &&
        `${follows.source}, ${follows.heard < 0 ? 'not connected' : `heard ${counted(follows.heard, 'second')} ago`}`,
    ],
    ['master', follows ? undefined : masterText(state)],
    [
      'failover',
      leads(state) &&
        `${sentinels.agree} of ${members.length} Sentinels agree, ${sentinels.canFailOver} can ` +
          'fail over',
    ],
    [
      'update',
      update &&
        `${update.updated} of ${update.total} pods${update.stuckAt ? `, stuck at ${update.stuckAt}` : ''}`,
    ],
    ['storage', storageText(state)],
    ['proxies', proxies && `${proxies.ready} of ${proxies.wanted} ready`],
    ['standby', standbyText(state.standbyLags)],
    [
      'backup',
      backups &&
        backupText(backups) +
          (backups.job?.state === 'under way' ? '; a new one is under way' : ''),
    ],
    ['restore', state.restore && restoreText(state.restore, state.takesBackup)],
    ['certificate', certificateEnds && `expires on ${certificateEnds.slice(0, 10)}`],
  ];
  const hanging = (title: string, text: string) =>
    title + wrapped(text, columns, ' '.repeat(title.length)).slice(title.length);
  const list = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : ['', title, ...lines];
  const verdict = warnings.length === 0 ? 'All is well.' : 'No problems.';
  return [
    ...facts.flatMap(([title, text]) => (text ? [hanging(title.padEnd(13), text)] : [])),
    '',
    ...tables(
      [
        [
          'MEMBER',
          'ROLE',
          'LAG',
          'KEYS',
          'MEMORY',
          'VOLUME',
          'CLIENTS',
          'RESTARTS',
          'NODE',
          'ZONE',
        ],
        ...members.map(rowOf),
      ],
      columns,
    ),
    ...list(
      'Problems:',
      problems.flatMap(({ what, page, lastWords = [] }) => [
        coloured('red', hanging('- ', what)),
        ...lastWords.map((line) => wrapped(line, columns, '  | ')),
        `  See ${page}`,
      ]),
    ),
    ...list(
      'Warnings:',
      warnings.map((each) => hanging('- ', each)),
    ),
    ...list(
      'Not seen:',
      unseen.map((each) => hanging('- ', each)),
    ),
    '',
    isWell(state) ? `${coloured('green', verdict)}\n` : '',
  ]
    .join('\n')
    .replace(/\n+$/, '\n');
}

/** One line for each release. */
export function overviewOf(
  states: readonly ReleaseState[],
  context: string,
  columns: number,
): string {
  if (states.length === 0) return `No releases on ${context}.\n`;
  const verdictOf = (state: ReleaseState) => {
    if (state.problems.length > 0) return counted(state.problems.length, 'problem');
    if (!isWell(state)) return state.update ? 'updating' : 'not seen';
    return state.warnings.length > 0 ? counted(state.warnings.length, 'warning') : 'well';
  };
  const rows = states.map((state) => [
    `${state.namespace}/${state.name}`,
    verdictOf(state),
    `${state.members.filter(({ ready }) => ready).length}/${state.members.length}`,
    state.follows ? 'standby' : leads(state) ? `${state.master}` : 'none',
    state.engine ?? '',
  ]);
  const lines = tables([['RELEASE', 'STATUS', 'READY', 'MASTER', 'ENGINE'], ...rows], columns);
  return `cluster  ${context}\n\n${lines.join('\n')}\n`;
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

/**
 * Whether the Sentinels report a master whose pod is running and not known to have another role.
 */
const leads = ({ master, members }: ReleaseState) =>
  members.some(
    ({ name, pod, asked, role }) =>
      name === master && pod === 'Running' && (!asked || role === 'master'),
  );

function masterText(state: ReleaseState): string {
  const { master, masterFor = 0, takesBackup } = state;
  if (leads(state)) return `${master}, for ${duration(masterFor)} or longer`;
  if (master === undefined) return isHidden(state) ? 'not seen' : 'none';
  return (
    `none: ${master} ` +
    `${takesBackup ? 'starts when it has the backup' : 'is expected, but is not responding as master'}`
  );
}

/** Provisioners of local directories ignore the requested size, so `df` shows the node's disk. */
function storageText({ volumeSize, members }: ReleaseState): string | undefined {
  if (volumeSize === undefined) return undefined;
  const isLarger = members.some(({ volume }) => volume && volume.limit > 2 * bytes(volumeSize));
  return `${volumeSize} per member${isLarger ? ' requested; VOLUME shows the larger disk behind it' : ''}`;
}

function restoreText({ state, result }: JobState, takesBackup: boolean): string {
  if (state !== 'complete') return state;
  return takesBackup ? 'its Job finished earlier' : `complete${result ? `: ${result}` : ''}`;
}

const standbyText = (lags: readonly number[]) =>
  lags.length === 0
    ? undefined
    : `${lags.length} of its members connected, at most ${size(Math.max(...lags))} behind the master`;

function backupText({ last, result }: NonNullable<ReleaseState['backups']>): string {
  if (last === undefined) return 'none since its CronJob was created';
  const facts = result
    ? `: ${counted(result.keys, 'key')}, ${size(result.bytes)}, in ${result.seconds} s`
    : '';
  return `verified and uploaded on ${last.slice(0, 16).replace('T', ' at ')} UTC${facts}`;
}

const coloured = (colour: 'green' | 'red', text: string) =>
  process.stdout.isTTY ? styleText(colour, text) : text;

function rowOf({
  name,
  pod,
  role,
  connected,
  lag,
  keys,
  memory,
  volume,
  clients,
  restarts,
  node,
  zone,
}: MemberState): string[] {
  const state =
    role === undefined
      ? pod === 'Running'
        ? 'unknown'
        : pod
      : connected === false
        ? `${role}, not connected`
        : role;
  const text = [
    lag === undefined ? '' : size(lag),
    String(keys ?? ''),
    share(memory),
    share(volume),
    clients === undefined ? '' : String(clients.used),
  ];
  // The reason can be a whole sentence, which is listed under the problems instead.
  return [
    name,
    state.length > 30 ? 'not running' : state,
    ...text,
    String(restarts),
    node ?? '',
    zone ?? '',
  ];
}

const share = (value: Share | undefined) =>
  value === undefined ? '' : `${size(value.used)} of ${size(value.limit)}`;

function duration(seconds: number): string {
  const units: [number, string][] = [
    [86_400, 'days'],
    [3600, 'hours'],
    [60, 'minutes'],
    [1, 'seconds'],
  ];
  const [length, unit] = units.find(([each]) => seconds >= 2 * each) ?? [];
  return length === undefined ? 'a moment' : `${Math.floor(seconds / length)} ${unit}`;
}
