// The input of `diff` and `apply`: manifests or release files, in one file or in a directory.

import { readdirSync, statSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { App } from 'cdk8s';
import { CommandError } from '../errors';
import { readInput } from '../files';
import {
  checkIdentity,
  compareNames,
  filterKind,
  findPodSpec,
  firstStatefulSets,
  hasReleaseLabel,
  type KubeObject,
  objectTitle,
  qualifiedTitle,
  type StatefulSet,
} from '../kube';
import {
  expandLists,
  isMap,
  MANIFEST_FILE,
  parseDocuments,
  readReleases,
  renderObjects,
  YamlFileError,
} from '../release-file';
import { printable } from '../untrusted-text';
import { checkNewConfigMaps } from './hashed-config-maps';
import { checkHasConfigMaps, checkNotLive, restoreManifests } from './live-objects';

/** The files that `kubectl apply` reads from a directory. */
const MANIFEST_EXTENSION = /\.(yaml|yml|json)$/;

/** The source code of a cdk8s app. */
const CODE_EXTENSION = /\.(ts|js|py|go|java)$/;

/** The file that cdk8s writes beside the manifests with `recordConstructMetadata`. */
const CONSTRUCT_METADATA = 'construct-metadata.json';

interface InputFile {
  readonly path: string;
  readonly text: string;
  /** The file's documents, with the items of each List. Undefined for a release file. */
  readonly documents?: readonly unknown[];
}

interface ParsedFile {
  readonly path: string;
  readonly objects: readonly KubeObject[];
}

/** What a file or a directory declares. Objects that set no namespace have the default one. */
export interface Manifests {
  readonly path: string;
  readonly files: readonly ParsedFile[];
  /** The objects that belong to a release. They lack the fields that the API server fills in. */
  readonly manifests: KubeObject[];
  /** All other objects. `apply` may create them, but never updates them. */
  readonly others: KubeObject[];
  /** The workloads among the other objects. */
  readonly applications: KubeObject[];
  /** Whether the manifests were rendered from release files. */
  readonly isReleaseFile: boolean;
  readonly warnings: string[];
}

export function isDirectory(path: string): boolean {
  return path !== '-' && statSync(path).isDirectory();
}

/**
 * Reads manifests, or release files, which it renders.
 *
 * @param path a file, `-` for standard input, or a directory, which is read recursively
 * @param flag the value of `--namespace`
 * @param options.namespace for the manifests that do not set one
 * @param options.isOld whether this is the earlier state, which may be the output of `kubectl get`
 * @throws CommandError if a release is in another namespace than the flag says
 */
export async function readManifests(
  path: string,
  flag: string | undefined,
  { namespace = flag, isOld = false }: { namespace?: string; isOld?: boolean } = {},
): Promise<Manifests> {
  const texts = isDirectory(path) ? await readDirectory(path) : [await readFile(path)];
  const isReleaseFile = !texts.some(hasManifests);
  const app = new App();
  const parsed = texts.map((file) =>
    isReleaseFile
      ? renderFile(file, app)
      : { ...file, objects: parseObjects(file, isOld), warnings: [] },
  );
  const files = parsed.map((file) => withNamespace(file, namespace));
  checkDeclaredOnce(files);
  if (flag) checkNamespace(files, flag);
  const warnings = parsed.flatMap((file) => file.warnings);
  const input = splitObjects(path, files);
  if (isOld) checkHasConfigMaps(path, input.manifests);
  else checkNewConfigMaps(path, input.manifests);
  return { ...input, isReleaseFile, warnings };
}

/** The part of an input that is in one of its files or directories. */
export function selectPath(input: Manifests, path: string): Manifests {
  const files = input.files.filter((file) => !relative(path, file.path).startsWith('..'));
  return { ...input, ...splitObjects(path, files) };
}

async function readFile(path: string): Promise<InputFile> {
  if (CODE_EXTENSION.test(path))
    throw new CommandError(`${path} is source code; run cdk8s synth, and specify its output`);
  const text = await readInput(path, MANIFEST_FILE.maxLength);
  if (text === '') throw new CommandError(`${path === '-' ? 'standard input' : path} is empty`);
  return parseFile(path, text);
}

/** A file has manifests if one of its documents has an `apiVersion`, which no release has. */
function parseFile(path: string, text: string): InputFile {
  // This spares a release file the parser's second run, and the higher limit of manifests.
  if (!text.includes('apiVersion')) return { path, text };
  const contents = parseDocuments(text, MANIFEST_FILE).map(({ content, fault }) => {
    if (fault) throw new YamlFileError([{ file: path, ...fault }]);
    return content;
  });
  const isManifest = (content: unknown) => isMap(content) && 'apiVersion' in content;
  return { path, text, documents: contents.some(isManifest) ? expandLists(contents) : undefined };
}

function renderFile({ path, text }: InputFile, app: App) {
  const releases = readReleases(text, path, app);
  const objects = releases.flatMap(({ redis }) => renderObjects<KubeObject>(redis));
  return { path, objects, warnings: releases.flatMap(({ warnings }) => warnings) };
}

const hasManifests = ({ documents }: InputFile) => documents !== undefined;

/** @throws CommandError unless the directory has only manifests, or only release files */
async function readDirectory(directory: string): Promise<InputFile[]> {
  const paths = listFiles(directory);
  if (paths.some((path) => basename(path) === 'Chart.yaml'))
    throw new CommandError(`${directory} has a Helm chart; render it with helm template first`);
  const files: InputFile[] = [];
  for (const path of paths) {
    const text = await readInput(path, MANIFEST_FILE.maxLength);
    // cdk8s writes an empty file for a chart that has only nested charts.
    if (text.trim() !== '') files.push(parseFile(path, text));
  }
  if (files.length === 0) throw new CommandError(`${directory} has no YAML or JSON files`);
  const manifestFile = files.find(hasManifests);
  const otherFile = files.find((file) => !hasManifests(file));
  if (manifestFile && otherFile)
    throw new CommandError(
      `${manifestFile.path} has manifests, but ${otherFile.path} does not; specify one file, or ` +
        'a directory with only manifests, such as the output of cdk8s synth',
    );
  return files;
}

/** Sorted by name, because cdk8s numbers the files so that a chart follows its dependencies. */
function listFiles(directory: string): string[] {
  const entries = readdirSync(directory, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
    .sort((left, right) => compareNames(left.name, right.name));
  const files: string[] = [];
  for (const entry of entries) {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) files.push(...listFiles(path));
    else if (MANIFEST_EXTENSION.test(entry.name) && entry.name !== CONSTRUCT_METADATA)
      files.push(path);
  }
  return files;
}

function parseObjects({ path, documents = [] }: InputFile, isOld: boolean): KubeObject[] {
  const objects = documents.filter(isMap) as unknown as KubeObject[];
  const isNamed = (object: KubeObject) =>
    typeof object.kind === 'string' && typeof object.metadata?.name === 'string';
  if (!objects.filter(hasReleaseLabel).every(isNamed))
    throw new CommandError(`${path}: an object has no kind or no name`);
  // Drop what kubectl could not apply either.
  const named = objects.filter(isNamed);
  const declared = isOld ? restoreManifests(path, named) : named;
  checkNotLive(path, declared);
  for (const object of declared) checkIdentity(object);
  for (const set of filterKind(declared.filter(hasReleaseLabel), 'StatefulSet'))
    checkReplicas(path, set);
  return declared;
}

/** A template or a patch easily writes `"3"`, which would look like another number of members. */
function checkReplicas(path: string, set: StatefulSet): void {
  const replicas = set.spec?.replicas ?? 1;
  if (Number.isInteger(replicas)) return;
  throw new CommandError(
    printable(
      `${path}: spec.replicas of the ${objectTitle(set)} is ${JSON.stringify(replicas)}, which ` +
        'Kubernetes rejects; write a whole number, without quotes',
    ),
  );
}

/** @throws CommandError if two files declare the same object of a release */
function checkDeclaredOnce(files: readonly ParsedFile[]): void {
  const declaredIn = new Map<string, string>();
  for (const { path, objects } of files) {
    for (const object of objects.filter(hasReleaseLabel)) {
      const key = qualifiedTitle(object);
      const earlierPath = declaredIn.get(key);
      if (earlierPath !== undefined && earlierPath !== path)
        throw new CommandError(
          `${earlierPath} and ${path} both have the ${key}; specify only one of the files`,
        );
      declaredIn.set(key, path);
    }
  }
}

/**
 * Synth puts the workloads last, because a container gets environment variables only for the
 * Services that exist when it starts. With one file per object, that order must be restored.
 */
function putWorkloadsLast(objects: readonly KubeObject[]): KubeObject[] {
  const hasPods = (object: KubeObject) => findPodSpec(object) !== undefined;
  const byName = [...objects].sort((a, b) => compareNames(a.metadata.name, b.metadata.name));
  return [...byName.filter((object) => !hasPods(object)), ...byName.filter(hasPods)];
}

function checkNamespace(files: readonly ParsedFile[], flag: string): void {
  for (const { path, objects } of files) {
    const sets = firstStatefulSets(objects.filter(hasReleaseLabel));
    const outside = sets.find(({ metadata }) => metadata.namespace !== flag);
    if (outside === undefined) continue;
    throw new CommandError(
      `${path} sets the namespace ${outside.metadata.namespace}, but --namespace is ${flag}; ` +
        'specify a file with only that namespace, or remove the flag',
    );
  }
}

function withNamespace({ path, objects }: ParsedFile, namespace: string | undefined): ParsedFile {
  // The object's own namespace, if it has one, replaces the default.
  const withDefault = <T extends KubeObject>(object: T): T => ({
    ...object,
    metadata: Object.assign({ namespace }, object.metadata),
  });
  return { path, objects: objects.map(withDefault) };
}

/** Separates the objects of releases from all others. */
function splitObjects(path: string, files: readonly ParsedFile[]) {
  const all = files.flatMap((file) => file.objects);
  const isFilePerObject = files.every((file) => file.objects.length === 1);
  const objects = isFilePerObject ? putWorkloadsLast(all) : all;
  const manifests = objects.filter(hasReleaseLabel);
  if (manifests.length === 0) throw new CommandError(`${path} has no manifests of a release`);
  const others = objects.filter((object) => !hasReleaseLabel(object));
  // A Pod's variables can't change: the API server rejects that.
  const applications = others.filter((object) => object.kind !== 'Pod' && findPodSpec(object));
  return { path, files, manifests, others, applications };
}
