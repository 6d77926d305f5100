// Preflight checks that stop an apply before it changes anything. Each throws a CommandError.

import { CommandError } from '../../errors';
import { findCondition } from '../../kube';
import { type Json, type Kubectl, KubectlError, unless } from '../../kube/kubectl';
import { kindsOn, ownerOf, selectorOf } from '../../release/discovery';
import { counted } from '../../terminal';
import { waitFor } from '../../wait';
import { type Facts, type Manifest, type Plan, podNames, replacesPods, stopsAll } from '../diff';
import { hasMaster } from './members';
import { hasStarted, isMember, isReady, lostMember, revisionOf, stateOf } from './rollout';
import type { Context, Task } from './task';

/** Rejects a release that another tool manages, because that tool could revert the apply. */
export function checkOwner({ metadata }: Json): void {
  const owner = ownerOf({ metadata });
  if (owner)
    throw new CommandError(
      `${owner} manages ${metadata.name}, so make the change there; diff shows the steps that it needs`,
      2,
    );
}

const OPERATORS = {
  'monitoring.coreos.com': 'the Prometheus Operator',
  'cert-manager.io': 'cert-manager',
};

export async function checkKinds(kubectl: Kubectl, manifests: readonly Manifest[]): Promise<void> {
  for (const [group, operator] of Object.entries(OPERATORS)) {
    const custom = manifests.filter(({ apiVersion }) => apiVersion.startsWith(`${group}/`));
    const known: string[] = custom.length > 0 ? await kindsOn(kubectl) : [];
    const unknown = custom.find(({ kind }) => !known.includes(`${kind.toLowerCase()}s.${group}`));
    if (unknown)
      throw new CommandError(
        `the cluster has no CRD for ${unknown.kind}; install ${operator}, or remove the setting that needs it`,
      );
  }
}

/** Checks that there are enough nodes for the required anti-affinity. */
export async function checkNodes({ kubectl, release }: Context): Promise<void> {
  const nodes = await kubectl.list('nodes').catch(unless('forbidden'));
  if (nodes === undefined) return;
  const usable = nodes.filter((node) => accepts(node, release));
  const [term] =
    release.pod.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const domainOf = ({ metadata }: Json) => metadata.labels?.[term.topologyKey] ?? metadata.name;
  const room = term ? new Set(usable.map(domainOf)).size : usable.length && release.members;
  if (room >= release.members) return;
  const unit = term?.topologyKey.endsWith('/zone') ? 'zone' : 'node';
  const need = term ? counted(release.members, unit) : 'a node';
  throw new CommandError(
    `${release.name} needs ${need}, and the cluster has ${room} that can run its pods; add nodes, change placement, or use --force if an autoscaler adds them`,
  );
}

function accepts(node: Json, { pod: { nodeSelector = {}, tolerations = [] } }: Facts): boolean {
  const isTolerated = (taint: Json) =>
    taint.effect === 'PreferNoSchedule' ||
    tolerations.some(
      ({ key, operator, value, effect }: Json) =>
        (!key || key === taint.key) &&
        (!effect || effect === taint.effect) &&
        (operator === 'Exists' || (value ?? '') === (taint.value ?? '')),
    );
  return (
    findCondition(node, 'Ready')?.status === 'True' &&
    (node.spec?.taints ?? []).every(isTolerated) &&
    Object.entries(nodeSelector).every(([key, value]) => node.metadata.labels?.[key] === value)
  );
}

export async function checkStorageClass({ kubectl, release }: Context): Promise<void> {
  const wanted = release.claimTemplate?.spec.storageClassName;
  if (release.claimTemplate === undefined || wanted === '') return;
  const classes = await kubectl.list('storageclasses').catch(unless('forbidden'));
  const fits = ({ metadata }: Json) =>
    wanted === undefined
      ? metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true'
      : metadata.name === wanted;
  if (classes === undefined || classes.some(fits)) return;
  const names = classes.map(({ metadata }) => metadata.name).join(', ');
  const fix = names
    ? `set storage.persistentVolumeClaim.storageClassName to one of: ${names}`
    : 'install a volume provisioner, or use storage.emptyDir';
  const lack = wanted === undefined ? 'default StorageClass' : `StorageClass ${wanted}`;
  throw new CommandError(`the cluster has no ${lack}; ${fix}`);
}

/** How long to wait for a member to return, such as after an interrupted switchover, in seconds. */
const RETURN = 30;

