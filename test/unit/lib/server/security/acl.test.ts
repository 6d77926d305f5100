import fc from 'fast-check';
import {
  AclAccess,
  type AclProps,
  type AclUserProps,
  Auth,
  Engine,
  RedisModule,
} from '../../../../../lib';
import { refusal, render } from '../../../../support';

/** The rights of a user in `users.acl`. */
function rights(
  server: 'redis' | 'sentinel',
  user: string,
  props?: AclProps,
  engine?: Engine,
): string | undefined {
  const lines = render({ auth: Auth.acl(props), engine, proxy: {} }).files['users.acl'].split('\n');
  const found = lines
    .map((line) => line.split(/ +/))
    .find(([one, name]) => one === server && name === user);
  return found?.slice(2).join(' ');
}

const shop = (props: Omit<AclUserProps, 'name'>, server: 'redis' | 'sentinel' = 'redis') =>
  rights(server, 'shop', { users: [{ name: 'shop', ...props }] });

const warningsOf = (props: Omit<AclUserProps, 'name'>) =>
  render({ auth: Auth.acl({ users: [{ name: 'shop', ...props }] }) }).redis.warnings;

describe('the release itself', () => {
  it('is the user default, with a password that no application has', () => {
    expect(rights('redis', 'default')).toBe('~* &* +@all');
    expect(render({ auth: Auth.acl() }).redis.connection.passwordSecret).toMatchObject({
      secret: { name: 'redis' },
      key: 'redis-password',
    });
  });

  it('lets exporter and proxy see no key, and no password by CONFIG', () => {
    for (const user of ['exporter', 'proxy'])
      expect(rights('redis', user)).not.toMatch(/[~%]|@|config/);
  });

  it('has a file for each password, and an optional one for the second', () => {
    const users = [{ name: 'shop' }, { name: 'reports', secret: 'others', key: 'R' }];
    const { volumes } = render({
      auth: Auth.acl({ secret: 'mine', internalKey: 'own', users }),
    }).pod;
    const { sources } = volumes.find(({ name }: { name: string }) => name === 'auth').projected;
    const own = { own: 'default', 'exporter-password': 'exporter', 'shop-password': 'shop' };
    const items = (files: Record<string, string>, key = '', path = '') =>
      Object.entries(files).map(([name, file]) => ({ key: name + key, path: file + path }));
    expect(sources).toEqual([
      { secret: { name: 'mine', items: items(own) } },
      { secret: { name: 'others', items: items({ R: 'reports' }) } },
      { secret: { name: 'mine', items: items(own, '-other', '.other'), optional: true } },
      {
        secret: {
          name: 'others',
          items: items({ R: 'reports' }, '-other', '.other'),
          optional: true,
        },
      },
    ]);
  });
});

describe('an application', () => {
  it('reads and writes all data, and administers nothing', () => {
    expect(rights('redis', 'app')).toMatch(
      '~* &[^_]* &_[^_]* &__[^s]* +@all -@admin -@dangerous -script|debug +client|list ',
    );
    expect(rights('redis', 'app')).toMatch(/^~\* .*\+flushdb \+ping /);
  });

  it('reaches its keys and channels', () => {
    expect(
      shop({ keys: ['shop:*', 'cart:*'], readableKeys: ['prices:*'], channels: ['shop:*'] }),
    ).toMatch(/^~shop:\* ~cart:\* %R~prices:\* &shop:\* \+@all /);
    expect(shop({ readableKeys: ['prices:*'] })).toMatch(/^%R~prices:\* \+@all /);
    expect(shop({ keys: ['*'], channels: ['*'] })).toMatch(
      /^~\* &\[\^_\]\* &_\[\^_\]\* &__\[\^s\]\* \+@all /,
    );
  });

  it('consumes only the streams that it may write, unless its rules name XREADGROUP', () => {
    const readableKeys = ['orders'];
    const keys = ['shop:*'];
    expect(shop({ keys, readableKeys })).toMatch(/ -xreadgroup \(~shop:\* \+xreadgroup\)$/);
    expect(shop({ readableKeys })).toMatch(/ -xreadgroup$/);
    const listing = (rule: string) =>
      shop({ keys, readableKeys, access: AclAccess.commands([rule]) });
    expect(listing('+@stream')).toContain('-xreadgroup');
    expect(listing('+xreadgroup')).not.toContain('-xreadgroup');
    expect(listing('+@hash')).not.toContain('xreadgroup');
  });

  it('changes no shared code unless it writes all keys, or its commands are listed', () => {
    const codes =
      ' -@dangerous -script|debug +client|list +sort +sort_ro -function|load -function|delete ' +
      '-function|flush -function|restore -script|flush -georadius -georadiusbymember +ping ';
    for (const limited of [{ keys: ['shop:*'] }, { keys: [] }, { readableKeys: ['*'] }])
      expect(shop(limited)).toMatch(codes);
    for (const all of [{ keys: ['*'] }, { keys: ['shop:*', '**'] }])
      expect(shop(all)).toMatch(
        / -@dangerous -script\|debug \+client\|list \+sort \+sort_ro \+flushdb \+ping /,
      );
    const access = AclAccess.commands(['+function', '+script|flush']);
    expect(shop({ keys: ['shop:*'], access })).toMatch(/ -@all \+function \+script\|flush \+ping /);
  });

  it('may only read, send certain commands, do everything, or ask only Sentinel', () => {
    expect(shop({ access: AclAccess.readOnly(), keys: ['*'] })).toMatch(
      /^%R~\* -@all \+@read .*-@dangerous \+ping /,
    );
    expect(shop({ access: AclAccess.commands(['+get', '+@hash', '-hgetall']) })).toMatch(
      /^-@all \+get \+@hash -hgetall \+ping /,
    );
    expect(shop({ access: AclAccess.unrestricted() })).toMatch(/^~\* &\* \+@all /);
    expect(shop({ access: AclAccess.discoveryOnly() })).toBeUndefined();
    expect(shop({ access: AclAccess.discoveryOnly() }, 'sentinel')).toMatch(
      /^&\* \+ping .*\+sentinel\|get-master-addr-by-name/,
    );
  });

  it('may send CLIENT SETINFO where the server knows it', () => {
    expect(rights('redis', 'app', {}, Engine.redis('7.0'))).not.toContain('setinfo');
    expect(rights('redis', 'app', {}, Engine.valkey('7.2'))).toContain('+client|setinfo');
  });
});

