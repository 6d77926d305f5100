import { ok, strictEqual } from 'node:assert';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { get as plainGet } from 'node:http';
import { get as encryptedGet } from 'node:https';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { Authority } from '../servers/certificates';
import {
  busybox,
  hasTls,
  type InstalledEngine,
  installedEngine,
  programFolder,
  requireEngine,
} from '../servers/engines';
import { runJob } from '../servers/job';
import { until } from '../servers/poll';
import { type LocalWorkloads, PASSWORD } from '../servers/workloads';
import { type Case, CLAIM, DIMENSIONS } from './cases';

const haproxy = process.env.TEST_HAPROXY && dirname(process.env.TEST_HAPROXY);
const programs = haproxy || programFolder('haproxy');
const exporterFolder = programFolder('redis_exporter');
const exporter = exporterFolder && join(exporterFolder, 'redis_exporter');

/** The choices, alone or in pairs, for which this machine lacks a program, and what it lacks. */
export function unavailableChoices(): { part: Partial<Case>; reason: string }[] {
  const engines = Object.keys(DIMENSIONS.engine) as Case['engine'][];
  const lacking = (reason: string, ...parts: Partial<Case>[]) =>
    parts.map((part) => ({ part, reason }));
  return [
    ...engines.flatMap((engine) => {
      const installed = installedEngine(engine);
      if (installed === undefined) return lacking(`no ${engine} in TEST_ENGINES`, { engine });
      if (hasTls(installed)) return [];
      return lacking(
        `${engine} is built without TLS`,
        { engine, tls: 'on' },
        { engine, tls: 'mutual' },
      );
    }),
    ...(programs ? [] : lacking('no haproxy', { proxy: 'on' })),
    ...(exporter
      ? []
      : lacking('no redis_exporter', { metrics: 'redis' }, { metrics: 'sentinel' })),
    ...(programFolder('rclone')
      ? []
      : lacking(
          'no rclone',
          { backup: 'on' },
          { restore: 'on' },
          { neighbour: 'same name' },
          { neighbour: 'same namespace' },
        )),
  ];
}

const SERVER_NAME = 'redis.shop.svc';

/** The application's user, in a release that has users. */
export const SHOP = { username: 'shop', password: `${PASSWORD} of the shop` };

/** What surrounds a release of any topology: its programs, Secrets and backup store. */
export class Setup {
  readonly folder = mkdtempSync(join(tmpdir(), 'matrix-'));
  readonly claims = { [CLAIM]: join(this.folder, CLAIM) };
  private readonly authority = new Authority(this.folder);
  private readonly certificate = this.authority.sign({ name: SERVER_NAME, serial: 1 });
  readonly engine: InstalledEngine;

  constructor(private readonly choices: Case) {
    this.engine = requireEngine(choices.engine);
    mkdirSync(this.claims[CLAIM]);
  }

  /** For a release whose test client has all rights. Its writers log in as applications do. */
  options() {
    const { auth, tls, image } = this.choices;
    return {
      engine: this.engine,
      programs: [image === 'alpine' && busybox(), programs].filter(Boolean).join(':'),
      exporter,
      secrets: {
        redis: {
          'redis-password': `${PASSWORD}\n`,
          'internal-password': PASSWORD,
          'shop-password': SHOP.password,
          'exporter-password': `${PASSWORD} of the exporter`,
          'proxy-password': `${PASSWORD} of the proxy`,
        },
        'redis-tls': { ...this.certificate },
      },
      client: {
        password: auth === 'none' ? undefined : PASSWORD,
        tls: tls === 'off' ? undefined : this.authority.client(SERVER_NAME),
      },
    };
  }

  async job(release: LocalWorkloads, component: 'backup' | 'restore', NAMESPACE = 'shop') {
    const options = { claims: this.claims, env: { NAMESPACE } };
    const { code, log } = await runJob(release, component, options);
    strictEqual(code, 0, `the ${component} failed:\n${log}`);
  }

  close(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** A scrape can time out on a busy machine, so it is repeated. */
export async function expectMetrics(release: LocalWorkloads, port: number): Promise<void> {
  await until(`redis_up at port ${port}`, 30, async () => {
    const metrics = await scrape(release, port);
    const relevantLines = metrics.match(/^.*(redis_up|scrape_error).*$/gm);
    ok(/^redis_up 1$/m.test(metrics), relevantLines?.join('\n'));
    return true;
  });
}

function scrape(release: LocalWorkloads, port: number): Promise<string> {
  const { tls } = release.client;
  const target = { host: release.network.address(0), port, path: '/metrics' };
  return new Promise((resolve, reject) => {
    const request = tls ? encryptedGet({ ...target, ...tls }) : plainGet(target);
    request.once('response', (response) => resolve(text(response))).once('error', reject);
  });
}
