// What a change may take away from a release's clients. This compares the text of the objects, and
// evaluates neither ACL rules nor address ranges, so a wider rule can look like a loss.

import { difference } from 'es-toolkit/array';
import type { NetworkPolicyPeer } from 'kubernetes-types/networking/v1';
import {
  ANY_PATTERN_RULE,
  allowsAllByDefault,
  allowsOnlyReads,
  CLIENT_LABEL,
  globCovers,
} from '../../lib/internal';
import {
  allContainers,
  type Container,
  filterKind,
  findPodSpec,
  type KubeObject,
  objectTitle,
  type Pair,
  pairObjects,
  qualifiedTitle,
  type Service,
} from '../kube';
import { withoutDuplicates } from '../lists';
import { findConfigFiles, type RenderedRelease } from '../release';
import { type Change, removedGroups } from '../topology';
import { size } from '../units';
import { parseUsers } from './config-files';
import { listPorts } from './exposure';
import { ANY_PEER, allowedPeers, covers, describePeers } from './peers';
import { isConnected, listLostUrls, listPrefixes, listVariables } from './workloads';

export function listLosses(change: Change, applications: readonly Pair[]): string[] {
  return [
    ...applications.flatMap((application) => findLostSettings(application, change)),
    ...listClientServices(change).flatMap((service) => findServiceLosses(service, change.after)),
    ...findLostUsers(change),
    ...findLostCommands(change),
    ...findLostValueSizes(change),
    ...findLostPeers(change),
  ];
}

function findLostSettings({ before, after }: Pair, change: Change): string[] {
  if (!isConnected(before, change.before)) return [];
  if (!isConnected(after, change.after)) return [`the connection of ${qualifiedTitle(after)}`];
  const lost: string[] = [];
  for (const container of allContainers(findPodSpec(after))) {
    const old = allContainers(findPodSpec(before)).find(({ name }) => name === container.name);
    if (old === undefined) continue;
    const kept = listSettings(after, container, change.after);
    lost.push(...difference(listSettings(before, old, change.before), kept));
  }
  if (lost.length === 0) return [];
  const losesUrl = listLostUrls({ before, after }).some((url) => lost.includes(url));
  const advice = losesUrl ? ' (to keep the URL, pass url: true to connect())' : '';
  return [`${withoutDuplicates(lost).join(', ')} of ${qualifiedTitle(after)}${advice}`];
}

/** The variables that `connect()` has set for this release, and the user and database in them. */
function listSettings(workload: KubeObject, container: Container, release: RenderedRelease) {
  return listPrefixes(workload, container, release).flatMap((prefix) => {
    const variables = listVariables(container, prefix, release);
    const findValue = (pattern: RegExp) => variables.find(({ name }) => pattern.test(name))?.value;
    const database = findValue(/_(DB|DATABASE)$/) ?? '0';
    const user = findValue(/_USERNAME$/);
    const settings = [...variables.map(({ name }) => name), `the keys in database ${database}`];
    return user ? [...settings, `the login as ${user}`] : settings;
  });
}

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
  const lost = difference(listEntrances(service), listEntrances(kept));
  if (kept.spec.loadBalancerSourceRanges?.length && service.spec.type === 'LoadBalancer') {
    const { loadBalancerSourceRanges: oldRanges = ['0.0.0.0/0'] } = service.spec;
    const ranges = difference(oldRanges, kept.spec.loadBalancerSourceRanges);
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

const readUsers = ({ pod, objects }: RenderedRelease) =>
  parseUsers(findConfigFiles(pod, objects)['users.acl']);

function findLostUsers({ before, after, topology }: Change): string[] {
  const losesSharedLogin = before.descriptor.auth !== 'users' && after.descriptor.auth === 'users';
  const losses = losesSharedLogin ? ['the user default'] : [];
  for (const user of difference([...before.passwords.keys()], topology.internalUsers)) {
    const rights = findLostRights(readUsers(before).get(user), readUsers(after).get(user));
    if (!after.passwords.has(user)) losses.push(`the user ${user}`);
    else if (rights.length > 0)
      losses.push(`permissions of the user ${user} (${rights.join(', ')})`);
  }
  return losses;
}

/** The rules that no longer allow something, and those that newly deny something. */
function findLostRights(before: readonly string[] = [], after: readonly string[] = []): string[] {
  const isDenial = (rule: string) => rule.startsWith('-');
  const revoked = before.filter(
    (rule) => !isDenial(rule) && !after.some((wider) => grants(wider, rule)),
  );
  // `readOnly()` lists the commands that it allows, and the wider presets those that they deny.
  // Between the two kinds, every command rule differs, so only keys and channels are compared.
  const revokedPatterns = revoked.filter((rule) => !rule.startsWith('+'));
  const gainsWrites = allowsOnlyReads(before) && allowsAllByDefault(after);
  if (gainsWrites) return revokedPatterns;
  const losesWrites = allowsAllByDefault(before) && allowsOnlyReads(after);
  if (losesWrites) return ['all writes', ...revokedPatterns];

  const newDenials = difference(after, before).filter(isDenial);
  return [...revoked, ...newDenials];
}

/** `~order:*` grants `~order:old:*`, and the read-only `%R~order:*`. */
function grants(wider: string, rule: string): boolean {
  // Only `channels: ['*']` yields this selector, and excludes only channels that begin with `_`.
  if (wider === ANY_PATTERN_RULE && /^&\w/.test(rule) && !rule.startsWith('&_')) return true;
  // PSUBSCRIBE needs its exact pattern, so any other wider one does not grant a channel.
  if (rule.startsWith('&')) return wider === rule;
  return globCovers(wider, rule) || globCovers(`%R${wider}`, rule);
}

function findLostCommands({ before, after }: Change): string[] {
  const listDisabled = ({ conf }: RenderedRelease) =>
    conf.values('rename-command').map((value) => `the command ${value.split(' ')[0]}`);
  return difference(listDisabled(after), listDisabled(before));
}

/** The largest value is a share of the memory limit, so it falls even if all data still fits. */
function findLostValueSizes({ before, after }: Change): string[] {
  const [old, largest] = [before, after].map(({ conf }) => conf.number('proto-max-bulk-len'));
  if (old === undefined || largest === undefined || largest >= old) return [];
  return [`writes of values from ${size(largest)} to ${size(old)}`];
}

/** A Job runs once, so its access ends whenever it is replaced by one with another name. */
const selectsJob = ({ podSelector }: NetworkPolicyPeer) =>
  podSelector?.matchLabels?.[CLIENT_LABEL]?.startsWith('job.');

function findLostPeers({ before, after, topology }: Change): string[] {
  const listPeers = ({ objects }: RenderedRelease) => {
    const policies = filterKind(objects, 'NetworkPolicy');
    if (policies.length === 0) return [ANY_PEER];
    return policies.flatMap((policy) => allowedPeers(policy, topology));
  };
  const kept = listPeers(after);
  const lost = listPeers(before)
    .filter((peer) => !selectsJob(peer))
    .filter((peer) => !kept.some((outer) => covers(outer, peer)));
  return withoutDuplicates(lost.map(describePeers)).map((peers) => `access from ${peers}`);
}
