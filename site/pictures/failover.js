// Plots writes per second around each event, from the data that `npm run faults` records.
// Usage: npm --prefix site run failover [-- --only deleted,killed --data FILE --output FILE]

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import * as Plot from '@observablehq/plot';
import { parseHTML } from 'linkedom';
import { root } from '../repository.js';
import { COLORS, escaped, FONT, pictureFile, save, themed } from './svg.js';

/** By the names in test/support/e2e/faults.ts. */
const TITLES = {
  deleted: "The master's pod is deleted",
  rollout: 'Rolling update',
  switchover: 'The switchover command',
  manual: 'SENTINEL FAILOVER',
  killed: "The master's Redis is killed",
  forced: "The master's pod is force-deleted",
  hangs: 'The master hangs',
  unplugged: "The master's node fails",
  busy: 'The master is busy for 2.8 s',
  blip: 'The network is gone for 0.8 s',
  all: 'All pods are deleted',
  'all-forced': 'All pods are force-deleted',
  proxy: "The master's pod is deleted (via the proxy)",
  'proxy-killed': "The master's Redis is killed (via the proxy)",
  tls: "The master's pod is deleted (with TLS)",
  'tls-killed': "The master's Redis is killed (with TLS)",
  'tls-forced': "The master's pod is force-deleted (with TLS)",
  'tls-manual': 'SENTINEL FAILOVER (with TLS)',
  'tls-unplugged': "The master's node fails (with TLS)",
  'tls-busy': 'The master is busy for 2.8 s (with TLS)',
  throttled: "The master's pod is deleted (200m CPU)",
  single: 'One server restarts',
};
const [WIDTH, HEIGHT, HEADER, FOOTER] = [420, 150, 62, 30];
const SECONDS_BEFORE = 2;

/** The data has no time of the fault, so a run is aligned where its longest gap begins. */
export function aligned(writesPer100Ms) {
  // The first and the last interval with writes are partial, and would pass for a short gap.
  const first = writesPer100Ms.findIndex((writes) => writes > 0) + 1;
  const full = writesPer100Ms.slice(first, -1);
  let [start, longest, gap] = [full.indexOf(Math.min(...full)), 0, 0];
  for (const [index, writes] of full.entries()) {
    gap = writes === 0 ? gap + 1 : 0;
    if (gap > longest) [start, longest] = [index - gap + 1, gap];
  }
  return writesPer100Ms.map((writes, index) => ({
    time: (index - first - start) / 10,
    rate: writes * 10,
  }));
}

const short = (rate) => (rate < 1000 ? rate : `${rate / 1000}k`);

function panel({ fault, stall, points }, index, domains) {
  const line = { x: 'time', y: 'rate', curve: 'step-after' };
  const plot = Plot.plot({
    document: parseHTML('<html></html>').document,
    width: WIDTH,
    height: HEIGHT,
    marginTop: 30,
    marginLeft: 48,
    marginBottom: 26,
    x: { domain: domains.x, label: null, ticks: 7 },
    y: { domain: domains.y, label: null, ticks: 3, tickFormat: short, grid: true, nice: true },
    marks: [
      Plot.areaY(points, { ...line, fill: COLORS.blueFill }),
      Plot.lineY(points, { ...line, stroke: COLORS.blue }),
    ],
  });
  plot.querySelector('style').remove();
  return `<g transform="translate(${(index % 2) * WIDTH} ${HEADER + (index >> 1) * HEIGHT})">
<text x="20" y="18" font-size="13" font-weight="bold">${escaped(TITLES[fault] ?? fault)}</text>
<text x="${WIDTH - 20}" y="18" font-size="13" font-weight="bold" text-anchor="end"
 fill="${COLORS.red}">${(stall / 1000).toFixed(1)} s</text>
<g text-anchor="middle">${plot.innerHTML}</g></g>`;
}

/** One panel for each run, all with the same scales. */
export function plotRuns(runs) {
  const end = Math.ceil(Math.max(...runs.map(({ stall }) => stall)) / 1000) + 2;
  const shown = runs.map((run) => ({
    ...run,
    points: aligned(run.writesPer100Ms).filter(
      ({ time }) => time >= -SECONDS_BEFORE && time <= end,
    ),
  }));
  const peak = Math.max(...shown.flatMap(({ points }) => points.map(({ rate }) => rate)));
  const domains = { x: [-SECONDS_BEFORE, end], y: [0, peak] };
  const height = HEADER + Math.ceil(runs.length / 2) * HEIGHT + FOOTER;
  const engine = runs[0].engine.replace('-', ' ').replace(/^./, (first) => first.toUpperCase());
  return themed(`<svg viewBox="0 0 ${2 * WIDTH} ${height}">
<g font-family="${FONT}" font-size="11" color="${COLORS.text}" fill="${COLORS.text}">
<text x="20" y="28" font-size="17" font-weight="bold">A failover as clients see it</text>
<text x="20" y="48" font-size="13">Acknowledged writes per second on ${engine}, in the median
run of each event. In red: the longest time without a write.</text>
${shown.map((run, index) => panel(run, index, domains)).join('\n')}
<text x="${WIDTH}" y="${height - 12}" font-size="13" text-anchor="middle">Seconds since writes
stopped. Each curve ends with its run.</text>
</g></svg>`);
}

if (process.argv[1] === import.meta.filename) {
  const { values } = parseArgs({
    options: {
      data: { type: 'string', default: join(root, 'docs/explanation/measurements.json') },
      output: { type: 'string', default: pictureFile('failover') },
      only: { type: 'string' },
    },
  });
  const path = (file) => resolve(process.env.INIT_CWD ?? '', file);
  const all = JSON.parse(readFileSync(path(values.data), 'utf8'));
  const [{ engine }] = all;
  const measured = all.filter((run) => run.engine === engine && run.writesPer100Ms);
  const runs = values.only?.split(',').map((name) => {
    const run = measured.find(({ fault }) => fault === name);
    if (run === undefined) throw new Error(`${values.data} has no run of ${name} on ${engine}`);
    return run;
  });
  save(path(values.output), plotRuns(runs ?? measured));
}
