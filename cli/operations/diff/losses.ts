// What a change takes away from a release's clients. It follows from the objects before and after,
// so it does not depend on the table of changes.

import { globCovers } from '../../../lib/internal';
import {
  allContainers,
  type Container,
  filterKind,
  findPodSpec,
  objectTitle,
  type Pair,
  pairObjects,
  type Resources,
} from '../../kube';
import { withoutDuplicates } from '../../lists';
import { codeLines, findConfigFiles, type RenderedRelease } from '../../release';
import { size } from '../../terminal';
import { type Change, removedGroups } from '../../topology';
import { ANY_PEER, allowedPeers, covers, describePeers } from './peers';

type Service = Resources['services'];

/** @param clients the workloads that connect to the release */
export function listLosses(change: Change, clients: readonly Pair[]): string[] {
  return [
    ...clients.flatMap(findLostSettings),
    ...listClientServices(change).flatMap((service) => findServiceLosses(service, change.after)),
    ...findLostUsers(change),
    ...findLostCommands(change),
    ...findLostValueSizes(change),
    ...findLostPeers(change),
  ];
}

function subtract<T>(items: readonly T[], others: readonly T[]): T[] {
  return items.filter((item) => !others.includes(item));
}

function findLostSettings({ before, after }: Pair): string[] {
  const lost: string[] = [];
  for (const container of allContainers(findPodSpec(after))) {
    const old = allContainers(findPodSpec(before)).find(({ name }) => name === container.name);
    if (old) lost.push(...subtract(listSettings(old), listSettings(container)));
  }
  if (lost.length === 0) return [];
  return [`${withoutDuplicates(lost).join(', ')} in ${objectTitle(after)}`];
}

/** The variables of `connect()`, with any prefix and style, and the user and database in them. */
function listSettings({ env = [] }: Container): string[] {
  const variables = env.filter(({ name }) => name.includes('REDIS_'));
  const findValue = (...names: string[]) => env.find(({ name }) => names.includes(name))?.value;
  const settings = variables.map(({ name }) => name);
  for (const { name, value } of variables) {
    if (name.endsWith('REDIS_USERNAME')) settings.push(`the login as ${value} (${name})`);
    const prefix = `${name.slice(0, name.lastIndexOf('REDIS_'))}REDIS_`;
    const database = findValue(`${prefix}DB`, `${prefix}DATABASE`) ?? '0';
    settings.push(`access to the keys of database ${database} (${prefix}*)`);
  }
  return settings;
}

const listPorts = ({ spec }: Service) => (spec.ports ?? []).map(({ port }) => port);

/** Without those of a restore Job, or of a removed group, from which the servers redirect clients. */
function listClientServices(change: Change): Service[] {
  const { before, topology } = change;
  const serverPorts = Object.values(topology.servers);
  const removedMembers = removedGroups(change).flatMap(({ memberNames }) => memberNames);
  const unused = [`${before.name}-restore`, ...removedMembers];
  return filterKind(before.objects, 'Service')
    .filter((service) => listPorts(service).some((port) => serverPorts.includes(port)))
    .filter(({ metadata }) => !unused.includes(metadata.name));
}

function findServiceLosses(service: Service, after: RenderedRelease): string[] {
  const title = `the ${objectTitle(service)}`;
  const kept = pairObjects([service], filterKind(after.objects, 'Service')).at(0)?.after;
  if (kept === undefined) return [title];
  const lost = subtract(listEntrances(service), listEntrances(kept));
  if (kept.spec.loadBalancerSourceRanges?.length && service.spec.type === 'LoadBalancer') {
    const { loadBalancerSourceRanges: oldRanges = ['0.0.0.0/0'] } = service.spec;
    const ranges = subtract(oldRanges, kept.spec.loadBalancerSourceRanges);
    lost.push(...ranges.map((range) => `the source range ${range}`));
  }
  return lost.map((entrance) => `${entrance} of ${title}`);
}

