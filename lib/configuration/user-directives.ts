import { refuse } from '../refusal';
import {
  checkOnce,
  type Directive,
  identity,
  parseDirective,
  type UserDirectives,
  written,
} from './directives';
import { refuseMisspelled } from './known';
import { OF_MASTER, refuseReservedByRedis, refuseReservedBySentinel } from './reserved';

/**
 * Parses the directives of the prop `redisConfig`.
 *
 * @throws if a directive is invalid, the release sets it, or it occurs twice in two spellings
 */
export function userRedisDirectives(props: UserDirectives): Directive[] {
  const found = Object.entries(props).map(([key, given]) => {
    const value = written(given);
    const { directive: parsed, args } = parseDirective('redisConfig', key, value);
    refuseReservedByRedis(key, value, parsed, args);
    refuseMisspelled(`redisConfig['${key}']`, parsed.name);
    return { key, value, directive: parsed, setting: identity(parsed) };
  });
  checkOnce('redisConfig', found);
  return found.map((each) => each.directive);
}

/**
 * Parses the directives of the prop `sentinelConfig`. A key that begins with `sentinel` is about the master, and the
 * release adds its name.
 *
 * @throws if a directive is invalid, the release sets it, or it occurs twice in two spellings
 */
export function userSentinelDirectives(props: UserDirectives, masterName = 'redis'): Directive[] {
  const found = Object.entries(props).map(([key, given]) => {
    const value = written(given);
    const ofMaster = /^\s*sentinel\s/i.test(key);
    checkKey(key, value);
    const { directive: parsed } = parseDirective(
      'sentinelConfig',
      ofMaster ? key.trim().slice('sentinel'.length) : key,
      value,
    );
    refuseReservedBySentinel(key, value, { name: parsed.name, ofMaster });
    refuseMisspelled(`sentinelConfig['${key}']`, parsed.name, ofMaster ? OF_MASTER : undefined);
    const directive = ofMaster
      ? { name: 'sentinel', text: `${parsed.name} ${masterName} ${parsed.text}` }
      : parsed;
    return { key, value, directive, setting: identity(directive) };
  });
  checkOnce('sentinelConfig', found);
  return found.map((each) => each.directive);
}

/** Refuses a key with arguments, which could set what the release sets. */
function checkKey(key: string, value: string): void {
  const words = key.trim().split(/\s+/);
  if (words[0]?.toLowerCase() === 'sentinel' ? words.length === 2 : words.length === 1) return;
  refuse({
    prop: `sentinelConfig['${key}']`,
    reason:
      'the key must be the name of a directive alone, because the release adds the name of the master',
    got: value,
    allowed: "'<directive>', or 'sentinel <directive>' for a directive about the master",
    fix: "write it like { loglevel: 'verbose' } or { 'sentinel master-reboot-down-after-period': '0' }",
  });
}
