export { checkBusyThreshold } from './configuration';
export {
  type ConnectProps,
  type EnvProps,
  EnvStyle,
  type IConnection,
} from './connection';
export type { IRedis, RedisAttributes } from './existing-release';
export {
  ExternalRedis,
  type ExternalRedisProps,
  type ExternalSentinelProps,
  type ExternalServerProps,
} from './external-redis';
export { resolveFailover } from './failover';
export type { FailoverProps } from './failover-props';
export type { CopyProps, VerificationProps } from './jobs';
export type { MigrationProps } from './migration';
export type { MetricsProps } from './monitoring';
export type { SentinelResourcesProps } from './pods';
export {
  ORIGINATES_TLS_ANNOTATION,
  PROXY_CONFIG_DIRECTORY,
  type ProxyProps,
  ProxyTls,
  RedisProxy,
} from './proxy';
export { Redis } from './redis';
export type { RedisProps } from './redis-props';
export { SENTINEL_PORT } from './release';
export type { MasterServiceProps, ServicesProps } from './services-props';
