import { AclAccess, Auth, Engine, RedisModule, type RedisProps } from '../../../../../lib';
import { findRefusal } from '../../../../../lib/core/refusal';
import { render } from '../../../../support';

// What no installed server can answer: lines that were not probed, and modules.
// test/integration/sentinel/configuration.test.ts holds the rest against real servers.

function verdict(props: RedisProps): string {
  try {
    const { warnings } = render(props).redis;
    return warnings.some((text) => /Config\[|auth\.users/.test(text)) ? 'warned' : 'accepted';
  } catch (error) {
    if (!/^(redisConfig|auth\.users)/.test(findRefusal(error)?.prop ?? '')) throw error;
    return 'refused';
  }
}

test.each([
  ['redis', '8.4', 'timeout', '300', 'accepted'],
  ['redis', '8.4', 'timeout', '5m', 'refused'],
  ['redis', '8.4', 'lookahead', '4', 'warned'],
  ['redis', '8.4', 'lookahead', 'far', 'refused'],
  ['redis', '8.4', 'not-invented-yet', '1', 'refused'],
  ['redis', '99.0', 'not-invented-yet', '1', 'warned'],
  ['redis', '99.0', 'timeuot', '1', 'refused'],
  ['redis', '99.0', 'appendfsync', 'sometimes', 'refused'],
  ['valkey', '7.2', 'loglevel', 'nothing', 'accepted'],
  ['valkey', '7.2', 'log-format', 'logfmt', 'refused'],
  ['valkey', '8.0', 'availability-zone', 'a', 'warned'],
  ['valkey', '8.0', 'maxmemory-samples', '100', 'warned'],
  ['valkey', '9.1', 'enable-module-command', 'yes', 'warned'],
  ['valkey', '9.1', 'enable-module-command', 'no', 'accepted'],
  ['valkey', '9.1', 'maxmemory-clients', '0', 'warned'],
] as const)('on %s %s, %s %s is %s', (family, version, name, value, expected) => {
  expect(verdict({ engine: Engine[family](version), redisConfig: { [name]: value } })).toBe(
    expected,
  );
});

test('the directives and commands of a module are accepted where it is loaded', () => {
  const access = AclAccess.commands(['+ft.search', '+@search']);
  const auth = Auth.acl({ users: [{ name: 'shop', keys: ['*'], access }] });
  const redisConfig = { 'search-workers': 2 };
  const own = { loadmodule: '/modules/own.so' };
  expect(verdict({ auth, redisConfig, modules: [RedisModule.SEARCH] })).toBe('accepted');
  expect(verdict({ auth, redisConfig: { ...redisConfig, ...own } })).toBe('accepted');
  expect(verdict({ redisConfig, modules: [RedisModule.JSON] })).toBe('refused');
  expect(verdict({ auth, modules: [RedisModule.JSON] })).toBe('refused');
});
