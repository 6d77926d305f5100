// Updates each of the user's workloads at the step where it needs its new connection settings.

import { difference, intersection, uniq } from 'es-toolkit/array';
import { hasOldPods, hasRollout, type KubeObject, type Pair, qualifiedTitle } from '../kube';
import type { RenderedRelease } from '../release';
import { type Change, selectTopology } from '../topology';
import { type Plan, planChange, updatesClients } from './plan';
import type { Phase, Step } from './steps';
import { listFindings } from './verdict';
import { canGoFirst, changesConnection, isConnected, losesConnection } from './workloads';

/** A workload of the user that does not run with the connection settings of the file. */
export interface Client {
  readonly workload: Pair;
  /**
   * The manifests to apply: the workload, after its new or changed dependencies. Empty if it has
   * been applied, and only its rollout is unfinished.
   */
  readonly objects: readonly KubeObject[];
  /** The releases that this concerns, in the order of the file. */
  readonly releases: readonly RenderedRelease[];
  /** Whether its new settings work before any of those has changed. */
  readonly worksAlready?: boolean;
}

/** The workloads whose connection settings change, each with the releases that this concerns. */
export function findReconnected(
  workloads: readonly Pair[],
  installed: readonly RenderedRelease[],
  releases: readonly RenderedRelease[],
): Omit<Client, 'objects'>[] {
  const changes = releases.map((after): Change => {
    const before = installed.find(({ title }) => title === after.title);
    const topology = selectTopology(after.descriptor);
    return { before: before ?? after, after, topology, live: { isInstall: before === undefined } };
  });
  return workloads.flatMap((workload) => {
    const changed = changes.filter((change) => changesConnection(workload, change));
    if (changed.length === 0) return [];
    return {
      workload,
      releases: changed.map(({ after }) => after),
      worksAlready: changed.every((change) => worksBefore(workload, change)),
    };
  });
}

/** The NetworkPolicy admits a new client only after the update. */
const worksBefore = (workload: Pair, change: Change): boolean =>
  !change.live.isInstall &&
  isConnected(workload.before, change.before) &&
  canGoFirst(workload, change) &&
  !updatesClients(planChange(change));

/** The workloads that have their new settings, but still run pods from before. */
export function findUnfinished(
  workloads: readonly Pair[],
  releases: readonly RenderedRelease[],
): Client[] {
  return workloads
    .filter((workload) => hasOldPods(workload.before))
    .filter(
      (workload) =>
        !releases.some((after) => changesConnection(workload, { before: after, after })),
    )
    .map((workload) => ({
      workload,
      objects: [],
      releases: releases.filter((release) => isConnected(workload.after, release)),
    }));
}

/** The same steps at the three moments of a release's update. */
interface ClientSteps {
  /** For new settings that work already, because the update may take the old ones away. */
  readonly before: readonly Step[];
  /** For a change, such as a first password, after which only the new settings work. */
  readonly during: readonly Step[];
  /** For new settings that need the update, such as a new user or the proxy. */
  readonly after: readonly Step[];
  /** The workloads that have no working settings for longer than that change needs. */
  readonly lockedOut: readonly KubeObject[];
}

/** @param plan undefined if the release needs no update, or is new */
export function orderClients(
  release: RenderedRelease,
  clients: readonly Client[],
  plan: Plan | undefined,
): ClientSteps {
  const changing = clients.filter(({ objects }) => objects.length > 0);
  // A workload is applied whole, so it goes before the first of its releases, or after the last.
  const due = changing.filter(
    ({ releases, worksAlready }) => releases.at(worksAlready ? 0 : -1)?.title === release.title,
  );
  const none = { before: [], during: [], after: [], lockedOut: [] };
  if (plan === undefined) return { ...none, after: updateSteps(due, 'finish') };
  if (updatesClients(plan)) {
    const lockedOut = listWorkloads(difference(changing, due));
    const after = waitSteps(due, 'finish', 'is locked out');
    return { ...none, during: updateSteps(due, 'roll'), after, lockedOut };
  }
  const { name } = release;
  const early = changing.filter(({ worksAlready }) => worksAlready);
  // An interrupted apply may have left a rollout whose old pods need what this change removes.
  const removesAccess = listFindings(plan).some(({ kind }) => kind === 'loss');
  const unfinished = removesAccess ? difference(clients, changing) : [];
  const cutOff = difference(changing, early).filter(({ workload }) =>
    losesConnection(workload, plan.change),
  );
  return {
    before: [
      ...updateSteps(intersection(due, early), 'prepare'),
      ...waitSteps([...early, ...unfinished], 'prepare', `holds up the change of ${name}`),
    ],
    during: [],
    after: [
      ...updateSteps(difference(due, early), 'finish'),
      ...waitSteps(intersection(due, cutOff), 'finish', 'is locked out'),
    ],
    lockedOut: listWorkloads(cutOff),
  };
}

const listWorkloads = (clients: readonly Client[]): KubeObject[] =>
  clients.map(({ workload }) => workload.after);

const listTitles = (objects: readonly KubeObject[]): string =>
  objects.map(qualifiedTitle).join(', ');

function updateSteps(clients: readonly Client[], phase: Phase): Step[] {
  if (clients.length === 0) return [];
  const objects = uniq(clients.flatMap((client) => client.objects));
  return [
    {
      id: 'apply-clients',
      phase,
      text:
        `Apply your ${listTitles(objects)}, because the connection settings change. Any other ` +
        'change to these, such as a new image, goes out too.',
      title: 'Updating your workloads',
      actions: [{ kind: 'apply-own', objects }],
    },
  ];
}

/** @param consequence what it means for a workload that its rollout does not finish */
function waitSteps(clients: readonly Client[], phase: Phase, consequence: string): Step[] {
  return listWorkloads(clients)
    .filter(hasRollout)
    .map((workload) => ({
      id: 'wait-for-client',
      phase,
      text: `Wait until no pod of ${qualifiedTitle(workload)} has the old settings.`,
      title: `Waiting for ${qualifiedTitle(workload)}`,
      actions: [{ kind: 'old-pods', workload, consequence }],
    }));
}
