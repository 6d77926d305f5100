import type { Command } from '../command';
import { CommandError } from '../errors';
import { readInput } from '../files';
import { type Kubectl, KubectlError, unless } from '../kube/kubectl';
import { changesFromRunning, type Installed, keptClaimsOf } from '../operations/apply';
import {
  type Changes,
  changesOf,
  Facts,
  isOfRelease,
  keptServiceFields,
  type Manifest,
  pairsOf,
  textOf,
  without,
} from '../operations/diff';
import { onCluster } from '../operations/diff/live-state';
import { findStatefulSets, selectorOf, syncOf } from '../release/discovery';
import { documentsOf, YamlFileError } from '../release/file';

/** Shows what an apply would do. */
export const diff: Command = {
  name: 'diff',
  summary: 'Show what applying manifests would change',
  description:
    'Show what applying manifests would change. Exits with code 0 if a rolling update is enough, or 2 if the change needs extra steps, is impossible, or is risky. For example, renaming a release is risky, because a GitOps sync with pruning deletes the old release.',
  usage: '[options] [old] <new>',
  arguments: {
    '[manifests...]':
      'two manifest files to compare (old, then new), or one file to compare with the cluster',
  },
  options: {
    '--allow-new': 'confirm a first install, which diff cannot tell apart from a renamed release',
  },
  examples: {
    'Compare with the cluster': 'diff redis.k8s.yaml -n shop',
    'Compare two files, as in a pull request': 'diff old.k8s.yaml redis.k8s.yaml',
  },
  run: async (files, options, { kubectl }) => {
    if (files.length < 1 || files.length > 2)
      throw new CommandError('diff needs one or two manifest files');
    const namespace = options.namespace as string | undefined;
    const [first, second] = files.map((file) => manifestsIn(file, namespace));
    const [before, after] = second ? [first, second] : await onCluster(kubectl, first);
    try {
      const installed = second ? [] : await unsettled(kubectl, before, after);
      const changes = second
        ? changesOf(before, after)
        : await changesFromRunning(kubectl, installed, before, after);
      const fresh = installed.filter(({ release }) => changes.added.includes(release.statefulSet));
      const risks = [
        ...removals(changes),
        ...(second ? moves(changes) : await dropped(kubectl, before, after)),
        ...(second ? [] : keptServiceFields(before, first)),
        ...fresh.flatMap(reuse),
        ...(options.allowNew ? [] : await renames(kubectl, fresh, after)),
      ];
      const rolls =
        changes.taken.length + risks.length === 0 &&
        changes.plans.every(({ verdict }) => verdict === 'rolls');
      return { output: textOf(changes, files[files.length - 1], risks), code: rolls ? 0 : 2 };
    } catch (error) {
      if (error instanceof KubectlError) throw error;
      // In a hand-edited file, any field can have the wrong type.
      throw new CommandError(
        `cannot compare these manifests (${(error as Error).message}); check them with kubectl apply --dry-run=server`,
      );
    }
  },
};

const setsIn = (objects: readonly Manifest[]) =>
  objects.filter(({ kind }) => kind === 'StatefulSet');

/** The releases whose StatefulSet does not show what is running: it is missing, or rolling out. */
async function unsettled(kubectl: Kubectl, before: Manifest[], after: Manifest[]) {
  const releases = setsIn(after).map(async (each): Promise<Installed[]> => {
    const set = pairsOf(before, [each])[0]?.before;
    // After a rollback, both revisions are the old one while newer pods still run.
    const { currentRevision, updateRevision, replicas, updatedReplicas } = set?.status ?? {};
    if (set && currentRevision === updateRevision && replicas === updatedReplicas) return [];
    const release = new Facts(each, after);
    const objects = await kubectl
      .in(release.namespace)
      .list(['pods', 'persistentvolumeclaims'], selectorOf(release.name));
    return [{ release, set, objects }];
  });
  return (await Promise.all(releases)).flat();
}

