import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '../../support/servers/kubelet';
import { until } from '../../support/servers/poll';
import { PASSWORD } from '../../support/servers/release';
import { withRelease, withStartingRelease } from '../../support/servers/with-release';

const ONE = { members: 1 };

test.each(['\n', '\r\n', '\nsecond line'])('%j as second password admits nobody', async (text) => {
  const secrets = { redis: { 'redis-password': PASSWORD, 'redis-password-other': text } };
  await withRelease('redis-8.2', { secrets }, async (release) => {
    for (const port of [6379, 26379])
      for (const guess of ['', '\r', text]) {
        const login = release.askAt(release.network.address(0), port, (client) =>
          client.auth(guess),
        );
        await expect(login).rejects.toThrow('WRONGPASS');
      }
  });
});

test('with a line break as the only password, no server starts', async () => {
  const secrets = { redis: { 'redis-password': '\n' } };
  await withStartingRelease('redis-8.2', { secrets }, async (release) => {
    const containers = ['redis', 'sentinel'].map((name) => release.pod(0).container(name));
    await until('both containers fail', 60, () => containers.every(({ restarts }) => restarts > 0));
    await expect(release.ask(0, (redis) => redis.ping(), { password: '' })).rejects.toThrow();
  });
});

test('a key pattern in users.acl stays one literal pattern, whatever it contains', async () => {
  const patterns = [
    'a\\nuser\\040evil\\040on\\040nopass\\n#',
    'App\\cache:*',
    "it's:*",
    '"*"',
    '$(id)',
  ];
  await withRelease('redis-8.2', { redis: ONE }, async (release) => {
    const folder = release.pod(0).volume('config');
    const users = readFileSync(join(folder, 'users.acl'), 'utf8');
    const keys = patterns.map((pattern) => `~${pattern}`).join(' ');
    writeFiles(folder, { 'users.acl': `${users}redis    shop ${keys} +get\n` });
    release.pod(0).container('redis').signal('KILL');
    const list = () => release.ask(0, (redis) => redis.call('ACL', 'USERS') as Promise<string[]>);
    await until('the new user', 60, async () => (await list()).includes('shop'));
    expect(await list()).toEqual(['default', 'shop']);
    const user = await release.ask(0, (redis) => redis.call('ACL', 'GETUSER', 'shop'));
    expect(user).toContain(keys);
    expect((user as unknown[])[1]).not.toContain('nopass'); // its flags
  });
});
