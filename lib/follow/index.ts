export { resolveFollow, withholdServices } from './follow';
export {
  type RedisSourceProps,
  type SentinelSourceProps,
  Source,
  type SourceProps,
  type SourceSettings,
} from './source';
