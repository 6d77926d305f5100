import { REDIS_PORT } from '../../../lib/internal';
import type { ExecOptions, Pod } from '../../kube';
import { type InstalledRelease, parseFields, shellCommand } from '../../release';
import type { Topology } from '../topology';
import {
  backupSources,
  checkSnapshots,
  dumpCommand,
  findRestoreObstacle,
  planRestore,
} from './backup';
import {
  changeRows,
  changeSteps,
  conversion,
  dataTransfer,
  describeConnection,
  INTERNAL_USERS,
  revisedRows,
} from './changes';
import { checkUntargetedCommand } from './client';
import { findPlacementWarnings } from './problems';
import { planPromotion, promote } from './promotion';
import { awaitData, readLiveState } from './scaling';
import { type ClusterStatus, readStatus, selectGroup } from './status';
import { summarize } from './summary';
import { planSwitchover, switchOver } from './switchover';

export { formatIndex, parseIndex } from './archive';

/**
 * Prints the member's role if it can serve clients, and nothing otherwise. Every new member starts
 * as a master, so a master must also have slots (`serving:1`), have a replica (`followed:1`), or be
 * its shard's only pod ($OTHERS is empty).
 */
const PRINT_ROLE = `state=$(read_state "$LOCALHOST")
if is_linked "$state"; then
  echo role=replica
elif is_master "$state" && { has "$state" serving:1 || has "$state" followed:1 || [ -z "$OTHERS" ]; }
then
  echo role=master
fi`;

async function readRole(
  { kubectl }: InstalledRelease,
  pod: Pod,
  options: ExecOptions,
): Promise<'master' | 'replica' | undefined> {
  const { role } = parseFields(
    await kubectl.exec(pod.metadata.name, shellCommand(PRINT_ROLE), options),
  );
  return role === 'master' || role === 'replica' ? role : undefined;
}

/** Shards that share the slots, and a manager that brings them to the declared layout. */
export const cluster: Topology<ClusterStatus> = {
  servers: { redis: REDIS_PORT },
  replicationUser: 'replica',
  containers: { manager: ['manager'] },
  clientOptions: ['-c'],
  reportCommands: { 'cluster.nodes': ['CLUSTER', 'NODES'], 'cluster.info': ['CLUSTER', 'INFO'] },
  groupSuffix: '-shard\\d+',
  selectGroup,
  checkUntargetedCommand,
  untargetedPromptWarning: 'Commands without a key, such as SCAN, reach only one shard.',
  readStatus,
  summarize,
  findPlacementWarnings,
  electedMaster: ({ shards }, group) => shards.find((shard) => shard.group === group)?.master,
  readRole,
  planSwitchover,
  switchOver,
  planPromotion,
  promote,

  changeRows,
  revisedRows,
  changeSteps,
  conversion,
  dataTransfer,
  readLiveState,
  awaitData,
  accessRequirements: () => [],
  describeConnection,
  internalUsers: INTERNAL_USERS,
  connectVariables: [
    /^REDIS_(CLUSTER_NODES|HOST|PORT|USERNAME|PASSWORD|TLS|TLS_SERVERNAME|TLS_CA)$/,
  ],
  addressVariable: /^(.*)REDIS_HOST$/,

  backupExtension: 'tar',
  backupSources,
  dumpCommand,
  checkSnapshots,
  backupNote: 'The shards were copied one after another, so the backup is not one moment.',
  findRestoreObstacle,
  planRestore,
};
