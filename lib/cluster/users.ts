import { refuse } from '../core';
import {
  ALL_PERMISSIONS,
  type ApplicationUser,
  allowCommands,
  applicationRules,
  type CredentialSettings,
  exporterRules,
} from '../server';
import type { ClusterRelease } from './release';

/** The commands with which clients find a key's shard. */
const ROUTING = allowCommands([
  ...['asking', 'readonly', 'readwrite'],
  ...['info', 'keyslot', 'myid', 'nodes', 'shards', 'slots'].map((name) => `cluster|${name}`),
]);

/**
 * Renders `users.acl`. Each line has a server, a user and its ACL rules. The scripts add the
 * passwords, and the user `replica`.
 *
 * @param exporterKeys the keys that the exporter may read
 * @throws if a user is named `replica`, or may only ask Sentinel
 */
export function renderUsers(
  { engine }: ClusterRelease,
  { mode, users, logins }: CredentialSettings,
  exporterKeys: string[] = [],
): string {
  users.forEach(checkUser);
  const hasExporter = logins.exporter?.user === 'exporter';
  const rules = [
    `default ${mode === 'none' ? 'nopass ' : ''}${ALL_PERMISSIONS}`,
    ...(hasExporter ? [`exporter ${exporterRules(exporterKeys)} ${ROUTING}`] : []),
    ...users.map((user) => `${applicationRules(engine, user, ['*'])} ${ROUTING}`),
  ];
  return `# Server, user, rights.\n${rules.map((each) => `redis ${each}\n`).join('')}`;
}

function checkUser({ name, onRedis }: ApplicationUser, index: number): void {
  if (name === 'replica')
    refuse({
      prop: `auth.users[${index}].name`,
      reason: 'the replicas of a cluster log in as this user',
      got: name,
      allowed: 'any other name',
      fix: 'rename the user',
    });
  if (!onRedis)
    refuse({
      prop: `auth.users[${index}].access`,
      reason: 'a cluster has no Sentinels to ask',
      got: 'AclAccess.discoveryOnly()',
      allowed: 'any other access',
      fix: "use AclAccess.commands(['+ping']), which may also look up the shards",
    });
}
