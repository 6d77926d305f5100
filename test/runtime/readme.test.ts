import { Auth, type RedisProps, RedisStorage, Tls } from '../../lib';
import { render } from '../support';

/** The events in the README of the ConfigMap, with what happens in each. */
function events(props: RedisProps = {}): Record<string, string> {
  const [, table] = render(props).files.README.trimEnd().split('\n\n');
  const rows = table.split('\n').map((line) => [line.slice(0, 18).trim(), line.slice(18)]);
  return Object.fromEntries(
    rows.map(([event, text], index) => [event || `${rows[index - 1][0]}, next`, text]),
  );
}

it('is the first file, and tells in a dozen lines what happens in each event', () => {
  const { files } = render();
  expect(Object.keys(files)[0]).toBe('README');
  expect(files.README.trimEnd().split('\n').length).toBeLessThanOrEqual(15);
  expect(Object.keys(events())).toEqual(
    expect.arrayContaining([
      'first boot',
      'pod stops',
      'redis crashes',
      'node is lost',
      'all pods restart',
      'master is lost',
      'new password',
    ]),
  );
});

it('has the names and times of the release', () => {
  const { files } = render({ masterName: 'orders' });
  expect(files.README).toContain('at redis:26379, for the master called orders');
  expect(events()['node is lost']).toMatch(
    /^After about 6 seconds Sentinel replaces .* within 5 seconds/,
  );
  expect(events({ failover: { downAfter: '10s' } })['node is lost']).toMatch(
    /^After about 12 seconds .* within 11 seconds/,
  );
  expect(
    events({ failover: { allowMinorityWrites: true, minReplicasToWrite: 0 } })['node is lost'],
  ).toMatch(/takes writes until it is back/);
});

it('of one member promises no failover', () => {
  expect(events({ members: 1, auth: Auth.none() })).toEqual({
    'pod stops': 'redis is down until the pod is back.',
    'pod is back': 'redis starts with the data on its disk.',
  });
});

it('of a release without volumes says that restarts lose data', () => {
  const storage = RedisStorage.emptyDir();
  expect(events({ storage })['all pods restart']).toMatch(/^All data is lost/);
  expect(events({ storage })).not.toHaveProperty('master is lost');
  expect(events({ storage, members: 1 })['pod is back']).toMatch(/^redis starts empty/);
});

it('says what a power cut costs with the files that the release writes', () => {
  const restart = (redisConfig: RedisProps['redisConfig']) =>
    events({ redisConfig })['all pods restart'];
  expect(restart({})).toMatch(/the last two seconds/);
  expect(restart({ appendonly: false, save: '300 1' })).toMatch(/since the last snapshot/);
  expect(restart({ appendonly: false })).toMatch(/^All data is lost/);
  expect(restart({ appendonly: false, save: '' })).toMatch(/^All data is lost/);
});

it('says how many pods an election needs', () => {
  expect(render({ members: 5 }).files.README).toContain('if 3 of the 5 pods run');
  expect(render({ members: 5, failover: { quorum: 4 } }).files.README).toContain(
    'if 4 of the 5 pods run',
  );
  expect(render({ members: 1 }).files.README).not.toContain('Sentinel chooses');
});

it('names the Secret that the pods need', () => {
  const text = (props: RedisProps) => render(props).files.README;
  expect(text({ auth: Auth.fromSecret('passwords', { key: 'secret-key' }) })).toContain(
    'The password is secret-key in the Secret passwords:',
  );
  expect(text({ auth: Auth.none() })).not.toContain('The password is');
});

it('tells how to change passwords and certificates where there are some', () => {
  expect(events({ auth: Auth.none() })).not.toHaveProperty('new password');
  expect(events({ auth: Auth.fromSecret('redis', { key: 'secret-key' }) })['new password']).toMatch(
    / as secret-key-other\./,
  );
  expect(events({ auth: Auth.acl({ users: [{ name: 'shop' }] }) })['new password']).toMatch(
    / shop-password-other\./,
  );
  expect(events()).not.toHaveProperty('new certificate');
  expect(events({ tls: Tls.fromSecret('redis-tls') })['new certificate']).toMatch(
    /^redis reads it/,
  );
});
