import { dirname } from 'node:path';
import {
  filenameOption,
  formatExamples,
  type Parent,
  type Runner,
  refuseNamespace,
} from '../command';
import { CommandError } from '../errors';
import { writeOutput } from '../files';
import { listReleaseFiles, renderReleaseFiles } from '../operations/synth';

const looksLikeManifests = (text: string) => /^apiVersion:/m.test(text);

/** Renders release files to manifests. */
export function addSynth(parent: Parent, run: Runner): void {
  parent
    .command('synth')
    .summary('Render release files to Kubernetes manifests')
    .description('Render release files to plain manifests, for kubectl apply or GitOps.')
    .usage('[options] <file...>')
    .argument('[file...]', 'a release file, a folder of them, or - for standard input')
    .option('-o, --output <file>', 'write to this file instead of stdout')
    .addOption(filenameOption())
    .hook(
      'preAction',
      refuseNamespace('set namespace in the release file, or pass it to kubectl apply'),
    )
    .addHelpText(
      'after',
      formatExamples({ 'Render a release for Git': 'synth release.yaml --output redis.k8s.yaml' }),
    )
    .action(
      run(async ({ terminal }, given, { output, filename = [] }) => {
        const files = [...given, ...filename];
        if (files.length === 0)
          throw new CommandError('synth needs a release file; npx cdk8s-redis-ha init creates one');
        const inputs = files.flatMap(listReleaseFiles);
        const outputFolder = output === undefined ? '.' : dirname(output);
        const { manifests, warnings } = await renderReleaseFiles(inputs, outputFolder);
        terminal.warn(...warnings);
        if (output === undefined) return { output: manifests };
        writeOutput(output, manifests, { inputs, mayOverwrite: looksLikeManifests });
        return {};
      }),
    );
}
