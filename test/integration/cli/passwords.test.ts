import { findProblems, PLACES } from '../../support/cli/release-files';

describe('no message repeats a password', () => {
  const leaks = (file: string | object) =>
    findProblems(file).filter((message) => /hunter|31337/i.test(message));

  test.each([
    'https://key:Hunter2@host',
    'redis://:Hunter/2@@host:6379',
    'admin:Hunter2@host',
    'Hunter2@host',
    'host/?signature=Hunter2',
    'requirepass Hunter2',
    '--masterauth=Hunter2 x',
    'user shop on >Hunter2 ~*',
  ])('within %s, at any place', (text) => {
    const found = PLACES.flatMap((place) => [text, [text]].flatMap((v) => leaks(place.with(v))));
    expect(found).toEqual([]);
  });

  test('in place of a Secret, or of its key', () => {
    const places = PLACES.filter(
      ({ path, type }) =>
        type.name.startsWith('Secret') || /^auth(\.\w+)?$|(Secret|\])\.key$/.test(path),
    );
    expect(places.length).toBeGreaterThan(15);
    const values = ['Hunter2!', 31337, ['Hunter2!'], { password: 'Hunter2!' }];
    expect(places.flatMap((place) => values.flatMap((v) => leaks(place.with(v))))).toEqual([]);
  });

  test.each([
    'requirepass hunter2\nport 6379',
    'redisConfig: |\n  tls-key-file-pass hunter2',
    'redisConfig: [sentinel auth-pass redis hunter2]',
    'redisConfig: { requirepass hunter2: }',
    'redisConfig: { masterauth: 31337 }',
    'sentinelConfig: { sentinel auth-pass: hunter2 }',
    'pod: { env: [{ name: PASSWORD, value: 31337 }] }',
    'pod: { env: [DB_PW=hunter2] }',
    'password: hunter2',
    ...['*', '!', '!!', '|', '>', '@', '%', '`', '&a *', '"\\q', '"a" ', '[a] '].map(
      (start) => `auth: ${start}hunter2`,
    ),
    '%hunter2\n---\nname: redis',
  ])('%j', (file) => {
    expect(findProblems(file)).not.toEqual([]);
    expect(leaks(file)).toEqual([]);
  });
});
