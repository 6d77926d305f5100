import { CommandError } from '../../errors';
import type { Topology } from '../topology';
import { type ClusterStatus, readStatus } from './status';

function unsupported(): never {
  throw new CommandError('this command does not support a RedisCluster');
}

/** Shards that share the slots, and a manager that brings them to the declared layout. */
export const cluster: Topology<ClusterStatus> = {
  servers: { redis: 6379 },
  containers: { manager: ['manager'] },
  readStatus,
  summarize: ({ shards }) => ({ master: `${shards.length} shards`, roles: [], features: [] }),
  electedMaster: ({ shards }, group) => shards.find((each) => each.group === group)?.master,
  findMaster: unsupported,
  planSwitchover: unsupported,
  switchOver: unsupported,
  planPromotion: unsupported,
  promote: unsupported,

  changeRows: [],
  changeSteps: {},
  accessRequirements: () => [],
  describeConnection: () => [],

  backupSource: unsupported,
  checkRestorable: unsupported,
  replaceData: unsupported,
};
