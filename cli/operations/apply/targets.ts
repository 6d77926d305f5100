// Reads the releases that `apply` is to install.

import { filterUnapplied, listClients } from '../../changes';
import { guide } from '../../command-lines';
import { CommandError, NeedsAttentionError } from '../../errors';
import {
  type Kubectl,
  type KubeObject,
  qualifiedTitle,
  releaseName,
  subtractObjects,
} from '../../kube';
import { type Manifests, readManifests } from '../../manifests';
import { BROKEN_URL_PAGE, listReleases, type RenderedRelease, readBrokenUrls } from '../../release';
import type { Session } from '../../session';
import { findClients } from './clients';
import {
  findCreatableObjects,
  listUnmetNeeds,
  type OwnObjects,
  selectOwnObjects,
} from './own-objects';
import { adviseApplySkipped, checkSkippedObjects } from './skipped';

/** One release to apply. */
export interface Target {
  readonly release: RenderedRelease;
  readonly manifests: readonly KubeObject[];
  readonly ownObjects: OwnObjects;
}

/** What `apply` makes of a release file or of manifests. */
export interface Targets {
  readonly targets: readonly Target[];
  /** What is left to do for the user's own objects, such as applying those that are skipped. */
  readonly remaining: readonly string[];
}

/** @param force whether to go on although a workload would get a broken URL */
export async function readTargets(
  file: string,
  force: boolean,
  { kubectl, terminal }: Session,
): Promise<Targets> {
  const { namespace } = await kubectl.target();
  const input = await readManifests(file, kubectl.flags.namespace, { namespace });
  terminal.warn(...input.warnings);
  const releases = listReleases(input.manifests);
  if (releases.length === 0) throw new CommandError(`${file} contains no release StatefulSet`);
  if (!force) await checkUrls(kubectl, input);
  const creatable = await findCreatableObjects(kubectl, input.others, releases);
  const clients = await findClients(kubectl, input, releases);
  const handled = [...creatable, ...clients.flatMap(({ objects }) => objects)];
  const others = subtractObjects(input.others, handled);
  for (const release of releases) await checkSkippedObjects(kubectl, input, others, release);
  const targets = releases.map((release) => ({
    release,
    manifests: selectManifests(release, releases, input.manifests),
    ownObjects: selectOwnObjects(release, releases, creatable, clients),
  }));
  const unapplied = await filterUnapplied(kubectl, others);
  const needs = await listUnmetNeeds(kubectl, creatable, releases);
  if (unapplied.length === 0) return { targets, remaining: needs };
  const skipped = unapplied.map(qualifiedTitle).join(', ');
  terminal.info(`Skipping ${skipped}: this command updates only releases and connections.`);
  const advice = adviseApplySkipped(input, releases[0]);
  return { targets, remaining: [...needs, `Apply ${skipped}, which this command skips${advice}`] };
}

async function checkUrls(kubectl: Kubectl, input: Manifests): Promise<void> {
  const [brokenUrl] = await readBrokenUrls(kubectl, listClients(input), input.others);
  if (brokenUrl === undefined) return;
  throw new NeedsAttentionError(
    `nothing was changed, because ${brokenUrl}. See ${guide(BROKEN_URL_PAGE)}`,
  );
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
    const owner = allReleases.find((candidate) => candidate.owns(manifest));
    return owner === undefined || owner === release;
  });
}
