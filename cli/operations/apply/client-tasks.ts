// Updates each of the user's workloads at the step where it needs its new connection settings.

import { difference, intersection, uniq } from 'es-toolkit/array';
import {
  canGoFirst,
  isConnected,
  isWorkload,
  listFindings,
  losesConnection,
  type Plan,
  updatesClients,
} from '../../changes';
import { type KubeObject, objectReference, qualifiedTitle, rewordFailure } from '../../kube';
import type { Client } from './clients';
import type { Context, Task } from './task';

/** The same tasks at the three moments of a release's update. */
export interface ClientTasks {
  /** For new settings that work already, because the update may take the old ones away. */
  readonly before: readonly Task[];
  /** For a change, such as a first password, after which only the new settings work. */
  readonly during: readonly Task[];
  /** For new settings that need the update, such as a new user or the proxy. */
  readonly after: readonly Task[];
  /** The workloads that have no working settings for longer than that change needs. */
  readonly lockedOut: readonly KubeObject[];
}

/** @param plan undefined if the release needs no update, or is new */
export function clientTasks(
  context: Context,
  clients: readonly Client[],
  plan: Plan | undefined,
): ClientTasks {
  const changing = clients.filter(({ objects }) => objects.length > 0);
  // A workload is applied whole, so it waits for the last of its releases.
  const due = changing.filter(({ releases }) => releases.at(-1) === context.release);
  const none = { before: [], during: [], after: [], lockedOut: [] };
  if (plan === undefined) return { ...none, after: updateTasks(context, due) };
  if (updatesClients(plan)) {
    const lockedOut = listWorkloads(difference(changing, due));
    const after = waitTasks(context, due, 'is locked out');
    return { ...none, during: updateTasks(context, due), after, lockedOut };
  }
  const { name } = context.release;
  const early = due.filter((client) => worksAlready(client, plan));
  // An interrupted apply may have left a rollout whose old pods need what this change removes.
  const removesAccess = listFindings(plan).some(({ kind }) => kind === 'loss');
  const unfinished = removesAccess ? difference(clients, changing) : [];
  const cutOff = difference(changing, early).filter(({ workload }) =>
    losesConnection(workload, plan.change),
  );
  return {
    before: [
      ...updateTasks(context, early),
      ...waitTasks(context, [...early, ...unfinished], `holds up the change of ${name}`),
    ],
    during: [],
    after: [
      ...updateTasks(context, difference(due, early)),
      ...waitTasks(context, intersection(due, cutOff), 'is locked out'),
    ],
    lockedOut: listWorkloads(cutOff),
  };
}

/** Another release may be new, and the NetworkPolicy admits a new client only after the update. */
const worksAlready = ({ workload, releases }: Client, { change }: Plan): boolean =>
  releases.length === 1 &&
  isConnected(workload.before, change.before) &&
  canGoFirst(workload, change);

const listWorkloads = (clients: readonly Client[]): KubeObject[] =>
  clients.map(({ workload }) => workload.after);

const listTitles = (objects: readonly KubeObject[]): string =>
  objects.map(qualifiedTitle).join(', ');

function updateTasks({ kubectl }: Context, clients: readonly Client[]): Task[] {
  if (clients.length === 0) return [];
  const objects = uniq(clients.flatMap((client) => client.objects));
  return [
    {
      text:
        `Apply your ${listTitles(objects)}, because the connection settings change. Any other ` +
        'change to these, such as a new image, goes out too.',
      title: 'Updating your workloads',
      run: () => kubectl.in(undefined).apply(objects),
    },
  ];
}

/** @param consequence what it means for a workload that its rollout does not finish */
function waitTasks(
  { kubectl, timeoutSeconds }: Context,
  clients: readonly Client[],
  consequence: string,
): Task[] {
  const workloads = listWorkloads(clients).filter(isWorkload);
  const wait = (workload: KubeObject) =>
    kubectl
      .in(workload.metadata.namespace)
      .run(['rollout', 'status', objectReference(workload)], { seconds: timeoutSeconds })
      .catch(
        rewordFailure(
          (reason) =>
            `${qualifiedTitle(workload)} ${consequence}, because it has not finished its ` +
            `rollout (${reason}); fix that, and run this command again`,
        ),
      );
  return workloads.map(
    (workload): Task => ({
      text: `Wait until no pod of ${qualifiedTitle(workload)} has the old settings.`,
      title: `Waiting for ${qualifiedTitle(workload)}`,
      run: () => wait(workload),
    }),
  );
}