test('a user without keys reads and writes nothing, and a warning says so', () => {
  expect(shop({})).toMatch(/^\+@all /);
  expect(warningsOf({})).toContainEqual(
    expect.stringMatching(/^the user shop has no keys, .* write keys: \['\*'\]$/),
  );
});

test.each([
  [['+@read', '+@write'], /flushall.*keys/],
  [['+@connection'], /client\|pause/],
  [['+@all', '-flushall'], /config\|get/],
  [['-@dangerous', '+@read'], /keys/],
  [['+@all', '-@dangerous', '+keys'], undefined],
  [['+@list', '+@hash', '+flushdb'], undefined],
  [['+@all', '-@dangerous', '+config|get'], /full access with config\|get,/],
  [['+get', '+acl'], /full access with acl\|setuser,/],
  [['+@admin', '-config'], /full access with acl\|setuser,/],
  [['+get', '+replicaof'], /full access with replicaof,/],
  [['+config', '-config|get', '-config|set'], undefined],
])('the rules %p warn of what they allow but do not show: %p', (rules, expected) => {
  const warnings = warningsOf({ keys: ['*'], access: AclAccess.commands(rules) });
  expect(warnings).toEqual(expected ? [expect.stringMatching(expected)] : []);
});

test.each<[Omit<AclUserProps, 'name' | 'access'>, string[] | undefined, RegExp | undefined]>([
  [{ keys: ['shop:*'] }, undefined, undefined],
  [{ keys: ['shop:*'] }, ['+@write', '-@dangerous'], /'-function\|load'.*'-georadius'/],
  [{ keys: ['shop:*'] }, ['+@geo', '-georadius'], /add '-georadiusbymember' after/],
  [{ keys: ['shop:*'] }, ['+@scripting', '+function', '+script|flush'], undefined],
  [{ keys: ['*:shop'] }, undefined, /pattern \*:shop with sort and xreadgroup;/],
  [{ keys: ['shop:*', 'Stream*'] }, ['+@stream'], /pattern Stream\* with xreadgroup;/],
  [{ keys: ['*:shop'] }, ['+@hash', '+xreadgroup'], undefined],
  [{ keys: ['stream:*', 'b'], readableKeys: ['*'] }, undefined, undefined],
])('%j with the rules %j warns of ways around the patterns: %p', (user, rules, expected) => {
  const warnings = warningsOf({ ...user, access: rules && AclAccess.commands(rules) });
  expect(warnings).toEqual(expected ? [expect.stringMatching(expected)] : []);
});

test.each<[RedisModule, string, AclAccess, boolean]>([
  [RedisModule.SEARCH, 'shop:*', AclAccess.readWrite(), true],
  [RedisModule.SEARCH, 'shop:*', AclAccess.commands(['+@search', '-@write']), true],
  [RedisModule.SEARCH, 'shop:*', AclAccess.commands(['+@write', '-@search', '+ft.search']), false],
  [RedisModule.SEARCH, 'shop:*', AclAccess.readOnly(), false],
  [RedisModule.SEARCH, '*', AclAccess.readWrite(), false],
  [RedisModule.JSON, 'shop:*', AclAccess.readWrite(), false],
])('warns of search commands that ignore key patterns (%#)', (module, keys, access, expected) => {
  const users = [{ name: 'shop', keys: [keys], access }];
  const { redis } = render({ modules: [module], auth: Auth.acl({ users }) });
  expect(redis.warnings.some((text) => text.includes('FT.DEL'))).toBe(expected);
});

