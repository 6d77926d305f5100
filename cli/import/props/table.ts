// Each chart has a table with a rule for each of its keys (see charts/rule.ts). This file applies
// the rules that need no other setting. The other files in this folder convert the rest.

import { withoutDuplicates } from '../../lists';
import type { Copied, Dangerous, Rule } from '../charts';
import type { Conversion } from '../conversion';
import { looksLikeSecretKey, looksLikeSecretName } from '../credentials';
import { listFreeText } from '../free-text';
import { isBoolean, type Setting } from '../settings';
import { isEmpty, isOn, isTree, type Tree, toList, toPath, valueAt } from '../tree';
import { turnsOffBudget } from './disruption-budget';
import { toDuration, toEnumName, toNumber, toText } from './notation';
import { findConflictingMasterKey, reportUnsharedSelectors } from './roles';

/** A setting whose value is copied to a prop. */
interface CopiedSetting extends Setting {
  readonly rule: Copied;
}

const OBJECT_NAME = /^[a-z0-9][a-z0-9.-]*$/;

const NO_EFFECT = 'the value is a default, or switches the feature off';

/** The inputs that must be a list or a map. Charts also take them as text, but import does not. */
const STRUCTURED_INPUTS: readonly Rule[] = [
  'env',
  'exporterEnv',
  'affinity',
  'topologySpread',
  'ingress',
  'aclUsers',
  'tlsVolume',
];

/** What Kubernetes uses if a field is not set, such as a Service's type or session affinity. */
const KUBERNETES_DEFAULTS = ['None', 'auto', 'ClusterIP', 'Cluster'];

export function applyTable(conversion: Conversion): void {
  const toCopy: CopiedSetting[] = [];
  for (const setting of conversion.settings) {
    const { rule, value } = setting;
    reportIfNotLiteral(conversion, setting);
    if (typeof rule === 'string' || 'directive' in rule || turnsOffBudget(setting)) continue;
    if ('harmless' in rule) conversion.reportHarmless(setting, rule.harmless);
    else if ('dangerous' in rule) applyDangerousRule(conversion, setting, rule);
    else if ('switches' in rule) applySwitch(conversion, setting, rule.switches);
    else if (needsNoCopy(rule, value)) conversion.reportHarmless(setting, NO_EFFECT);
    else toCopy.push({ ...setting, rule });
  }
  for (const [, settings] of Map.groupBy(toCopy, ({ rule }) => rule.prop))
    copyToProp(conversion, settings);
  reportUnsharedSelectors(conversion);
}

/** Reports a value that Helm, or a tool before it, reads differently than import does. */
function reportIfNotLiteral(conversion: Conversion, setting: Setting): void {
  const { rule, value } = setting;
  // A string such as "false" looks like it is off, but Helm treats it as true.
  const isMisleadingString = typeof value === 'string' && !/^(true|yes|on)$/i.test(value);
  if (isBoolean(setting.key, rule) && isMisleadingString)
    conversion.reportDangerous(setting, 'Helm treats any string as true: write true or false');
  else if (needsStructure(rule) && typeof value !== 'object')
    conversion.reportDangerous(setting, 'import does not parse this text: write it as YAML');
  else if (usesValue(rule) && hasPlaceholder(value))
    conversion.reportDangerous(
      setting,
      'import does not render templates or variables: write the result',
    );
}

function needsStructure(rule: Rule): boolean {
  if (typeof rule === 'string') return STRUCTURED_INPUTS.includes(rule);
  return 'prop' in rule && isCollection(rule);
}

function isCollection({ type }: Copied): boolean {
  return type === 'list' || type === 'stringMap';
}

/** Whether a key's value goes into the release. A password never does. */
function usesValue(rule: Rule): boolean {
  if (typeof rule === 'string') return rule !== 'password';
  return !('harmless' in rule || 'dangerous' in rule);
}

/** Whether a value contains a template or a variable, which begin with `{{` and `${`. */
function hasPlaceholder(value: unknown): boolean {
  const json = JSON.stringify(value);
  return json.includes('{{') || json.includes('${');
}

/** Reports a key that import does not convert, unless its value has no effect. */
function applyDangerousRule(conversion: Conversion, setting: Setting, rule: Dangerous): void {
  const { value } = setting;
  if (rule.isAlwaysOn && !isEmpty(value)) {
    conversion.reportDangerous(setting, rule.dangerous);
    return;
  }
  const hasEffect = rule.isDangerousWhenOff ? !isOn(value) : !isOffOrDefault(value);
  if (hasEffect)
    conversion.reportDangerous({ ...setting, part: describeUsedKeys(value) }, rule.dangerous);
  else conversion.reportHarmless(setting, NO_EFFECT);
}

/** Whether a value is empty, switched off, or a default of Kubernetes. */
function isOffOrDefault(value: unknown): boolean {
  if (!isTree(value)) return !isOn(value) || KUBERNETES_DEFAULTS.includes(String(value));
  // Charts switch a section off with either `enabled` or `create`.
  const isEnabled = isOn(value.enabled ?? value.create ?? true);
  return !isEnabled || Object.values(value).every(isOffOrDefault);
}

/**
 * Lists a map's keys that have an effect, for the report: `a, c` for `{ a: 1, b: false, c: 2 }`.
 * Undefined for a scalar, a list or a section with `enabled`, which are reported as a whole.
 */
function describeUsedKeys(value: unknown): string | undefined {
  if (!isTree(value) || 'enabled' in value) return undefined;
  const usedKeys = Object.keys(value).filter((key) => !isOffOrDefault(value[key]));
  return usedKeys.join(', ');
}

