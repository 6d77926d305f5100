import { readFileSync } from 'node:fs';
import { type Command, CommandError } from '../command';
import { type Changes, type Consequence, changesOf, isOfRelease, type Manifest } from '../diff';
import { yaml } from '../release-file';
import { onCluster } from './cluster';

/** Says what an apply would do. */
export const diff: Command = {
  usage: 'diff [OLD] NEW [--namespace NAME]',
  help: [
    'says what an apply of the manifests NEW does: which pods are replaced, what Kubernetes refuses, what is left behind',
    'compares with the manifests OLD, or else with the cluster, in the namespace NAME where the manifests have none',
  ],
  options: { namespace: { type: 'string', short: 'n' } },
  run: (files, { namespace }) => {
    if (files.length < 1 || files.length > 2)
      throw new CommandError('diff needs one or two files of manifests');
    const manifests = files.map(manifestsIn);
    const [before, after] =
      manifests.length === 2 ? manifests : onCluster(manifests[0], namespace as string | undefined);
    const changes = changesOf(before, after);
    return { output: textOf(changes), code: changes.impossible.length > 0 ? 2 : 0 };
  },
};

/** The objects of releases in a file. */
function manifestsIn(file: string): Manifest[] {
  const objects = [
    ...yaml.parseAllDocuments(readFileSync(file === '-' ? 0 : file, 'utf8')),
  ].flatMap((document) => {
    if (document.errors.length > 0)
      throw new CommandError(`${file}: ${document.errors[0].message}`);
    const object = document.toJS();
    return object?.kind === 'List' ? object.items : [object];
  });
  const releases = objects.filter(isOfRelease);
  if (releases.length === 0)
    throw new CommandError(
      `${file} has no object of a release; synth makes manifests of a release file`,
    );
  return releases;
}

/** The text for the terminal: a paragraph for each part that has something. */
function textOf({ impossible, pods, left, others }: Changes): string {
  const parts: [string, readonly Consequence[]][] = [
    ['Does not work:', impossible],
    [impossible.length > 0 ? 'Pods, once this is solved:' : 'Pods:', pods],
    ['Left behind, because an apply deletes nothing:', left],
    ['Other changes:', others],
  ];
  const paragraphs = parts.flatMap(([title, list]) =>
    list.length === 0 ? [] : [[title, ...list.flatMap(linesOf)].join('\n')],
  );
  return paragraphs.length === 0 ? 'No change for any release.\n' : `${paragraphs.join('\n\n')}\n`;
}

function linesOf({ what, advice }: Consequence): string[] {
  return [`  ${what}`, ...(advice === undefined ? [] : [`      ${advice}`])];
}
