// The library's tables of directives, for templates/settings/_directives.tpl.

import * as sentinel from '../../lib/sentinel/configuration';
import type { Reservation } from '../../lib/server';
import { REPEATABLE } from '../../lib/server/configuration/directives';
import { OPTIONAL_COMMANDS } from '../../lib/server/configuration/disabled-commands';
import { syntaxOf } from '../../lib/server/configuration/syntax';
import { SAFETY_RULES } from '../../lib/server/configuration/unsafe';
import { SERVERS } from '../../tables/servers';

/** The directives of Redis, grouped by the engine versions that have them. */
function describeGroups() {
  return SERVERS.filter(({ directives }) => directives !== undefined).map(
    ({ lines, directives = {} }) => ({
      lines: lines.split(' '),
      syntax: Object.fromEntries(
        Object.entries(directives).map(([name, recorded]) => [name, syntaxOf(name, recorded)]),
      ),
    }),
  );
}

function describeReserved(reservations: readonly Reservation[]) {
  return reservations.map(({ names, reason, fix = 'leave it out' }) => {
    const alternatives = names.join('|').replaceAll('*', '.*');
    return { pattern: `^(${alternatives})$`, reason, fix };
  });
}

export const describeDirectives = () => ({
  groups: describeGroups(),
  perMaster: Object.fromEntries(sentinel.PER_MASTER_DIRECTIVES),
  reservedInRedis: describeReserved(sentinel.RESERVED_IN_REDIS),
  reservedInSentinel: describeReserved(sentinel.RESERVED_IN_SENTINEL),
  unsafe: Object.fromEntries(SAFETY_RULES),
  repeatable: REPEATABLE,
  optionalCommands: OPTIONAL_COMMANDS,
});
