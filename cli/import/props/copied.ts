import type { Copied, Keys, Rule } from '../charts/rule';
import { isOn } from '../switch';
import type { ChartValue, Translation } from '../translation';
import { isEmpty, isTree } from '../tree';

/**
 * Copies values directly to props. If several map to one prop, the first wins, except that maps and
 * lists are merged.
 */
export function copied(translation: Translation, keys: Keys): void {
  const byProp = new Map<string, ChartValue[]>();
  for (const chartValue of translation.chartValues) {
    if (!isCopied(chartValue.rule)) continue;
    const { prop } = chartValue.rule;
    const off = isEmpty(chartValue.value)
      ? undefined
      : switchedOff(translation, keys, chartValue.key, prop);
    if (off === undefined) byProp.set(prop, [...(byProp.get(prop) ?? []), chartValue]);
    else
      translation.addEntries(chartValue, { outcome: 'without effect', why: `${off} is not true` });
  }
  for (const [prop, all] of byProp) {
    const kept = translation
      .nonEmpty(all)
      .filter(
        (each) =>
          !isDefault(each.rule, each.value) || translation.addEntries(each, { outcome: 'default' }),
      );
    const { type, note } = all[0].rule as Copied;
    const counts =
      type === 'stringMap' || type === 'list'
        ? kept
        : [translation.first(kept)].filter((each) => each !== undefined);
    if (counts.length === 0) continue;
    const values = counts.map((each) => typed(type, each.value));
    translation.set(
      prop,
      type === 'stringMap'
        ? Object.assign({}, ...values)
        : type === 'list'
          ? joined(values)
          : values[0],
    );
    for (const { leaves, isChartDefault } of counts)
      for (const { key, below } of leaves)
        translation.addEntry(
          key,
          { outcome: 'taken over', prop: [...prop.split('.'), ...below], why: note },
          isChartDefault,
        );
  }
}

/**
 * The `enabled` key of a key's section, if it is off. For example, `metrics.enabled` gates
 * `metrics.podLabels`, which apply to the whole pod. `switches` removes the section's own props.
 */
function switchedOff(
  { chartValues }: Translation,
  keys: Keys,
  key: string,
  prop: string,
): string | undefined {
  const above = `${key.split('.')[0]}.enabled`;
  const rule = keys[above];
  if (typeof rule !== 'object' || !('switches' in rule) || prop.startsWith(rule.switches[0]))
    return undefined;
  return chartValues.some((each) => each.key === above && isOn(each.value)) ? undefined : above;
}

/** Concatenates and deduplicates lists. */
function joined(lists: readonly unknown[]): unknown {
  if (lists.length === 1) return lists[0];
  const byText = new Map(lists.flat().map((each) => [JSON.stringify(each), each]));
  return [...byText.values()];
}

/** Whether a value is a flag that is off, or a Service's default type or traffic policy. */
function isDefault(rule: Rule, value: unknown): boolean {
  return (
    value === 'ClusterIP' ||
    value === 'Cluster' ||
    (value === 0 && (rule as Copied).prop.endsWith('nodePort')) ||
    ((rule as Copied).type === 'flag' && !isOn(value))
  );
}

function isCopied(rule: Rule): rule is Copied {
  return typeof rule === 'object' && 'prop' in rule;
}

/** Coerces a value to the prop's type. Anything else is left for the library to reject. */
function typed(type: Copied['type'], value: unknown): unknown {
  if (type === 'number')
    return typeof value === 'string' && value.trim() !== '' && Number.isFinite(Number(value))
      ? Number(value)
      : value;
  if (type === 'milliseconds') return durationOf(Number(value));
  if (type === 'seconds') return durationOf(Number(value) * 1000);
  if (type === 'flag') return isOn(value);
  if (type === 'stringMap')
    return isTree(value)
      ? Object.fromEntries(
          Object.entries(value).map(([key, fieldValue]) => [key, text(fieldValue)]),
        )
      : {};
  if (type === 'enumValue') return enumName(value);
  if (type === 'enumValues') return [value].flat().map(enumName);
  return type === 'text' ? text(value) : value;
}

/** `5000` milliseconds are `5s`. */
function durationOf(milliseconds: number): string {
  return milliseconds % 1000 === 0 ? `${milliseconds / 1000}s` : `${milliseconds}ms`;
}

/** Converts unquoted numbers and booleans to the strings that Kubernetes expects. */
export function text(value: unknown): unknown {
  return ['number', 'boolean'].includes(typeof value) ? String(value) : value;
}

/** `LoadBalancer` is `LOAD_BALANCER`. */
export function enumName(value: unknown): string {
  return String(value)
    .replaceAll(/([a-z0-9])([A-Z])/g, '$1_$2')
    .toUpperCase();
}
