import { setTimeout as sleep } from 'node:timers/promises';
import { type Address, type Credentials, field } from '../load';
import { asking } from '../load/topology';
import { until } from '../servers/poll';

/** A server at rest runs about 30 event loops a second, and one in a busy loop over 100,000. */
const MAX_LOOPS_PER_SECOND = 2000;

interface Server {
  readonly address: Address;
  readonly credentials: Credentials;
}

/**
 * Waits until no server is in a busy loop. Call it while no client writes.
 *
 * @throws if one stays busy, or does not count its event loops, as before Redis 7.2
 */
export async function waitForRest(servers: readonly Server[]): Promise<void> {
  let rates: number[] = [];
  const areAtRest = async () => {
    rates = await Promise.all(servers.map(measureLoopsPerSecond));
    return rates.every((rate) => rate < MAX_LOOPS_PER_SECOND);
  };
  const describe = () =>
    servers
      .map(({ address: { host, port } }, index) => `${host}:${port}: ${rates[index]} loops/s`)
      .join('\n');
  await until('every server is at rest', 60, areAtRest, describe);
}

function measureLoopsPerSecond({ address, credentials }: Server): Promise<number> {
  return asking(address, credentials, async (server) => {
    const count = async () => Number(field(await server.info('stats'), 'eventloop_cycles'));
    const before = await count();
    await sleep(1000);
    return (await count()) - before;
  });
}
