export { checkCanEnd, type FollowSettings, resolveFollow } from './follow';
export type { MigrationProps, StandbyProps } from './follow-props';
export {
  checkNotItself,
  ExternalRedis,
  type ExternalRedisProps,
  type ExternalSentinelProps,
  type ExternalServerProps,
  type SourceSettings,
} from './source';
