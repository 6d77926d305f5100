import assert from 'node:assert/strict';
import { test } from 'node:test';
import { aligned, plotRuns } from '../pictures/failover.js';

const svgTexts = (svg) => [...svg.matchAll(/<text[^>]*>([^<]*)</g)].map(([, text]) => text);

test('a run is aligned at its longest gap, and counted per second', () => {
  const points = aligned([5, 0, 5, 0, 0, 7]);
  assert.deepEqual(points[3], { time: 0, rate: 0 });
  assert.deepEqual(points[5], { time: 0.2, rate: 70 });
});

test('a run without a gap is aligned at its slowest full interval', () => {
  assert.deepEqual(aligned([0, 1, 9, 3, 9, 1])[3], { time: 0, rate: 30 });
});

test('the plot names the engine, the event and its stall', () => {
  const run = { engine: 'redis-8.2', fault: 'rollout', stall: 240, writesPer100Ms: [5, 0, 0, 5] };
  const svg = plotRuns([run]);
  assert.match(svgTexts(svg).join('|'), /Redis 8\.2.*Rolling update\|0\.2 s/s);
  assert.doesNotMatch(svg, /NaN|undefined/);
});
