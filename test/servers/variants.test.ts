import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Auth, RedisStorage, Tls } from '../../lib';
import { describeReport } from '../load';
import { Authority } from './certificates';
import { busybox, installedEngine } from './engines';
import { LocalRelease, type LocalReleaseProps, PASSWORD } from './release';

// Each kind of release on another engine, so that every engine plays what depends on the formats of its answers and files.

interface Variant extends Omit<LocalReleaseProps, 'engine'> {
  readonly name: string;
  readonly engine: string;
  /** Whether a member that crashed or stopped has its data when it comes back. @default true */
  readonly persistent?: boolean;
}

const VARIANTS: Variant[] = [
  {
    name: 'without a password, five members',
    engine: 'redis-7.0',
    redis: { auth: Auth.none(), members: 5 },
  },
  {
    name: 'with users and TLS',
    engine: 'redis-8.0',
    redis: {
      auth: Auth.acl({ users: [{ name: 'shop', keys: ['load:*'] }] }),
      tls: Tls.fromSecret('redis-tls', { acceptRemoteCodeExecution: true }),
    },
    ...withCertificates({ username: 'shop', password: PASSWORD }),
  },
  {
    name: 'with snapshots only, and busybox as the Alpine images have it',
    engine: 'redis-8.2',
    redis: { redisConfig: { appendonly: false, save: '3600 1' } },
    programs: busybox(),
  },
  {
    name: 'with the data in the pod',
    engine: 'redis-8.6',
    redis: { storage: RedisStorage.emptyDir({ sizeLimit: '8Gi' }) },
    persistent: false,
  },
  {
    name: 'with questions to Sentinel without a password',
    engine: 'valkey-8.1',
    redis: { auth: Auth.fromSecret('redis', { passwordlessDiscovery: true }) },
  },
  {
    name: 'as a cache without persistence, with disabled commands',
    engine: 'valkey-9.1',
    redis: {
      redisConfig: { appendonly: false, 'rename-command KEYS': '""', 'rename-command DEBUG': '""' },
    },
    persistent: false,
  },
];

describe.each(VARIANTS)(
  '$engine $name',
  ({ name, engine: engineName, persistent = true, ...props }) => {
    test('survives a stop and a crash of the master, and of all pods', async () => {
      const engine = installedEngine(engineName);
      if (engine === undefined)
        throw new Error(
          `${engineName} is not here: TEST_ENGINES="${engineName}=/folder" names its programs`,
        );
      const release = new LocalRelease({ engine, ...props });
      try {
        release.start();
        const first = await release.settled();
        const load = await release.load();
        await load.steady();
        await release.restart(first);
        await load.steady();
        const second = await release.settled();
        expect(second).not.toBe(first);
        release.pod(second).container('redis').signal('KILL');
        await load.steady();
        const third = await release.settled();
        if (persistent) {
          const all = release.pods.map((_, ordinal) => ordinal);
          await Promise.all(all.map((ordinal) => release.stop(ordinal)));
          release.start();
          await load.steady();
          expect(await release.settled()).toBe(third); // Sentinel remembers it
        }
        const report = await load.finish();
        process.stderr.write(`figure: ${engineName}: ${describeReport(name, report)}\n`);
        expect(Math.max(...report.lostPerWriter)).toBeLessThanOrEqual(1);
      } catch (error) {
        process.stderr.write(`${engineName} ${name} failed: ${error}\n${release.logs()}\n`);
        throw error;
      } finally {
        await release.close();
      }
    }, 180_000);
  },
);

function withCertificates(client: {
  username: string;
  password: string;
}): Pick<Variant, 'secrets' | 'client'> {
  const authority = new Authority(mkdtempSync(join(tmpdir(), 'authority-')));
  return {
    secrets: {
      redis: {
        'internal-password': 'of the release itself',
        'exporter-password': 'of the exporter',
        'shop-password': client.password,
      },
      'redis-tls': { ...authority.sign({ name: 'redis.shop.svc', serial: 1 }) },
    },
    client: { ...client, tls: authority.client('redis.shop.svc') },
  };
}
