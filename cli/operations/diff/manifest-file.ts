import { App } from 'cdk8s';
import { CommandError } from '../../errors';
import { readInput } from '../../files';
import { isOfRelease, type KubeObject } from '../../kube';
import { parseDocuments, readReleases, YamlFileError } from '../../release-file';

const WORDS = { kind: 'a manifest file', empty: 'the file has no manifests', limit: 50_000_000 };

/**
 * Reads manifests, or a release file, which it renders.
 *
 * @returns also the YAML of each release of a release file, in the order of the manifests
 */
export function readManifests(file: string, namespace: string | undefined) {
  const text = readInput(file);
  if (/^apiVersion:|^\s*\{?\s*"apiVersion":/m.test(text))
    return { ...parseManifests(file, text, namespace), sources: [], warnings: [] };
  const app = new App();
  const warnings = readReleases(text, file, app).flatMap((release) => release.warnings);
  const documents = parseDocuments(text);
  const sources =
    documents.length === 1 ? [text] : documents.map(({ range }) => text.slice(...(range ?? [])));
  return { ...parseManifests(file, app.synthYaml(), namespace), sources, warnings };
}

/**
 * Parses a file into the objects that belong to a release, and all others. The manifests lack the
 * fields that the API server fills in.
 *
 * @param namespace for the manifests that do not set one
 */
function parseManifests(file: string, text: string, namespace: string | undefined) {
  const objects = parseDocuments(text, WORDS).flatMap(({ content, fault }): KubeObject[] => {
    if (fault) throw new YamlFileError([{ file, ...fault }]);
    const { kind, items } = Object(content);
    return kind === 'List' ? items : [content as KubeObject];
  });
  const manifests = objects.filter(isOfRelease).map((each) => {
    const { name } = each.metadata;
    if (typeof each.kind !== 'string' || typeof name !== 'string')
      throw new CommandError(`${file}: an object has no kind or no name`);
    if (each.kind === 'StatefulSet' && each.spec?.replicas > 1000)
      throw new CommandError(`${file}: ${name} has ${each.spec.replicas} replicas`);
    return { ...each, metadata: Object.assign({ namespace }, each.metadata) } as KubeObject;
  });
  if (manifests.length === 0) throw new CommandError(`${file} has no manifests of a release`);
  return { manifests, others: objects.filter((each) => each && !isOfRelease(each)) };
}
