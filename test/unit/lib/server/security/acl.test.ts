import * as fc from 'fast-check';
import {
  AclAccess,
  type AclProps,
  type AclUserProps,
  Auth,
  Engine,
  RedisModule,
} from '../../../../../lib';
import { named, refusal, render } from '../../../../support';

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
    const users = [{ name: 'shop' }, { name: 'reports', secret: 'others', passwordKey: 'R' }];
    const { volumes } = render({
      auth: Auth.acl({ secret: 'mine', internalKey: 'own', users }),
    }).pod;
    const { sources } = named(volumes, 'auth').projected;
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

test.each<{
  name: string;
  module: RedisModule;
  keys: string;
  access: AclAccess;
  expected: boolean;
}>([
  {
    name: 'read-write access',
    module: RedisModule.SEARCH,
    keys: 'shop:*',
    access: AclAccess.readWrite(),
    expected: true,
  },
  {
    name: '+@search without @write',
    module: RedisModule.SEARCH,
    keys: 'shop:*',
    access: AclAccess.commands(['+@search', '-@write']),
    expected: true,
  },
  {
    name: 'only FT.SEARCH',
    module: RedisModule.SEARCH,
    keys: 'shop:*',
    access: AclAccess.commands(['+@write', '-@search', '+ft.search']),
    expected: false,
  },
  {
    name: 'read-only access',
    module: RedisModule.SEARCH,
    keys: 'shop:*',
    access: AclAccess.readOnly(),
    expected: false,
  },
  {
    name: 'access to all keys',
    module: RedisModule.SEARCH,
    keys: '*',
    access: AclAccess.readWrite(),
    expected: false,
  },
  {
    name: 'another module',
    module: RedisModule.JSON,
    keys: 'shop:*',
    access: AclAccess.readWrite(),
    expected: false,
  },
])(
  'warns of search commands that ignore key patterns: $expected for $name',
  ({ module, keys, access, expected }) => {
    const users = [{ name: 'shop', keys: [keys], access }];
    const { redis } = render({ modules: [module], auth: Auth.acl({ users }) });
    expect(redis.warnings.some((text) => text.includes('FT.DEL'))).toBe(expected);
  },
);

test.each<{
  name: string;
  module: RedisModule;
  keys: string[];
  access: AclAccess;
  rules: string | undefined;
}>([
  {
    name: 'JSON with read-write access',
    module: RedisModule.JSON,
    keys: ['shop:*'],
    access: AclAccess.readWrite(),
    rules: "'-json.mget'",
  },
  {
    name: 'JSON with read-only access',
    module: RedisModule.JSON,
    keys: ['shop:*'],
    access: AclAccess.readOnly(),
    rules: "'-json.mget'",
  },
  {
    name: 'JSON with +@json',
    module: RedisModule.JSON,
    keys: ['shop:*'],
    access: AclAccess.commands(['+@json']),
    rules: "'-json.mget'",
  },
  {
    name: 'not if JSON.MGET is denied',
    module: RedisModule.JSON,
    keys: ['shop:*'],
    access: AclAccess.commands(['+@json', '-json.mget']),
    rules: undefined,
  },
  {
    name: 'not if JSON.MGET is allowed by name',
    module: RedisModule.JSON,
    keys: ['shop:*'],
    access: AclAccess.commands(['+@json', '+json.mget']),
    rules: undefined,
  },
  {
    name: 'not with access to all keys',
    module: RedisModule.JSON,
    keys: ['*'],
    access: AclAccess.readOnly(),
    rules: undefined,
  },
  {
    name: 'not without access to keys',
    module: RedisModule.JSON,
    keys: [],
    access: AclAccess.readWrite(),
    rules: undefined,
  },
  {
    name: 'Bloom with read-write access',
    module: RedisModule.BLOOM,
    keys: ['shop:*'],
    access: AclAccess.readWrite(),
    rules: "'-cms.merge', '-tdigest.merge'",
  },
  {
    name: 'not Bloom with read-only access',
    module: RedisModule.BLOOM,
    keys: ['shop:*'],
    access: AclAccess.readOnly(),
    rules: undefined,
  },
  {
    name: 'not time series',
    module: RedisModule.TIME_SERIES,
    keys: ['shop:*'],
    access: AclAccess.readWrite(),
    rules: undefined,
  },
])('warns of module commands that read any key: $name', ({ module, keys, access, rules }) => {
  const users = [{ name: 'shop', keys, channels: ['shop:*'], access }];
  const { redis } = render({ modules: [module], auth: Auth.acl({ users }) });
  expect(redis.warnings).toEqual(rules ? [expect.stringContaining(rules)] : []);
});

describe('the channel that sentinels trust', () => {
  const channels = (pattern: string) =>
    render({ auth: Auth.acl({ users: [{ name: 'shop', channels: [pattern] }] }) });

  it('is out of reach by any pattern', async () => {
    await fc.assert(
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
  const { isMatch, rest } = matchClass(pattern.slice(1), text[0]);
  return isMatch && stringMatch(rest, text.slice(1));
}

/** Matches a character class, given the pattern after its `[`. Returns what follows its `]`. */
function matchClass(pattern: string, character: string): { isMatch: boolean; rest: string } {
  const isNegated = pattern.startsWith('^');
  let rest = isNegated ? pattern.slice(1) : pattern;
  let isListed = false;
  while (rest !== '' && rest[0] !== ']') {
    if (rest[0] === '\\' && rest.length >= 2) {
      isListed ||= rest[1] === character;
      rest = rest.slice(2);
    } else if (rest.length >= 3 && rest[1] === '-') {
      const [low, high] = [rest[0], rest[2]].sort();
      isListed ||= character >= low && character <= high;
      rest = rest.slice(3);
    } else {
      isListed ||= rest[0] === character;
      rest = rest.slice(1);
    }
  }
  return { isMatch: isNegated ? !isListed : isListed, rest: rest.slice(1) };
}
