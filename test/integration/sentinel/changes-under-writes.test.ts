// Runs the table of changes on releases with data, under writes, and compares each verdict of
// `diff` with what happens.

import { compare, listRows, type Plan, planChange, rowVerdict } from '../../../cli/changes';
import { Info } from '../../../cli/release';
import type { RedisProps } from '../../../lib';
import { type Load, readBack } from '../../support/load';
import { now } from '../../support/load/ledger';
import { Authority } from '../../support/servers/certificates';
import {
  SCENARIOS,
  type Scenario,
  type ScenarioChange,
  type ScenarioContext,
  stopsAtFirstPod,
} from '../../support/servers/change-scenarios';
import { Controller } from '../../support/servers/controller';
import { type InstalledEngine, requireEngine } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import { LocalRelease } from '../../support/servers/release';
import { SourceServers } from '../../support/servers/source-servers';
import { isInThisTier } from '../../support/tier';

class ScenarioRun implements ScenarioContext {
  readonly release: LocalRelease;
  readonly controller: Controller;
  /** Checked at the end, so that an election does not hide data loss in a later one. */
  readonly neededElection: string[] = [];
  private engine: InstalledEngine;
  private props: RedisProps = {};
  private source?: SourceServers;
  private readonly authorities = new Map<string, Authority>();
  /** The writers of all changes so far: each one must keep the data of the earlier ones. */
  private readonly loads: Load[] = [];

  constructor(private readonly scenario: Scenario) {
    this.engine = requireEngine(scenario.engine);
    this.release = new LocalRelease({ engine: this.engine });
    this.controller = new Controller(this.release);
  }

  async start(): Promise<void> {
    const { release, scenario } = this;
    if (scenario.hasSource) this.source = new SourceServers(release, this.engine, 'sentinel');
    const props = this.propsAfter(scenario.props ?? {});
    if (props.tls) this.issueCertificate('redis-tls', 'first');
    // The tests of the restore Job cover how such a release gets its data.
    release.apply({ ...props, restore: undefined });
    this.updateClients();
    await this.controller.roll();
    release.apply(props);
    await this.controller.roll();
    this.props = props;
  }

  async close(): Promise<void> {
    await this.source?.close();
    await this.release.close();
  }

  async makeChange(change: ScenarioChange): Promise<void> {
    const { release } = this;
    await this.write();
    await change.prepare?.(this);
    const props = this.propsAfter(change.to);
    const engine = change.engine ? requireEngine(change.engine) : this.engine;
    const plan = await this.plan(change, props, engine);
    const rows = listRows(plan.change.topology).filter(({ id }) => change.rows.includes(id));
    expect(rows.map(rowVerdict)).toEqual(rows.map(() => plan.verdict));
    expect(plan.rows.map(({ id }) => id)).toEqual(
      expect.arrayContaining(rows.filter(({ when }) => when).map(({ id }) => id)),
    );

    if (change.withoutSteps) {
      release.apply(props, engine);
      await change.withoutSteps(this);
      const isDeadEnd = plan.verdict === 'impossible' || change.rows.includes('starts-empty');
      if (isDeadEnd && change === this.scenario.changes.at(-1)) return;
      await this.rollBack(change.rollbackNeedsNewVolume);
      await this.write();
    }
    const load = this.loads[this.loads.length - 1];
    const begin = now();
    const { elections, members } = release;
    await this.performSteps(change, plan, () => release.apply(props, engine));
    if (plan.verdict !== 'impossible') Object.assign(this, { props, engine });

    const reconnects = plan.steps.some(({ id }) => id === 'update-clients');
    // The writers of one server connect to its pod, and so cannot follow the master.
    const hasGrown = members === 1 && release.members > 1;
    if (reconnects || hasGrown) await this.write();
    await this.verify();
    const pauses = load.ledger.stalls(200).filter(({ from }) => from > begin);
    const figures = pauses.map((pause) => {
      const time = new Date(pause.from).toISOString().slice(11, 19);
      return `${Math.round(pause.milliseconds)} ms at ${time}`;
    });
    process.stderr.write(
      `figure: ${this.scenario.name}, ${change.rows}: ${load.ledger.acknowledged} writes, ` +
        `pauses: ${figures.join(', ')}\n`,
    );
    if (!reconnects && Math.min(members, release.members) > 1 && release.elections > elections) {
      this.neededElection.push(String(change.rows));
      process.stderr.write(`${release.logs()}\n`); // the next change replaces these pods
    }
    // Last, because a check may restart all pods, and an election is allowed then.
    await change.check?.(this);
  }

  private async performSteps(change: ScenarioChange, plan: Plan, apply: () => void): Promise<void> {
    for (const { id, actions } of plan.steps) {
      if (id === 'restart-all') await (change.atFirstPod ?? stopsAtFirstPod)(this);
      if (id === 'update-clients') this.updateClients();
      await change.manualSteps?.[id]?.(this);
      for (const action of actions)
        if (action.kind === 'apply') apply();
        else await this.controller.perform(action);
    }
  }

