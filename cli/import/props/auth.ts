// Converts a chart's passwords and ACL users to the `auth` prop.

import { DEFAULT_PASSWORD_KEY } from '../../../lib/internal';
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
 * Converts passwords and users. If the values name an existing Secret, `auth.fromSecret` is already
 * set. The release gets `auth.none` only if no key and no directive makes clients log in.
 */
export function convertAuth(
  conversion: Conversion,
  directives: Directives,
  chartSecret: ChartSecret,
): void {
  const auth = readAuth(conversion, directives);
  const { toggle, isEnabled, passwordLines, sentinelPasswords, users } = auth;
  for (const setting of [...conversion.readAll('password'), ...passwordLines])
    conversion.reportHarmless(setting, 'the release reads its password from a Secret');
  for (const setting of sentinelPasswords)
    conversion.reportDangerous(
      setting,
      'clients must now send one password to the server and to Sentinel',
    );

  if (!isEnabled) conversion.removeUnusedProp('auth', `${toggle?.key} is not true`);
  if (!needsLogin(auth)) {
    conversion.set('auth.none', {}, toggle);
    return;
  }
  const hasChartPassword = isEnabled && conversion.hasInput('password');
  const hasServerPassword = hasChartPassword || passwordLines.length > 0;
  if (users.length > 0) convertAcl(conversion, users, hasServerPassword);
  if (isSentinelPasswordless(auth))
    conversion.set('passwordlessDiscovery', true, auth.sentinelToggle);

  if (conversion.has('auth.acl')) {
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
  // With auth disabled, some charts still load their ACL users and others do not. Import must not
  // guess, so it leaves them unread, and `Conversion.finish()` reports them as dangerous.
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

/** The settings that give Sentinel its own password. If the chart has a toggle, that decides. */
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
function isSentinelPasswordless({ sentinelToggle, sentinelPasswords }: ChartAuth): boolean {
  if (sentinelToggle === undefined) return false;
  return !isOn(sentinelToggle.value) && sentinelPasswords.length === 0;
}

/**
 * Sets `auth` for a chart with users. A client that sends only a password logs in as the user
 * `default`. In a release, that user is unrestricted and has the internal password. So if it is
 * unrestricted in the chart too, its password becomes the internal one, and those clients still
 * work.
 *
 * @param hasPassword whether the chart sets a password outside of its users
 */
function convertAcl(
  conversion: Conversion,
  users: readonly ChartUser[],
  hasPassword: boolean,
): void {
  // A default user that the values do not define has all permissions and the server's password.
  const defaultUser = users.filter(({ name }) => name === 'default').at(-1);
  const isDefaultUnrestricted =
    defaultUser === undefined || (defaultUser.isEnabled && defaultUser.isUnrestricted);
  const isDefaultPasswordless = defaultUser?.acceptsAnyPassword ?? !hasPassword;
  if (isDefaultUnrestricted && isDefaultPasswordless) {
    const { key } = (defaultUser ?? users[0]).source;
    const reason = 'clients without a password had all permissions, and must now log in';
    conversion.reportDangerous({ key, part: 'user default' }, reason);
  }

  // An unrestricted default user needs no entry, because the release's own takes its place.
  const usersToConvert = isDefaultUnrestricted
    ? users.filter((user) => user !== defaultUser)
    : users;
  const userProps = convertUsers(conversion, usersToConvert);
  const passwordSecret = findDefaultUserSecret(conversion, defaultUser);
  const sources = users.map(({ source }) => source);
  const needsAcl = !isDefaultUnrestricted || userProps.length > 0;
  if (!needsAcl) {
    const auth = passwordSecret === undefined ? undefined : { fromSecret: passwordSecret };
    conversion.set('auth', auth, ...sources);
    return;
  }
  const { secret, key: internalKey = DEFAULT_PASSWORD_KEY } = passwordSecret ?? {};
  const reusesSecret = isDefaultUnrestricted && !isDefaultPasswordless && Boolean(secret);
  const acl = reusesSecret ? { secret, internalKey, users: userProps } : { users: userProps };
  conversion.set('auth', { acl }, ...sources);
}

/** The existing `secret` and `key` with the default user's password, if the values name any. */
function findDefaultUserSecret(conversion: Conversion, defaultUser?: ChartUser): Tree | undefined {
  if (defaultUser !== undefined) return defaultUser.passwordSecret;
  return conversion.get('auth.fromSecret') as Tree | undefined;
}
