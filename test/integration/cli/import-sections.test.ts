import { CHARTS, type Rule } from '../../../cli/import/charts';
import { Conversion } from '../../../cli/import/conversion';
import { convertProps } from '../../../cli/import/props';
import { put } from '../../../cli/import/tree';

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

test.each(CHARTS)('no setting below a disabled section of $name has an effect', (chart) => {
  const leaks = new Set<string>();
  for (const base of chart.ranges)
    for (const mode of MODES) {
      const translate = (settings: object) => {
        const values = {};
        for (const [key, value] of Object.entries({ ...mode, ...settings }))
          put(values, key.split('.'), value);
        const selected = chart.selectMode(base, values);
        const conversion = new Conversion(selected, values);
        convertProps(conversion, chart, { keepNames: true, adopt: false });
        return { keys: selected.keys, release: JSON.stringify(conversion.release) };
      };
      const { keys } = translate({});
      const toggles = Object.keys(keys).filter((key) => key.endsWith('.enabled'));
      for (const toggle of toggles) {
        const others = toggles.filter((key) => /^(haproxy|metrics|networkPolicy)\./.test(key));
        const off = { ...Object.fromEntries(others.map((key) => [key, true])), [toggle]: false };
        const { release } = translate(off);
        for (const [key, rule] of Object.entries(keys)) {
          if (key === toggle || !key.startsWith(toggle.replace(/enabled$/, ''))) continue;
          const isOmitted = typeof rule === 'object' && ('harmless' in rule || 'dangerous' in rule);
          if (isOmitted || EXEMPT.test(`${toggle} ${key}`)) continue;
          if (translate({ ...off, [key]: sample(rule) }).release !== release) leaks.add(key);
        }
      }
    }
  expect([...leaks]).toEqual([]);
});
