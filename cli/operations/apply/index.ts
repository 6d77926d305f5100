export { connectionOf } from './connection';
export { awaitWhole } from './members';
export { type ApplyPlan, planOf } from './plan';
export { awaitRollout, isMember, PATIENCE, StuckError } from './rollout';
export { changesFromRunning, type Installed } from './running';
export type { Context } from './task';
export { keptClaimsOf } from './volumes';
