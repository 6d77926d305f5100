// A Sentinel silently drops a hello that it does not understand, and the hook then falls back. So
// only these tests show that an engine has the shortcut. To save time, some also cover a feature.
// test/nightly/scenarios has the faults.

import { Auth } from '../../../lib';
import { busybox } from '../../support/servers/engines';
import { PASSWORD } from '../../support/servers/release';
import { expectShortcut } from '../../support/servers/shortcut';
import { withRelease } from '../../support/servers/with-release';

const auth = Auth.acl({ users: [{ name: 'shop', keys: ['*'] }] });
const secrets = {
  redis: { 'internal-password': PASSWORD, 'exporter-password': '1', 'shop-password': '2' },
};

test.each([
  ['redis-7.0', 'BusyBox', { programs: busybox() }],
  ['redis-8.0', 'no password', { redis: { auth: Auth.none() } }],
  ['redis-8.2', 'the defaults', {}],
  ['redis-8.6', 'ACL users', { redis: { auth }, secrets }],
  ['valkey-8.1', 'the defaults', {}],
  [
    'valkey-9.1',
    'passwordless discovery',
    {
      redis: { auth, passwordlessDiscovery: true },
      secrets,
      client: { username: 'members', password: PASSWORD },
    },
  ],
])('%s with %s: a planned stop takes the shortcut, and loses nothing', (engine, _, props) =>
  withRelease(engine, props, expectShortcut),
);
