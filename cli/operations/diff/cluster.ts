// The objects on the cluster before and after an apply.

import { guide } from '../../command';
import { CommandError } from '../../errors';
import {
  firstSets,
  type Kubectl,
  type KubeObject,
  pairObjects,
  releaseName,
  without,
  write,
} from '../../kube';
import { kindsOn, releaseSelector } from '../../release';
import { sizeChange, withImmutableFields } from './immutable';

const MANAGERS = '--show-managed-fields';

/**
 * These releases' live objects, plus other owners' objects with the same names.
 *
 * @throws CommandError if a manifest would replace an object that it must not take over
 */
export async function readInstalled(kubectl: Kubectl, manifests: readonly KubeObject[]) {
  const kinds = await kindsOn(kubectl);
  // Outside a release's namespace, its label may belong to another release of the same name.
  const lists = firstSets(manifests).map((set) =>
    kubectl
      .in(set.metadata.namespace)
      .list(kinds, releaseSelector(String(releaseName(set))), MANAGERS),
  );
  const installed: KubeObject[] = (await Promise.all(lists)).flat();
  // Objects in other namespaces, and those of other owners, which kubectl finds by name.
  const others = without(manifests, installed);
  installed.push(
    ...(await kubectl.in(undefined).send(others, 'get', '--ignore-not-found', MANAGERS)),
  );

  // Synth finds such a conflict only among the releases that it renders together.
  for (const { before, after } of pairObjects(installed, manifests)) {
    const [owner, { name }] = [releaseName(before), before.metadata];
    // Not even a migration can take over a chart's StatefulSet.
    if (owner === undefined && before.kind === 'StatefulSet')
      throw new CommandError(
        `another tool created the StatefulSet ${name}; choose another name (import does so ` +
          `with --names new), and see ${guide('move-a-running-redis')}`,
        2,
      );
    if (owner !== undefined && owner !== releaseName(after))
      throw new CommandError(
        `the ${before.kind} ${name} belongs to the release ${owner}, and ${releaseName(after)} ` +
          'would replace it; choose another name',
        2,
      );
  }
  return installed;
}

/** The manifests after a server-side dry run, which gives them the defaults of live objects. */
export async function dryRun(
  kubectl: Kubectl,
  installed: readonly KubeObject[],
  manifests: readonly KubeObject[],
): Promise<KubeObject[]> {
  const pairs = pairObjects(installed, manifests);
  // If the API server rejects one change, kubectl prints no objects at all.
  const accepted = manifests.map((each) =>
    withImmutableFields(each, pairs.find(({ after }) => after === each)?.before ?? each),
  );
  // If a new StatefulSet lacks a field that an apply would keep, such as the annotation from
  // `kubectl rollout restart`, it replaces the pods.
  const replaced = pairs
    .filter(({ before, after }) => sizeChange(before, after))
    .map(({ before }) => before);
  const stored = await write(kubectl.in(undefined), installed, accepted, {
    isDryRun: true,
    replaced,
  });
  return pairObjects(manifests, stored).map((pair) => withImmutableFields(pair.after, pair.before));
}
