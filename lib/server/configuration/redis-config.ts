import { refuse } from '../../core';
import type { Server } from '../engine';
import {
  checkOnce,
  parseDirective,
  sortedEntries,
  type UserDirective,
  type UserDirectives,
} from './directives';
import { checkDisabledCommand } from './disabled-commands';
import { checkNotReserved, type Reservation } from './reserved';
import { checkDirective } from './types';
import { checkSafe } from './unsafe';

/** The files that `loadmodule` directives name. */
export function loadedModules(directives: UserDirective[]): string[] {
  return directives.filter(({ name }) => name === 'loadmodule').map(({ args }) => args[0]);
}

/**
 * Parses `redisConfig`.
 *
 * @throws if the server would reject a directive, the release sets it, or it occurs twice
 */
export function parseRedisConfig(
  config: UserDirectives,
  server: Server,
  reserved: readonly Reservation[],
): { directives: UserDirective[]; warnings: string[] } {
  const directives = sortedEntries(config).map(([key, value]) =>
    parseDirective(`redisConfig['${key}']`, key, value),
  );
  for (const directive of directives) checkNotReserved(directive, reserved);
  checkOnce(directives);
  const withModules = { ...server, modules: [...server.modules, ...loadedModules(directives)] };
  const warnings = directives.flatMap((directive) => {
    if (directive.name === 'rename-command') checkDisabledCommand(directive);
    else if (directive.name === 'loadmodule') checkModule(server, directive);
    else return [...checkDirective(withModules, directive), ...checkSafe(directive)];
    return [];
  });
  return { directives, warnings };
}

function checkModule({ modules }: Server, { prop, args: [file] }: UserDirective): void {
  if (file !== '' && !modules.includes(file)) return;
  refuse({
    prop,
    reason: file === '' ? 'has no file path' : 'the modules setting already loads this file',
    got: file,
    allowed: 'unique module paths',
    fix: file === '' ? "write it like { loadmodule: '/modules/json.so' }" : 'remove one of them',
  });
}
