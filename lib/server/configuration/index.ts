export {
  type Directive,
  directiveKey,
  line,
  modern,
  parseLine,
  splitArguments,
  type UserDirectives,
} from './directives';
export { checkPolicy, MaxmemoryPolicy } from './maxmemory-policy';
export { clientMemory } from './memory';
export * from './settings';
export type { GivenSizes, GivenVolume } from './sizes';
