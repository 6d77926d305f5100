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
 * The channels that applications may use. ACL rules can only allow channels, so to exclude
 * HELLO_CHANNEL, these glob patterns allow the names that do not start with `__s`: `orders`,
 * `_jobs` and `__keyspace@0__:cart`, in that order. Rails and .NET use channels with leading
 * underscores.
 */
export const APPLICATION_CHANNELS = ['[^_]*', '_[^_]*', '__[^s]*'];

/**
 * The ACL users that the release's own processes log in as. The members normally use `default`.
 * With passwordless discovery, that user is for clients without a password, so they use `members`.
 */
export function internalUsers(release: SentinelRelease, hasExporter: boolean): InternalUsers {
  const components: string[] = [];
  if (hasExporter) components.push('exporter');
  // One server has this user too, because the proxies must log in to it while the release grows.
  if (release.hasMasterService) components.push('proxy');
  return { internalUser: release.passwordlessDiscovery ? 'members' : 'default', components };
}

/**
 * Renders `users.acl`.
 *
 * @param exporterKeys the keys that the exporter may read
 * @throws if a user could publish on Sentinel's channel, or `passwordlessDiscovery` has no effect
 */
export function renderUsers(
  { engine, passwordlessDiscovery, hasSentinel }: SentinelRelease,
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
  users.forEach(checkNoHelloChannel);
  return fillTemplate(textFile('sentinel/scripts', 'users.acl'), {
    replicas: hasSentinel,
    password: mode !== 'none',
    acl: mode === 'users',
    discovery: passwordlessDiscovery,
    // Whether each has an ACL user of its own, rather than sharing the members' login.
    exporter: logins.exporter?.user === 'exporter',
    'exporter-rules': exporterRules(exporterKeys),
    proxy: logins.proxy?.user === 'proxy',
    // Whether the engine has the command CLIENT SETINFO.
    'set-info': clientInfoCommands(engine).length > 0,
    users: users.map((user) => ({
      user: user.name,
      'on-redis': user.mayLogInToRedis,
      rules: applicationRules(engine, user, APPLICATION_CHANNELS),
    })),
  });
}

function checkNoHelloChannel({ channels }: ApplicationUser, userIndex: number): void {
  // `*` is safe, because users.acl gets APPLICATION_CHANNELS in its place.
  const channelIndex = channels.findIndex(
    (pattern) => pattern !== '*' && globMatches(pattern, HELLO_CHANNEL),
  );
  if (channelIndex === -1) return;
  refuse({
    prop: `auth.users[${userIndex}].channels[${channelIndex}]`,
    reason:
      `the pattern matches ${HELLO_CHANNEL}, and a client that publishes there can make any ` +
      'address the master',
    got: channels[channelIndex],
    allowed: `patterns that do not match ${HELLO_CHANNEL}`,
    fix: "list the application's channels, like 'orders:*', or leave it out",
  });
}
