import { mkdtempSync, readdirSync, rmSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Auth, ClientAuthentication, Tls } from '../../../lib';
import { findLivenessCommand } from '../../support/liveness';
import { LOGGED } from '../../support/logged';
import { findCode } from '../../support/markdown';
import { Authority } from '../../support/servers/certificates';
import { busybox, requireEngine } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import { LocalShards } from '../../support/servers/shards';
import { AS_STRANGER, wrapPrograms } from '../../support/servers/storage';
import { enginesForTier } from '../../support/tier';

// Guards of a RedisCluster whose effect only a real server shows.

test('a new member is held back, and admits no replica and no application as admin', async () => {
  const release = new LocalShards({
    engine: requireEngine('valkey-9.1'),
    redis: { auth: Auth.acl() },
    secrets: {
      redis: { 'internal-password': 'own', 'redis-password': 'a', 'exporter-password': 'e' },
    },
    client: { password: 'own' },
  });
  release.startManager = () => {}; // it would give the member a place
  const call = (line: string) => {
    const [command, ...words] = line.split(' ');
    return release.ask(0, (redis) => redis.call(command, ...words), { commandTimeout: 60_000 });
  };
  try {
    release.start(0);
    await until('the server', 60, () => call('PING'));
    expect(await call('CLUSTER NODES')).toMatch(
      /^\w+ \S+:6379@16379\S* myself,master,nofailover - /,
    );
    await expect(call('AUTH replica own')).rejects.toThrow('WRONGPASS');
    expect(await call('CONFIG GET masteruser')).toContain('replica');
    expect(await call('CONFIG GET cluster-allow-replica-migration')).toContain('no');
    for (const user of ['app', 'exporter'])
      for (const command of ['RESET', 'FAILOVER', 'FORGET a', 'MEET a 1', 'DELSLOTS 1'])
        expect(await call(`ACL DRYRUN ${user} CLUSTER ${command}`)).toMatch(/no permissions/);
  } finally {
    await release.close();
  }
}, 120_000);

test('with client certificates, a renewal with the wrong key fails no probe or script', async () => {
  const authority = new Authority(mkdtempSync(join(tmpdir(), 'authority-')));
  const [first, second] = [1, 2].map((serial) => authority.sign({ name: 'redis', serial }));
  const clientAuthentication = ClientAuthentication.OPTIONAL;
  const release = new LocalShards({
    engine: requireEngine('valkey-9.1'),
    redis: { auth: Auth.none(), tls: Tls.fromSecret('redis-tls', { clientAuthentication }) },
    secrets: { 'redis-tls': { ...first } },
    client: { tls: authority.client('redis') },
  });
  release.startManager = () => {};
  try {
    release.start(0);
    await until('the server', 60, () => release.ask(0, (redis) => redis.ping()));
    const container = release.pod(0).container('redis');
    release.changeSecret('redis-tls', { ...second, 'tls.key': first['tls.key'] });
    await until('a report', 60, () => container.log.includes(LOGGED.certificateNotLoaded));
    expect(await container.exec(findLivenessCommand(container))).toMatchObject({ code: 0 });
    expect((await container.exec(['sh', '/etc/redis/cli.sh', 'PING'])).output).toContain('PONG');
  } finally {
    await release.close();
  }
}, 120_000);

test('a member refuses a volume on which it cannot record the age of its data', async () => {
  const programs = wrapPrograms(['touch'], AS_STRANGER);
  const release = new LocalShards({ engine: requireEngine('valkey-9.1'), programs });
  release.startManager = () => {};
  try {
    release.start(0);
    const redis = release.pod(0).container('redis');
    await until('a failed start', 30, () => redis.restarts > 0);
    expect(redis.log).toMatch(/chmod.*\n.* ended with 126/);
  } finally {
    await release.close();
  }
});

