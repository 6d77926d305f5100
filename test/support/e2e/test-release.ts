import { randomBytes } from 'node:crypto';
import type { Engine } from '../../../lib';
import {
  type ConnectionOptions,
  describeReport,
  field,
  Load,
  type LoadOptions,
  type LoadReport,
  type ShardsConnection,
} from '../load';
import { askingAgain } from '../load/topology';
import type { Manifest } from '../manifests';
import { until } from '../servers/poll';
import { kubectl } from './command';
import { admitThisMachine, Outside } from './outside';

export const PASSWORD = `p"a'ss \\$HOME #&%`;

export interface FaultReport extends LoadReport {
  /** Whether the master was replaced or restarted. With shards, that of the first one. */
  readonly isMasterNew: boolean;
}

/**
 * A release named `redis` on the cluster that TEST_KUBECONFIG names, in a namespace of its own: the YAML
 * of the library, unchanged.
 */
export abstract class TestRelease<Props = object> {
  readonly namespace = `redis-test-${randomBytes(3).toString('hex')}`;
  readonly outside = new Outside(`${this.namespace}-outside`);
  /** The names of the member pods. */
  abstract readonly members: readonly string[];
  abstract readonly connection: ConnectionOptions | ShardsConnection;
  private readonly loads: Load[] = [];

  constructor(readonly engine: Engine) {}

  /** Applies the release as `cdk8s synth` writes it. */
  abstract apply(props: Props): Promise<void>;

  /** Waits until the release could lose a master now, and returns the pod of one. */
  abstract settled(seconds?: number): Promise<string>;

  /** Makes the namespaces, and applies the release after the objects that it needs. */
  async install(props: Props = {} as Props, ...needed: object[]): Promise<void> {
    const namespace = (name: string, level: string) => ({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: {
        name,
        labels: {
          'pod-security.kubernetes.io/enforce': level,
          'pod-security.kubernetes.io/warn': level,
        },
      },
    });
    await kubectl(
      'create -f -',
      namespace(this.namespace, 'restricted'),
      namespace(this.outside.namespace, 'privileged'),
    );
    const secret = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'redis' },
      stringData: { 'redis-password': `${PASSWORD}\n` },
    };
    await this.kubectl('create -f -', secret, ...needed);
    await admitThisMachine(this.namespace);
    await this.apply(props);
    await this.outside.install(this.engine.image);
    await this.settled(300);
  }

  /** A warning of Kubernetes is an error. */
  protected async applyObjects(objects: object[]): Promise<void> {
    await this.kubectl('apply --warnings-as-errors --validate=strict -f -', ...objects);
  }

  kubectl(words: string | readonly string[], ...objects: object[]): Promise<string> {
    return kubectl(
      ['-n', this.namespace, ...(typeof words === 'string' ? words.split(' ') : words)],
      ...objects,
    );
  }

  /** A field of an object, by its path: `field('pod/redis-0', '.spec.nodeName')`. */
  field(object: string, path: string): Promise<string> {
    return this.kubectl(['get', object, '-o', `jsonpath={${path}}`]);
  }

  address(service: string): Promise<string> {
    return this.field(`service/${service}`, '.spec.clusterIP');
  }

  /** Waits until every member has the newest settings. */
  async rolledOut(): Promise<void> {
    await this.kubectl('rollout status statefulset --timeout=600s');
  }

  /** Waits until a rollout would replace the members one at a time, on any Kubernetes. */
  async available(): Promise<void> {
    await until(
      'all members are available',
      300,
      async () => {
        const { items } = JSON.parse(await this.kubectl('get statefulsets -o json'));
        return items.every(
          ({ spec, status }: Manifest<'StatefulSet'>) => status.availableReplicas === spec.replicas,
        );
      },
      undefined,
      1000,
    );
  }

  /** Deletes pods at once, and waits until new ones are ready. */
  async deletePods(pods: readonly string[], ...options: string[]): Promise<void> {
    await this.kubectl(['delete', 'pod', ...pods, ...options]);
    const names = pods.map((pod) => `pod/${pod}`);
    // Not `wait --for=create`, which needs kubectl 1.31.
    await until('the new pods', 300, () => this.kubectl(['get', ...names]), undefined, 500);
    await this.kubectl(['wait', '--for=condition=Ready', ...names, '--timeout=300s']);
  }

  /**
   * Sends a signal to the redis process of a pod, from outside of its container: from inside, its
   * first process ignores SIGKILL.
   */
  async signal(pod: string, ...signals: string[]): Promise<void> {
    const id = (
      await this.field(`pod/${pod}`, '.status.containerStatuses[?(@.name=="redis")].containerID')
    ).replace(/.*\//, '');
    const find =
      `for process in $(grep -l ${id} /proc/[0-9]*/cgroup); ` +
      `do grep -q -e -server "\${process%cgroup}comm" && pid=\${process//[^0-9]/}; done`;
    await this.outside.run(
      [find, ...signals].join('\n'),
      await this.field(`pod/${pod}`, '.spec.nodeName'),
    );
  }

  /** Clients that write, as an application does or as the options say. */
  async load(options: Partial<LoadOptions> = {}): Promise<Load> {
    const load = await Load.start({ ...this.connection, ...options });
    this.loads.push(load);
    return load;
  }

  /** A server gets a new replication ID when it is promoted, and when it starts as a master. */
  async replicationId(pod: string, name = 'master_replid'): Promise<string | undefined> {
    const address = { host: await this.address(pod), port: 6379 };
    const info = await askingAgain(address, this.connection, (redis) => redis.info('replication'));
    return field(info, name);
  }

  /** Breaks something while clients write, and returns what they saw once all is well again. */
  async underLoad(
    name: string,
    fault: (master: string) => Promise<unknown>,
    options: Partial<LoadOptions> = {},
    { mayRoll = true } = {},
  ): Promise<FaultReport> {
    if (mayRoll) await this.available();
    const master = await this.settled();
    const id = await this.replicationId(master);
    const load = await this.load(options);
    await load.steady();
    await fault(master);
    await load.steady({ deadlineMilliseconds: 120_000 });
    const isMasterNew = (await this.replicationId(await this.settled())) !== id;
    const report = await load.finish('nodes' in this.connection ? this.connection : {});
    process.stderr.write(`figure: ${this.engine.image}: ${describeReport(name, report)}\n`);
    return { ...report, isMasterNew };
  }

  /** All that tells why something failed: the namespace is gone afterwards. */
  async diagnostics(): Promise<string> {
    const pods = (await this.kubectl('get pods -o name')).trim().split('\n');
    const parts = await Promise.allSettled([
      kubectl('get nodes -o wide'),
      this.kubectl('get all,pvc,configmaps -o wide'),
      this.kubectl('get events --sort-by=.lastTimestamp'),
      this.kubectl('describe pods'),
      ...pods.flatMap((pod) => [
        this.kubectl(`logs ${pod} --all-containers --prefix --timestamps --tail=150`),
        this.kubectl(`logs ${pod} --all-containers --prefix --timestamps --tail=50 --previous`),
      ]),
    ]);
    return parts
      .flatMap((part) => (part.status === 'fulfilled' ? [part.value] : []))
      .join('\n---\n');
  }

  async delete(): Promise<void> {
    await Promise.all(this.loads.map((load) => load.stop().catch(() => undefined)));
    await kubectl(
      `delete namespace ${this.namespace} ${this.outside.namespace} --wait=false ` +
        '--ignore-not-found',
    );
  }
}
