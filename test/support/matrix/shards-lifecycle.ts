import type { RedisClusterProps } from '../../../lib';
import { ShardsRun } from '../servers/shards-run';
import { type Case, synthesize } from './cases';
import { expectMetrics, Setup, SHOP } from './setup';

/** The life of a cluster: start, a planned stop, a crash, a new shard, a stop of all pods. */
export class ShardsLifecycle {
  event = 'synth';
  private readonly setup: Setup;
  private readonly shards: ShardsRun;

  constructor(private readonly choices: Case) {
    const releases = synthesize(choices);
    if (typeof releases === 'string') throw new Error(releases);
    this.setup = new Setup(choices);
    const options = { ...this.setup.options(), redis: releases[0].props as RedisClusterProps };
    this.shards = new ShardsRun(options, choices.auth === 'users' ? SHOP : {});
  }

  async run(): Promise<void> {
    const { shards, choices } = this;
    const { release, controller } = shards;
    this.event = 'first start';
    await shards.start(700);

    this.event = 'planned stop of a master';
    await shards.planned(this.event, ([master]) => controller.replace(master));

    this.event = 'crash of a master';
    await shards.crash(this.event, async ([, master]) => {
      await release.crash(master);
      release.start(master);
    });

    this.event = 'a fourth shard';
    await shards.planned(this.event, () => shards.resize(4));

    this.event = 'stop of all pods';
    await shards.planned(this.event, () => controller.kubectl('delete', 'pods'));

    this.event = 'metrics';
    if (choices.metrics !== 'off') await expectMetrics(release, 9121);

    this.event = 'backup';
    if (choices.backup === 'on') await this.setup.job(release, 'backup');
  }

  logs(): string {
    return this.shards.release.logs(25);
  }

  async close(): Promise<void> {
    await this.shards.release.close();
    this.setup.close();
  }
}
