import { refuse } from '../../core';
import type { Server } from '../engine';
import {
  checkNoDuplicateDirectives,
  parseDirective,
  sortedEntries,
  type UserDirective,
  type UserDirectives,
} from './directives';
import { checkDisabledCommand } from './disabled-commands';
import { checkNotReserved, type Reservation } from './reserved';
import { validateSafety } from './unsafe';
import { validateDirective } from './validate-directive';

/** The files that `loadmodule` directives name. */
export function loadedModules(directives: UserDirective[]): string[] {
  return directives.filter(({ name }) => name === 'loadmodule').map(({ args }) => args[0]);
}

/**
 * Parses and validates `redisConfig`.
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
  checkNoDuplicateDirectives(directives);
  const serverWithAllModules = {
    ...server,
    modules: [...server.modules, ...loadedModules(directives)],
  };
  const warnings: string[] = [];
  for (const directive of directives) {
    switch (directive.name) {
      case 'rename-command':
        checkDisabledCommand(directive);
        break;
      case 'loadmodule':
        checkModule(server, directive);
        break;
      default:
        warnings.push(
          ...validateDirective(serverWithAllModules, directive),
          ...validateSafety(directive),
        );
    }
  }
  return { directives, warnings };
}

/** Checks a `loadmodule` directive against the files that the `modules` prop already loads. */
function checkModule({ modules }: Server, { prop, args }: UserDirective): void {
  const [file] = args;
  const allowed = 'unique module paths';
  if (file === '') {
    refuse({
      prop,
      reason: 'has no file path',
      got: file,
      allowed,
      fix: "write it like { loadmodule: '/modules/json.so' }",
    });
  }
  if (modules.includes(file)) {
    refuse({
      prop,
      reason: 'the modules setting already loads this file',
      got: file,
      allowed,
      fix: 'remove one of them',
    });
  }
}
