// Reads ACL users in the formats of the different charts, and converts them to `auth.acl.users`.

import type { Conversion } from '../conversion';
import type { Setting } from '../settings';
import { isEmpty, type Tree, toList, toTree, treesIn } from '../tree';
import { type Permissions, parseAclRules } from './acl-rules';
import { type Line, parseLines } from './lines';

/** An ACL user from a chart. */
export interface ChartUser extends Permissions {
  readonly name: string;
  /** The setting that defines the user. */
  readonly source: Setting & { readonly part: string };
  /** The existing Secret with the password, and its key. */
  readonly passwordSecret?: { readonly secret: unknown; readonly key: unknown };
}

/**
 * A rule that denies a command that clients need to connect: `-info`, `-client|setname`. A release
 * allows these commands for every user.
 */
const DENIES_CONNECTING = /^-(ping|echo|select|info|role|command|client|@connection)(\||$)/;

/** Reads the users in a chart's ACL settings. */
export function readUsers(conversion: Conversion): ChartUser[] {
  const secret = conversion.read('aclSecret');
  const users = [
    ...conversion.readAll('aclUsers').flatMap((setting) => readBitnamiUsers(setting, secret)),
    ...conversion.readAll('aclUserMap').flatMap((setting) => readValkeyUsers(setting, secret)),
    ...parseUserLines(conversion.readAll('aclFile').flatMap(parseLines)),
  ];
  // If ACL keys are set but yield no user, the users are in a form that import cannot read.
  if (users.length === 0) {
    for (const setting of conversion.readAll('aclUsers', 'aclUserMap', 'aclFile', 'aclSecret'))
      conversion.reportDangerous(
        setting,
        'import cannot read these users: list them in auth.acl.users',
      );
  }
  return users;
}

/**
 * Reads Bitnami's list of users, in which an empty field grants all permissions of its kind:
 * `{ username: app, password: x, commands: +get }` has the rules `on ~* &* +get`.
 *
 * @param secret the setting that names the Secret with the users' passwords
 */
function readBitnamiUsers(setting: Setting, secret?: Setting): ChartUser[] {
  return treesIn(setting.value).map((user) => {
    const hasPassword = secret !== undefined || !isEmpty(user.password);
    // `enabled` is the rule `on` or `off`, which YAML may have read as a boolean.
    const onOrOff = joinRules(user.enabled, 'on').replace('true', 'on').replace('false', 'off');
    const rules = [
      onOrOff,
      hasPassword ? '' : 'nopass',
      joinRules(user.keys, '~*'),
      joinRules(user.channels, '&*'),
      joinRules(user.commands, '+@all'),
    ];
    const passwordSecret = toPasswordSecret(secret, user.username);
    return { ...parseUser(setting, String(user.username), rules.join(' ')), passwordSecret };
  });
}

function joinRules(rules: unknown, defaultRule: string): string {
  return isEmpty(rules) ? defaultRule : toList(rules).join(' ');
}

/** Reads the official Valkey chart's map from names to users. */
function readValkeyUsers(setting: Setting, secret?: Setting): ChartUser[] {
  return Object.entries(toTree(setting.value)).map(([name, user]) => {
    const { permissions, passwordKey } = toTree(user);
    const rules = permissions ?? '';
    const passwordSecret = toPasswordSecret(secret, passwordKey || name);
    return { ...parseUser(setting, name, `on ${rules}`), passwordSecret };
  });
}

function toPasswordSecret(secret: Setting | undefined, key: unknown): ChartUser['passwordSecret'] {
  return secret === undefined ? undefined : { secret: secret.value, key };
}

/** Parses the `user` lines of redis.conf or of an ACL file: `user app on ~cache:* +@read`. */
export function parseUserLines(lines: readonly Line[]): ChartUser[] {
  return lines
    .filter(({ name }) => name === 'user')
    .map((line) => {
      const [name, ...rules] = line.args.split(/\s+/);
      return parseUser(line, name, rules.join(' '));
    });
}

function parseUser(setting: Setting, name: string, rules: string): ChartUser {
  return { name, source: { ...setting, part: `user ${name}` }, ...parseAclRules(rules) };
}

/** Returns the props of the users that a release can have, and reports the others. */
export function convertUsers(conversion: Conversion, users: readonly ChartUser[]): Tree[] {
  const converted: Tree[] = [];
  for (const user of users) {
    if (!user.isEnabled) {
      conversion.reportHarmless(user.source, 'the user is disabled');
    } else if (user.hasUnknownRule) {
      const reason = 'the user has an unknown ACL rule, and is omitted: add it to auth.acl.users';
      conversion.reportDangerous(user.source, reason);
    } else {
      for (const difference of listDifferences(user))
        conversion.reportDangerous(user.source, difference);
      // A release cannot restrict `default`, so the chart's restricted one becomes the user `app`.
      const name = user.name === 'default' ? 'app' : user.name;
      const { passwordSecret } = user;
      const password = passwordSecret && {
        secret: passwordSecret.secret,
        passwordKey: passwordSecret.key,
      };
      converted.push({ name, ...password, ...user.props });
    }
  }
  return converted;
}

/** The ways in which a user of a release differs from the same user in the chart. */
function listDifferences({
  name,
  acceptsAnyPassword,
  unsupportedKinds,
  props,
}: ChartUser): string[] {
  const differences: string[] = [];
  if (name === 'default')
    differences.push(
      'the default user cannot be restricted, so clients must log in as the user app',
    );
  if (acceptsAnyPassword) differences.push('the user had no password, and now needs one');
  if (unsupportedKinds.length > 0)
    differences.push(`a release does not support ${unsupportedKinds.join(' or ')}`);
  if (props.access.commands?.some((rule) => DENIES_CONNECTING.test(rule)))
    differences.push(
      'every user of a release may run the commands needed to connect, such as INFO',
    );
  return differences;
}
