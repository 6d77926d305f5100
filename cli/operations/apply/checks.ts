// Preflight checks that stop an apply before it changes anything. Each throws a CommandError.

import { CommandError } from '../../errors';
import {
  type Claim,
  findCondition,
  isReady,
  type Kubectl,
  KubectlError,
  type KubeObject,
  type Node,
  objectNames,
  type Pod,
  type PodSpec,
  podRevision,
  unless,
} from '../../kube';
import { kindsOn, releaseSelector, waitForPreflight } from '../../release';
import { counted } from '../../terminal';
import { type Change, replacesPods } from '../../topology';
import { type Plan, restartsAll, stopsAll } from '../diff';
import type { Group } from './group';
import { currentStatus, hasMaster } from './members';
import { hasStarted } from './rollout';
import type { Context, Task } from './task';

const OPERATORS = {
  'monitoring.coreos.com': 'the Prometheus Operator',
  'cert-manager.io': 'cert-manager',
};

export async function checkKinds(kubectl: Kubectl, manifests: readonly KubeObject[]) {
  for (const [group, operator] of Object.entries(OPERATORS)) {
    const custom = manifests.filter(({ apiVersion }) => apiVersion.startsWith(`${group}/`));
    const known: string[] = custom.length > 0 ? await kindsOn(kubectl) : [];
    const unknown = custom.find(({ kind }) => !known.includes(`${kind.toLowerCase()}s.${group}`));
    if (unknown)
      throw new CommandError(
        `the cluster has no CRD for ${unknown.kind}; install ${operator}, or remove the ` +
          'setting that needs it',
      );
  }
}

/** Checks that the new members can start, and that the old ones can be stopped. */
export async function checkGroups(
  context: Context,
  groups: readonly Group[],
  plan: Plan | undefined,
  replacesVolumes: boolean,
): Promise<void> {
  const { members } = context.release;
  if (!context.force) {
    if (groups.some((each) => each.pods.length < members && each.replacesPods))
      await checkNodes(context);
    if (replacesVolumes || groups.some(({ claims }) => claims.length < members))
      await checkStorageClass(context);
    if (plan && groups.some((each) => each.set && (each.replacesPods || replacesVolumes)))
      await checkMembers(context, plan);
  }
  for (const { context: own, change, set, pods, claims } of groups) {
    if (change && !context.force) await checkCopies(own, change, pods, claims);
    if (change && plan && !set) await checkOrphans(own, plan, pods);
  }
}

/** Checks that there are enough nodes for the required anti-affinity. */
async function checkNodes({ kubectl, release }: Context): Promise<void> {
  const nodes = await kubectl.list('nodes').catch(unless('forbidden'));
  if (nodes === undefined) return;
  const usable = nodes.filter((node) => accepts(node, release.pod));
  const key = release.antiAffinityKey;
  const domains = usable.map(({ metadata }) => metadata.labels?.[String(key)] ?? metadata.name);
  const room = new Set(domains).size;
  const needed = key ? release.members : 1;
  if (room >= needed) return;
  const need = counted(needed, key?.endsWith('/zone') ? 'zone' : 'node');
  throw new CommandError(
    `${release.name} needs ${need}, and the cluster has ${room} that can run its pods; add ` +
      'nodes, change placement, or use --force if an autoscaler adds them',
  );
}

function accepts(node: Node, { nodeSelector = {}, tolerations = [] }: PodSpec): boolean {
  const isTolerated = (node.spec?.taints ?? []).every(
    (taint) =>
      taint.effect === 'PreferNoSchedule' ||
      tolerations.some(
        ({ key, operator, value = '', effect }) =>
          (!key || key === taint.key) &&
          (!effect || effect === taint.effect) &&
          (operator === 'Exists' || value === (taint.value ?? '')),
      ),
  );
  return (
    findCondition(node, 'Ready')?.status === 'True' &&
    isTolerated &&
    Object.entries(nodeSelector).every(([key, value]) => node.metadata.labels?.[key] === value)
  );
}

async function checkStorageClass({ kubectl, release }: Context): Promise<void> {
  const wanted = release.claimTemplate?.spec?.storageClassName;
  if (release.claimTemplate === undefined || wanted === '') return;
  const classes = await kubectl.list('storageclasses').catch(unless('forbidden'));
  const fits = ({ metadata }: KubeObject) =>
    wanted === undefined
      ? metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true'
      : metadata.name === wanted;
  if (classes === undefined || classes.some(fits)) return;
  const names = objectNames(classes);
  const fix = names
    ? `set storage.persistentVolumeClaim.storageClassName to one of: ${names}`
    : 'install a volume provisioner, or use storage.emptyDir';
  const lack = wanted === undefined ? 'default StorageClass' : `StorageClass ${wanted}`;
  throw new CommandError(`the cluster has no ${lack}; ${fix}`);
}

