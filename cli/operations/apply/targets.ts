import { CommandError } from '../../errors';
import { filterKind, isOfRelease, type Kubectl, type KubeObject, releaseName } from '../../kube';
import { RenderedRelease } from '../../release';

/**
 * Splits the manifests of a file by release.
 *
 * @param skipped the file's objects that belong to no release
 * @throws CommandError if a release is in another namespace than the one that the user gave, or
 * seems to rely on a skipped NetworkPolicy
 */
export async function splitByRelease(
  kubectl: Kubectl,
  manifests: readonly KubeObject[],
  skipped: readonly KubeObject[],
) {
  const releases = filterKind(manifests, 'StatefulSet').map(
    (set) => new RenderedRelease(set, manifests),
  );
  for (const release of releases) {
    const { name, namespace } = release;
    const given = kubectl.flags.namespace;
    if (given && namespace !== given)
      throw new CommandError(
        `the file sets the namespace ${namespace}, but --namespace is ${given}`,
      );
    if (release.find('NetworkPolicy')) continue;
    for (const { metadata } of filterKind(skipped, 'NetworkPolicy')) {
      if ((metadata.namespace ?? namespace) !== namespace) continue;
      const found = await kubectl
        .in(namespace)
        .get('networkpolicies.networking.k8s.io', metadata.name);
      if (!found || isOfRelease(found))
        throw new CommandError(
          `${name} has no NetworkPolicy, and apply skips your NetworkPolicy ${metadata.name}; ` +
            'create it with kubectl first',
          2,
        );
    }
  }
  // Monitoring objects can be in a different namespace from their release.
  const findOwner = (object: KubeObject) =>
    releases.find(({ objects }) => objects.includes(object));
  return releases.map((release) => ({
    release,
    manifests: manifests.filter(
      (each) => releaseName(each) === release.name && (findOwner(each) ?? release) === release,
    ),
  }));
}
