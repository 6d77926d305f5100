import { fillTemplate, refuse, textFile } from '../core';
import {
  type ApplicationUser,
  applicationRules,
  type CredentialSettings,
  clientInfoCommands,
  exporterRules,
  globMatches,
  type InternalUsers,
} from '../server';
import type { SentinelRelease } from './release';

/** The channel on which Sentinels announce the master to each other. */
export const HELLO_CHANNEL = '__sentinel__:hello';

/**
 * Glob patterns for every channel that does not start with `__s`, as Sentinel's does. ACL rules
 * cannot exclude a channel, and Rails and .NET use channels that start with underscores too.
 */
export const APPLICATION_CHANNELS = ['[^_]*', '_[^_]*', '__[^s]*'];

/**
 * The users that the release itself logs in as. With passwordless discovery, `default` is the user
 * of clients without a password, so the members log in as `members`.
 */
export function internalUsers(release: SentinelRelease, hasExporter: boolean): InternalUsers {
  const components: string[] = [];
  if (hasExporter) components.push('exporter');
  if (release.hasProxy) components.push('proxy');
  return { internalUser: release.passwordlessDiscovery ? 'members' : 'default', components };
}

/**
 * Renders `users.acl`.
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
  return fillTemplate(textFile('sentinel/scripts', 'users.acl'), {
    password: mode !== 'none',
    acl: mode === 'users',
    discovery: passwordlessDiscovery,
    exporter: logins.exporter?.user === 'exporter',
    'exporter-rules': exporterRules(exporterKeys),
    proxy: logins.proxy?.user === 'proxy',
    'set-info': clientInfoCommands(engine).length > 0,
    users: users.map((user) => ({
      user: user.name,
      'on-redis': user.mayLogInToRedis,
      rules: applicationRules(engine, user, APPLICATION_CHANNELS),
    })),
  });
}

function checkChannels({ channels }: ApplicationUser, userIndex: number): void {
  // `*` is safe, because users.acl gets APPLICATION_CHANNELS in its place.
  const index = channels.findIndex(
    (pattern) => pattern !== '*' && globMatches(pattern, HELLO_CHANNEL),
  );
  if (index === -1) return;
  refuse({
    prop: `auth.users[${userIndex}].channels[${index}]`,
    reason:
      `the pattern matches ${HELLO_CHANNEL}, and a client that publishes there can make any ` +
      'address the master',
    got: channels[index],
    allowed: `patterns that do not match ${HELLO_CHANNEL}`,
    fix: "list the application's channels, like 'orders:*', or leave it out",
  });
}
