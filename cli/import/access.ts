import { START, UNSEEN } from './charts/reasons';
import type { Entry } from './entry';
import { isOff, isOn } from './switch';
import type { ChartValue, Translation } from './translation';
import { isEmpty, isTree, type Path, type Tree, valueAt } from './tree';

/** Whether removing the prop at this path would widen access. */
export function restrictsAccess({ release }: Translation, path: Path): boolean {
  const isExposed = /LOAD_BALANCER/.test(JSON.stringify(release.services ?? {}));
  return (
    /^(auth|tls|networkPolicy)$/.test(path[0]) ||
    /^(sentinel )?rename-command/.test(path[1] ?? '') ||
    // Annotations make a load balancer internal.
    (isExposed && path[0] === 'services' && /^(loadBalancer|annotations|$)/.test(path[2] ?? ''))
  );
}

/** Whether the release could keep less data without the value at this path. */
function protectsData({ release }: Translation, path: Path, value: unknown): boolean {
  const prop = path.join('.');
  if (prop === 'maxmemory') return /^(allkeys|volatile)-/i.test(String(release.maxmemoryPolicy));
  if (prop === 'failover.minReplicasToWrite')
    return !(Number(value) <= Math.floor(Number(release.members ?? 3) / 2));
  return /^redisConfig\.(appendonly|appendfsync|save)$|Claim\.(size|storageClassName)$/.test(prop);
}

/**
 * Marks as dangerous every prop that restricted access or protected data, and has been removed
 * since `before`, whatever the reason was.
 */
export function reportRemovedSafeguards(
  translation: Translation,
  before: { readonly release: Tree; readonly entries: readonly Entry[] },
): void {
  // Entries are only ever replaced or appended, so each one keeps its index.
  translation.entries = translation.entries.map((entry, index) => {
    const { prop } = before.entries[index] ?? {};
    const value = prop && valueAt(before.release, prop);
    if (!prop || value === undefined || translation.get(prop) !== undefined) return entry;
    const isSafeguard =
      restrictsAccess(translation, prop) || protectsData(translation, prop, value);
    if (!isSafeguard || entry.outcome === 'dangerous') return entry;
    const why = `this setting is omitted, so the release may be less safe than the chart: ${entry.why}`;
    return { ...entry, outcome: 'dangerous', prop: undefined, why };
  });
}

/** Signs of an access restriction in a dropped script, configuration or manifest. */
const RESTRICTION =
  /aclfile|rename-command|\bacl\s+setuser|--user\b|--tls-|NetworkPolicy|AuthorizationPolicy|PeerAuthentication|tcp-request\s+\w+\s+reject|\\n\s*(requirepass|user|include|tls-port)\s|\bbind\s.*\b(ssl|127\.0\.0\.1|localhost)\b|basic-auth|web\.config/i;

/** Signs that a dropped script or command protects data. */
const DURABILITY =
  /(--|\bconfig\s+set\s+)(appendonly|appendfsync|save|min-(replicas|slaves)-|maxmemory-policy)/i;

/** A server that is started with a configuration file of the user's. */
const OWN_FILE = /\.conf\b/;

/** The volumes that hold no data that outlives the pod. */
const WITHOUT_DATA =
  /"(emptyDir|ephemeral|configMap|secret|projected|downwardAPI|image)":|secrets-store|"path":"\/(sys|proc|dev|etc)\b/;

/** An annotation that selects volumes to back up, by names that the release may not have. */
const BACKED_UP = 'backup.velero.io/backup-volumes';

