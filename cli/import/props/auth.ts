import { isNotOff, isOn } from '../switch';
import type { ChartValue, EntryDetails, Translation } from '../translation';
import { isEmpty } from '../tree';
import type { Configuration } from './configuration';
import type { Line } from './lines';
import {
  type ChartUser,
  declaredUsers,
  isPassword,
  listedUsers,
  mappedUsers,
  userProps,
} from './users';

/**
 * The source of the `default` user's password if no existing Secret has it: the chart's Secret,
 * user input, or a generator.
 */
export type PasswordSource = 'chart' | 'typed' | 'new';

const NOT_COPIED: EntryDetails = {
  outcome: 'not possible',
  why: 'passwords are never copied: put this one in the Secret, as shown above',
};
const FROM_SECRET: EntryDetails = {
  outcome: 'without effect',
  why: 'the password is read from the Secret named in the values, which must contain its key',
};

/**
 * Converts passwords and users. `copied` has already set the Secret's name and key. The release has
 * no password only if nothing in the values sets one.
 */
export function auth(translation: Translation, configuration: Configuration): PasswordSource {
  const enabled = translation.one('auth');
  const isEnabled = enabled === undefined || isNotOff(enabled.value);
  const required = passwordLines(configuration.redis);
  const ofSentinel = sentinelPasswords(translation, configuration);
  const declared = declaredUsers(configuration.redis);
  const hasAclFile = configuration.redis.some(({ name }) => name === 'aclfile');
  if (!isEnabled) {
    const why = `${enabled.key} is not true`;
    translation.drop('auth', { outcome: 'without effect', why });
    if (translation.all('acl').some(({ value }) => isOn(value)))
      for (const each of USER_INPUTS.flatMap((input) => translation.all(input)))
        translation.addEntries(each, {
          outcome: 'dangerous',
          why: `the chart may load these users although ${why}, and import does not: set ${enabled.key} to true, and import again`,
        });
    for (const input of ['password', 'acl', ...USER_INPUTS] as const)
      for (const each of translation.all(input))
        translation.addEntries(each, { outcome: 'without effect', why });
    if (required.length + ofSentinel.length + declared.length === 0 && !hasAclFile) {
      translation.set('auth.none', {}, enabled);
      return 'new';
    }
    translation.addEntries(enabled, {
      outcome: 'changed',
      why: 'other values set a password, so the release requires a password',
    });
  } else {
    translation.addEntries(enabled, { outcome: 'default' });
    const hasSecret = translation.get('auth.fromSecret.secret') !== undefined;
    for (const each of translation.all('password'))
      translation.addEntries(each, hasSecret ? FROM_SECRET : NOT_COPIED);
  }
  for (const { chartValue, part } of required)
    translation.addEntries(chartValue, { part, ...NOT_COPIED });
  const hasChartPassword = isEnabled && translation.hasInput('password');
  const hasPassword = hasChartPassword || required.length > 0;
  for (const { chartValue, part } of ofSentinel)
    translation.addEntries(chartValue, {
      part,
      outcome: 'dangerous',
      why:
        isEnabled || hasPassword
          ? 'in a release, Sentinel has no password of its own: clients must send Sentinel the ' +
            'same credentials as they send the server'
          : 'only Sentinel had a password, but in a release the server and Sentinel share a password: clients must now send the password to the server too',
    });
  const users = [...(isEnabled ? chartUsers(translation) : []), ...declared];
  const source = hasChartPassword ? 'chart' : 'typed';
  const result = users.length > 0 ? acl(translation, users, hasPassword, source) : source;
  discovery(translation, ofSentinel.length > 0);
  return result;
}

const USER_INPUTS = ['aclUsers', 'aclUserMap', 'aclFile', 'aclSecret'] as const;

function passwordLines(lines: readonly Line[]): Line[] {
  return lines.filter(({ name, args }) => name === 'requirepass' && !/^(""|'')$/.test(args));
}

/** The values that give Sentinel its own password. */
function sentinelPasswords(
  translation: Translation,
  { sentinel }: Configuration,
): Pick<Line, 'chartValue' | 'part'>[] {
  const own = translation.all('sentinelPassword');
  const enabled = translation.chartValues.find(({ rule }) => rule === 'sentinelPasswordEnabled');
  const isEnabled = enabled === undefined || (!isEmpty(enabled.value) && isNotOff(enabled.value));
  const given = own.filter(({ isChartDefault }) => !isChartDefault);
  const values = given.length > 0 ? given : [...own, ...(enabled ? [enabled] : [])];
  return [
    ...(isEnabled ? values : []).map((chartValue) => ({ chartValue })),
    ...passwordLines(sentinel),
  ];
}

