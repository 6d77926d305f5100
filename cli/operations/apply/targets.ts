import { CommandError } from '../../errors';
import { filterKind, isOfRelease, type Kubectl, type KubeObject, releaseName } from '../../kube';
import { listReleases, type RenderedRelease } from '../../release';
import type { Session } from '../../session';
import { counted } from '../../terminal';
import { dryRun, readInstalled, readManifests } from '../diff';
import { type Desired, findHistory, findRevision, isSameState, type Revision } from '../history';
import { isApplied } from './plan';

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
  const releases = await splitByRelease(kubectl, manifests, others);
  if (releases.length === 0) throw new CommandError(`${file} contains no release StatefulSet`);
  return releases.map(({ release, manifests: own }, index) => ({
    release,
    desired: { manifests: own, file: sources[index] },
  }));
}

/** The revision with this number, or else the one that a rollback means. */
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
    if (!isApplied(before, await dryRun(kubectl, before, newest.manifests))) return newest;
  }
  const previous = earlier.find((each) => each.isFinished && !isSameState(each, newest));
  if (previous) return previous;
  throw new CommandError(`${newest.release} has no earlier revision that worked; see history`);
}

/**
 * Splits the manifests of a file by release.
 *
 * @param skipped the file's objects that belong to no release
 * @throws CommandError if a release is in another namespace than the one that the user gave, or
 * seems to rely on a skipped NetworkPolicy
 */
async function splitByRelease(
  kubectl: Kubectl,
  manifests: readonly KubeObject[],
  skipped: readonly KubeObject[],
) {
  const releases = listReleases(manifests);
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
