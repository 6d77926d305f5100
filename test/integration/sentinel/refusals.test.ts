// What `status` makes of the ACL logs of real servers.

import { Redis as Client } from 'ioredis';
import { runAgainst } from '../../support/cli/real-pods';
import { PASSWORD } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

/** Sends commands on one connection, whatever the replies. */
async function send(host: string, port: number, ...commands: string[][]): Promise<void> {
  const client = new Client({ host, port, enableReadyCheck: false, protocol: 2 });
  for (const [name, ...args] of commands) await client.call(name, ...args).catch(() => undefined);
  client.disconnect();
}

test.each(enginesForTier('valkey-9.1', 'redis-7.0'))(
  '%s: status lists refusals, and no secret',
  (engine) =>
    withRelease(engine, {}, async (release) => {
      const status = () => runAgainst(release, {}, ['status', '--output', 'json']);
      const before = await status();
      expect(JSON.parse(String(before.output)).refusals).toEqual([]);

      const host = release.network.address(1);
      await send(host, 26379, ['AUTH', 'hunter2']);
      await send(
        host,
        6379,
        ['AUTH', 'hunter2\n=== info\n["default"]\n"\u001b', 'worker'],
        ['AUTH', PASSWORD],
        ['ACL', 'SETUSER', 'worker', 'on', '>secret', '~bull:*', '+get'],
        ['AUTH', 'worker', 'secret'],
        ['GET', 'session:hunter2'],
        ['DBSIZE'],
      );
      const { output = '', code } = await status();
      const refusal = (details: object) =>
        expect.objectContaining({ ...details, address: expect.any(String), count: 1 });
      expect(JSON.parse(output).refusals).toHaveLength(4);
      expect(JSON.parse(output).refusals).toEqual(
        expect.arrayContaining([
          refusal({ user: 'default', reason: 'auth' }),
          refusal({ user: 'worker', reason: 'key', object: 'session:*' }),
          refusal({ user: 'worker', reason: 'command', object: 'dbsize' }),
        ]),
      );
      expect(output).not.toContain('hunter2');
      expect(code).toBe(before.code);
    }),
);
