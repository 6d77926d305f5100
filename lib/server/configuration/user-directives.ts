import { closestMatch, refuse } from '../../core';
import type { Server } from '../engine';
import {
  checkOnce,
  type Directive,
  directiveKey,
  parseDirective,
  splitArguments,
  type UserDirectives,
  written,
} from './directives';
import { checkRename, type Senders } from './renamed-commands';
import { OF_MASTER, refuseReservedByRedis, refuseReservedBySentinel } from './reserved';
import { checkDirective, checkValue } from './types';
import { checkSafe } from './unsafe';

/** The files that `loadmodule` directives name. */
export function loadedModules(directives: Directive[]): string[] {
  return directives
    .filter(({ name }) => name === 'loadmodule')
    .map(({ text }) => splitArguments(text)?.[0] ?? '');
}

/**
 * Parses `redisConfig`.
 *
 * @throws if the server would reject a directive, the release sets it, or it occurs twice
 */
export function userRedisDirectives(
  props: UserDirectives,
  server: Server,
  senders: Senders,
): Directive[] {
  const found = Object.entries(props).map(([key, given]) => {
    const value = written(given);
    const { directive, args } = parseDirective('redisConfig', key, value);
    refuseReservedByRedis(key, value, directive.name);
    return { key, value, directive, args, setting: directiveKey(directive) };
  });
  checkOnce('redisConfig', found);
  const directives = found.map((each) => each.directive);
  const loaded = { ...server, modules: [...server.modules, ...loadedModules(directives)] };
  const newNames: string[] = [];
  for (const { key, directive, args } of found) {
    const prop = `redisConfig['${key}']`;
    if (directive.name === 'rename-command') {
      checkRename(server, senders, prop, args, newNames);
      newNames.push(args[1]);
    } else if (directive.name === 'loadmodule') {
      checkModule(server, prop, args[0]);
    } else {
      checkDirective(loaded, prop, directive.name, args);
      checkSafe(server, prop, directive.name, args);
    }
  }
  return directives;
}

function checkModule({ modules }: Server, prop: string, file: string): void {
  if (file !== '' && !modules.includes(file)) return;
  refuse({
    prop,
    reason: file === '' ? 'has no file path' : 'the modules prop already loads this file',
    got: file,
    allowed: 'unique module paths',
    fix: file === '' ? "write it like { loadmodule: '/modules/json.so' }" : 'remove one of them',
  });
}

/**
 * Parses `sentinelConfig`. A key that starts with `sentinel` is a per-master directive, into which
 * the master name is inserted.
 *
 * @throws if Sentinel would reject a directive, the release sets it, or it occurs twice
 */
export function userSentinelDirectives(
  props: UserDirectives,
  server: Server,
  masterName: string,
): Directive[] {
  const found = Object.entries(props).map(([key, given]) => {
    const value = written(given);
    const prop = `sentinelConfig['${key}']`;
    const ofMaster = /^\s*sentinel\s/i.test(key);
    checkKey(key, value);
    const { directive: parsed, args } = parseDirective(
      'sentinelConfig',
      ofMaster ? key.trim().slice('sentinel'.length) : key,
      value,
    );
    refuseReservedBySentinel(key, value, { name: parsed.name, ofMaster });
    if (ofMaster) {
      checkOfMaster(server, prop, parsed.name, args);
    } else {
      checkDirective({ ...server, modules: [] }, prop, parsed.name, args);
      checkSafe(server, prop, parsed.name, args);
    }
    const directive = ofMaster
      ? { name: 'sentinel', text: `${parsed.name} ${masterName} ${parsed.text}` }
      : parsed;
    return { key, value, directive, setting: directiveKey(directive) };
  });
  checkOnce('sentinelConfig', found);
  return found.map((each) => each.directive);
}

function checkOfMaster(server: Server, prop: string, name: string, args: string[]): void {
  const type = OF_MASTER.get(name);
  if (type !== undefined) {
    checkValue(server, prop, type, args);
    return;
  }
  const known = [...OF_MASTER.keys()];
  const near = closestMatch(name, known);
  refuse({
    prop,
    reason: 'Sentinel has no such directive and would not start',
    got: name,
    allowed: known.join(', '),
    fix: near ? `write ${near}` : 'leave it out',
  });
}

/** Rejects a key with arguments, which could override a reserved setting. */
function checkKey(key: string, value: string): void {
  const words = key.trim().split(/\s+/);
  if (words[0]?.toLowerCase() === 'sentinel' ? words.length === 2 : words.length === 1) return;
  refuse({
    prop: `sentinelConfig['${key}']`,
    reason: 'the key must be just the directive name, because the release adds the master name',
    got: value,
    allowed: "'<directive>', or 'sentinel <directive>' for a per-master directive",
    fix: "write it like { loglevel: 'verbose' } or { 'sentinel master-reboot-down-after-period': '0' }",
  });
}
