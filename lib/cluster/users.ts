import { fillTemplate, refuse, textFile } from '../core';
import {
  type ApplicationUser,
  applicationRules,
  type CredentialSettings,
  exporterRules,
} from '../server';
import type { BusSettings } from './bus';
import type { ClusterRelease } from './release';

/**
 * Renders `users.acl`.
 *
 * @param exporterKeys the keys that the exporter may read
 * @throws if a user is named `replica`, or has discovery-only access, which needs Sentinels
 */
export function renderUsers(
  { engine }: ClusterRelease,
  { mode, users, logins }: CredentialSettings,
  bus: BusSettings,
  exporterKeys: string[] = [],
): string {
  users.forEach(checkUser);
  const allChannels = ['*'];
  const aclUsers = users.map((user) => ({
    user: user.name,
    rules: applicationRules(engine, user, allChannels),
  }));
  if (logins.exporter?.user === 'exporter')
    aclUsers.unshift({ user: 'exporter', rules: exporterRules(exporterKeys) });
  return fillTemplate(textFile('cluster/scripts', 'users.acl'), {
    password: mode !== 'none',
    'bus-key': bus.hasKey,
    users: aclUsers,
  });
}

function checkUser({ name, mayLogInToRedis }: ApplicationUser, index: number): void {
  if (name === 'replica')
    refuse({
      prop: `auth.users[${index}].name`,
      reason: 'the replicas of a cluster log in as this user',
      got: name,
      allowed: 'any other name',
      fix: 'rename the user',
    });
  if (!mayLogInToRedis)
    refuse({
      prop: `auth.users[${index}].access`,
      reason: 'a cluster has no Sentinels to ask',
      got: 'AclAccess.discoveryOnly()',
      allowed: 'any other access',
      fix: "use AclAccess.commands(['+ping']), which may also look up the shards",
    });
}
