export { resolveReplication } from './replication';
export type { MigrationProps, StandbyProps } from './replication-props';
export {
  checkNotItself,
  ExternalRedis,
  type ExternalRedisProps,
  type ExternalSentinelProps,
  type ExternalServerProps,
  type SourceSettings,
} from './source';
