// Reads the releases that `apply` is to install.

import { CommandError } from '../../errors';
import { type Kubectl, type KubeObject, releaseName } from '../../kube';
import { listReleases, type RenderedRelease } from '../../release';
import type { Session } from '../../session';
import { filterUnapplied, listTitles, readManifests } from '../diff';
import { applySkippedCommand, checkSkippedObjects } from './skipped';

/** One release to apply. */
export interface Target {
  readonly release: RenderedRelease;
  readonly manifests: readonly KubeObject[];
}

/** What `apply` makes of a release file or of manifests. */
export interface Targets {
  readonly targets: readonly Target[];
  /** Tells the user to apply the objects that belong to no release, unless they are up to date. */
  readonly remaining: readonly string[];
}

export async function readTargets(file: string, { kubectl, terminal }: Session): Promise<Targets> {
  const { namespace } = await kubectl.target();
  const input = await readManifests(file, namespace);
  terminal.warn(...input.warnings);
  const releases = listReleases(input.manifests);
  if (releases.length === 0) throw new CommandError(`${file} contains no release StatefulSet`);
  for (const release of releases) {
    checkNamespace(kubectl, release);
    await checkSkippedObjects(kubectl, input, release);
  }
  const targets = releases.map((release) => ({
    release,
    manifests: selectManifests(release, releases, input.manifests),
  }));
  const unapplied = await filterUnapplied(kubectl, input.others);
  if (unapplied.length === 0) return { targets, remaining: [] };
  const skipped = listTitles(unapplied);
  terminal.info(`Skipping ${skipped}: this command applies only releases.`);
  const command = applySkippedCommand(input, releases[0]);
  return { targets, remaining: [`Apply ${skipped}, which this command skips: ${command}`] };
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
