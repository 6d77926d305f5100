// How to apply one release of an input that has more, such as both staging and production.

import { dirname } from 'node:path';
import { needsServerSideApply, RELEASE_LABEL } from '../../lib/internal';
import { cliCommand, commandLine, kubectlLine, targetFlags } from '../command-lines';
import { type KubeObject, releaseName, SERVER_SIDE } from '../kube';
import type { RenderedRelease } from '../release';
import { isDirectory, type Manifests, selectPath } from './files';

/** What a `kubectl apply` reads. */
export interface Scope extends Pick<Manifests, 'path' | 'isReleaseFile' | 'manifests' | 'others'> {
  /** The label selector, if the path has more than these objects. */
  readonly selector?: string;
}

/** Whether all of the user's own objects are in the release's namespace. */
export const staysInNamespace = ({ others }: Manifests, { namespace }: RenderedRelease) =>
  others.every(({ metadata }) => (metadata.namespace ?? namespace) === namespace);

/** Whether an input has nothing but these releases, and the user's objects in their namespace. */
const hasOnly = (input: Manifests, releases: readonly RenderedRelease[]) =>
  input.manifests.every((object) => releases.some((release) => release.owns(object))) &&
  staysInNamespace(input, releases[0]);

/**
 * The part of the input that applies this release, and no other environment. Undefined if it shares
 * its file with a release of the same name, because kubectl can select by label, but not by namespace.
 *
 * @param plainReleases those for which a plain apply is enough, and which can therefore share one
 * @param separate the user's objects that have a step of their own
 */
export function findScope(
  input: Manifests,
  release: RenderedRelease,
  plainReleases: readonly RenderedRelease[],
  separate: readonly KubeObject[],
): Scope | undefined {
  const isWhole = (part: Manifests, releases: readonly RenderedRelease[]) =>
    hasOnly(part, releases) && !part.others.some((object) => separate.includes(object));
  if (isWhole(input, [release])) return input;
  const path = findPath(input, release);
  // In a command, a file name must not look like a flag.
  const part = selectPath(input, path.startsWith('-') && path !== '-' ? `./${path}` : path);
  const appliedTogether = plainReleases.includes(release)
    ? plainReleases.filter(({ namespace }) => namespace === release.namespace)
    : [release];
  if (isWhole(part, appliedTogether)) return part;
  const manifests = part.manifests.filter((object) => releaseName(object) === release.name);
  if (!manifests.every((object) => release.owns(object))) return undefined;
  return { ...part, manifests, others: [], selector: `${RELEASE_LABEL}=${release.name}` };
}

/** The file, or else the directory, that has all objects of a release. */
function findPath({ path, files }: Manifests, release: RenderedRelease): string {
  const ownFiles = files.filter(({ objects }) => objects.some((object) => release.owns(object)));
  if (ownFiles.length === 1) return ownFiles[0].path;
  const [directory, ...more] = new Set(ownFiles.map((file) => dirname(file.path)));
  return more.length === 0 ? directory : path;
}

export const spansNamespaces = (objects: readonly KubeObject[]) =>
  new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? [])).size > 1;

/** kubectl refuses --namespace if an object is in another one. */
const findNamespace = ({ manifests, others }: Scope, releaseNamespace: string | undefined) =>
  spansNamespaces([...manifests, ...others]) ? undefined : releaseNamespace;

function listSourceFlags({ path, isReleaseFile, selector }: Scope): string[] {
  const files = isReleaseFile ? ['-f', '-'] : [...(isDirectory(path) ? ['-R'] : []), '-f', path];
  return selector ? ['-l', selector, ...files] : files;
}

export function formatKubectlApply(
  scope: Scope,
  releaseNamespace: string | undefined,
  flags: readonly string[] = [],
): string {
  const mode = scope.manifests.some(needsServerSideApply) ? SERVER_SIDE : flags;
  const namespace = findNamespace(scope, releaseNamespace);
  const apply = kubectlLine(namespace, 'apply', ...mode, ...listSourceFlags(scope));
  return scope.isReleaseFile ? `${cliCommand(undefined, 'synth', scope.path)} | ${apply}` : apply;
}

/** Calls a function of changes/steps.sh with the flags with which kubectl reads a scope. */
export const formatScopeCall = (
  words: readonly string[],
  scope: Scope,
  releaseNamespace: string | undefined,
): string =>
  commandLine(
    ...words,
    ...targetFlags(findNamespace(scope, releaseNamespace)),
    ...listSourceFlags(scope),
  );

/** The user's own objects in a path, and no release. */
export const scopeOfOthers = (path: string): Scope => ({
  path,
  isReleaseFile: false,
  manifests: [],
  others: [],
  selector: `!${RELEASE_LABEL}`,
});