/** Allows passwordless discovery if the chart did. */
function discovery(translation: Translation, hasOwnPassword: boolean): void {
  const sentinel = translation.one('sentinelAuth') ?? translation.one('sentinelPasswordEnabled');
  if (sentinel === undefined || (hasOwnPassword && sentinel.rule !== 'sentinelAuth')) return;
  if (isNotOff(sentinel.value) || hasOwnPassword) {
    translation.addEntries(sentinel, { outcome: 'default' });
    return;
  }
  translation.set('passwordlessDiscovery', true, sentinel);
}

/** The users in the chart's ACL values. */
function chartUsers(translation: Translation): ChartUser[] {
  const enabled = translation.one('acl');
  const [list, map, file, secret] = USER_INPUTS.map((input) => translation.all(input));
  const hasSwitch = translation.hasInput('acl');
  if (hasSwitch && !isOn(enabled?.value)) {
    for (const each of [enabled, ...list, ...secret])
      translation.addEntries(each, { outcome: 'default' });
    return [];
  }
  const name = secretName(translation, secret[0]);
  const users = [
    ...listedUsers(list[0], name),
    ...mappedUsers(map[0], name),
    ...declaredUsers([], file[0]),
  ];
  for (const { key } of map[0]?.leaves.filter(isPassword) ?? [])
    translation.addEntry(key, name === undefined ? NOT_COPIED : FROM_SECRET);
  const given = [enabled, ...list, ...map, ...file, ...secret];
  if (users.length === 0 && given.every((each) => each === enabled)) {
    translation.addEntries(enabled, { outcome: 'default' });
    return [];
  }
  if (users.length === 0) {
    const why =
      "import can't read the users or their permissions, and the release's one password allows " +
      'everything: put them in auth.acl.users';
    for (const each of given) translation.addEntries(each, { outcome: 'dangerous', why });
    return [];
  }
  for (const each of name === undefined ? [enabled] : [enabled, ...secret])
    translation.addEntries(each, { outcome: 'taken over', prop: 'auth' });
  return users;
}

/** The name of the existing Secret with the users' passwords. */
function secretName(translation: Translation, secret?: ChartValue): string | undefined {
  if (secret === undefined) return undefined;
  if (/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/.test(String(secret.value))) return String(secret.value);
  translation.addEntries(secret, {
    outcome: 'not possible',
    why: 'the value is not a Secret name: import again with the name that the template produces',
  });
  return undefined;
}

/**
 * Sets `auth` for a chart with users. An unrestricted `default` user's password becomes the
 * release's internal password, so that clients without a username can still log in.
 */
function acl(
  translation: Translation,
  users: readonly ChartUser[],
  hasPassword: boolean,
  source: PasswordSource,
): PasswordSource {
  const defaults = users.filter(({ name }) => name === 'default');
  const [given] = defaults;
  // Without a line for `default`, it has the chart's password, or none.
  const isKept =
    given === undefined
      ? hasPassword
      : defaults.length === 1 && given.isEnabled && given.isUnrestricted && !given.isOpen;
  const isOpen = !isKept && (given === undefined || (given.isOpen && given.isUnrestricted));
  if (isOpen)
    translation.addEntries((given ?? users[0]).from, {
      part: 'user default',
      outcome: 'dangerous',
      why: 'clients without a password had all permissions, and must now log in as a user',
    });
  if (given && isKept)
    translation.addEntries(given.from, {
      part: 'user default',
      outcome: 'taken over',
      prop: 'auth',
    });
  const others = users.filter((user) => user !== given || !(isKept || isOpen));
  const props = userProps(translation, others);
  const existing = given ? given.password : translation.get('auth.fromSecret');
  const { secret, key } = (existing ?? {}) as { secret?: string; key?: string };
  const kept = given === undefined ? source : given.isInChartSecret ? 'chart' : 'typed';
  if (isKept && props.length === 0) {
    if (given) translation.set('auth', given.password && { fromSecret: given.password });
    return kept;
  }
  const own =
    isKept && secret !== undefined ? { secret, internalKey: key ?? 'redis-password' } : {};
  translation.move('auth.fromSecret', 'auth.acl');
  translation.set('auth', { acl: { ...own, users: props } });
  return isKept ? kept : 'new';
}
