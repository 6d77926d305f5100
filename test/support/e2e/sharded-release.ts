import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { generateBusKey } from '../../../cli/release';
import { RedisCluster, type RedisClusterProps } from '../../../lib';
import { createChart } from '..';
import { type Address, type ShardsConnection, shardsSettled } from '../load';
import { waitForRest } from './rest';
import { PASSWORD, TestRelease } from './test-release';

/** The Secret with the key of the bus, for a release named `redis`. */
export const busSecret = () => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'redis-bus' },
  stringData: { 'bus.pem': generateBusKey() },
});

/** A release with shards on the cluster that TEST_KUBECONFIG names. */
export class ShardedRelease extends TestRelease<RedisClusterProps> {
  members: readonly string[] = [];
  connection: ShardsConnection = { nodes: [], password: PASSWORD };

  override install(props?: RedisClusterProps, ...needed: object[]): Promise<void> {
    return super.install(props, busSecret(), ...needed);
  }

  /** Like `kubectl apply --prune`, this deletes the shards that the release no longer has. */
  async apply(props: RedisClusterProps): Promise<void> {
    const chart = createChart();
    const { shards } = new RedisCluster(chart, 'redis', { engine: this.engine, ...props });
    await this.applyObjects(chart.toJson());
    const kept = shards.flatMap(({ memberNames }) => memberNames);
    const removed = this.members.filter((pod) => !kept.includes(pod));
    const names = new Set(removed.flatMap((pod) => [pod, pod.replace(/-\d+$/, '')]));
    if (names.size > 0)
      await this.kubectl(['delete', 'statefulset,pdb,service', ...names, '--ignore-not-found']);
    await this.locate();
  }

  /** Reads the members, their addresses and the password, whatever has installed the release. */
  async locate(): Promise<void> {
    const template = '{range .items[*]}{.metadata.name} {.spec.clusterIP}{"\\n"}{end}';
    const services = await this.kubectl(['get', 'services', '-o', `jsonpath=${template}`]);
    const members = [...services.matchAll(/^(redis-shard\d+-\d+) (.*)$/gm)];
    const password = atob(await this.field('secret/redis', '.data.redis-password')).trimEnd();
    this.members = members.map(([, name]) => name);
    this.connection = { password, nodes: members.map(([, , host]) => ({ host, port: 6379 })) };
  }

  /** Also waits for the manager, which knows whether slots are still to move. */
  async settled(seconds = 120): Promise<string> {
    await this.kubectl(`rollout status deployment/redis-manager --timeout=${seconds}s`);
    const [{ master }] = await shardsSettled(this.connection, seconds * 1000);
    return this.members[this.connection.nodes.findIndex(({ host }) => host === master.host)];
  }

  /** Waits until the release has settled, and no server is in a busy loop. */
  async atRest(): Promise<void> {
    await this.settled();
    const credentials = this.connection;
    await waitForRest(this.connection.nodes.map((address) => ({ address, credentials })));
  }

  /** The masters, once the manager has spread them: it moves one after every quiet period. */
  async findFinalMasters(): Promise<Address[]> {
    const { connection, members } = this;
    const findNode = (master: Address) =>
      this.field(`pod/${members[connection.nodes.indexOf(master)]}`, '.spec.nodeName');
    let [previous, since]: [Address[], number] = [[], 0];
    for (;;) {
      const masters = (await shardsSettled(connection)).map(({ master }) => master);
      if (!isDeepStrictEqual(masters, previous)) [previous, since] = [masters, Date.now()];
      const nodes = new Set(await Promise.all(masters.map(findNode)));
      if (nodes.size === masters.length || Date.now() - since > 45_000) return masters;
      await sleep(2000);
    }
  }
}
