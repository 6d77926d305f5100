import { dirname } from 'node:path';
import { Auth, EnvStyle, Redis, type RedisProps, Tls } from '../../../lib';
import { createChart } from '../../support';
import {
  type ClientProgram,
  install,
  installJava,
  missingTools,
  PROGRAMS,
} from '../../support/clients/programs';
import { Running, readDenials, resolveEnv } from '../../support/clients/running';
import { folder as clients } from '../../support/language-packages';
import { notRun } from '../../support/not-run';
import { Authority } from '../../support/servers/certificates';
import { installedEngine, TLS_ENGINE } from '../../support/servers/engines';
import { TEST_HOST } from '../../support/servers/network';
import { until } from '../../support/servers/poll';
import { LocalRelease, PROXY } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';

// The clients of common frameworks, each with a user of its own: all write to one release, whose
// master stops, crashes, and loses its node. The table in docs/reference/clients.md says what
// they need.

const settings: RedisProps = {
  proxy: {},
  auth: Auth.acl({ users: PROGRAMS.map(({ name, user }) => ({ name, ...user })) }),
  redisConfig: { 'notify-keyspace-events': 'gxE' }, // the sessions of Spring
};
const names = ['internal', 'exporter', 'proxy', ...PROGRAMS.map(({ name }) => name)];
// In a URL, a password has letters and digits only.
const inUrl = new Set(PROGRAMS.flatMap(({ name, proxy }) => (proxy ? [name] : [])));
const secrets = {
  redis: Object.fromEntries(
    names.map((name) => [`${name}-password`, inUrl.has(name) ? `${name}1` : `${name}: /+@#%`]),
  ),
};

/** All programs start at once, and on a busy machine, Spring alone needs over a minute. */
const START_SECONDS = 300;

type Fault = 'stop' | 'crash' | 'node';

const engine = installedEngine('redis-8.6');
const haproxy = process.env.TEST_HAPROXY;
const missing = [
  ...missingTools(),
  ...(engine ? [] : ['redis 8.6']),
  ...(haproxy ? [] : ['haproxy, by TEST_HAPROXY']),
];

if (engine === undefined || haproxy === undefined || missing.length > 0)
  notRun(`the clients of frameworks: install ${missing.join(', ')}`);
