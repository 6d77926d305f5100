// `apply` skips the objects of a file that belong to no release. If a release depends on one, such
// as a Secret with its password, the user must apply that object first.

import { RELEASE_LABEL } from '../../../lib/internal';
import { kubectlLine } from '../../command';
import { CommandError, ExitCode } from '../../errors';
import {
  filterKind,
  hasReleaseLabel,
  type Kubectl,
  KubectlError,
  type KubeObject,
  mountedClaims,
  usedSecrets,
} from '../../kube';
import type { RenderedRelease } from '../../release';

/**
 * Checks that the cluster has the skipped objects that a release needs. Otherwise `apply` would
 * create its own Secret or PVC, which the user's version would later overwrite or conflict with.
 *
 * @param skipped the file's objects that belong to no release
 * @throws CommandError if one of them is not applied yet
 */
export async function checkSkippedObjects(
  kubectl: Kubectl,
  file: string,
  release: RenderedRelease,
  skipped: readonly KubeObject[],
): Promise<void> {
  const { name, namespace } = release;
  const inNamespace = skipped.filter(
    ({ metadata }) => (metadata?.namespace ?? namespace) === namespace,
  );
  const scoped = kubectl.in(namespace);
  const missing =
    (await findMissingPolicy(scoped, release, inNamespace)) ??
    (await findMissingClaim(scoped, release, inNamespace)) ??
    (await findIncompleteSecret(scoped, release, inNamespace));
  if (missing === undefined) return;
  // The suggested command gets --namespace only if the object names none itself. With that flag,
  // kubectl would reject any of the file's objects that are in other namespaces.
  const namespaceFlag = missing.metadata.namespace === undefined ? namespace : undefined;
  const command = kubectlLine(namespaceFlag, 'apply', '-R', '-f', file, '-l', `!${RELEASE_LABEL}`);
  throw new CommandError(
    `${name} needs your ${missing.kind} ${missing.metadata.name}, which apply skips; create it ` +
      `with kubectl first. This applies all objects that belong to no release:\n  \`${command}\``,
    ExitCode.NEEDS_ATTENTION,
  );
}

/** A release without its own NetworkPolicy may rely on one that the user has added to the file. */
async function findMissingPolicy(
  kubectl: Kubectl,
  release: RenderedRelease,
  skipped: readonly KubeObject[],
): Promise<KubeObject | undefined> {
  if (release.find('NetworkPolicy')) return undefined;
  for (const policy of filterKind(skipped, 'NetworkPolicy')) {
    const live = await kubectl.get('networkpolicies.networking.k8s.io', policy.metadata.name);
    // A live policy that belongs to a release is not the user's, although it has the same name.
    if (live === undefined || hasReleaseLabel(live)) return policy;
  }
  return undefined;
}

async function findMissingClaim(
  kubectl: Kubectl,
  release: RenderedRelease,
  skipped: readonly KubeObject[],
): Promise<KubeObject | undefined> {
  const usedNames = release.objects.flatMap(mountedClaims);
  for (const claim of filterKind(skipped, 'PersistentVolumeClaim')) {
    if (!usedNames.includes(claim.metadata.name)) continue;
    const live = await kubectl.get('persistentvolumeclaims', claim.metadata.name);
    if (live === undefined) return claim;
  }
  return undefined;
}

/** A Secret that the release uses, and that lacks a key on the cluster which it has in the file. */
async function findIncompleteSecret(
  kubectl: Kubectl,
  release: RenderedRelease,
  skipped: readonly KubeObject[],
): Promise<KubeObject | undefined> {
  const usedNames = release.objects.flatMap(usedSecrets);
  for (const secret of filterKind(skipped, 'Secret')) {
    if (!usedNames.includes(secret.metadata.name)) continue;
    const keys = Object.keys({ ...secret.data, ...secret.stringData });
    if (await lacksKeys(kubectl, secret.metadata.name, keys)) return secret;
  }
  return undefined;
}

async function lacksKeys(
  kubectl: Kubectl,
  name: string,
  keys: readonly string[],
): Promise<boolean> {
  try {
    const live = await kubectl.get('secrets', name);
    return live === undefined || keys.some((key) => live.data?.[key] === undefined);
  } catch (error) {
    // If `apply` may not read Secrets, it generates no password, so nothing can conflict.
    if (error instanceof KubectlError && error.failure === 'forbidden') return false;
    throw error;
  }
}
