import { BITNAMI_REDIS, BITNAMI_VALKEY } from './bitnami';
import { BITNAMI_REDIS_CLUSTER } from './bitnami-cluster';
import type { Chart } from './chart';
import { CLOUDPIRATES_REDIS, CLOUDPIRATES_VALKEY } from './cloudpirates';
import { REDIS_HA } from './redis-ha';
import { VALKEY } from './valkey';

export type { Chart, HostRole, Mode, PolicyTraits, VersionRange } from './chart';
export type { Copied, Dangerous, InputName, Keys, Rule } from './rule';
export { isHarmless } from './rule';
export { BITNAMI_REDIS_CLUSTER };

/** The charts that the importer supports. */
export const CHARTS: readonly Chart[] = [
  BITNAMI_REDIS,
  BITNAMI_REDIS_CLUSTER,
  BITNAMI_VALKEY,
  VALKEY,
  REDIS_HA,
  CLOUDPIRATES_REDIS,
  CLOUDPIRATES_VALKEY,
];
export { DISRUPTION_BUDGET } from './common';
