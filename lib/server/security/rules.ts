import { closestLines } from '../engine';
import type { Release } from '../release';
import { decidingRule, XREADGROUP_CATEGORIES } from './access';
import type { ApplicationUser } from './acl';

/** The commands that clients use to connect and to check a server's role. */
export const CONNECT = [
  'ping',
  'echo',
  'select',
  'info',
  'role',
  'command',
  'client|setname',
  'client|getname',
  'client|id',
];

const sentinel = (...questions: string[]) => questions.map((question) => `sentinel|${question}`);
const SUBSCRIBE = ['subscribe', 'psubscribe', 'unsubscribe', 'punsubscribe'];

/** The Sentinel commands that `passwordlessDiscovery` allows: address lookups and subscriptions. */
const DISCOVER = [
  ...['ping', 'client|setname', ...SUBSCRIBE],
  ...sentinel('get-master-addr-by-name', 'master', 'masters', 'replicas', 'slaves', 'sentinels'),
];

/** The read-only commands that clients send to Sentinel. */
const ASK_SENTINEL = [
  ...DISCOVER,
  'role',
  'info',
  'command',
  'client|getname',
  'client|id',
  ...sentinel('myid', 'ckquorum'),
];

const EVERYTHING = '~* &* +@all';

/** The components that log in, besides members and applications. */
export interface OtherUsers {
  /** The keys that the exporter may read; undefined if there is no exporter. */
  readonly exporterKeys?: string[];
  /** Whether there is a proxy. */
  readonly proxy?: boolean;
}

/** The inputs to a release's ACL file. */
export interface OwnUsers extends OtherUsers {
  /** Whether clients log in with a password. */
  readonly passwords: boolean;
  /** Whether clients without a password may ask Sentinel for addresses. */
  readonly discovery: boolean;
  /** The application users; undefined if applications share the `default` user. */
  readonly applications?: ApplicationUser[];
}

/**
 * Renders `users.acl`. Each line has a server, a user and its ACL rules. The scripts add the
 * passwords.
 */
export function userRules(
  release: Release,
  { passwords, discovery, applications, exporterKeys, proxy }: OwnUsers,
): string {
  // Newer clients send their version with it. A rule with an unknown command stops the server.
  const hasSetInfo = closestLines(release.engine).lines.every(({ commands }) =>
    commands.has('client|setinfo'),
  );
  const setInfo = hasSetInfo ? ['client|setinfo'] : [];
  const itself = passwords ? EVERYTHING : `nopass ${EVERYTHING}`;
  const members = discovery ? `members ${EVERYTHING}` : undefined;
  const anybody = `default nopass &* ${allowed([...DISCOVER, ...setInfo])}`;
  const exporter = applications && exporterKeys;
  const lines = [
    ['redis', `default ${itself}`],
    ['redis', members],
    [
      'redis',
      exporter &&
        `exporter ${[...exporter.map((keys) => `%R~${keys}`), allowed(exporterCommands(exporter))].join(' ')}`,
    ],
    ['redis', applications && proxy ? `proxy ${allowed(['info'])}` : undefined],
    ...(applications ?? [])
      .filter(({ onRedis }) => onRedis)
      .map(({ name, reach, commands, listed }) => [
        'redis',
        [
          name,
          ...reach,
          ...commands,
          allowed(notDenied([...CONNECT, ...setInfo], listed)),
          ...groupReads(reach, commands),
        ].join(' '),
      ]),
    ['sentinel', discovery ? anybody : `default ${itself}`],
    ['sentinel', members],
    [
      'sentinel',
      exporter &&
        `exporter ${allowed(['ping', 'info', 'client|setname', ...sentinel('masters', 'ckquorum', 'sentinels', 'slaves')])}`,
    ],
    ...(applications ?? []).map(({ name }) => [
      'sentinel',
      `${name} &* ${allowed([...ASK_SENTINEL, ...setInfo])}`,
    ]),
  ];
  const text = lines
    .map(([server, user]) => (user === undefined ? '' : `${server?.padEnd(8)} ${user}\n`))
    .join('');
  return `# Server, user, rights. ${applications ? 'Members' : 'Members and clients'} log in as default.\n${text}`;
}

// CONFIG GET is denied, because it reveals the replication password. The exporter may read keys
// only if it has key patterns. Patterns do not restrict KEYS, which lists every key and blocks the
// server, so dangerous commands are denied.
function exporterCommands(keys: string[]): string[] {
  const statistics = [
    'slowlog|get',
    'slowlog|len',
    'latency|latest',
    'latency|histogram',
    'client|list',
  ];
  const names = ['ping', 'info', 'select', 'client|setname', ...statistics];
  return keys.length > 0 ? ['@read', '-@dangerous', ...names] : names;
}

/**
 * XREADGROUP takes messages away from a group's other consumers, but the servers require only read
 * permission for it. Unless a rule names it, a selector limits it to the writable keys.
 */
function groupReads(reach: string[], commands: string[]): string[] {
  const isImplied = decidingRule(commands, 'xreadgroup', XREADGROUP_CATEGORIES).startsWith('+@');
  if (!isImplied || !reach.some((rule) => rule.startsWith('%R~'))) return [];
  // A pattern that ends in a parenthesis would close the selector.
  const writable = reach.filter((rule) => rule.startsWith('~') && !rule.endsWith(')'));
  return ['-xreadgroup', ...(writable.length > 0 ? [`(${writable.join(' ')} +xreadgroup)`] : [])];
}

/** The commands that no rule denies by name: `-select` confines a user to database 0. */
function notDenied(commands: string[], rules: string[]): string[] {
  return commands.filter(
    (command) =>
      !rules.some(
        (rule) => [command, command.split('|')[0]].includes(rule.slice(1)) && rule[0] === '-',
      ),
  );
}

function allowed(commands: string[]): string {
  return commands.map((each) => (each.startsWith('-') ? each : `+${each}`)).join(' ');
}
