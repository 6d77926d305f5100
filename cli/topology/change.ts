// Helpers with which a topology adds to the table of changes.

import { isDeepStrictEqual } from 'node:util';
import { filterKind, without } from '../kube';
import { RenderedRelease } from '../release';
import type { Action, Change } from './topology';

export const EXEC = 'create pods --subresource=exec';

export const kubectlAction = (...args: string[]): Action => ({ kind: 'kubectl', args });

export const execAction = (pod: string, command: readonly string[]) =>
  kubectlAction('exec', pod, '-c', 'redis', '--', ...command);

/** The steps of a change after which old and new pods cannot work together. */
export const RESTART = ['create-secrets', 'restart-all', 'update-clients'] as const;

export const CONTAINER_PROPS =
  '{cpuRequest,cpuLimit,memoryRequest,memoryLimit,ephemeralStorageRequest,ephemeralStorageLimit}';
export const PLACEMENT_PROPS =
  '{antiAffinity,zoneSpread,topologySpreadConstraints,nodeSelector,tolerations,affinity,' +
  'priorityClassName}';

type Setting = (release: RenderedRelease) => unknown;

/** Whether a change modifies a setting. */
export const differs = ({ before, after }: Change, setting: Setting) =>
  !isDeepStrictEqual(setting(before), setting(after));

/** Whether a setting is on before and after a change. */
export const keeps = ({ before, after }: Change, setting: Setting) =>
  [before, after].every(setting);

export const listSets = ({ objects }: RenderedRelease) => filterKind(objects, 'StatefulSet');

/** The replica groups that only the old manifests have. */
export const removedGroups = ({ before, after }: Change) =>
  without(listSets(before), listSets(after)).map((set) => new RenderedRelease(set, before.objects));

/** A server needs headroom for client buffers and the replication backlog. */
export const HEADROOM = 1.1;

/** Where the passwords of applications are, each as a title and a text. */
export function describeLogins(release: RenderedRelease, internalUsers: readonly string[]) {
  return [...release.passwords].flatMap(([user, { secret, key }]) => {
    const place = `in the Secret ${secret}, key ${key}`;
    if (release.descriptor.auth === 'password')
      return user === 'default' ? [['Password', place]] : [];
    return internalUsers.includes(user) ? [] : [['User', `${user}, password ${place}`]];
  });
}

/** The API server returns null for some fields that are not set. */
const podTemplate = ({ statefulSet }: RenderedRelease) =>
  JSON.parse(JSON.stringify(statefulSet.spec.template, (_, value) => value ?? undefined));

export const replacesPods = (change: Change) => differs(change, podTemplate);

export const hasAuth = ({ descriptor }: RenderedRelease) => descriptor.auth !== 'none';
export const hasTls = ({ descriptor }: RenderedRelease) => descriptor.tls;
export const source = ({ descriptor }: RenderedRelease) => descriptor.source;
