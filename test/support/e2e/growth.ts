import { describeReport, Load, openReconnectingWriter } from '../load';
import { GENTLE } from './cli-session';
import type { SentinelRelease } from './sentinel-release';

export const ONE_SERVER = { members: 1 };
export const GROWN = { members: 3, proxy: {} };

/**
 * Grows a running server while clients write to the Service `redis-master`, and expects that no
 * acknowledged write is lost. Prints how long the writes stopped.
 *
 * @param apply starts the rollout
 */
export async function expectGrowth(
  release: SentinelRelease,
  name: string,
  apply: () => Promise<unknown>,
): Promise<void> {
  const password = atob(await release.field('secret/redis', '.data.redis-password')).trimEnd();
  const server = { host: await release.address('redis-master'), port: 6379 };
  const connection = { ...release.connection, server, password };
  const connect = () => openReconnectingWriter(server, connection);
  const loads = new Map<string, Load>();
  try {
    loads.set(
      'standing connections',
      await Load.start({ ...connection, ...GENTLE, workers: true }),
    );
    loads.set(
      'a connection for each write',
      await Load.start({ ...connection, ...GENTLE, connect }),
    );
    await release.available();
    await apply();
    await release.rolledOut();
    await release.locate();
    await release.settled();
    expect(release.connection.password).toBe(password);
    expect(await release.address('redis-master')).toBe(server.host);
    expect(await release.field('pod/redis-0', '.spec.containers[*].name')).toContain('sentinel');

    for (const [clients, load] of loads) {
      await load.steady({ deadlineMilliseconds: 120_000 });
      const report = await load.finish();
      process.stderr.write(`figure: ${describeReport(`${name}, ${clients}`, report)}\n`);
      expect(report.lost).toBe(0);
    }
  } finally {
    for (const load of loads.values()) await load.stop();
  }
}
