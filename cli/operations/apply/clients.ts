// Updates the user's workloads whose connection settings change, at the step where they need it.

import {
  changesConnection,
  dryRunOthers,
  isConnected,
  isEgressPolicyOf,
  isWorkload,
  listConnection,
  type Plan,
  readInstalled,
  updatesClients,
} from '../../changes';
import {
  ignoreFailure,
  isAllowed,
  type Kubectl,
  type KubeObject,
  objectReference,
  type Pair,
  pairObjects,
  qualifiedTitle,
} from '../../kube';
import type { Manifests } from '../../manifests';
import { findManagingTool, isSameKey, listReleases, type RenderedRelease } from '../../release';
import type { Context, Task } from './task';

/** A workload on the cluster whose connection settings differ from those in the file. */
export interface Client {
  readonly workload: Pair;
  /** The manifests to apply: the workload's egress policies, and then the workload. */
  readonly objects: readonly KubeObject[];
  /** The releases whose settings change in it, in the order of the file. */
  readonly releases: readonly RenderedRelease[];
}

/** Leaves out a workload that another tool manages, or that the user may not read or change. */
export async function findChangedClients(
  kubectl: Kubectl,
  input: Manifests,
  releases: readonly RenderedRelease[],
): Promise<Client[]> {
  // The API server refuses to change the pods of a Job.
  const manifests = input.applications.filter(({ kind }) => kind !== 'Job');
  const workloads = (await dryRunOthers(kubectl, manifests).catch(ignoreFailure())) ?? [];
  if (workloads.length === 0) return [];
  const installed = listReleases(await readInstalled(kubectl, input.manifests));
  const changes = releases.map((after) => ({
    before: installed.find(({ title }) => title === after.title) ?? after,
    after,
  }));
  const clients: Client[] = [];
  for (const workload of workloads) {
    const changed = changes.filter((change) => changesConnection(workload, change));
    if (changed.length === 0 || !(await mayUpdate(kubectl, workload.before))) continue;
    const [{ before: manifest }] = pairObjects(manifests, [workload.after]);
    const policies = input.others.filter((object) => isEgressPolicyOf(object, manifest));
    const objects = [...policies, manifest];
    clients.push({ workload, objects, releases: changed.map(({ after }) => after) });
  }
  return clients;
}

async function mayUpdate(kubectl: Kubectl, live: KubeObject): Promise<boolean> {
  if (findManagingTool(live) !== undefined) return false;
  return isAllowed(kubectl.in(live.metadata.namespace), `patch ${objectReference(live)}`);
}

/** The same tasks at the three moments of a release's update. */
export interface ClientTasks {
  /** For new settings that work already, because the update may take the old ones away. */
  readonly before: readonly Task[];
  /** For a change, such as a first password, after which only the new settings work. */
  readonly during: readonly Task[];
  /** For new settings that need the update, such as a new user or the proxy. */
  readonly after: readonly Task[];
}

/** @param plan undefined if the release needs no update, or is new */
export function clientTasks(
  context: Context,
  clients: readonly Client[],
  plan: Plan | undefined,
): ClientTasks {
  if (plan && updatesClients(plan))
    return { before: [], during: updateTasks(context, clients), after: [] };
  const early = clients.filter((client) => plan && worksAlready(client, plan));
  const late = clients.filter((client) => !early.includes(client));
  return {
    before: [...updateTasks(context, early), ...waitTasks(context, early)],
    during: [],
    after: updateTasks(context, late),
  };
}

function worksAlready({ workload, releases }: Client, { change }: Plan): boolean {
  // Another release may be new, and the NetworkPolicy admits a new client only after the update.
  if (releases.length > 1 || !isConnected(workload.before, change.before)) return false;
  const variables = listConnection(workload.after, change.after);
  const hasAddresses = listConnection(workload.after, change.before).length === variables.length;
  const [oldLogins, newLogins] = [change.before, change.after].map(({ passwords }) => passwords);
  const hasLogins = variables.every(({ name, valueFrom }) => {
    if (!name.endsWith('_PASSWORD')) return true;
    const { name: secret = '', key } = valueFrom?.secretKeyRef ?? {};
    return [...newLogins]
      .filter(([, password]) => isSameKey(password, { secret, key }))
      .every(([user, password]) => isSameKey(oldLogins.get(user) ?? { secret: '' }, password));
  });
  return hasAddresses && hasLogins;
}

const listTitles = (clients: readonly Client[]): string =>
  clients.map(({ workload }) => qualifiedTitle(workload.after)).join(', ');

function updateTasks({ kubectl }: Context, clients: readonly Client[]): Task[] {
  if (clients.length === 0) return [];
  return [
    {
      text: `Apply your ${listTitles(clients)}, whose connection settings change.`,
      title: 'Updating your workloads',
      run: () => kubectl.in(undefined).apply(clients.flatMap(({ objects }) => objects)),
    },
  ];
}

function waitTasks({ kubectl, timeoutSeconds }: Context, clients: readonly Client[]): Task[] {
  const rolling = clients.filter(({ workload }) => isWorkload(workload.after));
  if (rolling.length === 0) return [];
  const wait = (workload: KubeObject) =>
    kubectl
      .in(workload.metadata.namespace)
      .run(['rollout', 'status', objectReference(workload)], { seconds: timeoutSeconds });
  return [
    {
      text: `Wait until no pod of ${listTitles(rolling)} has the old settings.`,
      title: 'Waiting for your workloads',
      run: () => Promise.all(rolling.map(({ workload }) => wait(workload.after))),
    },
  ];
}
