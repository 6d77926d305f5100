import type { Copied, Rule } from '../charts';
import type { Conversion, Setting } from '../conversion';
import { isOn, isTree } from '../tree';

/** Applies the rules that need no other setting: all but the named inputs and directives. */
export function applyTable(conversion: Conversion): void {
  const copied: Setting[] = [];
  for (const setting of conversion.settings) {
    const { rule, value } = setting;
    checkLiteral(conversion, setting);
    if (typeof rule === 'string') continue;
    if ('harmless' in rule) conversion.ignore(setting, rule.harmless);
    else if ('dangerous' in rule) {
      if (rule.ifOff ? isOn(value) : asksForNothing(value)) conversion.ignore(setting, UNUSED);
      else conversion.warn({ ...setting, part: listUsedKeys(value) }, rule.dangerous);
    } else if ('switches' in rule) applySwitch(conversion, setting, rule.switches);
    else if ('prop' in rule) {
      if (isNeutral(rule, value)) conversion.ignore(setting, UNUSED);
      else copied.push(setting);
    }
  }
  const target = ({ rule }: Setting) => (rule as Copied).prop;
  for (const prop of new Set(copied.map(target)))
    copy(
      conversion,
      copied.filter((setting) => target(setting) === prop),
    );
}

const UNUSED = 'the value is a default, or switches the feature off';

/** The inputs that are booleans, although their keys need not end in `enabled`. */
const TOGGLES: readonly Rule[] = ['auth', 'sentinelAuth', 'sentinelPasswordEnabled', 'tlsClients'];

/** The inputs and types that need a list or a map, where a chart may also take a text. */
const STRUCTURED = /^(list|stringMap|env|exporterEnv|affinity|spread|ingress|aclUsers)$/;

/** Reports values that Helm, or a tool before it, reads differently than import does. */
function checkLiteral(conversion: Conversion, setting: Setting): void {
  const { key, rule, value } = setting;
  const isToggle = /\.(enabled|allowExternal)$/.test(key) || TOGGLES.includes(rule);
  const isOmitted = typeof rule === 'object' && ('harmless' in rule || 'dangerous' in rule);
  if (isToggle && typeof value === 'string' && !/^(true|yes|on)$/i.test(value))
    conversion.warn(setting, 'Helm treats any string as true: write true or false');
  else if (typeof value !== 'object' && STRUCTURED.test((rule as Copied).type ?? rule))
    conversion.warn(setting, 'import does not parse this text: write it as YAML');
  else if (!isOmitted && rule !== 'password' && /[{$]\{/.test(JSON.stringify(value)))
    conversion.warn(setting, 'import does not render templates or variables: write the result');
}

/** Whether a value is empty, switched off, or a default of Kubernetes. */
function asksForNothing(value: unknown): boolean {
  if (!isTree(value)) return !isOn(value) || /^(None|auto|ClusterIP|Cluster)$/.test(String(value));
  return !isOn(value.enabled ?? value.create ?? true) || Object.values(value).every(asksForNothing);
}

function listUsedKeys(value: unknown): string | undefined {
  if (!isTree(value) || 'enabled' in value) return undefined;
  return Object.keys(value)
    .filter((key) => !asksForNothing(value[key]))
    .join(', ');
}

/** Of the props with a switch, only `metrics` is on by default. */
function applySwitch(conversion: Conversion, setting: Setting, prop: string): void {
  if (isOn(setting.value)) conversion.set(prop, conversion.get(prop) ?? {}, setting);
  else if (prop === 'metrics') conversion.set('metrics.enabled', false, setting);
  else conversion.ignore(setting, UNUSED);
}

/** Whether a value is a flag that is off, or the default for a field of a Service. */
function isNeutral({ type, prop }: Copied, value: unknown): boolean {
  return (type === 'flag' || prop.startsWith('services.')) && asksForNothing(value);
}

/** Copies the settings of one prop. Maps and lists are merged; otherwise, the first one wins. */
function copy(conversion: Conversion, settings: readonly Setting[]): void {
  const { prop, type } = settings[0].rule as Copied;
  const isMerged = type === 'stringMap' || type === 'list';
  for (const setting of isMerged ? settings : [conversion.first(settings) as Setting]) {
    const { value, rule } = setting;
    const { caution } = rule as Copied;
    if (caution !== undefined) conversion.warn(setting, caution);
    if (type === 'list' && Array.isArray(value)) copyList(conversion, setting, prop, value);
    else if (type === 'stringMap' && isTree(value))
      for (const [name, each] of Object.entries(value)) copyEntry(conversion, setting, name, each);
    else if (!isMerged) conversion.set(prop, coerce(type, value), setting);
  }
}

/** Adds a setting's elements to a prop, except those that contain a password. */
export function copyList(
  conversion: Conversion,
  setting: Setting,
  prop: string,
  elements: readonly unknown[],
): void {
  const kept = elements.filter((element, index) =>
    conversion.mayCopy(setting, String(Object(element).name ?? index + 1), element),
  );
  conversion.append(prop, kept, setting);
}

function copyEntry(conversion: Conversion, setting: Setting, name: string, value: unknown): void {
  if (value === null || !conversion.mayCopy(setting, name, value)) return;
  conversion.set([...(setting.rule as Copied).prop.split('.'), name], toText(value), {
    ...setting,
    part: name,
  });
  if (name === 'backup.velero.io/backup-volumes' && !String(value).split(',').includes('data'))
    conversion.warn(setting, "Velero would skip the release's volume, which is named data");
}

/** Converts a value to the prop's notation. Anything else is left for synth to refuse. */
function coerce(type: Copied['type'], value: unknown): unknown {
  if (type === 'number') return toNumber(value);
  if (type === 'milliseconds') return toDuration(value);
  if (type === 'seconds') return `${value}s`;
  if (type === 'flag') return true;
  if (type === 'enumValue') return toEnumName(value);
  return type === 'enumValues' ? [value].flat().map(toEnumName) : toText(value);
}

export function toNumber(value: unknown): unknown {
  return /^\d{1,15}$/.test(String(value)) ? Number(value) : value;
}

/** `5000` milliseconds are `5s`. */
export function toDuration(milliseconds: unknown): string {
  return `${milliseconds}ms`.replace(/000ms$/, 's');
}

/** Converts unquoted numbers and booleans to the strings that Kubernetes expects. */
export function toText(value: unknown): unknown {
  return ['number', 'boolean'].includes(typeof value) ? String(value) : value;
}

/** `LoadBalancer` is `LOAD_BALANCER`. */
function toEnumName(value: unknown): string {
  return String(value)
    .replaceAll(/([a-z0-9])([A-Z])/g, '$1_$2')
    .toUpperCase();
}
