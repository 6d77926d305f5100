// `apply` skips the user's objects that it does not create (own-objects.ts). If a release depends on
// one, such as a Secret that lacks its password, the user must apply that object first.

import { NeedsAttentionError } from '../../errors';
import {
  hasReleaseLabel,
  ignoreFailure,
  type Kubectl,
  type KubeObject,
  mountedClaims,
  objectTitle,
  usedSecrets,
} from '../../kube';
import {
  formatKubectlApply,
  type Manifests,
  scopeOfOthers,
  staysInNamespace,
} from '../../manifests';
import type { RenderedRelease } from '../../release';

/**
 * Ends a sentence with the command that applies all objects that belong to no release, unless that
 * would also reach another namespace.
 */
export function adviseApplySkipped(input: Manifests, release: RenderedRelease): string {
  if (!staysInNamespace(input, release)) return '.';
  return `: \`${formatKubectlApply(scopeOfOthers(input.path), release.namespace)}\``;
}

/**
 * Checks that the cluster has the skipped objects that a release needs. Otherwise `apply` would
 * create its own Secret or PVC, which the user's version would later overwrite or conflict with.
 *
 * @param skipped the user's objects that `apply` does not create
 * @throws CommandError if one of them is not applied yet
 */
export async function checkSkippedObjects(
  kubectl: Kubectl,
  input: Manifests,
  skipped: readonly KubeObject[],
  release: RenderedRelease,
): Promise<void> {
  const { title, namespace } = release;
  for (const object of skipped.filter((candidate) => isNeededBy(release, candidate))) {
    if (!(await isMissing(kubectl.in(namespace), object))) continue;
    throw new NeedsAttentionError(
      `${title} needs your ${objectTitle(object)}, which apply skips; first apply your own ` +
        `objects with kubectl${adviseApplySkipped(input, release)}`,
    );
  }
}

/** Whether a release must not start without one of the user's objects. */
export function isNeededBy(release: RenderedRelease, { kind, metadata }: KubeObject): boolean {
  if ((metadata.namespace ?? release.namespace) !== release.namespace) return false;
  switch (kind) {
    case 'NetworkPolicy':
      // A release without its own policy may rely on one that the user has added to the file.
      return release.find('NetworkPolicy') === undefined;
    case 'PersistentVolumeClaim':
      return release.objects.flatMap(mountedClaims).includes(metadata.name);
    case 'Secret':
      return release.objects.flatMap(usedSecrets).includes(metadata.name);
    default:
      return false;
  }
}

/** Whether the cluster does not have a needed object yet. */
async function isMissing(kubectl: Kubectl, object: KubeObject): Promise<boolean> {
  const { name } = object.metadata;
  switch (object.kind) {
    case 'NetworkPolicy': {
      const live = await kubectl.get('networkpolicies.networking.k8s.io', name);
      // A live policy that belongs to a release is not the user's, although it has the same name.
      return live === undefined || hasReleaseLabel(live);
    }
    case 'PersistentVolumeClaim':
      return (await kubectl.get('persistentvolumeclaims', name)) === undefined;
    case 'Secret': {
      const keys = Object.keys({ ...object.data, ...object.stringData });
      const lacksKeys = await kubectl
        .get('secrets', name)
        .then((live) => live === undefined || keys.some((key) => live.data?.[key] === undefined))
        .catch(ignoreFailure('forbidden'));
      // If `apply` may not read Secrets, it generates no password, so nothing can conflict.
      return lacksKeys ?? false;
    }
    default:
      return false;
  }
}