/** Kubernetes replaces the last pod even if another is down, and two pods down is an outage. */
export async function checkMembers({ kubectl, release }: Context, set: Json): Promise<void> {
  const { name } = release;
  const names = podNames(name, 0, set.spec.replicas);
  const checkedState = async () => {
    const state = await stateOf(kubectl, name);
    const lost = lostMember(state);
    if (lost) throw refusal(`${lost.name} is down (${lost.pod})`);
    return state;
  };
  const findDown = async () => {
    const pods = (await kubectl.list('pods', selectorOf(name))).filter(isMember(name));
    const ready = pods.filter(isReady);
    const down = names.filter((each) => !ready.some(({ metadata }) => metadata.name === each));
    if (down.length > 0) await checkedState();
    // The apply may be the fix for a release that is down, or for a stuck rollout.
    if (ready.length <= names.length / 2) return undefined;
    const isStuck = (member: string) => {
      const pod = pods.find(({ metadata }) => metadata.name === member);
      return pod && !ready.some((each) => revisionOf(each) === revisionOf(pod));
    };
    return down.find((each) => each !== names.at(-1) && !isStuck(each));
  };
  const refusal = (what: string) =>
    new CommandError(
      `${what}, and replacing another pod would stop writes; repair it first, or use --force`,
    );
  let down: string | undefined;
  await waitFor(RETURN, async () => {
    down = await findDown();
    return down === undefined;
  });
  if (down) throw refusal(`${down} is not ready`);
  // A pod stays ready for almost a minute after its node has failed.
  const { members } = await checkedState();
  const silent = members.find(({ ready, probed }) => ready && !probed);
  if (silent && members.some(({ probed }) => probed))
    throw refusal(`${silent.name} is not responding`);
}

/** Removing members needs the StatefulSet, so without one, it must have been done already. */
export async function checkOrphans(context: Context, { steps }: Plan, pods: readonly Json[]) {
  if (!steps.some(({ id }) => id === 'scale-down')) return;
  const { name, members } = context.release;
  const staying = podNames(name, 0, members);
  if (pods.every(({ metadata }) => staying.includes(metadata.name)) && (await hasMaster(context)))
    return;
  throw new CommandError(
    `the pods of ${name} have no StatefulSet; apply a file with the previous number of members first`,
    2,
  );
}

/** Checks that a copy of the data outlives the pods that this change stops. */
export async function checkCopies(
  { kubectl, release }: Context,
  { change }: Plan,
  pods: readonly Json[],
  claims: ReadonlyMap<string, Json>,
): Promise<void> {
  const { before, after } = change;
  const refusal = (what: string) =>
    new CommandError(`${what}, so this change could lose data; repair it first, or use --force`, 2);
  if (stopsAll(change)) {
    const doomed = [...claims.values()].find(({ metadata }) => metadata.deletionTimestamp);
    if (doomed) throw refusal(`the PVC ${doomed.metadata.name} is being deleted`);
  } else {
    // A replica that has lost its master is not ready, but still has the data.
    const up = pods
      .filter((pod) => isReady(pod) || hasStarted(pod))
      .map(({ metadata }) => metadata.name);
    const last = `${release.name}-${after.members - 1}`;
    if (before.members === 1 || !replacesPods(change) || up.join() !== last) return;
    if (!before.isDurable)
      throw refusal(`only ${last} is up, and its data does not outlive its pod`);
  }
  // With an append-only file, a master that cannot write it acknowledges nothing.
  if (before.persistence !== 'rdb') return;
  const state = await stateOf(kubectl, release.name).catch(() => undefined);
  const failing = state?.members.find(({ persistenceFails }) => persistenceFails);
  if (failing) throw refusal(`${failing.name} cannot save its snapshots`);
}

/** Checks permissions up front, so that a missing one doesn't surface halfway through. */
export async function checkPermissions({ kubectl }: Context, tasks: readonly Task[]) {
  const needs = [...new Set(tasks.flatMap((task) => task.needs ?? []))];
  const answers = await Promise.all(
    needs.map((need) =>
      kubectl.run(['auth', 'can-i', ...need.split(' ')]).catch((error) => {
        if (error instanceof KubectlError && error.stdout.startsWith('no')) return 'no';
        throw error;
      }),
    ),
  );
  const denied = needs.filter((_, index) => answers[index] === 'no');
  if (denied.length > 0)
    throw new CommandError(
      `you lack permissions for this change in the namespace ${kubectl.flags.namespace}: ${denied.join(', ').replace(' --subresource=', '/')}`,
    );
}
