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
  clientBuffersFor,
  HIGH_RESIDENT_SHARE,
  largestRoom,
  maxmemoryFor,
  memoryNeeded,
  roomForData,
  roundUp,
  SINGLE_SERVER_BACKLOG,
  SMALLEST_ROOM,
  STOCK_LARGEST_VALUE,
} from './memory';
export { checkNotReserved, RESERVED_DIRECTIVES, type Reservation } from './reserved';
export * from './settings';
export { DEFAULT_MEMORY_LIMIT, type GivenSizes, type GivenVolume } from './sizes';
export { integerSyntax, TEXT_SYNTAX } from './syntax';
export { validateSafety } from './unsafe';
export { checkSyntax, validateDirective } from './validate-directive';
export { parseRedisSize } from './values';
export { type DataFiles, volumeNeeded } from './volume';
