import { REDIS_PORT, SENTINEL_PORT } from '../../../lib/internal';
import { CommandError } from '../../errors';
import { type ExecOptions, isReady, type Pod } from '../../kube';
import { type InstalledRelease, shellCommand } from '../../release';
import type { Topology } from '../topology';
import {
  backupSources,
  dumpCommand,
  findOfflineMember,
  findRestoreObstacle,
  planRestore,
} from './backup';
import {
  accessRequirements,
  changeRows,
  changeSteps,
  conversion,
  dataTransfer,
  describeConnection,
  INTERNAL_USERS,
  revisedRows,
} from './changes';
import { listMinReplicasSteps, readLoweredPods } from './min-replicas';
import { findPlacementWarnings } from './problems';
import { planPromotion, promote } from './promotion';
import { HAS_SENTINEL } from './shape';
import { listSourceSteps, readSourceSteps } from './source-steps';
import { readStatus, type SentinelStatus } from './status';
import { summarize } from './summary';
import { planSwitchover, switchOver } from './switchover';

/** Prints the master's 1-based position among the members, if the Sentinels agree on one. */
const FIND_MASTER = `if ! ${HAS_SENTINEL}; then echo 1; exit; fi
has_master() { master=$(current_master) && [ -n "$master" ]; }
if retry 3 has_master; then list_members | grep -nxF "$master" | cut -d : -f 1; fi`;

async function readRole(
  { kubectl, pods }: InstalledRelease,
  pod: Pod,
  options: ExecOptions,
): Promise<'master' | 'replica' | undefined> {
  if (!isReady(pod)) return undefined;
  const { name } = pod.metadata;
  // Without a master, the output is empty and the position is 0, so every pod counts as a replica.
  const position = Number(await kubectl.exec(name, shellCommand(FIND_MASTER), options));
  const master = pods[position - 1];
  return name === master ? 'master' : 'replica';
}

/** One master and its replicas, with a Sentinel beside each, or one server without Sentinel. */
export const sentinel: Topology<SentinelStatus> = {
  servers: { redis: REDIS_PORT, sentinel: SENTINEL_PORT },
  containers: { database: ['sentinel', 'sentinel-exporter'], proxy: ['haproxy'] },
  clientOptions: [],
  reportCommands: {},
  groupSuffix: '',
  selectGroup: ({ name }) => {
    throw new CommandError(`${name} has no shards; omit --shard`);
  },
  readStatus,
  summarize,
  findPlacementWarnings,
  electedMaster: ({ master }) => master,
  readRole,
  planSwitchover,
  switchOver,
  planPromotion,
  promote,
  changeRows,
  revisedRows,
  conversion,
  dataTransfer,
  changeSteps,
  readLoweredPods,
  readSurroundingSteps: readSourceSteps,
  listPrecautions: (release, change) => [
    ...listSourceSteps(release, change),
    ...(change ? listMinReplicasSteps(change) : []),
  ],
  accessRequirements,
  describeConnection,
  internalUsers: INTERNAL_USERS,
  connectVariables: [
    /^(SPRING_DATA_)?REDIS_(SENTINEL_)?(HOST|PORT|USERNAME|PASSWORD)$/,
    /^REDIS_(URL|DB|SENTINELS|SENTINEL_MASTER|TLS|TLS_SERVERNAME|TLS_CA)$/,
    /^SPRING_DATA_REDIS_(DATABASE|SENTINEL_MASTER|SENTINEL_NODES|SSL_ENABLED|SSL_BUNDLE)$/,
    /^SPRING_SSL_BUNDLE_PEM_REDIS_TRUSTSTORE_CERTIFICATE$/,
  ],
  addressVariable: /^(.*?)(?:SPRING_DATA_)?REDIS_(?:HOST|SENTINELS|SENTINEL_NODES)$/,
  backupExtension: 'rdb',
  backupSources,
  dumpCommand,
  findOfflineMember,
  findRestoreObstacle,
  planRestore,
};
