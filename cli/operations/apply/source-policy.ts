import { RELEASE_LABEL } from '../../../lib/internal';
import { filterKind, isOfRelease, type KubeObject } from '../../kube';
import type { Context, Task } from './task';

/**
 * The end of a migration overwrites the source's NetworkPolicy if it has the release's name. The
 * old pods still have all data, so a copy protects them until they are removed.
 *
 * @param installed the objects on the cluster that the manifests replace
 */
export function sourcePolicyTasks({ kubectl, release }: Context, installed: readonly KubeObject[]) {
  return filterKind(installed, 'NetworkPolicy')
    .filter((each) => !isOfRelease(each))
    .map(({ apiVersion, kind, metadata: { name, namespace }, spec }): Task => {
      const notOurs = { key: RELEASE_LABEL, operator: 'DoesNotExist' };
      const matchExpressions = [...(spec.podSelector?.matchExpressions ?? []), notOurs];
      const copy = {
        apiVersion,
        kind,
        // With this label, it is listed among the chart's remaining objects.
        metadata: {
          name: `${name}-source`,
          namespace,
          labels: { 'app.kubernetes.io/instance': release.name },
        },
        spec: { ...spec, podSelector: { ...spec.podSelector, matchExpressions } },
      };
      return {
        text:
          `Copy the NetworkPolicy ${name} to ${name}-source, which protects the old pods until ` +
          'you remove them.',
        title: "Copying the source's NetworkPolicy",
        needs: ['create networkpolicies.networking.k8s.io'],
        run: () => kubectl.apply([copy]),
      };
    });
}