else {
  let release: LocalRelease;
  let running: Running[];
  let electionsInStop: number;
  const longest = new Map<string, Record<Fault, number>>();

  function envStyle({ proxy, spring }: ClientProgram): EnvStyle {
    if (proxy) return EnvStyle.HOST;
    return spring ? EnvStyle.SPRING : EnvStyle.SENTINEL;
  }

  /** The variables of `connection.env()`, with addresses of this machine. */
  function environment(
    program: ClientProgram,
    of = release,
    redis = settings,
  ): Record<string, string> {
    const style = envStyle(program);
    const chart = createChart('shop');
    // With a proxy, Spring would get its host instead of the Sentinels.
    const props = program.proxy ? redis : { ...redis, proxy: undefined };
    const { connection } = new Redis(chart, 'redis', props);
    const url = style === EnvStyle.HOST ? true : undefined;
    const env = connection.env({ user: program.name, style, url });
    const address = (text: string) =>
      text
        .replaceAll('redis-master.shop.svc', of.proxyAddress)
        .replaceAll(/redis-(\d)\.shop\.svc/g, (_, ordinal) => of.network.address(Number(ordinal)));
    return resolveEnv(env, of, address);
  }

  const denials = new Set<string>();
  async function noteDenials(): Promise<void> {
    for (const denial of await readDenials(release, 6379, 26379)) denials.add(denial);
  }

  /** Breaks something while all write, and notes the longest pause of each. */
  async function injectFault(what: Fault, fault: (master: number) => Promise<void>): Promise<void> {
    await noteDenials();
    for (const each of running) each.longest = 0;
    const master = await release.settled();
    const runId = await release.runId(master);
    await fault(master);
    await Promise.all(running.map((each) => each.writes()));
    expect(await release.runId(await release.settled())).not.toBe(runId);
    await noteDenials();
    for (const { program, longest: pause } of running)
      longest.set(program.name, { ...longest.get(program.name), [what]: pause } as never);
  }

  beforeAll(async () => {
    install(clients);
    installJava(clients);
    release = new LocalRelease({
      engine,
      programs: dirname(haproxy),
      redis: settings,
      secrets,
      client: { username: 'default', password: secrets.redis['internal-password'] },
    });
    release.start();
    release.runProxy();
    await release.settled();
    running = PROGRAMS.map((program) => new Running(clients, program, environment(program)));
    await Promise.all(running.map((each) => each.writes(START_SECONDS)));
    const { elections } = release;
    await injectFault('stop', (master) => release.restart(master));
    electionsInStop = release.elections - elections;
  });

  afterAll(async () => {
    for (const each of running ?? []) each.end();
    await release?.close();
  });

  describe.each(PROGRAMS.map((program, index) => ({ name: program.name, program, index })))(
    '$name',
    ({ program, index }) => {
      test('writes again after a planned stop', () => {
        if (running[index].failure) throw running[index].failure;
        expect(electionsInStop).toBe(0);
      });

      if (!program.key && !program.work) return; // its sessions and messages don't last

      test('loses nothing', async () => {
        const { wrote, did } = running[index];
        const key = program.key;
        if (key) {
          const found = await release.ask(await release.settled(), (redis) =>
            Promise.all(wrote.map((n) => redis.exists(key(n)))),
          );
          expect(wrote.filter((_, at) => found[at] === 0)).toEqual([]);
        } else {
          const missing = () => wrote.filter((n) => !did.has(n));
          await until('all jobs are done', 60, async () => missing().length === 0).catch(
            () => undefined,
          );
          const { readWaitingJobs } = program;
          if (readWaitingJobs === undefined) return expect(missing()).toEqual([]);
          const master = await release.settled();
          let lost = missing();
          // The worker goes on meanwhile, so a job can be on its way: neither in redis nor done.
          await until('each job is found', 10, async () => {
            const inRedis = await release.ask(master, readWaitingJobs);
            lost = lost.filter((n) => !inRedis.has(n) && !did.has(n));
            return lost.length === 0;
          }).catch(() => undefined);
          // One job can be lost between redis and the worker: see docs/reference/clients.md.
          expect(lost.length).toBeLessThanOrEqual(1);
        }
      });
    },
  );

  const named = (name: string) => running[PROGRAMS.findIndex((program) => program.name === name)];

  test('Spring gets the events of expired sessions from the new master', async () => {
    const before = named('spring').errors.length;
    await until('an event', 60, () => /^expired /m.test(named('spring').errors.slice(before)));
  });

  test('the dashboard of BullMQ shows the queue and the new master', async () => {
    const address = /dashboard at (\S+)/.exec(named('bullmq').errors)?.[1];
    const page = async (path: string) => (await fetch(`${address}/api/${path}`)).json();
    expect(await page('queues?activeQueue=jobs')).toMatchObject({ queues: [{ name: 'jobs' }] });
    expect(await page('redis/stats')).toMatchObject({ version: expect.stringMatching(/^8\.6/) });
  });

  test('Spring Boot writes with TLS', async () => {
    const program = PROGRAMS.find(({ spring }) => spring) as ClientProgram;
    const tls = new Authority(clients).sign({ name: 'redis.shop.svc', serial: 1 });
    const redis = { ...settings, proxy: undefined, tls: Tls.fromSecret('redis-tls') };
    const client = {
      username: 'default',
      password: secrets.redis['internal-password'],
      tls: { ca: tls['ca.crt'], servername: 'redis.shop.svc' },
    };
    await withRelease(
      TLS_ENGINE,
      { redis, client, secrets: { ...secrets, 'redis-tls': { ...tls } } },
      async (encrypted) => {
        const each = new Running(clients, program, environment(program, encrypted, redis));
        await each.writes(START_SECONDS);
        each.end();
        if (each.failure) throw each.failure;
      },
    );
  });

  test('no user lacks a right', () => {
    expect([...denials]).toEqual([]);
  });

  test('each writes again after a crash', async () => {
    await injectFault('crash', (master) => release.killRedis(master));
    for (const { failure } of running) if (failure) throw failure;
  });

  test('each writes again after the node of the master is lost', async () => {
    await injectFault('node', async (master) => {
      const others = [0, 1, 2, TEST_HOST].filter((other) => other !== master);
      release.network.cut(master, [...others, PROXY]);
      await Promise.all(running.map((each) => each.writes()));
      release.network.heal();
    });
    for (const [name, { stop, crash, node }] of longest)
      process.stderr.write(
        `figure: ${name}: no write for ${[stop, crash, node].map(Math.round)} ms after a ` +
          'planned stop, a crash, the loss of a node\n',
      );
    for (const { failure } of running) if (failure) throw failure;
  });
}
