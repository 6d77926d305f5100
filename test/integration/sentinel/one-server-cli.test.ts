// The command line sends shell code to the pods, and one server has fewer scripts than a member.

import { redisCliCommand } from '../../../cli/release';
import { ONE_SERVER } from '../../support/cli/cluster';
import { runAgainst } from '../../support/cli/real-pods';
import { until } from '../../support/servers/poll';
import { withRelease } from '../../support/servers/with-release';

const WRITE_FAULTS = [
  ['CONFIG SET maxmemory 1', 'writes: OOM', 'CONFIG SET maxmemory 100mb'],
  ['CONFIG SET min-replicas-to-write 1', 'NOREPLICAS', 'CONFIG SET min-replicas-to-write 0'],
  ['CLIENT PAUSE 600000 WRITE', 'CLIENT UNPAUSE', 'CLIENT UNPAUSE'],
  ['CONFIG SET appendonly no', 'CONFIG SET appendonly yes', 'CONFIG SET appendonly yes'],
];

test('status and cli work with one server, and in the middle of its growth', async () => {
  await withRelease('redis-8.2', { redis: { members: 1 } }, async (release) => {
    const write = ['cli', '--', 'SET', 'greeting', 'hello'];
    expect((await runAgainst(release, ONE_SERVER, write)).code).toBe(0);
    const { output } = await runAgainst(release, ONE_SERVER, ['status']);
    expect(output).toMatch(/^failover +none/m);
    expect(output).toMatch(/^host +redis-master\./m);
    expect(output).toMatch(/^redis-0 +master +1 /m);
    expect(output).not.toMatch(/Not seen|sentinel/i);

    const send = (line: string) =>
      release
        .pod(0)
        .container('redis')
        .exec(redisCliCommand(...line.split(' ')));
    for (const [fault, reason, cure] of WRITE_FAULTS) {
      await send(fault);
      const givesReason = async () =>
        (await runAgainst(release, ONE_SERVER, ['status'])).output?.includes(reason);
      await until(`status says ${reason}`, 60, givesReason);
      await send(cure);
    }

    release.apply({ members: 3, proxy: {} });
    for (const ordinal of [1, 2]) release.start(ordinal);
    let text = '';
    const showsReplicas = async () => {
      text = (await runAgainst(release, {}, ['status'])).output ?? '';
      return text.match(/^redis-\d +replica +\d+ B +1 /gm)?.length === 2;
    };
    await until('status shows two replicas', 60, showsReplicas, () => text, 500);
    expect(text).toMatch(/^master +redis-0\nfailover +at risk: redis-0 has no Sentinel/m);
    expect(text).not.toMatch(/majority|agree|no longer has the address/);
    expect((await runAgainst(release, {}, write)).code).toBe(0);
  });
});
