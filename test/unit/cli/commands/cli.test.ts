import { run } from '../../../../cli';
import { cluster, type Faults } from '../../../support/cli/cluster';
import { fakeKubectl, forbidden } from '../../../support/cli/kubectl';

const never = new Promise(() => {});

test.each<[string[], string]>([
  [['--', 'GET', 'a'], 'redis-1 --container=redis -- sh /etc/redis/cli.sh -e GET a'],
  [
    ['redis', '--replica', '--', '-n', '2', '--scan'],
    'redis-2 --container=redis --stdin -- sh /etc/redis/cli.sh -e -n 2 --scan',
  ],
])('%j goes to the right member, also while another one hangs', async (words, line) => {
  const calls = fakeKubectl(
    cluster({ first: { '^exec redis-0[^]*has_master': never, has_master: '2\n' } }),
  );
  expect(await run(['cli', ...words])).toEqual({ code: 0 });
  expect(calls.at(-1)).toMatchObject({ line: `exec ${line}`, flags: { namespace: 'shop' } });
});

test.each([
  ['OK\n"(error) a value"\n', 0],
  ['(error) ERR unknown command\nOK\n', 1],
])('commands from a pipe with the replies %j exit with %d', async (output, code) => {
  fakeKubectl(cluster({ first: { '--no-raw': output } }));
  expect(await run(['cli'])).toEqual({ output, code });
});

test.each<{ name: string; words: string[]; broken: Faults; message: string }>([
  {
    name: 'for a command without --',
    words: ['GET', 'a'],
    broken: {},
    message: 'put -- before the command',
  },
  {
    name: 'without a ready master',
    words: [],
    broken: { first: { has_master: '' } },
    message: 'found no ready master in redis',
  },
  {
    name: 'without the permission to exec',
    words: [],
    broken: { first: { '^exec': forbidden('create', 'pods/exec') } },
    message: 'jo is not allowed to create pods/exec',
  },
])('fails $name', async ({ words, broken, message }) => {
  fakeKubectl(cluster(broken));
  expect(await run(['cli', ...words])).toEqual({
    stderr: expect.stringContaining(message),
    code: 1,
  });
});
