import { readFileSync } from 'node:fs';
import { type Command, CommandError } from '../command';
import { changesOf, isOfRelease, type Manifest, textOf } from '../diff';
import { documentsOf, YamlFileError } from '../release-file';
import { liveChanges, onCluster } from './cluster';

/** Shows what an apply would do. */
export const diff: Command = {
  name: 'diff',
  summary: 'Show what applying manifests would change',
  description:
    'Show what applying manifests would change. Exits with code 0 if a rolling update is enough, or 2 if the change needs steps or is impossible.',
  usage: '[options] [old] <new>',
  arguments: {
    '[manifests...]': 'output files from synth; a single file is compared with the cluster',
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
      const changes = second ? changesOf(before, after) : await liveChanges(kubectl, before, after);
      const rolls =
        changes.taken.length === 0 && changes.plans.every(({ verdict }) => verdict === 'rolls');
      return { output: textOf(changes, files[files.length - 1]), code: rolls ? 0 : 2 };
    } catch (error) {
      // In a hand-edited file, any field can have the wrong type.
      throw new CommandError(
        `cannot compare these manifests (${(error as Error).message}); check them with kubectl apply --dry-run=server`,
      );
    }
  },
};

/** The objects in a file that belong to a release. */
export function manifestsIn(
  file: string,
  namespace: string | undefined,
  text = readFileSync(file === '-' ? 0 : file, 'utf8'),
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
