import { type Engine, hasQuirk, type Quirk, VERIFIES_NAMES } from '../../server';

/** Sentinel's quirks, by the name of the condition under which a release gets their workaround. */
export const QUIRKS: Record<string, Quirk> = {
  'verifies-names': VERIFIES_NAMES,
  // An error on a socket keeps it in a busy loop (redis#15107): see renew-links.sh.
  'busy-links': [{ family: 'redis', before: '8.12.0' }, { family: 'valkey' }],
  // It never forgets a vote against a master (valkey#4913): see valkey.sh.
  'stale-votes': [{ family: 'valkey', before: '9.1.4' }],
};

export function quirkConditions(engine: Engine): Record<string, boolean> {
  return Object.fromEntries(
    Object.entries(QUIRKS).map(([name, quirk]) => [name, hasQuirk(engine, quirk)]),
  );
}
