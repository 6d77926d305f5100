// The promises of `RedisCluster`, each under writes and with old keys of every type.

import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { shellCommand } from '../../../cli/release';
import { FAIL_OVER } from '../../../cli/topology/cluster/switchover';
import type { RedisClusterProps } from '../../../lib';
import { requireEngine } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import type { LocalShards } from '../../support/servers/shards';
import { type Move, ShardsRun } from '../../support/servers/shards-run';
import { memberNumber } from '../../support/servers/workloads';
import { nightlyEngine } from '../../support/tier';

const [VALKEY, REDIS] = ['valkey-9.1', 'redis-8.8'];

/** Comes first in the pods' PATH. */
const programs = mkdtempSync(join(tmpdir(), 'programs-'));
afterEach(() => rmSync(join(programs, 'timeout'), { force: true }));
afterAll(() => rmSync(programs, { recursive: true }));

interface Options {
  /** The engines on which the integration tests run it. The nightly tests have the others. */
  readonly essentialOn?: readonly string[];
  readonly redis?: RedisClusterProps;
}

type Body = (run: ShardsRun) => Promise<unknown>;

/** The essential scenarios of both engines or, in a nightly job, all others of its engine. */
function selectEngines({ essentialOn = [] }: Options): readonly string[] {
  if (nightlyEngine === undefined) return essentialOn;
  return essentialOn.includes(nightlyEngine) ? [] : [nightlyEngine];
}

function scenario(name: string, options: Options, body: Body): void {
  for (const engine of selectEngines(options))
    test(`${engine}: ${name}`, () => runScenario(engine, options, body));
}

async function runScenario(engine: string, { redis }: Options, body: Body): Promise<void> {
  const run = new ShardsRun({ engine: requireEngine(engine), redis, programs });
  try {
    await run.start(3000);
    await body(run);
    expect(run.controller.mostOut).toBeLessThanOrEqual(1);
  } catch (error) {
    const title = expect.getState().currentTestName;
    process.stderr.write(`${title} failed: ${error}\n${run.release.logs(60)}\n`);
    throw error;
  } finally {
    await run.release.close();
  }
}

const server = (release: LocalShards, number: number) => release.pod(number).container('redis');

/** Kills the server alone. Its shell lives to see that. */
async function killServer(release: LocalShards, number: number): Promise<void> {
  const container = server(release, number);
  const { restarts } = container;
  process.kill(Number(container.serverProcessId()), 'SIGKILL');
  await until('the end of the container', 60, () => container.restarts > restarts);
}

/** The node ends, and is back after the servers could have elected another master. */
async function loseNode(release: LocalShards, number: number): Promise<void> {
  await release.crash(number);
  release.network.heal();
  await sleep(9000);
  release.start(number);
}

async function loseVolumes(release: LocalShards, ...numbers: number[]): Promise<void> {
  await Promise.all(numbers.map((number) => release.crash(number)));
  for (const number of numbers) await release.loseVolume(number);
  release.start(...numbers);
}

function editNodesConf(release: LocalShards, number: number, edit: (text: string) => string) {
  const file = join(release.folder, `data-${number}`, 'nodes.conf');
  writeFileSync(file, edit(readFileSync(file, 'utf8')));
}

