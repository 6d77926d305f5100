import { setTimeout as sleep } from 'node:timers/promises';
import { claimName, generateBusKey } from '../../../cli/release';
import type { Action } from '../../../cli/topology';
import { until } from './poll';
import { LocalRelease } from './release';
import type { LocalWorkloads, Member } from './workloads';

const parseOrdinal = (name: string) => Number(/\d+$/.exec(name)?.[0]);

/** The controllers of StatefulSets and Deployments, and kubectl, for a release on this machine. */
export class Controller {
  /** The most pods of one StatefulSet that a rollout has been replacing at the same time. */
  mostOut = 0;
  /** For each pod, the `readySince` for which a rollout has already waited. */
  private readonly awaited: (number | undefined)[] = [];
  /** The pod template of each running pod. */
  private readonly revisions: (string | undefined)[] = [];

  constructor(private readonly release: LocalWorkloads) {}

  private revision(number: number): string {
    return JSON.stringify(this.release.member(number).statefulSet.spec.template);
  }

  /**
   * Creates the missing pods and deletes the surplus ones, in parallel.
   *
   * @param replicas overrides the size of every StatefulSet
   */
  async scale(replicas?: number): Promise<void> {
    const { release } = this;
    const wanted = release.groups
      .flatMap((group) => group.slice(0, replicas))
      .map(({ number }) => number);
    for (const number of wanted) {
      if (release.pods[number]) continue;
      release.start(number);
      this.revisions[number] = this.revision(number);
    }
    await Promise.all(
      release.running
        .filter((number) => !wanted.includes(number))
        .map((number) => release.stop(number)),
    );
  }

  async replace(number: number): Promise<void> {
    await this.release.restart(number);
    this.revisions[number] = this.revision(number);
  }

  async isReady(number: number, seconds = 60): Promise<boolean> {
    const ready = () => this.release.pod(number).container('redis').started;
    return until('a ready pod', seconds, ready).catch(() => false);
  }

  /** Brings all workloads to their manifests. Each StatefulSet rolls without regard to the others. */
  async roll(): Promise<void> {
    const { release } = this;
    await Promise.all([this.scale(), release.rollDeployments()]);
    await Promise.all(release.groups.map((group) => this.rollGroup(group)));
  }

  /** `kubectl rollout restart` of all StatefulSets. */
  restartAll(): Promise<void> {
    this.revisions.length = 0;
    return this.roll();
  }

  /**
   * From the highest ordinal down, each pod once all others are available. As from Kubernetes 1.37
   * on, an outdated pod that is not available is replaced at once, however many others are out.
   */
  private async rollGroup(group: readonly Member[]): Promise<void> {
    const isOutdated = ({ number }: Member) => this.revisions[number] !== this.revision(number);
    const out = new Set<Member>();
    const pending = new Map<Member, Promise<void>>();
    const update = async (member: Member) => {
      if (isOutdated(member)) {
        out.add(member);
        this.mostOut = Math.max(this.mostOut, out.size);
        await this.replace(member.number);
      }
      await this.waitUntilAvailable(member);
      out.delete(member);
      pending.delete(member);
    };
    while (true) {
      for (const member of group)
        if (!pending.has(member) && !this.isAvailable(member)) pending.set(member, update(member));
      if (pending.size === 0) {
        const next = group.filter(isOutdated).at(-1);
        if (next === undefined) return;
        pending.set(next, update(next));
      }
      await Promise.race([...pending.values(), sleep(100)]);
    }
  }

  private isAvailable({ number, statefulSet }: Member): boolean {
    const { readySince } = this.release.pod(number);
    if (readySince === undefined) return false;
    if (readySince === this.awaited[number]) return true;
    return Date.now() - readySince >= statefulSet.spec.minReadySeconds * 1000;
  }

  private async waitUntilAvailable({ number, name, statefulSet }: Member): Promise<void> {
    const { release } = this;
    // A shard that returns on its old volumes must first outlast the 60 s ban of CLUSTER FORGET.
    const seconds = release instanceof LocalRelease ? 60 : 120;
    const readySince = await until(
      `${name} is ready`,
      seconds,
      () => release.pod(number).readySince,
    );
    // Going on as soon as the release has settled only makes the test harder.
    await release.settled(statefulSet.spec.minReadySeconds).catch(() => undefined);
    this.awaited[number] = readySince;
  }

  /** Performs an action of a step, except the apply itself. */
  async perform(action: Exclude<Action, { kind: 'apply' }>): Promise<void> {
    const { release } = this;
    switch (action.kind) {
      case 'kubectl':
        return this.kubectl(...action.args);
      case 'switchover':
        return this.switchover(parseOrdinal(action.pods[0]));
      case 'rollout':
        return this.roll();
      case 'wait':
        return void (await release.settled(400));
      case 'password': {
        const { key, sameAs, isBusKey } = action;
        if (key.key === undefined) throw new Error(`the keys of ${key.secret} are not known`);
        const secret = release.secrets[key.secret] ?? {};
        secret[key.key] = sameAs
          ? release.secrets[sameAs.secret][sameAs.key ?? '']
          : (secret[key.key] ?? (isBusKey ? generateBusKey() : `${key.key}-value`));
        release.secrets[key.secret] = secret;
        return;
      }
    }
  }

  /** Does what kubectl would, for the commands of the steps. */
  async kubectl(...args: readonly string[]): Promise<void> {
    const [verb, target] = args;
    if (verb === 'scale') await this.scale(parseOrdinal(args[3]));
    else if (verb === 'set' && target === 'env') await this.setEnv(args[2], args[3]);
    else if (verb === 'exec') await this.exec(target, ...args.slice(args.indexOf('--') + 1));
    else if (verb === 'delete' && target === 'pods') await this.deleteAll(args);
    else if (verb === 'delete' && target !== 'statefulset') {
      for (const [pod, number] of this.release.started)
        if (args.includes(`pvc/${claimName(pod)}`)) await this.release.loseVolume(number);
    } else throw new Error(`only a cluster can run kubectl ${args.join(' ')}`);
  }

  private async deleteAll(args: readonly string[]): Promise<void> {
    const { release } = this;
    if (args.includes('--grace-period=1'))
      await Promise.all(release.running.map((number) => release.forceStop(number)));
    await this.scale(0);
    await this.scale();
  }

  private async setEnv(deployment: string, assignment: string): Promise<void> {
    const [name, value] = assignment.split('=');
    const { spec } = this.release.manifest('Deployment', deployment.replace('deployment/', ''));
    spec.template = structuredClone(spec.template); // the running pod keeps its own
    for (const variable of spec.template.spec.containers[0].env)
      if (variable.name === name) variable.value = value;
    await this.release.rollDeployments();
  }

  /** What the command `switchover` does. */
  async switchover(next: number): Promise<void> {
    if (!(this.release instanceof LocalRelease)) throw new Error('only Sentinel has one master');
    const master = await this.release.settled();
    if (master === next) return;
    await this.redis(`redis-${next}`, 'CONFIG', 'SET', 'replica-priority', '10');
    await this.replace(master);
    await this.isReady(master);
    expect(await this.release.settled()).toBe(next);
  }

  async exec(pod: string, ...command: string[]): Promise<string> {
    const { code, output } = await this.release
      .pod(this.release.member(pod).number)
      .container('redis')
      .exec(command);
    if (code !== 0) throw new Error(`${command.join(' ')} in ${pod} ended with ${code}: ${output}`);
    return output;
  }

  redis(pod: string, ...command: string[]): Promise<string> {
    return this.exec(pod, 'sh', '/etc/redis/cli.sh', ...command);
  }
}
