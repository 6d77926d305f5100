export type { IClusterConnection } from './connection';
export { RedisCluster } from './redis-cluster';
export type {
  ClusterFailoverProps,
  ClusterResourcesProps,
  RedisClusterProps,
} from './redis-cluster-props';
export { refuseUnsupported } from './refusals';
export { RedisShard } from './shard';
