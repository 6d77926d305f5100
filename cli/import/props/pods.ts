import type { Conversion, Setting } from '../conversion';
import { isOn, isTree, type Tree, trees } from '../tree';
import { parseFlags, parseLines } from './lines';
import { copyList, toNumber, toText } from './table';

/** The memory limits of Bitnami's presets: common, templates/_resources.tpl. */
const PRESETS = new Map(
  Object.entries({
    nano: '192Mi',
    micro: '384Mi',
    small: '768Mi',
    medium: '1536Mi',
    large: '3Gi',
    xlarge: '6Gi',
    '2xlarge': '12Gi',
  }),
);

/** Converts the number of members, their volumes and their containers. */
export function convertPods(conversion: Conversion): void {
  const [members, replicas] = [conversion.one('members'), conversion.one('replicas')];
  if (conversion.mode.name === 'standalone') conversion.setDefault('members', 1);
  else if (members) conversion.set('members', toNumber(members.value), members);
  else if (replicas) conversion.set('members', Number(replicas.value) + 1, replicas);

  const preset = conversion.one('preset');
  const limit = PRESETS.get(String(preset?.value));
  if (conversion.get('resources.redis')) conversion.ignore(preset, 'resources take precedence');
  else if (limit) conversion.set('resources.redis.memoryLimit', limit, preset);

  // A chart without a security context leaves the IDs to the platform, as OpenShift requires.
  const disabled = conversion.all('securityContext').filter(({ value }) => !isOn(value));
  if (disabled.length > 0) {
    conversion.drop('pod.securityContext', `${disabled[0].key} is not true`);
    conversion.set('pod.securityContext.assignedByPlatform', true, ...disabled);
  }
  for (const setting of conversion.all('pullSecrets')) {
    const names = [setting.value].flat().map((each) => (isTree(each) ? each.name : each));
    conversion.append('pod.imagePullSecrets', names, setting);
  }
  for (const setting of conversion.all('env')) convertEnv(conversion, setting, 'pod.env');
  convertStorage(conversion);
  convertExporter(conversion);
}

function convertStorage(conversion: Conversion): void {
  const claim = 'storage.persistentVolumeClaim';
  const [enabled, storageClass] = [conversion.one('persistence'), conversion.one('storageClass')];
  if (storageClass) {
    // Charts use `-` for the empty storage class.
    const name = String(storageClass.value).replace(/^-$/, '');
    conversion.set(`${claim}.storageClassName`, name, storageClass);
  }
  if (isOn(enabled?.value ?? true)) conversion.drop('storage.emptyDir', 'the data is on PVCs');
  else {
    conversion.drop(claim, `${enabled?.key} is not true`);
    conversion.set('storage.emptyDir', conversion.get('storage.emptyDir') ?? {}, enabled);
  }
}

function convertExporter(conversion: Conversion): void {
  const image = conversion.all('exporterRegistry', 'exporterRepository', 'exporterTag');
  const reference = image
    .map(({ rule, value }) => `${rule === 'exporterTag' ? ':' : '/'}${value}`)
    .join('')
    .slice(1);
  // Before 1.83, the exporter serves key values to any scraper.
  const [, minor] = /(?:^|\/)redis_exporter:v1\.(\d+)/.exec(reference) ?? [];
  if (Number(minor) >= 83) conversion.set('metrics.image', reference, ...image);
  else
    for (const setting of image)
      conversion.ignore(setting, 'the release has its own exporter: see metrics.image');

  // The Prometheus Operator also accepts `Replace` for `replace`.
  for (const list of ['relabelings', 'metricRelabelings']) {
    const prop = `metrics.serviceMonitor.${list}`;
    const rules = conversion.get(prop);
    if (Array.isArray(rules)) conversion.set(prop, rules.map(lowercaseAction));
  }
  for (const setting of conversion.all('exporterEnv'))
    convertEnv(conversion, setting, 'metrics.env');
  for (const setting of conversion.all('exporterArguments'))
    for (const line of isTree(setting.value) ? parseLines(setting) : parseFlags(setting)) {
      const { name, args } = line;
      if (conversion.mayCopy(setting, name, args))
        conversion.append('metrics.args', [args ? `--${name}=${args}` : `--${name}`], line);
    }
}

function lowercaseAction(rule: unknown): unknown {
  if (!isTree(rule) || typeof rule.action !== 'string') return rule;
  return { ...rule, action: rule.action.toLowerCase() };
}

/** Converts a list of variables, or a map from names to values. */
function convertEnv(conversion: Conversion, setting: Setting, prop: string): void {
  const { key, value } = setting;
  const variables: Tree[] = isTree(value)
    ? Object.entries(value).map(([name, each]) =>
        isTree(each) ? { name, ...each } : { name, value: each ?? '' },
      )
    : trees(value);
  for (const variable of variables) {
    const part = String(variable.name);
    if (/^(REDIS(?!_EXPORTER)|VALKEY|BITNAMI|ALLOW_EMPTY)_/.test(part))
      conversion.warn({ key, part }, "only the chart's image reads this: set auth or redisConfig");
    else {
      const text = 'value' in variable ? { value: toText(variable.value) } : {};
      copyList(conversion, setting, prop, [{ ...variable, ...text }]);
    }
  }
}
