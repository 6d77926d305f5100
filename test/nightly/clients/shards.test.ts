import { Auth, RedisCluster, type RedisClusterProps, Tls } from '../../../lib';
import { createChart } from '../../support';
import { CLUSTER_PROGRAMS, install, missingTools } from '../../support/clients/programs';
import { Running, readDenials, resolveEnv } from '../../support/clients/running';
import { folder } from '../../support/language-packages';
import { askingCluster } from '../../support/load';
import { notRun } from '../../support/not-run';
import { Authority } from '../../support/servers/certificates';
import { installedEngine } from '../../support/servers/engines';
import { ShardsRun } from '../../support/servers/shards-run';

// Cluster clients of three languages, each with a user of its own and with TLS, write through a
// rolling update and a scale-out.

const SERVER_NAME = 'redis.shop.svc';
const redis: RedisClusterProps = {
  auth: Auth.acl({ users: CLUSTER_PROGRAMS.map(({ name, user }) => ({ name, ...user })) }),
  tls: Tls.fromSecret('redis-tls'),
};
const names = ['internal', 'exporter', ...CLUSTER_PROGRAMS.map(({ name }) => name)];
const passwords = Object.fromEntries(names.map((name) => [`${name}-password`, `${name}: /+@#%`]));

const engine = installedEngine('valkey-9.1');
const missing = [...missingTools('npm', 'python3', 'go'), ...(engine ? [] : ['valkey 9.1'])];

if (engine === undefined || missing.length > 0)
  notRun(`the cluster clients: install ${missing.join(', ')}`);
else {
  let run: ShardsRun;
  let running: Running[] = [];
  const denials = new Set<string>();

  beforeAll(async () => {
    install(folder);
    const certificate = new Authority(folder).sign({ name: SERVER_NAME, serial: 1 });
    const tls = { ca: certificate['ca.crt'], servername: SERVER_NAME };
    const client = { password: passwords['internal-password'], tls };
    const secrets = { redis: passwords, 'redis-tls': { ...certificate } };
    run = new ShardsRun({ engine, redis, secrets, client });
    const { release } = run;
    await run.start(700);

    const chart = createChart('shop');
    const { connection } = new RedisCluster(chart, 'redis', redis);
    const address = (text: string) => text.replace(SERVER_NAME, release.network.address(0));
    running = CLUSTER_PROGRAMS.map((program) => {
      const env = resolveEnv(connection.env({ user: program.name }), release, address);
      return new Running(folder, program, { ...env, REDIS_TLS_SERVERNAME: SERVER_NAME });
    });
    await Promise.all(running.map((each) => each.writes()));

    for (const event of [() => run.controller.restartAll(), () => run.resize(4)]) {
      for (const denial of await readDenials(release, 6379)) denials.add(denial);
      await event();
      await release.settled();
      await Promise.all(running.map((each) => each.writes()));
    }
    for (const denial of await readDenials(release, 6379)) denials.add(denial);
    for (const each of running) each.end();
  });

  afterAll(async () => {
    for (const each of running) each.end();
    await run?.release.close();
  });

  test.each(CLUSTER_PROGRAMS.map(({ name }, index) => ({ name, index })))(
    '$name loses no write, and waits for no election',
    async ({ name, index }) => {
      const { wrote, longest, errors, failedWrites, failure, program } = running[index];
      process.stderr.write(
        `figure: ${name}: ${wrote.length} writes, ${failedWrites} failed, longest pause ` +
          `${Math.round(longest)} ms\n${errors.slice(-500)}`,
      );
      if (failure) throw failure;
      const found = await askingCluster(run.release.connection, (cluster) =>
        Promise.all(wrote.map((n) => cluster.exists(program.key?.(n) ?? ''))),
      );
      expect(wrote.filter((_, at) => found[at] === 0)).toEqual([]);
      expect(run.release.elections).toBe(0);
    },
  );

  test('no user lacks a right', () => {
    denials.delete('replica: auth AUTH'); // that user is off until its server has its place
    expect([...denials]).toEqual([]);
  });
}
