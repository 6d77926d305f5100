import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import Client from 'ioredis';
import { imported, synthesize } from '../../support/import';
import { installedEngine } from '../../support/servers/engines';

// A real server judges both the ACL rules of the values and those of the imported release.

const installed = ['redis-8.2', 'valkey-9.1', 'redis-8.0', 'valkey-8.1']
  .map(installedEngine)
  .find(Boolean);
const folder = mkdtempSync(join(tmpdir(), 'import-acl-'));
let server: ChildProcess;
let client: Client;

beforeAll(async () => {
  if (installed === undefined) throw new Error('this test needs a server: set TEST_ENGINES');
  const socket = join(folder, 'socket');
  const program = join(installed.programs, installed.engine.server);
  server = spawn(program, ['--port', '0', '--unixsocket', socket, '--save', ''], {
    cwd: folder,
    stdio: 'ignore',
  });
  while (!existsSync(socket)) await sleep(20);
  client = new Client(socket);
});

afterAll(() => {
  client?.disconnect();
  server?.kill('SIGKILL');
  rmSync(folder, { recursive: true });
});

const KEYS = '~app:* ~log:* %R~app:* %r~log:* %W~log:* %RW~app:* %W~* %R~* resetkeys';
const CHANNELS = '&news &app:* resetchannels RESETCHANNELS';
const COMMANDS =
  '+GET +set +@read +@WRITE +@all allcommands nocommands -@all -@dangerous -SET -get +@pubsub ' +
  '-publish +config|get -flushall';
const OTHERS = ['(+set ~other:*)', 'clearselectors', 'off', 'reset on', 'sanitize-payload'];
const words = (text: string, maxLength: number) =>
  fc.array(fc.constantFrom(...text.split(' ')), { maxLength });
const fields = fc.record({
  keys: fc.oneof(words(KEYS, 3), fc.constantFrom(['~*'], ['allkeys'], ['~*', 'resetkeys'])),
  channels: fc.oneof(words(CHANNELS, 2), fc.constantFrom(['&*'], ['allchannels'])),
  commands: words(COMMANDS, 4),
  others: fc.oneof(fc.constant([]), fc.array(fc.constantFrom(...OTHERS), { maxLength: 2 })),
});
type Fields = typeof fields extends fc.Arbitrary<infer T> ? T : never;

/** For each place where a chart takes rules: the values, and the rules that the server gets. */
const PLACES: ((fields: Fields) => [chart: string, values: object, rules: string[]])[] = [
  ({ keys, channels, commands, others }) => {
    const all = [...commands, ...others];
    const user = { keys: keys.join(' '), channels: channels.join(' '), commands: all.join(' ') };
    const or = (given: readonly string[], standard: string) =>
      given.length > 0 ? given : [standard];
    return [
      'bitnami/redis',
      { auth: { acl: { enabled: true, users: [{ username: 'shop', password: 'x', ...user }] } } },
      [...or(keys, '~*'), ...or(channels, '&*'), ...or(all, '+@all')],
    ];
  },
  (given) => {
    const rules = Object.values(given).flat();
    const aclUsers = {
      default: { permissions: '~* &* +@all' },
      shop: { permissions: rules.join(' ') },
    };
    return ['valkey-io/valkey', { auth: { enabled: true, aclUsers } }, rules];
  },
  (given) => {
    const rules = Object.values(given).flat();
    const content = `user shop on #${'0'.repeat(64)} ${rules.join(' ')}`;
    return ['cloudpirates/redis', { config: { content } }, rules];
  },
];

const PROBES = [
  ...['app:1', 'log:1', 'other:1'].flatMap((key) => [`GET ${key}`, `SET ${key} 1`, `INCR ${key}`]),
  ...['news', 'app:1', 'other'].flatMap((name) => [`PUBLISH ${name} 1`, `SUBSCRIBE ${name}`]),
  ...['app:*', 'other.*'].map((pattern) => `PSUBSCRIBE ${pattern}`),
  ...['FLUSHALL', 'FLUSHDB', 'KEYS *', 'CONFIG GET dir', 'CONFIG SET hz 1', 'CLIENT LIST'],
];

/** The probes that a user with these rules may send. */
async function allowed(rules: readonly string[] | undefined): Promise<string[]> {
  if (rules === undefined) return [];
  const args = rules.flatMap((rule) => (rule.startsWith('(') ? [rule] : rule.split(' ')));
  await client.call('ACL', 'SETUSER', 'probe', 'reset', 'on', ...args);
  // DRYRUN ignores that a user is disabled.
  const [, flags] = (await client.call('ACL', 'GETUSER', 'probe')) as string[][];
  if (flags.includes('off')) return [];
  const replies = await Promise.all(
    PROBES.map((probe) => client.call('ACL', 'DRYRUN', 'probe', ...probe.split(' '))),
  );
  return PROBES.filter((_, index) => replies[index] === 'OK');
}

test('an imported user may do no more than before, and less only with a warning', async () => {
  let kept = 0;
  await fc.assert(
    fc.property(fc.constantFrom(...PLACES), fields, async (place, given) => {
      const [chart, values, rules] = place(given);
      const before = await allowed(rules).catch(() => undefined);
      // The chart's server would not start with these rules.
      fc.pre(before !== undefined);
      const found = imported(JSON.stringify(values), { chart });
      // A release that synth refuses allows nothing.
      fc.pre(found.refusals.length === 0);
      const file = synthesize(found).find(({ data }) => data?.['users.acl'])?.data['users.acl'];
      const after = await allowed(/^redis +shop (.*)$/m.exec(file)?.[1].split(' '));
      expect(after.filter((probe) => !before?.includes(probe))).toEqual([]);
      if (!found.entries.some(({ outcome }) => outcome === 'dangerous'))
        expect(after).toEqual(before);
      if (after.length > 0) kept += 1;
    }),
    { numRuns: Number(process.env.ANY_RUNS ?? 60) },
  );
  expect(kept).toBeGreaterThan(10);
});

test("a user with every channel may subscribe to any pattern, but not publish on Sentinel's", async () => {
  const users = [{ username: 'shop', password: 'x', commands: '+@all -@dangerous' }];
  const found = imported(JSON.stringify({ auth: { acl: { enabled: true, users } } }));
  const file = synthesize(found).find(({ data }) => data?.['users.acl'])?.data['users.acl'];
  const after = await allowed(/^redis +shop (.*)$/m.exec(file)?.[1].split(' '));
  expect(after).toContain('PSUBSCRIBE other.*');
  const hello = await client.call('ACL', 'DRYRUN', 'probe', 'PUBLISH', '__sentinel__:hello', 1);
  expect(hello).toMatch(/no permissions/);
});
