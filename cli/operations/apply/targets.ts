// What `apply` and `rollback` are to install: the releases of a file, or an earlier revision.

import { CommandError } from '../../errors';
import { type Kubectl, type KubeObject, releaseName } from '../../kube';
import { listReleases, type RenderedRelease } from '../../release';
import type { Session } from '../../session';
import { counted } from '../../terminal';
import { dryRun, readInstalled, readManifests } from '../diff';
import { type Desired, findHistory, findRevision, isSameState, type Revision } from '../history';
import { isApplied } from './observation';
import { checkSkippedObjects } from './skipped';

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
    await checkSkippedObjects(kubectl, file, release, others);
  }
  return releases.map((release, index) => ({
    release,
    desired: { manifests: selectManifests(release, releases, manifests), file: sources[index] },
  }));
}

/** @throws CommandError if the release's namespace differs from `--namespace` */
function checkNamespace(kubectl: Kubectl, { namespace }: RenderedRelease): void {
  const given = kubectl.flags.namespace;
  if (given && namespace !== given)
    throw new CommandError(`the file sets the namespace ${namespace}, but --namespace is ${given}`);
}

/**
 * The manifests of one release. They are selected by its label in all namespaces, because an object
 * such as a ServiceMonitor can be in another one. But a file may have a release `redis` in both
 * `staging` and `prod`, so the objects that belong to the other release are left out.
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

/** The revision to roll back to. By default, the last one that worked before the current state. */
export async function chooseRollback(
  kubectl: Kubectl,
  name?: string,
  revisionNumber?: number,
): Promise<Target> {
  const revisions = await findHistory(kubectl, name);
  const revision =
    revisionNumber === undefined
      ? await findPrevious(kubectl, revisions)
      : findRevision(revisions, revisionNumber);
  const { manifests, file } = revision;
  return {
    release: listReleases(manifests)[0],
    desired: { manifests, file, rollbackTo: revision.number },
  };
}

async function findPrevious(kubectl: Kubectl, revisions: readonly Revision[]): Promise<Revision> {
  const [newest, ...earlier] = [...revisions].reverse();
  // If the last rollback was interrupted, finish it instead of undoing it.
  if (newest.rollbackTo !== undefined && !newest.isFinished) return newest;
  if (newest.isFinished) {
    // If the cluster differs from the newest revision, someone has changed it since, as with
    // `kubectl edit`. That change is not in the history, so applying the newest revision undoes it.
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