const removals = ({ left, plans }: Changes) =>
  setsIn(left)
    .filter((set) => !plans.some(({ change }) => change.before.statefulSet === set))
    .map(
      ({ metadata }) => `The release ${metadata.name} is removed. A sync with pruning deletes it.`,
    );

/** Manifests without a namespace may be installed in any, so the files can't rule out a move. */
const moves = ({ plans }: Changes) =>
  plans.flatMap(({ change: { before, after } }) =>
    !before.namespace === !after.namespace
      ? []
      : `Only one file sets the namespace of ${after.name} (${before.namespace || after.namespace}). In another namespace, the release would start empty, and a sync with pruning deletes the old one. Add --namespace with the namespace that the other file is applied to.`,
  );

/** The releases that are not in the file, but that a tool syncs together with one that is. */
async function dropped(kubectl: Kubectl, before: Manifest[], after: Manifest[]) {
  const synced = setsIn(before).filter(syncOf);
  if (synced.length === 0) return [];
  const namespaces = [...new Set(synced.map(({ metadata }) => metadata.namespace))];
  const all =
    (await findStatefulSets(kubectl.in(undefined), '--all-namespaces').catch(
      unless('forbidden'),
    )) ?? (await Promise.all(namespaces.map((each) => findStatefulSets(kubectl.in(each))))).flat();
  return without(all, after)
    .filter((set) => synced.some((each) => syncOf(each) === syncOf(set)))
    .map(
      (set) =>
        `The release ${set.metadata.name} in ${set.metadata.namespace} belongs to ${syncOf(set)}, but is not in this file. A sync with pruning deletes it. If it is in another file, compare all files at once: pipe them to \`diff -\`, separated by \`---\`.`,
    );
}

function reuse({ release, objects }: Installed): string[] {
  const names = keptClaimsOf(release, objects).map(({ metadata }) => metadata.name);
  if (names.length === 0) return [];
  return [
    `An earlier install of ${release.name} left ${names.join(', ')}. With other settings than it had, their data can be lost: see docs/how-to/operate.md#uninstall.`,
  ];
}

/** Nothing links a renamed release to its old name, so any release outside the file may be it. */
async function renames(kubectl: Kubectl, fresh: readonly Installed[], after: Manifest[]) {
  if (fresh.length === 0) return [];
  const all = await findStatefulSets(kubectl.in(undefined), '--all-namespaces').catch(
    unless('forbidden'),
  );
  const others = all && without(all, after);
  if (others?.length === 0) return [];
  const names = others?.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`).join(', ');
  return fresh.map(
    ({ release }) =>
      `${release.name} is not installed in ${release.namespace}, and would start empty. If it is a renamed or moved release${names ? ` (the cluster has ${names})` : ''}, a sync with pruning deletes the old one. If it is new, add --allow-new.`,
  );
}

/** The objects in a file that belong to a release. */
export function manifestsIn(
  file: string,
  namespace: string | undefined,
  text = readInput(file),
): Manifest[] {
  const objects = objectsIn(file, text).filter(isOfRelease);
  if (objects.length === 0)
    throw new CommandError(
      `${file} has no release manifests; for a release file, run synth first, or use apply --dry-run`,
    );
  for (const { kind, metadata, spec } of objects) {
    if (typeof kind !== 'string' || typeof metadata.name !== 'string')
      throw new CommandError(`${file}: an object has no kind or no name`);
    if (kind === 'StatefulSet' && spec?.replicas > 1000)
      throw new CommandError(`${file}: ${metadata.name} has ${spec?.replicas} replicas`);
  }
  return objects.map((each) => ({ ...each, metadata: { namespace, ...each.metadata } }));
}

const MANIFESTS = {
  kind: 'a manifest file',
  empty: 'the file has no manifests',
  limit: 50_000_000,
};

export function objectsIn(file: string, text: string): Manifest[] {
  return documentsOf(text, MANIFESTS).flatMap(({ content, fault }) => {
    if (fault) throw new YamlFileError([{ file, ...fault }]);
    const { kind, items } = Object(content);
    return kind === 'List' ? items : [content];
  });
}
