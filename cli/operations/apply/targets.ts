// What `apply` and `rollback` are to install: the releases of a file, or an earlier revision.

import { CommandError } from '../../errors';
import {
  filterKind,
  hasReleaseLabel,
  type Kubectl,
  type KubeObject,
  releaseName,
} from '../../kube';
import { listReleases, type RenderedRelease } from '../../release';
import type { Session } from '../../session';
import { counted } from '../../terminal';
import { dryRun, readInstalled, readManifests } from '../diff';
import { type Desired, findHistory, findRevision, isSameState, type Revision } from '../history';
import { isApplied } from './observation';

/** One release to apply. */
export interface Target {
  readonly release: RenderedRelease;
  readonly desired: Desired;
}

/** The releases in a release file or in manifests. */
export async function readTargets(file: string, { kubectl, terminal }: Session): Promise<Target[]> {
  const { namespace } = await kubectl.target();
  const { manifests, others, sources, warnings } = readManifests(file, namespace);
  terminal.warn(...warnings);
  if (others.length > 0)
    terminal.info(
      `Skipping ${counted(others.length, 'object')} in ${file}: this command installs only ` +
        'Redis. Use kubectl apply for the rest.',
    );
  const releases = listReleases(manifests);
  if (releases.length === 0) throw new CommandError(`${file} contains no release StatefulSet`);
  for (const release of releases) {
    checkNamespace(kubectl, release);
    await checkSkippedPolicies(kubectl, release, others);
  }
  return releases.map((release, index) => ({
    release,
    desired: { manifests: selectManifests(release, releases, manifests), file: sources[index] },
  }));
}

/** @throws CommandError if the release is in another namespace than the one that the user gave */
function checkNamespace(kubectl: Kubectl, { namespace }: RenderedRelease): void {
  const given = kubectl.flags.namespace;
  if (given && namespace !== given)
    throw new CommandError(`the file sets the namespace ${namespace}, but --namespace is ${given}`);
}

/**
 * @param skipped the file's objects that belong to no release
 * @throws CommandError if the release seems to rely on a skipped NetworkPolicy that does not exist
 */
async function checkSkippedPolicies(
  kubectl: Kubectl,
  release: RenderedRelease,
  skipped: readonly KubeObject[],
): Promise<void> {
  if (release.find('NetworkPolicy')) return;
  const { name, namespace } = release;
  for (const { metadata } of filterKind(skipped, 'NetworkPolicy')) {
    const policyNamespace = metadata.namespace ?? namespace;
    if (policyNamespace !== namespace) continue;
    const live = await kubectl
      .in(namespace)
      .get('networkpolicies.networking.k8s.io', metadata.name);
    // A live policy that belongs to a release is not the user's, although it has the same name.
    if (!live || hasReleaseLabel(live))
      throw new CommandError(
        `${name} has no NetworkPolicy, and apply skips your NetworkPolicy ${metadata.name}; ` +
          'create it with kubectl first',
        2,
      );
  }
}

/**
 * The manifests of one release. Its monitoring objects can be in another namespace, so it gets all
 * with its label, except those that a release of the same name has in its own namespace.
 */
function selectManifests(
  release: RenderedRelease,
  allReleases: readonly RenderedRelease[],
  manifests: readonly KubeObject[],
): KubeObject[] {
  return manifests.filter((manifest) => {
    if (releaseName(manifest) !== release.name) return false;
    const owner = allReleases.find(({ objects }) => objects.includes(manifest));
    return owner === undefined || owner === release;
  });
}

/** The revision with this number. Without one, the last revision that worked before this state. */
export async function chooseRollback(
  kubectl: Kubectl,
  name?: string,
  number?: number,
): Promise<Target> {
  const revisions = await findHistory(kubectl, name);
  const revision =
    number === undefined ? await findPrevious(kubectl, revisions) : findRevision(revisions, number);
  const { manifests, file } = revision;
  return {
    release: listReleases(manifests)[0],
    desired: { manifests, file, rollbackTo: revision.number },
  };
}

async function findPrevious(kubectl: Kubectl, revisions: readonly Revision[]): Promise<Revision> {
  const [newest, ...earlier] = [...revisions].reverse();
  // An interrupted rollback continues, instead of going back to what it was leaving.
  if (newest.rollbackTo !== undefined && !newest.isFinished) return newest;
  if (newest.isFinished) {
    // The change to undo may have come from kubectl, which records nothing.
    const before = await readInstalled(kubectl, newest.manifests);
    const after = await dryRun(kubectl, before, newest.manifests);
    if (!isApplied(before, after)) return newest;
  }
  const previous = earlier.find(
    (revision) => revision.isFinished && !isSameState(revision, newest),
  );
  if (previous) return previous;
  throw new CommandError(`${newest.release} has no earlier revision that worked; see history`);
}
