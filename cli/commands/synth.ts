import { dirname } from 'node:path';
import type { Command } from '../command';
import { CommandError } from '../errors';
import { writeOutput } from '../files';
import { listReleaseFiles, renderReleaseFiles } from '../operations/synth';

const looksLikeManifests = (text: string) => /^apiVersion:/m.test(text);

/** Renders release files to manifests. */
export const synth: Command = {
  name: 'synth',
  summary: 'Render release files to Kubernetes manifests',
  description: 'Render release files to plain manifests, for kubectl apply or GitOps.',
  refusesNamespace: 'set namespace in the release file, or pass it to kubectl apply',
  takesFiles: true,
  usage: '[options] <file...>',
  arguments: { '[file...]': 'a release file, a folder of them, or - for standard input' },
  options: { '-o, --output <file>': 'write to this file instead of stdout' },
  examples: { 'Render a release for Git': 'synth release.yaml --output redis.k8s.yaml' },
  run: async (files, { output }, { terminal }) => {
    if (files.length === 0)
      throw new CommandError('synth needs a release file; npx cdk8s-redis-ha init creates one');
    const inputs = files.flatMap(listReleaseFiles);
    const outputFolder = output === undefined ? '.' : dirname(String(output));
    const { manifests, warnings } = await renderReleaseFiles(inputs, outputFolder);
    terminal.warn(...warnings);
    if (output === undefined) return { output: manifests };
    writeOutput(String(output), manifests, { inputs, mayOverwrite: looksLikeManifests });
    return {};
  },
};
