// The terms in which a topology adds to the table of changes.

import { isDeepStrictEqual } from 'node:util';
import { filterKind, type Kubectl, without } from '../kube';
import { type Descriptor, RenderedRelease, type SecretKey } from '../release';
import type { Topology } from './topology';

/** What only a running release can tell. Anything that could not be read is absent. */
export interface LiveState {
  /** The bytes that count toward `maxmemory`. */
  readonly usedMemory?: number;
  /** The keys that are known to exist. */
  readonly secrets?: readonly SecretKey[];
  /** Whether the groups that the change removes still have data of their own. */
  readonly removesData?: boolean;
  /** The `usedMemory` of the fullest group, once it has its part of the data that must move. */
  readonly memoryAfterMove?: number;
}

/** What a release still has to do by itself. */
export interface Pending {
  /** It changes whenever there is progress. */
  readonly text: string;
  /** Whether a person must act first. */
  readonly isBlocked?: boolean;
}

/** A release before and after an apply. Rows and steps see it once for each group that stays. */
export interface Change {
  readonly before: RenderedRelease;
  readonly after: RenderedRelease;
  readonly topology: Topology;
  readonly live: LiveState;
}

/** A kind of change, and its verdict. */
export type Row<StepId extends string = string> = {
  readonly id: string;
  readonly title: string;
  /** The props that can trigger this row, as paths in a release file. `a.{b,c}` is two paths. */
  readonly props: readonly string[];
  /** The reason for the verdict, or what to expect. It must hold for every change of this kind. */
  readonly why: string;
  /** What only the reference page says. */
  readonly background?: string;
  /** For the reference page: whether it restarts no member. */
  readonly keepsMembers?: boolean;
  /**
   * Whether a change is of this kind. A string means yes and gives details. Rows without `when` are
   * the ordinary case, which `diff` does not comment on.
   */
  readonly when?: (change: Change) => boolean | string | undefined;
  /** The steps besides `apply` and `wait`, which every change has. */
  readonly steps?: readonly StepId[];
  /** What to do instead of a change that is impossible. */
  readonly instead?: string;
};

/** One operation on a release. `diff` prints it as a command, and `apply` performs it. */
export type Action =
  | { readonly kind: 'kubectl'; readonly args: readonly string[] }
  | { readonly kind: 'apply'; readonly serverSide?: boolean }
  | { readonly kind: 'switchover'; readonly to: string }
  /** Waits until nothing is pending. `args` is the kubectl command that comes closest. */
  | {
      readonly kind: 'wait';
      readonly args: readonly string[];
      readPending(kubectl: Kubectl): Promise<Pending | undefined>;
    }
  /** The key must exist, with the value of `sameAs` if that is given. */
  | { readonly kind: 'secret'; readonly key: SecretKey; readonly sameAs?: SecretKey };

/** A step that rows can ask for. */
export interface StepType {
  readonly text: string;
  /** Absent for a manual step. A step with nothing to do for a change is left out. */
  readonly actions?: (change: Change) => Action[];
  readonly isNeeded?: (change: Change) => boolean;
  /** Shown while `apply` performs it. */
  readonly title?: string;
  /** The required permissions, as arguments for `kubectl auth can-i`. */
  readonly needs?: readonly string[];
  /** Set if the step gives the release a master of its own, in place of such a source. */
  readonly endsSource?: Descriptor['source'];
}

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
