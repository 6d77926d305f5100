// One server grows to three members and a proxy, in the order in which Kubernetes rolls it out.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Auth, ClientAuthentication, type RedisProps, RedisStorage, Tls } from '../../../lib';
import {
  type Address,
  describeReport,
  field,
  openPlainWriter,
  openReconnectingWriter,
} from '../../support/load';
import { LOGGED } from '../../support/logged';
import { notRun } from '../../support/not-run';
import { Authority } from '../../support/servers/certificates';
import { programFolder, TLS_ENGINE } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import { type LocalRelease, type LocalReleaseProps, PASSWORD } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';

interface Variant extends Omit<LocalReleaseProps, 'engine'> {
  readonly name: string;
  readonly engine: string;
  /** Whether the replicas are far behind when the old pod is deleted. */
  readonly lags: boolean;
}

const NO_PERSISTENCE: RedisProps = {
  storage: RedisStorage.emptyDir(),
  redisConfig: { appendonly: 'no', save: '""' },
};

const folder = mkdtempSync(join(tmpdir(), 'growth-'));
afterAll(() => rmSync(folder, { recursive: true }));
const authority = new Authority(folder);
const SERVER_NAME = 'redis-master.shop.svc';

const VARIANTS: Variant[] = [
  {
    name: 'on a PVC, with users and client certificates',
    engine: TLS_ENGINE,
    lags: false,
    redis: {
      auth: Auth.acl({ users: [{ name: 'shop', keys: ['*'] }] }),
      tls: Tls.fromSecret('redis-tls', { clientAuthentication: ClientAuthentication.REQUIRED }),
    },
    client: { password: PASSWORD, tls: authority.client(SERVER_NAME) },
    secrets: {
      redis: {
        'internal-password': PASSWORD,
        'proxy-password': `${PASSWORD}2`,
        'exporter-password': '3',
        'shop-password': '4',
      },
      'redis-tls': { ...authority.sign({ name: SERVER_NAME, serial: 1 }) },
    },
  },
  {
    name: 'without persistence, while the replicas lag',
    engine: 'redis-8.2',
    lags: true,
    redis: NO_PERSISTENCE,
  },
];

/** Writes of 1 kB, which take a throttled replica longer than Redis itself would wait for it. */
const BURST = 16_000;
const THROTTLED_MEGABITS = 10;

/** Starts what the new manifests add, and waits until Kubernetes would replace the old pod. */
async function addMembers(release: LocalRelease, props?: RedisProps): Promise<void> {
  release.apply({ ...props, members: 3, proxy: {} });
  release.start(1, 2);
  release.runProxy();
  const areReady = async () => (await release.probe(1)) && (await release.probe(2));
  await until('the new members are ready', 90, areReady, () => release.logs(), 250);
}

/** Writes so much that the replicas fall behind, and proves that they did. */
async function outrunReplicas(release: LocalRelease): Promise<void> {
  release.network.throttle(1, THROTTLED_MEGABITS);
  release.network.throttle(2, THROTTLED_MEGABITS);
  expect(await release.burst(0, BURST)).toBe(BURST);
  const info = await release.ask(0, (redis) => redis.info('replication'));
  const offsets = [...info.matchAll(/,offset=(\d+)/g)].map(([, offset]) => Number(offset));
  const lag = Number(field(info, 'master_repl_offset')) - Math.max(...offsets);
  expect(offsets).toHaveLength(2);
  expect(lag).toBeGreaterThan((BURST * 1000) / 2);
}

async function expectGrowth(release: LocalRelease, { name, lags, redis }: Variant): Promise<void> {
  const { connection } = release;
  const server: Address = { host: release.network.address(0), port: 6379 };
  const proxy: Address = { host: release.proxyAddress, port: 6379 };
  await release.ask(0, (client) => client.set('before', 'growth'));
  const standing = await release.load({
    server: proxy,
    writers: 1,
    connect: () => openPlainWriter(server, { ...connection, isPatient: true }),
  });

  await addMembers(release, redis);
  // From here on, the Service sends new connections to the old pod or to a proxy.
  const reconnecting = await release.load({
    server: proxy,
    writers: 1,
    workers: true,
    connect: () => openReconnectingWriter(proxy, connection),
  });
  await Promise.all([standing.steady(), reconnecting.steady()]);
  expect(await release.masters()).toEqual([0]);
  expect(standing.ledger.errorKinds).toEqual({});

  if (lags) await outrunReplicas(release);
  const oldServer = release.pod(0).container('redis');
  await release.stop(0);
  if (lags) expect(oldServer.log).toContain(LOGGED.rejectingWrites);
  // The Service would never send this client to the new pod, which has the same address here.
  await standing.stop();
  if (redis?.storage !== undefined) await release.loseVolume(0);
  release.start(0);
  await reconnecting.steady({ deadlineMilliseconds: 90_000 });
  const master = await release.settled(120);

  const report = await reconnecting.finish();
  process.stderr.write(`figure: ${describeReport(`growth ${name}`, report)}\n`);
  expect(report.lost).toBe(0);
  expect((await standing.finish()).lost).toBe(0);
  expect(await release.masters()).toEqual([master]);
  for (const member of release.numbers) {
    expect(await release.ask(member, (client) => client.get('before'))).toBe('growth');
    const burst = await release.ask(member, (client) => client.keys('burst:*'));
    expect(burst.length).toBe(lags ? BURST : 0);
  }
}

const programs = process.env.TEST_HAPROXY
  ? dirname(process.env.TEST_HAPROXY)
  : programFolder('haproxy');
if (programs === undefined)
  notRun('growth: install haproxy 3.2, or name the program by TEST_HAPROXY=/folder/haproxy');
else
  test.each(VARIANTS)('one server grows without losing a write: $name', (variant) => {
    const { engine, secrets, client } = variant;
    const redis = { ...variant.redis, members: 1 };
    return withRelease(engine, { programs, redis, secrets, client }, (release) =>
      expectGrowth(release, variant),
    );
  });
