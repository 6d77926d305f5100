import { readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { App } from 'cdk8s';
import type { Command } from '../command';
import { CommandError } from '../errors';
import { readInput, writeOutput } from '../files';
import { type Problem, readReleases, YamlFileError } from '../release/file';

/** Renders release files to manifests. */
export const synth: Command = {
  name: 'synth',
  summary: 'Render release files to Kubernetes manifests',
  description: 'Render release files to plain manifests, for kubectl apply or GitOps.',
  usage: '[options] <file...>',
  arguments: { '[file...]': 'a release file, a folder of them, or - for standard input' },
  options: { '-o, --output <file>': 'write to this file instead of stdout' },
  examples: { 'Render a release for Git': 'synth release.yaml --output redis.k8s.yaml' },
  run: async (files, { output }) => {
    if (files.length === 0)
      throw new CommandError('synth needs a release file; npx cdk8s-redis-ha init creates one');
    const inputs = files.flatMap(releaseFiles);
    const manifests = manifestsOf(inputs, dirname(String(output ?? '.')));
    if (output === undefined) return { output: manifests };
    writeOutput(String(output), manifests, {
      inputs,
      replaces: (text) => /^apiVersion:/m.test(text),
    });
    return {};
  },
};

/** The file itself, or the release files in a folder. */
export function releaseFiles(path: string): string[] {
  if (path === '-' || !statSync(path).isDirectory()) return [path];
  const files = readdirSync(path).filter(
    (name) => /\.ya?ml$/.test(name) && !/\.k8s\.ya?ml$/.test(name),
  );
  if (files.length === 0)
    throw new CommandError(`${path} has no release file (*.yaml, other than *.k8s.yaml)`);
  return files.sort().map((name) => join(path, name));
}

/** @param outdir the output directory; manifests for a Helm chart's templates are escaped */
export function manifestsOf(files: readonly string[], outdir: string): string {
  const app = new App({ outdir });
  const problems: Problem[] = [];
  for (const file of files) {
    try {
      readReleases(readInput(file), file, app);
    } catch (error) {
      if (!(error instanceof YamlFileError)) throw error;
      problems.push(...error.problems);
    }
  }
  if (problems.length > 0) throw new YamlFileError(problems);
  return app.synthYaml();
}