describe('stops and crashes', () => {
  scenario('a rolling update loses nothing', { essentialOn: [VALKEY] }, async (run) => {
    await run.planned('rolling update', () => run.controller.restartAll());
    expect(run.release.elections).toBe(0);
  });

  scenario('a planned stop needs no manager, and no worker gets UNBLOCKED', {}, async (run) => {
    const { release } = run;
    const stop = async (masterByShard: number[]) => {
      const master = masterByShard[1];
      await release.manager.crash();
      await run.controller.replace(master);
      expect(await run.controller.isReady(master)).toBe(true);
      release.startManager();
    };
    await run.planned('planned stop', stop, { workers: true });
    expect(release.elections).toBe(0);
  });

  scenario('no worker gets UNBLOCKED in a `switchover`', {}, async (run) => {
    const switchOver = async ([master]: number[]) => {
      const [replica] = run.release.shard(0).filter((number) => number !== master);
      const { output } = await server(run.release, replica).exec(shellCommand(FAIL_OVER));
      expect(output).toContain('pause_ms=');
    };
    await run.planned('switchover', switchOver, { workers: true });
  });

  scenario('a master is killed, or loses its volume', { essentialOn: [VALKEY] }, async (run) => {
    const { release } = run;
    await run.crash('server killed', ([master]) => killServer(release, master));
    expect(release.elections).toBe(0);
    await run.crash('volume lost', (masterByShard) => loseVolumes(release, masterByShard[1]));
  });

  scenario('a master is force-deleted, or loses its node', {}, async (run) => {
    const { release } = run;
    await run.crash('forced deletion', async ([master]) => {
      await release.forceStop(master);
      release.start(master);
    });
    await run.crash('node lost', (masterByShard) => loseNode(release, masterByShard[1]));
    await run.crash('container killed', (masterByShard) => release.killRedis(masterByShard[2]));
  });

  scenario(
    'a master that hangs acknowledges no write once it is replaced',
    { essentialOn: [VALKEY] },
    (run) =>
      run.crash('hang', async ([master]) => {
        const { release } = run;
        const [replica] = release.shard(0).filter((number) => number !== master);
        const hung = Number(server(release, master).serverProcessId());
        const writeAcrossHang = async (redis: Redis) => {
          await redis.ping();
          process.kill(hung, 'SIGSTOP');
          const reply = redis.set('b', 'waiting').catch(String); // a key of the first shard
          await until('its successor', 90, async () => (await release.slots(replica)) > 0);
          await sleep(1000);
          if (existsSync(`/proc/${hung}`)) process.kill(hung, 'SIGCONT');
          return reply;
        };
        expect(await release.ask(master, writeAcrossHang, { commandTimeout: 120_000 })).not.toBe(
          'OK',
        );
      }),
  );

  scenario('a master that is busy for 2.8 s is kept', {}, async (run) => {
    const masters = await run.release.settled();
    const busy = server(run.release, masters[0]);
    await run.planned('busy master', async () => {
      process.kill(Number(busy.serverProcessId()), 'SIGSTOP');
      await sleep(2800);
      process.kill(Number(busy.serverProcessId()), 'SIGCONT');
    });
    expect([await run.release.settled(), busy.restarts]).toEqual([masters, 0]);
  });

  // The servers stop electing a replica ten of these after it has lost its link.
  const quick = { redis: { failover: { nodeTimeout: '2s' } } };

  /** Two masters end, and the second returns much later. */
  async function loseMostMasters(release: LocalShards, gone: number, returns: number) {
    await Promise.all([release.crash(gone), release.crash(returns)]);
    await sleep(35_000);
    release.start(returns);
  }

  scenario(
    'a replica is elected after a long outage',
    { ...quick, essentialOn: [REDIS] },
    async (run) => {
      const { release } = run;
      const [gone, returns] = await release.settled();
      const [replica] = release.shard(0).filter((number) => number !== gone);
      await loseMostMasters(release, gone, returns);
      await until(
        'a master for the first shard',
        60,
        async () => (await release.slots(replica)) > 0,
      );
      release.start(gone);
      await run.expectOldKeys();
    },
  );

  const WAYS_TO_FALL_BEHIND = {
    'was cut off': (release: LocalShards, replica: number) =>
      release.network.cut(
        replica,
        release.numbers.filter((number) => number !== replica),
      ),
    'had no link': (release: LocalShards, replica: number) =>
      release.ask(replica, async (redis) => {
        await redis.config('SET', 'masteruser', 'nobody');
        await redis.call('CLIENT', 'KILL', 'TYPE', 'master');
      }),
  };

  for (const [way, fallBehind] of Object.entries(WAYS_TO_FALL_BEHIND))
    scenario(`a replica that ${way} before a long outage is not elected`, quick, async (run) => {
      const { release } = run;
      const [gone, returns] = await release.settled();
      const [replica] = release.shard(0).filter((number) => number !== gone);
      await fallBehind(release, replica);
      await sleep(12_000);
      await release.ask(gone, (redis) => redis.set('b', 'newer'));
      const outage = loseMostMasters(release, gone, returns);
      await sleep(20_000);
      release.network.heal();
      await outage;
      await sleep(25_000); // several rounds of the manager, with most masters back
      expect(await release.slots(replica)).toBe(0);
      await release.ask(replica, (redis) => redis.config('SET', 'masteruser', 'replica'));
      release.start(gone);
      const [master] = await release.settled();
      expect(await release.ask(master, (redis) => redis.get('b'))).toBe('newer');
    });

  scenario('all pods are deleted, or killed', {}, async (run) => {
    const { release } = run;
    await run.planned('all pods deleted', () => run.controller.kubectl('delete', 'pods'));
    await run.crash('all pods killed', async () => {
      await Promise.all(release.numbers.map((number) => release.crash(number)));
      release.start();
    });
  });

  // With this `timeout`, read_state gets the server's very first INFO after loading. Valkey's
  // says role:master. Redis's was not seen to, so there this only tests the order of the restarts.
  const eagerTimeout = `#!/bin/sh
    case $* in *'-h 127.0.0.1')
      read -r info
      (shift; "$@" -r -1 $info) | sed -n '/^loading:0/,$ { p; /^repl_backlog_histlen/q; }' ;;
    esac
    exec /usr/bin/timeout "$@"`;
  const loadsSlowly = { redis: { redisConfig: { 'key-load-delay': 100 } } };
  scenario('a replica that stops first and starts first does not win', loadsSlowly, (run) =>
    run.planned('a shard restarts', async ([master]) => {
      const { release } = run;
      const [replica] = release.shard(0).filter((number) => number !== master);
      // A server that loads answers once in 1,024 commands. The key belongs to the first shard.
      const script = "for i = 1, 25000 do redis.call('INCR', KEYS[1]) end";
      await release.ask(master, (redis) => redis.eval(script, 1, 'b'));
      await release.stop(replica);
      await release.stop(master);
      writeFileSync(join(programs, 'timeout'), eagerTimeout, { mode: 0o755 });
      release.start(replica);
      await until('its reconcile.sh has read the state', 60, () =>
        release.ask(replica, async (redis) => /user replica on/.test(`${await redis.acl('LIST')}`)),
      );
      // The running shells remember the path, so the file must stay.
      writeFileSync(join(programs, 'timeout'), '#!/bin/sh\nexec /usr/bin/timeout "$@"');
      release.start(master);
    }),
  );

  // The Services are new, so the volumes know only addresses that are gone, or are another's now.
  scenario('a reinstall finds its data', { essentialOn: [REDIS] }, async (run) => {
    const { release } = run;
    const [late, other] = await release.settled();
    await release.manager.crash();
    await Promise.all(release.numbers.map((number) => release.crash(number)));
    const address = (number: number) => release.network.address(number);
    const former = new Map(
      release.numbers.map((each) => [address(each), address(each === late ? other : each + 50)]),
    );
    for (const number of release.numbers)
      editNodesConf(release, number, (text) =>
        text.replace(/\d+\.\d+\.\d+\.\d+/g, (host) => former.get(host) ?? host),
      );
    release.start(...release.numbers.filter((number) => number !== late));
    release.startManager();
    await sleep(15_000); // long enough for its replica to be elected with the wrong data
    release.start(late);
    await run.expectOldKeys();
  });

  scenario('all masters are killed at once, and one loses its volume', {}, (run) =>
    run.crash('all masters killed', async ([first, ...others]) => {
      await Promise.all([
        loseVolumes(run.release, first),
        ...others.map((number) => run.release.crash(number)),
      ]);
      run.release.start();
    }),
  );

  scenario('a master loses its volume while its replica is down', {}, (run) =>
    run.crash('volume lost, replica down', async ([master]) => {
      const [replica] = run.release.shard(0).filter((number) => number !== master);
      await Promise.all([run.release.crash(replica), loseVolumes(run.release, master)]);
      await sleep(3000);
      run.release.start(replica);
    }),
  );

  // It served alone, as a cluster of its own, and the writes that it took were lost.
  scenario('a master with an empty nodes.conf takes no write', { essentialOn: [VALKEY] }, (run) =>
    run.crash('nodes.conf lost', async ([master]) => {
      const { release } = run;
      const [replica] = release.shard(0).filter((number) => number !== master);
      await release.crash(master);
      editNodesConf(release, master, () => '');
      release.start(master);
      expect(await release.awaitStartOrHalt(master)).toBe('halted');
      await until('its successor', 90, async () => (await release.slots(replica)) > 0);
      await loseVolumes(release, master); // as the runbook says
    }),
  );

  // Until the node timeout, a Redis replica does not know that its master is gone. Valkey tells it.
  const patient = { redis: { failover: { nodeTimeout: '30s' } } };
  scenario('a replica does not follow the empty successor of its master', patient, async (run) => {
    const { release } = run;
    const [master] = await release.settled();
    const replica = master === 0 ? 1 : 0;
    release.network.cut(master, [replica]);
    await loseVolumes(release, master);
    const { id } = await until('its server', 60, () => release.self(master));
    const hasHeard = async () => {
      const nodes = `${await release.ask(replica, (redis) => redis.cluster('NODES'))}`;
      return nodes.includes(id) || nodes.includes('myself,master');
    };
    await until('the replica hears of it', 90, hasHeard);
    await sleep(8000); // some rounds of the manager
    release.network.heal();
    await run.expectOldKeys();
  });

  scenario('a server that hangs before it is ready is restarted', {}, (run) =>
    run.planned('hang at the start', async () => {
      const { release } = run;
      const replica = memberNumber(0, 1);
      await release.stop(replica);
      release.network.cut(replica, [0]); // it can't become ready
      release.start(replica);
      await until('its server', 60, () => release.self(replica));
      server(release, replica).signal('STOP');
      release.network.heal();
      expect(server(release, replica).started).toBe(false);
      await until('a restart', 120, () => server(release, replica).restarts > 0);
    }),
  );

  scenario('shards of three members', { redis: { membersPerShard: 3 } }, async (run) => {
    await run.planned('rolling update of three', () => run.controller.restartAll());
    await run.crash('volume lost, of three', ([master]) => loseVolumes(run.release, master));
    await run.planned('three to two', () => run.apply({ membersPerShard: 2 }));
  });

  const alone = { membersPerShard: 1, development: true };
  scenario('shards of one member', { redis: alone }, async (run) => {
    await run.planned('rolling update of one', () => run.controller.restartAll());
    await run.planned('3 to 4 shards of one', () => run.resize(4));
    await run.planned('one to two', () => run.apply({ membersPerShard: 2 }));
  });
});

