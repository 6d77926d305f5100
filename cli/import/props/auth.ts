import type { Conversion } from '../conversion';
import type { Setting } from '../settings';
import { isOn, type Tree } from '../tree';
import type { Directives } from './directives';
import type { Line } from './lines';
import { addAclSecretStep, addPasswordSecretStep, type ChartSecret } from './secret-steps';
import { type ChartUser, convertUsers, parseUserLines, readUsers } from './users';

/** Everything in a chart's keys and directives that makes clients log in. */
interface ChartAuth {
  /** The key that switches the chart's password on or off. */
  readonly toggle?: Setting;
  readonly isEnabled: boolean;
  /** The server's `requirepass` directives. */
  readonly passwordLines: readonly Line[];
  /** The settings that give Sentinel a password of its own. */
  readonly sentinelPasswords: readonly Setting[];
  /** The key that decides whether Sentinel asks for a password. */
  readonly sentinelToggle?: Setting;
  readonly users: readonly ChartUser[];
}

/**
 * Converts passwords and users. `applyTable` has already set the Secret's name and key. The release
 * has no password only if neither the chart's keys nor its directives set one.
 */
export function convertAuth(
  conversion: Conversion,
  directives: Directives,
  chartSecret: ChartSecret,
): void {
  const auth = readAuth(conversion, directives);
  const { toggle, isEnabled, passwordLines, sentinelPasswords, users } = auth;
  for (const setting of [...conversion.readAll('password'), ...passwordLines])
    conversion.ignore(setting, 'the release reads its password from a Secret');
  for (const setting of sentinelPasswords)
    conversion.warn(setting, 'clients must now send one password to the server and to Sentinel');

  if (!isEnabled) conversion.drop('auth', `${toggle?.key} is not true`);
  if (!needsLogin(auth)) {
    conversion.set('auth.none', {}, toggle);
    return;
  }
  const hasChartPassword = isEnabled && conversion.hasInput('password');
  if (users.length > 0) convertAcl(conversion, users, hasChartPassword || passwordLines.length > 0);
  if (isSentinelOpen(auth)) conversion.set('passwordlessDiscovery', true, auth.sentinelToggle);

  if (conversion.get('auth.acl') !== undefined) {
    addAclSecretStep(conversion);
    return;
  }
  // The Valkey chart has no key for a password, but it stores those of its users in a Secret.
  const isInChartSecret =
    hasChartPassword || users.some(({ source }) => source.rule === 'aclUserMap');
  addPasswordSecretStep(conversion, isInChartSecret ? chartSecret : undefined);
}

function readAuth(conversion: Conversion, directives: Directives): ChartAuth {
  const toggle = conversion.read('auth');
  const isEnabled = isOn(toggle?.value ?? true);
  const sentinelPasswords = [
    ...readSentinelPasswords(conversion),
    ...directives.sentinel.filter(setsPassword),
  ];
  // With auth disabled, some charts still load their users and others do not. Leaving the users
  // unread reports them as dangerous, so that the user decides.
  const usersFromKeys = isEnabled ? readUsers(conversion) : [];
  return {
    toggle,
    isEnabled,
    passwordLines: directives.redis.filter(setsPassword),
    sentinelPasswords,
    sentinelToggle: conversion.read('sentinelAuth') ?? conversion.read('sentinelPasswordEnabled'),
    users: [...usersFromKeys, ...parseUserLines(directives.redis)],
  };
}

function setsPassword({ name, args }: Line): boolean {
  return name === 'requirepass' && args !== '""' && args !== "''";
}

/** In a chart that has a toggle for Sentinel's password, only the toggle counts. */
function readSentinelPasswords(conversion: Conversion): Setting[] {
  const toggle = conversion.read('sentinelPasswordEnabled');
  const passwords = conversion.readAll('sentinelPassword');
  if (toggle === undefined) return passwords;
  return isOn(toggle.value) ? [toggle] : [];
}

function needsLogin({ isEnabled, passwordLines, sentinelPasswords, users }: ChartAuth): boolean {
  return isEnabled || passwordLines.length > 0 || sentinelPasswords.length > 0 || users.length > 0;
}

/** Whether the chart's Sentinel answered clients that sent no password. */
function isSentinelOpen({ sentinelToggle, sentinelPasswords }: ChartAuth): boolean {
  if (sentinelToggle === undefined) return false;
  return !isOn(sentinelToggle.value) && sentinelPasswords.length === 0;
}

/**
 * Sets `auth` for a chart with users. An unrestricted `default` user's password becomes the
 * release's internal password, so that clients without a username can still log in.
 *
 * @param hasPassword whether the chart sets a password outside of its users
 */
function convertAcl(
  conversion: Conversion,
  users: readonly ChartUser[],
  hasPassword: boolean,
): void {
  // If the chart does not define the default user, it has all permissions and the chart's password.
  const defaultUser = users.filter(({ name }) => name === 'default').at(-1);
  const isDefaultUnrestricted =
    defaultUser === undefined || (defaultUser.isEnabled && defaultUser.isUnrestricted);
  const isDefaultOpen = defaultUser?.acceptsAnyPassword ?? !hasPassword;
  if (isDefaultUnrestricted && isDefaultOpen) {
    const { key } = (defaultUser ?? users[0]).source;
    const why = 'clients without a password had all permissions, and must now log in';
    conversion.warn({ key, part: 'user default' }, why);
  }

  const namedUsers = isDefaultUnrestricted ? users.filter((user) => user !== defaultUser) : users;
  const userProps = convertUsers(conversion, namedUsers);
  const password = findDefaultPassword(conversion, defaultUser);
  const sources = users.map(({ source }) => source);
  const needsAcl = !isDefaultUnrestricted || userProps.length > 0;
  if (!needsAcl) {
    conversion.set('auth', password && { fromSecret: password }, ...sources);
    return;
  }
  const { secret, key: internalKey = 'redis-password' } = password ?? {};
  const keepsPassword = isDefaultUnrestricted && !isDefaultOpen && secret;
  const acl = keepsPassword ? { secret, internalKey, users: userProps } : { users: userProps };
  conversion.set('auth', { acl }, ...sources);
}

/** The existing `secret` and `key` with the default user's password, if the values name any. */
function findDefaultPassword(conversion: Conversion, defaultUser?: ChartUser): Tree | undefined {
  if (defaultUser !== undefined) return defaultUser.password;
  return conversion.get('auth.fromSecret') as Tree | undefined;
}
