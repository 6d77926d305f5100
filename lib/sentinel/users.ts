import { refuse } from '../core';
import {
  ALL_PERMISSIONS,
  type ApplicationUser,
  allowCommands,
  applicationRules,
  type CredentialSettings,
  clientInfoCommands,
  exporterRules,
  globMatches,
  type InternalUsers,
} from '../server';
import type { SentinelRelease } from './release';

const subcommands = (...names: string[]) => names.map((name) => `sentinel|${name}`);
const SUBSCRIBE = ['subscribe', 'psubscribe', 'unsubscribe', 'punsubscribe'];

/** The Sentinel commands that `passwordlessDiscovery` allows: address lookups and subscriptions. */
const DISCOVERY_COMMANDS = [
  ...['ping', 'client|setname', ...SUBSCRIBE],
  ...subcommands('get-master-addr-by-name', 'master', 'masters', 'replicas', 'slaves', 'sentinels'),
];

/** The read-only commands that clients send to Sentinel. */
const CLIENT_COMMANDS = [
  ...DISCOVERY_COMMANDS,
  ...['role', 'info', 'command', 'client|getname', 'client|id'],
  ...subcommands('myid', 'ckquorum'),
];

const EXPORTER_COMMANDS = [
  ...['ping', 'info', 'client|setname'],
  ...subcommands('masters', 'ckquorum', 'sentinels', 'slaves'),
];

/** The channel on which Sentinels announce the master to each other. */
export const HELLO_CHANNEL = '__sentinel__:hello';

/** All channels except Sentinel's. Rails and .NET also use names that start with underscores. */
export const APPLICATION_CHANNELS = ['[^_]*', '_[^_]*', '__[^s]*'];

/** Who logs in besides applications. With passwordless discovery, `default` is Sentinel's guest. */
export function internalUsers(release: SentinelRelease, hasExporter: boolean): InternalUsers {
  return {
    internalUser: release.passwordlessDiscovery ? 'members' : 'default',
    components: [...(hasExporter ? ['exporter'] : []), ...(release.hasProxy ? ['proxy'] : [])],
  };
}

/**
 * Renders `users.acl`. Each line has a server, a user and its ACL rules. The scripts add the
 * passwords.
 *
 * @param exporterKeys the keys that the exporter may read
 * @throws if a user could publish on Sentinel's channel, or `passwordlessDiscovery` has no effect
 */
export function renderUsers(
  { engine, passwordlessDiscovery }: SentinelRelease,
  { mode, users, logins }: CredentialSettings,
  exporterKeys: string[] = [],
): string {
  if (passwordlessDiscovery && mode === 'none')
    refuse({
      prop: 'passwordlessDiscovery',
      reason: 'the release has no passwords, so this would have no effect',
      got: true,
      allowed: 'passwordlessDiscovery with Auth.fromSecret() or Auth.acl()',
      fix: 'leave it out',
    });
  users.forEach(checkChannels);
  const forClients = (commands: string[]) =>
    `&* ${allowCommands([...commands, ...clientInfoCommands(engine)])}`;
  const hasUser = (component: string) => logins[component]?.user === component;
  const admin = `default ${mode === 'none' ? 'nopass ' : ''}${ALL_PERMISSIONS}`;
  const members = passwordlessDiscovery && `members ${ALL_PERMISSIONS}`;
  const redis = [
    admin,
    members,
    hasUser('exporter') && `exporter ${exporterRules(exporterKeys)}`,
    hasUser('proxy') && 'proxy +info',
    ...users.map((user) => user.onRedis && applicationRules(engine, user, APPLICATION_CHANNELS)),
  ];
  const sentinel = [
    passwordlessDiscovery ? `default nopass ${forClients(DISCOVERY_COMMANDS)}` : admin,
    members,
    hasUser('exporter') && `exporter ${allowCommands(EXPORTER_COMMANDS)}`,
    ...users.map(({ name }) => `${name} ${forClients(CLIENT_COMMANDS)}`),
  ];
  const lines = Object.entries({ redis, sentinel }).flatMap(([server, rules]) =>
    rules.filter(Boolean).map((each) => `${server.padEnd(8)} ${each}\n`),
  );
  const who = mode === 'users' ? 'Members' : 'Members and clients';
  return `# Server, user, rights. ${who} log in as default.\n${lines.join('')}`;
}

function checkChannels({ channels }: ApplicationUser, user: number): void {
  const index = channels.findIndex((each) => each !== '*' && globMatches(each, HELLO_CHANNEL));
  if (index < 0) return;
  refuse({
    prop: `auth.users[${user}].channels[${index}]`,
    reason:
      `the pattern matches ${HELLO_CHANNEL}, and a client that publishes there can make any ` +
      'address the master',
    got: channels[index],
    allowed: `patterns that do not match ${HELLO_CHANNEL}`,
    fix: "list the application's channels, like 'orders:*', or leave it out",
  });
}
