import type { ChartValue, EntryDetails, Translation } from '../translation';
import { isTree, type Tree } from '../tree';
import { isOff, isOn, text } from './copied';

/** The passwords and the users. The name and the key of the Secret were set by `copied`. */
export function auth(translation: Translation): void {
  const enabled = translation.one('auth');
  const sentinel = translation.one('sentinelAuth');
  const passwords = translation.all('password');
  const users = (['acl', 'aclUsers', 'aclSecret'] as const).flatMap((input) =>
    translation.all(input),
  );
  if (enabled && !isOn(enabled.value)) {
    const why = `the chart has no passwords, because ${enabled.key} is not true`;
    translation.drop('auth', { outcome: 'without effect', why });
    translation.set('auth.none', {}, enabled);
    translation.addEntries(sentinel, { outcome: 'default' });
    for (const each of [...passwords, ...users])
      translation.addEntries(each, { outcome: 'without effect', why });
    return;
  }
  const details: EntryDetails =
    translation.get('auth.fromSecret.secret') === undefined
      ? {
          outcome: 'not possible',
          why: 'no password is copied from your file: it belongs into the Secret, by the commands above',
        }
      : {
          outcome: 'without effect',
          why: 'the chart reads the password from the Secret that the values name',
        };
  for (const password of passwords) translation.addEntries(password, details);
  translation.addEntries(enabled, { outcome: 'default' });
  const acl = translation.one('acl');
  if (acl && isOn(acl.value)) aclUsers(translation, acl);
  else for (const each of users) translation.addEntries(each, { outcome: 'default' });
  if (sentinel && !isOn(sentinel.value)) {
    const path = translation.get('auth.acl') === undefined ? 'auth.fromSecret' : 'auth.acl';
    translation.set(`${path}.passwordlessDiscovery`, true, sentinel);
  } else translation.addEntries(sentinel, { outcome: 'default' });
}

/** Users with separate rights. */
function aclUsers(translation: Translation, acl: ChartValue): void {
  const [secret, ...others] = translation.all('aclSecret');
  const users = translation.one('aclUsers');
  const list = Array.isArray(users?.value)
    ? users.value.filter(isTree).filter((user) => !isOff(user.enabled))
    : [];
  if (list.length === 0) {
    const why =
      'the import reads users only from a list: write them into auth.acl.users, or they cannot log in';
    translation.addEntries(acl, { outcome: 'dangerous', why });
    for (const each of [secret, ...others, users])
      translation.addEntries(each, { outcome: 'not possible', why });
    return;
  }
  const why =
    'the user default is disabled: an application that sends no user name cannot log in, so give it a user in auth.acl.users';
  translation.drop('auth', { outcome: 'not needed', why: 'every user has a password of its own' });
  const made = list.map((user) => ({
    name: text(user.username),
    ...(secret ? { secret: text(secret.value), key: text(user.username) } : {}),
    ...rights(user),
  }));
  translation.set('auth.acl.users', made, users, secret);
  translation.addEntries(acl, { outcome: 'dangerous', why });
}

/** The rights of a user, from the syntax of the server. */
function rights({ commands, keys, channels }: Tree): Tree {
  const words = (value: unknown) =>
    String(value ?? '')
      .split(/\s+/)
      .filter((word) => word !== '');
  const patterns = (value: unknown, prefix: string) =>
    words(value).flatMap((word) => (word.startsWith(prefix) ? [word.slice(prefix.length)] : []));
  const [rules, writable, readable, heard] = [
    words(commands),
    patterns(keys, '~'),
    patterns(keys, '%R~'),
    patterns(channels, '&'),
  ];
  if (rules.join() === '+@all' && writable.includes('*') && heard.includes('*'))
    return { access: { unrestricted: {} } };
  return {
    ...(rules.length > 0 ? { access: { commands: rules } } : {}),
    // The chart gives a user without rules all keys and channels.
    ...(writable.length > 0 || readable.length === 0
      ? { keys: writable.length > 0 ? writable : ['*'] }
      : {}),
    ...(readable.length > 0 ? { readableKeys: readable } : {}),
    channels: heard.length > 0 ? heard : ['*'],
  };
}
