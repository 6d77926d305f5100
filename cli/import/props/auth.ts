import type { Conversion, Setting } from '../conversion';
import { shellWord } from '../text';
import { isOn, type Tree, trees } from '../tree';
import type { Directives } from './directives';
import type { Line } from './lines';
import { type ChartUser, convertUser, parseUsers, readUsers } from './users';

/** The Secret that the chart creates, and its password key. */
export interface ChartSecret {
  readonly name: string;
  readonly key: string;
  /** Whether our Helm chart takes it over. */
  readonly isAdopted: boolean;
}

/**
 * Converts passwords and users. The table has already set the Secret's name and key. The release
 * has no password only if neither the chart's keys nor its directives set one.
 */
export function convertAuth(
  conversion: Conversion,
  directives: Directives,
  chartSecret: ChartSecret,
): void {
  const enabled = conversion.one('auth');
  const isEnabled = isOn(enabled?.value ?? true);
  const passwordLines = directives.redis.filter(isPassword);
  const sentinelPasswords = [
    ...readSentinelPasswords(conversion),
    ...directives.sentinel.filter(isPassword),
  ];
  // With auth disabled, some charts still load their users. Those stay unread, and so dangerous.
  const users = [...(isEnabled ? readUsers(conversion) : []), ...parseUsers(directives.redis)];
  const sentinelAuth = conversion.one('sentinelAuth') ?? conversion.one('sentinelPasswordEnabled');
  for (const setting of [...conversion.all('password'), ...passwordLines])
    conversion.ignore(setting, 'the release reads its password from a Secret');
  for (const setting of sentinelPasswords)
    conversion.warn(setting, 'clients must now send one password to the server and to Sentinel');
  if (!isEnabled) {
    conversion.drop('auth', `${enabled?.key} is not true`);
    if (passwordLines.length + sentinelPasswords.length + users.length === 0) {
      conversion.set('auth.none', {}, enabled);
      return;
    }
  }
  const hasChartPassword = isEnabled && conversion.hasInput('password');
  if (users.length > 0) convertAcl(conversion, users, hasChartPassword || passwordLines.length > 0);
  if (sentinelAuth && !isOn(sentinelAuth.value) && sentinelPasswords.length === 0)
    conversion.set('passwordlessDiscovery', true, sentinelAuth);
  const isInChartSecret = hasChartPassword || users.some(({ from }) => from.rule === 'aclUserMap');
  if (conversion.get('auth.acl') !== undefined) addAclSecretStep(conversion);
  else addSecretStep(conversion, isInChartSecret ? chartSecret : undefined);
}

function isPassword({ name, args }: Line): boolean {
  return name === 'requirepass' && !/^(""|'')$/.test(args);
}

/** The settings that give Sentinel a password of its own. */
function readSentinelPasswords(conversion: Conversion): Setting[] {
  const enabled = conversion.one('sentinelPasswordEnabled');
  const passwords = conversion.all('sentinelPassword');
  if (enabled === undefined) return passwords;
  return isOn(enabled.value) ? [enabled] : [];
}

/**
 * Sets `auth` for a chart with users. An unrestricted `default` user's password becomes the
 * release's internal password, so that clients without a username can still log in.
 */
function convertAcl(conversion: Conversion, users: ChartUser[], hasPassword: boolean): void {
  const given = users.filter(({ name }) => name === 'default').pop();
  // Without a line for `default`, it has all permissions, and the chart's password or none.
  const isUnrestricted = given === undefined || (given.isEnabled && given.isUnrestricted);
  const isOpen = given?.isOpen ?? !hasPassword;
  if (isUnrestricted && isOpen)
    conversion.warn(
      { key: (given ?? users[0]).from.key, part: 'user default' },
      'clients without a password had all permissions, and must now log in',
    );
  const others = users.filter((user) => user !== given || !isUnrestricted);
  const props = others.flatMap((user) => convertUser(conversion, user));
  const existing = (given ? given.password : conversion.get('auth.fromSecret')) as Tree | undefined;
  const from = users.map((user) => user.from);
  if (isUnrestricted && props.length === 0) {
    conversion.set('auth', existing && { fromSecret: existing }, ...from);
    return;
  }
  const { secret, key: internalKey = 'redis-password' } = existing ?? {};
  const internal = isUnrestricted && !isOpen && secret ? { secret, internalKey } : {};
  conversion.set('auth', { acl: { ...internal, users: props } }, ...from);
}

/** The commands never have a password in an argument. */
function addSecretStep(conversion: Conversion, old?: ChartSecret): void {
  if (conversion.get('auth.fromSecret.secret') !== undefined) return;
  if (old?.isAdopted) {
    // Without existingSecret, the chart ignores a key in the values.
    conversion.set('auth.fromSecret.key', old.key);
    return;
  }
  const name = shellWord(conversion.get('name'));
  const key = shellWord(conversion.get('auth.fromSecret.key') ?? 'redis-password');
  if (old === undefined) {
    conversion.steps.push(`Put the server's password in the Secret ${name}, under the key ${key}.`);
    return;
  }
  const namespace = conversion.get('namespace');
  const kubectl = namespace === undefined ? 'kubectl' : `kubectl -n ${shellWord(namespace)}`;
  const path = `jsonpath='{.data.${old.key}}'`;
  const read = `${kubectl} get secret ${shellWord(old.name)} -o ${path} | base64 -d`;
  const write = `${kubectl} create secret generic ${name} --from-file=${key}=/dev/stdin`;
  conversion.steps.push(
    name === old.name
      ? `helm uninstall deletes the Secret. Save the password before, and restore it after:\n` +
          `password=$(${read})\nprintf %s "$password" | ${write}`
      : `Copy the password from the chart's Secret:\n${read} |\n  ${write}`,
  );
}

function addAclSecretStep(conversion: Conversion): void {
  const secret = conversion.get('auth.acl.secret');
  const keys = [
    ...(secret === undefined ? ["internal-password (the default user's)"] : []),
    ...trees(conversion.get('auth.acl.users'))
      .filter((user) => user.secret === undefined)
      .map(({ name }) => shellWord(`${name}-password`)),
    ...(conversion.get('metrics.enabled') === false ? [] : ['exporter-password (new)']),
    ...(conversion.get('proxy') === undefined ? [] : ['proxy-password (new)']),
  ];
  if (keys.length > 0)
    conversion.steps.push(
      `Put these passwords in the Secret ${shellWord(secret ?? conversion.get('name'))}: ` +
        `${keys.join(', ')}. helm uninstall deletes the chart's own Secret.`,
    );
}
