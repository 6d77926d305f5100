// Keeps the source of a migration, such as a Helm chart's Redis, behind its NetworkPolicy.

import { INSTANCE_LABEL, RELEASE_LABEL } from '../../../lib/internal';
import { filterKind, hasReleaseLabel, type KubeObject, type NetworkPolicy } from '../../kube';
import type { Context, Task } from './task';

/**
 * If the source and the release both have a NetworkPolicy named `redis`, the apply that ends the
 * migration overwrites the source's. The source's pods still have all data, so a copy of their
 * policy, `redis-source`, protects them until they are removed.
 *
 * @param installed the objects on the cluster that the manifests replace
 */
export function sourcePolicyTasks(
  { kubectl, release }: Context,
  installed: readonly KubeObject[],
): Task[] {
  const foreignPolicies = filterKind(installed, 'NetworkPolicy').filter(
    (policy) => !hasReleaseLabel(policy),
  );
  return foreignPolicies.map((policy) => {
    const copy = copyForSource(policy, release.name);
    return {
      text:
        `Copy the NetworkPolicy ${policy.metadata.name} to ${copy.metadata.name}, which protects ` +
        'the old pods until you remove them.',
      title: "Copying the source's NetworkPolicy",
      needs: ['create networkpolicies.networking.k8s.io'],
      run: () => kubectl.apply([copy]),
    };
  });
}

/** Copies a policy, and narrows its selector to the pods that belong to no release. */
function copyForSource({ apiVersion, kind, metadata, spec }: NetworkPolicy, releaseName: string) {
  const notOfRelease = { key: RELEASE_LABEL, operator: 'DoesNotExist' };
  const matchExpressions = [...(spec.podSelector?.matchExpressions ?? []), notOfRelease];
  return {
    apiVersion,
    kind,
    metadata: {
      name: `${metadata.name}-source`,
      namespace: metadata.namespace,
      // With this label, the user finds it among the remaining objects of the source's chart.
      labels: { [INSTANCE_LABEL]: releaseName },
    },
    spec: { ...spec, podSelector: { ...spec.podSelector, matchExpressions } },
  };
}
