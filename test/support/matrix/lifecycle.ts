import { deepStrictEqual, strictEqual } from 'node:assert';
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { Redis as Client } from 'ioredis';
import { BackupStore, type RedisProps } from '../../../lib';
import { type Ledger, type Load, openPlainWriter, readBack } from '../load';
import { runJob } from '../servers/job';
import { until } from '../servers/poll';
import { LocalRelease } from '../servers/release';
import { type Case, CLAIM, FIRST_BACKUP, type Synthesized, synthesize } from './cases';
import { expectMetrics, Setup, SHOP } from './setup';
import { ShardsLifecycle } from './shards-lifecycle';

// The whole life of a release on real servers: start, writes, a planned stop, a crash, a stop of
// all pods, a backup, and a restore into a new release. After each event, every acknowledged write
// that the release's settings promise to keep is read back from every member.

/**
 * Runs a case that synth accepts.
 *
 * @throws with the event at which it failed, and the logs of the pods
 */
export async function runLifecycle(choices: Case): Promise<void> {
  const lifecycle =
    choices.topology === 'sentinel' ? new Lifecycle(choices) : new ShardsLifecycle(choices);
  try {
    await lifecycle.run();
  } catch (error) {
    throw new Error(`${lifecycle.event}: ${(error as Error).message}\n${lifecycle.logs()}`, {
      cause: error,
    });
  } finally {
    await lifecycle.close();
  }
}

/** A key that the release has before its first write, from a restore. */
const INHERITED = 'load:inherited';

const isDurable = ({ storage, persistence }: Case) => storage === 'pvc' && persistence !== 'none';

/** Whether the data outlives the master's pod. */
const survivesStop = (choices: Case) => choices.members !== '1' || isDurable(choices);

const answer = <T>(question: () => Promise<T>) => until('an answer', 60, question);

class Lifecycle {
  event = 'synth';
  private readonly setup: Setup;
  private readonly releases: LocalRelease[] = [];
  private release: LocalRelease;
  /** The writes that the release must have now. */
  private ledgers: Ledger[] = [];
  private hasInherited = false;

  constructor(private readonly choices: Case) {
    this.setup = new Setup(choices);
    this.release = this.install(this.synthesized()[0].props);
  }

  async run(): Promise<void> {
    const { choices } = this;
    const isAlone = choices.members === '1';
    const hasAof = choices.persistence === 'aof' || choices.persistence === 'both';

    this.event = 'first start';
    await this.start();
    await this.expectAllWrites();

    this.event = 'planned stop of the master';
    const loads = await this.write();
    const keepsData = survivesStop(choices);
    const master = await this.release.settled();
    await this.release.stop(master);
    await this.comeBack({ keepsData }, choices.storage === 'emptyDir' ? [master] : []);
    for (const load of loads) await load.acknowledged(20);
    await this.finish(loads, keepsData);
    await this.expectAllWrites();

    // Without writers: a crash may lose the writes that no replica has yet.
    this.event = 'crash of the master';
    await this.finish(await this.write());
    await this.expectAllWrites();
    await this.release.killRedis(await this.release.settled());
    await this.comeBack({ keepsData: !isAlone || hasAof });
    await this.expectAllWrites();

    this.event = 'stop of all pods';
    await this.finish(await this.write());
    // No new pod starts meanwhile, for which the last copy of the data would wait.
    const awaitsCopy = !isAlone && !isDurable(choices);
    await Promise.all(
      this.ordinals.map((ordinal) =>
        awaitsCopy ? this.release.forceStop(ordinal) : this.release.stop(ordinal),
      ),
    );
    await this.comeBack(
      { keepsData: isDurable(choices) },
      choices.storage === 'emptyDir' ? this.ordinals : [],
    );
    await this.finish(await this.write());
    await this.expectAllWrites();

    this.event = 'metrics';
    if (choices.metrics !== 'off') await expectMetrics(this.release, 9121);
    if (choices.metrics === 'sentinel') await expectMetrics(this.release, 9122);

    if (choices.backup === 'on') await this.backUpAndRestore();
  }

  logs(): string {
    return this.release.logs(25);
  }

  async close(): Promise<void> {
    await Promise.all(this.releases.map((release) => release.close()));
    this.setup.close();
  }

  private get ordinals(): number[] {
    return Array.from({ length: this.release.members }, (_, ordinal) => ordinal);
  }

  private synthesized(changes: Partial<Case> = {}): Synthesized[] {
    const releases = synthesize({ ...this.choices, ...changes });
    if (typeof releases === 'string') throw new Error(releases);
    return releases;
  }

  private install(redis: RedisProps): LocalRelease {
    const release = new LocalRelease({ ...this.setup.options(), redis });
    this.releases.push(release);
    return release;
  }

