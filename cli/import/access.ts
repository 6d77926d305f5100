import { START } from './charts/reasons';
import { isOff } from './switch';
import type { ChartValue, Translation } from './translation';
import { isEmpty, isTree, type Path, valueAt } from './tree';

/** Whether removing the prop at this path would widen access. */
export function restrictsAccess({ release }: Translation, path: Path): boolean {
  const isExposed = /LOAD_BALANCER/.test(JSON.stringify(release.services ?? {}));
  return (
    /^(auth|tls|networkPolicy)$/.test(path[0]) ||
    /^rename-command/.test(path[1] ?? '') ||
    // Annotations make a load balancer internal.
    (isExposed && path[0] === 'services' && /^(loadBalancer|annotations|$)/.test(path[2] ?? ''))
  );
}

/** Signs of an access restriction in a dropped script, configuration or manifest. */
const RESTRICTION =
  /aclfile|rename-command|\bacl\s+setuser|--user\b|--tls-|NetworkPolicy|AuthorizationPolicy|PeerAuthentication|tcp-request\s+\w+\s+reject/i;

/** The inputs that toggle a security feature, or persistence. */
const SWITCHES = /^(auth|sentinelAuth|sentinelPasswordEnabled|acl|policy|tlsClients|persistence)$/;

/**
 * Marks as dangerous every dropped value that may have restricted access. This is a safety net
 * under the charts' rules: it inspects the value, regardless of its key.
 */
export function reportLostRestrictions(translation: Translation): void {
  const { release } = translation;
  const isOpen = translation.get('auth.none') !== undefined;
  const isExposed = /LOAD_BALANCER/.test(JSON.stringify(release.services ?? {}));
  for (const chartValue of translation.chartValues) {
    const { key, rule, value, isChartDefault } = chartValue;
    if (isChartDefault || isEmpty(value)) continue;
    const warn = (why: string) => translation.addEntries(chartValue, { outcome: 'dangerous', why });
    const isSwitch = typeof rule === 'string' ? SWITCHES.test(rule) : key === 'tls.enabled';
    // Unquoted, `yes` and `no` are booleans for Helm, and strings here.
    if (
      isSwitch &&
      typeof value !== 'boolean' &&
      !/^(true|yes|no|on|off|optional|\d+)$/i.test(String(value))
    )
      warn('not a boolean, and Helm treats any string as true: write true or false');
    if (isExposed && hasComputedAnnotations(chartValue))
      warn("import can't render annotations that may make the load balancer internal: write a map");
    if (typeof rule !== 'object' || !('omitted' in rule) || rule.omitted === 'without effect')
      continue;
    const text = JSON.stringify(value);
    if (RESTRICTION.test(text))
      warn(
        'it restricts access, and the release has no equivalent: set auth, tls or networkPolicy',
      );
    else if (isOpen && rule.why === START)
      warn("the release has no password, and import can't tell whether this sets one");
    else if (key.endsWith('networkPolicy.enabled') && !isOff(value) && isPolicyOpen(translation))
      warn('members and proxies share one NetworkPolicy, which is disabled: set networkPolicy');
    else if (isExposed && hasSetting(chartValue, /loadBalancerSourceRanges$/))
      warn('the load balancer accepts any address: set loadBalancerSourceRanges in services');
    else if (isExposed && hasSetting(chartValue, /loadBalancer(IP|Class)$/))
      warn('without this, the load balancer may get a public address: check services');
  }
  // The values may be for a different chart, or a version newer than its table.
  const missing = [
    ...(isOpen ? [/pass|secret|auth|acl/i] : []),
    ...(release.tls === undefined ? [/tls|ssl/i] : []),
    ...(isPolicyOpen(translation) ? [/networkPolic/i] : []),
  ];
  for (const { key, path, value } of translation.unknownValues)
    if (!isEmpty(value) && !isOff(value) && missing.some((each) => each.test(path.join('.'))))
      translation.addEntry(key, {
        outcome: 'dangerous',
        why: 'this key is unknown, and seems to enable a protection that the release lacks',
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
