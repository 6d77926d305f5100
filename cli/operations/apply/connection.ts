import type { Facts } from '../diff';

/** The users that only the release's own pods log in as. */
const INTERNAL = ['default', 'members', 'exporter', 'proxy'];

/** The settings that clients need, as aligned lines. */
export function connectionOf(release: Facts): string {
  const { name, namespace, masterName, auth, passwords, certificate } = release;
  const logins = [...passwords]
    .filter(([user]) => (auth === 'users' ? !INTERNAL.includes(user) : user === 'default'))
    .map(([user, { secret, key }]) =>
      auth === 'users'
        ? ['User', `${user}, password in the Secret ${secret}, key ${key}`]
        : ['Password', `in the Secret ${secret}, key ${key}`],
    );
  return [
    ['Sentinel', `${name}.${namespace}.svc:26379${certificate ? ', with TLS' : ''}`],
    ['Master name', masterName],
    ...logins,
  ]
    .map(([title, text]) => `  ${`${title}:`.padEnd(14)}${text}`)
    .join('\n');
}
