// Places the user's new or changed objects among the steps of the releases. kubectl can select all
// such objects of a file by label, but not one of them by name.

import { difference } from 'es-toolkit/array';
import {
  isConnected,
  isEgressPolicyOf,
  listTitles,
  type Phase,
  type Qualifier,
  type Step,
} from '../../changes';
import { findPodSpec, type KubeObject } from '../../kube';
import type { Manifests } from '../../manifests';
import type { RenderedRelease } from '../../release';
import type { Comparison } from './compare';
import { listOwnObjects, type Procedure } from './procedure';

/**
 * - `applied`: a step of a release applies it.
 * - `before`: a release may need it, such as its ServiceAccount.
 * - `after`: a workload, which may need the changed releases.
 * - `leftOut`: it is in another environment, or is a client of a release whose change is refused.
 */
type Timing = 'applied' | 'before' | 'after' | 'leftOut';

/** An object without a namespace is cluster-wide, or gets one when it is applied. */
const mayShareNamespace = ({ metadata }: KubeObject, { namespace }: RenderedRelease) =>
  !metadata.namespace || !namespace || metadata.namespace === namespace;

export function sortOwnObjects(
  procedures: readonly Procedure[],
  { changes, unapplied }: Comparison,
  { applications }: Manifests,
): Partial<Record<Timing, KubeObject[]>> {
  const releases = procedures.flatMap((procedure) => procedure.releases);
  const refused = changes.plans.filter(({ verdict }) => verdict === 'impossible');
  const reconnected = listOwnObjects(procedures.flatMap(({ steps }) => steps));
  const applies = ({ scope }: Procedure, object: KubeObject) => scope?.others.includes(object);
  const findFirstProcedure = (object: KubeObject) =>
    procedures.find((procedure) => mayShareNamespace(object, procedure.releases[0]));

  function findWorkloadTiming(object: KubeObject, workload: KubeObject): Timing {
    if (reconnected.includes(object)) return 'applied';
    if (procedures.some((procedure) => applies(procedure, object))) return 'applied';
    if (refused.some(({ change }) => isConnected(workload, change.after))) return 'leftOut';
    const isClient = releases.some((release) => isConnected(workload, release));
    return isClient || findFirstProcedure(object) ? 'after' : 'leftOut';
  }

  function findTiming(object: KubeObject): Timing {
    if (findPodSpec(object)) return findWorkloadTiming(object, object);
    // An egress policy goes with its client, whose old pods it could cut off.
    const client = applications.find((workload) => isEgressPolicyOf(object, workload));
    if (client) return findWorkloadTiming(object, client);
    const first = findFirstProcedure(object);
    if (first === undefined) return 'leftOut';
    return applies(first, object) ? 'applied' : 'before';
  }

  return Object.groupBy(unapplied, findTiming);
}

/** Adds the steps for the objects that the releases' own steps skip. */
export function withOwnObjects(
  procedures: readonly Procedure[],
  { before = [], after = [], leftOut = [] }: ReturnType<typeof sortOwnObjects>,
  qualifier: Qualifier,
): Procedure[] {
  const describe = (objects: readonly KubeObject[]) => listTitles(objects, qualifier);
  const applySteps = (objects: readonly KubeObject[], phase: Phase): Step[] =>
    objects.length === 0
      ? []
      : [
          {
            id: 'apply-others',
            phase,
            text: `Apply your ${describe(objects)}.`,
            actions: [{ kind: 'apply-own', objects }],
          },
        ];
  const completed = procedures.map((procedure, index) => ({
    ...procedure,
    steps: [
      ...(index === 0 ? applySteps(before, 'prepare') : []),
      ...procedure.steps.filter(({ phase }) => phase !== 'afterward'),
      ...(index === procedures.length - 1 ? applySteps(after, 'finish') : []),
      ...procedure.steps.filter(({ phase }) => phase === 'afterward'),
    ],
  }));
  // What a step in the phase `prepare` applies works already, so it may go out with an earlier one.
  const lateSteps = completed
    .flatMap(({ steps }) => steps)
    .filter(({ phase }) => phase !== 'prepare');

  /** A step has no command if that would apply an object too early, or in another environment. */
  function resolve(step: Step, { ownFiles }: Procedure): Step {
    const due = listOwnObjects([step]);
    const later = lateSteps.slice(lateSteps.indexOf(step) + 1);
    // Once its own release has changed, a client may take other workloads along, but no later client.
    const held =
      step.phase === 'prepare' ? later : later.filter(({ id }) => id === 'apply-clients');
    const waiting = [...leftOut, ...difference(listOwnObjects(held), due)];
    const hasCommand = ownFiles
      .filter(({ objects }) => objects.some((object) => due.includes(object)))
      .every(({ objects, home }) => home && !objects.some((object) => waiting.includes(object)));
    if (hasCommand) return step;
    const text = `Copy ${describe(due)} to a separate file, and apply only that.`;
    return { ...step, text, isManual: true, actions: [] };
  }

  return completed.map((procedure) => ({
    ...procedure,
    steps: procedure.steps.map((step) => resolve(step, procedure)),
  }));
}
