export { BUS_KEY_FILE, BUS_KEY_PATH, BUS_KEY_VOLUME, busSecretName } from './bus';
export type { IClusterConnection } from './connection';
export { MANAGER_REPORT_FILE } from './manager';
export { RedisCluster } from './redis-cluster';
export type {
  ClusterFailoverProps,
  ClusterResourcesProps,
  RedisClusterProps,
} from './redis-cluster-props';
export { refuseUnsupported } from './refusals';
export { ATOMIC_SLOT_MIGRATION_SINCE, managerName, SLOT_COUNT } from './release';
export { RedisShard } from './shard';