  private async start(): Promise<void> {
    const { choices, release } = this;
    release.start();
    if (choices.restore === 'on') {
      await this.makeFirstBackup();
      await this.setup.job(release, 'restore');
      this.hasInherited = true;
    }
    if (choices.proxy === 'on') release.runProxy();
  }

  private async makeFirstBackup(): Promise<void> {
    const socket = join(this.setup.folder, 'socket');
    const server = spawn(
      join(this.setup.engine.programs, this.setup.engine.engine.server),
      ['--port', '0', '--unixsocket', socket, '--dbfilename', FIRST_BACKUP],
      { cwd: this.setup.claims[CLAIM], stdio: 'ignore' },
    );
    const client = new Client({ path: socket }).on('error', () => undefined);
    try {
      await client.set(INHERITED, 'yes');
      await client.save();
    } finally {
      client.disconnect();
      server.kill('SIGKILL');
    }
  }

  /**
   * Starts the pods that are missing.
   *
   * @param keepsData whether the settings promise that the data survives the event
   * @param emptied the members whose volumes ended with their pods
   */
  private async comeBack(
    { keepsData }: { keepsData: boolean },
    emptied: number[] = [],
  ): Promise<void> {
    for (const ordinal of emptied) await this.release.loseVolume(ordinal);
    this.release.start();
    if (keepsData) return;
    this.ledgers = [];
    this.hasInherited = false;
    // A release with `restore` that has lost everything waits for its Job to run again. If a
    // snapshot has survived, the Job changes nothing.
    if (this.choices.restore === 'on')
      await runJob(this.release, 'restore', { claims: this.setup.claims });
  }

  /** Starts clients as an application has them: by Sentinel, and through the proxy. */
  private async write(): Promise<Load[]> {
    const { release, choices } = this;
    await release.settled();
    const { username, password } = SHOP;
    const login = {
      users: { username, password, sentinelUsername: username, sentinelPassword: password },
      discovery: { sentinelPassword: undefined },
      password: {},
      none: {},
    }[choices.auth];
    const options = { ...login, writers: 1, pauseMilliseconds: 20 };
    const loads = [await release.load(options)];
    if (choices.proxy === 'on') {
      const address = { host: release.proxyAddress, port: 6379 };
      const connect = () => openPlainWriter(address, { ...release.connection, ...login });
      loads.push(await release.load({ ...options, connect }));
    }
    for (const load of loads) await load.acknowledged(5);
    return loads;
  }

  private async finish(loads: Load[], mustStay = true): Promise<void> {
    for (const load of loads) await load.stop();
    if (mustStay) this.ledgers.push(...loads.map(({ ledger }) => ledger));
  }

  private async expectAllWrites(): Promise<void> {
    const { release } = this;
    const master = await release.settled(90);
    // On a busy machine, a question can time out. Only answers count.
    const masters = await until('an answer of the master', 60, async () => {
      const found = await release.masters();
      return found.length > 0 && found;
    });
    deepStrictEqual(masters, [master]);
    const replicas = release.members - 1;
    await until('all replicas have all writes', 60, () =>
      release.ask(master, async (redis) => {
        await redis.set('load:marker', Date.now());
        return (await redis.wait(replicas, 1000)) >= replicas;
      }),
    );
    for (const ordinal of this.ordinals) {
      const address = { host: release.network.address(ordinal), port: 6379 };
      for (const ledger of this.ledgers) {
        const { lost } = await answer(() => readBack(ledger, address, release.connection));
        strictEqual(lost, 0, `redis-${ordinal} lacks ${lost} of ${ledger.acknowledged} writes`);
      }
      if (this.hasInherited)
        strictEqual(
          await answer(() => release.ask(ordinal, (redis) => redis.get(INHERITED))),
          'yes',
        );
    }
  }

  /** With `retention: 1`, the neighbour's later backup must neither delete nor replace this one. */
  private async backUpAndRestore(): Promise<void> {
    this.event = 'backup';
    await this.setup.job(this.release, 'backup');
    const [, neighbour] = this.synthesized();
    if (neighbour) {
      this.event = 'backup of the neighbour';
      const { namespace, props } = neighbour;
      const other = new LocalRelease({
        engine: this.setup.engine,
        name: props.name,
        namespace,
        redis: props,
      });
      this.releases.push(other);
      other.start();
      await other.ask(await other.settled(), (redis) => redis.set('neighbour', 'yes'));
      await this.setup.job(other, 'backup', namespace);
    }

    this.event = 'restore into a new release';
    await Promise.all(this.ordinals.map((ordinal) => this.release.crash(ordinal)));
    // Synth refuses to restore into one server that keeps nothing on a PVC.
    const durable = { storage: 'pvc', persistence: 'aof' } as const;
    const [{ props }] = this.synthesized(survivesStop(this.choices) ? {} : durable);
    this.release = this.install({ ...props, restore: { from: BackupStore.volume(CLAIM) } });
    this.release.start();
    await this.setup.job(this.release, 'restore');
    await this.expectAllWrites();
  }
}
