import type { Conversion, Setting } from '../conversion';
import { isEmpty, isTree, type Tree, trees } from '../tree';
import { type Permissions, parseAclRules } from './acl-rules';
import { type Line, parseLines } from './lines';

/** An ACL user from a chart. */
export interface ChartUser extends Permissions {
  readonly name: string;
  /** The setting that defines the user. */
  readonly from: Setting & { readonly part: string };
  /** The existing Secret with the password, and its key. */
  readonly password?: { readonly secret: unknown; readonly key: unknown };
}

/** Reads the users in a chart's ACL settings. */
export function readUsers(conversion: Conversion): ChartUser[] {
  const secret = conversion.one('aclSecret');
  const password = (key: unknown) => secret && { secret: secret.value, key };
  const users = [
    // Bitnami's list, where an empty field means all permissions.
    ...conversion.all('aclUsers').flatMap((setting) =>
      trees(setting.value).map((user) => {
        const field = (key: string, preset: string) =>
          isEmpty(user[key]) ? preset : [user[key]].flat().join(' ');
        const rules = [
          field('enabled', 'on').replace('true', 'on').replace('false', 'off'),
          secret === undefined && isEmpty(user.password) ? 'nopass' : '',
          field('keys', '~*'),
          field('channels', '&*'),
          field('commands', '+@all'),
        ];
        return makeUser(setting, `${user.username}`, rules.join(' '), password(user.username));
      }),
    ),
    // The Valkey chart's map.
    ...conversion.all('aclUserMap').flatMap((setting) =>
      Object.entries(isTree(setting.value) ? setting.value : {}).map(([name, user]) => {
        const { permissions, passwordKey } = Object(user) as Tree;
        return makeUser(setting, name, `on ${permissions ?? ''}`, password(passwordKey || name));
      }),
    ),
    ...parseUsers(conversion.all('aclFile').flatMap(parseLines)),
  ];
  if (users.length === 0)
    for (const setting of conversion.all(...USER_INPUTS))
      conversion.warn(setting, 'import cannot read these users: list them in auth.acl.users');
  return users;
}

const USER_INPUTS = ['aclUsers', 'aclUserMap', 'aclFile', 'aclSecret'] as const;

/** Parses the `user` lines of redis.conf or of an ACL file. */
export function parseUsers(lines: readonly Line[]): ChartUser[] {
  return lines
    .filter(({ name }) => name === 'user')
    .map((line) => {
      const [name, ...rules] = line.args.split(/\s+/);
      return makeUser(line, name, rules.join(' '));
    });
}

function makeUser(
  setting: Setting,
  name: string,
  rules: string,
  password?: ChartUser['password'],
): ChartUser {
  return { name, from: { ...setting, part: `user ${name}` }, password, ...parseAclRules(rules) };
}

/** The commands that every user of a release may send, because clients need them to connect. */
const CONNECT = /^-(ping|echo|select|info|role|command|client|@connection)(\||$)/;

/** The props of a user; none if the release cannot have it. */
export function convertUser(conversion: Conversion, user: ChartUser): Tree[] {
  const warn = (why: string) => conversion.warn(user.from, why);
  if (!user.isEnabled) {
    conversion.ignore(user.from, 'the user is disabled');
    return [];
  }
  if (user.hasUnknownRule) {
    warn('the user has an unknown ACL rule, and is omitted: add it to auth.acl.users');
    return [];
  }
  if (user.name === 'default')
    warn('the default user cannot be restricted, so clients must log in as the user app');
  if (user.isOpen) warn('the user had no password, and now needs one');
  if (user.lost.length > 0) warn(`a release does not support ${user.lost.join(' or ')}`);
  const { commands = [] } = user.props.access as { commands?: string[] };
  if (commands.some((rule) => CONNECT.test(rule)))
    warn('every user of a release may run the commands needed to connect, such as INFO');
  return [{ name: user.name === 'default' ? 'app' : user.name, ...user.password, ...user.props }];
}
