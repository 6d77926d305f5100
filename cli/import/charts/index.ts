import { BITNAMI_REDIS, BITNAMI_VALKEY } from './bitnami';
import type { Chart } from './chart';
import { CLOUDPIRATES_REDIS, CLOUDPIRATES_VALKEY } from './cloudpirates';
import { REDIS_HA } from './redis-ha';
import { VALKEY } from './valkey';

export type { Chart, Mode, VersionRange } from './chart';
export type { Copied, InputName, Rule } from './rule';

/** The charts that the importer supports. */
export const CHARTS: readonly Chart[] = [
  BITNAMI_REDIS,
  BITNAMI_VALKEY,
  VALKEY,
  REDIS_HA,
  CLOUDPIRATES_REDIS,
  CLOUDPIRATES_VALKEY,
];