function listEntrances({ spec: { type, ports = [] } }: Service): string[] {
  const entrances = ports.map(({ port }) => `port ${port}`);
  if (type === 'LoadBalancer') entrances.push('the load balancer');
  if (type === 'LoadBalancer' || type === 'NodePort') entrances.push('the node ports');
  for (const { nodePort } of ports) if (nodePort) entrances.push(`node port ${nodePort}`);
  return entrances;
}

/** The ACL rules of each user, from the lines such as `redis shop ~order:* +@all` in users.acl. */
function readUsers({ pod, objects }: RenderedRelease): Map<string, string[]> {
  const users = new Map<string, string[]>();
  for (const line of codeLines(findConfigFiles(pod, objects)?.['users.acl'])) {
    const [server, user, ...rules] = line.split(/ +/);
    if (server === 'redis') users.set(user, rules);
  }
  return users;
}

function findLostUsers({ before, after, topology }: Change): string[] {
  const hasUsers = ({ descriptor }: RenderedRelease) => descriptor.auth === 'users';
  if (!hasUsers(before)) return hasUsers(after) ? ['the user default'] : [];
  const losses: string[] = [];
  for (const user of subtract([...before.passwords.keys()], topology.internalUsers)) {
    const rights = findLostRights(readUsers(before).get(user), readUsers(after).get(user));
    if (!after.passwords.has(user)) losses.push(`the user ${user}`);
    else if (rights.length > 0)
      losses.push(`permissions of the user ${user} (${rights.join(', ')})`);
  }
  return losses;
}

/** The rules that no longer allow something, and those that newly deny something. */
function findLostRights(before: string[] = [], after: string[] = []): string[] {
  const isDenial = (rule: string) => rule.startsWith('-');
  const revoked = before.filter(
    (rule) => !isDenial(rule) && !after.some((wider) => grants(wider, rule)),
  );
  // `readOnly()` lists what it allows, and the wider presets what they deny, so these rules differ
  // without a loss. Only the patterns can be compared.
  const patterns = revoked.filter((rule) => !rule.startsWith('+'));
  if (onlyReads(before) && after.includes('+@all')) return patterns;
  if (before.includes('+@all') && onlyReads(after)) return ['all writes', ...patterns];
  return [...revoked, ...subtract(after, before).filter(isDenial)];
}

const onlyReads = (rules: string[]) =>
  rules.includes('+@read') && !rules.some((rule) => rule.startsWith('~'));

/** `~order:*` grants `~order:old:*`, and the read-only `%R~order:*`. */
function grants(wider: string, rule: string): boolean {
  return globCovers(wider, rule) || globCovers(`%R${wider}`, rule);
}

function findLostCommands({ before, after }: Change): string[] {
  const listDisabled = ({ conf }: RenderedRelease) =>
    conf.values('rename-command').map((value) => `the command ${value.split(' ')[0]}`);
  return subtract(listDisabled(after), listDisabled(before));
}

/** The largest value is a share of the memory limit, so it falls even if all data still fits. */
function findLostValueSizes({ before, after }: Change): string[] {
  const [old, largest] = [before, after].map(({ conf }) => conf.number('proto-max-bulk-len'));
  if (old === undefined || largest === undefined || largest >= old) return [];
  return [`writes of values from ${size(largest)} to ${size(old)}`];
}

function findLostPeers({ before, after, topology }: Change): string[] {
  const listPeers = ({ objects }: RenderedRelease) => {
    const policies = filterKind(objects, 'NetworkPolicy');
    if (policies.length === 0) return [ANY_PEER];
    return policies.flatMap((policy) => allowedPeers(policy, topology));
  };
  const kept = listPeers(after);
  const lost = listPeers(before).filter((peer) => !kept.some((outer) => covers(outer, peer)));
  return withoutDuplicates(lost.map(describePeers)).map(
    (peers) => `access from ${peers}, unless connect() or allowFrom still allows them`,
  );
}
