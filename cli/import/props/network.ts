import type { Translation } from '../translation';
import { isTree, type Tree } from '../tree';
import { isOn } from './copied';

const USUAL_PORTS = [6379, 26379];

/** Who may connect. */
export function network(translation: Translation, name: string): void {
  const enabled = translation.one('policy');
  const open = translation.one('openPolicy');
  const namespaces = translation.one('clientNamespaces');
  const pods = translation.one('clientPods');
  const ingress = translation.all('ingress');
  const all = [open, namespaces, pods, ...ingress];
  if (enabled && !isOn(enabled.value)) {
    translation.set('networkPolicy.enabled', false, enabled);
    for (const each of all)
      translation.addEntries(each, {
        outcome: 'without effect',
        why: `${enabled.key} is ${enabled.value}`,
      });
    return;
  }
  translation.addEntries(enabled, { outcome: 'default' });
  const rules = ingress
    .flatMap(({ value }) => (Array.isArray(value) ? value : []))
    .flatMap(peersOf);
  const isOpen = open !== undefined && isOn(open.value);
  const allowFrom = isOpen
    ? [
        { podsAnywhere: {} },
        ...(isReachedFromOutside(translation) ? [{ addresses: '0.0.0.0/0' }] : []),
      ]
    : [
        ...(open ? [{ pods: { [`${name}-client`]: 'true' } }] : []),
        ...(namespaces
          ? [
              {
                podsInNamespaces: {
                  namespaceLabels: namespaces.value,
                  ...(pods ? { labels: pods.value } : {}),
                },
              },
            ]
          : []),
        ...rules.map((peer) => ({ of: peer })),
      ];
  if (isOpen) {
    translation.set('networkPolicy.allowFrom', allowFrom, open);
    for (const each of [namespaces, pods, ...ingress])
      translation.addEntries(each, {
        outcome: 'without effect',
        why: `${open.key} lets every pod in`,
      });
  } else if (allowFrom.length > 0) translation.set('networkPolicy.allowFrom', allowFrom, ...all);
  else for (const each of all) translation.addEntries(each, { outcome: 'default' });
}

/** Whether a Service has an address outside of the cluster: its clients are no pods. */
function isReachedFromOutside(translation: Translation): boolean {
  return ['client', 'master', 'replicas'].some((service) =>
    /LOAD_BALANCER|NODE_PORT/.test(String(translation.get(`services.${service}.type`))),
  );
}

/** The peers of a rule of a NetworkPolicy, or of redis-ha's `selectors`. Rules for certain ports are for all ports here. */
function peersOf(rule: unknown): Tree[] {
  if (!isTree(rule)) return [];
  return [rule.from, rule.selectors].flatMap((each) =>
    Array.isArray(each) ? each.filter(isTree) : [],
  );
}

/** Ports: clients find redis and Sentinel at the usual ones. */
export function ports(translation: Translation): void {
  for (const each of translation.all('port')) {
    const unusual = numbersIn(each.value).filter((port) => !USUAL_PORTS.includes(port));
    const isOfTls = each.key.startsWith('tls.') && translation.get('tls') === undefined;
    if (unusual.length === 0 || isOfTls) translation.addEntries(each, { outcome: 'default' });
    else {
      const why = `clients find redis at 6379 and Sentinel at 26379: change ${unusual.join(' and ')} in the applications`;
      translation.addEntries(each, { outcome: 'not possible', why });
    }
  }
}

function numbersIn(value: unknown): number[] {
  if (isTree(value)) return Object.values(value).flatMap(numbersIn);
  return Number(value) > 0 ? [Number(value)] : [];
}
