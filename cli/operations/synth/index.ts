import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { App } from 'cdk8s';
import { CommandError } from '../../errors';
import { readInput } from '../../files';
import {
  type FileRelease,
  formatManifests,
  type Problem,
  RELEASE_FILE,
  readReleases,
  YamlFileError,
} from '../../release-file';

/** Whether a file is YAML, but not the output of cdk8s, which ends with `.k8s.yaml`. */
const isReleaseFile = (name: string) => /\.ya?ml$/.test(name) && !/\.k8s\.ya?ml$/.test(name);

/** The file itself, or the release files in a folder. */
export function listReleaseFiles(path: string): string[] {
  if (path === '-' || !statSync(path).isDirectory()) return [path];
  const files = readdirSync(path).filter(isReleaseFile);
  if (files.length === 0)
    throw new CommandError(`${path} has no release file (*.yaml, other than *.k8s.yaml)`);
  return files.sort().map((name) => join(path, name));
}

/**
 * Renders release files to one YAML text with all their manifests.
 *
 * @param outdir where the manifests will be saved. If that is the templates folder of a Helm chart,
 *   they are escaped for Helm.
 * @throws YamlFileError with the problems of all files
 */
export async function renderReleaseFiles(files: readonly string[], outdir: string) {
  const app = new App({ outdir });
  const problems: Problem[] = [];
  const releases: FileRelease[] = [];
  for (const file of files) {
    try {
      const text = await readInput(file, RELEASE_FILE.maxLength);
      releases.push(...readReleases(text, file, app));
    } catch (error) {
      if (!(error instanceof YamlFileError)) throw error;
      problems.push(...error.problems);
    }
  }
  if (problems.length > 0) throw new YamlFileError(problems);
  return {
    manifests: formatManifests(app),
    warnings: releases.flatMap((release) => release.warnings),
  };
}
