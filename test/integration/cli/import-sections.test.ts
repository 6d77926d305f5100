import { isDeepStrictEqual } from 'node:util';
import { CHARTS, type Chart, type Rule, type VersionRange } from '../../../cli/import/charts';
import { Conversion } from '../../../cli/import/conversion';
import { convertProps } from '../../../cli/import/props';
import { setValueAt } from '../../../cli/import/tree';

const MODES = [
  {},
  { architecture: 'replication', 'replica.enabled': true },
  { architecture: 'replication', 'replica.enabled': true, 'sentinel.enabled': true },
];

/** These apply although their section is disabled, or the toggle selects another mode. */
const EXEMPT = /persistence\.(medium|sizeLimit)$|^(replica|sentinel|cluster)\.enabled /;

function sample(rule: Rule): unknown {
  if (rule === 'ingress') return [{ from: [{ ipBlock: { cidr: '10.0.0.0/8' } }] }];
  if (typeof rule === 'string') return /Namespaces|Pods|Env/.test(rule) ? { a: 'b' } : '7';
  if ('switches' in rule) return true;
  return 'type' in rule && rule.type === 'stringMap' ? { a: 'b' } : '7';
}

function translate(chart: Chart, range: VersionRange, settings: object) {
  const values = {};
  for (const [key, value] of Object.entries(settings)) setValueAt(values, key.split('.'), value);
  const selected = chart.selectMode(range, values);
  const conversion = new Conversion(selected, values);
  convertProps(conversion, chart, { keepNames: true, adopt: false });
  return { keys: selected.keys, release: conversion.release };
}

/** Whether a toggle such as `metrics.enabled` must switch off this key. */
function isSwitchedBy(toggle: string, key: string, rule: Rule): boolean {
  if (key === toggle || !key.startsWith(toggle.replace(/enabled$/, ''))) return false;
  const isOmitted = typeof rule === 'object' && ('harmless' in rule || 'dangerous' in rule);
  return !isOmitted && !EXEMPT.test(`${toggle} ${key}`);
}

/** The keys that change the release although their section is disabled. */
function findLeaks(chart: Chart, range: VersionRange, mode: object): string[] {
  const { keys } = translate(chart, range, mode);
  const toggles = Object.keys(keys).filter((key) => key.endsWith('.enabled'));
  const others = toggles.filter((key) => /^(haproxy|metrics|networkPolicy)\./.test(key));
  const othersOn = Object.fromEntries(others.map((key) => [key, true]));
  return toggles.flatMap((toggle) => {
    const off = { ...mode, ...othersOn, [toggle]: false };
    const { release } = translate(chart, range, off);
    const hasEffect = (key: string) =>
      !isDeepStrictEqual(
        translate(chart, range, { ...off, [key]: sample(keys[key]) }).release,
        release,
      );
    return Object.keys(keys).filter(
      (key) => isSwitchedBy(toggle, key, keys[key]) && hasEffect(key),
    );
  });
}

test.each(CHARTS)('no setting below a disabled section of $name has an effect', (chart) => {
  const leaks = chart.ranges.flatMap((range) =>
    MODES.flatMap((mode) => findLeaks(chart, range, mode)),
  );
  expect(leaks).toEqual([]);
});
