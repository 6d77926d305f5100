// Charts probe far more eagerly than a release may. Import keeps the timings that synth accepts.

import { checkType, parseDuration, resolveLiveness, resolveReadiness } from '../../../lib/internal';
import { catchRefusal } from '../../release-file';
import type { Conversion } from '../conversion';
import { toTree } from '../tree';

/** A threshold counts periods, so neither keeps its meaning without the other. */
const FIELD_GROUPS = [['timeout'], ['period', 'failureThreshold']];

/** Removes the timings that synth would refuse. */
export function adjustProbes(conversion: Conversion): void {
  const downAfterMs = readDownAfter(conversion);
  for (const probe of ['liveness', 'readiness']) {
    const prop = `pod.probes.${probe}`;
    for (const fields of FIELD_GROUPS) {
      const given = Object.entries(toTree(conversion.get(prop)));
      const timings = Object.fromEntries(given.filter(([field]) => fields.includes(field)));
      const refusal = catchRefusal(() => checkProbes({ [probe]: timings }, downAfterMs));
      if (refusal === undefined) continue;
      for (const field of Object.keys(timings))
        conversion.removeUnusedProp(`${prop}.${field}`, `the default applies: ${refusal.reason}`);
    }
    conversion.removeIfEmpty(prop);
  }
  conversion.removeIfEmpty('pod.probes');
  conversion.removeIfEmpty('pod');
}

/** The defaults are too short to affect the probes. Synth refuses a malformed value. */
function readDownAfter(conversion: Conversion): number {
  const given = conversion.get('failover.downAfter') ?? conversion.get('failover.nodeTimeout');
  return typeof given === 'string' ? parseDuration(given) || 0 : 0;
}

function checkProbes(probes: object, downAfterMs: number): void {
  checkType('ProbesProps', 'pod.probes', probes);
  resolveLiveness(probes, downAfterMs);
  resolveReadiness(probes);
}
