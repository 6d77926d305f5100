// `helm upgrade` and `diff` find the same rows for every two edits at once. The chart has its own
// copy of the conditions, and integration/chart/upgrades.test.ts tries mostly one at a time.

import { toMerged } from 'es-toolkit/object';
import {
  APART,
  backup,
  CACHE,
  claim,
  GROWN,
  ONE,
  OPEN,
  redis,
  SNAPSHOTS,
  tls,
} from '../../support/chart/edits';
import { synth } from '../../support/chart/helm';
import { expectSameRows } from '../../support/chart/upgrades';
import type { Values } from '../../support/manifests';

type Edit = [before: Values, after: Values];

const EDITS: Edit[] = [
  [{}, { members: 5 }],
  [{ members: 5 }, {}],
  [ONE, GROWN],
  [APART, {}],
  [{}, OPEN],
  [{}, tls('NONE')],
  [{}, { masterName: 'other' }],
  [{}, { redisConfig: SNAPSHOTS }],
  [{ redisConfig: SNAPSHOTS }, {}],
  [{ redisConfig: SNAPSHOTS }, { redisConfig: SNAPSHOTS }],
  [{}, { redisConfig: { appendonly: false } }],
  [{}, { redisConfig: { databases: 4 } }],
  [{}, { redisConfig: { databases: 32 } }],
  [{ redisConfig: { 'rename-command FLUSHALL': '' } }, {}],
  [{}, redis('8.6')],
  [redis('7.4'), {}],
  [{}, { engine: { valkey: '9.1' } }],
  [CACHE, {}],
  [{}, CACHE],
  [claim('8Gi'), claim('16Gi')],
  [{}, { maxmemory: '100Mi' }],
  [{}, { maxmemoryPolicy: 'allkeys-lru' }],
  [{}, { pod: { securityContext: { runAsUser: 1001 } } }],
  [backup(30), backup(2)],
];

const combine = (one: Edit, other: Edit): Edit => [
  toMerged(one[0], other[0]),
  toMerged(one[1], other[1]),
];

const PAIRS = EDITS.flatMap((one, index) =>
  EDITS.slice(index + 1).map((other) => combine(one, other)),
);
// Synth refuses some, such as two engines at once.
const VALID = PAIRS.filter((pair) => pair.every((values) => synth(values).objects));

test('nearly all pairs are valid', () => {
  expect(VALID.length).toBeGreaterThan(PAIRS.length * 0.95);
});

test.concurrent.each(VALID)('%j -> %j', (before, after) => expectSameRows(before, after));
