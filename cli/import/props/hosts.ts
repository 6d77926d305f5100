// Finds the release's host for each host of the chart, and tells the user which ones change.

import { printable } from '../../untrusted-text';
import type { HostRole } from '../charts';
import type { Conversion } from '../conversion';
import type { NameOptions } from './names';
import { toNumber } from './notation';

/**
 * Keeps the name of the Service for writes where a release can, and lists what clients must change.
 * The release's Services depend on its members and its proxy, so those props must be final.
 *
 * @param oldName the prefix of the chart's object names
 */
export function convertHosts(conversion: Conversion, oldName: string, options: NameOptions): void {
  const { keepNames, adopt } = options;
  if (keepNames) keepMasterServiceName(conversion, oldName, adopt);
  if (needsClientRedisPort(conversion, keepNames))
    conversion.setDefault('services.clientRedisPort', true);
  const renames = listRenamedHosts(conversion, oldName, keepNames);

  const masterName = conversion.get('masterName');
  if (!keepNames && masterName !== undefined) {
    renames.push(`master name ${masterName} -> ${conversion.get('name')}`);
    conversion.removeUnusedProp(
      'masterName',
      'with new names, the master name is the release name',
    );
  }
  if (renames.length > 0)
    conversion.steps.push(printable(`Update clients that use these names: ${renames.join(', ')}.`));
  if (hadOnePodWithSentinel(conversion)) conversion.steps.push(describeDirectWriters(conversion));
}

/**
 * Whether `<name>` takes the place of a Service on which the chart's readers reached any server. A
 * Service for writes does not count: its clients should fail, not publish to a replica.
 */
function needsClientRedisPort(conversion: Conversion, keepNames: boolean): boolean {
  const { name, hosts } = conversion.mode;
  if (name === 'cluster' || conversion.get('members') === 1) return false;
  if (hosts[''] === 'discovery') return true;
  if (hosts[''] === 'anyServer' && keepNames) return true;
  return Object.values(hosts).includes('reads') && !conversion.has('proxy');
}

/** Such a chart becomes three members, so the hosts that took its writes now lead to replicas. */
function hadOnePodWithSentinel({ mode, settings }: Conversion): boolean {
  const hasOnePod = settings.some(({ rule, value }) => rule === 'members' && toNumber(value) === 1);
  return mode.name === 'Sentinel' && hasOnePod;
}

function describeDirectWriters(conversion: Conversion): string {
  return printable(
    "The chart's only pod was always the master. Clients that write without Sentinel must use " +
      `this host instead: ${findMasterHost(conversion)}.`,
  );
}

/** A standalone server and an adopted proxy keep a name such as valkey-primary. */
function keepMasterServiceName(conversion: Conversion, oldName: string, adopt: boolean): void {
  const { name: modeName, masterSuffix = '-master' } = conversion.mode;
  const keepsName = modeName === 'standalone' || (adopt && conversion.has('proxy'));
  if (keepsName && masterSuffix !== '-master')
    conversion.set('services.master.name', oldName + masterSuffix);
}

/** The hosts that change, each as `old -> new`. */
function listRenamedHosts(conversion: Conversion, oldName: string, keepNames: boolean): string[] {
  const renames: string[] = [];
  for (const [suffix, role] of Object.entries(conversion.mode.hosts)) {
    // The key that creates this Service in the chart also turns on the release's proxy.
    if (role === 'optionalMaster' && !conversion.has('proxy')) continue;
    // The release has a Service of the same name, which also leads to any server.
    if (role === 'anyServer' && keepNames) continue;
    const oldHost =
      role === 'masterPod' ? `${oldName}${suffix}.${oldName}-headless` : oldName + suffix;
    const newHost = findNewHost(conversion, role);
    if (newHost !== oldHost) renames.push(`${oldHost} -> ${newHost}`);
  }
  return renames;
}

function findNewHost(conversion: Conversion, role: HostRole): string {
  const name = String(conversion.get('name'));
  switch (role) {
    // The clients of `anyServer` may be writers. The master serves readers too.
    case 'anyServer':
    case 'master':
    case 'masterPod':
    case 'optionalMaster':
      return findMasterHost(conversion);
    case 'reads':
      return conversion.has('proxy') ? `${name}-replicas` : name;
    case 'discovery':
      return name;
    case 'headless':
      return `${name}-headless`;
    case 'member':
      return `${name}-N`;
    // The chart numbers all pods in one series. A release has the shard S and its member M.
    case 'shardMember':
      return `${name}-shardS-M`;
  }
}

/** With several members, only the proxy has a Service that never leads to a replica. */
function findMasterHost(conversion: Conversion): string {
  const name = conversion.get('name');
  const host = String(conversion.get('services.master.name') ?? `${name}-master`);
  const hasMasterService = conversion.has('proxy') || conversion.get('members') === 1;
  return hasMasterService ? host : `${host} (needs proxy: {})`;
}
