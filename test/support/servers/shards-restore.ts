// The two scripts of a restore into shards, run as the command line would.

import { helperJob, LEASE_FILE } from '../../../cli/operations/backup/helper-objects';
import { distributeCommand, gateCommand, LOADER } from '../../../cli/topology/cluster/backup';
import type { Pod } from './kubelet';
import { until } from './poll';
import type { LocalShards } from './shards';
import { JOB } from './workloads';

/** The slots of three new shards. */
export const SLOTS = ['0-5460', '5461-10921', '10922-16383'];

const DEFAULTS = { BYTES: '', LOADER, LARGEST: '30000000', CLAIM: 'no', REPLICAS: '' };

export class ShardsRestore {
  private helper?: Pod;
  private renewal?: NodeJS.Timeout;

  constructor(private readonly release: LocalShards) {}

  /** Starts a new helper pod, and returns a function that runs distribute.sh there. */
  async startHelper(input: string) {
    await this.stopHelper();
    const { release } = this;
    const { template } = release.manifest('StatefulSet', 'redis-shard0').spec;
    const plan = {
      template,
      container: 'redis',
      scratch: 'data',
      server: { connectsToMembers: true },
    };
    const { spec } = JSON.parse(JSON.stringify(helperJob(release, 'helper', plan))).spec.template;
    spec.containers[0].volumeMounts.push({ name: 'input', mountPath: '/run/input' });
    this.helper = release.run('redis-helper-x7k2p', JOB, spec, { input });
    const container = this.helper.container('helper');
    await until('the helper', 60, async () => (await container.exec(['true'])).code === 0);
    // A helper ends after five minutes without this, and a busy machine can take longer.
    this.renewal = setInterval(() => container.exec(['touch', LEASE_FILE]), 60_000).unref();
    return (task: string, variables: Record<string, string>, file = '') =>
      container.exec(
        [
          ...['sh', '-c', `"$@" < ${file ? `/run/input/${file}` : '/dev/null'}`, 'sh'],
          ...distributeCommand(task, { ...DEFAULTS, ...variables }),
        ],
        900,
      );
  }

  async stopHelper(): Promise<void> {
    clearInterval(this.renewal);
    await this.helper?.crash();
  }

  /** Runs the work while gate.sh blocks the clients of these members. */
  async whileBlocked(
    masters: readonly number[],
    replicas: readonly number[],
    work: () => Promise<void>,
  ): Promise<void> {
    const each = (script: string) =>
      Promise.all(
        [...masters, ...replicas].map((member) => {
          const gate = gateCommand(masters.includes(member) ? 'master' : 'slave');
          const container = this.release.pod(member).container('redis');
          return container.exec(['sh', '-c', `cd /run/redis; ${script}`, 'sh', ...gate]);
        }),
      );
    const dots = 'while [ -e alive ]; do printf .; sleep 0.5; done';
    await each(`touch alive; { ${dots} | "$@"; echo ended; } > gate 2>&1 &`);
    await each('until grep -q state=closed gate; do sleep 0.2; done');
    await work();
    await each('rm alive; until grep -q ended gate; do sleep 0.2; done');
  }
}