describe.each(
  enginesForTier(
    { engine: 'valkey-9.1', hasBusyBox: true },
    { engine: 'redis-8.8', hasBusyBox: false },
  ),
)('$engine, without nodes.conf:', ({ engine, hasBusyBox }) => {
  let release: LocalShards;
  beforeEach(() => {
    const programs = hasBusyBox ? busybox() : undefined;
    release = new LocalShards({ engine: requireEngine(engine), programs });
  });
  afterEach(() => release.close());

  const nodesConf = (number: number) => join(release.dataDirectory(number), 'nodes.conf');

  test.each([
    { place: 'append-only file', isRewritten: false, lose: truncateSync },
    { place: 'snapshot', isRewritten: true, lose: rmSync },
  ])('a member with one key in its $place does not start', async ({ isRewritten, lose }) => {
    release.startManager = () => {};
    release.start(0);
    await release.awaitStartOrHalt(0);
    await release.ask(0, (redis) => redis.cluster('ADDSLOTSRANGE', 0, 16_383));
    await until('a write', 60, () => release.ask(0, (redis) => redis.set('a', 'b')));
    if (isRewritten) {
      await release.ask(0, (redis) => redis.bgrewriteaof());
      const readInfo = () => release.ask(0, (redis) => redis.info('persistence'));
      await until('the rewrite', 60, async () =>
        /aof_rewrite_in_progress:0/.test(await readInfo()),
      );
    }
    await release.crash(0);
    lose(nodesConf(0));
    release.start(0);
    expect(await release.awaitStartOrHalt(0)).toBe('halted');
    expect(release.pod(0).container('redis').log).toContain(LOGGED.lostIdentity);
  });

  /** Runs a step of "Recover a shard's keys" for the first member, without a cluster. */
  async function runRecoveryStep(text: string): Promise<string> {
    const kubectl = `kubectl() {
      if [ "$3" = exec ]; then shift 7; "$@"; else echo "$3 $4"; fi
    }`;
    const step = findCode('docs/how-to/operate-shards.md', 'sh', text);
    const forOnePod = step.replace('cache-shard1-0 cache-shard1-1', 'pod');
    const script = `cd /run/redis\n${kubectl}\n${forOnePod}`;
    return (await release.pod(0).container('redis').exec(['sh', '-c', script])).output;
  }

  test("the guide's recovery touches a member's files only once it has no identity", async () => {
    const listFiles = () => readdirSync(release.dataDirectory(0));
    release.startManager = () => {};
    release.start(0);
    await release.awaitStartOrHalt(0);
    await release.ask(0, (redis) => redis.cluster('ADDSLOTSRANGE', 0, 16_383));
    await until('a write', 60, () => release.ask(0, (redis) => redis.set('a', 'b')));

    expect(await runRecoveryStep('kept.')).not.toContain('delete pod');
    expect(listFiles()).toContain('appendonlydir');
    await runRecoveryStep('keys.rdb');
    expect(listFiles()).not.toContain('keys.rdb');

    await release.crash(0);
    truncateSync(nodesConf(0));
    release.start(0);
    expect(await release.awaitStartOrHalt(0)).toBe('halted');
    await runRecoveryStep('keys.rdb');
    expect(listFiles()).toContain('keys.rdb');
    expect(await runRecoveryStep('kept.')).toContain('delete pod');
    expect(listFiles()).not.toContain('appendonlydir');
  });

  test('an install that has no keys yet starts over', async () => {
    release.start();
    await release.settled();
    await Promise.all(release.numbers.map((number) => release.crash(number)));
    for (const number of release.numbers) truncateSync(nodesConf(number));
    release.start();
    await release.settled();
  });
});

test('a replica that has just started answers no read with old data', async () => {
  const release = new LocalShards({ engine: requireEngine('valkey-9.1') });
  const key = 'b'; // in slot 3300, which the first shard has
  const read = (number: number) =>
    release
      .ask(number, (redis) => redis.readonly().then(() => redis.get(key)))
      .catch(({ message }) => message);
  try {
    release.start();
    const [master] = await release.settled();
    const [replica] = release.shard(0).filter((number) => number !== master);
    await release.ask(master, (redis) => redis.set(key, 'old'));
    await until('the old value', 30, async () => (await read(replica)) === 'old');
    await release.ask(master, (redis) => redis.acl('SETUSER', 'replica', '-psync', '-sync'));
    await release.ask(master, (redis) => redis.call('CLIENT', 'KILL', 'TYPE', 'replica'));
    expect(await read(replica)).toBe('old'); // it has been in sync

    await release.stop(replica);
    await release.ask(master, (redis) => redis.set(key, 'new'));
    release.start(replica);
    await until('an answer', 60, async () => /^(old|MASTERDOWN)/.test(await read(replica)));
    expect(await read(replica)).toMatch(/^MASTERDOWN/);
  } finally {
    await release.close();
  }
}, 180_000);