/** A mount that replaces a chart's configuration or users. The release reads neither path. */
const CONFIG_MOUNT =
  /"mountPath":"[^"]*(\/bitnami\/[\w-]+\/(mounted-)?etc\b|(\/etc\/(redis|valkey)\/?|(redis|valkey)\.conf|\.acl)")/;

/** The inputs that toggle a security feature, or persistence. */
const SWITCHES =
  /^(auth|sentinel|sentinelAuth|sentinelPasswordEnabled|acl|policy|tlsClients|persistence)$/;

/**
 * Whether Helm may read a toggle differently than import does. Helm treats any string as true, and
 * `no` is a string only in quotes, which the parsed values don't show.
 */
function isAmbiguous({ key, rule, value }: ChartValue): boolean {
  const isSwitch =
    /^(tls|replica|cluster)\.enabled$/.test(key) ||
    // redis-ha's authClients is the string "yes" or "no".
    (typeof rule === 'string' &&
      SWITCHES.test(rule) &&
      !/^(redis|sentinel)\.authClients/.test(key));
  return isSwitch && typeof value === 'string' && !isOn(value);
}

/**
 * Marks as dangerous every dropped value that may have restricted access. This is a safety net
 * under the charts' rules: it inspects the value, regardless of its key.
 */
export function reportLostRestrictions(translation: Translation): void {
  const { release } = translation;
  const isOpen = translation.get('auth.none') !== undefined;
  const isEphemeral = translation.get('storage.emptyDir') !== undefined;
  const isExposed = /LOAD_BALANCER/.test(JSON.stringify(release.services ?? {}));
  for (const chartValue of translation.chartValues) {
    const { key, rule, value, isChartDefault } = chartValue;
    if (isChartDefault || isEmpty(value)) continue;
    const warn = (why: string) => translation.addEntries(chartValue, { outcome: 'dangerous', why });
    if (isAmbiguous(chartValue))
      warn('the value is not a boolean, and Helm treats any string as true: write true or false');
    if (exposesSentinel(translation, chartValue))
      warn(
        "the chart's Service exposed only the server, and this Service also exposes Sentinel: " +
          'set proxy and services.master.type instead',
      );
    if (isExposed && hasComputedAnnotations(chartValue))
      warn(
        "import can't render these annotations, which may make the load balancer internal: write them as a map without templates",
      );
    const { prop } = Object(rule);
    if (prop === 'pod.volumeMounts' && CONFIG_MOUNT.test(textOf(value))) warn(UNSEEN);
    if (
      (prop === 'pod.volumes' || key === 'extraStorage') &&
      isEphemeral &&
      [value].flat().some((volume) => !WITHOUT_DATA.test(textOf(volume)))
    )
      warn(
        'the server may keep its data on this volume, but the release keeps its data in an ' +
          'emptyDir: set storage',
      );
    if (/^(pod\.)?annotations$/.test(prop)) reportLostBackup(translation, chartValue);
    if (typeof rule !== 'object' || !('omitted' in rule) || rule.omitted === 'without effect')
      continue;
    const text = textOf(value);
    if (RESTRICTION.test(text) || (key === 'sentinel.bind' && !/0\.0\.0\.0|\*/.test(text)))
      warn(
        'this setting restricts access, and is not imported: set auth, tls, networkPolicy or ' +
          'redisConfig',
      );
    else if (DURABILITY.test(text) && !/^(replica|slave)\.extraFlags$/.test(key))
      warn('this setting decides which data is kept, and is not imported: set redisConfig');
    else if (/(command|args)$/i.test(key) && rule.why === START && OWN_FILE.test(text))
      warn(UNSEEN);
    else if (key === 'networkPolicy.egress' && translation.get('networkPolicy.enabled') === false)
      warn('the release has no NetworkPolicy, so its pods can connect anywhere: set networkPolicy');
    else if (isOpen && rule.why === START)
      warn("the release has no password, and import can't tell whether this value sets a password");
    else if (key.endsWith('networkPolicy.enabled') && !isOff(value) && isPolicyOpen(translation))
      warn(
        "the proxy had a NetworkPolicy, and the release's policies are disabled: set networkPolicy",
      );
    else if (isExposed && hasSetting(chartValue, /loadBalancerSourceRanges$/))
      warn('the load balancer accepts any address: set loadBalancerSourceRanges in services');
    else if (isExposed && hasSetting(chartValue, /loadBalancer(IP|Class)$/))
      warn(
        'this setting is not imported, so the load balancer may get a public address: check the services prop',
      );
  }
  // The values may be for a different chart, or a version newer than its table.
  const missing = [
    /disable_?Commands/i,
    ...(isEphemeral ? [/persist|storage/i] : []),
    ...(isExposed ? [/SourceRanges/i] : []),
    ...(isOpen ? [/pass|secret|auth|acl/i] : []),
    ...(release.tls === undefined ? [/tls|ssl/i] : []),
    ...(isPolicyOpen(translation) ? [/networkPolic/i] : []),
  ];
  for (const { key, path, value } of translation.unknownValues)
    if (
      !isEmpty(value) &&
      !isOff(value) &&
      (missing.some((each) => each.test(path.join('.'))) || /rename-command/i.test(textOf(value)))
    )
      translation.addEntry(key, {
        outcome: 'dangerous',
        why: 'this key is unknown, and seems to enable a protection that the release lacks',
      });
}

function reportLostBackup(translation: Translation, { value, leaves }: ChartValue): void {
  const leaf = leaves.find(({ below }) => below[0] === BACKED_UP);
  if (leaf && !/(^|,)data(,|$)/.test(String(valueAt(value, leaf.below))))
    translation.addEntry(leaf.key, {
      outcome: 'dangerous',
      why: "Velero would not back up the release's volume, which is named data: add that name",
    });
}

/**
 * A value as JSON, in which the first line of a text also follows a line break, and the words of a
 * command are joined.
 */
function textOf(value: unknown): string {
  return JSON.stringify(typeof value === 'string' ? `\n${value}` : value, (_, each) =>
    Array.isArray(each) && each.every((word) => typeof word === 'string') ? each.join(' ') : each,
  );
}

/** The client Service has Sentinel's port too. Of the charts' Services, only Bitnami's has both. */
function exposesSentinel(translation: Translation, { key, rule }: ChartValue): boolean {
  return (
    Object(rule).prop === 'services.client.type' &&
    key !== 'sentinel.service.type' &&
    isReachable(translation, 'client')
  );
}

/** Whether a Service is exposed outside the cluster. */
export function isReachable(translation: Translation, service: string): boolean {
  return /LOAD_BALANCER|NODE_PORT/.test(String(translation.get(`services.${service}.type`)));
}

/** Bitnami's chart has ignored these keys since version 14, but values files often still set them. */
export function reportOutdatedKeys(translation: Translation): void {
  for (const each of translation.chartValues)
    if (/(^|\.)usePassword$|^slave\.persistence\.enabled$/.test(each.key) && isOff(each.value))
      translation.addEntries(each, {
        outcome: 'dangerous',
        why:
          'import assumed a chart older than version 14, but newer charts ignore this key and ' +
          'keep the protection: import again with --chart bitnami/redis@VERSION',
      });
}

/** Whether one of the keys that a rule covers has this name, and is set. */
function hasSetting({ key, value, leaves }: ChartValue, name: RegExp): boolean {
  return leaves.some(
    ({ below }) => name.test([key, ...below].join()) && !isEmpty(valueAt(value, below)),
  );
}

/** Whether annotations for a Service are a template, or contain a template or a variable. */
function hasComputedAnnotations({ rule, value }: ChartValue): boolean {
  const prop = typeof rule === 'object' && 'prop' in rule ? rule.prop : '';
  if (!/^(services\.\w+\.)?annotations$/.test(prop)) return false;
  return !isTree(value) || /[{$]\{/.test(JSON.stringify(value));
}

function isPolicyOpen(translation: Translation): boolean {
  return /"enabled":false|"podsAnywhere":\{\}/.test(
    JSON.stringify(translation.get('networkPolicy') ?? {}),
  );
}
