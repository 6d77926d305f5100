export {
  checkNoDuplicateDirectives,
  type Directive,
  parseDirective,
  sortedEntries,
  type UserDirective,
  type UserDirectives,
} from './directives';
export { MaxmemoryPolicy, resolveMaxmemoryPolicy } from './maxmemory-policy';
export {
  type Buffers,
  clientMemory,
  memoryNeeded,
  memoryPlan,
  roundDownToMebibytes,
  smallestMaxmemory,
} from './memory';
export { checkNotReserved, RESERVED_DIRECTIVES, type Reservation } from './reserved';
export * from './settings';
export { getsCompactPlan } from './single-server';
export { type GivenSizes, type GivenVolume, planSizes } from './sizes';
export { checkValueType, integerType, TEXT_TYPE, validateDirective } from './types';
export { validateSafety } from './unsafe';
export { type DataFiles, volumeNeeded } from './volume';
