export { connectionOf } from './connection';
export { awaitWhole } from './members';
export { type ApplyPlan, planOf } from './plan';
export { awaitRollout, PATIENCE, StuckError } from './rollout';
export type { Context } from './task';
