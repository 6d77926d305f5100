export {
  checkOnce,
  type Directive,
  parseDirective,
  sortedEntries,
  type UserDirective,
  type UserDirectives,
} from './directives';
export { checkPolicy, MaxmemoryPolicy } from './maxmemory-policy';
export {
  type Buffers,
  clientMemory,
  memoryNeeded,
  memoryPlan,
  smallestMaxmemory,
  wholeMebibytes,
} from './memory';
export { checkNotReserved, RESERVED_DIRECTIVES, type Reservation } from './reserved';
export * from './settings';
export { type GivenSizes, type GivenVolume, planSizes } from './sizes';
export { checkDirective, checkValue, integerType, TEXT_TYPE } from './types';
export { checkSafe } from './unsafe';
export { type DataFiles, volumeNeeded } from './volume';
