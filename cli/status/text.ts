import { styleText } from 'node:util';
import { size, table } from '../terminal';
import { isHidden, isWell } from './problems';
import type { JobState, MemberState, ReleaseState, Share } from './state';

/** The state of a release on one screen. */
export function textOf(state: ReleaseState): string {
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
  } = state;
  const facts: [string, string | false | undefined][] = [
    ['release', `${name} in ${namespace}${engine ? `, ${engine}` : ''}`],
    [
      'follows',
      follows &&
        `${follows.source}, ${follows.heard < 0 ? 'not connected' : `heard ${follows.heard} seconds ago`}`,
    ],
    ['master', follows ? undefined : masterText(state)],
    [
      'failover',
      leads(state) &&
        `${sentinels.agree} of ${members.length} sentinels name this master, ${sentinels.canFailOver} could replace it`,
    ],
    ['proxies', proxies && `${proxies.ready} of ${proxies.wanted} ready`],
    ['standby', standbyText(state.standbyLags)],
    [
      'backup',
      backups &&
        backupText(backups) +
          (backups.job?.state === 'under way' ? '; a new one is under way' : ''),
    ],
    ['restore', state.restore && restoreText(state.restore, state.takesBackup)],
    ['certificate', certificateEnds && `ends on ${certificateEnds.slice(0, 10)}`],
  ];
  const rows = members.map(rowOf);
  const list = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : ['', title, ...lines.map((line) => `  ${line}`)];
  return [
    ...facts.flatMap(([title, text]) => (text ? [`${title.padEnd(13)}${text}`] : [])),
    '',
    ...table([
      ['MEMBER', 'ROLE', 'LAG', 'KEYS', 'MEMORY', 'VOLUME', 'CLIENTS', 'RESTARTS', 'NODE', 'ZONE'],
      ...rows,
    ]),
    ...list(
      'Problems:',
      problems.map(({ what, page }) => `${coloured('red', what)} (see ${page})`),
    ),
    ...list('Not seen:', unseen),
    '',
    isWell(state) ? `${coloured('green', 'All is well.')}\n` : '',
  ]
    .join('\n')
    .replace(/\n+$/, '\n');
}

/** Whether the sentinels name a master, whose pod runs, and it was not seen to be something else. */
const leads = ({ master, members }: ReleaseState) =>
  members.some(
    ({ name, pod, asked, role }) =>
      name === master && pod === 'Running' && (!asked || role === 'master'),
  );

function masterText(state: ReleaseState): string {
  const { master, masterFor = 0, takesBackup } = state;
  if (leads(state)) return `${master}, for ${duration(masterFor)} or longer`;
  if (master === undefined) return isHidden(state) ? 'not seen' : 'none';
  return `none: ${master} ${takesBackup ? 'starts when it has the backup' : 'is named, and does not answer as master'}`;
}

function restoreText({ state, result }: JobState, takesBackup: boolean): string {
  if (state !== 'complete') return state;
  return takesBackup ? 'its Job has ended earlier' : `complete${result ? `: ${result}` : ''}`;
}

const standbyText = (lags: readonly number[]) =>
  lags.length === 0
    ? undefined
    : `${lags.length} of its members connected, at most ${size(Math.max(...lags))} behind the master`;

function backupText({ last, result }: NonNullable<ReleaseState['backups']>): string {
  if (last === undefined) return 'none since its CronJob was created';
  const facts = result
    ? `: ${result.keys} keys, ${size(result.bytes)}, in ${result.seconds} s`
    : '';
  return `loaded and stored on ${last.slice(0, 16).replace('T', ' at ')} UTC${facts}`;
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
  // The reason why a pod does not run can be a sentence, which is among the problems.
  return [
    name,
    state.length > 30 ? 'does not run' : state,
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