describe('moves', () => {
  scenario('scaling loses nothing, and restarts no member', {}, async (run) => {
    const pods = [...run.release.pods];
    await run.planned('3 to 5 shards', () => run.resize(5));
    await run.planned('5 to 3 shards', () => run.resize(3));
    await run.planned('3 to 4 shards, on the kept volumes', () => run.resize(4));
    expect(pods.filter((pod, number) => pod && pod !== run.release.pods[number])).toEqual([]);
  });

  /** Each fault meets a move of its own. */
  function inMoves(
    name: string,
    { losesNothing, essentialOn }: Options & { readonly losesNothing?: boolean },
    ...faults: ((run: ShardsRun, move: Move) => Promise<unknown>)[]
  ): void {
    scenario(name, { essentialOn, redis: { shards: 4 } }, (run) => {
      const event = async () => {
        for (const fault of faults) await fault(run, await run.nextMove());
        await run.finishMoves();
      };
      return losesNothing ? run.planned(name, event) : run.crash(name, event);
    });
  }

  /** The replica of a master misses what happens next. */
  const cutReplica = ({ network }: LocalShards, master: number) =>
    network.cut(master, [master % 3 === 0 ? master + 1 : master - 1]);

  for (const side of ['target', 'source'] as const) {
    inMoves(
      `the ${side} is killed in a move, and at the handover`,
      {},
      (run, move) => killServer(run.release, move[side]),
      async (run, move) => {
        await run.handOver(move.target);
        await killServer(run.release, move[side]);
      },
      async (run, move) => {
        await run.handOver(move.source);
        await run.release.crash(move[side]);
        run.release.start(move[side]);
      },
    );

    // The servers alone lose the moved keys here: the source deletes them, and the target's replica
    // is elected without them.
    inMoves(
      `the ${side}'s node is lost at the handover, with its replica cut off`,
      // The source's shard fails over as in any crash, without the writes that the cut held up.
      side === 'target' ? { losesNothing: true, essentialOn: [VALKEY] } : {},
      async (run, move) => {
        cutReplica(run.release, move[side]);
        await run.handOver(move.source);
        await loseNode(run.release, move[side]);
      },
    );
  }

  inMoves('the target loses its volume before the handover', {}, (run, { target }) =>
    loseVolumes(run.release, target),
  );

  // That moment lasts about a millisecond, so the test writes the file as the server would have.
  inMoves(
    'the target dies after it has saved its new slots, and before it announces them',
    { losesNothing: true },
    async ({ release }, { source, target }) => {
      await release.crash(target);
      const nodes = `${await release.ask(source, (redis) => redis.cluster('NODES'))}`;
      const slots = /myself.*connected(.*)/.exec(nodes)?.[1] ?? '';
      editNodesConf(release, target, (text) =>
        text
          .replace(slots, '')
          .replace(/(myself\S* - \d+ \d+) \d+( .*)/, `$1 1000$2${slots}`)
          .replace(/currentEpoch \d+/, 'currentEpoch 1000'),
      );
      await sleep(3000);
      release.start(target);
    },
  );

  inMoves(
    'planned stops in a move lose nothing',
    { losesNothing: true },
    (run, { target }) => run.controller.replace(target),
    (run, { source }) => run.controller.replace(source),
    async ({ release }) => {
      await release.manager.crash();
      release.startManager();
    },
    async (run, { target }) => {
      expect(await run.release.probe(target)).toBe(true);
      await run.controller.restartAll();
    },
  );
});

