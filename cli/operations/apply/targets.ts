// Reads the releases that `apply` is to install.

import { CommandError } from '../../errors';
import { type Kubectl, type KubeObject, releaseName } from '../../kube';
import { listReleases, type RenderedRelease } from '../../release';
import type { Session } from '../../session';
import { counted } from '../../terminal';
import { readManifests } from '../diff';
import { checkSkippedObjects } from './skipped';

/** One release to apply. */
export interface Target {
  readonly release: RenderedRelease;
  readonly manifests: readonly KubeObject[];
}

/** The releases in a release file or in manifests. */
export async function readTargets(file: string, { kubectl, terminal }: Session): Promise<Target[]> {
  const { namespace } = await kubectl.target();
  const { manifests, others, warnings } = await readManifests(file, namespace);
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
  return releases.map((release) => ({
    release,
    manifests: selectManifests(release, releases, manifests),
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
