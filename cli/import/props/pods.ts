import { RESERVED_VOLUMES } from '../../../lib/internal';
import { BUDGET, LOCAL_METRICS, METRICS_TLS, OPEN_METRICS, patch } from '../charts/reasons';
import { isOff, isOn } from '../switch';
import type { ChartValue, Translation } from '../translation';
import { isTree, type Tree } from '../tree';
import { text } from './copied';

/** Converts user IDs, volume names, image pull Secrets and environment variables. */
export function pods(translation: Translation): void {
  securityContext(translation);
  for (const name of RESERVED_VOLUMES) renameVolume(translation, name);
  for (const each of translation.all('budget')) budget(translation, each);
  const secrets = translation.all('pullSecrets');
  const names = secrets
    .flatMap(({ value }) => (Array.isArray(value) ? value : []))
    .map((each) => (isTree(each) ? each.name : each));
  if (secrets.length > 0) translation.set('pod.imagePullSecrets', [...new Set(names)], ...secrets);
  env(translation, translation.all('env'), 'pod.env');
  env(translation, translation.all('exporterEnv'), 'metrics.env');
  env(translation, translation.all('sentinelEnv'));
}

/**
 * Renames a volume that has the name of one of the release's. If the volume were only omitted, its
 * containers would mount the release's data, passwords or private key instead.
 */
function renameVolume(translation: Translation, name: string): void {
  const volumes = [translation.get('pod.volumes')].flat().filter(isTree);
  const isTaken = (wanted: string) => volumes.some((volume) => volume.name === wanted);
  if (!isTaken(name)) return;
  let free = name;
  while (isTaken(free)) free = `extra-${free}`;
  const renamed = (list: unknown): unknown =>
    !Array.isArray(list)
      ? list
      : list.map((each) => (isTree(each) && each.name === name ? { ...each, name: free } : each));
  const withMounts = (container: unknown) =>
    isTree(container) && container.volumeMounts !== undefined
      ? { ...container, volumeMounts: renamed(container.volumeMounts) }
      : container;
  for (const prop of [
    'pod.volumeMounts',
    'metrics.volumeMounts',
    'pod.initContainers',
    'pod.sidecars',
  ]) {
    const list = translation.get(prop);
    if (Array.isArray(list))
      translation.set(prop, prop.endsWith('Mounts') ? renamed(list) : list.map(withMounts));
  }
  const why = `the release has its own volume ${name}, so this volume is renamed to ${free}`;
  translation.set('pod.volumes', renamed(translation.get('pod.volumes')));
  translation.addPart('pod.volumes', { part: name, outcome: 'changed', why });
}

/** A chart without a security context leaves the IDs to the platform, as OpenShift requires. */
function securityContext(translation: Translation): void {
  const chartValues = translation.all('securityContext');
  const off = chartValues.filter(
    ({ value }) => !isOn(value) && value !== 'auto' && value !== 'disabled',
  );
  for (const each of chartValues)
    if (!off.includes(each)) translation.addEntries(each, { outcome: 'default' });
  if (off.length === 0) return;
  translation.drop('pod.securityContext', {
    outcome: 'without effect',
    why: `${off[0].key} is ${off[0].value}`,
  });
  translation.set('pod.securityContext.assignedByPlatform', true, ...off);
}

/** Users who disable the chart's PodDisruptionBudget often have their own. */
function budget(translation: Translation, chartValue: ChartValue): void {
  if (!isOff(chartValue.value))
    translation.addEntries(chartValue, { outcome: 'not needed', why: BUDGET });
  else {
    const why =
      `${BUDGET}: if you have your own PodDisruptionBudget for these pods, delete it, because ` +
      'Kubernetes cannot evict a pod that matches two budgets';
    translation.addEntries(chartValue, { outcome: 'not possible', why });
  }
}

/** The environment variables that an image turns into directives. */
const SETTINGS =
  /^(REDIS|VALKEY)_(SENTINEL_)?(PASSWORD(_FILE)?|ACLFILE|TLS_.*|EXTRA_FLAGS|ARGS|DISABLE_COMMANDS)$/;

/** The environment variables of a list, or of a map from names to values. */
export function variablesOf({ value }: ChartValue): Tree[] {
  if (Array.isArray(value)) return value.filter(isTree);
  return Object.entries(isTree(value) ? value : {}).map(([name, given]) =>
    isTree(given) ? { name, ...given } : { name, value: given ?? '' },
  );
}

/** Whether a listen address is reachable only from inside the pod. */
export function isLoopback(address: string): boolean {
  return /localhost|127\.|\[::1\]/.test(address);
}

/** Converts environment variables, except those that only the chart's scripts read. */
function env(translation: Translation, all: readonly ChartValue[], prop?: string): void {
  for (const chartValue of all) {
    const taken: Tree[] = [];
    for (const each of variablesOf(chartValue)) {
      const name = String(each.name);
      // `configurationOf` has already turned these into directives.
      if (prop !== 'metrics.env' && SETTINGS.test(name)) continue;
      if (
        /^(REDIS|VALKEY|BITNAMI|ALLOW_EMPTY)_/.test(name) &&
        !name.startsWith('REDIS_EXPORTER_')
      ) {
        translation.addEntries(chartValue, {
          part: name,
          outcome: 'not needed',
          why: "only the chart's images read this variable",
        });
      } else if (/BASIC_AUTH|^REDIS_EXPORTER_TLS_SERVER_CA_/.test(name)) {
        translation.addEntries(chartValue, { part: name, outcome: 'dangerous', why: OPEN_METRICS });
      } else if (/^REDIS_EXPORTER_TLS_SERVER_(CERT|KEY)_FILE$/.test(name)) {
        translation.addEntries(chartValue, { part: name, outcome: 'dangerous', why: METRICS_TLS });
      } else if (/WEB_LISTEN_ADDRESS/.test(name) && isLoopback(String(each.value))) {
        translation.addEntries(chartValue, {
          part: name,
          outcome: 'dangerous',
          why: LOCAL_METRICS,
        });
      } else if (prop === undefined) {
        translation.addEntries(chartValue, {
          part: name,
          outcome: 'not possible',
          why: patch('statefulSet'),
        });
      } else {
        taken.push(each.value === undefined ? each : { ...each, value: text(each.value) });
        translation.addEntries(chartValue, { part: name, outcome: 'taken over', prop });
      }
    }
    if (prop === undefined || taken.length === 0) continue;
    const before = translation.get(prop);
    translation.set(prop, [...(Array.isArray(before) ? before : []), ...taken]);
  }
}
