import type { Keys, Rule, Switch } from '../charts/rule';
import { isNotOff, isOn } from '../switch';
import type { Translation } from '../translation';
import { isEmpty } from '../tree';

/** Props that are on by default. */
const ON_BY_DEFAULT = ['metrics'];

/** Applies the chart's feature toggles to props and everything under them. */
export function switches(translation: Translation, keys: Keys): void {
  const rules = Object.entries(keys).filter((entry): entry is [string, Switch] =>
    isSwitch(entry[1]),
  );
  for (const prop of new Set(rules.map(([, rule]) => rule.switches[0]))) {
    const rulesOfProp = rules.filter(([, rule]) => rule.switches[0] === prop);
    const chartValues = translation.chartValues.filter(({ key }) =>
      rulesOfProp.some(([each]) => each === key),
    );
    const isEnabled = (value: unknown) =>
      prop === 'tls' ? !isEmpty(value) && isNotOff(value) : isOn(value);
    const on = chartValues.find(({ value }) => isEnabled(value));
    if (on && translation.get(prop) === undefined) translation.set(prop, {});
    const isOff = !on && ON_BY_DEFAULT.includes(prop);
    for (const each of isOff ? [] : chartValues)
      translation.addEntries(
        each,
        isEnabled(each.value) ? { outcome: 'taken over', prop } : { outcome: 'default' },
      );
    if (on) continue;
    const [[key, { switches: all }]] = rulesOfProp;
    for (const each of all)
      translation.drop(each, { outcome: 'without effect', why: `${key} is not true` });
    if (!isOff) continue;
    translation.set(`${prop}.enabled`, false, ...chartValues);
    if (chartValues.length === 0)
      translation.addEntry(key, { outcome: 'taken over', prop: `${prop}.enabled` }, true);
  }
}

function isSwitch(rule: Rule): rule is Switch {
  return typeof rule === 'object' && 'switches' in rule;
}
