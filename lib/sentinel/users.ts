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
      'on-redis': user.onRedis,
      rules: applicationRules(engine, user, APPLICATION_CHANNELS),
    })),
  });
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
