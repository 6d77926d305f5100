// What a server takes from its pod's environment.

import { field } from '../../support/load';
import { withRelease } from '../../support/servers/with-release';

// The server exited with "Failed to configure LOCALE for invalid locale name".
test.each(['LANG', 'LC_ALL'])('a server starts with a %s that its image lacks', (name) => {
  const redis = { members: 1, pod: { env: [{ name, value: 'tlh_AQ.UTF-8' }] } };
  return withRelease('redis-8.2', { redis }, async (release) => {
    expect(await release.ask(0, (client) => client.set('greeting', 'hello'))).toBe('OK');
  });
});

test.each([
  { members: 3, hasZones: true, zones: ['zone-0', 'zone-1', 'zone-2'] },
  { members: 1, hasZones: true, zones: ['zone-0'] },
  { members: 1, hasZones: false, zones: [''] },
])('Valkey reports the zones $zones', ({ members, hasZones, zones }) =>
  withRelease('valkey-9.1', { redis: { members }, hasZones }, async (release) => {
    const ask = (number: number) => release.ask(number, (redis) => redis.info('server'));
    const infos = await Promise.all(release.numbers.map(ask));
    expect(infos.map((info) => field(info, 'availability_zone'))).toEqual(zones);
  }),
);