/**
 * The pre-flight, except for the problems that this change may be the fix for. Kubernetes replaces
 * the last pod even if another is down, and two pods down is an outage.
 */
async function checkMembers(context: Context, plan: Plan): Promise<void> {
  const { kubectl, release } = context;
  const { before } = plan.change;
  const { groups } = before;
  let listed: Pod[] = [];
  const read = async () => {
    listed = await kubectl.list('pods', releaseSelector(release.name));
    return currentStatus(context);
  };
  await waitForPreflight(read, ({ risk, subject }, status) => {
    // A member is judged within its group, and anything else across all groups.
    const group = status.members.find(({ name }) => name === subject)?.group;
    const members = status.members.filter((each) => !group || each.group === group);
    const pods = groups
      .filter((each) => !group || each.group === group)
      .flatMap((each) => each.filterPods(listed));
    const ready = pods.filter(isReady);
    const pod = pods.find(({ metadata }) => metadata.name === subject);
    switch (risk) {
      case 'node':
        return false;
      case 'password':
      case 'address':
        return restartsAll(plan);
      case 'member': {
        const isDown = ready.length <= members.length / 2;
        const isStuck = pod && !ready.map(podRevision).includes(podRevision(pod));
        return isDown || (!isReady(pod) && (isStuck || subject === members.at(-1)?.name));
      }
      case 'failover':
        // It follows from a member that is down, or cannot be judged.
        return (
          ready.length < members.length ||
          before.descriptor.source !== undefined ||
          !members.some(({ probed }) => probed)
        );
      default:
        // `secretTasks` and `checkCopies` know whether the new pods need that Secret or that disk.
        return true;
    }
  });
}

/** Removing members needs the StatefulSet, so without one, it must have been done already. */
async function checkOrphans(context: Context, { steps }: Plan, pods: readonly Pod[]) {
  if (!steps.some(({ id }) => id === 'scale-down')) return;
  const { name, memberNames } = context.release;
  const isScaled = pods.every(({ metadata }) => memberNames.includes(metadata.name));
  if (isScaled && (await hasMaster(context))) return;
  throw new CommandError(
    `the pods of ${name} have no StatefulSet; apply a file with the previous number of members ` +
      'first',
    2,
  );
}

/** Checks that a copy of the data outlives the pods that this change stops. */
async function checkCopies(
  context: Context,
  change: Change,
  pods: readonly Pod[],
  claims: readonly Claim[],
): Promise<void> {
  const { before, after } = change;
  const refusal = (what: string) =>
    new CommandError(`${what}, so this change could lose data; repair it first, or use --force`, 2);
  if (stopsAll(change)) {
    const doomed = claims.find(({ metadata }) => metadata.deletionTimestamp);
    if (doomed) throw refusal(`the PVC ${doomed.metadata.name} is being deleted`);
  } else {
    // A replica that has lost its master is not ready, but still has the data.
    const up = objectNames(pods.filter((pod) => isReady(pod) || hasStarted(pod)));
    if (before.members === 1 || !replacesPods(change) || up !== after.memberNames.at(-1)) return;
    if (!before.isDurable) throw refusal(`only ${up} is up, and its data does not outlive its pod`);
  }
  // With an append-only file, a master that cannot write it acknowledges nothing.
  if (before.conf.persistence !== 'rdb') return;
  const status = await currentStatus(context).catch(() => undefined);
  const failing = status?.members.find(({ persistenceFails }) => persistenceFails);
  if (failing) throw refusal(`${failing.name} cannot save its snapshots`);
}

/** Checks permissions up front, so that a missing one doesn't surface halfway through. */
export async function checkPermissions({ kubectl }: Context, tasks: readonly Task[]) {
  const needs = new Set(tasks.flatMap((task) => task.needs ?? []));
  const answers = [...needs].map((need) =>
    kubectl.run(['auth', 'can-i', ...need.split(' ')]).then(
      () => [],
      (error) => {
        if (!(error instanceof KubectlError && error.stdout.startsWith('no'))) throw error;
        return [need.replace(' --subresource=', '/')];
      },
    ),
  );
  const denied = (await Promise.all(answers)).flat().join(', ');
  if (denied)
    throw new CommandError(
      `you lack permissions for this change in the namespace ${kubectl.flags.namespace}: ${denied}`,
    );
}
