// A Sentinel silently drops a hello that it does not understand, and the hook then falls back. So
// only these tests show that an engine has the shortcut. To save time, some also cover a feature.
// test/nightly/scenarios has the faults.

import { Auth } from '../../../lib';
import { busybox } from '../../support/servers/engines';
import { type LocalReleaseProps, PASSWORD } from '../../support/servers/release';
import { expectShortcut, interceptHook } from '../../support/servers/shortcut';
import { withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

const auth = Auth.acl({ users: [{ name: 'shop', keys: ['*'] }] });
const secrets = {
  redis: { 'internal-password': PASSWORD, 'exporter-password': '1', 'shop-password': '2' },
};

type Case = [engine: string, feature: string, props: Omit<LocalReleaseProps, 'engine'>];

test.each([
  ...enginesForTier<Case>(
    ['redis-7.0', 'BusyBox', { programs: busybox() }],
    ['redis-8.0', 'no password', { redis: { auth: Auth.none() } }],
    ['redis-8.6', 'ACL users', { redis: { auth }, secrets }],
  ),
  ...enginesForTier<Case>(
    [
      'valkey-9.1',
      'passwordless discovery',
      {
        redis: { auth, passwordlessDiscovery: true },
        secrets,
        client: { username: 'members', password: PASSWORD },
      },
    ],
    ['valkey-8.1', 'the defaults', {}],
  ),
])('%s with %s: a planned stop takes the shortcut, and loses nothing', (engine, _, props) =>
  withRelease(engine, props, expectShortcut),
);

// As under a CPU limit, step-down.sh demotes the master before the hook disconnects its clients.
test('redis-8.2 with a slow hook: no client in BLPOP gets UNBLOCKED', () =>
  withRelease('redis-8.2', {}, (release) => {
    const awaitStepDown = `is_demoted() { has "$(local_info)" role:slave; }
      case $input in *'SET bind'*) repeat is_demoted || exit ;; esac`;
    return expectShortcut(release, (master) => interceptHook(release, master, awaitStepDown));
  }));
