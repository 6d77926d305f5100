export type { FailoverSettings } from './failover';
export type { FailoverProps } from './failover-props';
export {
  DEFAULT_CONTAINER_ANNOTATION,
  METRICS_LABEL,
  RELEASE_LABEL,
  Release,
  TOPOLOGY_LABEL,
} from './release';
export type { ReleaseProps } from './release-props';
