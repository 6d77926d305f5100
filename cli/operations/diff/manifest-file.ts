// The input of `diff` and `apply`: manifests or release files, in one file or in a directory.

import { readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { App } from 'cdk8s';
import { CommandError } from '../../errors';
import { readInput } from '../../files';
import {
  checkIdentity,
  findPodSpec,
  hasReleaseLabel,
  type KubeObject,
  objectTitle,
} from '../../kube';
import { parseDocuments, readReleases, YamlFileError } from '../../release-file';

/** How the YAML parser names a manifest file in its errors, and how large one may be. */
const MANIFEST_FORMAT = {
  kind: 'a manifest file',
  emptyMessage: 'the file has no manifests',
  maxLength: 50_000_000,
};

/** A line that only manifests have: `apiVersion: v1` in YAML, or `{ "apiVersion": "v1"` in JSON. */
const API_VERSION_LINE = /^apiVersion:|^\s*\{?\s*"apiVersion":/m;

/** The files that `kubectl apply` reads from a directory. */
const MANIFEST_EXTENSION = /\.(yaml|yml|json)$/;

/** The file that cdk8s writes beside the manifests with `recordConstructMetadata`. */
const CONSTRUCT_METADATA = 'construct-metadata.json';

interface InputFile {
  readonly path: string;
  readonly text: string;
}

/** What a file or a directory declares. */
export interface Manifests {
  readonly path: string;
  /** The objects that belong to a release. They lack the fields that the API server fills in. */
  readonly manifests: KubeObject[];
  /** All other objects, as they are in the file. `apply` skips them. */
  readonly others: KubeObject[];
  /** The workloads among the other objects, with the default namespace. */
  readonly applications: KubeObject[];
  /** `kubectl apply` and `apply` refuse `--namespace` if an object is in another namespace. */
  readonly spansNamespaces: boolean;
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
 * @param namespace for the manifests that do not set one
 */
export async function readManifests(
  path: string,
  namespace: string | undefined,
): Promise<Manifests> {
  const files = isDirectory(path)
    ? await readDirectory(path)
    : [{ path, text: await readInput(path) }];
  if (files.some(hasManifests)) {
    const objects = parseFiles(files);
    return { ...splitObjects(path, objects, namespace), isReleaseFile: false, warnings: [] };
  }

  const app = new App();
  const releases = files.flatMap((file) => readReleases(file.text, file.path, app));
  const objects = app.charts.flatMap((chart) => chart.toJson());
  return {
    ...splitObjects(path, objects, namespace),
    isReleaseFile: true,
    warnings: releases.flatMap((release) => release.warnings),
  };
}

const hasManifests = ({ text }: InputFile) => API_VERSION_LINE.test(text);

/** @throws CommandError unless the directory has only manifests, or only release files */
async function readDirectory(directory: string): Promise<InputFile[]> {
  const reads = listFiles(directory).map(async (path) => ({ path, text: await readInput(path) }));
  // cdk8s writes an empty file for a chart that has only nested charts.
  const files = (await Promise.all(reads)).filter(({ text }) => text.trim() !== '');
  if (files.length === 0) throw new CommandError(`${directory} has no YAML or JSON files`);
  if (files.some(({ path }) => basename(path) === 'Chart.yaml'))
    throw new CommandError(`${directory} has a Helm chart; render it with helm template first`);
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

/** Puts `redis-shard2` before `redis-shard10`. */
const compareNames = (left: string, right: string) =>
  left.localeCompare(right, 'en', { numeric: true });

function parseFiles(files: readonly InputFile[]): KubeObject[] {
  const parsed = files.map((file) => ({ path: file.path, objects: parseObjects(file) }));
  checkDeclaredOnce(parsed);
  const objects = parsed.flatMap((file) => file.objects);
  const isFilePerObject = parsed.every((file) => file.objects.length === 1);
  return isFilePerObject ? putWorkloadsLast(objects) : objects;
}

function parseObjects({ path, text }: InputFile): KubeObject[] {
  const objects = parseDocuments(text, MANIFEST_FORMAT).flatMap(
    ({ content, fault }): KubeObject[] => {
      if (fault) throw new YamlFileError([{ file: path, ...fault }]);
      // `Object()` turns the null of an empty document into `{}`.
      const { kind, items } = Object(content);
      return kind === 'List' ? items : [content as KubeObject];
    },
  );
  const isNamed = (object: KubeObject | null) =>
    typeof object?.kind === 'string' && typeof object.metadata?.name === 'string';
  if (!objects.filter(hasReleaseLabel).every(isNamed))
    throw new CommandError(`${path}: an object has no kind or no name`);
  for (const object of objects) checkIdentity(object);
  // Drop what kubectl could not apply either, such as an empty document.
  return objects.filter(isNamed);
}

/** @throws CommandError if two files declare the same object of a release */
function checkDeclaredOnce(files: readonly { path: string; objects: KubeObject[] }[]): void {
  const declaredIn = new Map<string, string>();
  for (const { path, objects } of files) {
    for (const object of objects.filter(hasReleaseLabel)) {
      const key = `${object.metadata.namespace} ${objectTitle(object)}`;
      const earlierPath = declaredIn.get(key);
      if (earlierPath !== undefined && earlierPath !== path)
        throw new CommandError(
          `${earlierPath} and ${path} both have the ${objectTitle(object)}; delete the file ` +
            'that is outdated',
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

/** Separates the objects of releases from all others, and gives them the default namespace. */
function splitObjects(path: string, objects: readonly KubeObject[], namespace: string | undefined) {
  // The object's own namespace, if it has one, replaces the default.
  const withNamespace = <T extends KubeObject>(object: T): T => ({
    ...object,
    metadata: Object.assign({ namespace }, object.metadata),
  });
  const manifests = objects.filter(hasReleaseLabel).map(withNamespace);
  if (manifests.length === 0) throw new CommandError(`${path} has no manifests of a release`);
  const givenOthers = objects.filter((object) => !hasReleaseLabel(object));
  const namespaces = [...manifests, ...givenOthers].map(({ metadata }) => metadata.namespace);
  const others = givenOthers.map(withNamespace);
  return {
    path,
    manifests,
    others,
    // A Pod's variables can't change: the API server rejects that.
    applications: others.filter((object) => object.kind !== 'Pod' && findPodSpec(object)),
    spansNamespaces: new Set(namespaces.filter(Boolean)).size > 1,
  };
}
