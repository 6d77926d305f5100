import * as fc from 'fast-check';
import { findRefusal } from '../../../../../lib/internal';
import { render } from '../../../../support';

const seconds = (min: number, max: number) => fc.integer({ min, max }).map((each) => `${each}s`);
const timings = fc.record(
  {
    period: seconds(5, 60),
    timeout: seconds(5, 60),
    failureThreshold: fc.integer({ min: 2, max: 15 }),
  },
  { requiredKeys: [] },
);

/** The seconds between the first and the last failure that a probe needs. */
const patience = (probe: { periodSeconds: number; failureThreshold: number }) =>
  probe.periodSeconds * (probe.failureThreshold - 1);

test('no accepted timings kill a master before its failover, or hide a lost sync for long', async () => {
  let accepted = 0;
  const downAfters = fc.integer({ min: 5, max: 120 });
  const property = fc.property(timings, timings, downAfters, (liveness, readiness, downAfter) => {
    const props = {
      failover: { downAfter: `${downAfter}s` },
      pod: { probes: { liveness, readiness } },
    };
    let rendered: ReturnType<typeof render>;
    try {
      rendered = render(props);
    } catch (error) {
      expect(findRefusal(error)?.prop).toMatch(/failureThreshold$/);
      return;
    }
    accepted++;
    const { livenessProbe, readinessProbe, startupProbe } = rendered.container('redis');
    expect(patience(livenessProbe)).toBeGreaterThanOrEqual(Math.max(60, downAfter + 30));
    expect(patience(rendered.container('sentinel').livenessProbe)).toBeGreaterThanOrEqual(60);
    expect(patience(readinessProbe)).toBeGreaterThanOrEqual(20);
    expect(readinessProbe.periodSeconds * readinessProbe.failureThreshold).toBeLessThanOrEqual(120);
    expect(`${livenessProbe.periodSeconds}s`).toBe(liveness.period ?? '30s');
    expect(`${startupProbe.timeoutSeconds}s`).toBe(readiness.timeout ?? '5s');
  });
  await fc.assert(property, { numRuns: 60 });
  expect(accepted).toBeGreaterThan(0);
});