  private propsAfter(to: ScenarioChange['to']): RedisProps {
    return { ...this.props, ...(typeof to === 'function' ? to(this.release) : to) };
  }

  private async plan(
    change: ScenarioChange,
    props: RedisProps,
    engine: InstalledEngine,
  ): Promise<Plan> {
    const { release } = this;
    const before = release.manifests;
    release.apply(props, engine);
    const after = release.manifests;
    release.apply(this.props, this.engine);
    const info = change.live ? new Info(await this.controller.redis('redis-0', 'INFO')) : undefined;
    const [plan] = compare(before, after).plans;
    return planChange({ ...plan.change, live: { usedMemory: info?.usedMemory } });
  }

  /** "Roll back" in docs/how-to/operate.md, for a rollout that has replaced its first pod. */
  private async rollBack(needsNewVolume = false): Promise<void> {
    const { release } = this;
    release.apply(this.props, this.engine);
    await release.stop(release.members - 1);
    if (needsNewVolume) await release.loseVolume(release.members - 1);
    await this.controller.roll();
  }

  /** Gives the clients the password and the TLS settings of the applied manifests. */
  private updateClients(): void {
    const { release } = this;
    const { after } = compare(release.manifests, release.manifests).plans[0].change;
    const own = after.passwords.get('default');
    release.client.password = own && release.secrets[own.secret][own.key ?? ''].trimEnd();
    release.client.tls = after.descriptor.tls
      ? this.authority('first').client('redis.shop.svc')
      : undefined;
  }

  /** Starts new writers, in place of the last ones. */
  private async write(): Promise<void> {
    await this.loads.at(-1)?.stop();
    const hosts = this.props.migration ? this.source?.hosts : undefined;
    const sentinels = hosts?.map((host) => ({ host, port: 26379 }));
    const { connection } = this.release;
    const load = await this.release.load({
      writers: 2,
      pauseMilliseconds: 20,
      // The Service of a migration leads to the old Sentinels first, and to the new ones later.
      sentinels: [...(sentinels ?? []), ...connection.sentinels],
    });
    this.loads.push(load);
    await load.steady();
  }

  /** The release takes writes, every member has every acknowledged one, and knows its peers. */
  private async verify(): Promise<void> {
    const { release } = this;
    await this.loads.at(-1)?.steady();
    await this.loads.at(-1)?.stop();
    await this.allHaveAllWrites();
    if (this.props.migration) return;
    await release.settled();
    if (release.members === 1) return;
    for (let ordinal = 0; ordinal < release.members; ordinal++)
      expect(await release.askSentinel(ordinal, 'SENTINELS', release.masterName)).toHaveLength(
        release.members - 1,
      );
  }

  private async allHaveAllWrites(): Promise<void> {
    for (let ordinal = 0; ordinal < this.release.members; ordinal++) {
      const lost = () => this.lostOn(ordinal);
      const describe = async () => `${await lost()} are missing`;
      await until(`all writes on redis-${ordinal}`, 60, async () => (await lost()) === 0, describe);
    }
  }

  readonly lostOn = async (ordinal: number): Promise<number> => {
    const { network, connection } = this.release;
    const address = { host: network.address(ordinal), port: 6379 };
    await this.loads.at(-1)?.stop();
    const reports = await Promise.all(
      this.loads.map(({ ledger }) => readBack(ledger, address, connection)),
    );
    return reports.reduce((sum, { lost }) => sum + lost, 0);
  };

  readonly call = async (name: string, ...words: string[]): Promise<unknown> => {
    return this.release.ask(await this.release.settled(), (redis) => redis.call(name, ...words));
  };

  issueCertificate(secret: string, ca: string): void {
    this.release.secrets[secret] = {
      ...this.authority(ca).sign({ name: 'redis.shop.svc', serial: 1 }),
    };
  }

  private authority(name: string): Authority {
    const authority = this.authorities.get(name) ?? new Authority(this.release.folder, name);
    this.authorities.set(name, authority);
    return authority;
  }
}

async function runChangeScenario(scenario: Scenario): Promise<void> {
  const run = new ScenarioRun(scenario);
  let current = 'the start';
  try {
    await run.start();
    for (const change of scenario.changes) {
      current = `change ${scenario.changes.indexOf(change) + 1}, ${change.rows}`;
      await run.makeChange(change);
    }
  } catch (error) {
    process.stderr.write(
      `${scenario.name} failed at ${current}: ${error}\n${run.release.logs()}\n`,
    );
    throw error;
  } finally {
    await run.close();
  }
  expect(run.controller.mostOut).toBeLessThanOrEqual(1);
  expect(run.neededElection).toEqual([]);
}

for (const scenario of SCENARIOS.filter(isInThisTier))
  test(scenario.name, () => runChangeScenario(scenario));
