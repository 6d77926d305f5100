// Ordinary traffic that a stock server takes, from libraries with their default settings.

import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Redis } from 'ioredis';
import { python } from '../clients/programs';
import { root } from '../releases';
import { runWith } from '../run';
import { type LocalRelease, PASSWORD } from '../servers/release';
import { withMemoryLimits } from '../servers/with-release';

/** Only tells a hang from a slow machine. */
const DEADLINE_MS = 240_000;
const EXAMPLES = join(root, 'examples', 'clients');

export const ENGINES = ['redis-8.2', 'valkey-9.1'];

const folder = mkdtempSync(join(tmpdir(), 'traffic-'));

export function installRedisPy(): void {
  const versions = ['--constraint', join(EXAMPLES, 'requirements.txt')];
  runWith(folder, {}, 'python3', '-m', 'venv', 'venv');
  runWith(folder, {}, python, '-m', 'pip', 'install', ...versions, 'redis', 'rq==3.1.0');
}

export function installBullMq(): void {
  cpSync(join(EXAMPLES, 'package.json'), join(folder, 'package.json'));
  cpSync(join(__dirname, 'bullmq.mjs'), join(folder, 'bullmq.mjs'));
  runWith(folder, {}, 'npm', 'install', '--ignore-scripts', '--no-audit', '--no-fund');
}

/** The clients of one master. */
export class Application {
  private readonly clients: Redis[] = [];

  constructor(private readonly host: string) {}

  async connect(count: number, port = 6379): Promise<Redis[]> {
    const clients: Redis[] = [];
    while (clients.length < count) {
      const client = new Redis({ host: this.host, port, password: PASSWORD });
      this.clients.push(client.on('error', () => undefined));
      clients.push(client);
      // Fewer connect at once than the server's listen queue holds.
      if (clients.length % 100 === 0) await client.ping();
    }
    await Promise.all(clients.map((client) => client.ping()));
    return clients;
  }

  /** Web requests that arrive at once each count a visit and read a cached page. */
  async countVisits(requests: number, pageBytes: number): Promise<number> {
    const [client] = await this.connect(1);
    const page = 'x'.repeat(pageBytes);
    await client.set('page', page);
    const visit = async () => {
      const [, text] = await Promise.all([client.incr('visits'), client.get('page')]);
      expect(text === page).toBe(true);
    };
    await Promise.all(Array.from({ length: requests }, visit));
    return Number(await client.get('visits'));
  }

  /** Runs a function of redis_py.py. */
  runRedisPy(name: string, count: number): Promise<number> {
    return this.run(python, join(__dirname, 'redis_py.py'), name, String(count));
  }

  runBullMq(jobs: number): Promise<number> {
    return this.run('node', 'bullmq.mjs', String(jobs));
  }

  private async run(program: string, ...args: string[]): Promise<number> {
    const env = { ...process.env, REDIS_HOST: this.host, REDIS_PASSWORD: PASSWORD };
    const options = { cwd: folder, env, timeout: DEADLINE_MS };
    return Number((await promisify(execFile)(program, args, options)).stdout);
  }

  close(): void {
    for (const client of this.clients) client.disconnect();
  }
}

interface Setting {
  readonly memoryLimit: string;
  readonly members?: number;
  /** Whether the traffic is known to exceed the client buffers. */
  readonly mayEvict?: boolean;
}

/** Also fails if a client was disconnected, which a library may hide by repeating its commands. */
export function withApplication(
  engine: string,
  { memoryLimit, members = 1, mayEvict = false }: Setting,
  use: (application: Application, release: LocalRelease) => Promise<void>,
): Promise<void> {
  const redis = { members, resources: { redis: { memoryLimit } } };
  return withMemoryLimits(engine, { redis }, async (release) => {
    const host = release.network.address(await release.settled());
    const application = new Application(host);
    try {
      const deadline = sleep(DEADLINE_MS, 'it hangs', { ref: false });
      expect(await Promise.race([use(application, release), deadline])).toBeUndefined();
    } finally {
      application.close();
    }
    for (const port of members === 1 ? [6379] : [6379, 26379]) {
      const options = { connectTimeout: 30_000, commandTimeout: 30_000 };
      const stats = await release.askAt(host, port, (client) => client.info('stats'), options);
      if (!mayEvict) expect(stats).toContain('evicted_clients:0');
      expect(stats).toContain('client_output_buffer_limit_disconnections:0');
    }
    expect(release.failovers).toBe(0);
  });
}