/** Enables a prop if its toggle is on. Only `metrics` is on by default, and needs disabling. */
function applySwitch(conversion: Conversion, setting: Setting, prop: string): void {
  if (isOn(setting.value)) conversion.set(prop, conversion.get(prop) ?? {}, setting);
  else if (prop === 'metrics') conversion.set('metrics.enabled', false, setting);
  else conversion.reportHarmless(setting, NO_EFFECT);
}

/** Whether a value is a flag that is off, or a Service's default, such as `type: ClusterIP`. */
function needsNoCopy({ type, prop }: Copied, value: unknown): boolean {
  return (type === 'flag' || prop.startsWith('services.')) && isOffOrDefault(value);
}

/** Copies the settings of one prop. Maps and lists are merged; otherwise, the first one wins. */
function copyToProp(conversion: Conversion, settings: readonly CopiedSetting[]): void {
  const [first] = settings;
  for (const setting of settings) {
    const isOverridden = setting !== first && !isCollection(setting.rule);
    if (isOverridden) conversion.reportOverridden(setting, first);
    else copySetting(conversion, setting);
  }
}

function copySetting(conversion: Conversion, setting: CopiedSetting): void {
  const { value, rule } = setting;
  if (rule.caution !== undefined) conversion.reportDangerous(setting, rule.caution);
  if (rule.prop === 'auth.fromSecret.key') copySecretKey(conversion, setting);
  else if (rule.prop === 'auth.fromSecret.secret') copySecretName(conversion, setting);
  else if (!isCollection(rule)) conversion.set(rule.prop, convertValue(rule.type, value), setting);
  if (rule.type === 'list' && Array.isArray(value)) copyList(conversion, setting, rule.prop, value);
  if (rule.type === 'stringMap' && isTree(value)) copyMap(conversion, setting, rule.prop, value);
}

/** People type the password itself where a chart asks for its key in a Secret. */
function copySecretKey(conversion: Conversion, setting: CopiedSetting): void {
  const key = String(setting.value);
  if (conversion.containsPassword('', key)) {
    conversion.reportPassword(setting, 'value');
    return;
  }
  conversion.set(setting.rule.prop, toText(setting.value), setting);
  if (!looksLikeSecretKey(key))
    conversion.reportDangerous(
      setting,
      "this is copied as the name of a Secret's key: if it is the password, remove it",
    );
}

/** People also type the password where a chart asks for the name of its Secret. */
function copySecretName(conversion: Conversion, setting: CopiedSetting): void {
  const name = String(setting.value);
  // `reportIfNotLiteral` has reported a template.
  const isTemplate = hasPlaceholder(name);
  if (!isTemplate && !OBJECT_NAME.test(name)) {
    conversion.reportDangerous(setting, 'no Secret can have this name, so it is not copied');
    return;
  }
  conversion.set(setting.rule.prop, toText(setting.value), setting);
  if (!isTemplate && !looksLikeSecretName(name))
    conversion.reportDangerous(
      setting,
      'this is copied as the name of a Secret: if it is the password, remove it',
    );
}

/** These hold the taints of nodes, and ranges of addresses. */
const LIST_WITHOUT_FREE_TEXT = /(tolerations|loadBalancerSourceRanges)$/;

/**
 * Adds a setting's elements to a prop, except those that contain a password. Reports those with
 * text that might be one.
 */
export function copyList(
  conversion: Conversion,
  setting: Setting,
  prop: string,
  elements: readonly unknown[],
): void {
  const safeElements: unknown[] = [];
  for (const [index, element] of elements.entries()) {
    // The report identifies an element by its name or, if it has none, by its position.
    const label = String(valueAt(element, 'name') ?? index + 1);
    if (conversion.containsPassword(label, element)) {
      conversion.reportPassword(setting, label);
      continue;
    }
    safeElements.push(element);
    const places = LIST_WITHOUT_FREE_TEXT.test(prop)
      ? []
      : withoutDuplicates(listFreeText(element));
    if (places.length > 0)
      conversion.reportDangerous(
        { key: setting.key, part: `${label}: ${places.join(', ')}` },
        'this text is copied as it is: check that it holds no password',
      );
  }
  conversion.append(prop, safeElements, setting);
}

/** Adds a setting's labels or annotations to a prop, except those that contain a password. */
function copyMap(conversion: Conversion, setting: Setting, prop: string, map: Tree): void {
  for (const [name, value] of Object.entries(map)) {
    // In Helm, null removes a key from a map.
    if (value === null) continue;
    if (conversion.containsPassword(name, value)) {
      conversion.reportPassword(setting, name);
      continue;
    }
    const path = [...toPath(prop), name];
    const subject = { ...setting, part: name };
    const masterKey = findConflictingMasterKey(conversion, setting, path, toText(value));
    if (masterKey !== undefined) {
      conversion.reportDangerous(subject, `all members get the value of ${masterKey}`);
      continue;
    }
    conversion.set(path, toText(value), subject);
    if (excludesDataFromVelero(name, value))
      conversion.reportDangerous(
        setting,
        "Velero would skip the release's volume, which is named data",
      );
  }
}

/** Whether an annotation lists the volumes for Velero to back up, and lacks the release's. */
function excludesDataFromVelero(annotation: string, value: unknown): boolean {
  if (annotation !== 'backup.velero.io/backup-volumes') return false;
  const volumes = String(value).split(',');
  return !volumes.includes('data');
}

function convertValue(type: Copied['type'], value: unknown): unknown {
  switch (type) {
    case 'number':
      return toNumber(value);
    case 'milliseconds':
      return toDuration(value);
    case 'seconds':
      return `${value}s`;
    case 'flag':
      // A flag that is off is not copied at all.
      return true;
    case 'enumValue':
      return toEnumName(value);
    case 'enumValues':
      return toList(value).map(toEnumName);
    default:
      return toText(value);
  }
}
