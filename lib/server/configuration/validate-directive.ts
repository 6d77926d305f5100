// Checks the name and the arguments of a directive against the engine of a release.

import { refuse } from '../../core';
import { closestLines, type Server, unverifiedWarning, validateName } from '../engine';
import type { UserDirective } from './directives';
import { accepts, type Syntax, syntaxOf } from './syntax';

/**
 * Checks a directive against what real servers accept.
 *
 * @returns warnings about what cannot be verified
 * @throws if the server does not know the directive, or would reject its arguments
 */
export function validateDirective(server: Server, directive: UserDirective): string[] {
  const { prop, name, args } = directive;
  const warnings = validateName(server, {
    prop,
    kind: 'directive',
    name,
    listKnown: (line) => line.directives.keys(),
  });
  // Types were not recorded for every release line (a minor version, such as Redis 8.2). An engine
  // between two recorded lines is checked against both. If only one accepts the value, the user
  // gets a warning instead of an error.
  const { lines } = closestLines(server.engine);
  const syntaxes = lines
    .map((line) => line.directives.get(name))
    .filter((recorded) => recorded !== undefined)
    .map((recorded) => syntaxOf(name, recorded));
  const accepting = syntaxes.filter((syntax) => accepts(syntax, args));
  if (accepting.length === syntaxes.length) return warnings;
  if (accepting.length === 0) refuseValue(server, directive, syntaxes[0]);
  return [...warnings, unverifiedWarning(server, prop, 'this value')];
}

/**
 * Checks the arguments of a directive.
 *
 * @throws if they do not have the syntax
 */
export function checkSyntax(server: Server, directive: UserDirective, syntax: Syntax): void {
  if (!accepts(syntax, directive.args)) refuseValue(server, directive, syntax);
}

function refuseValue({ engine }: Server, { prop, args }: UserDirective, syntax: Syntax): never {
  return refuse({
    prop,
    reason: `not a valid value for this directive in ${engine.family} ${engine.version}`,
    got: args.join(' '),
    allowed: syntax.allowed,
    fix: 'correct the value, or leave the directive out',
  });
}