test.each<[RedisModule, string[], AclAccess, string | undefined]>([
  [RedisModule.JSON, ['shop:*'], AclAccess.readWrite(), "'-json.mget'"],
  [RedisModule.JSON, ['shop:*'], AclAccess.readOnly(), "'-json.mget'"],
  [RedisModule.JSON, ['shop:*'], AclAccess.commands(['+@json']), "'-json.mget'"],
  [RedisModule.JSON, ['shop:*'], AclAccess.commands(['+@json', '-json.mget']), undefined],
  [RedisModule.JSON, ['shop:*'], AclAccess.commands(['+@json', '+json.mget']), undefined],
  [RedisModule.JSON, ['*'], AclAccess.readOnly(), undefined],
  [RedisModule.JSON, [], AclAccess.readWrite(), undefined],
  [RedisModule.BLOOM, ['shop:*'], AclAccess.readWrite(), "'-cms.merge', '-tdigest.merge'"],
  [RedisModule.BLOOM, ['shop:*'], AclAccess.readOnly(), undefined],
  [RedisModule.TIME_SERIES, ['shop:*'], AclAccess.readWrite(), undefined],
])('warns of module commands that read any key (%#)', (module, keys, access, rules) => {
  const users = [{ name: 'shop', keys, channels: ['shop:*'], access }];
  const { redis } = render({ modules: [module], auth: Auth.acl({ users }) });
  expect(redis.warnings).toEqual(rules ? [expect.stringContaining(rules)] : []);
});

describe('the channel that sentinels trust', () => {
  const channels = (pattern: string) =>
    render({ auth: Auth.acl({ users: [{ name: 'shop', channels: [pattern] }] }) });

  it('is out of reach by any pattern', () => {
    fc.assert(
      fc.property(fc.stringMatching(/^[_a-z*?:[\]^\\-]{1,12}$/), (pattern) => {
        // The rest of the channel's name may be spelled out, so that most patterns come close.
        const long = pattern.replaceAll('a', '__sentinel__:hello');
        if (long === '*') return; // all channels of applications
        if (stringMatch(long, '__sentinel__:hello')) expect(() => channels(long)).toThrow();
      }),
      { numRuns: 1000 },
    );
  });

  it('is checked without backtracking, which would never end for this pattern', () => {
    expect(() => channels(`${'*?'.repeat(18)}${'a'.repeat(3000)}`)).not.toThrow();
  });

  it.each([
    '**',
    '__sentinel__:*',
    '[^\\-]*',
    '*[^\\]',
    '*[^-',
    '[a-]]_sentinel__:hello',
    '[z-_]_sentinel__:hello',
    '[\\^_]_sentinel__:hell?',
  ])('fails for %p, which is one way to write it', (pattern) => {
    expect(refusal(() => channels(pattern))).toMatch(
      /^auth.users\[0\].channels\[0\]: the pattern matches/,
    );
  });
});

/** The servers' glob as a simple and slow function (util.c, stringmatchlen). */
function stringMatch(pattern: string, text: string): boolean {
  if (pattern === '') return text === '';
  const [first] = pattern;
  if (first === '*')
    return (
      stringMatch(pattern.slice(1), text) || (text !== '' && stringMatch(pattern, text.slice(1)))
    );
  if (text === '') return false;
  if (first === '?') return stringMatch(pattern.slice(1), text.slice(1));
  if (first === '\\' && pattern.length > 1)
    return pattern[1] === text[0] && stringMatch(pattern.slice(2), text.slice(1));
  if (first !== '[') return first === text[0] && stringMatch(pattern.slice(1), text.slice(1));
  let rest = pattern.slice(1);
  const not = rest.startsWith('^');
  if (not) rest = rest.slice(1);
  let match = false;
  while (rest !== '' && rest[0] !== ']') {
    if (rest[0] === '\\' && rest.length >= 2) {
      match ||= rest[1] === text[0];
      rest = rest.slice(2);
    } else if (rest.length >= 3 && rest[1] === '-') {
      const [low, high] = [rest[0], rest[2]].sort();
      match ||= text[0] >= low && text[0] <= high;
      rest = rest.slice(3);
    } else {
      match ||= rest[0] === text[0];
      rest = rest.slice(1);
    }
  }
  return match !== not && stringMatch(rest.slice(1), text.slice(1));
}
