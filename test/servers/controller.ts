import type { Action } from '../../cli/topology';
import { until } from './poll';
import type { LocalRelease } from './release';

const parseOrdinal = (name: string) => Number(/\d+$/.exec(name)?.[0]);

/** The StatefulSet controller, and kubectl, for a release on this machine. */
export class Controller {
  /** The pod template of each running pod. */
  private readonly revisions: (string | undefined)[] = [];

  constructor(private readonly release: LocalRelease) {}

  private get spec() {
    return this.release.manifest('StatefulSet', 'redis').spec;
  }

  private get revision(): string {
    return JSON.stringify(this.spec.template);
  }

  private get running(): number[] {
    return this.release.pods.flatMap((pod, ordinal) => (pod ? [ordinal] : []));
  }

  /** Creates the missing pods and deletes the surplus ones, in parallel. */
  async scale(replicas = this.release.members): Promise<void> {
    for (let ordinal = 0; ordinal < replicas; ordinal++) {
      if (this.release.pods[ordinal]) continue;
      this.release.start(ordinal);
      this.revisions[ordinal] = this.revision;
    }
    const surplus = this.running.filter((ordinal) => ordinal >= replicas);
    await Promise.all(surplus.map((ordinal) => this.release.stop(ordinal)));
  }

  async replace(ordinal: number): Promise<void> {
    await this.release.restart(ordinal);
    this.revisions[ordinal] = this.revision;
  }

  async isReady(ordinal: number, seconds = 60): Promise<boolean> {
    const ready = () => this.release.pod(ordinal).container('redis').started;
    return until('a ready pod', seconds, ready).catch(() => false);
  }

  /** A rolling update: from the highest ordinal down, each pod after the one above is available. */
  async roll(): Promise<void> {
    await this.scale();
    for (const ordinal of this.running.reverse()) {
      const isOutdated = this.revisions[ordinal] !== this.revision;
      const wasReady = !isOutdated && this.release.pod(ordinal).container('redis').started;
      if (isOutdated) await this.replace(ordinal);
      if (!(await this.isReady(ordinal))) throw new Error(`the rollout stops at redis-${ordinal}`);
      // minReadySeconds. Going on as soon as the release has settled only makes the test harder.
      if (!wasReady) await this.release.settled(this.spec.minReadySeconds).catch(() => undefined);
    }
  }

  /** Performs an action of a step, except the apply itself. */
  async perform(action: Exclude<Action, { kind: 'apply' }>): Promise<void> {
    const { release } = this;
    switch (action.kind) {
      case 'kubectl':
        return this.kubectl(...action.args);
      case 'switchover':
        return this.switchover(parseOrdinal(action.to));
      case 'secret': {
        const { key, sameAs } = action;
        if (key.key === undefined) throw new Error(`the keys of ${key.secret} are not known`);
        const secret = release.secrets[key.secret] ?? {};
        secret[key.key] = sameAs
          ? release.secrets[sameAs.secret][sameAs.key ?? '']
          : (secret[key.key] ?? `${key.key}-value`);
        release.secrets[key.secret] = secret;
        return;
      }
    }
  }

  /** Does what kubectl would, for the commands of the steps. */
  async kubectl(...args: readonly string[]): Promise<void> {
    const [verb, target] = args;
    if (verb === 'rollout') await this.roll();
    else if (verb === 'scale') await this.scale(parseOrdinal(args[3]));
    else if (verb === 'exec') await this.exec(target, ...args.slice(args.indexOf('--') + 1));
    else if (verb === 'delete' && target === 'pods') {
      await this.scale(0);
      await this.scale();
    } else if (verb === 'delete' && target !== 'statefulset') {
      for (const claim of args.filter((each) => each.startsWith('pvc/')))
        await this.release.loseVolume(parseOrdinal(claim));
    } else throw new Error(`only a cluster can run kubectl ${args.join(' ')}`);
  }

  /** What the command `switchover` does. */
  async switchover(next: number): Promise<void> {
    const master = await this.release.settled();
    if (master === next) return;
    await this.redis(`redis-${next}`, 'CONFIG', 'SET', 'replica-priority', '10');
    await this.replace(master);
    await this.isReady(master);
    expect(await this.release.settled()).toBe(next);
  }

  async exec(pod: string, ...command: string[]): Promise<string> {
    const { code, output } = await this.release
      .pod(parseOrdinal(pod))
      .container('redis')
      .exec(command);
    if (code !== 0) throw new Error(`${command.join(' ')} in ${pod} ended with ${code}: ${output}`);
    return output;
  }

  redis(pod: string, ...command: string[]): Promise<string> {
    return this.exec(pod, 'sh', '/etc/redis/cli.sh', ...command);
  }
}