/** What needs a person, by the manager's state. Each gets a new cluster of four shards. */
const PROBLEMS: Record<string, (run: ShardsRun) => Promise<void>> = {
  async 'removed-shard'(run) {
    await run.apply({ shards: 3 });
    expect(await run.release.reported('removed-shard')).toMatch(/shard (3|above 2)\b/);
    await run.resize(4);
  },

  async 'no-room'(run) {
    const limit = (bytes: string) =>
      Promise.all(
        run.release.numbers.map((number) =>
          run.release.ask(number, (redis) => redis.config('SET', 'maxmemory', bytes)),
        ),
      );
    // 20 MB in slot 15495, which its first elements do not betray.
    const fill = `for n = 1, 4200 do
      redis.call('ZADD', KEYS[1], n, n .. string.rep('x', n > 200 and 5000 or 1))
    end`;
    const masters = await run.release.settled();
    await run.release.ask(masters[3], (redis) => redis.eval(fill, 1, 'a'));
    await limit('18mb');
    await run.apply({ shards: 3, drainingShards: 1 });
    expect(await run.release.reported('no-room')).toMatch(/slot 15495 .*shard [012]\b/);
    await run.apply({ shards: 4, drainingShards: 0 });
    await limit('100mb');
    await run.expectOldKeys();
  },

  async 'move-failing'(run) {
    const { release } = run;
    const targets = [0, 1, 2].flatMap((shard) => release.shard(shard));
    for (const source of release.shard(3)) release.network.rejectClients(source, targets);
    await run.apply({ shards: 3, drainingShards: 1 });
    expect(await release.reported('move-failing', 180)).toMatch(/shard 3 to shard [012].*: \S/);
    await run.apply({ shards: 4, drainingShards: 0 });
    release.network.heal();
    await run.expectOldKeys();
  },

  async foreign(run) {
    const { release } = run;
    const stranger = memberNumber(4, 0);
    release.apply({ shards: 5 });
    release.start(stranger);
    await until('its server', 60, () => release.self(stranger));
    await release.ask(stranger, (redis) => redis.cluster('ADDSLOTSRANGE', 15_000, 16_383));
    await until('a write', 60, () => release.ask(stranger, (redis) => redis.set('a', 'theirs')));
    await run.apply({ shards: 5 });
    expect(await release.reported('foreign')).toContain('redis-shard4-0');
    expect(await release.ask(stranger, (redis) => redis.get('a'))).toBe('theirs');
    await run.apply({ shards: 4 });
    await run.expectOldKeys();
  },

  async 'lost-shard'({ release }) {
    await loseVolumes(release, ...release.shard(1));
    expect(await release.reported('lost-shard')).toMatch(/shard 1\b/);
    for (const number of release.shard(1)) expect(await release.slots(number)).toBe(0);
  },

  // As after the election of a replica that did not know all slots of its master.
  async conflict({ release }) {
    await release.manager.crash();
    const replica = (await release.slots(0)) > 0 ? 1 : 0;
    await release.ask(replica, (redis) =>
      redis.pipeline().cluster('DELSLOTSRANGE', 0, 99).cluster('FAILOVER', 'TAKEOVER').exec(),
    );
    release.startManager();
    expect(await release.reported('conflict')).toMatch(/shard 0\b/);
  },
};

for (const [state, cause] of Object.entries(PROBLEMS))
  scenario(`the manager reports ${state}, and names the shard`, { redis: { shards: 4 } }, cause);
