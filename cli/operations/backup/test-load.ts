// Loads a backup into a helper pod, which proves that the members can load it too.

import { SCRIPTS_PATH } from '../../../lib/internal';
import { Conf } from '../../conf';
import { CommandError } from '../../errors';
import { KubectlError, rewordFailure } from '../../kube';
import { parseFields } from '../../release';
import type { Progress } from '../../terminal';
import type { RestorePlan } from '../../topology';
import { size } from '../../units';
import { createProgressStream } from './dump';
import type { Helper, Helpers } from './helper';
import type { ReadableBackup } from './readable-backup';

/** The exit code after a SIGKILL, as for exceeding the memory limit. */
const KILLED_EXIT_CODE = 137;

export interface TestLoad {
  /** The helper pod, which keeps running with the loaded data. */
  readonly helper: Helper;
  readonly keys: number;
  /** With shards, the keys that each of the plan's masters gets. Otherwise empty. */
  readonly masterKeys: readonly number[];
}

/**
 * @param backup undefined to start a helper without data
 * @throws CommandError if the release could not load the backup
 */
export async function testLoad(
  backup: ReadableBackup | undefined,
  { server, loadCommand, masters }: RestorePlan,
  helpers: Helpers,
  progress: Progress,
): Promise<TestLoad> {
  const { kubectl, groups } = helpers.release;
  const { template } = groups[0].statefulSet.spec;
  const plan = { template, container: 'redis', scratch: 'data', server };
  const helper = await helpers.startWithRoom(plan, backup?.bytes ?? 0, progress);
  const prefix = backup ? `nothing was changed: cannot load ${backup.name}` : 'nothing was changed';
  const describeFailure = (reason: string) => `${prefix}: ${reason}`;

  progress('loading');
  const input = createProgressStream(progress, backup?.bytes);
  const abort = new AbortController();
  const options = { container: 'helper', input, seconds: Infinity, signal: abort.signal };
  const loading = kubectl.exec(helper.pod, loadCommand, options);
  const sending = backup ? backup.read(input, abort.signal) : input.end();
  const [output] = await Promise.all([loading, sending])
    // If one side has failed, this stops the other.
    .finally(() => abort.abort())
    .catch((error) => {
      const wasKilled = error instanceof KubectlError && error.podExitCode === KILLED_EXIT_CODE;
      if (wasKilled)
        throw new CommandError(describeFailure("it exceeds the release's memory limit"));
      return rewordFailure(describeFailure)(error);
    });

  // The load command prints `keys=COUNT` and `used_memory=BYTES`.
  const fields = parseFields(output);
  const keys = Number(fields.keys);
  const memory = Number(fields.used_memory);
  if (Number.isNaN(keys) || Number.isNaN(memory))
    throw new CommandError(describeFailure('the helper did not respond'));
  let limit = masters[0]?.memory?.limit;
  if (server.volumeOf) {
    const printConf = ['cat', `${SCRIPTS_PATH}/redis.conf`];
    const conf = await kubectl.exec(helper.pod, printConf, { container: 'helper' });
    limit = new Conf(conf).number('maxmemory');
  }
  // A maxmemory of 0 means no limit.
  if (limit && memory > limit)
    throw new CommandError(
      describeFailure(
        `a master needs ${size(memory)} and maxmemory is ${size(limit)}; raise the memory limit`,
      ),
    );
  return { helper, keys, masterKeys: fields.master_keys?.match(/\d+/g)?.map(Number) ?? [] };
}
